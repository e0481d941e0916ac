package computer

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/node/archive"
	"coop/node/successor"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
)

// pastPath is the page for imported history.
const pastPath = "/computer/past"

// pastPage is one imported history, cut to the size of a page.
type pastPage struct {
	allapi.PastResponse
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
	Coops   []archive.Label
	Waiting []successor.Item
}

func showImportedHistory(_ *api.Presenter, r *kit.Request) (kit.Page, error) {
	if d, ok := r.Result.(pastPage); ok {
		return kit.Page{Template: "past", Title: "History of {0}", TitleArg: d.Books.Name, Data: d}, nil
	}
	shelf := r.Backend.Node.Archive
	waiting, err := successor.Remaining(shelf)
	return kit.Page{Template: "pasts", Title: "Imported history", Data: pastsPage{shelf.All(), waiting}}, err
}

// readPast verifies and loads an imported history. It is an action because pages are built in the node's event loop,
// and checking every signature would block that for too long.
func readPast(r *kit.Request) (string, error) {
	p, err := kit.Call(r, allapi.PastRoute, api.IDRequest{ID: r.Typed("id")})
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
	r.Result = pastPage{p, more}
	return kit.ShowAgain, nil
}

// fitPage truncates rows to the size of a page and returns the number of rows removed.
func fitPage[T any](rows *[]T) int {
	more := max(0, len(*rows)-api.MaxPageSize)
	*rows = (*rows)[:len(*rows)-more]
	return more
}

func importPast(r *kit.Request) (string, error) {
	for file := range r.Files.All {
		_, err := api.Send(r.Context(), r.Backend.Client, allapi.ImportPastRoute, api.Nothing{}, file)
		return "", err
	}
	return "", reason.New("evidence/none")
}

func removePast(r *kit.Request) (string, error) {
	_, err := kit.Call(r, allapi.RemovePastRoute, api.IDRequest{ID: r.Typed("id")})
	return "", err
}
