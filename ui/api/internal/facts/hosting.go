package facts

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/desk"
)

// HostAway returns a warning if the co-op has an always-on node and this device is not connected to it.
func HostAway(v *desk.View) *reason.Reason {
	m, ok := v.AlwaysOn()
	if !ok || m.ID == v.Me.ID || slices.ContainsFunc(m.Devices, v.Connected) {
		return nil
	}
	return reason.New("host/unreachable", v.State.People.Bylaws.Text(member.HostName))
}
