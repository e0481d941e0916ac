package api

import (
	"math/big"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/wage"
	"coop/node/format/sheet"
	"coop/node/service/payroll"
	"coop/node/view"
	"coop/ui/words"
)

func wageSubject() subject {
	return subject{
		kinds: []string{"wage/"}, effects: []string{proposal.EffectPayRate},
		tables: []subjectTable{
			{name: "books/pay-rates", title: "Rates of pay", like: PayRate{},
				read:      func(pr *Presenter, p *rowPage) error { return addPage(p, pr.payRates(), "", nil) },
				successor: func(p Predecessor) leftItems { return leftItems{count: p.Wages.Rates.Len()} }},
			{name: "books/wages", title: "Pay lists", like: wageRow{}, read: wageRows,
				successor: func(p Predecessor) leftItems { return leftItems{count: p.Wages.Booked.Len()} }},
		},
	}
}

// wageRow is a slip of a booked list.
type wageRow struct {
	Month string `json:"month"`
	Unit  string `json:"unit"`
	By    []Who  `json:"by"`
	PaySlip
}

func wageRows(pr *Presenter, p *rowPage) error {
	rank := func(l wage.List) int64 { return int64(l.Day) }
	return eachInPage(p, pr.State.Wages.Booked, rank, func(_ record.ID, booked wage.List) error {
		l := payroll.NewPayList(pr.View, booked.Month())
		l.List = booked
		slips, _ := pr.paySlips(l)
		for _, slip := range slips {
			slip.Credit = ""
			p.add(wageRow{view.MonthName(l.Month()), l.Unit, []Who{pr.who(l.By), pr.who(l.Second)}, slip})
		}
		return nil
	})
}

func (r wageRow) cells() []cell {
	return []cell{
		personColumn.with(r.Who), column{name: "month", title: "Month"}.with(r.Month),
		forPrograms("minutes", r.Minutes),
		column{name: "gross", title: "Gross pay"}.with(r.Gross), column{name: "net", title: "Net pay"}.with(r.Net),
		forPrograms("employer", r.Employer), forPrograms("advance", r.Advance), forPrograms("unit", r.Unit),
		signersColumn.with(r.By), idColumn.with(r.ID),
	}
}

func (r PayRate) cells() []cell {
	return []cell{
		column{name: "from", title: "Start date"}.with(r.From), personColumn.with(r.Who), forPrograms("class", r.Class),
		column{name: "amount", title: "Gross pay"}.with(r.Amount), forPrograms("unit", r.Unit),
		forPrograms("per", r.Per), decisionColumn.with(r.Decision),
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
		header = append(header, sheet.Text(heading(words.Speaker{Language: language}, name)))
	}
	if len(l.Slips) > 0 {
		for _, w := range l.Slips[0].Weeks {
			name := reason.New("wage/head-week", w.From, w.To)
			header = append(header, sheet.Text(heading(words.Speaker{Language: language}, name)))
		}
	}
	rows := [][]sheet.Cell{header}
	decimal := func(w Worked) string {
		if w == (Worked{}) { // the user is not shown it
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
