package web

import (
	"slices"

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

// pastsPage lists the imported histories, and what a succession has not carried over yet.
type pastsPage struct {
	Coops   []past.Label
	Waiting []carry.Item
}

func showImportedHistory(_ *api.View, r *visit) (shown, error) {
	if d, ok := r.made.(pastPage); ok {
		return shown{file: "past", title: "History of {0}", of: d.Books.Name, data: d}, nil
	}
	shelf := r.inside.node.Past
	waiting, err := carry.Remaining(shelf)
	return shown{file: "pasts", title: "Imported history", data: pastsPage{shelf.All(), waiting}}, err
}

// readPast verifies and loads an imported history. It is an action because pages are built in the node's event loop,
// and checking every signature would block that for too long.
func readPast(v *visit) (string, error) {
	p, err := api.Ask(v.Context(), v.inside.client, api.PastR, api.IDQ{ID: v.typed("id")})
	if err != nil {
		return "", err
	}
	p.Books.Payments = slices.DeleteFunc(p.Books.Payments, func(p api.Payment) bool {
		return p.Asked || p.Status != "accepted"
	})
	slices.Reverse(p.Books.Payments)
	more := fitPage(&p.Books.Payments) + fitPage(&p.Proposals) + fitPage(&p.Listings) + fitPage(&p.Drafts)
	v.made = pastPage{p, more}
	return again, nil
}

// fitPage truncates rows to the size of a page and returns the number of rows removed.
func fitPage[T any](rows *[]T) int {
	more := max(0, len(*rows)-api.PageMost)
	*rows = (*rows)[:len(*rows)-more]
	return more
}

func importPast(v *visit) (string, error) {
	for file := range v.files.all {
		_, err := api.Send(v.Context(), v.inside.client, api.ImportPastR, api.Nothing{}, file)
		return "", err
	}
	return "", reason.New("evidence/none")
}

func removePast(v *visit) (string, error) {
	_, err := api.Ask(v.Context(), v.inside.client, api.RemovePastR, api.IDQ{ID: v.typed("id")})
	return "", err
}
