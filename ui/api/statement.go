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
	// StatementQ asks what moved an account.
	StatementQ struct {
		Who    string `json:"who,omitempty"`    // a name, the beginning of an id, or "treasury"; "": oneself
		Unit   string `json:"unit,omitempty"`   // "": the co-op's first
		From   string `json:"from,omitempty"`   // a day, 2026-01-31: nothing before it
		To     string `json:"to,omitempty"`     // a day: nothing after it
		With   string `json:"with,omitempty"`   // only what moved it from or to this person, or the treasury
		Latest bool   `json:"latest,omitempty"` // the latest first
		Daily  bool   `json:"daily,omitempty"`  // of each day the last movement alone, the latest day first
		After  int    `json:"after,omitempty"`  // the number of the last movement that is known
		Limit  int    `json:"limit,omitempty"`  // up to 1,000; 0: 100
	}
	// StatementA is an answer: an account over some time.
	StatementA struct {
		Who       Who        `json:"who"`
		Unit      string     `json:"unit"`
		Before    string     `json:"before"`    // the balance when the time begins, by what is final
		After     string     `json:"after"`     // the balance when it ends
		Final     string     `json:"final"`     // likewise, by what is final
		In        string     `json:"in"`        // what came in meanwhile, of what is final
		Out       string     `json:"out"`       // and what went out
		Movements []Movement `json:"movements"` // what is not final yet stands in all that end after it
		Pending   []Payment  `json:"pending"`   // what waits for an answer now, whenever signed: on the first page
		Next      int        `json:"next,omitempty"`
		// of how many others something was heard lately: what they wrote since may not be in it
		Heard *Said `json:"heard,omitempty"`
	}

	// Movement is what one payment did to the account.
	Movement struct {
		Number  int       `json:"number"` // in the order of acts, from 1
		ID      record.ID `json:"id"`     // of the payment
		Time    time.Time `json:"time"`   // when it was paid or accepted, by the clock of who did that
		Other   Who       `json:"other"`  // who paid or was paid
		Change  string    `json:"change"`
		Balance string    `json:"balance"` // after it
		Note    string    `json:"note,omitempty"`
		Minuted bool      `json:"minuted"`
		Purpose string    `json:"purpose,omitempty"` // the approved expense that the treasury paid with it
	}
)

func (v *View) statement(q StatementQ) (out StatementA, err error) {
	who := v.Me.ID
	if former, ok := v.FormerMember(); ok {
		who = former.ID
	}
	if q.Who != "" || who == (record.ID{}) { // this computer may be nobody's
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

// sums are the balances of an account when a period begins and when it ends, and what moved it between,
// in minor units.
type sums struct{ before, after, in, out int64 }

// sums adds up a period. Clocks differ, so its acts need not stand in one piece.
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

// shows reports whether an entry stands in the statement of a period. What is not final yet stands in each from its
// own on: else its sum would be called final.
func (p period) shows(e step, final bool) bool {
	return p.has(e.Time) || !final && e.Time < p.from
}

// step is what sums need of an entry: its change in minor units, and its time in unix milliseconds.
type step struct{ Change, Time int64 }

// entries walks what moved an account by number, from 0 on, or from the last one back. A page walks the same account
// several times, and a slice is much faster than a table: so the view keeps that of the last account.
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

// movements returns a page of what moved an account in a period, by payments with one other account or,
// where that is zero, with any, and the number to go on after; 0 if this is the last page. Entries
// that are not shown are only counted: an account may have a hundred thousand.
func (v *View) movements(
	k ledger.AccountKey, during period, s sums, with record.ID, q StatementQ,
) (all []Movement, next int) {
	back, balance, minuted := q.Latest || q.Daily, s.before, int(v.State.Minuted.Ledger.Account(k).Entries)
	if back {
		balance = s.after
	}
	all, last := []Movement{}, period{} // the day of the last of them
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
			continue // it was on a page before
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
		})
	}
	return all, 0
}
