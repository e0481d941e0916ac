package books

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/internal/parse"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// statementRowsPerPage keeps a statement on screen below 60 kB of HTML with notes of a usual length. The version for
// printing has no limit, because its totals must be the sum of the rows that it shows.
const statementRowsPerPage = 120

func showStatement(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	q := r.URL.Query()
	var d shared.StatementPage
	query := booksapi.StatementRequest{
		Who: q.Get("who"), Unit: q.Get("unit"), From: q.Get("from"), To: q.Get("to"), ByDay: true,
	}
	if err = d.ApplyDefaults(pr, &query); err != nil {
		return out, err
	}
	if q.Get("save") == "" && q.Get("all") == "" {
		query.After, _ = strconv.Atoi(q.Get("after")) // an invalid cursor shows the first page
		query.Limit = statementRowsPerPage
		d.StatementResponse, err = booksapi.StatementRoute.Answer(pr, query)
	} else {
		d.StatementResponse, err = booksapi.WholeStatement(pr, query)
	}
	if err != nil {
		return out, err
	}
	d.Continued = query.After != 0
	d.Partial = d.Continued || d.Next != 0
	d.Since, _ = parse.Day(query.From) // the query has validated both days
	d.Until, _ = parse.Day(query.To)
	file := "statement-" + d.Unit + "-" + d.Since.Format(time.DateOnly) + "-" + d.Until.Format(time.DateOnly)
	if q.Get("save") != "" {
		addPrivateNotes(pr, d.Movements)
	}
	switch q.Get("save") {
	case "csv":
		build := func() []byte { return statementCSV(r.Translator, d.StatementResponse) }
		return kit.Page{Download: &kit.Download{Name: file + ".csv", Build: build}}, nil
	case "journal":
		build := func() []byte { return statementJournal(d.StatementResponse, d.Since) }
		return kit.Page{Download: &kit.Download{Name: file + ".journal", Build: build}}, nil
	}
	d.Arrange(pr)
	out = kit.Page{Template: "statement", Title: "Statement", Data: d}
	if out.Related, err = shared.FindPaymentListings(pr, d.Movements); err != nil {
		return kit.Page{}, err
	}
	if len(d.Movements) <= statementRowsPerPage { // a longer one is too expensive to refresh on every change
		out.Live = "sheet"
	}
	return out, nil
}

// addPrivateNotes gives the rows of a download the private notes that the user reads on the page.
func addPrivateNotes(pr *api.Presenter, rows []api.Movement) {
	for i := range rows {
		notes := []string{rows[i].Note}
		for _, m := range peopleapi.PrivateNotes(pr, rows[i].ID) {
			if m.Unreadable != nil {
				m.Text = m.Unreadable.Text
			}
			notes = append(notes, m.From.Name+": "+strings.Join(strings.Fields(m.Text), " "))
		}
		rows[i].Note = strings.Join(slices.DeleteFunc(notes, func(s string) bool { return s == "" }), " · ")
	}
}
