package compat

import (
	"fmt"
	"image/color"
	"strings"
	"time"
)

// tellTrade has a co-op deal, order, vote and keep books. That takes place in the past, and its deadlines then pass.
func tellTrade(base *story) {
	base.lag = longAgo.duration()
	now := time.Now().Add(-base.lag)
	s := foundPair(base)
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
	s.resume(10, func() bool {
		return s.field("status", "eva", "order", "show", order) != "open" && s.passed(poll) && s.passed(suspension)
	})
	s.resume(0, func() bool { return s.firstOfEachKind("eva")["member/restore"] != "" })

	s.save("files/words", s.do("eva", "words", "show"))
	s.export("export decision "+poll+" --all-records @poll.audit", "export ballots "+poll+" @poll.blt",
		"export all @all", "export listings @listings.csv", "export ical @calendar.ics", "export journal @books.journal",
		"export valueflows @flows.json", "backup create @backup", "bundle write @sync")
	s.show("tally @poll.blt --method schulze --seed "+strings.Repeat("5a", 32), "verify @all/evidence",
		"backup verify @backup --words @words", "member register", "member leavers", "member show Tom",
		"proposal types", "election list", "ledger limits", "ledger show Eva", "ledger show Max",
		"ledger show treasury", "ledger statement", "listing list --all")
	s.end()
}

// resume restarts the nodes with a later clock, and waits until the teller has acted on the deadlines.
func (s *pair) resume(lag days, done func() bool) {
	s.downAll()
	s.restartLater(lag, "eva", "max")
	s.await("the deadlines pass", done)
	s.settle()
}

func (s *pair) deal() {
	bread := s.eva("listing", "add", "--offer", "--title", "Brown bread", "--price", "2.20 euro", "--until", "never")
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

	ladder := s.eva("listing", "add", "--offer", "--title", "Ladder", "--price", "gift", "--until", "never")
	s.eva("listing", "stock", ladder, "--mode", "bookable", "--loan")
	loan := request(ladder, "--from", "2100-03-01", "--until", "2100-03-02")
	s.eva("deal", "accept", loan)
	s.eva("deal", "return", loan)
	s.show("deal list", "deal reviews", "deal show "+sold, "deal show "+disputed, "deal show "+loan,
		"listing stock "+bread,
		"deal calendar --month 2100-03", "listing matches", "listing searches")
	s.export("export record " + sold + " --all-records @record.audit")
}

// openWithDeadlines leaves an order and a tied poll that close about a week from now.
func (s *pair) openWithDeadlines(now time.Time) (order, poll string) {
	rows := []byte("supplier,name,price,unit\n")
	for i := range 500 { // more articles than one record holds
		rows = fmt.Appendf(rows, "Dairy,Mountain cheese from the summer pastures of farm %d,4.10,piece\n", i)
	}
	list := s.file("dairy.csv", rows)
	order = s.eva("order", "open", list, "--unit", "euro", "--until", now.AddDate(0, 0, 7).Format("2006-01-02 15:04"))
	poll = s.eva("proposal", "open", "--title", "Paint", "--type", "rank", "--option", "Red", "--option", "Green")
	s.eva("vote", poll, "Red", "Green")
	s.max("vote", poll, "Green", "Red")
	s.show("order show "+order, "proposal show "+poll)
	return order, poll
}

// proposeSuspension admits two more members, because three others must decide on a suspension.
func (s *pair) proposeSuspension() string {
	s.welcome("tom", "Tom")
	s.welcome("zoe", "Zoe")
	s.approve(s.eva("member", "propose", "Tom", "Zoe"))
	id := s.eva("proposal", "open", "--title", "A break for Tom", "--text", "As heard.", "--effect", "suspend:Tom,7")
	s.do("zoe", "vote", id, "yes")
	s.approve(id)
	s.down("tom", "zoe")
	return id
}

func (s *pair) order() {
	list := s.file("mill.csv",
		[]byte("supplier,name,price,unit,case\nMill,Flour,1.50,piece,4\nMill,Potatoes,2.00,kg,\n"))
	week := s.eva("order", "open", list, "--title", "Week 20", "--unit", "euro", "--markup", "5")
	s.eva("order", "price", week, "potatoes=2.10")
	s.max("order", "basket", week, "flour=3+1", "potatoes=1.5kg")
	s.max("order", "standing", week)
	s.eva("order", "close", week)
	s.eva("order", "deliver", week, "--weight", "potatoes:Max=1540g")
	s.eva("order", "settle", week, "--yes")
	s.eva("order", "refund", week, "Max", "flour=1")
	s.eva("order", "cancel", s.eva("order", "open", "--supplier", "Mill"))
	s.show("order list", "order show "+week, "order show "+week+" --list members", "supplier list",
		"supplier show Mill")
	s.export("order export " + week + " @order.csv")
}

func (s *pair) runShop() {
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

	van := s.eva("shift", "open", "--title", "Unload the van", "--from", "2099-01-05 16:00", "--until", "18:00",
		"--dates", "2")
	s.max("shift", "join", van, "--number", "2")
	s.max("shift", "leave", van, "--number", "2")
	s.eva("shift", "cancel", van, "--number", "1")
	s.eva("shift", "confirm", s.eva("shift", "open", "--title", "Sweep", "--from", "2020-02-03 18:00",
		"--until", "19:00"), "Max")
	s.show("shelf list", "shelf purchases", "shift list", "shift show "+van, "shift points --day 2020-02-29")
}

func (s *pair) poll() {
	shed := s.eva("proposal", "open", "--title", "Shed", "--text", "Build a large shed.", "--type", "consent")
	s.max("vote", shed, "object", "--note", "Too large")
	smaller := s.max("amendment", "propose", shed, "--text", "Build a small shed.")
	s.eva("amendment", "accept", smaller)
	s.eva("amendment", "decline", s.max("amendment", "propose", shed, "--text", "Buy a shed."), "--note", "Too dear")
	s.eva("proxy", "set", "Max")
	s.eva("proxy", "remove")
	s.show("proposal show "+shed, "amendment show "+smaller, "proxy list")
}

func (s *pair) meet() {
	call := func(title, start string) string {
		return s.eva("meeting", "call", "--title", title, "--from", start, "--secretary", "Max",
			"--agenda", "1. The roof")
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
	s.export("export minutes " + held + " @minutes.md --all-records --evidence @minutes.audit")
}

func (s *pair) bank() {
	s.approve(s.eva("bank", "add", "Current", "--iban", "DE89 3704 0044 0532 0130 00"))
	s.eva("bank", "enter", "200", "--from", "Max", "--day", "2026-01-05")
	s.max("bank", "confirm", "--all", "--yes")
	s.eva("bank", "decline", s.max("bank", "payout", "30"))
	s.show("bank show Current", "bank due", "bank top-up")
}

func (s *pair) spend() {
	s.max("pay", "treasury", "150")
	receipt := s.file("receipt.png", picture(color.RGBA{240, 240, 230, 255}))
	bags := s.eva("expense", "claim", "12.50", "--note", "Bin bags", "--receipt", receipt)
	s.max("expense", "approve", bags)
	s.eva("expense", "withdraw", s.eva("expense", "claim", "3", "--note", "Tape"))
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
}

// startPeriod starts the first period, which has begun and does not end by itself during a story.
func (s *pair) startPeriod(now time.Time) {
	s.approve(s.eva("period", "start", now.UTC().Format("2006-01"), "--months", "12"))
}

func (s *pair) closeBooks(now time.Time) {
	s.startPeriod(now)
	s.decide("Dues and shares", "levy:Dues,dues,5 euro", "levy:Fee,trade,2% euro", "capital:basic,2 euro",
		"office:Max,-treasurer")
	s.eva("share", "buy", "5")
	s.eva("share", "transfer", "Max", "2")
	s.eva("share", "return", "1")
	s.eva("period", "close", "1", "--early")
	s.max("period", "close", "1", "--early")
	s.max("period", "sign", "1", "--note", "All receipts seen")
	s.decide("Surplus", "dividend:10 euro,1,1,deals,50", "adjust:treasury,Max,1 euro,dues were too high")
	s.show("period list", "period show 1", "levy list", "share list", "share show", "dividend list",
		"report --period 1")
}
