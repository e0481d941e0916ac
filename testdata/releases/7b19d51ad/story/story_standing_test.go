package compat

// tellStanding has Eva end a guest's access, and Max answer a mistaken report of his resignation.
func tellStanding(base *story) {
	s := foundPair(base)
	s.welcome("gus", "Gus")
	s.down("gus")
	s.eva("member", "dismiss", "Gus")

	resignation := s.eva("member", "end", "Max", "resigned")
	s.max("member", "stay")
	s.want("member", "standing", "eva", "member", "show", "Max")
	s.max("pay", "treasury", "1")
	s.show("member show Gus", "member show Max", "proposal show "+resignation)
	s.end()
}
