package api

import (
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/desk"
	"coop/node/wish"
)

// fullCoop builds a co-op in which Ana and Bo are members, Dee is suspended, Chi is a guest and Eve has left.
type fullCoop struct {
	t            *testing.T
	ana, bo, chi *nodetest.House
	online       []*nodetest.House
}

// do executes a command, waits until everyone has it, and returns its ID.
func (c fullCoop) do(by *nodetest.House, cmd wish.Command) string {
	c.t.Helper()
	ids, err := by.Do(c.t.Context(), cmd)
	if err != nil {
		c.t.Errorf("%T: %v", cmd, err)
		return ""
	}
	nodetest.AwaitSame(c.online...)
	return ids[len(ids)-1].String()
}

// decide has Ana propose something, and the voters agree until it has passed.
func (c fullCoop) decide(cmd wish.Command, moreVoters ...*nodetest.House) string {
	c.t.Helper()
	id := c.do(c.ana, cmd)
	for _, voter := range append([]*nodetest.House{c.ana, c.bo}, moreVoters...) {
		if p, _ := desk.FindProposal(c.ana.See().State, id); id != "" && p.Status == proposal.StatusOpen {
			c.do(voter, wish.Vote{Proposal: id, Option: "yes"})
		}
	}
	return id
}

func effects(all ...string) wish.OpenProposal {
	return wish.OpenProposal{Title: "Changes", Text: "As discussed.", Effects: all}
}

// coopWithEverything returns the founder of a co-op that has rows in every table.
func coopWithEverything(t *testing.T) *nodetest.House {
	_, ana, others := nodetest.Willow(t, false, "Bo", "Chi", "Dee", "Eve")
	c := fullCoop{t, ana, others[0], others[1], append(others, ana)}
	c.do(c.ana, wish.AcceptAlways{Max: "50", Unit: "euro"})
	c.decide(effects("bylaw:proxy-max=1", "bylaw:endorsements=2", "bylaw:join-questions=Why us?",
		"members:Bo,Dee,Eve", "class:Users,voting", "board:Board,3,12,all,5 euro,50"))
	c.suspendDee(others[3])
	c.online = []*nodetest.House{ana, c.bo, c.chi}
	others[3].Does(wish.Leave{Coop: "Willow Street"})
	ana.Await("Eve's leaving", func(v *desk.View) bool { return len(v.State.People.Voters()) == 2 })
	c.trade()
	c.order()
	c.keepBooks()
	c.do(ana, wish.SaveClient{New: true, Client: "Surgery", Rate: "30 euro"})
	c.do(ana, wish.PlanJob{Client: "Surgery", From: "2020-02-03 09:00", Until: "11:00"})
	c.payAnotherCoop()
	c.deliberate()
	c.admit()
	c.do(c.ana, wish.SendMessage{To: "Bo", Text: "Welcome"})
	return ana
}

// reportOfHill is the command by which a delegate's computer makes another co-op known.
type reportOfHill struct{}

func (reportOfHill) Records(*wish.Author) ([]wish.Unsigned, error) {
	report := network.Report{Peers: []network.Peer{{ID: record.ID{2}, Name: "Hill"}}}
	return []wish.Unsigned{{Kind: network.KindReport, Body: record.MarshalFields(report)}}, nil
}

func (c fullCoop) payAnotherCoop() {
	c.decide(effects("network:Ring/" + record.ID{1}.String() + ",20 hour,Ana"))
	c.ana.Does(reportOfHill{})
	c.do(c.ana, wish.Pay{Who: "Hill/7KQ2M", Amount: "1"})
}

func (c fullCoop) trade() {
	offer := func(name string) string {
		fields := wish.Listing{Kind: new("offer"), Title: &name, Price: new("4 euro")}
		return c.do(c.ana, wish.AddListing{Listing: fields})
	}
	bread := offer("Bread")
	c.do(c.ana, wish.CloseListing{ID: offer("Quinces")})
	c.do(c.ana, wish.SetStock{Listing: bread, Count: new(int64(5)), Mode: "manual"})
	c.do(c.bo, wish.Comment{About: bread, Text: "With seeds?"})
	deal := c.do(c.bo, wish.RequestDeal{Listing: bread})
	c.do(c.ana, wish.AcceptDeal{Deal: deal})
	c.do(c.bo, wish.ReceiveDeal{Deal: deal})
	c.do(c.bo, wish.ReviewDeal{Deal: deal, Recommends: true, Text: "Sealed until Ana answers"})
	c.do(c.bo, wish.RequestDeal{Listing: bread})
	c.do(c.ana, wish.Request{Who: "Bo", Amount: "1", Unit: "euro"})
	c.do(c.ana, wish.StockShelf{Unit: "euro", Items: []wish.ShelfItem{{Name: "Oil", Price: "2", Add: "6"}}})
	c.do(c.bo, wish.TakeFromShelf{Items: []wish.TakenItem{{Code: "Oil", Quantity: "1"}}})
	c.decide(effects("storefront:shelf=yes,name=Corner shop"))
	c.do(c.ana, wish.OpenSale{Items: []desk.SaleItem{{Product: "Oil", Quantity: 1}}})
	c.do(c.ana, wish.OpenShift{Title: "Unload the van", Start: "2099-01-05 16:00", End: "18:00", Dates: 2, Every: 7})
}

func (c fullCoop) order() {
	list := wish.SupplierFile{Supplier: "Mill", File: []byte("code,name,price\nrye,Rye,1.50 euro\noats,Oats,2 euro\n")}
	c.do(c.ana, wish.ImportCatalogue{SupplierFile: list})
	open := func(name string) string {
		c.do(c.ana, wish.OpenOrder{SupplierFile: wish.SupplierFile{Supplier: "Mill"}, Title: name, Series: "Weekly"})
		for o := range c.ana.See().State.Orders.Latest() {
			return o.ID.String()
		}
		return ""
	}
	first := open("First week")
	c.do(c.bo, wish.FillBasket{Order: first, Lines: []wish.BasketLine{{Code: "rye", Count: "2"}}})
	c.do(c.bo, wish.RepeatBasket{Order: first})
	c.do(c.ana, wish.CloseOrder{Order: first})
	c.do(c.ana, wish.DeliverOrder{Order: first})
	c.do(c.ana, wish.SettleOrder{Order: first})
	c.do(c.ana, wish.RefundOrder{Order: first, Who: "Bo", Code: "rye", Count: "1"})
	c.do(c.ana, wish.EnterInvoice{Orders: []wish.InvoicedOrder{{Order: first}}, Total: new("1")})
	c.do(c.ana, wish.SaveClient{Client: "Library", New: true, Rate: "30 euro"})
	c.do(c.ana, wish.SetUpBilling{Address: new("1 Mill Lane")})
	c.do(c.ana, wish.SetClientPrice{Client: "Library", Text: "Delivery", Amount: "6"})
	c.do(c.ana, wish.IssueInvoice{Client: "Library", Extra: true, Lines: []wish.InvoiceLine{{Text: "Delivery"}}})
	c.do(c.ana, wish.SetTax{Rates: []string{"19"}, From: "2090-01-01"})
	c.do(c.ana, wish.RecordTaxReturn{From: "2020-01-01", Until: "2020-03-31"})
	c.do(c.ana, wish.AddHelper{Helper: "Bo"})
	c.do(c.ana, wish.AddHours{Hours: "2"})
	crate := []wish.MemberAmount{{Who: "Bo", Amount: "3"}}
	c.do(c.ana, wish.AdjustOrder{Order: first, Reason: "Crate", Charges: crate})
	open("Second week")
}

func (c fullCoop) keepBooks() {
	c.do(c.bo, wish.Pay{Who: "treasury", Amount: "20", Unit: "euro"})
	month := c.ana.Now().Format("2006-01")
	c.decide(wish.ProposePayRate{Title: "Pay", Amount: "2 euro", Monthly: true, Who: "Bo"})
	c.do(c.ana, wish.EnterWages{Month: month})
	c.do(c.bo, wish.ReviewWages{Month: month})
	wear := c.do(c.ana, wish.AddBookEntry{Amount: "1", Unit: "euro", From: "equipment", To: "depreciation"})
	c.do(c.bo, wish.ReviewBookEntry{ID: wear})
	c.do(c.ana, wish.ReverseBookEntry{Entry: wear})
	c.decide(effects("office:Bo,auditor", "levy:Dues,dues,1 euro", "capital:basic,2 euro", "fund:Roof,2 euro,Tiles",
		"round:Spring,3 euro,"+time.Now().AddDate(0, 1, 0).Format(time.DateOnly), "budget:Bo,2 euro,Flour",
		"bylaw:period-first="+c.ana.Now().UTC().Format("200601")))
	c.do(c.bo, wish.BuyShares{Count: "1"})
	c.do(c.ana, wish.ClosePeriod{Early: true})
	c.do(c.bo, wish.ClosePeriod{Period: "1", Early: true}) // as the witness of the only teller
	c.do(c.bo, wish.SignPeriod{Period: "1"})
	c.do(c.bo, wish.SignYear{Year: "2010", Incomplete: true})
	c.decide(effects("dividend:1 euro,1,1"))
	c.decide(wish.ProposeBankAccount{Name: "Till", Cash: true, Unit: "euro"})
	c.do(c.ana, wish.EnterBankLine{Amount: "5", Other: "Ana"})
	c.do(c.ana, wish.RequestPayout{Amount: "1", Unit: "euro"})
	c.do(c.bo, wish.ClaimExpense{Amount: "1", Unit: "euro", Note: "Stamps"})
	c.do(c.ana, wish.SendBill{Note: "Party", To: "treasury", Unit: "euro",
		Lines: []wish.BillLine{{Who: "Bo", Amount: "1"}}})
	c.do(c.ana, wish.ProposeJournal{Note: "Swap", Unit: "euro",
		Legs: []wish.JournalLeg{{From: "Bo", To: "Ana", Amount: "1"}, {From: "Ana", To: "Chi", Amount: "1"}}})
}

func (c fullCoop) deliberate() {
	task := c.decide(effects("task:Ana,Get quotes"))
	c.do(c.ana, wish.ReportOutcome{Proposal: task, Text: "Two so far", Progress: new(50)})
	motion := c.do(c.ana, wish.OpenProposal{Title: "Shed", Text: "Build a shed."})
	c.do(c.bo, wish.ProposeAmendment{Proposal: motion, Text: "Buy a shed."})
	poll := c.do(c.ana, wish.OpenProposal{Title: "Paint", Type: "approve",
		Options: []wish.PollOption{{Text: "Red"}, {Text: "Blue"}}})
	c.do(c.ana, wish.SavePollTemplate{PollOutline: desk.PollOutline{Name: "Colours"}, Proposal: poll})
	c.do(c.ana, wish.CastBallot{Proposal: poll, Choices: []string{"Blue"}})
	c.do(c.bo, wish.SetProxy{Holder: "Ana"})
	c.do(c.ana, wish.DraftProposal{Title: "Bees", Text: "Two hives."})
	meeting := c.do(c.ana,
		wish.CallMeeting{Title: "Spring", Start: "2099-03-01 18:00", Agenda: "Roof", Secretary: "Bo"})
	_, report := c.ana.Uploads("report.pdf", nodetest.PDF(100))
	c.do(c.ana, wish.Attach{To: meeting, Attached: report})
	c.do(c.bo, wish.Comment{About: meeting, Text: "I will be late"})
}

func (c fullCoop) admit() {
	c.decide(effects("agreement:House rules"))
	c.do(c.chi, wish.AnswerQuestions{Text: "I live next door"})
	c.do(c.chi, wish.SaveProfile{Skills: new("Bicycle repair")})
	c.do(c.bo, wish.Endorse{Who: "Chi"})
}

func (c fullCoop) suspendDee(eve *nodetest.House) {
	pause := effects("suspend:Dee,10")
	pause.Days = 14
	c.decide(pause, eve)
	for _, h := range c.online {
		h.Sleep(15 * 24 * time.Hour)
	}
	c.ana.Await("the suspension", func(v *desk.View) bool { return v.State.People.Suspensions.Len() > 0 })
}
