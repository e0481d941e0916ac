package compat

import (
	"strings"
	"time"
)

// tellOfficers has a co-op's officers correct orders and books, hold a meeting, and share their powers.
func tellOfficers(base *story) {
	s := foundPair(base)
	s.orderWithGuest()
	s.correct()
	s.adoptAccounts()
	s.attach()
	s.managePolls()
	s.holdMeeting()
	s.delegate()
	s.sell()
	s.correctEntries()
	s.end()
}

// orderWithGuest refunds a part of a guest's order, and closes a period with dues.
func (s *pair) orderWithGuest() {
	s.startPeriod(time.Now())
	s.decide("Dues", "levy:Dues,dues,5 euro")
	list := s.file("mill.csv", []byte("supplier,name,price,unit\nMill,Flour,1.50,piece\n"))
	week := s.eva("order", "open", list, "--title", "Week 20", "--unit", "euro")
	s.welcome("tom", "Tom")
	s.act("tom", []string{"accept", s.eva("pay", "Tom", "2")})
	s.act("tom", []string{"order", "basket", week, "flour=1"})
	s.max("order", "basket", week, "flour=4")
	s.eva("order", "basket", week, "flour=2")
	s.eva("order", "close", week)
	s.eva("order", "deliver", week)
	s.eva("order", "settle", week, "--yes")
	s.eva("order", "refund", week, "Tom", "flour=1")
	s.max("allowance", "approve", "--spent")
	s.eva("period", "close", "1", "--early")
	s.max("period", "close", "1", "--early")

	// Flour costs 1.50 a bag, and members pay dues of 5.00.
	s.want("-10.00", "balances.0.balance", "tom", "ledger", "show", "Eva")
	s.want("-11.00", "balances.0.balance", "tom", "ledger", "show", "Max")
	s.want("2.00", "balances.0.balance", "tom", "ledger", "show", "Tom")
	s.show("order show "+week, "period list", "period show 1", "allowance list")
}

// correct plays an order that is overdue and needs every kind of correction. It leaves the members' balances as they
// were.
func (s *pair) correct() {
	week := s.eva("order", "open", "--supplier", "Mill", "--title", "Week 21")
	s.eva("order", "edit", week, "--note", "Collect on Friday")
	s.eva("order", "article", week, "rye", "--new", "--name", "Rye", "--price", "2")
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

	van := s.eva("shift", "open", "--title", "Unload the van", "--from", "2099-01-05 16:00", "--until", "18:00")
	s.eva("shift", "edit", van, "--places", "3")
	worked := s.max("hours", "add", "17:30")
	s.max("hours", "correct", worked, "7:30")
	s.eva("hours", "confirm", worked)
	s.eva("invoice", "correct", s.eva("invoice", "add", "Hall Trust", "4 euro", "--new"), "--category", "rent")
	s.eva("invoice", "issued", "Elm School", "12 euro", "--new", "--number", "1", "--category", "sales")
	s.approve(s.eva("member", "propose", "--without-device", "Lint", "--helper", "Max"))
	s.eva("member", "record", "Lint", "name", "Lind")
	s.eva("helper", "renew", "Max", "--of", "Lind")
	s.max("shift", "join", van, "--on-behalf-of", "Lind")
	s.eva("helper", "remove", "Max", "--of", "Lind")
	s.show("hours list")
	s.eva("parts", "set", "--main", "orders", "--hide", "rounds")
	s.show("parts list")
	s.show("order show "+week, "order adjustments "+week, "order owed list --all", "order invoices list",
		"shift show "+van)
}

// adoptAccounts has Max audit a year before the founding, which the members then make final.
func (s *pair) adoptAccounts() {
	s.decide("An auditor is no treasurer", "office:Max,-treasurer", "bylaw:time-zone=Europe/Berlin")
	s.max("year", "sign", "2010", "--incomplete")
	s.decide("Accounts", "accounts:2010")
	s.show("year show 2010")
}

// attach puts a file on a proposal.
func (s *pair) attach() {
	roof := s.eva("proposal", "open", "--title", "Accept the quote")
	s.eva("attachment", "add", roof, s.file("quote.pdf", []byte("%PDF-1.7\n")), "--description", "The roofer's quote")
	s.eva("proposal", "withdraw", roof)
}

// managePolls changes two open polls, one of them with a second member, and saves a template.
func (s *pair) managePolls() {
	date := s.eva("proposal", "open", "--title", "Party", "--type", "time", "--option", "2031-07-04",
		"--option", "2031-07-05")
	s.eva("proposal", "add-option", date, "2031-07-06")
	s.eva("proposal", "extend", date, "--days", "2")
	s.eva("proposal", "remind", date)
	s.eva("proposal", "template", "save", "Party", date)
	s.eva("proposal", "withdraw", date)
	task := s.eva("proposal", "open", "--title", "Sweep", "--type", "consent", "--effect", "task:Eva,Sweep")
	s.max("vote", task, "consent")
	s.eva("proposal", "withdraw", task, "--note", "Already done")
	s.max("proposal", "second", task)
	s.eva("discussion", "open", "--title", "Parking")
}

// holdMeeting moves a meeting, and has it vote in the app and in the room.
func (s *pair) holdMeeting() {
	s.decide("Meetings", "bylaw:meeting-decides=votes-cast", "bylaw:proxy-max=3", "office:Eva,scrutineer",
		"office:Max,scrutineer")
	m := s.eva("meeting", "call", "--title", "AGM", "--from", "2026-03-04 18:00", "--secretary", "Max",
		"--agenda", "Roof")
	item := func(title string, flags ...string) string {
		return s.eva(append([]string{"proposal", "open", "--meeting", m, "--title", title}, flags...)...)
	}
	roof, hours, cook := item("Roof"), item("Hours"), item("Cook", "--type", "elect", "--effect", "fill:cook",
		"--candidate", "Eva")
	s.eva("meeting", "edit", m, "--from", "2026-03-11 18:00")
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

// delegate creates classes, and a board that makes a decision.
func (s *pair) delegate() {
	s.decide("Classes", "class:Users,voting", "class:Investors,non-voting", "class:Staff,voting,2 euro,80",
		"class-end:Staff", "class-move:Investors,Tom")
	s.max("class", "consent", "Investors")
	s.decide("A council", "board:Council,1,12,all,50 euro,80", "board:Garden,1,12,none,0 euro,0")
	s.decide("Its member", "office:Eva,council", "board-end:Garden")
	s.eva("vote", s.eva("proposal", "open", "--title", "Paint", "--board", "Council",
		"--effect", "budget:Max,20 euro,paint"), "yes")
	s.decide("Less for the council", "board-renew:Council", "board-limit:Council,budget,10 euro,20",
		"board-recall:Council")
	s.show("board list", "board decisions Council", "class list")
}

// sell opens a storefront, and sells a listing to a customer who has not paid yet.
func (s *pair) sell() {
	s.decide("A storefront", "storefront:address=shop.example.org")
	s.eva("storefront", "edit", "--pickup", "On Fridays")
	s.eva("listing", "publish", s.eva("listing", "add", "--offer", "--title", "Honey", "--price", "6 euro"))
	sale := s.eva("sale", "add", "Honey=2")
	s.eva("sale", "reprice", sale, "11")
	s.eva("sale", "complete", sale)
	s.show("storefront show", "storefront products", "sale list", "sale show "+sale)
}

// correctEntries books a top-up for Tom and takes it back. Eva's computer states that his time to object is over, but
// a guest is no witness, so the correction waits until he accepts.
func (s *pair) correctEntries() {
	s.decide("Max helps with the books", "office:Max,-auditor", "office:Max,treasurer")
	s.eva("category", "add", "Cleaning", "--kind", "spending")
	s.max("entry", "confirm", s.eva("entry", "add", "12", "--from", "accruals", "--to", "cleaning"))
	s.approve(s.eva("bank", "add", "Tin", "--cash"))
	s.eva("bank", "enter", "20", "--from", "Tom", "--account", "Tin")
	s.max("bank", "confirm", "--all", "--account", "Tin", "--yes")
	gift := s.max("entry", "correct", s.field("posted.0.id", "max", "bank", "show", "Tin"), "treasury",
		"--category", "donations")

	s.eva("entry", "confirm", gift)
	s.passDeadline("eva", "the time to object is over", func() bool {
		return strings.Contains(s.try("eva", "log", "--json").Stdout, "entry/lapse")
	})
	s.settle()
	s.act("tom", []string{"entry", "accept", gift})
	s.decide("Max audits again", "office:Max,-treasurer", "office:Max,auditor")
	s.show("category list", "entry list", "entry show "+gift, "bank show Tin")
}
