package invoice

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/table"
	"coop/crdt/text"
)

// Limits of invoices without an order. They are part of the protocol.
const (
	MaxNameLen  = 120  // bytes in the name of a supplier or customer
	maxParties  = 2000 // accounts that invoices have opened
	maxPayments = 100  // an invoice with so many can only be withdrawn
)

// Direct has the terms of an invoice without an order. It is zero for any other.
type Direct struct {
	_        struct{}      `cbor:",toarray"`
	Total    int64         `field:"1"` // minor units with tax; negative for a credit note
	Fund     record.ID     `field:"2"` // a fund, or the co-op for its treasury
	Category category.Code `field:"3"` // may be empty
	Issued   bool          `field:"4"` // whether the co-op issued it, so that the other party is a customer
}

// IsDirect reports whether v has no order.
func (v Invoice) IsDirect() bool { return v.Direct != Direct{} }

// Owed returns what v makes the co-op owe the other party. It is negative if the co-op is owed.
func (v Invoice) Owed() int64 {
	switch {
	case v.Withdrawn:
		return 0
	case v.Direct.Issued:
		return -v.Direct.Total
	}
	return v.Sum().Total
}

// CheckAuthor returns an error unless m may enter, correct and withdraw an invoice with the terms d.
func CheckAuthor(people *member.State, m member.Member, d Direct) error {
	switch {
	case d == Direct{}:
		return order.CheckBuyer(people, m)
	case m.Holds(member.Treasurer):
		return nil
	case d.Issued:
		return reason.New("invoice/not-treasurer")
	case !people.MayBuy(m):
		return reason.New("invoice/not-officer")
	}
	return nil
}

// checkDirect is the part of [EnterBody.check] for an invoice without an order.
func (b EnterBody) checkDirect() error {
	switch {
	case len(b.Parts) > 0 || b.DeliverySharing != ByFund || b.DiscountSharing != ByFund:
		return reason.New("invoice/other-type")
	case b.Direct.Total == 0:
		return reason.New("invoice/zero")
	case !Amounts{Total: b.Direct.Total}.inRange():
		return reason.New("invoice/range")
	case b.Direct.Issued && PlainNumber(b.Number) == "":
		return reason.New("invoice/no-number")
	}
	return nil
}

// enterDirect stores v, which b states, as the version after old.
func (x act) enterDirect(b EnterBody, v, old Invoice) error {
	total := max(v.Direct.Total, -v.Direct.Total)
	badCategory := x.Categories.CheckSplit(category.Whole(v.Direct.Category, total), total)
	if err := cmp.Or(x.openAccount(b), badCategory); err != nil {
		return err
	}
	switch party, _ := x.Ledger.Owners.Get(v.Supplier); {
	case party.Kind != ledger.OwnerSupplier:
		return reason.New("supplier/none", v.Supplier.Short())
	case party.Unit != v.Unit:
		return reason.New("fund/other-unit", party.ID, party.Unit)
	case !x.Ledger.IsFund(x.People, v.Direct.Fund):
		return reason.New("fund/none", v.Direct.Fund.Short())
	case len(slices.Collect(table.Linked(x.payments, v.ID))) >= maxPayments:
		return reason.New("invoice/many-corrections")
	}
	if PlainNumber(v.Number) == "" && !b.Additional && v.twinKey() != old.twinKey() {
		for other := range x.linked(x.twins, v.twinKey()) {
			return reason.New("invoice/twice", v.Supplier, other.ID.Short())
		}
	}
	err := x.put(v, old)
	x.linkCredit(v, b.Reduces)
	return err
}

// twinKey returns the ID that invoices share if they have the same party, day and amount.
func (v Invoice) twinKey() record.ID { return ledger.PartyOf(v.Supplier, v.Day, v.Owed()) }

// openAccount opens the account that b names, unless it exists.
func (x act) openAccount(b EnterBody) error {
	switch {
	case b.Name == "" || x.Ledger.Owners.Has(b.Supplier):
		return nil
	case len(b.Name) > MaxNameLen || text.CheckLine(b.Name) != nil,
		b.Supplier != order.SupplierID(x.People.Coop, b.Name):
		return reason.New("invoice/name", MaxNameLen)
	case x.parties.Len() >= maxParties:
		return reason.New("supplier/too-many", maxParties)
	}
	x.parties.Put(b.Supplier, true)
	x.Ledger.PutOwner(ledger.Owner{ID: b.Supplier, Kind: ledger.OwnerSupplier, Name: b.Name, Unit: b.Unit})
	return nil
}
