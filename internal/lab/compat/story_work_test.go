package compat

import (
	"net/http"
	"strings"
	"time"
)

// tellWork has a co-op work for clients and pay wages. Over the years, it changes its name and loses members.
func tellWork(base *story) {
	s := foundPair(base)
	s.declareResult()
	s.payInvoice()
	s.weighLate(s.collectGoods())
	s.sellBread()
	s.planJobs()
	s.billClient()
	s.bookJob()
	s.payWages()
	s.writePrivately()
	s.rename()
	s.recordDepartures()
	s.end()
}

// declareResult has the scrutineers count a vote in the room.
func (s *pair) declareResult() {
	s.decide("Meetings", "bylaw:meeting-decides=votes-cast", "office:Eva,scrutineer", "office:Max,scrutineer")
	start := time.Now().Add(-day).Format("2006-01-02 15:04")
	meeting := s.eva("meeting", "call", "--title", "AGM", "--from", start, "--secretary", "Max", "--agenda", "Roof")
	roof := s.eva("proposal", "open", "--meeting", meeting, "--title", "Roof")
	floor := s.eva("proposal", "open", "--meeting", meeting, "--title", "Floor")
	s.eva("meeting", "reorder", floor, roof)
	for _, command := range []string{"roll " + meeting + " --present Eva --present Max", "count " + floor + " yes=2"} {
		s.eva(strings.Fields("meeting " + command)...)
		s.max(strings.Fields("meeting " + command)...)
	}
	s.show("meeting show "+meeting, "proposal show "+roof, "proposal show "+floor)
}

// payInvoice pays an invoice through the bank, and a member on an earlier day.
func (s *pair) payInvoice() {
	s.approve(s.eva("bank", "add", "Current", "--iban", "DE89 3704 0044 0532 0130 00"))
	s.eva("invoice", "add", "Hall", "40", "--new")
	s.max("accept", s.eva("pay", "Max", "3", "--day", time.Now().Add(-2*day).Format(time.DateOnly)))
	s.eva("bank", "enter", "40", "--to", "Hall")
	s.max("bank", "confirm", "--all", "--yes")
	s.show("invoice list")
}

// weighLate settles the order of [pair.collectGoods], and then finds that the portion weighs 500 g.
func (s *pair) weighLate(week string) {
	s.eva("order", "settle", week, "--yes")
	weights := `{"order": "` + week + `", "weights": [{"code": "cheese", "who": "Max", "weight": "500 g"}]}`
	resp, err := s.apiClient("eva").Post("http://coop/v2/do/reweigh-order", "application/json",
		strings.NewReader(weights))
	check(s.t, err)
	check(s.t, resp.Body.Close())
	if resp.StatusCode != http.StatusOK {
		s.t.Fatalf("the late weight has the status %d", resp.StatusCode)
	}
	s.settle()
	s.max("order", "owed", "accept", s.max("order", "owed", "list"))      // the part beyond his basket's maximum
	s.want("-7.50", "balances.0.balance", "eva", "ledger", "show", "Max") // he had 3.00, and 100 g cost 2.10
	s.show("order show "+week, "order show "+week+" --list members", "order adjustments "+week)
}

func (s *pair) rename() {
	renaming := s.decide("A new name", "name:Elm & Föhre")
	s.want("Elm & Föhre", "coop.name", "max", "status")
	s.export("export decision " + renaming + " --all-records @name.audit")
}

// recordDepartures records that Lind, who has no device, has resigned, that Tom has died, and that Zoe has resigned
// for good. Those two do not vote, so the votes run until their deadline.
func (s *pair) recordDepartures() {
	s.approve(s.eva("member", "propose", "--without-device", "Lind", "--helper", "Max"))
	s.eva("member", "record", "Lind", "resigned")
	s.max("member", "record", "Lind", "resigned")

	s.welcome("tom", "Tom")
	s.welcome("zoe", "Zoe")
	s.welcome("ida", "Ida")
	s.approve(s.eva("member", "propose", "Tom", "Zoe", "Ida"))
	s.act("tom", []string{"accept", s.eva("pay", "Tom", "5")})
	s.down("tom", "zoe")
	death := s.decide("Tom has died", "departed:Tom,died")
	resignation := s.decide("Zoe has resigned", "end-membership:Zoe,resigned")
	s.act("ida", []string{"vote", death, "yes"})
	s.act("ida", []string{"vote", resignation, "yes"})
	s.down("ida")
	s.passDeadline("eva", "the departures are recorded", func() bool {
		s.try("eva", "proposal", "close", death) // a sole teller would wait a week for the absent voters
		s.try("eva", "proposal", "close", resignation)
		return s.passed(death) && s.passed(resignation)
	})
	s.show("member show Lind", "member show Tom", "member show Zoe", "member register", "member leavers")
}

// collectGoods skips a holiday, suspends a line, and leaves a measured portion collected in a delivered order.
func (s *pair) collectGoods() (week string) {
	s.eva("supplier", "add", "Dairy")
	s.eva("supplier", "article", "add", "Dairy", "Cheese", "--price", "2", "--measure", "100 g")
	week = s.eva("order", "open", "--supplier", "Dairy", "--until", "2099-05-11 18:00", "--repeat")
	s.eva("order", "skip", week, "2099-05-18")
	s.max("order", "basket", week, "cheese=4")
	s.eva("order", "withdraw", week, "cheese")
	s.eva("order", "article", week, "cheese", "--price", "2.10")
	s.eva("order", "close", week)
	s.eva("order", "deliver", week, "--weight", "cheese:Max=440g")
	s.eva("order", "collect", week, "Max")
	return week
}

// sellBread asks for payment in advance, hands a sale over, and takes that back once.
func (s *pair) sellBread() {
	s.decide("Shop", "storefront:shelf=yes")
	s.eva("storefront", "edit", "--prepay")
	s.eva("shelf", "stock", "spelt", "--name", "Spelt loaf", "--price", "4", "--add", "2")
	sold := s.eva("sale", "add", "spelt=1")
	for _, step := range []string{"complete", "reopen", "hand-over"} {
		s.eva("sale", step, sold)
	}
	s.show("sale list", "storefront show")
}

// planJobs leaves a client with two rates and a weekly job, of which one visit is recorded and one moved and declined.
func (s *pair) planJobs() {
	s.eva("client", "add", "Surgery", "--rate", "28.50", "--address", "1 Elm Road")
	s.eva("client", "edit", "Surgery", "--rate", "30", "--from", "2099-01-01")
	job := s.eva("client", "job", "add", "Surgery", "--from", "2026-03-02 09:00", "--until", "12:00", "--on", "mon",
		"--who", "Max")
	s.eva("client", "notes", "Surgery", "Door code 4711")
	s.max("client", "visit", "done", job, "2026-03-02")
	s.eva("client", "visit", "edit", job, "2026-03-09", "--from", "2026-03-10")
	s.max("client", "visit", "decline", job, "2026-03-09")
	s.eva("client", "job", "end", job, "2026-03-31")
	s.show("client list", "client week 2026-03-09", "hours month 2026-03")
}

// billClient issues an invoice with tax, and a credit note for it.
func (s *pair) billClient() {
	s.eva("client", "add", "Library", "--rate", "30", "--address", "2 Elm Road")
	s.eva("tax", "set", "19", "7", "--from", "2026-01-01")
	s.eva("billing", "setup", "--address", "1 Mill Lane", "--tax-number", "DE123456789", "--next", "L-1")
	s.eva("billing", "price", "Library", "Delivery", "6.50", "--tax", "7")
	s.eva("hours", "add", "2:20", "--client", "Library", "--who", "Max", "--day", "2026-02-03")
	id := s.eva("billing", "issue", "Library", "--through", "2026-02", "--line", "Delivery=4")
	s.eva("billing", "credit", id, "5")
	s.show("billing show L-1", "billing show L-2")
}

// bookJob takes an order for a service, and invoices it at a new price. Its day is long past, so its notes are erased.
func (s *pair) bookJob() {
	s.eva("client", "service", "add", "Cleaning", "--price", "24 euro", "--per", "hour")
	job := s.eva("client", "job", "book", "Cleaning", "--from", "2026-03-03 09:00", "--name", "Nora", "--who", "Max")
	s.eva("client", "job", "price", job, "--quantity", "2")
	s.max("client", "visit", "done", job)
	s.eva("billing", "confirm-jobs")
	s.show("client service list", "client day 2026-03-03", "billing show L-3")
}

// payWages decides a rate of pay, and books this month's pay list.
func (s *pair) payWages() {
	month := time.Now().Format("2006-01")
	s.approve(s.eva("wage", "rate", "15"))
	s.eva("hours", "add", "2", "--who", "Max")
	s.eva("wage", "enter", month, "Max=30/24/6")
	s.max("wage", "sign", month)
	s.show("wage rates", "wage show "+month)
}

// writePrivately leaves a message, a private note and private details, whose key is passed to a new admin.
func (s *pair) writePrivately() {
	s.max("message", "send", "Eva", "14 Alder Row")
	s.max("accept", s.eva("pay", "Max", "1", "--message", "For the ladder"))
	s.eva("details", "edit", "--telephone", "555 0134")
	s.decide("Second admin", "office:Max,sponsor")
	s.show("message list", "details list")
}
