package fund

import (
	"cmp"
	"iter"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// BillBody is the body that requests payments from several people.
type BillBody struct {
	Unit   string     `field:"1"`
	Note   string     `field:"2"`
	For    record.ID  `field:"3"` // the listing or proposal that it relates to, or zero
	Lines  []BillLine `field:"4"`
	To     record.ID  `field:"5"` // a fund, or the co-op for its treasury; zero for the author
	Source record.ID  `field:"6"` // a hash of the file that it was read from, or zero; each is used only once

	Day      int64         `field:"7,since=5"` // on which its payments count, as in [ledger.DatedBody], or 0
	Category category.Code `field:"8,since=5"` // of its payments to the treasury or a fund, or empty
}

// BillLine is one person's part of a bill.
type BillLine struct {
	From   record.ID `field:"1"`
	Amount int64     `field:"2"` // minor units
	Note   string    `field:"3"` // replaces the bill's note, unless it is empty
}

// Bill is a set of payment requests. Each is paid, declined or cancelled like any other request.
type Bill struct {
	_        struct{} `cbor:",toarray"`
	ID       record.ID
	By, To   record.ID
	Rank     int64 // its position in log order
	Unit     string
	Note     string
	Time     int64       // Unix milliseconds, by the author's clock
	Requests []record.ID // in the order of the lines
}

// RequestID returns the ID of a bill's request to one person.
func RequestID(bill, payer record.ID) record.ID { return ledger.DerivedID(bill, "bill/request", payer) }

// AllBills iterates over all bills, newest first.
func (s *State) AllBills() iter.Seq[Bill] { return newestFirst(s, allBills, s.Bills) }

func (e Env) bill(by member.Member, b BillBody) error {
	bill := Bill{
		ID: e.Act, Rank: e.rank(), By: by.ID, To: cmp.Or(b.To, by.ID), Unit: b.Unit, Note: b.Note, Time: e.Time,
	}
	switch {
	case len(b.Lines) == 0 || len(b.Lines) > MaxBillLines:
		return reason.New("bill/lines", MaxBillLines)
	case bill.To == by.ID && b.Category != "":
		return reason.New("bill/category")
	case bill.To == by.ID:
	case !e.Ledger.IsFund(e.People, bill.To):
		return reason.New("fund/none", bill.To.Short())
	case !by.Holds(member.Treasurer):
		return reason.New("bill/not-treasurer")
	}
	if err := cmp.Or(checkRequiredNote(b.Note), e.useSource(b.Source)); err != nil {
		return err
	}
	for _, l := range b.Lines {
		id := RequestID(bill.ID, l.From)
		if e.Ledger.Payments.Has(id) {
			return reason.New("bill/person-twice", l.From)
		}
		err := cmp.Or(checkNote(l.Note), e.Ledger.AddRequest(e.People, ledger.Payment{
			ID: id, By: by.ID, From: l.From, To: bill.To, Unit: b.Unit, Amount: l.Amount,
			Note: cmp.Or(l.Note, b.Note), For: b.For, Time: e.Time,
		}))
		if err == nil && b.Day != 0 {
			err = e.Ledger.StateDay(id, b.Day, e.Time)
		}
		if err == nil && b.Category != "" {
			err = e.Categories.Check(b.Category)
			e.Bank.Requested.Put(id, b.Category)
		}
		if err != nil {
			return err
		}
		bill.Requests = append(bill.Requests, id)
		e.Funds.BillOf.Put(id, bill.ID)
	}
	e.Funds.Bills.Put(bill.ID, bill)
	e.Funds.setListed(allBills, record.ID{}, bill.Rank, bill.ID, true)
	return nil
}
