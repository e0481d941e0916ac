package compat

// planJobs leaves a client with two rates and a weekly job, of which one visit is recorded and one moved and declined.
func (s *fifthStory) planJobs() {
	s.eva("client", "add", "Surgery", "--rate", "28.50", "--address", "1 Elm Road")
	s.eva("client", "edit", "Surgery", "--rate", "30", "--from", "2099-01-01")
	job := s.eva("client", "job", "add", "Surgery", "--from", "2026-03-02 09:00", "--until", "12:00", "--on", "mon",
		"--who", "Max")
	s.eva("client", "notes", "Surgery", "Door code 4711")
	s.max("client", "visit", "done", job, "2026-03-02")
	s.eva("client", "visit", "edit", job, "2026-03-09", "--from", "2026-03-10")
	s.max("client", "visit", "decline", job, "2026-03-09")
	s.eva("client", "job", "end", job, "2026-03-31")
	s.eva("client", "offer", s.eva("listing", "add", "--offer", "--title", "Cleaning"))
	s.show("client list", "client week 2026-03-09", "hours month 2026-03")
}
