package compat

import (
	"strings"
	"time"
)

// trusteeHomes are the data folders of the members who count secret votes.
var trusteeHomes = []string{"ida", "jon", "kim"}

// tellDisputes has five members vote in secret, and dispute a count and a device.
func tellDisputes(base *story) {
	s := foundPair(base)
	s.decide("Meetings", "bylaw:meeting-decides=votes-cast")
	s.eva("supplier", "add", "Mill")
	s.eva("supplier", "article", "add", "Mill", "Flour", "--price", "1.50")
	s.eva("supplier", "article", "describe", "Mill", "flour", "--text", "Stone-ground", "--max", "12")
	s.eva("supplier", "own", "Mill")
	s.addVoters()
	s.voteInSecret()
	s.disputeCount(s.signMinutes())
	s.repeatOrder()
	s.forgetLeaver()
	s.disputeLink()
	s.end()
}

func (s *pair) voteInSecret() {
	trustees := s.decide("Trustees", "trustees:Ida,Jon,Kim")
	s.act("ida", []string{"vote", trustees, "yes"})
	s.act("jon", []string{"vote", trustees, "yes"})
	poll := s.eva("proposal", "open", "--title", "Open on Sundays", "--secret")
	s.max("proposal", "support", poll)
	for _, home := range append([]string{"eva", "max"}, trusteeHomes...) {
		s.await(home+" has voted", func() bool {
			vote := s.command(s.t.Context(), home, "vote", poll, "-")
			vote.Stdin = strings.NewReader("yes\n")
			return vote.Run() == nil
		})
	}
	s.settle()
	s.try("eva", "proposal", "close", poll) // unless her node has already done so
	s.await("the votes are counted", func() bool { return s.passed(poll) })
	s.settle()
	s.show("proposal show " + poll)
}

// signMinutes returns a meeting that has signed minutes.
func (s *pair) signMinutes() string {
	held := s.eva("meeting", "call", "--title", "AGM", "--from", "2026-03-04 18:00", "--secretary", "Max",
		"--agenda", "Roof")
	s.max("meeting", "sign", held, "--present", "Eva", "--present", "Max", "--present", "Ida", "--present", "Jon")
	s.eva("meeting", "sign", held)
	s.show("meeting show " + held)
	return held
}

// disputeCount corrects the minutes, and leaves a count suspended with one witness. The teller later states that its
// notice has run.
func (s *pair) disputeCount(held string) {
	s.eva("meeting", "correct", held, "--confirm", s.max("meeting", "correct", held, "Kim attended too."))
	roles := s.decide("Scrutineers", "office:Ida,scrutineer", "office:Jon,scrutineer")
	s.act("kim", []string{"vote", roles, "yes"})
	meeting := s.eva("meeting", "call", "--title", "Spring", "--from", "2026-04-01 18:00", "--secretary", "Max",
		"--agenda", "Floor")
	item := s.eva("proposal", "open", "--meeting", meeting, "--title", "Floor")
	for _, command := range []string{
		"roll " + meeting + " --present Eva --present Max --present Ida --present Jon",
		"count " + item + " yes=3 --blank 1",
	} {
		s.act("ida", strings.Fields("meeting "+command))
		s.act("jon", strings.Fields("meeting "+command))
	}
	s.eva("meeting", "demand", item)
	s.act("kim", []string{"meeting", "demand", item})
	s.max("meeting", "witness", item)
	s.show("proposal show " + item)
}

// repeatOrder starts a series with a paused standing order. The teller, who is not the buyer, later continues it.
func (s *pair) repeatOrder() {
	s.act("kim", []string{"vote", s.decide("A buyer", "office:Max,buyer"), "yes"})
	week := s.max("order", "open", "--supplier", "Mill", "--title", "Flour", "--repeat", "--until",
		time.Now().Add(6*day+12*time.Hour).Format("2006-01-02 15:04")) // one is due on almost any later day
	s.max("order", "basket", week, "flour=1")
	s.max("order", "standing", week)
	s.max("order", "standing", week, "--pause-until", "2099-01-01")
	s.max("order", "cancel", week)
	s.show("order list")
}

// forgetLeaver has a guest leave with money in his account, and later ask for his profile to be erased.
func (s *pair) forgetLeaver() {
	s.welcome("tom", "Tom")
	s.act("tom", []string{"profile", "edit", "--contact", "14 Alder Row"})
	s.act("tom", []string{"accept", s.eva("pay", "Tom", "2")})
	s.do("tom", "member", "leave", "--yes", "Elm Street")
	s.await("Tom has left", func() bool {
		return strings.Contains(s.do("eva", "member", "show", "Tom", "--json"), `"left"`)
	})
	s.down("tom")
	s.eva("profile", "forget", "Tom")
	s.await("the profile is erased", func() bool { return s.firstOfEachKind("eva")["personal/expire"] != "" })
	s.show("member show Tom")
}

// disputeLink gives a member their first device. Only the teller states that the time to object is over, so the link
// stays unconfirmed.
func (s *pair) disputeLink() {
	lind := s.eva("member", "propose", "--without-device", "Lind", "--helper", "Max")
	s.approve(lind)
	s.act("ida", []string{"vote", lind, "yes"})
	s.act("jon", []string{"vote", lind, "yes"})
	s.join("lind", s.eva("invite", "--guest"), "Lind L", "--device", "laptop")
	s.eva("member", "link", "Lind", "Lind L")
	s.down("lind")
	s.max("member", "link", "Lind", "Lind L")
	s.act("kim", []string{"member", "dispute", "Lind"})
	s.act("kim", []string{"member", "dispute", "Lind", "--withdraw"})
	s.down(trusteeHomes...)
	s.passDeadline("eva", "the time to object is over", func() bool {
		written := s.firstOfEachKind("eva")
		return written["link/lapse"] != "" && written["order/cycle"] != ""
	})
	s.show("helper list Lind")
}
