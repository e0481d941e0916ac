package booksapi

import (
	"math/big"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/wage"
	"coop/node/format/sheet"
	"coop/node/service/payroll"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/words"
)

// WageSubject returns the [api.Subject] for workers' pay.
func WageSubject() api.Subject {
	return api.Subject{
		Kinds: []string{"wage/"}, Effects: []string{proposal.EffectPayRate},
		Tables: []api.SubjectTable{
			{Name: "books/pay-rates", Title: "Rates of pay", Like: PayRate{},
				Read: func(pr *api.Presenter, p *api.RowPage) error {
					return api.AddPage(p, payRates(pr), "", nil)
				},
				Successor: func(p api.Predecessor) api.LeftItems { return api.LeftItems{Count: p.Wages.Rates.Len()} }},
			{Name: "books/wages", Title: "Pay lists", Like: wageRow{}, Read: wageRows,
				Successor: func(p api.Predecessor) api.LeftItems { return api.LeftItems{Count: p.Wages.Booked.Len()} }},
		},
	}
}

// wageRow is a slip of a booked list.
type wageRow struct {
	Month string    `json:"month"`
	Unit  string    `json:"unit"`
	By    []api.Who `json:"by"`
	PaySlip
}

func wageRows(pr *api.Presenter, p *api.RowPage) error {
	rank := func(l wage.List) int64 { return int64(l.Day) }
	return api.EachInPage(p, pr.State.Wages.Booked, rank, func(_ record.ID, booked wage.List) error {
		l := payroll.NewPayList(pr.View, booked.Month())
		l.List = booked
		slips, _ := paySlips(pr, l)
		for _, slip := range slips {
			slip.Credit = ""
			p.Add(wageRow{view.MonthName(l.Month()), l.Unit, []api.Who{pr.Who(l.By), pr.Who(l.Second)}, slip})
		}
		return nil
	})
}

func (r wageRow) Cells() []api.Cell {
	return []api.Cell{
		api.PersonColumn.With(r.Who), api.ColumnSpec{Name: "month", Title: "Month"}.With(r.Month),
		api.ForPrograms("minutes", r.Minutes),
		api.ColumnSpec{Name: "gross", Title: "Gross pay"}.With(r.Gross),
		api.ColumnSpec{Name: "net", Title: "Net pay"}.With(r.Net),
		api.ForPrograms("employer", r.Employer), api.ForPrograms("advance", r.Advance), api.ForPrograms("unit", r.Unit),
		api.SignersColumn.With(r.By), api.IDColumn.With(r.ID),
	}
}

func (r PayRate) Cells() []api.Cell {
	return []api.Cell{
		api.ColumnSpec{Name: "from", Title: "Start date"}.With(r.From), api.PersonColumn.With(r.Who),
		api.ForPrograms("class", r.Class),
		api.ColumnSpec{Name: "amount", Title: "Gross pay"}.With(r.Amount), api.ForPrograms("unit", r.Unit),
		api.ForPrograms("per", r.Per), api.DecisionColumn.With(r.Decision),
	}
}

// Rows returns the list as a table for the payroll office, with decimal hours and with headings in a language.
func (l PayListResponse) Rows(language *words.Language) [][]sheet.Cell {
	var header []sheet.Cell
	for _, name := range []*reason.Reason{
		reason.New("wage/head-month"), reason.New("report/name"), reason.New("wage/head-hours"),
		reason.New("wage/head-leave"), reason.New("wage/head-sick"), reason.New("wage/head-earlier"),
		reason.New("wage/head-gross"), reason.New("wage/head-net"), reason.New("wage/head-employer"),
		reason.New("wage/head-advance"), reason.New("wage/head-transfer"),
	} {
		header = append(header, sheet.Text(api.Heading(words.Speaker{Language: language}, name)))
	}
	if len(l.Slips) > 0 {
		for _, w := range l.Slips[0].Weeks {
			name := reason.New("wage/head-week", w.From, w.To)
			header = append(header, sheet.Text(api.Heading(words.Speaker{Language: language}, name)))
		}
	}
	rows := [][]sheet.Cell{header}
	decimal := func(w api.Worked) string {
		if w == (api.Worked{}) { // the user is not shown it
			return ""
		}
		return big.NewRat(w.Minutes, 60).FloatString(2)
	}
	named := map[string]int{}
	for _, s := range l.Slips {
		named[s.Name]++
	}
	for _, s := range l.Slips {
		if named[s.Name] > 1 {
			s.Name = s.Who.Name
		}
		if l.Status == "draft" { // the office works these out
			s.Net = ""
			s.Employer = ""
			s.Due = ""
		}
		figures := []string{decimal(s.Worked), decimal(s.Leave),
			decimal(s.Sick), decimal(s.Earlier), s.Gross, s.Net, s.Employer, s.Advance, s.Due}
		for _, w := range s.Weeks {
			figures = append(figures, decimal(w.Worked))
		}
		rows = append(rows, reportRow([]string{l.Month, s.Name}, figures...))
	}
	return rows
}
