package books

import (
	"html/template"
	"time"

	"coop/internal/parse"
	"coop/node/service/books"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// periodsPage lists the accounting periods, and has the form that proposes them.
type periodsPage struct {
	booksapi.PeriodsResponse
	Months    []time.Time // the choices for the first month
	ThisMonth string
	CanVote   bool
}

func showPeriods(pr *api.Presenter, _ *kit.Request) (out kit.Page, err error) {
	now := pr.Today().Time()
	d := periodsPage{ThisMonth: now.Format("2006-01"), CanVote: pr.Me.Full()}
	for month := time.January; month <= now.Month()+12; month++ {
		d.Months = append(d.Months, time.Date(now.Year(), month, 15, 0, 0, 0, 0, time.UTC))
	}
	d.PeriodsResponse, err = booksapi.PeriodsRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "periods", Title: "Accounting periods", Data: d, Live: "periods", Style: "books"}, err
}

func proposePeriods(r *kit.Request) (string, error) {
	months, err := r.OptionalNumber("months") // the rules refuse 0
	if err != nil {
		return "", err
	}
	cmd := books.ProposePeriods{
		Title: r.Language.Say("Accounting periods"), First: r.Typed("first"), Months: months,
	}
	return r.Propose(cmd, "/books/periods")
}

// periodPage shows one period, with the form for an auditor or a teller.
type periodPage struct {
	booksapi.PeriodResponse
	Units []periodUnit
}

// periodUnit holds the accounts of one currency.
type periodUnit struct {
	Unit     string
	Accounts []booksapi.PeriodAccount
}

func showPeriod(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	var d periodPage
	d.PeriodResponse, err = booksapi.PeriodRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	for i, a := range d.Accounts {
		if i == 0 || a.Unit != d.Accounts[i-1].Unit {
			d.Units = append(d.Units, periodUnit{Unit: a.Unit})
		}
		last := &d.Units[len(d.Units)-1]
		last.Accounts = append(last.Accounts, a.ForPeople())
	}
	return kit.Page{Template: "period", Title: "Accounting period", Data: d, Style: "books"}, err
}

func closePeriod(r *kit.Request) (string, error) {
	return r.Sign(books.ClosePeriod{Period: r.PathValue("id"), Early: true})
}

func signPeriod(r *kit.Request) (string, error) {
	cmd := books.SignPeriod{Period: r.PathValue("id"), Digest: r.Typed("digest"), Note: r.Typed("note")}
	return r.SignAndConfirm(cmd, r.Say("You have signed the books."), "")
}

// Day formats the first or last day of a period.
func (f booksHelpers) Day(day string) string {
	at, _ := parse.Day(day)
	return f.FormatDay(at)
}

// PeriodDays says when a period begins and ends.
func (f booksHelpers) PeriodDays(p booksapi.Period) template.HTML {
	return f.Say("{0} to {1}", f.Day(p.From), f.Day(p.To))
}

// PeriodStatus words the status of a period.
func (f booksHelpers) PeriodStatus(p booksapi.Period) template.HTML {
	switch {
	case p.Status == "open":
		return f.Say("In progress")
	case !p.Committed:
		return f.Say("Pending confirmation")
	case p.Status == "closed":
		return f.Say("Awaiting audit")
	}
	return f.Say("Audited")
}

// booksHelpers has the template helpers for periods, levies and shares.
type booksHelpers struct{ kit.Frame }
