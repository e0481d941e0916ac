package fund

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// Purpose holds the accounting details of a claim. Each field may be zero.
type Purpose struct {
	_        struct{}       `cbor:",toarray"`
	Day      bank.Day       `field:"1"` // the receipt's date
	Split    category.Split `field:"2"`
	Document record.ID      `field:"3"` // has its description and attachments
}

// PurposeTables lists the tables that rules version 3 added.
func (s *State) PurposeTables() []table.Any { return []table.Any{table.Of(&s.Purposes)} }

// PurposeOf returns the purpose of a claim. Once it is paid, that is its payment's booking, which can be corrected.
func (e Env) PurposeOf(c Claim) Purpose {
	if !e.People.Has(member.Categories) {
		return Purpose{}
	}
	if b, ok := e.Bank.Bookings.Get(c.Payment()); ok {
		return Purpose{Day: b.Day, Split: b.Split, Document: b.Document}
	}
	p, _ := e.Funds.Purposes.Get(c.ID)
	return p
}

func (e Env) putPurpose(c Claim, p Purpose) error {
	switch {
	case !e.People.Has(member.Categories):
		return nil
	case p.Day < 0 || p.Day > bank.MaxDay:
		return reason.New("expense/day")
	}
	e.Funds.Purposes.Put(c.ID, p)
	return e.Categories.CheckSplit(p.Split, c.Amount)
}

// book gives the payment of a claim its purpose.
func (e Env) book(c Claim) {
	p := e.PurposeOf(c)
	if e.People.Has(member.Categories) {
		e.Bank.Bookings.Put(c.Payment(), bank.Booking{Day: p.Day, Split: p.Split, Document: p.Document})
		e.Attachments.Book(p.Document, c.By, c.ID)
	}
}
