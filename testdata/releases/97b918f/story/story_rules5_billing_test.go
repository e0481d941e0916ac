package compat

// billClient issues an invoice with tax, and a credit note for it.
func (s *fifthStory) billClient() {
	s.eva("client", "add", "Library", "--rate", "30", "--address", "2 Elm Road")
	s.eva("tax", "set", "19", "7", "--from", "2026-01-01")
	s.eva("billing", "setup", "--address", "1 Mill Lane", "--tax-number", "DE123456789", "--next", "L-1")
	s.eva("billing", "price", "Library", "Delivery", "6.50", "--tax", "7")
	s.eva("hours", "add", "2:20", "--client", "Library", "--who", "Max", "--day", "2026-02-03")
	id := s.eva("billing", "issue", "Library", "--through", "2026-02", "--line", "Delivery=4")
	s.eva("billing", "credit", id, "5")
	s.show("billing show L-1", "billing show L-2")
}
