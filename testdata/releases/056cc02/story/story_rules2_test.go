package compat

import (
	"fmt"
	"image/color"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/node/nodetest"
)

// A secondStory makes a co-op, run by Eva and Max, that has every kind of record that rules version 2 added.
type secondStory struct {
	*lab
	agreement string   // the decision that newcomers accept
	queries   []string // commands that show what the story made
}

// secondHomes are the data folders of the second story.
var secondHomes = []string{"eva", "max"}

// deadlineKinds are written by tellers after a deadline, so only a backdated story has them.
var deadlineKinds = []string{"member/restore", "order/expire", "poll/close", "poll/reveal"}

// TestSweepSecondStory checks that the next release can be pinned: together with the kinds of the first release, the
// second story has every kind of record.
func TestSweepSecondStory(t *testing.T) {
	t.Parallel()
	program := currentProgram(t)
	s := tellSecond(newLab(t, only(program)), "", "")
	written := firstOfEachKind(s.lab, "eva")
	older := firstOfEachKind(unpack(t, readFixture(t, pinnedReleases(t)[0]), program), "ana")
	for _, kind := range coop.Kinds() {
		if written[kind] == "" && older[kind] == "" && !slices.Contains(deadlineKinds, kind) {
			t.Errorf("no story writes a record of the kind %s", kind)
		}
	}
	for _, query := range s.queries {
		s.do("max", strings.Fields(query)...)
	}
}

// firstOfEachKind returns, by kind, the ID of the first record in a log.
func firstOfEachKind(l *lab, home string) map[string]string {
	ids := map[string]string{}
	for entry := range strings.Lines(l.do(home, "log")) {
		if columns := strings.Split(entry, "\t"); ids[columns[4]] == "" {
			ids[columns[4]] = columns[0]
		}
	}
	return ids
}

// tellSecond plays the second story, while no other node of the lab runs. Given a backdated program and one whose clock
// is 30 days later, the story takes place in the past, and its deadlines then pass.
func tellSecond(l *lab, backdated, later string) *secondStory {
	s, program, now := &secondStory{lab: l}, l.program, time.Now()
	if backdated != "" {
		s.program, now = only(backdated), now.AddDate(0, 0, -backdatedDays)
	}
	s.found()
	s.deal()
	s.order()
	s.runShop()
	s.poll()
	s.meet()
	s.bank()
	s.spend()
	s.closeBooks()
	order, poll := s.openWithDeadlines(now)
	suspension := s.proposeSuspension()
	s.down(secondHomes...)
	if backdated != "" {
		s.resume(only(later), func() bool {
			return s.field("status", "eva", "order", "show", order) != "open" && s.passed(poll) && s.passed(suspension)
		})
		s.resume(program, func() bool { return firstOfEachKind(l, "eva")["member/restore"] != "" })
	}
	s.show("status --full", "bylaws", "member list", "proposal list", "ledger", "ledger payments", "trouble")
	return s
}

// eva runs a command as Eva, waits until it is committed, and returns the ID that it printed.
func (s *secondStory) eva(args ...string) string { s.t.Helper(); return s.act("eva", args) }

// max is like eva, for Max.
func (s *secondStory) max(args ...string) string { s.t.Helper(); return s.act("max", args) }

func (s *secondStory) act(home string, args []string) string {
	s.t.Helper()
	id := s.do(home, append(args, "--quiet")...)
	s.settle()
	return id
}

func (s *secondStory) show(queries ...string) { s.queries = append(s.queries, queries...) }

// pass has Eva and Max vote for a proposal.
func (s *secondStory) pass(proposal string) {
	s.t.Helper()
	s.do("eva", "vote", proposal, "yes")
	s.max("vote", proposal, "yes")
	s.show("proposal show " + proposal)
}

func (s *secondStory) decide(title string, effects ...string) string {
	s.t.Helper()
	args := []string{"proposal", "open", "--title", title, "--text", "As discussed on Sunday."}
	for _, effect := range effects {
		args = append(args, "--effect", effect)
	}
	id := s.eva(args...)
	s.pass(id)
	return id
}

func (s *secondStory) file(name string, content []byte) string {
	check(s.t, os.WriteFile(s.path(name), content, 0o600))
	return name
}

func (s *secondStory) found() {
	s.do("eva", "found", "--name", "Elm Street", "--as", "Eva", "--device", "desk", "--unit", "euro:2",
		"--bylaw", "endorsements=2", "--bylaw", "proxy-max=1", "--bylaw", "shift-points=4", "--bylaw", "credit-limit/euro=500")
	s.up("eva")
	s.agreement = s.eva("proposal", "open", "--title", "Our rules", "--text", "Be kind.", "--effect", "agreement:House rules")
	s.eva("vote", s.agreement, "yes")
	s.join("max", "Max")
	s.eva("member", "endorse", "Max")
	s.eva("vote", s.eva("member", "propose", "Max"), "yes")
	s.max("profile", "set", "--skills", "Bike repair", "--contact", "Flat 3")
	s.decide("Roles", "office:Max,auditor", "office:Max,treasurer")
	s.show("agreement show", "profile list")
}

func (s *secondStory) join(home, name string) {
	s.do(home, append([]string{"join", s.eva("invite"), "--as", name, "--device", "laptop", "--wait", "80s"}, loopback...)...)
	s.up(home)
	s.settle()
	s.act(home, []string{"agreement", "accept", s.agreement})
}

func (s *secondStory) deal() {
	bread := s.eva("listing", "add", "--offer", "--title", "Brown bread", "--price", "2.20 euro", "--expires", "never")
	request := func(args ...string) string { return s.max(append([]string{"deal", "request"}, args...)...) }
	sold := request(bread, "--count", "3")
	s.eva("deal", "accept", sold)
	s.eva("deal", "deliver", sold, "--amount", "6")
	s.max("deal", "receive", sold)
	s.max("deal", "review", sold, "yes", "--text", "Still warm")
	s.eva("deal", "review", sold, "yes")
	s.eva("deal", "decline", request(bread))
	s.max("deal", "cancel", request(bread))

	s.eva("listing", "stock", bread, "--count", "1", "--mode", "first-come")
	disputed := request(bread)
	s.eva("deal", "dispute", disputed, "--note", "Nobody came")
	s.eva("deal", "settle", disputed, "1")
	s.max("deal", "settle", disputed)

	ladder := s.eva("listing", "add", "--offer", "--title", "Ladder", "--price", "gift", "--expires", "never")
	s.eva("listing", "stock", ladder, "--mode", "bookable", "--loan")
	loan := request(ladder, "--from", "2100-03-01", "--until", "2100-03-02")
	s.eva("deal", "accept", loan)
	s.eva("deal", "return", loan)
	s.show("deal list", "deal reviews", "deal show "+sold, "deal show "+disputed, "deal show "+loan, "listing stock "+bread)
}

// openWithDeadlines leaves an order and a tied poll that close about a week from now.
func (s *secondStory) openWithDeadlines(now time.Time) (order, poll string) {
	rows := []byte("supplier,name,price,unit\n")
	for i := range 500 { // more articles than one record holds
		rows = fmt.Appendf(rows, "Dairy,Mountain cheese from the summer pastures of farm %d,4.10,piece\n", i)
	}
	list := s.file("dairy.csv", rows)
	order = s.eva("order", "open", list, "--unit", "euro", "--closes", now.AddDate(0, 0, 7).Format("2006-01-02 15:04"))
	poll = s.eva("proposal", "open", "--title", "Paint", "--type", "rank", "--option", "Red", "--option", "Green")
	s.eva("vote", poll, "Red", "Green")
	s.max("vote", poll, "Green", "Red")
	s.show("order show "+order, "proposal show "+poll)
	return order, poll
}

// proposeSuspension admits two more members, because three others must decide on a suspension.
func (s *secondStory) proposeSuspension() string {
	s.join("tom", "Tom")
	s.join("zoe", "Zoe")
	s.pass(s.eva("member", "propose", "Tom", "Zoe"))
	id := s.eva("proposal", "open", "--title", "A break for Tom", "--text", "As heard.", "--effect", "suspend:Tom,7")
	s.do("zoe", "vote", id, "yes")
	s.pass(id)
	s.down("tom", "zoe")
	return id
}

func (s *secondStory) passed(proposal string) bool {
	return s.field("status", "eva", "proposal", "show", proposal) == "passed"
}

// resume runs the nodes with a program whose clock is later, until the teller has acted on the deadlines.
func (s *secondStory) resume(program func(home string) string, done func() bool) {
	s.program = program
	for _, home := range secondHomes {
		s.up(home)
		s.do(home, "clock", "ok")
	}
	s.await("the deadlines pass", done)
	s.settle()
	s.down(secondHomes...)
}

func (s *secondStory) order() {
	list := s.file("mill.csv", []byte("supplier,name,price,unit,case\nMill,Flour,1.50,piece,4\nMill,Potatoes,2.00,kg,\n"))
	week := s.eva("order", "open", list, "--title", "Week 20", "--unit", "euro", "--markup", "5")
	s.eva("order", "price", week, "potatoes=2.10")
	s.max("order", "basket", week, "flour=3+1", "potatoes=1.5kg")
	s.max("order", "standing", week)
	s.eva("order", "close", week)
	s.eva("order", "deliver", week, "--weight", "potatoes:Max=1540g")
	s.eva("order", "settle", week, "--yes")
	s.eva("order", "refund", week, "Max", "flour=1")
	s.eva("order", "cancel", s.eva("order", "open", "--supplier", "Mill"))
	s.show("order list", "order show "+week, "order show "+week+" --list members", "supplier list", "supplier show Mill")
}

func (s *secondStory) runShop() {
	s.eva("shelf", "stock", "oil", "--name", "Olive oil", "--price", "8.90", "--add", "6")
	s.eva("shelf", "refund", s.max("shelf", "take", "oil"))

	// Max buys offline at a price that has changed twice, so his purchase stays unpaid until he agrees.
	s.down("max")
	s.eva("shelf", "stock", "oil", "--price", "9")
	s.eva("shelf", "stock", "oil", "--price", "9.10")
	unpaid := s.do("max", "shelf", "take", "oil", "--quiet")
	s.up("max")
	s.settle()
	s.max("shelf", "pay", unpaid)

	van := s.eva("shift", "open", "--title", "Unload the van", "--start", "2099-01-05 16:00", "--end", "18:00", "--dates", "2")
	s.max("shift", "join", van, "--date", "2")
	s.max("shift", "leave", van, "--date", "2")
	s.eva("shift", "cancel", van, "--date", "1")
	s.eva("shift", "confirm", s.eva("shift", "open", "--title", "Sweep", "--start", "2020-02-03 18:00", "--end", "19:00"), "Max")
	s.show("shelf list", "shelf purchases", "shift show "+van, "shift points --day 2020-02-29")
}

func (s *secondStory) poll() {
	shed := s.eva("proposal", "open", "--title", "Shed", "--text", "Build a large shed.", "--type", "consent")
	s.max("vote", shed, "object", "--reason", "Too large")
	s.eva("amendment", "accept", s.max("amendment", "propose", shed, "--text", "Build a small shed."))
	s.eva("amendment", "refuse", s.max("amendment", "propose", shed, "--text", "Buy a shed."), "--note", "Too dear")
	s.eva("proxy", "set", "Max")
	s.eva("proxy", "revoke")
	s.show("proposal show "+shed, "proxy list")
}

func (s *secondStory) meet() {
	call := func(title, start string) string {
		return s.eva("meeting", "call", "--title", title, "--start", start, "--secretary", "Max", "--agenda", "1. The roof")
	}
	held := call("General meeting", "2026-03-04 18:00")
	s.eva("meeting", "appoint", held, "--chair", "Max", "--secretary", "Eva")
	s.max("meeting", "attend", held)
	s.max("meeting", "write", held, "The roof leaks.")
	s.max("meeting", "sign", held, "--present", "Eva", "--present", "Max")
	s.eva("meeting", "sign", held)
	s.eva("meeting", "cancel", call("Picnic", "2099-06-01 12:00"))
	roof := s.decide("Repair the roof", "task:Max,Get three quotes")
	s.max("outcome", "report", roof, "--progress", "40")
	s.show("meeting show "+held, "outcome list")
}

func (s *secondStory) bank() {
	s.pass(s.eva("bank", "add", "Current", "--iban", "DE89 3704 0044 0532 0130 00"))
	s.eva("bank", "enter", "200", "--from", "Max", "--date", "2026-01-05")
	s.max("bank", "confirm", "--all", "--yes")
	s.eva("bank", "decline", s.max("bank", "payout", "30"))
	s.show("bank show Current", "bank due")
}

func (s *secondStory) spend() {
	s.max("pay", "treasury", "150")
	receipt := s.file("receipt.png", nodetest.Picture(color.RGBA{240, 240, 230, 255}))
	s.max("expense", "approve", s.eva("expense", "claim", "12.50", "--note", "Bin bags", "--receipt", receipt))
	s.eva("expense", "cancel", s.eva("expense", "claim", "3", "--note", "Tape"))
	s.eva("bill", "send", "--everyone", "--amount", "5", "--to", "treasury", "--note", "Summer party")
	s.max("journal", "accept", s.eva("journal", "propose", "Eva", "Max", "8", "Max", "treasury", "3", "--note", "Stall"))

	s.pass(s.eva("fund", "propose", "Projects", "100", "--purpose", "Improving the shop"))
	s.pass(s.eva("round", "open", "Spring", "80", "--fund", "Projects", "--until", "2199-03-31"))
	s.max("round", "propose", "Spring", "Bench", "30")
	s.eva("round", "pledge", "Spring", "Bench=30")
	s.eva("round", "close", "Spring", "--early")
	s.show("expense list", "bill list", "fund list", "round show Spring")
}

func (s *secondStory) closeBooks() {
	s.pass(s.eva("period", "start", "2199-01", "--months", "1"))
	s.decide("Dues and shares", "levy:Dues,dues,5 euro", "levy:Fee,trade,2% euro", "capital:basic,2 euro",
		"office:Max,-treasurer")
	s.eva("share", "buy", "5")
	s.eva("share", "transfer", "Max", "2")
	s.eva("share", "return", "1")
	s.eva("period", "close", "1", "--early")
	s.max("period", "sign", "1", "--note", "All receipts seen")
	s.decide("Surplus", "dividend:10 euro,1,1,deals,50", "adjust:treasury,Max,1 euro,dues were too high")
	s.show("period list", "period show 1", "levy list", "share list", "dividend list", "report --period 1")
}
