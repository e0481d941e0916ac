package addrbook

import (
	"slices"
	"strings"

	"coop/crdt/rules/member"
	"coop/sync/wire"
)

// alwaysOnNetwork is a [Network] that can reach a co-op's always-on node by its name.
type alwaysOnNetwork interface {
	SetAlwaysOn(name string, archives []wire.AddrTerms)
	AlwaysOnAddrs() []string
}

// alwaysOnName returns the name of the always-on node. It is "" while the co-op has no archive, so that a node that
// was removed is not dialled even if its name stays in the bylaws.
func (p *Book) alwaysOnName() string {
	c := p.Replica.Coop()
	if c.History().Len() == 0 || c.People().Bylaws.Text(member.HostName) == "" {
		return ""
	}
	for _, m := range c.People().Members.All() {
		if m.Status == member.StatusArchive {
			return c.People().Bylaws.Text(member.HostName)
		}
	}
	return ""
}

// updateAlwaysOn tells the network about the always-on node.
func (p *Book) updateAlwaysOn() {
	network, ok := p.network.(alwaysOnNetwork)
	if !ok {
		return
	}
	var archives []wire.AddrTerms
	name := p.alwaysOnName()
	if name != "" {
		for _, l := range p.Replica.Addrs() {
			if p.Replica.Coop().People().IsArchive(l.Terms.Device) {
				archives = append(archives, l.Terms)
			}
		}
	}
	network.SetAlwaysOn(name, archives)
}

// AlwaysOn returns the addresses of the always-on node for an invite. Without a network, it returns the WebSocket at
// which this device last met that node.
func (p *Book) AlwaysOn() []string {
	if network, ok := p.network.(alwaysOnNetwork); ok {
		p.updateAlwaysOn()
		return network.AlwaysOnAddrs()
	}
	host, _, _ := strings.Cut(p.alwaysOnName(), ":")
	for _, a := range slices.Backward(p.DataDir.PeerAddrs()) {
		if strings.HasPrefix(a, "/dns/"+host+"/") && strings.Contains(a, "/wss/") {
			return []string{a}
		}
	}
	return nil
}
