package period

import (
	"cmp"
	"iter"
	"math"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// MaxClasses is how many classes of shares a co-op can have. It is a protocol constant.
const MaxClasses = 8

// ShareCode identifies a class of shares. It has the form of a unit's code.
type ShareCode string

// Compare orders codes.
func (c ShareCode) Compare(o ShareCode) int { return strings.Compare(string(c), string(o)) }

var shareCodePattern = lazy.Regexp(`^[a-z][a-z0-9-]{0,11}$`)

// ShareClass is a kind of member share. Shares are issued and redeemed at one price, and carry no votes.
type ShareClass struct {
	_        struct{} `cbor:",toarray"`
	Code     ShareCode
	Unit     string
	Price    int64     // minor units per share
	Capital  record.ID // the account that holds what was paid for the shares
	Issued   int64     // number of shares that are held, including those under notice
	Decision record.ID // the proposal that last set it
}

// maxCount returns the most shares that one payment can pay for.
func (c ShareClass) maxCount() int64 { return ledger.MaxAmount / c.Price }

// HoldingKey identifies one person's shares of one class.
type HoldingKey struct {
	_      struct{} `cbor:",toarray"`
	Code   ShareCode
	Holder record.ID
}

// Compare orders keys by class, then by holder.
func (k HoldingKey) Compare(o HoldingKey) int {
	return cmp.Or(k.Code.Compare(o.Code), k.Holder.Compare(o.Holder))
}

// Holding is a line of the share register.
type Holding struct {
	_         struct{} `cbor:",toarray"`
	Count     int64    // including those under notice
	Returning int64    // how many of them are under notice
	Notices   uint32   // number of open notices
	Movements uint64   // number of movements so far
}

// Free returns how many shares the holder can transfer or return.
func (h Holding) Free() int64 { return h.Count - h.Returning }

// The kinds of movements.
const (
	MovementPurchase   = "purchase"
	MovementTransfer   = "transfer"
	MovementDividend   = "dividend"
	MovementRedemption = "redemption"
)

// MovementKey identifies a movement of a holding. Numbers start at 0.
type MovementKey struct {
	_       struct{} `cbor:",toarray"`
	Holding HoldingKey
	Number  uint64
}

// Compare orders keys by holding, then by number.
func (k MovementKey) Compare(o MovementKey) int {
	return cmp.Or(k.Holding.Compare(o.Holding), cmp.Compare(k.Number, o.Number))
}

// Movement is one change of a holding. Together they form the chain of ownership.
type Movement struct {
	_      struct{} `cbor:",toarray"`
	Kind   string
	Change int64
	Count  int64     // the holding after the change
	Other  record.ID // the other party of a transfer, or zero
	Act    record.ID // the record or decision that caused it
	Time   int64     // Unix milliseconds; for display only
}

// CapitalBody is the body of the effect that creates a class of shares, or changes one of which none are held.
type CapitalBody struct {
	Code  ShareCode `field:"1"`
	Unit  string    `field:"2"`
	Price int64     `field:"3"` // minor units
}

// BuyBody is the body with which a member buys new shares.
type BuyBody struct {
	Code  ShareCode `field:"1"`
	Count int64     `field:"2"`
	Price int64     `field:"3"` // the price that the buyer saw, in minor units
}

// TransferBody is the body with which a holder gives shares to another full member. No money moves.
type TransferBody struct {
	Code  ShareCode `field:"1"`
	Count int64     `field:"2"`
	To    record.ID `field:"3"`

	Holder   record.ID `field:"4,since=5"` // if set, the record is an officer's signature of an [Instruction]
	Confirms bool      `field:"5,since=5"` // whether its author saw the same instruction waiting
}

// Check validates b without any state.
func (b CapitalBody) Check() error {
	if !shareCodePattern().MatchString(string(b.Code)) {
		return reason.New("share/code", string(b.Code))
	}
	return checkRange(b.Price, 1, ledger.MaxAmount)
}

// SetCapital creates or changes a class of shares, as the effect of a decision.
func (e Env) SetCapital(b CapitalBody) error {
	if err := e.checkUnit(b.Unit); err != nil {
		return err
	}
	switch was, exists := e.Books.Classes.Get(b.Code); {
	case exists && was.Unit != b.Unit:
		return reason.New("share/other-unit", string(b.Code), was.Unit)
	case was.Issued > 0:
		return reason.New("share/issued", string(b.Code))
	case !exists && e.Books.Classes.Len() >= MaxClasses:
		return reason.New("share/many-classes", MaxClasses)
	}
	c := ShareClass{Code: b.Code, Unit: b.Unit, Price: b.Price, Decision: e.Act}
	c.Capital = ledger.DerivedID(e.People.Coop, "capital", ledger.PartyOf(b.Code))
	e.Books.Classes.Put(c.Code, c)
	e.Ledger.PutOwner(ledger.Owner{ID: c.Capital, Kind: ledger.OwnerCapital, Name: string(c.Code), Unit: c.Unit})
	return nil
}

// Holding returns a person's shares of one class.
func (s *State) Holding(code ShareCode, holder record.ID) Holding {
	h, _ := s.Holdings.Get(HoldingKey{Code: code, Holder: holder})
	return h
}

// MovementsOf iterates over the movements of a holding, latest first.
func (s *State) MovementsOf(k HoldingKey) iter.Seq[Movement] {
	return func(yield func(Movement) bool) {
		for at, m := range s.Movements.Down(MovementKey{Holding: k, Number: math.MaxUint64}) {
			if at.Holding != k || !yield(m) {
				return
			}
		}
	}
}

func (e Env) class(code ShareCode) (ShareClass, error) {
	c, ok := e.Books.Classes.Get(code)
	if !ok {
		return c, reason.New("share/unknown", string(code))
	}
	return c, nil
}

// checkOwner fails unless id is a full member, because only they own the co-op.
func (e Env) checkOwner(id record.ID) error {
	if m, _ := e.People.Members.Get(id); !m.Full() {
		return reason.New("share/not-member", id)
	}
	return nil
}

// checkFree fails unless a holder can dispose of count shares.
func (e Env) checkFree(code ShareCode, holder record.ID, count int64) error {
	if _, err := e.class(code); err != nil {
		return err
	}
	if free := e.Books.Holding(code, holder).Free(); count > free {
		return reason.New("share/too-few", count, free)
	}
	return checkRange(count, 1, ledger.MaxAmount)
}

func (e Env) buy(by member.Member, b BuyBody) error {
	c, err := e.class(b.Code)
	if err != nil {
		return err
	}
	if err := cmp.Or(e.checkOwner(by.ID), checkRange(b.Count, 1, c.maxCount())); err != nil {
		return err
	}
	if b.Price != c.Price {
		return reason.New("share/other-price", in(c.Price, c.Unit))
	}
	return e.issue(c, by.ID, b.Count, MovementPurchase, ledger.Derived{Cause: e.Act, Label: LabelSharePurchase})
}

// issue gives a member new shares, and completes and posts their payment for them.
func (e Env) issue(c ShareClass, to record.ID, count int64, kind string, payment ledger.Derived) error {
	payment.Party = to
	payment.By = to
	payment.From = to
	payment.To = c.Capital
	payment.Unit, payment.Amount = c.Unit, count*c.Price
	if err := e.post(payment); err != nil {
		return err
	}
	e.move(c.Code, to, Movement{Kind: kind, Change: count})
	return nil
}

func (e Env) transfer(by member.Member, b TransferBody) error {
	if b.Holder != (record.ID{}) && b.To != (record.ID{}) {
		return e.instruct(by, Instruction{Code: b.Code, Holder: b.Holder, To: b.To, Count: b.Count}, b.Confirms)
	}
	if b.To == by.ID {
		return reason.New("share/to-oneself")
	}
	if err := cmp.Or(e.checkFree(b.Code, by.ID, b.Count), e.checkOwner(b.To)); err != nil {
		return err
	}
	e.move(b.Code, by.ID, Movement{Kind: MovementTransfer, Change: -b.Count, Other: b.To})
	e.move(b.Code, b.To, Movement{Kind: MovementTransfer, Change: b.Count, Other: by.ID})
	return nil
}

// move changes a holding, and is the only function that does.
func (e Env) move(code ShareCode, holder record.ID, m Movement) {
	k, h := HoldingKey{Code: code, Holder: holder}, e.Books.Holding(code, holder)
	h.Count += m.Change
	m.Count = h.Count
	m.Act = e.Act
	m.Time = e.Time
	e.Books.Movements.Put(MovementKey{Holding: k, Number: h.Movements}, m)
	h.Movements++
	e.Books.Holdings.Put(k, h)
	c, _ := e.Books.Classes.Get(code)
	c.Issued += m.Change
	e.Books.Classes.Put(code, c)
}
