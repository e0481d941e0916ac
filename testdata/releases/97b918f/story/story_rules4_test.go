package compat

import (
	"strings"
	"time"
)

// A fourthStory makes a co-op of rules version 3 that has an order, a sale, a meeting and a secret poll open. The co-op
// adopts version 4, finishes them, and writes every kind of record that this version added.
type fourthStory struct {
	*thirdStory
	sale, meeting, item, secret string
}

// fourthFolder holds the data folder of the fourth story in a fixture.
const fourthFolder = "rules4/"

// tellFourth plays the fourth story. The members begin with the lab's programs, and then update to the given one.
func tellFourth(l *lab, updated string) *fourthStory {
	s := &fourthStory{thirdStory: &thirdStory{secondStory: &secondStory{lab: l}}}
	s.foundWithRules("3")
	s.leaveBusinessOpen()
	s.adoptRules4(updated)
	s.finishBusiness()
	s.disputeCount()
	s.repeatOrder()
	s.forgetLeaver()
	s.disputeLink()
	s.down("eva", "max")
	s.do("eva", "export", "ledger", "ledger.audit")
	s.show("status --full", "bylaws", "log", "ledger", "trouble")
	return s
}

func (s *fourthStory) leaveBusinessOpen() {
	s.decide("A storefront and meetings", "storefront:address=shop.example.org", "bylaw:meeting-decides=votes-cast")
	s.eva("listing", "publish", s.eva("listing", "add", "--offer", "--title", "Honey", "--price", "6 euro"))
	s.sale = s.eva("sale", "add", "Honey=2")

	list := s.file("mill.csv", []byte("supplier,name,price,unit\nMill,Flour,1.50,piece\n"))
	s.openOrder = s.eva("order", "open", list, "--title", "Week 20", "--unit", "euro")
	s.eva("order", "basket", s.openOrder, "flour=2")

	s.secret = s.openSecretPoll()
	s.castSecret(s.secret, "eva", "ida", "max")

	s.meeting = s.eva("meeting", "call", "--title", "AGM", "--start", "2026-03-04 18:00", "--secretary", "Max",
		"--agenda", "Roof")
	s.item = s.eva("proposal", "open", "--meeting", s.meeting, "--title", "Roof")
	s.eva("vote", s.item, "yes")
	s.act("ida", []string{"vote", s.item, "no"})
}

// adoptRules4 passes the upgrade while Ida still runs the older program, and then updates hers.
func (s *fourthStory) adoptRules4(updated string) {
	for _, home := range []string{"max", "eva", "jon", "kim"} {
		s.update(home, updated)
	}
	upgrade, propose := "", []string{"proposal", "open", "--title", "Upgrade", "--effect", "rules:4", "--quiet"}
	s.await("Max knows that Eva has updated", func() bool {
		upgrade = strings.TrimSpace(s.try("max", propose...).Stdout)
		return upgrade != ""
	})
	s.settle()
	s.act("kim", []string{"vote", upgrade, "yes"})
	s.act("jon", []string{"vote", upgrade, "yes"})
	s.eva("vote", upgrade, "yes")
	s.do("max", "vote", upgrade, "yes")
	for _, home := range append([]string{"eva", "max"}, trusteeHomes...) {
		s.await(home+" has the upgrade", func() bool { return s.field("rules", home, "status") == "4" })
	}
	s.update("ida", updated)
	s.program = only(updated)
	s.settle()
}

func (s *fourthStory) finishBusiness() {
	s.max("order", "basket", s.openOrder, "flour=4")
	s.eva("order", "close", s.openOrder)
	s.eva("order", "deliver", s.openOrder)
	s.eva("order", "settle", s.openOrder, "--yes")

	s.eva("sale", "complete", s.sale)
	s.eva("supplier", "article", "describe", "Mill", "flour", "--text", "Stone-ground", "--max", "12")
	s.eva("supplier", "own", "Mill")

	s.castSecret(s.secret, "jon", "kim")
	s.countSecret(s.secret)

	s.max("vote", s.item, "yes")
	s.act("jon", []string{"vote", s.item, "yes"})
	s.eva("meeting", "conclude", s.item)
	s.max("meeting", "conclude", s.item)
	s.max("meeting", "sign", s.meeting, "--present", "Eva", "--present", "Max", "--present", "Ida", "--present", "Jon")
	s.eva("meeting", "sign", s.meeting)
	s.show("order show "+s.openOrder, "sale show "+s.sale, "meeting show "+s.meeting, "proposal show "+s.item)
}

// disputeCount corrects the minutes, and leaves a count suspended with one witness. The teller later states that its
// notice has run.
func (s *fourthStory) disputeCount() {
	s.eva("meeting", "correct", s.meeting, "--confirm", s.max("meeting", "correct", s.meeting, "Kim attended too."))
	roles := s.decide("Scrutineers", "office:Ida,scrutineer", "office:Jon,scrutineer")
	s.act("kim", []string{"vote", roles, "yes"})
	meeting := s.eva("meeting", "call", "--title", "Spring", "--start", "2026-04-01 18:00", "--secretary", "Max",
		"--agenda", "Floor")
	item := s.eva("proposal", "open", "--meeting", meeting, "--title", "Floor")
	for _, command := range []string{
		"roll " + meeting + " --present Eva --present Max --present Ida --present Jon", "count " + item + " yes=3 --blank 1",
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
func (s *fourthStory) repeatOrder() {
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
func (s *fourthStory) forgetLeaver() {
	s.welcome("tom", "Tom")
	s.act("tom", []string{"profile", "set", "--contact", "14 Alder Row"})
	s.act("tom", []string{"accept", s.eva("pay", "Tom", "2")})
	s.do("tom", "member", "leave", "--yes", "Elm Street")
	s.await("Tom has left", func() bool {
		return strings.Contains(s.do("eva", "member", "show", "Tom", "--json"), `"left"`)
	})
	s.down("tom")
	s.eva("profile", "forget", "Tom")
	s.await("the profile is erased", func() bool { return firstOfEachKind(s.lab, "eva")["personal/expire"] != "" })
	s.show("member show Tom")
}

// disputeLink gives a member their first device. Only the teller states that the time to object is over, so the link
// stays unconfirmed.
func (s *fourthStory) disputeLink() {
	lind := s.eva("member", "propose", "--without-device", "Lind", "--helper", "Max")
	s.approve(lind)
	s.act("ida", []string{"vote", lind, "yes"})
	s.act("jon", []string{"vote", lind, "yes"})
	s.join("lind", s.eva("invite"), "Lind L", "--device", "laptop")
	s.eva("member", "link", "Lind", "Lind L")
	s.down("lind")
	s.max("member", "link", "Lind", "Lind L")
	s.act("kim", []string{"member", "dispute", "Lind"})
	s.act("kim", []string{"member", "dispute", "Lind", "--withdraw"})
	s.down(trusteeHomes...)
	s.passDeadline("eva", "the time to object is over", func() bool {
		written := firstOfEachKind(s.lab, "eva")
		return written["link/lapse"] != "" && written["order/cycle"] != ""
	})
	s.show("helper list Lind")
}
