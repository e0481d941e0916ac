package booksapi

import (
	"bytes"
	"cmp"
	"strconv"

	"coop/crdt/reason"
	"coop/node/format/sheet"
	"coop/ui/api"
	"coop/ui/words"
)

// ReportFileResponse is a report as an Excel workbook.
type ReportFileResponse struct {
	Name string `json:"name"` // a suggested file name
	File []byte `json:"file"`
}

// ReportParts returns the names of a report's tables, in the order of [ReportResponse.Tables].
func ReportParts() []string { return []string{"balance", "funds", "debts", "circulation"} }

func getReportFile(pr *api.Presenter, q ReportRequest) (ReportFileResponse, error) {
	return api.WriteOutsideLoop(pr, q, func() (func() (ReportFileResponse, error), error) {
		book, err := reportWorkbook(pr, q)
		return book.write, err
	})
}

// A workbook is an Excel file that is not encoded yet.
type workbook struct {
	name string
	tabs []sheet.Tab
}

func (b workbook) write() (ReportFileResponse, error) {
	var file bytes.Buffer
	err := sheet.WriteXLSX(&file, b.tabs...)
	return ReportFileResponse{b.name, file.Bytes()}, err
}

func reportWorkbook(pr *api.Presenter, q ReportRequest) (workbook, error) {
	r, err := getReport(pr, q)
	byDay := q.FirstDay != "" || q.LastDay != ""
	var people TradingResponse
	if byDay { // ask even if the report has to wait, so that both are computed in one turn outside the loop
		var tradingErr error
		people, tradingErr = getTrading(pr, TradingRequest{q.Unit, q.FirstDay, q.LastDay})
		err = cmp.Or(err, tradingErr)
	}
	if err != nil {
		return workbook{}, err
	}
	t := reportTables{r, pr.Speaker}
	about := sheet.Tab{Name: t.word(reason.New("report/about")), Rows: [][]sheet.Cell{
		sheet.Texts(pr.State.People.Name), sheet.Texts(r.Title(pr.Speaker.Language)), {sheet.Date(pr.Now.Local())},
	}}
	if r.Heard != nil {
		about.Rows = append(about.Rows, sheet.Texts(words.Capitalize(r.Heard.Text)))
	}
	tabs := r.Tables(pr.Speaker.Language)
	addWaitingRows(&tabs[0], r.Waiting)
	addWaitingRows(&tabs[1], r.Waiting)
	if byDay {
		traded, idle := people.Tables(pr.Speaker.Language)
		addWaitingRows(&traded, people.Waiting)
		tabs = append(tabs, traded, idle)
	}
	return workbook{"report-" + r.Unit + "-" + pr.Today().String() + ".xlsx", append(tabs, about)}, nil
}

// Title says which currency and which periods or days a report covers.
func (r ReportResponse) Title(l *words.Language) string {
	first, unit := "1", l.Units(r.Unit)
	if r.From != nil {
		first = strconv.Itoa(r.From.Number)
	}
	title := daysTitle(unit, r.FirstDay, r.LastDay)
	switch {
	case r.To != nil && strconv.Itoa(r.To.Number) == first:
		title = reason.New("report/title-period", unit, first)
	case r.To != nil:
		title = reason.New("report/title-periods", unit, first, strconv.Itoa(r.To.Number))
	case r.From != nil:
		title = reason.New("report/title-since", unit, first)
	}
	return api.Heading(words.Speaker{Language: l}, title)
}

// Tables returns the report as one table for each of the [ReportParts], with headings in a language.
func (r ReportResponse) Tables(l *words.Language) []sheet.Tab {
	t := reportTables{r, words.Speaker{Language: l}}
	return []sheet.Tab{t.balance(), t.funds(), t.debts(), t.circulation()}
}

// reportTables lays out a report.
type reportTables struct {
	ReportResponse
	speaker words.Speaker
}

func (t reportTables) word(name *reason.Reason) string { return api.Heading(t.speaker, name) }

func (t reportTables) table(name *reason.Reason, columns ...*reason.Reason) sheet.Tab {
	tab := sheet.Tab{Name: t.word(name)}
	for _, c := range columns {
		tab.Header = append(tab.Header, t.word(c))
	}
	return tab
}

// reportRow returns a row of texts followed by numbers.
func reportRow(texts []string, numbers ...string) []sheet.Cell {
	cells := sheet.Texts(texts...)
	for _, n := range numbers {
		cells = append(cells, sheet.Number(n))
	}
	return cells
}

func (t reportTables) balance() sheet.Tab {
	tab := t.table(reason.New("report/balance-sheet"), reason.New("report/part"), reason.New("report/item"),
		reason.New("report/opening"), reason.New("report/closing"))
	add := func(name *reason.Reason, side BalanceSide) {
		part := t.word(name)
		for _, l := range side.Lines {
			tab.Rows = append(tab.Rows, reportRow([]string{part, l.Name}, l.Opening, l.Closing))
		}
		total := []string{part, t.word(reason.New("report/total"))}
		tab.Rows = append(tab.Rows, reportRow(total, side.Opening, side.Closing))
	}
	add(reason.New("report/assets"), t.Assets)
	add(reason.New("report/liabilities"), t.Liabilities)
	add(reason.New("report/equity"), t.Equity)
	return tab
}

func (t reportTables) funds() sheet.Tab {
	tab := t.table(reason.New("report/by-fund"), reason.New("report/fund"), reason.New("report/part"),
		reason.New("report/item"), reason.New("report/amount"))
	for _, f := range t.Funds {
		add := func(part *reason.Reason, item, amount string) {
			tab.Rows = append(tab.Rows, reportRow([]string{f.Who.Name, t.word(part), item}, amount))
		}
		addAll := func(part *reason.Reason, flows FlowList) {
			for _, l := range flows.Lines {
				add(part, l.Name, l.Amount)
			}
		}
		add(reason.New("report/opening"), "", f.Opening)
		addAll(reason.New("report/income"), f.Income)
		addAll(reason.New("report/spending"), f.Spending)
		add(reason.New("report/surplus"), "", f.Surplus)
		addAll(reason.New("report/moved"), f.Moved)
		add(reason.New("report/closing"), "", f.Closing)
	}
	return tab
}

func (t reportTables) debts() sheet.Tab {
	tab := t.table(reason.New("report/debts"), reason.New("report/part"), reason.New("report/name"),
		reason.New("report/amount"))
	add := func(name *reason.Reason, debts DebtList) {
		part := t.word(name)
		for _, l := range debts.Lines {
			tab.Rows = append(tab.Rows, reportRow([]string{part, l.Who.Name}, l.Amount))
		}
	}
	add(reason.New("report/debtors"), t.Debtors)
	add(reason.New("report/creditors"), t.Creditors)
	return tab
}

func (t reportTables) circulation() sheet.Tab {
	tab := t.table(reason.New("report/circulation"), reason.New("report/period"), reason.New("report/member-credit"),
		reason.New("report/top-tenth"), reason.New("report/turnover"), reason.New("report/payments"),
		reason.New("report/active"))
	if t.Circulation.Exchanged != "" {
		tab.Header = append(tab.Header, t.word(reason.New("report/exchanged")),
			t.word(reason.New("report/exchanges")), t.word(reason.New("report/participants")))
	}
	add := func(period string, c Circulation) {
		tab.Rows = append(tab.Rows, reportRow([]string{period}, c.Credit, c.TopTenth, c.Turnover,
			strconv.FormatInt(c.Payments, 10), strconv.Itoa(c.Active), c.Exchanged,
			strconv.Itoa(c.Exchanges), strconv.Itoa(c.Participants))[:len(tab.Header)])
	}
	if len(t.History) > 1 {
		for _, c := range t.History {
			add(strconv.Itoa(c.Period), c)
		}
	}
	add(t.word(reason.New("report/total")), t.Circulation)
	return tab
}
