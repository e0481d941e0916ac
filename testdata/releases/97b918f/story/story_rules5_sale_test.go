package compat

// sellBread asks for payment in advance, hands a sale over, and takes that back once.
func (s *fifthStory) sellBread() {
	s.decide("Shop", "storefront:shelf=yes")
	s.eva("storefront", "edit", "--prepay")
	s.eva("shelf", "stock", "spelt", "--name", "Spelt loaf", "--price", "4", "--add", "2")
	sold := s.eva("sale", "add", "spelt=1")
	for _, step := range []string{"complete", "reopen", "hand-over"} {
		s.eva("sale", step, sold)
	}
	s.show("sale list", "storefront show")
}
