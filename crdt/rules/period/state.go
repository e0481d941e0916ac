// Package period holds the rules for accounting periods and what depends on them: periodic levies, the
// audit, corrections, member shares, the patronage dividend, and settling with former members.
//
// A period closes when more than half of the tellers say that it is over. Closing charges the levies, redeems
// shares, and stores the [Figures] of every account, which never change afterwards. All money moves through
// the ledger as derived payments. See docs/protocol/books.md.
package period

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// The record kinds of this package, with their bodies and authors.
const (
	KindEnd           = "period/end"     // [EndBody], by a teller or a witness
	KindSign          = "period/sign"    // [SignBody], by an auditor
	KindShareBuy      = "share/buy"      // [BuyBody], by a full member
	KindShareReturn   = "share/return"   // [ReturnBody], by the holder
	KindShareTransfer = "share/transfer" // [TransferBody], by the holder
)

// The labels of the payments that this package derives. A periodic levy has "levy/" and its kind.
const (
	LabelAdjustment      = "books/adjust"
	LabelOpening         = "books/opening" // a balance from another program
	LabelDividend        = "dividend/payment"
	LabelDividendShares  = "dividend/shares" // the part of a dividend that buys shares
	LabelSharePurchase   = "share/buy"
	LabelShareRedemption = "share/redeem"
	LabelShareKept       = "share/kept" // the price of redeemed shares that goes to the treasury
	LabelWriteOff        = "estate/write-off"
	LabelEstate          = "estate/payment"
)

// State holds periods, shares and dividends at one position in the log. The levies are in the ledger.
type State struct {
	Periods    table.Table[PeriodNumber, Period] // the closed periods
	Figures    table.Table[FiguresKey, Figures]
	Signatures table.Table[SignatureKey, Signature]
	Audits     table.Table[PeriodNumber, bool] // the periods that enough auditors signed

	Classes   table.Table[ShareCode, ShareClass]
	Holdings  table.Table[HoldingKey, Holding]
	Movements table.Table[MovementKey, Movement]
	Notices   table.Table[ledger.Number, Notice] // the shares that await redemption, in log order

	Instructions table.Table[record.ID, Instruction] // those that await a second officer

	Dividends table.Table[ledger.Number, Dividend] // in log order, from 0
	Portions  table.Table[PortionKey, Portion]

	Corrections table.Table[record.ID, record.ID]     // for each adjustment, the payment that it corrects
	WrittenOff  table.Table[ledger.AccountKey, int64] // debts that were written off and not recovered

	scheduled table.Table[table.Link, scheduledLevy] // by month
	replaced  table.Table[table.Link, membership]    // under the person, by the time of a late change
	redated   table.Table[table.Link, int64]         // see [Env.Redate]

	returnedDues table.Table[record.ID, []returnedDues] // by departed member; see [Env.ChargeDuesAgain]

	jobPeriods table.Index // under each booked job's account, ranked by the periods that store its figures

	ends    table.Table[endKey, member.Closers]
	carried table.Table[record.ID, record.ID] // the payments of opening balances, by their parties
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Periods), table.Of(&s.Figures), table.Of(&s.Signatures), table.Of(&s.Audits), table.Of(&s.Classes),
		table.Of(&s.Holdings), table.Of(&s.Movements), table.Of(&s.Notices), table.Of(&s.Dividends),
		table.Of(&s.Portions), table.Of(&s.Corrections), table.Of(&s.WrittenOff), table.Of(&s.ends),
		table.Of(&s.carried),
	}
}

// JobTables is like [State.Tables], for the table that booked jobs added.
func (s *State) JobTables() []table.Any { return []table.Any{table.Of(&s.jobPeriods)} }

// Env is the state on which the rules of this package work. A method that fails may have changed it in
// part, so the caller must restore it.
type Env struct {
	People *member.State
	Ledger *ledger.State
	Books  *State

	Act  record.ID // the record or decision that is being applied; zero for a query
	Time int64     // Unix milliseconds of the record that is being applied; for display only

	Accounts categorizer // needed only for corrections
	Deciders int         // how many people could vote on the decision; needed only for [Env.Settle]

	// The following fields are needed only for dividends.
	Years    YearAudits // may be nil
	Hours    Timesheet
	Suffrage voteHistory // may be nil
	Opened   uint64      // the co-op's count of acts when the proposal was opened
}

// Apply applies one record of this package's kinds. The caller has checked that its device may act for the
// member by.
func (e Env) Apply(by member.Member, r *record.Record) error {
	switch r.Kind {
	case KindEnd:
		return applyBody(e, r, func(b EndBody) error { return e.end(r, b) })
	case KindSign:
		return applyBody(e, r, func(b SignBody) error { return e.sign(by, r, b) })
	case KindShareBuy:
		return applyBody(e, r, func(b BuyBody) error { return e.buy(by, b) })
	case KindShareReturn:
		return applyBody(e, r, func(b ReturnBody) error { return e.giveNotice(by, b) })
	case KindShareTransfer:
		return applyBody(e, r, func(b TransferBody) error { return e.transfer(by, b) })
	}
	return reason.New("act/unknown", r.Kind)
}

func applyBody[B any](e Env, r *record.Record, apply func(B) error) error {
	var b B
	if err := e.People.DecodeBody(r, &b); err != nil {
		return err
	}
	return apply(b)
}

// post carries out a derived payment at the time of the current record.
func (e Env) post(d ledger.Derived) error {
	d.Time = e.Time
	return e.Ledger.PostDerived(e.People, d)
}

// postDecided carries out a payment that the current decision orders, and returns its ID. Those with the
// same label are numbered, because a decision may have several effects of one kind.
func (e Env) postDecided(d ledger.Derived) (record.ID, error) {
	d.Cause, d.Overdraw = e.Act, true
	for n := 0; ; n++ {
		d.Party = ledger.PartyOf(n)
		if id := ledger.DerivedID(d.Cause, d.Label, d.Party); !e.Ledger.Payments.Has(id) {
			return id, e.post(d)
		}
	}
}

func (e Env) checkUnit(code string) error {
	if _, ok := e.People.Unit(code); !ok {
		return reason.New("unit/unknown", code)
	}
	return nil
}

// checkHolds fails if id is an account of the co-op that holds only another unit.
func (e Env) checkHolds(id record.ID, unit string) error {
	if o, _ := e.Ledger.Owners.Get(id); o.Unit != "" && o.Unit != unit {
		return reason.New("books/other-unit", id, o.Unit)
	}
	return nil
}

func checkRange(n, least, most int64) error {
	if n < least || n > most {
		return reason.New("amount/out-of-range", n, least, most)
	}
	return nil
}

func checkNote(s string) error {
	if len(s) > ledger.MaxNoteLen {
		return reason.New("note/too-long", len(s), ledger.MaxNoteLen)
	}
	return nil
}

func in(n int64, unit string) reason.Amount { return reason.Amount{N: n, Unit: unit} }
