package compat

// collectGoods skips a holiday, suspends a line, and leaves a measured portion collected in a delivered order.
func (s *fifthStory) collectGoods() {
	s.eva("supplier", "add", "Dairy")
	s.eva("supplier", "article", "add", "Dairy", "Cheese", "--price", "2", "--measure", "100 g")
	week := s.eva("order", "open", "--supplier", "Dairy", "--until", "2099-05-11 18:00", "--repeat")
	s.eva("order", "skip", week, "2099-05-18")
	s.max("order", "basket", week, "cheese=4")
	s.eva("order", "withdraw", week, "cheese")
	s.eva("order", "article", week, "cheese", "--price", "2.10")
	s.eva("order", "close", week)
	s.eva("order", "deliver", week, "--weight", "cheese:Max=440g")
	s.eva("order", "collect", week, "Max")
}
