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

// trusteeHomes are the data folders of the members who count secret votes.
var trusteeHomes = []string{"ida", "jon", "kim"}

// voteInSecret holds a secret poll from beginning to end.
func (s *thirdStory) voteInSecret(program string) {
	s.program = only(program)
	poll := s.openSecretPoll()
	s.castSecret(poll, append(trusteeHomes, "eva", "max")...)
	s.countSecret(poll)
	s.down(trusteeHomes...)
}

// openSecretPoll admits three more members, who become the trustees, and returns a secret poll that has its support.
func (s *thirdStory) openSecretPoll() string {
	for _, home := range trusteeHomes {
		s.welcome(home, strings.ToUpper(home[:1])+home[1:])
		s.eva("member", "endorse", home)
		s.max("member", "endorse", home)
	}
	trustees := s.decide("Trustees", "trustees:Ida,Jon,Kim")
	s.act("ida", []string{"vote", trustees, "yes"})
	s.act("jon", []string{"vote", trustees, "yes"})
	poll := s.eva("proposal", "open", "--title", "Open on Sundays", "--secret")
	s.max("proposal", "support", poll)
	return poll
}

func (s *thirdStory) castSecret(poll string, homes ...string) {
	for _, home := range homes {
		s.await(home+" has voted", func() bool {
			vote := s.command(s.t.Context(), home, "vote", poll, "-")
			vote.Stdin = strings.NewReader("yes\n")
			return vote.Run() == nil
		})
	}
	s.settle()
}

func (s *thirdStory) countSecret(poll string) {
	s.try("eva", "proposal", "close", poll) // unless her node has already done so
	s.await("the votes are counted", func() bool { return s.passed(poll) })
	s.settle()
	s.show("proposal show " + poll)
}
