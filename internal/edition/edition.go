// Package edition tells pages and commands how each subject behaves under a co-op's rules.
//
// A [member.Feature] names a change of the rules, and often covers several behaviours. The layers above the state
// machine read a field for the one that concerns them, so only this package knows which change brought it.
package edition

import "coop/crdt/member"

// Edition describes one version of the rules.
type Edition struct {
	Orders    Orders
	Books     Books
	Decisions Decisions
	People    People
}

var editions = func() (all [member.Rules + 1]Edition) {
	for i := range all {
		rules := int64(i)
		all[i] = Edition{ordersIn(rules), booksIn(rules), decisionsIn(rules), peopleIn(rules)}
	}
	return all
}()

// Of returns the edition that is in force. Rules that are newer than this program have all that it knows.
func Of(people *member.State) Edition { return editions[min(people.Rules, member.Rules)] }

// Orders describes orders, sales, deals, the shelf and shifts.
type Orders struct {
	Deals           bool // listings can be requested
	DealsOmitTitle  bool // a deal does not copy its listing's title
	StockNamesSales bool // a count of stock says how much was taken before it
	Allowances      bool // what a buyer costs a fund is recorded and limited
	OneMaximum      bool // a basket has one maximum, and its lines need no price limit
	StandingTerms   bool // a standing order has its own limits
	Correctable     bool // a buyer corrects an order at every stage, and debts are recorded
	Catalogues      bool // an order can offer a whole catalogue, and a list's layout is remembered
	BindsArticles   bool // baskets and adjustments name the article that they mean
	LateWeights     bool // a weight after the settlement is a quantity
	QuotedDeposits  bool // an article keeps a deposit that was quoted with tax
	QuotedPrices    bool // an article keeps the price that its supplier quoted
	LooseGoods      bool // goods without a step are sold in any weight
	CustomerBaskets bool // a customer's order is a basket in a group order
	PriceByKilogram bool // an article that becomes weighed is repriced by the kilogram
	OwnSeries       bool // each repeating order starts its own series
	FollowsArticles bool // an import recognizes the articles that it respells
	SalesByDay      bool // each day of a customer's order is a sale that is handed over alone
	CashRefunds     bool // a seller can record cash that was handed back
	Storefront      bool // the co-op can sell to customers
	ShopEdits       bool // shifts and shelf items can be edited
}

func ordersIn(rules int64) Orders {
	return Orders{
		Deals:           member.Trading.In(rules),
		DealsOmitTitle:  member.ExpiringData.In(rules),
		StockNamesSales: member.UnseenSales.In(rules),
		Allowances:      member.Allowances.In(rules),
		OneMaximum:      member.BasketMaximum.In(rules),
		StandingTerms:   member.StandingTerms.In(rules),
		Correctable:     member.OrderCorrections.In(rules),
		Catalogues:      member.CatalogueOrders.In(rules),
		BindsArticles:   member.OrderSeries.In(rules),
		LateWeights:     member.LateWeights.In(rules),
		QuotedDeposits:  member.SettledOrders.In(rules),
		QuotedPrices:    member.OrderSeries.In(rules),
		LooseGoods:      member.CustomerBaskets.In(rules),
		CustomerBaskets: member.CustomerBaskets.In(rules),
		PriceByKilogram: member.SettledOrders.In(rules),
		OwnSeries:       member.SettledOrders.In(rules),
		FollowsArticles: member.SettledOrders.In(rules),
		SalesByDay:      member.SettledOrders.In(rules),
		CashRefunds:     member.SettledOrders.In(rules),
		Storefront:      member.Storefront.In(rules),
		ShopEdits:       member.ShopEdits.In(rules),
	}
}

// Books describes payments, the bank and the accounts.
type Books struct {
	Kept             bool // there are funds, bank accounts and limits on balances
	FinalRefunds     bool // a refund cannot be refunded
	DatedPayments    bool // a payment can state its day
	Categories       bool // entries say what they were for
	Attachments      bool // entries, proposals and meetings can have files
	Invoices         bool // invoices and credit notes are recorded
	Correctable      bool // signers can describe and correct entries and opening balances
	KnownImports     bool // an entry says which import it came from
	PaysAnyone       bool // an entry can pay any party or claim, also of a former member
	SharedCashBox    bool // several sellers can enter equal amounts into one cash box
	NamesWhatItPays  bool // an entry names the invoices, claims or dues that it pays
	RepeatsImports   bool // an import that was undone can be repeated
	ReservesPayouts  bool // money that the bank paid to a member is reserved
	EntriesOfFunds   bool // an entry without money can belong to any fund
	DuesAtEnd        bool // a period that closes late charges those who were members at its end
	RecoversDebts    bool // a leaver's credit that the co-op keeps reduces what was written off
	DiscardsVersions bool // discarding a waiting entry keeps what others have signed for its line
	ReversesOnDay    bool // the reversal of a purchase from the shop counts on the day of that purchase
	BillsOfOffice    bool // the current treasurers cancel the co-op's bills, whoever sent them
	Years            bool // entries have accounting days, and members adopt a year's accounts
	SignsGaps        bool // an auditor's signature names the gaps that it accepts
	Hours            bool // hours are recorded and confirmed
	Clients          bool // hours can be for clients, billed and paid
}

func booksIn(rules int64) Books {
	return Books{
		Kept:             member.Bookkeeping.In(rules),
		FinalRefunds:     member.FinalRefunds.In(rules),
		DatedPayments:    member.DatedPayments.In(rules),
		Categories:       member.Categories.In(rules),
		Attachments:      member.Attachments.In(rules),
		Invoices:         member.Invoices.In(rules),
		Correctable:      member.EntryCorrections.In(rules),
		KnownImports:     member.BooksInAnyOrder.In(rules),
		PaysAnyone:       member.BooksInAnyOrder.In(rules),
		SharedCashBox:    member.CustomerBaskets.In(rules),
		NamesWhatItPays:  member.SettledBooks.In(rules),
		RepeatsImports:   member.SettledBooks.In(rules),
		ReservesPayouts:  member.SettledBooks.In(rules),
		DuesAtEnd:        member.SettledBooks.In(rules),
		DiscardsVersions: member.SettledBooks.In(rules),
		ReversesOnDay:    member.SettledBooks.In(rules),
		BillsOfOffice:    member.SettledBooks.In(rules),
		RecoversDebts:    member.SettledBooks.In(rules),
		EntriesOfFunds:   member.SettledBooks.In(rules),
		Years:            member.FinancialYears.In(rules),
		SignsGaps:        member.KeptYears.In(rules),
		Hours:            member.HoursWorked.In(rules),
		Clients:          member.ClientWork.In(rules),
	}
}

// Decisions describes polls and meetings. An open poll keeps the procedure with which it began.
type Decisions struct {
	Polls           bool // polls can have options, amendments and outcomes
	Mentions        bool // comments can mention members
	Managed         bool // an author can extend, retitle or withdraw a poll
	WholeDays       bool // an option can be a whole day in its author's time zone
	Hearings        bool // an expulsion needs a hearing
	MeetingVotes    bool // a meeting has an end and a quorum, and concludes its votes
	BoardMeetings   bool // a board can meet, and elect its officers
	BlankPapers     bool // a count includes blank and spoiled papers
	CorrectsMinutes bool // signed minutes can be corrected
	ReordersAgenda  bool // the items of an agenda can be moved
	GuardsPosts     bool // a board cannot fill the members' roles, and its posts never become seats
	BoardPurchases  bool // a board's budget needs no payee
	JointMinutes    bool // a board's minutes undo nothing that a signer saw, and a changed vote signs nothing
	OwnPosts        bool // a board cannot fill another board's post
	SeenSignatures  bool // a director's yes signs only if an officer had seen it, or it had seen the conclusion
}

func decisionsIn(rules int64) Decisions {
	return Decisions{
		Polls:           member.Polls.In(rules),
		Mentions:        member.Discussions.In(rules),
		Managed:         member.ManagedPolls.In(rules),
		WholeDays:       member.ManagedPolls.In(rules),
		Hearings:        member.Hearings.In(rules),
		MeetingVotes:    member.MeetingVotes.In(rules),
		BoardMeetings:   member.FairMeetings.In(rules),
		BlankPapers:     member.FairMeetings.In(rules),
		CorrectsMinutes: member.FairMeetings.In(rules),
		ReordersAgenda:  member.DeclaredResults.In(rules),
		GuardsPosts:     member.SettledBoards.In(rules),
		BoardPurchases:  member.SettledBoards.In(rules),
		JointMinutes:    member.BoardConsents.In(rules),
		OwnPosts:        member.OwnPosts.In(rules),
		SeenSignatures:  member.SeenSignatures.In(rules),
	}
}

// People describes members and their helpers.
type People struct {
	Profiles           bool // members have profiles, and can be suspended
	Menus              bool // the co-op chooses the parts that it uses
	Helpers            bool // members can act for others, who need no device
	HelpersTurnOver    bool // settled baskets free a helper's total, and outlast the helper
	IndependentSigners bool // two independent people sign a change to a member without a device
	Forgets            bool // a former member's personal data can be erased
	PrivateTexts       bool // there are private messages and details
}

func peopleIn(rules int64) People {
	return People{
		Profiles:           member.Profiles.In(rules),
		Menus:              member.Menus.In(rules),
		Helpers:            member.Helpers.In(rules),
		HelpersTurnOver:    member.TurnoverOfHelpers.In(rules),
		IndependentSigners: member.IndependentSigners.In(rules),
		Forgets:            member.ExpiringData.In(rules),
		PrivateTexts:       member.SealedTexts.In(rules),
	}
}
