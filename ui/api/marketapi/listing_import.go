package marketapi

import (
	"context"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/command"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// ImportRequest creates and updates listings from a price list.
	ImportRequest struct {
		market.ImportListings
		Look bool `json:"look,omitempty"` // only preview the result
	}

	// ImportResponse reports what an import did or would do.
	ImportResponse struct {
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
		Decimals string           `json:"decimals"`
		Shown    string           `json:"shown,omitempty"`  // the evidence for that decimal mark
		Unused   []string         `json:"unused,omitempty"` // columns that were ignored
		Twice    []*api.Localized `json:"twice,omitempty"`  // rows that name the same product as another
		Sums     []*api.Localized `json:"sums,omitempty"`   // rows that were skipped because they are totals
		First    []string         `json:"first"`            // the first rows, as they were read
		ShutOut  *api.Localized   `json:"shut_out,omitempty"`

		Sheet   string                `json:"sheet,omitempty"`   // the sheet of a workbook that was read
		Columns []listing.Column      `json:"columns,omitempty"` // how each column was read
		Changes []market.ImportChange `json:"changes,omitempty"` // old and new values of the changed listings
		Notes   []*api.Localized      `json:"notes,omitempty"`   // other rows that were skipped, and untrusted codes
		Reused  []*api.Localized      `json:"reused,omitempty"`  // codes that now name a different product
	}
)

// plannedImport is an import command that keeps its report.
type plannedImport struct {
	market.ImportListings
	out market.ImportSummary
}

func (p *plannedImport) Records(a *command.Author) (all []command.Unsigned, err error) {
	all, p.out, err = p.Plan(a)
	return all, err
}

// importListings imports a price list or previews the import.
func importListings(ctx context.Context, s *api.Server, q ImportRequest) (out ImportResponse, err error) {
	p := &plannedImport{ImportListings: q.ImportListings}
	if !q.Look {
		_, err = s.Node.Do(ctx, p, func(v *view.View, ids []record.ID, refused error) {
			if refused == nil {
				out = describeImport(s.PresenterOf(v), p.out, ids)
			}
		})
		return out, err
	}
	if err = s.Node.Try(ctx, p); err == nil {
		err = s.Node.Read(ctx, func(v *view.View) { out = describeImport(s.PresenterOf(v), p.out, nil) })
	}
	return out, err
}

func describeImport(pr *api.Presenter, i market.ImportSummary, ids []record.ID) ImportResponse {
	out := ImportResponse{
		IDs: ids, New: api.NonNil(i.New), Changed: api.NonNil(i.Changed), Same: len(i.Same), Gone: api.NonNil(i.Gone),
		First: []string{},
		Units: i.Units, Foreign: i.Foreign, Encoding: i.Table.Encoding, Separator: i.Table.Separator,
		Decimals: i.Table.Marks.String(), Shown: pr.Speaker.Text(i.Table.Shown), Unused: i.Table.Unused,
		ShutOut: pr.Localize(pr.ShutOut), Sheet: i.Sheet, Columns: i.Table.Columns, Changes: i.Changes,
	}
	out.Sums, out.Twice = api.AppendEach(nil, i.Table.Sums, pr.Localize), api.AppendEach(nil, i.Twice, pr.Localize)
	out.Notes, out.Reused = api.AppendEach(nil, i.Table.Notes, pr.Localize), api.AppendEach(nil, i.Reused, pr.Localize)
	for _, row := range i.Table.Rows[:min(len(i.Table.Rows), 3)] {
		out.First = append(out.First, strings.TrimSuffix(row.Title+": "+row.Price, ": "))
	}
	return out
}
