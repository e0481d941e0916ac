package compat

import (
	"fmt"
	"image/color"
	"os"
	"strings"
	"time"

	"coop/node/nodetest"
)

// A secondStory makes a co-op, run by Eva and Max, that has every kind of record that rules version 2 added.
type secondStory struct {
	*lab
	agreement string   // the decision that newcomers accept
	queries   []string // commands that show what the story made
	pages     []string // pages that show it, and to which no other page may link
	exports   []string // commands that save it to a file
}

// secondHomes are the data folders of the second story.
var secondHomes = []string{"eva", "max"}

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
	s.closeBooks(now)
	order, poll := s.openWithDeadlines(now)
	suspension := s.proposeSuspension()
	s.down(secondHomes...)
	if backdated != "" {
		s.resume(only(later), func() bool {
			return s.field("status", "eva", "order", "show", order) != "open" && s.passed(poll) && s.passed(suspension)
		})
		s.resume(program, func() bool { return firstOfEachKind(l, "eva")["member/restore"] != "" })
	}
	if backdated != "" {
		s.export("export decision "+poll+" @poll.audit", "export ballots "+poll+" @poll.blt")
		s.show("tally " + secondFiles + "poll.blt --method schulze --seed " + strings.Repeat("5a", 32))
	}
	s.show("status --full", "bylaws", "member list", "member register", "member leavers", "member show Tom", "log",
		"proposal list", "proposal types", "election list", "ledger", "ledger payments", "ledger limits",
		"ledger show Eva", "ledger show Max", "ledger show treasury", "ledger statement", "listing list --all", "trouble")
	s.visit("/settings", "/sync/connect", "/payments/code", "/offers/import", "/books/move-in", "/people/profile")
	s.exportFiles()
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

func (s *secondStory) visit(pages ...string) { s.pages = append(s.pages, pages...) }

// secondFiles is the folder of the files that the second story exports. Those named *.audit are for "coop verify".
const secondFiles = "files/rules2/"

// export has a command save a file when the story ends. The command names the file's folder as "@".
func (s *secondStory) export(commands ...string) { s.exports = append(s.exports, commands...) }

func (s *secondStory) exportFiles() {
	check(s.t, os.MkdirAll(s.path(secondFiles), 0o700))
	s.save(secondFiles+"words", s.do("eva", "words", "show"))
	s.export("export ledger @ledger.audit", "export all @all", "export listings @listings.csv", "export ical @calendar.ics",
		"export journal @books.journal", "export valueflows @flows.json", "backup create @backup", "bundle write @sync")
	for _, command := range s.exports {
		args := strings.Fields(strings.ReplaceAll(command, "@", secondFiles))
		s.do("eva", args...)
		if file := args[len(args)-1]; strings.HasSuffix(file, ".audit") {
			s.show("verify " + file)
		}
	}
	s.show("verify "+secondFiles+"all/evidence", "backup verify "+secondFiles+"backup --words "+secondFiles+"words")
}

// approve has Eva and Max vote for a proposal.
func (s *secondStory) approve(proposal string) {
	s.t.Helper()
	s.do("eva", "vote", proposal, "yes")
	s.max("vote", proposal, "yes")
	s.show("proposal show " + proposal)
}

func (s *secondStory) decide(title string, effects ...string) string {
	s.t.Helper()
	id := s.propose("eva", title, effects...)
	s.settle()
	s.approve(id)
	return id
}

func (s *secondStory) file(name string, content []byte) string {
	check(s.t, os.WriteFile(s.path(name), content, 0o600))
	return name
}

func (s *secondStory) found() { s.foundWithRules("2") }

func (s *secondStory) foundWithRules(rules string) {
	s.do("eva", "found", "--name", "Elm Street", "--as", "Eva", "--device", "desk", "--unit", "euro:2", "--rules", rules,
		"--bylaw", "endorsements=2", "--bylaw", "proxy-max=1", "--bylaw", "shift-points=4", "--bylaw", "credit-limit/euro=500")
	s.up("eva")
	s.agreement = s.eva("proposal", "open", "--title", "Our rules", "--text", "Be kind.", "--effect", "agreement:House rules")
	s.eva("vote", s.agreement, "yes")
	s.welcome("max", "Max")
	s.eva("member", "endorse", "Max")
	s.eva("vote", s.eva("member", "propose", "Max"), "yes")
	s.max("profile", "set", "--skills", "Bike repair", "--contact", "Flat 3")
	roles := s.decide("Roles", "office:Max,auditor", "office:Max,treasurer")
	s.export("export decision " + roles + " @decision.audit")
	s.show("agreement show", "profile list")
}

// welcome has a newcomer join and accept the agreement.
func (s *secondStory) welcome(home, name string) {
	s.join(home, s.eva("invite"), name, "--device", "laptop")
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
	s.show("deal list", "deal reviews", "deal show "+sold, "deal show "+disputed, "deal show "+loan, "listing stock "+bread,
		"deal calendar --month 2100-03", "listing matches", "listing searches")
	s.visit("/offers/"+bread+"/request", "/offers/"+bread+"/stock", "/calendar")
	s.export("export record " + sold + " @record.audit")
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
	s.visit("/decisions/" + poll + "/ballots")
	return order, poll
}

// proposeSuspension admits two more members, because three others must decide on a suspension.
func (s *secondStory) proposeSuspension() string {
	s.welcome("tom", "Tom")
	s.welcome("zoe", "Zoe")
	s.approve(s.eva("member", "propose", "Tom", "Zoe"))
	id := s.eva("proposal", "open", "--title", "A break for Tom", "--text", "As heard.", "--effect", "suspend:Tom,7")
	s.do("zoe", "vote", id, "yes")
	s.approve(id)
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
	for _, page := range []string{"review", "delivery", "refund", "lists"} {
		s.visit("/orders/" + week + "/" + page)
	}
	s.export("order export " + week + " @order.csv")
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
	s.show("shelf list", "shelf purchases", "shift list", "shift show "+van, "shift points --day 2020-02-29")
}

func (s *secondStory) poll() {
	shed := s.eva("proposal", "open", "--title", "Shed", "--text", "Build a large shed.", "--type", "consent")
	s.max("vote", shed, "object", "--reason", "Too large")
	smaller := s.max("amendment", "propose", shed, "--text", "Build a small shed.")
	s.eva("amendment", "accept", smaller)
	s.eva("amendment", "refuse", s.max("amendment", "propose", shed, "--text", "Buy a shed."), "--note", "Too dear")
	s.eva("proxy", "set", "Max")
	s.eva("proxy", "revoke")
	s.show("proposal show "+shed, "amendment show "+smaller, "proxy list")
	s.visit("/decisions/ask", "/decisions/"+shed+"/amend", "/decisions/"+shed+"/amendments/"+smaller)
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
	s.show("meeting show "+held, "meeting list", "outcome list", "outcome show "+roof)
	s.visit("/meetings/calendar", "/meetings/"+held+"/minutes", "/meetings/"+held+"/proof")
	s.export("export minutes " + held + " @minutes.md --evidence @minutes.audit")
}

func (s *secondStory) bank() {
	s.approve(s.eva("bank", "add", "Current", "--iban", "DE89 3704 0044 0532 0130 00"))
	s.eva("bank", "enter", "200", "--from", "Max", "--date", "2026-01-05")
	s.max("bank", "confirm", "--all", "--yes")
	s.eva("bank", "decline", s.max("bank", "payout", "30"))
	s.show("bank show Current", "bank due", "bank top-up")
	s.visit("/top-up", "/books/bank/new", "/books/bank/import")
}

func (s *secondStory) spend() {
	s.max("pay", "treasury", "150")
	receipt := s.file("receipt.png", nodetest.Picture(color.RGBA{240, 240, 230, 255}))
	bags := s.eva("expense", "claim", "12.50", "--note", "Bin bags", "--receipt", receipt)
	s.max("expense", "approve", bags)
	s.eva("expense", "cancel", s.eva("expense", "claim", "3", "--note", "Tape"))
	party := s.eva("bill", "send", "--everyone", "--amount", "5", "--to", "treasury", "--note", "Summer party")
	stall := s.eva("journal", "propose", "Eva", "Max", "8", "Max", "treasury", "3", "--note", "Stall")
	s.max("journal", "accept", stall)

	s.approve(s.eva("fund", "propose", "Projects", "100", "--purpose", "Improving the shop"))
	s.approve(s.eva("round", "open", "Spring", "80", "--fund", "Projects", "--until", "2199-03-31"))
	s.max("round", "propose", "Spring", "Bench", "30")
	s.eva("round", "pledge", "Spring", "Bench=30")
	s.eva("round", "close", "Spring", "--early")
	s.show("expense list", "expense show "+bags, "bill list", "bill show "+party, "journal list", "journal show "+stall,
		"fund list", "fund show Projects", "round list", "round show Spring")
	s.visit("/bills/new", "/bills/import", "/bills/journal/new", "/bills/journal/"+stall)
}

// startPeriod starts the first period, which has begun and does not end by itself during a story.
func (s *secondStory) startPeriod(now time.Time) {
	s.approve(s.eva("period", "start", now.UTC().Format("2006-01"), "--months", "12"))
}

func (s *secondStory) closeBooks(now time.Time) {
	s.startPeriod(now)
	s.decide("Dues and shares", "levy:Dues,dues,5 euro", "levy:Fee,trade,2% euro", "capital:basic,2 euro",
		"office:Max,-treasurer")
	s.eva("share", "buy", "5")
	s.eva("share", "transfer", "Max", "2")
	s.eva("share", "return", "1")
	s.eva("period", "close", "1", "--early")
	s.max("period", "sign", "1", "--note", "All receipts seen")
	s.decide("Surplus", "dividend:10 euro,1,1,deals,50", "adjust:treasury,Max,1 euro,dues were too high")
	s.show("period list", "period show 1", "levy list", "share list", "share show", "dividend list", "report --period 1")
}
