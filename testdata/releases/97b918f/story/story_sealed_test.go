package compat

// writePrivately leaves a message, a private note and private details, whose key is passed to a new admin.
func (s *fifthStory) writePrivately() {
	s.max("message", "send", "Eva", "14 Alder Row")
	s.max("accept", s.eva("pay", "Max", "1", "--message", "For the ladder"))
	s.eva("details", "edit", "--telephone", "555 0134")
	s.decide("Second admin", "office:Max,sponsor")
	s.show("message list", "details list")
}
