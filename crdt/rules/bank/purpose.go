package bank

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// maxReturnDays is how long after a top-up the bank can return it. SEPA allows 13 months.
const maxReturnDays = 400

// Purpose says what a line was for. It is part of what both signers must agree on, beside the [Version].
type Purpose struct {
	_        struct{}       `cbor:",toarray"`
	Split    category.Split `field:"1"` // of the amount without its sign
	Document record.ID      `field:"2"` // its description and receipts, or zero
	Shares   string         `field:"3"` // the class of shares that the counter-account buys with it, or ""
	Returns  record.ID      `field:"4"` // the payment of the top-up that the bank took back, or zero
	Sale     record.ID      `field:"5"` // the sale that it pays or refunds, or zero

	Pays []Paid `field:"6,since=5"` // the debts that it pays, if its signers named them
}

// Equal reports whether p and o say the same.
func (p Purpose) Equal(o Purpose) bool {
	return slices.Equal(p.Split, o.Split) && p.Document == o.Document && p.Shares == o.Shares &&
		p.Returns == o.Returns && p.Sale == o.Sale && slices.Equal(p.Pays, o.Pays)
}

// Agrees reports whether two signers with p and o agree. With [member.BooksInAnyOrder], their documents may differ.
func (p Purpose) Agrees(people *member.State, o Purpose) bool {
	if people.Has(member.BooksInAnyOrder) {
		p.Document = o.Document
	}
	return p.Equal(o)
}

// Add appends a line with its purpose. A body whose lines have none is valid under all rules.
func (b *BookBody) Add(line LineBody, p Purpose) {
	if !p.Equal(Purpose{}) {
		b.Purposes = append(append(b.Purposes, make([]Purpose, len(b.Lines)-len(b.Purposes))...), p)
	}
	b.Lines = append(b.Lines, line)
}

// Purpose returns the purpose of the line with the index i.
func (b BookBody) Purpose(i int) Purpose {
	if i >= len(b.Purposes) {
		return Purpose{}
	}
	return b.Purposes[i]
}

// signedPurpose is the purpose in one signer's waiting version of a line.
type signedPurpose struct {
	_       struct{} `cbor:",toarray"`
	By      record.ID
	Purpose Purpose
}

// SignedPurpose returns the purpose in a signer's waiting version of a line or of its reassignment.
func (s *State) SignedPurpose(k Key, by record.ID) Purpose {
	all, _ := s.proposed.Get(k)
	for _, signed := range all {
		if signed.By == by {
			return signed.Purpose
		}
	}
	return Purpose{}
}

// propose stores the author's purpose for a line that now has the given waiting versions.
func (b *booking) propose(k Key, versions []Version, mine Purpose) {
	var all []signedPurpose
	for _, v := range versions {
		p := mine
		if v.By != b.by {
			p = b.SignedPurpose(k, v.By)
		}
		if !p.Equal(Purpose{}) {
			all = append(all, signedPurpose{By: v.By, Purpose: p})
		}
	}
	b.proposed.Delete(k)
	if all != nil {
		b.proposed.Put(k, all)
	}
}

// checkPurpose fails unless a counter-account and a purpose suit each other and the line k.
func (b *booking) checkPurpose(k Key, other record.ID, p Purpose) error {
	if err := p.checkPays(k); err != nil {
		return err
	}
	if len(p.Split) > 0 {
		if k.N == 0 || !TakesCategory(b.people.Coop, b.ledger, other) {
			return reason.New("bank/takes-no-category")
		}
		if err := b.env.Categories.CheckSplit(p.Split, k.Magnitude()); err != nil {
			return err
		}
	}
	if p.ForSale() {
		return b.checkSale(k, other, p)
	}
	if p.Shares != "" {
		if err := b.env.Register.CheckPaid(p.Shares, other, reason.Amount{N: k.Amount, Unit: b.unit}); err != nil {
			return err
		}
	}
	if other == k.Account && b.people.Has(member.BooksInAnyOrder) { // older rules refuse it below
		return reason.New("bank/counter-account", other)
	}
	if p.Returns == (record.ID{}) {
		return CheckOther(b.people, b.ledger, b.unit, k.Amount, other)
	}
	topUp, _ := b.LineOf(p.Returns)
	if !b.people.Members.Has(other) || b.ledger.KindOf(k.Account) != ledger.OwnerBank || !b.mayReturn(k, topUp, other) {
		return reason.New("bank/no-top-up", other)
	}
	if b.PurposeOf(k).Returns == p.Returns { // a correction leaves it as it is
		return nil
	}
	if b.postingOf(topUp.Key).Objected { // a return must not get around the objection
		return reason.New("entry/needs-decision")
	}
	return b.checkUntouched(b.postingOf(topUp.Key).Payments)
}

// TakesCategory reports whether a line with this counter-account can have a category. Other lines move money that
// belongs to a person, or that is not identified yet.
func TakesCategory(coop record.ID, l *ledger.State, other record.ID) bool {
	kind := l.KindOf(other)
	return other == coop || kind == ledger.OwnerFund || kind == ledger.OwnerSupplier
}

// mayReturn reports whether the line k can be the bank's return of a person's top-up.
func (s *State) mayReturn(k Key, topUp Line, person record.ID) bool {
	if !topUp.Posted || topUp.Versions[0].Other != person || s.PurposeOf(topUp.Key).ForSale() {
		return false
	}
	by := s.postingOf(topUp.Key).ReturnedBy
	return k.Amount < 0 && topUp.Amount > 0 && topUp.Account == k.Account && (by == Key{} || by == k) &&
		topUp.Day <= k.Day && k.Day <= topUp.Day+maxReturnDays
}

// Returnable returns the payment of the person's top-up that the line k most likely returns: the largest that
// is not more than the line, which may include a fee. Among equal ones it is the latest.
func (s *State) Returnable(k Key, person record.ID) (payment record.ID, ok bool) {
	best := int64(0)
	for l := range linesOf(s.Posted.Down(Key{Account: k.Account, Day: k.Day, Amount: ledger.MaxAmount + 1}),
		k.Account, true) {
		if l.Day+maxReturnDays < k.Day {
			break
		}
		if l.Amount > best && l.Amount <= -k.Amount && s.mayReturn(k, l, person) {
			best, payment = l.Amount, s.PaymentOf(l.Key)
		}
	}
	return payment, best > 0
}
