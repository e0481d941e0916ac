package api

import (
	"context"
	"strings"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
)

type (
	// ImportQ asks for listings to be made of a file.
	ImportQ struct {
		wish.Import
		Look bool `json:"look,omitempty"` // say what would be done, and do nothing
	}

	// ImportA answers what an import did, or would do.
	ImportA struct {
		IDs       []record.ID    `json:"ids,omitempty"` // of what was made, changed and closed
		New       []string       `json:"new"`           // titles
		Changed   []string       `json:"changed"`
		Gone      []string       `json:"gone"`              // of the lists in the file, and in it no more
		Same      int            `json:"same"`              // as they were
		Units     map[string]int `json:"units"`             // how many prices are in which unit
		Foreign   []string       `json:"foreign,omitempty"` // units that the co-op does not count in
		Encoding  string         `json:"encoding"`
		Separator string         `json:"separator"`
		Decimals  string         `json:"decimals"`        // point, comma, or unknown where the file has none
		Shown     string         `json:"shown,omitempty"` // where it shows that
		Unused    []string       `json:"unused,omitempty"`
		Twice     []*Said        `json:"twice,omitempty"` // rows that name what another names
		Sums      []*Said        `json:"sums,omitempty"`  // rows that were left out, since they add up others
		First     []string       `json:"first"`           // rows, as they were read
		ShutOut   *Said          `json:"shut_out,omitempty"`
	}
)

// planned is an import that keeps what it comes to.
type plannedImport struct {
	wish.Import
	out wish.Imported
}

func (p *plannedImport) Statements(a *wish.Author) (all []wish.Statement, err error) {
	all, p.out, err = p.Plan(a)
	return all, err
}

// importListings makes listings of a file, or says what that would do.
func (s *Server) importListings(ctx context.Context, q ImportQ) (out ImportA, err error) {
	p := &plannedImport{Import: q.Import}
	if !q.Look {
		_, err = s.node.Do(ctx, p, func(d *desk.Desk, ids []record.ID, refused error) {
			if refused == nil {
				out = s.viewOf(d).importResult(p.out, ids)
			}
		})
		return out, err
	}
	if err = s.node.Try(ctx, p); err == nil {
		err = s.node.Read(ctx, func(d *desk.Desk) { out = s.viewOf(d).importResult(p.out, nil) })
	}
	return out, err
}

func (v *View) importResult(i wish.Imported, ids []record.ID) ImportA {
	out := ImportA{
		IDs: ids, New: list(i.New), Changed: list(i.Changed), Same: len(i.Same), Gone: list(i.Gone), First: []string{},
		Units: i.Units, Foreign: i.Foreign, Encoding: i.Table.Encoding, Separator: i.Table.Separator,
		Decimals: i.Table.Marks.String(), Shown: v.speaker.Text(i.Table.Shown), Unused: i.Table.Unused,
		ShutOut: v.say(v.ShutOut),
	}
	for _, sum := range i.Table.Sums {
		out.Sums = append(out.Sums, v.say(sum))
	}
	for _, t := range i.Twice {
		out.Twice = append(out.Twice, v.say(t))
	}
	for _, row := range i.Table.Rows[:min(len(i.Table.Rows), 3)] {
		out.First = append(out.First, strings.TrimSuffix(row.Title+": "+row.Price, ": "))
	}
	return out
}
