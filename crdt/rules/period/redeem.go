package period

import (
	"math"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// MaxNotices is how many notices a member can have open for one class. It is a protocol constant.
const MaxNotices = 8

// ReturnBody is the body with which a holder gives notice to return shares.
type ReturnBody struct {
	Code  ShareCode `field:"1"`
	Count int64     `field:"2"`
	Gift  bool      `field:"3"` // whether the price goes to the treasury instead of the holder

	Holder   record.ID `field:"4,since=5"` // if set, the record is an officer's signature of an [Instruction]
	Confirms bool      `field:"5,since=5"` // whether its author saw the same instruction waiting
}

// Notice is a holder's request to have shares redeemed.
type Notice struct {
	_      struct{} `cbor:",toarray"`
	Code   ShareCode
	Holder record.ID
	Count  int64 // how many are still to be redeemed
	Gift   bool
	Due    PeriodNumber // the first period whose closing may redeem them
}

// NoticeDue returns the first period whose closing may redeem shares that are returned now.
func (e Env) NoticeDue() PeriodNumber {
	return e.Books.Closed() + 1 + PeriodNumber(e.People.NoticePeriods())
}

func (e Env) giveNotice(by member.Member, b ReturnBody) error {
	if b.Holder != (record.ID{}) {
		return e.instruct(by, Instruction{Code: b.Code, Holder: b.Holder, Count: b.Count, Gift: b.Gift}, b.Confirms)
	}
	if err := e.checkFree(b.Code, by.ID, b.Count); err != nil {
		return err
	}
	if e.Books.Holding(b.Code, by.ID).Notices >= MaxNotices {
		return reason.New("share/many-notices", MaxNotices)
	}
	e.addNotice(Notice{Code: b.Code, Holder: by.ID, Count: b.Count, Gift: b.Gift})
	return nil
}

// Depart gives notice for all the shares of a member who left or was expelled.
func (e Env) Depart(who record.ID) {
	for code := range e.Books.Classes.All() {
		if free := e.Books.Holding(code, who).Free(); free > 0 {
			e.addNotice(Notice{Code: code, Holder: who, Count: free})
		}
	}
}

func (e Env) addNotice(n Notice) {
	next := ledger.Number(0)
	for last := range e.Books.Notices.Down(math.MaxUint64) {
		next = last + 1
		break
	}
	n.Due = e.NoticeDue()
	e.Books.Notices.Put(next, n)
	h := e.Books.Holding(n.Code, n.Holder)
	h.Returning, h.Notices = h.Returning+n.Count, h.Notices+1
	e.Books.Holdings.Put(HoldingKey{Code: n.Code, Holder: n.Holder}, h)
}

// redeemShares serves the notices that are due, in log order, within the period's quota and the capital.
func (e Env) redeemShares(p Period) {
	quota := map[ShareCode]int64{}
	for code, c := range e.Books.Classes.All() {
		// Rounding up lets a co-op with few shares redeem any at all.
		n, _ := arith.MulDiv(c.Issued, e.People.Bylaws.Number(member.ShareOut), 100, arith.Up)
		capital := e.Ledger.Account(ledger.AccountKey{Unit: c.Unit, Owner: c.Capital}).Balance
		quota[code] = min(n, capital/c.Price, c.maxCount())
	}
	for number, n := range e.Books.Notices.All() {
		count := min(n.Count, quota[n.Code])
		if n.Due > p.Number || count <= 0 || e.repay(p, number, n, count) != nil {
			continue
		}
		quota[n.Code] -= count
		e.move(n.Code, n.Holder, Movement{Kind: MovementRedemption, Change: -count})
		e.reduceNotice(number, n, count)
	}
}

// reduceNotice takes count shares off a notice, and returns the holding.
func (e Env) reduceNotice(number ledger.Number, n Notice, count int64) Holding {
	h := e.Books.Holding(n.Code, n.Holder)
	h.Returning -= count
	if n.Count -= count; n.Count > 0 {
		e.Books.Notices.Put(number, n)
	} else {
		e.Books.Notices.Delete(number)
		h.Notices--
	}
	e.Books.Holdings.Put(HoldingKey{Code: n.Code, Holder: n.Holder}, h)
	return h
}

// repay pays the price of count shares of a notice. The treasury keeps it if the shares are a gift, and
// otherwise as much as it wrote off of the holder's debt. It fails only if the holder's account is full.
func (e Env) repay(p Period, number ledger.Number, n Notice, count int64) error {
	c, _ := e.Books.Classes.Get(n.Code)
	account, price := ledger.AccountKey{Unit: c.Unit, Owner: n.Holder}, count*c.Price
	writtenOff, _ := e.Books.WrittenOff.Get(account)
	kept := min(price, writtenOff)
	if n.Gift {
		kept = price
	}
	d := ledger.Derived{
		Cause: p.ID, Label: LabelShareRedemption, Party: ledger.PartyOf(number), By: n.Holder, From: c.Capital,
		To: n.Holder, Unit: c.Unit, Amount: price - kept,
	}
	if err := e.post(d); err != nil {
		return err
	}
	if writtenOff > 0 {
		e.Books.WrittenOff.Put(account, max(writtenOff-kept, 0))
	}
	d.Label = LabelShareKept
	d.To = e.People.Coop
	d.Amount = kept
	_ = e.post(d) // if the treasury is full, the money stays in the capital account
	return nil
}

// givenAway returns how many of a holder's shares await redemption as a gift to the co-op.
func (s *State) givenAway(code ShareCode, holder record.ID) (count int64) {
	for _, n := range s.Notices.All() {
		if n.Gift && n.Code == code && n.Holder == holder {
			count += n.Count
		}
	}
	return count
}

// classRepaidBy returns the class whose capital a correction pays to a person who holds that much in whole shares.
// Shares that they gave away, or that must first cover a write-off, do not count.
func (e Env) classRepaidBy(b AdjustBody) (ShareClass, bool) {
	for code, c := range e.Books.Classes.All() {
		if c.Capital != b.From || c.Unit != b.Unit || b.Corrects != (record.ID{}) ||
			!e.People.Has(member.SettledBooks) {
			continue
		}
		held := e.Books.Holding(code, b.To).Count - e.Books.givenAway(code, b.To)
		writtenOff, _ := e.Books.WrittenOff.Get(ledger.AccountKey{Unit: c.Unit, Owner: b.To})
		capital := e.Ledger.Account(ledger.AccountKey{Unit: c.Unit, Owner: c.Capital}).Balance
		return c, b.Amount%c.Price == 0 && b.Amount <= min(capital, held*c.Price-writtenOff)
	}
	return ShareClass{}, false
}

// repayEarly redeems shares by a decision, whatever the notice period. Those under notice go first.
func (e Env) repayEarly(c ShareClass, b AdjustBody) error {
	_, err := e.postDecided(ledger.Derived{
		Label: LabelShareRedemption, By: b.To, From: b.From, To: b.To, Unit: b.Unit, Amount: b.Amount, Note: b.Note,
		Day: b.Day,
	})
	if err != nil {
		return err
	}
	count := b.Amount / c.Price
	e.move(c.Code, b.To, Movement{Kind: MovementRedemption, Change: -count})
	for number, n := range e.Books.Notices.All() {
		if part := min(count, n.Count); n.Code == c.Code && n.Holder == b.To && !n.Gift && part > 0 {
			e.reduceNotice(number, n, part)
			count -= part
		}
	}
	return nil
}
