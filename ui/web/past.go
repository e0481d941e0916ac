package web

import (
	"slices"

	"coop/crdt/reason"
	"coop/node/carry"
	"coop/node/past"
	"coop/ui/api"
)

// pastPath is the page with the histories of other co-ops.
const pastPath = "/computer/past"

// pastD is one of them, as far as it fits a page.
type pastD struct {
	api.PastA
	More int // rows that are left out
}

// pastsPage lists the imported histories, and what a succession has not carried over yet.
type pastsPage struct {
	Coops   []past.Label
	Waiting []carry.Item
}

func pasts(_ *api.View, r *visit) (shown, error) {
	if d, ok := r.made.(pastD); ok {
		return shown{file: "past", title: "The history of {0}", of: d.Books.Name, data: d}, nil
	}
	shelf := r.inside.node.Past
	waiting, err := carry.Remaining(shelf)
	return shown{file: "pasts", title: "The history of other co-ops", data: pastsPage{shelf.All(), waiting}}, err
}

// readPast is an act because checking every signature takes too long for the node's loop, in which pages are made.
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
	v.made = pastD{p, more}
	return again, nil
}

// fitPage cuts a list, and returns how many rows it left out.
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
