package facts

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/desk"
)

// HostAway returns a warning if the co-op has an always-on node and this device is not connected to it.
func HostAway(d *desk.Desk) *reason.Reason {
	m, ok := d.AlwaysOn()
	if !ok || m.ID == d.Me.ID || slices.ContainsFunc(m.Devices, d.Connected) {
		return nil
	}
	return reason.New("host/unreachable", d.State.People.Bylaws.Text(member.HostName))
}
