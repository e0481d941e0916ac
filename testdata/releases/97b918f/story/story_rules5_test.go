package compat

import (
	"strings"
	"time"
)

// A fifthStory makes a co-op of rules version 4 that has a payment, an invoice and a meeting's vote open. The co-op
// adopts version 5, finishes them, and writes every kind of record that this version added.
type fifthStory struct {
	*thirdStory
	payment, meeting, oldItem, newItem string
}

// fifthFolder holds the data folder of the fifth story in a fixture.
const fifthFolder = "rules5/"

// tellFifth plays the fifth story. The members begin with the lab's programs, and then update to the given one.
func tellFifth(l *lab, updated string) *fifthStory {
	s := &fifthStory{thirdStory: &thirdStory{secondStory: &secondStory{lab: l}}}
	s.foundWithRules("4")
	s.leaveBusinessOpen()
	s.adoptRules5(updated)
	s.finishMeeting()
	s.max("accept", s.payment)
	s.max("accept", s.eva("pay", "Max", "3", "--day", time.Now().Add(-2*day).Format(time.DateOnly)))
	s.eva("bank", "enter", "40", "--to", "Hall")
	s.max("bank", "confirm", "--all", "--yes")
	s.collectGoods()
	s.sellBread()
	s.planJobs()
	s.billClient()
	s.payWages()
	s.writePrivately()
	s.down("eva", "max")
	s.do("eva", "export", "ledger", "ledger.audit")
	s.show("status --full", "bylaws", "log", "ledger", "invoice list", "trouble")
	return s
}

func (s *fifthStory) leaveBusinessOpen() {
	s.decide("Meetings", "bylaw:meeting-decides=votes-cast", "office:Eva,scrutineer", "office:Max,scrutineer")
	s.approve(s.eva("bank", "add", "Current", "--iban", "DE89 3704 0044 0532 0130 00"))
	s.eva("invoice", "enter", "Hall", "40", "--new")
	s.payment = s.eva("pay", "Max", "2")
	start := time.Now().Add(-day).Format("2006-01-02 15:04") // an old meeting's item lapses once everyone has voted
	s.meeting = s.eva("meeting", "call", "--title", "AGM", "--start", start, "--secretary", "Max", "--agenda", "Roof")
	s.oldItem = s.eva("proposal", "open", "--meeting", s.meeting, "--title", "Roof")
	s.eva("vote", s.oldItem, "yes")
}

func (s *fifthStory) adoptRules5(updated string) {
	s.update("max", updated)
	s.update("eva", updated)
	s.program = only(updated)
	s.settle()
	s.decide("Upgrade", "rules:5")
}

// finishMeeting ends one vote under each version of the rules.
func (s *fifthStory) finishMeeting() {
	s.newItem = s.eva("proposal", "open", "--meeting", s.meeting, "--title", "Floor")
	s.eva("meeting", "reorder", s.newItem, s.oldItem)
	s.max("vote", s.oldItem, "yes")
	for _, command := range []string{
		"conclude " + s.oldItem, "roll " + s.meeting + " --present Eva --present Max", "count " + s.newItem + " yes=2",
	} {
		s.eva(strings.Fields("meeting " + command)...)
		s.max(strings.Fields("meeting " + command)...)
	}
	s.await("the first vote is counted", func() bool { return s.passed(s.oldItem) })
	s.show("meeting show "+s.meeting, "proposal show "+s.oldItem, "proposal show "+s.newItem)
}
