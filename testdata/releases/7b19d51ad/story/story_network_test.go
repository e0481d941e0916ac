package compat

func tellNetwork(s *story) {
	s.payOtherGroup()
	s.payDelegate()
	for _, home := range []string{"valley", "ring"} {
		s.ask(home, "status --full", "network show", "ledger")
	}
}

// payOtherGroup has a co-op join a network, and pay a group that books by hand.
func (s *story) payOtherGroup() {
	s.do("ring", "create", "--name", "Ring", "--as", "Valley", "--template", "network")
	s.do("valley", "create", "--name", "Valley", "--as", "Eva")
	s.up("ring")
	s.join("abacus", s.field("code", "ring", "invite", "--guest"), "Abacus")
	s.down("ring", "abacus")
	code := s.field("code", "ring", "network", "show")
	s.do("valley", "vote", s.field("id", "valley", "network", "propose", code, "--max", "20", "--delegate", "Eva"),
		"yes")
	s.do("valley", "network", "sync")
	s.do("valley", "pay", "Abacus/00042", "2")
	s.do("valley", "network", "sync")
	s.up("ring")
	s.up("abacus")
	s.settle()
	s.do("abacus", "network", "finish", s.field("payments.0.id", "abacus", "network", "show"))
	s.settle()
	s.down("ring", "abacus")
	s.do("valley", "network", "sync")
	if status := s.field("payments.0.status", "valley", "network", "show"); status != "paid" {
		s.t.Errorf("the payment is %q", status)
	}
}

// payDelegate pays the co-op's only officer, who is its delegate, from the network. A member must approve that.
func (s *story) payDelegate() {
	address := s.field("address", "valley", "network", "show")
	s.up("valley")
	s.join("max", s.field("code", "valley", "invite", "--guest"), "Max")
	s.do("valley", "vote", s.field("id", "valley", "member", "propose", "Max"), "yes")
	s.settle()
	s.down("valley", "max")
	s.up("ring")
	s.up("abacus")
	s.do("abacus", "pay", address, "1.5")
	s.settle()
	s.down("ring", "abacus")
	s.do("valley", "network", "sync")
	s.up("valley")
	s.up("max")
	s.settle()
	s.do("max", "network", "approve", s.field("requests.0.id", "max", "network", "show"))
	s.settle()
	s.down("valley", "max")
	s.do("valley", "network", "sync")
	if balance := s.field("balance", "valley", "network", "show"); balance != "-0.50" {
		s.t.Errorf("the co-op has %s in the network", balance)
	}
}
