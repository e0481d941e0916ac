package shared

import (
	"cmp"
	"net/url"
	"slices"
	"time"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// StatementPage is the printable statement of one account for a period.
type StatementPage struct {
	booksapi.StatementResponse
	Confirmed, Unconfirmed []api.Movement
	Since, Until           time.Time          // the first and the last day
	Accounts               []booksapi.Balance // the owner's accounts in all currencies
	Account                booksapi.Balance   // the one that the statement is about
	Unaccepted             Unaccepted         // the waiting payments and slips that would change its last balance
	IsFinal                bool               // whether it is the closing statement of a former member
	URL                    string             // this statement, to which links add a page or a file format
	PreviousURL, NextURL   string             // the neighbouring months; NextURL is empty if that is in the future
	Continued              bool               // whether earlier rows are on another page
	Partial                bool               // whether any rows are on another page
}

// ApplyDefaults loads the owner's accounts and completes q. The default period is the current month. A former member's
// statement instead covers the account's whole history, in the first currency that is not settled.
func (d *StatementPage) ApplyDefaults(pr *api.Presenter, q *booksapi.StatementRequest) error {
	earliest, err := booksapi.StatementRoute.Answer(pr, booksapi.StatementRequest{Who: q.Who, Unit: q.Unit, Limit: 1})
	if err != nil {
		return err
	}
	accounts, err := booksapi.AccountsRoute.Answer(pr, booksapi.AccountRequest{Who: earliest.Who.ID.String()})
	if err != nil {
		return err
	}
	d.Accounts = accounts.Balances
	now := pr.Now.Local()
	first := StartOfMonth(now)
	last := first.AddDate(0, 1, -1)
	d.IsFinal = view.IsFormer(pr.State.People, earliest.Who.ID)
	if d.IsFinal {
		unsettled := slices.IndexFunc(d.Accounts, func(b booksapi.Balance) bool { return kit.IsNonzero(b.Balance) })
		if q.Unit == "" && unsettled >= 0 {
			q.Unit = d.Accounts[unsettled].Unit
			return d.ApplyDefaults(pr, q)
		}
		first, last = now, now
		if len(earliest.Movements) > 0 && earliest.Movements[0].Date().Before(now) {
			first = earliest.Movements[0].Date()
		}
	}
	q.From, q.To = cmp.Or(q.From, first.Format(time.DateOnly)), cmp.Or(q.To, last.Format(time.DateOnly))
	return nil
}

// Arrange derives the remaining fields from the statement and its period.
func (d *StatementPage) Arrange(pr *api.Presenter) {
	last := bank.DayOf(d.Until)
	d.Unaccepted = sumPending(pr, d.Who.ID, func(p ledger.Payment) bool {
		if day := bank.Day(pr.State.Ledger.StatedDay(p)); day != 0 {
			return day <= last
		}
		return !p.Asked && pr.Today() <= last
	})[d.Unit]
	for _, m := range d.Movements {
		if m.Committed {
			d.Confirmed = append(d.Confirmed, m)
		} else {
			d.Unconfirmed = append(d.Unconfirmed, m)
		}
	}
	for _, b := range d.Accounts {
		if b.Unit == d.Unit {
			d.Account = b
		}
	}
	d.IsFinal = d.IsFinal && d.Final == d.Account.Committed && len(d.Unconfirmed) == 0 &&
		(d.Account.Moved == nil || d.Account.Moved.Before(d.Until.AddDate(0, 0, 1)))
	month := StartOfMonth(d.Since)
	d.URL = d.periodURL(d.Since, d.Until)
	d.PreviousURL = d.periodURL(month.AddDate(0, -1, 0), month.AddDate(0, 0, -1))
	if next := month.AddDate(0, 1, 0); next.Before(pr.Now) {
		d.NextURL = d.periodURL(next, next.AddDate(0, 1, -1))
	}
}

func (d *StatementPage) periodURL(from, to time.Time) string {
	return "/money/statement?" + url.Values{"who": {d.Who.ID.String()}, "unit": {d.Unit},
		"from": {from.Format(time.DateOnly)}, "to": {to.Format(time.DateOnly)}}.Encode()
}

// StartOfMonth returns the beginning of the month that contains t.
func StartOfMonth(t time.Time) time.Time {
	return time.Date(t.Year(), t.Month(), 1, 0, 0, 0, 0, time.Local)
}

// RoundsTimes reports whether a statement shows any time rounded to the minute.
func (f paymentHelpers) RoundsTimes(d StatementPage) bool {
	rounds := func(n string) bool { return f.Language.RoundsAmount(n, d.Unit) }
	return rounds(d.Before) || slices.ContainsFunc(d.Movements, func(m api.Movement) bool {
		return rounds(m.Change) || rounds(m.Balance)
	})
}
