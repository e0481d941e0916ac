package booksapi

import (
	"iter"
	"slices"
	"strconv"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/format/sheet"
	"coop/node/service/payments"
	"coop/node/service/peers"
	"coop/node/view"
	"coop/ui/api"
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
		Who       api.Who        `json:"who"`
		Unit      string         `json:"unit"`
		Before    string         `json:"before"`    // the committed opening balance
		After     string         `json:"after"`     // the closing balance
		Final     string         `json:"final"`     // the committed closing balance
		In        string         `json:"in"`        // the total of committed credits
		Out       string         `json:"out"`       // the total of committed debits
		Movements []api.Movement `json:"movements"` // includes uncommitted ones from before the period
		Pending   []api.Payment  `json:"pending"`   // all unanswered payments and requests; first page only
		Next      int            `json:"next,omitempty"`
		// how many other people were heard from lately; their newer records may be missing
		Heard *api.Localized `json:"heard,omitempty"`
	}
)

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

func getStatement(pr *api.Presenter, q StatementRequest) (out StatementResponse, err error) {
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
	during, err := api.ParseTimeRange(q.From, q.To)
	if err != nil {
		return out, err
	}
	account := ledger.AccountKey{Unit: unit.Code, Owner: who}
	sums := periodTotals(pr, account, during, q)
	amount := func(n int64) string { return ledger.FormatAmount(n, unit) }
	out = StatementResponse{
		Who: pr.Who(who), Unit: unit.Code, Before: amount(sums.before), After: amount(sums.after), In: amount(sums.in),
		Out: amount(sums.out), Final: amount(sums.before + sums.in - sums.out),
		Movements: []api.Movement{}, Pending: []api.Payment{}, Heard: pr.Localize(peers.ActivitySummary(pr.View)),
	}
	if q.After == 0 {
		for _, p := range pr.State.Ledger.Pending(who) {
			if p.Unit == unit.Code {
				out.Pending = append(out.Pending, pr.Payment(p))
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
		all, more := movements(pr, account, during, sums, with, StatementRequest{Limit: api.MaxPageSize})
		if more == 0 {
			sortByDay(pr, account, sums.before, all)
			all = all[slices.IndexFunc(all, func(m api.Movement) bool { return m.Number == q.After })+1:]
			if out.Movements = all[:min(len(all), api.PageSize(q.Limit))]; len(out.Movements) < len(all) {
				out.Next = all[len(out.Movements)-1].Number
			}
			return out, nil
		}
	}
	out.Movements, out.Next = movements(pr, account, during, sums, with, q)
	isSlip := func(m api.Movement) bool {
		l := pr.State.Ledger
		return m.Committed && m.Day != "" && l.StatedDay(l.PaymentAt(account, uint64(m.Number-1))) != 0
	}
	if q.After == 0 && out.Next == 0 && sortable && slices.ContainsFunc(out.Movements, isSlip) {
		sortByDay(pr, account, sums.before, out.Movements)
	}
	return out, nil
}

// sortByDay puts the committed movements of a whole statement in the order of their days.
func sortByDay(pr *api.Presenter, k ledger.AccountKey, balance int64, all []api.Movement) {
	l := pr.State.Ledger
	if pending := slices.IndexFunc(all, func(m api.Movement) bool { return !m.Committed }); pending >= 0 {
		all = all[:pending]
	}
	slices.SortStableFunc(all, func(a, b api.Movement) int {
		return view.LocalDay(a.Date()).Compare(view.LocalDay(b.Date()))
	})
	for i, m := range all {
		e, _ := l.Entries.Get(ledger.EntryKey{Account: k, Number: uint64(m.Number - 1)})
		balance += e.Change
		all[i].Balance = pr.FormatAmount(balance, k.Unit)
	}
}

// statementTotals holds the opening and closing balance of a period and its committed credits and debits, in minor
// units.
type statementTotals struct{ before, after, in, out int64 }

// periodTotals totals a period. Entries can be dated in the past, so its entries need not be contiguous.
func periodTotals(
	pr *api.Presenter, k ledger.AccountKey, during api.TimeRange, q StatementRequest,
) (s statementTotals) {
	now := pr.State.Ledger.Account(k).Balance
	s.before, s.after = now, now
	committed := pr.State.Committed.Ledger.Account(k).Entries
	for e := range q.spans(pr.State.Ledger, k, false, func(e ledger.Span) bool {
		return during.Divides(e, committed)
	}) {
		switch final := e.First < committed; {
		case e.Earliest >= during.To:
			s.before -= e.In - e.Out
			s.after -= e.In - e.Out
		case during.Shows(e, final):
			s.before -= e.In - e.Out
			if final {
				s.in += e.In
				s.out += e.Out
			}
		}
	}
	return s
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
func movements(
	pr *api.Presenter, k ledger.AccountKey, during api.TimeRange, s statementTotals, with record.ID, q StatementRequest,
) (all []api.Movement, next int) {
	back := q.Latest || q.Daily
	balance := s.before
	committed := pr.State.Committed.Ledger.Account(k).Entries
	if back {
		balance = s.after
	}
	all, last := []api.Movement{}, api.TimeRange{} // last is the day of the last movement listed
	skips := func(e ledger.Span) bool {
		return q.isBehind(e) || (q.Daily && last.Contains(e.Earliest) && last.Contains(e.Latest))
	}
	split := func(e ledger.Span) bool {
		return during.Divides(e, committed) || (during.Shows(e, e.First < committed) && !skips(e))
	}
	for e := range q.spans(pr.State.Ledger, k, back, split) {
		if !during.Shows(e, e.First < committed) {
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
		if len(all) == api.PageSize(q.Limit) {
			return all, all[len(all)-1].Number
		}
		at := time.UnixMilli(entry.Time)
		last = api.DayRange(at)
		all = append(all, api.Movement{
			Number: int(e.End), ID: p.ID, Time: at.UTC(), Other: pr.Who(other), Change: pr.FormatAmount(change, k.Unit),
			Balance: pr.FormatAmount(after, k.Unit), Note: p.Note, Committed: e.First < committed,
			Purpose: payments.PaymentPurpose(pr.View, p),
			Cause:   pr.Cause(p), Acted: pr.Acted(p.ID, p.From), Reverses: api.OptionalID(p.Reverses),
			Delivery: pr.ActDelivery(p.ID, e.First < committed),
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

// Rows returns a statement as a table for spreadsheets, with local days. Scripts rely on the header, so it is not
// translated.
func (s StatementResponse) Rows() [][]sheet.Cell {
	rows := [][]sheet.Cell{
		sheet.Texts("day", "with", "change", "balance", "unit", "note", "final", "id", "purpose", "helper"),
	}
	for _, m := range s.Movements {
		rows = append(rows, []sheet.Cell{
			sheet.Date(m.Date()), sheet.Text(m.Other.Name), sheet.Number(m.Change), sheet.Number(m.Balance),
			sheet.Text(s.Unit), sheet.Text(m.Note), sheet.Text(strconv.FormatBool(m.Committed)),
			sheet.Text(m.ID.String()), sheet.Text(m.Purpose), sheet.Text(m.Acted.HelperName()),
		})
	}
	return rows
}
