package compat

import (
	"strings"
	"time"
)

// A thirdStory makes a co-op of rules version 2 that has an order, a poll and a period open. The co-op adopts version
// 3, finishes them, and writes every kind of record that this version added.
type thirdStory struct {
	*secondStory
	openOrder, openPoll string
}

// thirdFolder holds the data folders and files of the third story in a fixture.
const thirdFolder = "rules3/"

// tellThird plays the third story. The members begin with the lab's programs, and then update to the given one.
func tellThird(l *lab, updated string) *thirdStory {
	s := &thirdStory{secondStory: &secondStory{lab: l}}
	s.found()
	s.begin()
	s.adopt(updated)
	s.finish()
	s.correct()
	s.adoptAccounts()
	s.attach()
	s.managePolls()
	s.holdMeeting()
	s.delegate()
	s.update("tom", updated)
	s.settle()
	s.sell()
	s.correctEntries()
	s.voteInSecret(updated)
	s.down("eva", "max", "tom")
	s.do("eva", "export", "ledger", "ledger.audit")
	s.show("status --full", "bylaws", "log", "ledger", "ledger payments", "trouble")
	return s
}

// begin leaves an order with baskets, a poll with a vote, and a period with dues open. Tom joins as a guest.
func (s *thirdStory) begin() {
	s.startPeriod(time.Now())
	s.decide("Dues, and polls that end when all have voted", "levy:Dues,dues,5 euro", "bylaw:consensus-early=2")
	list := s.file("mill.csv", []byte("supplier,name,price,unit\nMill,Flour,1.50,piece\n"))
	s.openOrder = s.eva("order", "open", list, "--title", "Week 20", "--unit", "euro")
	s.max("order", "basket", s.openOrder, "flour=4")
	s.openPoll = s.eva("proposal", "open", "--title", "Paint the door", "--type", "consensus")
	s.eva("vote", s.openPoll, "agree")
	s.welcome("tom", "Tom")
	s.act("tom", []string{"accept", s.eva("pay", "Tom", "2")})
	s.act("tom", []string{"order", "basket", s.openOrder, "flour=1"})
}

// delegate creates classes, and a board that makes a decision.
func (s *thirdStory) delegate() {
	s.decide("Classes", "class:Users,voting", "class:Investors,non-voting", "class:Staff,voting,2 euro,80",
		"class-end:Staff", "class-move:Investors,Tom")
	s.max("class", "consent", "Investors")
	s.decide("A council", "board:Council,1,12,all,50 euro,80", "board:Garden,1,12,none,0 euro,0")
	s.decide("Its member", "office:Eva,council", "board-end:Garden")
	s.eva("vote", s.eva("proposal", "open", "--title", "Paint", "--board", "Council", "--effect", "budget:Max,20 euro,paint"), "yes")
	s.decide("Less for the council", "board-renew:Council", "board-limit:Council,budget,10 euro,20", "board-recall:Council")
	s.show("board list", "board decisions Council", "class list")
}

// sell opens a storefront, and sells a listing to a customer who has not paid yet.
func (s *thirdStory) sell() {
	s.decide("A storefront", "storefront:address=shop.example.org")
	s.eva("storefront", "edit", "--pickup", "On Fridays")
	s.eva("listing", "publish", s.eva("listing", "add", "--offer", "--title", "Honey", "--price", "6 euro"))
	sale := s.eva("sale", "add", "Honey=2")
	s.eva("sale", "reprice", sale, "11")
	s.eva("sale", "complete", sale)
	s.show("storefront show", "storefront products", "sale list", "sale show "+sale)
}

// attach puts a file on a proposal.
func (s *thirdStory) attach() {
	roof := s.eva("proposal", "open", "--title", "Accept the quote")
	s.eva("attachment", "add", roof, s.file("quote.pdf", []byte("%PDF-1.7\n")), "--description", "The roofer's quote")
	s.eva("proposal", "withdraw", roof)
}

// update restarts a node with another program.
func (s *thirdStory) update(home, program string) {
	if s.running[home] != nil {
		s.down(home)
	}
	others := s.program
	s.program = func(h string) string {
		if h == home {
			return program
		}
		return others(h)
	}
	s.up(home)
}

// adopt passes the upgrade once the teller has updated. Tom does not update, and stops his node afterwards.
func (s *thirdStory) adopt(updated string) {
	propose := []string{"proposal", "open", "--title", "Upgrade", "--effect", "rules:3"}
	s.update("max", updated)
	if latestRules(s.t, s.program("eva")) < 3 {
		s.refused("rules/tellers-behind", "max", propose...)
	}
	s.update("eva", updated)
	upgrade := ""
	s.await("Max knows that Eva has updated", func() bool {
		upgrade = strings.TrimSpace(s.try("max", append(propose, "--quiet")...).Stdout)
		return upgrade != ""
	})
	s.settle()
	s.eva("vote", upgrade, "yes")
	s.do("max", "vote", upgrade, "yes")
	for _, home := range []string{"eva", "max", "tom"} {
		s.await(home+" has the upgrade", func() bool { return s.field("rules", home, "status") == "3" })
	}
	if latestRules(s.t, s.program("tom")) < 3 {
		s.refused("rules/newer", "tom", "listing", "add", "--offer", "--title", "Plums")
	}
	s.down("tom")
	s.settle()
}

// refused runs a command that must fail with a reason code.
func (l *lab) refused(code, home string, args ...string) {
	l.t.Helper()
	if c := l.try(home, append(args, "--json")...); c.Status == 0 || lookup(c.Stderr, "error.code") != code {
		l.t.Fatalf("%s: want the error %s, got status %d\n%s", c, code, c.Status, c.Stderr)
	}
}

func (s *thirdStory) finish() {
	s.eva("order", "basket", s.openOrder, "flour=2")
	s.eva("order", "close", s.openOrder)
	s.eva("order", "deliver", s.openOrder)
	s.eva("order", "settle", s.openOrder, "--yes")
	s.eva("order", "refund", s.openOrder, "Tom", "flour=1")
	s.max("allowance", "approve", "--spent")

	s.max("vote", s.openPoll, "agree")
	s.await("the poll closes", func() bool { return s.passed(s.openPoll) })

	// The period began under rules that let the only teller close it. Now it takes a second member.
	s.eva("period", "close", "1", "--early")
	if got := s.field("periods.1.number", "eva", "period", "list"); got != "" {
		s.t.Error("the only teller closed the period alone")
	}
	s.max("period", "close", "1", "--early")
	s.show("order show "+s.openOrder, "proposal show "+s.openPoll, "period list", "period show 1", "allowance list")
}

// correct plays an order that is overdue and needs every kind of correction. It leaves the members' balances as they were.
func (s *thirdStory) correct() {
	week := s.eva("order", "open", "--supplier", "Mill", "--title", "Week 21")
	s.eva("order", "edit", week, "--note", "Collect on Friday")
	s.eva("order", "article", week, "rye", "--new", "--name", "Rye", "--net", "2")
	s.max("order", "basket", week, "flour=2")

	s.eva("order", "close", week)
	s.passDeadline("eva", "the delivery is overdue", func() bool {
		return s.field("overdue", "max", "order", "show", week) == "true"
	})
	s.max("order", "release", week)

	s.eva("order", "enter", week, "Max", "flour=3")
	s.eva("order", "cases", week, "flour=4")
	s.eva("order", "deliver", week)
	s.eva("order", "hand-out", week, "flour", "Max=2")
	s.eva("order", "invoices", "withdraw", s.eva("order", "invoice", week, "60"))
	s.eva("order", "invoice", week, "6")
	s.eva("order", "settle", week, "--yes")
	s.max("order", "owed", "accept", s.max("order", "owed", "list"))
	s.eva("order", "adjust", week, "The flour was damp", "--refund", "Max=3", "--yes")
	s.eva("order", "adjust", week, "Crate", "--charge", "Max=1", "--yes")
	s.eva("order", "owed", "waive", s.max("order", "owed", "list"))

	van := s.eva("shift", "open", "--title", "Unload the van", "--start", "2099-01-05 16:00", "--end", "18:00")
	s.eva("shift", "edit", van, "--places", "3")
	worked := s.max("hours", "add", "17:30")
	s.max("hours", "correct", worked, "7:30")
	s.eva("hours", "confirm", worked)
	s.eva("invoice", "correct", s.eva("invoice", "enter", "Hall Trust", "4 euro", "--new"), "--category", "rent")
	s.eva("invoice", "issued", "Elm School", "12 euro", "--new", "--number", "1", "--category", "sales")
	s.approve(s.eva("member", "propose", "--without-device", "Lint", "--helper", "Max"))
	s.eva("member", "record", "Lint", "name", "Lind")
	s.eva("helper", "renew", "Max", "--of", "Lind")
	s.max("shift", "join", van, "--on-behalf-of", "Lind")
	s.eva("helper", "remove", "Max", "--of", "Lind")
	s.show("hours list")
	s.eva("parts", "set", "--main", "orders", "--hide", "rounds")
	s.show("parts list")
	s.show("order show "+week, "order adjustments "+week, "order owed list --all", "order invoices list", "shift show "+van)
}

// correctEntries books a top-up for Tom and takes it back. Eva's computer states that his time to object is over, but
// a guest is no witness, so the correction waits until he accepts.
func (s *thirdStory) correctEntries() {
	s.decide("Max helps with the books", "office:Max,-auditor", "office:Max,treasurer")
	s.eva("category", "add", "Cleaning", "--kind", "spending")
	s.max("entry", "confirm", s.eva("entry", "add", "12", "--from", "accruals", "--to", "cleaning"))
	s.approve(s.eva("bank", "add", "Tin", "--cash"))
	s.eva("bank", "enter", "20", "--from", "Tom", "--account", "Tin")
	s.max("bank", "confirm", "--all", "--account", "Tin", "--yes")
	gift := s.max("entry", "correct", s.field("posted.0.id", "max", "bank", "show", "Tin"), "treasury", "--category", "donations")

	s.eva("entry", "confirm", gift)
	s.passDeadline("eva", "the time to object is over", func() bool {
		return strings.Contains(s.try("eva", "log", "--json").Stdout, "entry/lapse")
	})
	s.settle()
	s.act("tom", []string{"entry", "accept", gift})
	s.decide("Max audits again", "office:Max,-treasurer", "office:Max,auditor")
	s.show("category list", "entry list", "entry show "+gift, "bank show Tin")
}

// adoptAccounts has Max audit a year before the founding, which the members then make final.
func (s *thirdStory) adoptAccounts() {
	s.decide("An auditor is no treasurer", "office:Max,-treasurer", "bylaw:time-zone=Europe/Berlin")
	s.max("year", "sign", "2010", "--incomplete")
	s.decide("Accounts", "accounts:2010")
	s.show("year show 2010")
}

// holdMeeting moves a meeting, and has it vote in the app and in the room.
func (s *thirdStory) holdMeeting() {
	s.decide("Meetings", "bylaw:meeting-decides=votes-cast", "bylaw:proxy-max=3", "office:Eva,scrutineer", "office:Max,scrutineer")
	m := s.eva("meeting", "call", "--title", "AGM", "--start", "2026-03-04 18:00", "--secretary", "Max", "--agenda", "Roof")
	item := func(title string, flags ...string) string {
		return s.eva(append([]string{"proposal", "open", "--meeting", m, "--title", title}, flags...)...)
	}
	roof, hours, cook := item("Roof"), item("Hours"), item("Cook", "--type", "elect", "--effect", "fill:cook", "--candidate", "Eva")
	s.eva("meeting", "move", m, "--start", "2026-03-11 18:00")
	s.max("proxy", "set", "Eva", "--meeting", m)
	s.eva("meeting", "amend", roof, "--title", "Gutter")
	s.eva("meeting", "vote-for", roof, "Max", "no")
	s.max("meeting", "roll", m, "--confirm", s.eva("meeting", "roll", m, "--present", "Eva", "--present", "Max"))
	s.eva("meeting", "conclude", roof)
	s.max("meeting", "count", hours, "--confirm", s.eva("meeting", "count", hours, "yes=2"))
	for _, member := range []func(...string) string{s.eva, s.max} {
		member("meeting", "demand", hours)
	}
	s.max("meeting", "nominate", cook)
	s.eva("meeting", "postpone", cook)
}

// managePolls changes two open polls, one of them with a second member, and saves a template.
func (s *thirdStory) managePolls() {
	date := s.eva("proposal", "open", "--title", "Party", "--type", "time", "--option", "2031-07-04", "--option", "2031-07-05")
	s.eva("proposal", "add-option", date, "2031-07-06")
	s.eva("proposal", "extend", date, "--days", "2")
	s.eva("proposal", "remind", date)
	s.eva("proposal", "template", "save", "Party", date)
	s.eva("proposal", "withdraw", date)
	task := s.eva("proposal", "open", "--title", "Sweep", "--type", "consent", "--effect", "task:Eva,Sweep")
	s.max("vote", task, "consent")
	s.eva("proposal", "withdraw", task, "--note", "Already done")
	s.max("proposal", "second", task)
	s.eva("discussion", "start", "--title", "Parking")
}
