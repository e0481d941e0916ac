package compat

import (
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/proposal"
)

// honestKinds returns the kinds of record that a story can contain. A complaint answers a false deal, which no release
// writes.
func honestKinds() []string {
	return slices.DeleteFunc(coop.Kinds(), func(kind string) bool { return kind == proposal.KindKeyComplain })
}

// voteInSecret admits three more members, who become the trustees, and holds a secret poll.
func (s *thirdStory) voteInSecret(program string) {
	s.program = only(program)
	newcomers := []string{"ida", "jon", "kim"}
	for _, home := range newcomers {
		s.welcome(home, strings.ToUpper(home[:1])+home[1:])
		s.eva("member", "endorse", home)
		s.max("member", "endorse", home)
	}
	trustees := s.decide("Trustees", "trustees:Ida,Jon,Kim")
	s.act("ida", []string{"vote", trustees, "yes"})
	s.act("jon", []string{"vote", trustees, "yes"})
	poll := s.eva("proposal", "open", "--title", "Open on Sundays", "--secret")
	s.max("proposal", "support", poll)
	for _, home := range append(newcomers, "eva", "max") {
		s.await(home+" has voted", func() bool {
			vote := s.command(s.t.Context(), home, "vote", poll, "-")
			vote.Stdin = strings.NewReader("yes\n")
			return vote.Run() == nil
		})
	}
	s.settle()
	s.try("eva", "proposal", "close", poll) // unless her node has already done so
	s.await("the votes are counted", func() bool { return s.field("status", "eva", "proposal", "show", poll) == "passed" })
	s.settle()
	s.down(newcomers...)
	s.show("proposal show " + poll)
}
