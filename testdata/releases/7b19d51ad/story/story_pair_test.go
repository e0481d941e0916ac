package compat

import "strings"

// A pair is a co-op that Eva and Max run. Eva is its only teller.
type pair struct {
	*story
	agreement string   // the decision that newcomers accept
	exports   []string // commands that save something to a file when the chapter ends
}

func foundPair(base *story) *pair {
	s := &pair{story: base}
	s.found()
	return s
}

func (s *pair) found() {
	s.do("eva", "create", "--name", "Elm Street", "--as", "Eva", "--device", "desk", "--unit", "euro:2",
		"--bylaw", "endorsements=2", "--bylaw", "proxy-max=1", "--bylaw", "shift-points=4",
		"--bylaw", "credit-limit/euro=500")
	s.up("eva")
	s.agreement = s.eva("proposal", "open", "--title", "Our rules", "--text", "Be kind.",
		"--effect", "agreement:House rules")
	s.eva("vote", s.agreement, "yes")
	s.welcome("max", "Max")
	s.eva("member", "endorse", "Max")
	s.eva("vote", s.eva("member", "propose", "Max"), "yes")
	s.max("profile", "edit", "--skills", "Bike repair", "--contact", "Flat 3")
	roles := s.decide("Roles", "office:Max,auditor", "office:Max,treasurer")
	s.export("export decision " + roles + " --all-records @decision.audit")
	s.show("agreement show", "profile list")
}

// welcome has a newcomer join and accept the agreement.
func (s *pair) welcome(home, name string) {
	s.join(home, s.eva("invite", "--guest"), name, "--device", "laptop")
	s.act(home, []string{"agreement", "accept", s.agreement})
}

// eva runs a command as Eva, waits until it is committed, and returns the ID that it printed.
func (s *pair) eva(args ...string) string { s.t.Helper(); return s.act("eva", args) }

// max is like eva, for Max.
func (s *pair) max(args ...string) string { s.t.Helper(); return s.act("max", args) }

func (s *pair) act(home string, args []string) string {
	s.t.Helper()
	id := s.do(home, append(args, "--quiet")...)
	s.settle()
	return id
}

// approve has Eva and Max vote for a proposal.
func (s *pair) approve(proposal string) {
	s.t.Helper()
	s.do("eva", "vote", proposal, "yes")
	s.max("vote", proposal, "yes")
	s.show("proposal show " + proposal)
}

func (s *pair) decide(title string, effects ...string) string {
	s.t.Helper()
	id := s.propose("eva", title, effects...)
	s.settle()
	s.approve(id)
	return id
}

func (s *pair) passed(proposal string) bool {
	return s.field("status", "eva", "proposal", "show", proposal) == "passed"
}

// show adds queries for Eva.
func (s *pair) show(commands ...string) { s.ask("eva", commands...) }

// export has a command save a file when the chapter ends. Files named *.audit are for "coop verify".
func (s *pair) export(commands ...string) { s.exports = append(s.exports, commands...) }

// end stops the nodes and saves the files.
func (s *pair) end() {
	s.downAll()
	s.export("export ledger @ledger.audit")
	for _, command := range s.exports {
		s.do("eva", query{command: command}.args("")...)
		if strings.HasSuffix(command, ".audit") {
			s.show("verify " + command[strings.LastIndex(command, "@"):])
		}
	}
	s.show("status --full", "bylaws", "log", "ledger", "ledger payments", "member list", "proposal list", "trouble")
}

// addVoters admits three more members.
func (s *pair) addVoters() {
	for _, home := range trusteeHomes {
		s.welcome(home, strings.ToUpper(home[:1])+home[1:])
		s.eva("member", "endorse", home)
		s.max("member", "endorse", home)
	}
}
