package compat

// tellBudgets has two invoices use up a budget, and takes one of them off it again.
func tellBudgets(s *story) {
	s.do("eva", "create", "--name", "Larder", "--as", "Eva", "--template", "food", "--unit", "euro")
	budget := s.field("id", "eva", "proposal", "open", "--title", "Fridge", "--effect", "budget:anyone,400 euro,Fridge")
	s.do("eva", "vote", budget, "yes")
	s.do("eva", "invoice", "add", "Meier", "300", "--new", "--description", "Fridge")
	cable := s.field("id", "eva", "invoice", "add", "Meier", "20", "--budget", "Fridge")
	s.do("eva", "ledger", "assign", cable, "none")
	if left := s.field("budgets.0.left", "eva", "ledger"); left != "100.00" {
		s.t.Errorf("the budget has %s left", left)
	}
	s.ask("eva", "ledger")
}
