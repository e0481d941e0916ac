package api

import (
	"iter"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/service/payments"
	"coop/node/service/peers"
	"coop/node/view"
)

type (
	// StatementRequest requests the statement of an account.
	StatementRequest struct {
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

		// sort by accounting day, if the period has at most 1,000 movements; with, latest and daily override it
		ByDay bool `json:"by_day,omitempty"`
	}
	// StatementResponse is a page of an account's statement for a period.
	StatementResponse struct {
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
		Heard *Localized `json:"heard,omitempty"`
	}

	// Movement is the effect of one payment on an account.
	Movement struct {
		Number    int       `json:"number"` // its position among the account's movements, starting at 1
		ID        record.ID `json:"id"`     // the payment
		Time      time.Time `json:"time"`   // when it was paid or accepted, by the signer's clock
		Other     Who       `json:"other"`  // the other party
		Change    string    `json:"change"`
		Balance   string    `json:"balance"` // the balance afterwards
		Note      string    `json:"note,omitempty"`
		Committed bool      `json:"minuted"`           // whether it is committed
		Purpose   string    `json:"purpose,omitempty"` // the approved expense that the treasury paid with it
		Cause     *Cause    `json:"cause,omitempty"`   // set if the rules made it, as for an order
		// its accounting day, if the statement goes by that and not by its time, as for a bank entry
		Day   string `json:"day,omitempty"`
		Acted *Acted `json:"acted,omitempty"` // set if a helper made it

		Reverses *record.ID `json:"reverses,omitempty"` // the payment that it refunds, in whole or in part

		Counts string `json:"counts,omitempty"` // the later day on which it counts, if its own year was closed

		Delivery Delivery `json:"delivery,omitzero"`
	}
)

// Date returns the local time that a statement shows for m: noon of its day, or else its time.
func (m Movement) Date() time.Time {
	if noon, err := time.ParseInLocation(time.DateTime, m.Day+" 12:00:00", time.Local); err == nil {
		return noon
	}
	return m.Time.Local()
}

// spans is [ledger.State.Spans] by accounting day. A daily statement goes by time instead, because it traces the
// balance as it was known on each day.
func (q StatementRequest) spans(
	l *ledger.State, k ledger.AccountKey, backward bool, split func(ledger.Span) bool,
) iter.Seq[ledger.Span] {
	if q.Daily {
		return l.Spans(k, backward, split)
	}
	return func(yield func(ledger.Span) bool) {
		for e := range l.Spans(k, backward, func(e ledger.Span) bool { return split(e.ByDay(time.Local)) }) {
			if !yield(e.ByDay(time.Local)) {
				return
			}
		}
	}
}

func getStatement(pr *Presenter, q StatementRequest) (out StatementResponse, err error) {
	who := pr.Me.ID
	if former, ok := pr.FormerMember(); ok {
		who = former.ID
	}
	if q.Who != "" || who == (record.ID{}) { // this computer may have no user
		if who, err = view.FindAccount(pr.State, q.Who); err != nil {
			return out, err
		}
	}
	unit, err := view.FindUnit(pr.State, q.Unit)
	if err != nil {
		return out, err
	}
	during, err := parseTimeRange(q.From, q.To)
	if err != nil {
		return out, err
	}
	account := ledger.AccountKey{Unit: unit.Code, Owner: who}
	sums := pr.periodTotals(account, during, q)
	amount := func(n int64) string { return ledger.FormatAmount(n, unit) }
	out = StatementResponse{
		Who: pr.who(who), Unit: unit.Code, Before: amount(sums.before), After: amount(sums.after), In: amount(sums.in),
		Out: amount(sums.out), Final: amount(sums.before + sums.in - sums.out),
		Movements: []Movement{}, Pending: []Payment{}, Heard: pr.localize(peers.HeardOf(pr.View)),
	}
	if q.After == 0 {
		for _, p := range pr.State.Ledger.Pending(who) {
			if p.Unit == unit.Code {
				out.Pending = append(out.Pending, pr.payment(p))
			}
		}
	}
	with := record.ID{}
	if q.With != "" {
		if with, err = view.FindAccount(pr.State, q.With); err != nil {
			return out, err
		}
	}
	sortable := q.With == "" && !q.Latest && !q.Daily
	if q.ByDay && sortable {
		if all, more := pr.movements(account, during, sums, with, StatementRequest{Limit: PageMost}); more == 0 {
			sortByDay(pr, account, sums.before, all)
			all = all[slices.IndexFunc(all, func(m Movement) bool { return m.Number == q.After })+1:]
			if out.Movements = all[:min(len(all), pageSize(q.Limit))]; len(out.Movements) < len(all) {
				out.Next = all[len(out.Movements)-1].Number
			}
			return out, nil
		}
	}
	out.Movements, out.Next = pr.movements(account, during, sums, with, q)
	isSlip := func(m Movement) bool {
		l := pr.State.Ledger
		return m.Committed && m.Day != "" && l.StatedDay(l.PaymentAt(account, uint64(m.Number-1))) != 0
	}
	if q.After == 0 && out.Next == 0 && sortable && slices.ContainsFunc(out.Movements, isSlip) {
		sortByDay(pr, account, sums.before, out.Movements)
	}
	return out, nil
}

// sortByDay puts the committed movements of a whole statement in the order of their days.
func sortByDay(pr *Presenter, k ledger.AccountKey, balance int64, all []Movement) {
	l := pr.State.Ledger
	if pending := slices.IndexFunc(all, func(m Movement) bool { return !m.Committed }); pending >= 0 {
		all = all[:pending]
	}
	slices.SortStableFunc(all, func(a, b Movement) int {
		return view.LocalDay(a.Date()).Compare(view.LocalDay(b.Date()))
	})
	for i, m := range all {
		e, _ := l.Entries.Get(ledger.EntryKey{Account: k, Number: uint64(m.Number - 1)})
		balance += e.Change
		all[i].Balance = pr.amount(balance, k.Unit)
	}
}

// statementTotals holds the opening and closing balance of a period and its committed credits and debits, in minor
// units.
type statementTotals struct{ before, after, in, out int64 }

// periodTotals totals a period. Entries can be dated in the past, so its entries need not be contiguous.
func (pr *Presenter) periodTotals(k ledger.AccountKey, during timeRange, q StatementRequest) (s statementTotals) {
	now := pr.State.Ledger.Account(k).Balance
	s.before, s.after = now, now
	committed := pr.State.Committed.Ledger.Account(k).Entries
	for e := range q.spans(pr.State.Ledger, k, false, func(e ledger.Span) bool {
		return during.divides(e, committed)
	}) {
		switch final := e.First < committed; {
		case e.Earliest >= during.to:
			s.before -= e.In - e.Out
			s.after -= e.In - e.Out
		case during.shows(e, final):
			s.before -= e.In - e.Out
			if final {
				s.in += e.In
				s.out += e.Out
			}
		}
	}
	return s
}

// divides reports whether the statement of p may treat the entries of a span differently, because they lie on both
// sides of an end of p, or because only some of them are among the first minuted entries, which are committed.
func (p timeRange) divides(e ledger.Span, committed uint64) bool {
	crosses := func(at int64) bool { return e.Earliest < at && at <= e.Latest }
	return crosses(p.from) || crosses(p.to) || (e.First < committed && committed < e.End)
}

// shows reports whether a span that p does not divide belongs in its statement. An uncommitted entry also appears in
// every later period, because it must not become part of a committed opening balance.
func (p timeRange) shows(e ledger.Span, final bool) bool {
	return p.contains(e.Earliest) || (!final && e.Earliest < p.from)
}

// isBehind reports whether all entries of a span were on earlier pages.
func (q StatementRequest) isBehind(e ledger.Span) bool {
	if q.Latest || q.Daily {
		return q.After != 0 && int(e.First)+1 >= q.After
	}
	return int(e.End) <= q.After
}

// movements returns a page of an account's movements in a period, and the cursor of the next page or 0. If with is not
// zero, only movements with that account are listed. Entries that are not candidates for the page are skipped in spans.
func (pr *Presenter) movements(
	k ledger.AccountKey, during timeRange, s statementTotals, with record.ID, q StatementRequest,
) (all []Movement, next int) {
	back := q.Latest || q.Daily
	balance := s.before
	committed := pr.State.Committed.Ledger.Account(k).Entries
	if back {
		balance = s.after
	}
	all, last := []Movement{}, timeRange{} // last is the day of the last movement listed
	skips := func(e ledger.Span) bool {
		return q.isBehind(e) || (q.Daily && last.contains(e.Earliest) && last.contains(e.Latest))
	}
	split := func(e ledger.Span) bool {
		return during.divides(e, committed) || (during.shows(e, e.First < committed) && !skips(e))
	}
	for e := range q.spans(pr.State.Ledger, k, back, split) {
		if !during.shows(e, e.First < committed) {
			continue
		}
		after, change := balance, e.In-e.Out
		if back {
			balance -= change
		} else {
			balance += change
			after = balance
		}
		if skips(e) {
			continue
		}
		entry, _ := pr.State.Ledger.Entries.Get(ledger.EntryKey{Account: k, Number: e.First})
		p, _ := pr.State.Ledger.Payments.Get(entry.Payment)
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
		at := time.UnixMilli(entry.Time)
		last = dayRange(at)
		all = append(all, Movement{
			Number: int(e.End), ID: p.ID, Time: at.UTC(), Other: pr.who(other), Change: pr.amount(change, k.Unit),
			Balance: pr.amount(after, k.Unit), Note: p.Note, Committed: e.First < committed,
			Purpose: payments.PaymentPurpose(pr.View, p),
			Cause:   pr.cause(p), Acted: pr.acted(p.ID, p.From), Reverses: idOf(p.Reverses),
			Delivery: pr.actDelivery(p.ID, e.First < committed),
		})
		if day := pr.State.Ledger.DayOf(p.ID); day != 0 {
			m, date := &all[len(all)-1], pr.State.YearEnv().DateOf(p)
			m.Day = bank.Day(day).String()
			if date.Late() {
				m.Day, m.Counts = date.Day.String(), m.Day
			}
		}
	}
	return all, 0
}
