package web

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/node/carry"
	"coop/node/past"
	"coop/ui/api"
)

// pastPath is the page for imported history.
const pastPath = "/computer/past"

// pastPage is one imported history, cut to the size of a page.
type pastPage struct {
	api.PastA
	More int // the number of rows left out
}

// pastCell is one filled cell of an imported history's table.
type pastCell struct {
	api.Column
	Text string    // for a keyword, the key of its translations
	Time time.Time // set if the column holds times
}

// Cells returns the filled cells of a table's row.
func (pastPage) Cells(table api.PastTable, row []string) (all []pastCell) {
	for i, column := range table.Columns {
		c := pastCell{Column: column, Text: row[i]}
		switch c.Kind {
		case api.ColumnKeyword:
			c.Text = api.KeywordTitle(c.Text)
		case api.ColumnTime:
			c.Time, _ = time.Parse(time.RFC3339, c.Text) // it stays zero after the year 9999
		}
		if c.Text != "" {
			all = append(all, c)
		}
	}
	return all
}

// pastsPage lists the imported histories, and what a succession has not carried over yet.
type pastsPage struct {
	Coops   []past.Label
	Waiting []carry.Item
}

func showImportedHistory(_ *api.View, r *visit) (pageResult, error) {
	if d, ok := r.result.(pastPage); ok {
		return pageResult{file: "past", title: "History of {0}", titleArg: d.Books.Name, data: d}, nil
	}
	shelf := r.backend.node.Past
	waiting, err := carry.Remaining(shelf)
	return pageResult{file: "pasts", title: "Imported history", data: pastsPage{shelf.All(), waiting}}, err
}

// readPast verifies and loads an imported history. It is an action because pages are built in the node's event loop,
// and checking every signature would block that for too long.
func readPast(v *visit) (string, error) {
	p, err := ask(v, api.PastR, api.IDQ{ID: v.typed("id")})
	if err != nil {
		return "", err
	}
	p.Books.Payments = slices.DeleteFunc(p.Books.Payments, func(p api.Payment) bool {
		return p.Asked || p.Status != "accepted"
	})
	slices.Reverse(p.Books.Payments)
	more := fitPage(&p.Books.Payments) + fitPage(&p.Proposals) + fitPage(&p.Listings) + fitPage(&p.Drafts)
	for i := range p.Tables {
		more += fitPage(&p.Tables[i].Rows)
	}
	v.result = pastPage{p, more}
	return showAgain, nil
}

// fitPage truncates rows to the size of a page and returns the number of rows removed.
func fitPage[T any](rows *[]T) int {
	more := max(0, len(*rows)-api.PageMost)
	*rows = (*rows)[:len(*rows)-more]
	return more
}

func importPast(v *visit) (string, error) {
	for file := range v.files.all {
		_, err := api.Send(v.Context(), v.backend.client, api.ImportPastR, api.Nothing{}, file)
		return "", err
	}
	return "", reason.New("evidence/none")
}

func removePast(v *visit) (string, error) {
	_, err := ask(v, api.RemovePastR, api.IDQ{ID: v.typed("id")})
	return "", err
}
