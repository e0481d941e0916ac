package web

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"strconv"
	"strings"
	"time"

	"coop/crdt/listing"
	"coop/crdt/text"
	"coop/ui/api"
)

// sheetPage is how many payments a statement on a screen has on a page, so that with notes as people write them it has
// at most 60 kB of HTML.
// The one for paper is whole, and as long as it gets: a sheet that breaks off, or sums up what it does not show,
// proves nothing.
const statementRowsPerPage = 120

// statementD is an account over some time, as a sheet to be printed.
type statementPage struct {
	api.StatementA
	Final, Pencil []api.Movement
	Since, Until  time.Time // the first and the last day
	Limit         string
	Before, After string // addresses of the month before and after
	Self          string // the address of this one, for files and for paper
	Later         bool   // it goes on from a page before
	Part          bool   // it has not all payments
}

// wholeStatement asks for all pages of a statement.
func wholeStatement(v *api.View, q api.StatementQ) (api.StatementA, error) {
	q.Limit = api.PageMost
	all, err := api.StatementR.Answer(v, q)
	for next := all.Next; err == nil && next != 0; {
		q.After = next
		var more api.StatementA
		more, err = api.StatementR.Answer(v, q)
		all.Movements, next = append(all.Movements, more.Movements...), more.Next
	}
	return all, err
}

func statement(v *api.View, r *visit) (out shown, err error) {
	q := r.URL.Query()
	now := v.Now.Local()
	first := time.Date(now.Year(), now.Month(), 1, 0, 0, 0, 0, time.Local)
	ask := api.StatementQ{Who: q.Get("who"), Unit: q.Get("unit"), From: q.Get("from"), To: q.Get("to")}
	if ask.From == "" {
		ask.From = first.Format(time.DateOnly)
	}
	if ask.To == "" {
		ask.To = first.AddDate(0, 1, -1).Format(time.DateOnly)
	}
	var d statementPage
	if q.Get("save") == "" && q.Get("all") == "" {
		ask.After, _ = strconv.Atoi(q.Get("after")) // what is no number begins anew
		ask.Limit = statementRowsPerPage
		d.StatementA, err = api.StatementR.Answer(v, ask)
	} else {
		d.StatementA, err = wholeStatement(v, ask)
	}
	if err != nil {
		return out, err
	}
	d.Later = ask.After != 0
	d.Part = d.Later || d.Next != 0
	d.Since, _ = listing.ParseDay(ask.From, time.Local) // which the statement read
	d.Until, _ = listing.ParseDay(ask.To, time.Local)
	file := "statement-" + d.Unit + "-" + d.Since.Format(time.DateOnly) + "-" + d.Until.Format(time.DateOnly)
	switch q.Get("save") {
	case "csv":
		return shown{save: &saved{file + ".csv", r.spreadsheet(d.StatementA)}}, nil
	case "journal":
		return shown{save: &saved{file + ".journal", journal(d.StatementA, d.Since)}}, nil
	}
	err = d.fill(v)
	out = shown{file: "statement", title: "Statement", data: d}
	if len(d.Movements) <= statementRowsPerPage { // a longer one is for paper, and too dear to make again and again
		out.live = "sheet"
	}
	return out, err
}

// fill adds what a sheet says besides the payments.
func (d *statementPage) fill(v *api.View) error {
	for _, m := range d.Movements {
		if m.Minuted {
			d.Final = append(d.Final, m)
		} else {
			d.Pencil = append(d.Pencil, m)
		}
	}
	address := func(from, to time.Time) string {
		day := func(t time.Time) string { return t.Format(time.DateOnly) }
		return "/money/statement?who=" + d.Who.ID.String() + "&unit=" + d.Unit + "&from=" + day(from) + "&to=" + day(to)
	}
	month := time.Date(d.Since.Year(), d.Since.Month(), 1, 0, 0, 0, 0, time.Local)
	d.Self = address(d.Since, d.Until)
	d.Before = address(month.AddDate(0, -1, 0), month.AddDate(0, 0, -1))
	if next := month.AddDate(0, 1, 0); next.Before(v.Now) {
		d.After = address(next, next.AddDate(0, 1, -1))
	}
	accounts, err := api.AccountsR.Answer(v, api.AccountQ{Who: d.Who.ID.String()})
	for _, b := range accounts.Balances {
		if b.Unit == d.Unit {
			d.Limit = b.Limit
		}
	}
	return err
}

// spreadsheet is a statement for the spreadsheets of a language: where a comma marks decimals they want semicolons
// between the fields. What people wrote runs in none of them.
func (v voice) spreadsheet(s api.StatementA) []byte {
	out, number := bytes.NewBufferString("\ufeff"), v.language.Number // without that mark Excel does not read UTF-8
	w := csv.NewWriter(out)
	if strings.Contains(number("0.5"), ",") {
		w.Comma = ';'
	}
	rows := [][]string{{"day", "with", "change", "balance", "unit", "note", "final", "id"}}
	for _, m := range s.Movements {
		var cells []string // of a spreadsheet that takes commas for separators all the same
		for cell := range strings.SplitSeq(m.Note, ",") {
			cells = append(cells, listing.Guard(cell))
		}
		note := strings.Join(cells, ",")
		rows = append(rows, []string{m.Time.Local().Format(time.DateOnly), listing.Guard(m.Other.Name),
			number(m.Change), number(m.Balance), s.Unit, note, strconv.FormatBool(m.Minuted),
			m.ID.String()})
	}
	_ = w.WriteAll(rows) // a buffer takes all
	return out.Bytes()
}

// journal is a statement as hledger reads it. The accounts are called as in the books that a member makes
// of the list of all payments. What is not final is marked as pending.
func journal(s api.StatementA, from time.Time) []byte {
	var out bytes.Buffer
	entry := func(at time.Time, mark, id, note, other, change string) {
		day := at.Local().Format(time.DateOnly)
		note = strings.ReplaceAll(text.Line(note), ";", ",") // behind it would be a comment
		fmt.Fprintf(&out, "\n%s %s (%s) %s\n    members:%s  %s \"%s\"\n    %s\n",
			day, mark, id, note, s.Who.Name, change, s.Unit, other)
	}
	out.WriteString("decimal-mark .\n")
	if number(s.Before) != 0 {
		entry(from, "*", "before", "balance before", "equity:before", s.Before)
	}
	for _, m := range s.Movements {
		mark := "*"
		if !m.Minuted {
			mark = "!"
		}
		entry(m.Time, mark, m.ID.String(), m.Note, "members:"+m.Other.Name, m.Change)
	}
	return out.Bytes()
}
