package books

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/menu"
	"coop/internal/parse"
	"coop/node/format/sheet"
	"coop/node/service/accounts"
	"coop/node/service/payroll"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

const wagesPath = "/wages"

// wageSubject declares the pages for workers' pay.
var wageSubject = kit.Subject{
	Name: "wage",
	Routes: []kit.Route{
		{Path: wagesPath, Show: showWages, Actions: kit.Actions{"advance": advanceWage}},
		{Path: "/wages/{id}", Show: showPayList, Actions: kit.Actions{
			"enter": enterWages, "cancel": enterWages, "sign": reviewWages, "discard": reviewWages,
			"add-hours": enterWages,
		}},
	},
	Tab:   kit.MoneyMenu,
	Items: map[string]kit.ItemPages{"pay-list": {Path: "/wages/", Icon: "calendar"}},
	ErrorFields: kit.ErrorFields{
		"wage/figures": {"net-*"}, "wage/row": {"gross-*", "net-*", "employer-*"}, "wage/no-rate": {"who"},
		"wage/who": {"worker-new"},
	},
	Parts: map[string]menu.Part{wagesPath: menu.Clients},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{{Menu: kit.MoneyMenu, Path: wagesPath, Label: f.Say("Wages")}}
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		return map[view.TaskKind]kit.TaskStyle{payroll.TaskWages: {
			Tab: wagesPath, Heading: f.Say("Wages"), Action: f.Say("Open pay list"), Path: payListOfTask,
		}}
	},
}

// payListOfTask returns the page of the month that a task's message names.
func payListOfTask(t allapi.Task) string { return wagesPath + "/" + fmt.Sprint(t.What.Args[0]) }

// wagesPage lists the months, the rates and the advances.
type wagesPage struct {
	booksapi.WagesResponse
	Accounts []accounts.BankAccount
	Today    string
}

func showWages(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	all, err := booksapi.WagesRoute.Answer(pr, api.Nothing{})
	d := wagesPage{all, accounts.BankAccounts(pr.State), r.Today()}
	return kit.Page{Template: "wages", Title: "Wages", Style: "wages", Data: d}, err
}

// payListPage has a month's list, and the form for its figures.
type payListPage struct {
	booksapi.PayListResponse
	Others []api.Who // the members and former members who can be added

	// for a draft, last month's slips of the workers whose gross pay is the same
	Repeated map[record.ID]*booksapi.PaySlip
}

// suggestFigures fills in d.Repeated, because the same gross pay usually has the same deductions.
func (d *payListPage) suggestFigures(pr *api.Presenter) {
	start, _ := parse.Month(d.Month)
	last, err := booksapi.PayListRoute.Answer(pr,
		booksapi.PayListRequest{Month: start.AddDate(0, -1, 0).Format("2006-01")})
	if err != nil || last.Status != "booked" || last.Unit != d.Unit {
		return
	}
	d.Repeated = map[record.ID]*booksapi.PaySlip{}
	for _, was := range last.Slips {
		same := func(s booksapi.PaySlip) bool { return s.Who.ID == was.Who.ID && s.Gross == was.Gross }
		deducts := was.Net != was.Gross || !d.IsZero(was.Employer) // otherwise an empty net pay follows the gross
		if deducts && slices.ContainsFunc(d.Slips, same) {
			d.Repeated[was.Who.ID] = &was
		}
	}
}

// LacksHours reports whether more of the month's hours were confirmed since the list was saved.
func (d payListPage) LacksHours() bool {
	return slices.ContainsFunc(d.Warnings, func(s *api.Localized) bool { return s.Code == "wage/further" })
}

// IsZero reports whether an amount is zero or absent.
func (payListPage) IsZero(amount string) bool { return strings.Trim(amount, "0.") == "" }

// PayMonth returns a time within a month that is given as YYYY-MM.
func (booksHelpers) PayMonth(month string) time.Time {
	start, _ := parse.Month(month)
	return start.AddDate(0, 0, 14)
}

func showPayList(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	var d payListPage
	d.PayListResponse, err = booksapi.PayListRoute.Answer(pr, booksapi.PayListRequest{Month: r.PathValue("id")})
	if reason.Is(err, "wage/no-rates") {
		return kit.Page{Redirect: wagesPath}, nil
	} else if err != nil {
		return out, err
	}
	if r.Query("save") == "csv" && d.MayEnter { // anyone else's would lack leave and sickness
		var file bytes.Buffer
		err = sheet.WriteCSV(&file, d.Rows(r.Language), r.WritesDecimalComma())
		return kit.Page{Download: &kit.Download{Name: "pay-" + d.Month + ".csv", Body: file.Bytes()}}, err
	}
	if d.Status == "draft" && d.MayEnter {
		d.suggestFigures(pr)
	}
	d.Others = slices.DeleteFunc(booksapi.PaidWorkers(pr), func(who api.Who) bool {
		return slices.ContainsFunc(d.Slips, func(s booksapi.PaySlip) bool { return s.Who.ID == who.ID })
	})
	return kit.Page{Template: "wage-list", Title: "Wages", Style: "wages", Data: d}, nil
}

func enterWages(r *kit.Request) (string, error) {
	cmd := payroll.EnterWages{Month: r.PathValue("id"), Version: r.Typed("version"), Cancel: r.Typed("do") == "cancel"}
	cmd.AddHours = r.Typed("do") == "add-hours"
	if r.Typed("worker-new") == "" && r.Typed("gross-new")+r.Typed("net-new")+r.Typed("employer-new") != "" {
		return "", reason.New("wage/who")
	}
	for _, row := range r.FilledFields("worker-") {
		cmd.Slips = append(cmd.Slips, payroll.WageFigures{Who: row.Value, Gross: r.Typed("gross-" + row.Name),
			Net: r.Typed("net-" + row.Name), Employer: r.Typed("employer-" + row.Name)})
	}
	return r.SignAndConfirm(cmd, r.Say("Saved. A second person needs to sign it."), r.URL.Path)
}

func reviewWages(r *kit.Request) (string, error) {
	return r.Sign(payroll.ReviewWages{
		Month: r.PathValue("id"), Version: r.Typed("version"), Discard: r.Typed("do") == "discard",
	})
}

func advanceWage(r *kit.Request) (string, error) {
	return r.SignAndConfirm(payroll.AdvanceWage{
		Who: r.Typed("who"), Amount: r.Typed("amount"), Account: r.Typed("account"), Day: r.Typed("day"),
	}, r.Say("Saved. A second person needs to sign it."), wagesPath)
}
