package web

import (
	"html/template"
	"time"

	"coop/node/wish"
	"coop/ui/api"
)

// periodsPage lists the accounting periods, and has the form that proposes them.
type periodsPage struct {
	api.PeriodsA
	Months    []time.Time // the choices for the first month
	ThisMonth string
	CanVote   bool
}

func showPeriods(v *api.View, _ *visit) (out pageResult, err error) {
	now := v.Now.UTC()
	d := periodsPage{ThisMonth: now.Format("2006-01"), CanVote: v.Me.Full()}
	for month := time.January; month <= now.Month()+12; month++ {
		d.Months = append(d.Months, time.Date(now.Year(), month, 15, 0, 0, 0, 0, time.UTC))
	}
	d.PeriodsA, err = api.PeriodsR.Answer(v, api.Nothing{})
	return pageResult{file: "periods", title: "Accounting periods", data: d, live: "periods", style: "books"}, err
}

func proposePeriods(v *visit) (string, error) {
	months, err := v.optionalNumber("months") // the rules refuse 0
	if err != nil {
		return "", err
	}
	return v.signAndOpen("/decisions/", wish.ProposePeriods{
		Title: v.language.Say("Accounting periods"), First: v.typed("first"), Months: months,
	})
}

// periodPage shows one period, with the form for an auditor or a teller.
type periodPage struct {
	api.PeriodA
	Units []periodUnit
}

// periodUnit holds the accounts of one currency.
type periodUnit struct {
	Unit     string
	Accounts []api.PeriodAccount
}

func showPeriod(v *api.View, r *visit) (out pageResult, err error) {
	var d periodPage
	d.PeriodA, err = api.PeriodR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	for i, a := range d.Accounts {
		if i == 0 || a.Unit != d.Accounts[i-1].Unit {
			d.Units = append(d.Units, periodUnit{Unit: a.Unit})
		}
		last := &d.Units[len(d.Units)-1]
		last.Accounts = append(last.Accounts, a.ForPeople())
	}
	return pageResult{file: "period", title: "Accounting period", data: d, style: "books"}, err
}

func closePeriod(v *visit) (string, error) {
	return v.sign(wish.ClosePeriod{Period: v.PathValue("id"), Early: true})
}

func signPeriod(v *visit) (string, error) {
	w := wish.SignPeriod{Period: v.PathValue("id"), Digest: v.typed("digest"), Note: v.typed("note")}
	return v.signAndConfirm(w, v.say("You have signed the books."), "")
}

// Day formats the first or last day of a period.
func (f booksHelpers) Day(day string) string {
	at, _ := time.ParseInLocation(time.DateOnly, day, time.Local)
	return f.day(at)
}

// PeriodDays says when a period begins and ends.
func (f booksHelpers) PeriodDays(p api.Period) template.HTML {
	return f.say("{0} to {1}", f.Day(p.From), f.Day(p.To))
}

// PeriodStatus words the status of a period.
func (f booksHelpers) PeriodStatus(p api.Period) template.HTML {
	switch {
	case p.Status == "open":
		return f.say("In progress")
	case !p.Minuted:
		return f.say("Pending confirmation")
	case p.Status == "closed":
		return f.say("Awaiting audit")
	}
	return f.say("Audited")
}

// booksHelpers has the template helpers for periods, levies and shares.
type booksHelpers struct{ frame }

// Books returns the template helpers for periods, levies and shares.
func (f frame) Books() booksHelpers { return booksHelpers{f} }
