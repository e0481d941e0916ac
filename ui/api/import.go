package api

import (
	"context"
	"strings"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
)

type (
	// ImportQ creates and updates listings from a price list.
	ImportQ struct {
		wish.Import
		Look bool `json:"look,omitempty"` // only preview the result
	}

	// ImportA reports what an import did or would do.
	ImportA struct {
		IDs       []record.ID    `json:"ids,omitempty"`     // the records that it created
		New       []string       `json:"new"`               // titles of new listings
		Changed   []string       `json:"changed"`           // titles of changed listings
		Gone      []string       `json:"gone"`              // titles of listings that are no longer in their price list
		Same      int            `json:"same"`              // number of unchanged listings
		Units     map[string]int `json:"units"`             // number of prices in each unit
		Foreign   []string       `json:"foreign,omitempty"` // units that the co-op does not use
		Encoding  string         `json:"encoding"`
		Separator string         `json:"separator"`
		// the decimal mark: point, comma, or unknown if the file has none
		Decimals string   `json:"decimals"`
		Shown    string   `json:"shown,omitempty"`  // the evidence for that decimal mark
		Unused   []string `json:"unused,omitempty"` // columns that were ignored
		Twice    []*Said  `json:"twice,omitempty"`  // rows that name the same product as another
		Sums     []*Said  `json:"sums,omitempty"`   // rows that were skipped because they are totals
		First    []string `json:"first"`            // the first rows, as they were read
		ShutOut  *Said    `json:"shut_out,omitempty"`
	}
)

// plannedImport is an import command that keeps its report.
type plannedImport struct {
	wish.Import
	out wish.Imported
}

func (p *plannedImport) Statements(a *wish.Author) (all []wish.Statement, err error) {
	all, p.out, err = p.Plan(a)
	return all, err
}

// importListings imports a price list or previews the import.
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
