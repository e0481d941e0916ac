package compat

// tellNetworkRequests continues the story of [tellSixth] under rules 7. The co-op's only officer is its delegate, and
// is paid from the network with the approval of a member.
func tellNetworkRequests(l *lab) *lab {
	address := l.field("address", "valley", "network", "show")
	l.up("valley")
	l.join("max", l.field("code", "valley", "invite"), "Max")
	l.do("valley", "vote", l.field("id", "valley", "member", "propose", "Max"), "yes")
	l.settle()
	l.down("valley", "max")
	l.up("ring")
	l.up("abacus")
	l.do("abacus", "pay", address, "1.5")
	l.settle()
	l.down("ring", "abacus")
	l.do("valley", "network", "sync")
	l.up("valley")
	l.up("max")
	l.settle()
	l.do("max", "network", "approve", l.field("requests.0.id", "max", "network", "show"))
	l.settle()
	l.down("valley", "max")
	l.do("valley", "network", "sync")
	if balance := l.field("balance", "valley", "network", "show"); balance != "-0.50" {
		l.t.Errorf("the co-op has %s in the network", balance)
	}
	return l
}
