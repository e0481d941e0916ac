package api

import (
	"context"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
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

		Sheet   string              `json:"sheet,omitempty"`   // the sheet of a workbook that was read
		Columns []listing.Column    `json:"columns,omitempty"` // how each column was read
		Changes []wish.ImportChange `json:"changes,omitempty"` // old and new values of the changed listings
		Notes   []*Said             `json:"notes,omitempty"`   // other rows that were skipped, and untrusted codes
		Reused  []*Said             `json:"reused,omitempty"`  // codes that now name a different product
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
				out = describeImport(s.viewOf(d), p.out, ids)
			}
		})
		return out, err
	}
	if err = s.node.Try(ctx, p); err == nil {
		err = s.node.Read(ctx, func(d *desk.Desk) { out = describeImport(s.viewOf(d), p.out, nil) })
	}
	return out, err
}

func describeImport(v *View, i wish.Imported, ids []record.ID) ImportA {
	out := ImportA{
		IDs: ids, New: nonNil(i.New), Changed: nonNil(i.Changed), Same: len(i.Same), Gone: nonNil(i.Gone),
		First: []string{},
		Units: i.Units, Foreign: i.Foreign, Encoding: i.Table.Encoding, Separator: i.Table.Separator,
		Decimals: i.Table.Marks.String(), Shown: v.speaker.Text(i.Table.Shown), Unused: i.Table.Unused,
		ShutOut: v.localize(v.ShutOut), Sheet: i.Sheet, Columns: i.Table.Columns, Changes: i.Changes,
	}
	out.Sums, out.Twice = appendEach(nil, i.Table.Sums, v.localize), appendEach(nil, i.Twice, v.localize)
	out.Notes, out.Reused = appendEach(nil, i.Table.Notes, v.localize), appendEach(nil, i.Reused, v.localize)
	for _, row := range i.Table.Rows[:min(len(i.Table.Rows), 3)] {
		out.First = append(out.First, strings.TrimSuffix(row.Title+": "+row.Price, ": "))
	}
	return out
}
