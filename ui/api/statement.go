package api

import (
	"iter"
	"slices"
	"time"

	"coop/crdt/ledger"
	"coop/crdt/record"
	"coop/node/desk"
)

type (
	// StatementQ requests the statement of an account.
	StatementQ struct {
		// a name, an ID prefix, or "treasury"; empty for the user, even after leaving
		Who    string `json:"who,omitempty"`
		Unit   string `json:"unit,omitempty"`   // default: the co-op's first unit
		From   string `json:"from,omitempty"`   // the first day, such as 2026-01-31
		To     string `json:"to,omitempty"`     // the last day
		With   string `json:"with,omitempty"`   // only movements with this person or the treasury
		Latest bool   `json:"latest,omitempty"` // sort the latest first
		Daily  bool   `json:"daily,omitempty"`  // only the last movement of each day, latest day first
		After  int    `json:"after,omitempty"`  // the next field of the previous page
		Limit  int    `json:"limit,omitempty"`  // the most rows to return, up to 1,000; 0 means 100
	}
	// StatementA is a page of an account's statement for a period.
	StatementA struct {
		Who       Who        `json:"who"`
		Unit      string     `json:"unit"`
		Before    string     `json:"before"`    // the committed opening balance
		After     string     `json:"after"`     // the closing balance
		Final     string     `json:"final"`     // the committed closing balance
		In        string     `json:"in"`        // the total of committed credits
		Out       string     `json:"out"`       // the total of committed debits
		Movements []Movement `json:"movements"` // includes uncommitted ones from before the period
		Pending   []Payment  `json:"pending"`   // all unanswered payments and requests; first page only
		Next      int        `json:"next,omitempty"`
		// how many other people were heard from lately; their newer records may be missing
		Heard *Said `json:"heard,omitempty"`
	}

	// Movement is the effect of one payment on an account.
	Movement struct {
		Number  int       `json:"number"` // its position among the account's movements, starting at 1
		ID      record.ID `json:"id"`     // the payment
		Time    time.Time `json:"time"`   // when it was paid or accepted, by the signer's clock
		Other   Who       `json:"other"`  // the other party
		Change  string    `json:"change"`
		Balance string    `json:"balance"` // the balance afterwards
		Note    string    `json:"note,omitempty"`
		Minuted bool      `json:"minuted"`           // whether it is committed
		Purpose string    `json:"purpose,omitempty"` // the approved expense that the treasury paid with it
		Cause   *Cause    `json:"cause,omitempty"`   // set if the rules made it, as for an order
	}
)

func (v *View) statement(q StatementQ) (out StatementA, err error) {
	who := v.Me.ID
	if former, ok := v.FormerMember(); ok {
		who = former.ID
	}
	if q.Who != "" || who == (record.ID{}) { // this computer may have no user
		if who, err = desk.FindAccount(v.State, q.Who); err != nil {
			return out, err
		}
	}
	unit, err := desk.FindUnit(v.State, q.Unit)
	if err != nil {
		return out, err
	}
	during, err := periodOf(q.From, q.To)
	if err != nil {
		return out, err
	}
	account := ledger.AccountKey{Unit: unit.Code, Owner: who}
	sums := v.sums(account, during)
	amount := func(n int64) string { return ledger.FormatAmount(n, unit) }
	out = StatementA{
		Who: v.who(who), Unit: unit.Code, Before: amount(sums.before), After: amount(sums.after), In: amount(sums.in),
		Out: amount(sums.out), Final: amount(sums.before + sums.in - sums.out),
		Movements: []Movement{}, Pending: []Payment{}, Heard: v.say(v.HeardOf()),
	}
	if q.After == 0 {
		for _, p := range v.State.Ledger.Pending(who) {
			if p.Unit == unit.Code {
				out.Pending = append(out.Pending, v.payment(p))
			}
		}
	}
	with := record.ID{}
	if q.With != "" {
		if with, err = desk.FindAccount(v.State, q.With); err != nil {
			return out, err
		}
	}
	out.Movements, out.Next = v.movements(account, during, sums, with, q)
	return out, nil
}

// sums holds the opening and closing balance of a period and its committed credits and debits, in minor units.
type sums struct{ before, after, in, out int64 }

// sums totals a period. Clocks differ, so its entries need not be contiguous.
func (v *View) sums(k ledger.AccountKey, during period) (s sums) {
	now := v.State.Ledger.Account(k).Balance
	s.before, s.after = now, now
	minuted := int(v.State.Minuted.Ledger.Account(k).Entries)
	for i, e := range v.entries(k, false) {
		switch final := i < minuted; {
		case e.Time >= during.to:
			s.before -= e.Change
			s.after -= e.Change
		case during.shows(e, final):
			s.before -= e.Change
			if final {
				s.in += max(e.Change, 0)
				s.out += max(-e.Change, 0)
			}
		}
	}
	return s
}

// shows reports whether an entry belongs in the statement of p. An uncommitted entry also appears in every later
// period, because it must not become part of a committed opening balance.
func (p period) shows(e step, final bool) bool {
	return p.has(e.Time) || !final && e.Time < p.from
}

// step is the part of a ledger entry that sums need: its change in minor units and its time in Unix milliseconds.
type step struct{ Change, Time int64 }

// entries iterates over an account's entries with their indexes, forwards or backwards. A page needs several passes
// and a slice is much faster than the table, so the view caches the last account's entries.
func (v *View) entries(k ledger.AccountKey, back bool) iter.Seq2[int, step] {
	if v.stepsOf != k {
		v.stepsOf, v.steps = k, make([]step, 0, v.State.Ledger.Account(k).Entries)
		for _, e := range v.State.Ledger.Entries.From(ledger.EntryKey{Account: k}) {
			if len(v.steps) == cap(v.steps) {
				break
			}
			v.steps = append(v.steps, step{e.Change, e.Time})
		}
	}
	if back {
		return slices.Backward(v.steps)
	}
	return slices.All(v.steps)
}

// movements returns a page of an account's movements in a period, and the cursor of the next page or 0. If with is not
// zero, only movements with that account are listed. Other entries are summed without being loaded, because an account
// may have a hundred thousand.
func (v *View) movements(
	k ledger.AccountKey, during period, s sums, with record.ID, q StatementQ,
) (all []Movement, next int) {
	back, balance, minuted := q.Latest || q.Daily, s.before, int(v.State.Minuted.Ledger.Account(k).Entries)
	if back {
		balance = s.after
	}
	all, last := []Movement{}, period{} // last is the day of the last movement listed
	for i, e := range v.entries(k, back) {
		if !during.shows(e, i < minuted) {
			continue
		}
		after, number := balance, i+1
		if back {
			balance -= e.Change
		} else {
			balance += e.Change
			after = balance
		}
		if q.After != 0 && back != (number < q.After) || number == q.After {
			continue // it was on an earlier page
		}
		if q.Daily && last.has(e.Time) {
			continue
		}
		entry, _ := v.State.Ledger.Entries.Get(ledger.EntryKey{Account: k, Number: uint64(i)})
		p, _ := v.State.Ledger.Payments.Get(entry.Payment)
		other := p.From
		if other == k.Owner {
			other = p.To
		}
		if with != (record.ID{}) && with != other {
			continue
		}
		if len(all) == pageSize(q.Limit) {
			return all, all[len(all)-1].Number
		}
		at := time.UnixMilli(e.Time)
		last = dayOf(at)
		all = append(all, Movement{
			Number: number, ID: p.ID, Time: at.UTC(), Other: v.who(other), Change: v.amount(e.Change, k.Unit),
			Balance: v.amount(after, k.Unit), Note: p.Note, Minuted: i < minuted, Purpose: v.PaymentPurpose(p),
			Cause: v.cause(p),
		})
	}
	return all, 0
}
