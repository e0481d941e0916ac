package market

import (
	"cmp"
	"context"
	"slices"

	"coop/node/service/market"
	"coop/ui/api"
	"coop/ui/api/marketapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// importPage is the preview of a listing import.
type importPage struct {
	Upload shared.PriceListUpload
	Plan   *marketapi.ImportResponse // what the import would do, or nil if the file has errors
	Stale  bool                      // whether the user pressed Import after changing a choice
}

// Changes returns the changes that the preview lists, large ones first.
func (p importPage) Changes() []market.ImportChange {
	all := market.LargeChangesFirst(p.Plan.Changes)
	return all[:min(len(all), api.MaxPageSize)]
}

// MoreChanges returns the number of changes that the preview leaves out.
func (p importPage) MoreChanges() int { return max(0, len(p.Plan.Changes)-api.MaxPageSize) }

// Missing returns the first titles of the listings that the file no longer has.
func (p importPage) Missing() []string { return p.Plan.Gone[:min(len(p.Plan.Gone), api.MaxPageSize)] }

// Warnings returns the first notes about reused codes and duplicate rows.
func (p importPage) Warnings() []*api.Localized {
	all := slices.Concat(p.Plan.Reused, p.Plan.Twice)
	return all[:min(len(all), shared.MaxPreviewRows)]
}

func showImport(_ *api.Presenter, r *kit.Request) (kit.Page, error) {
	if p, ok := r.Result.(importPage); ok {
		r.Reviewing = true
		return kit.Page{Template: "offers-import-preview", Title: "Review price list", Data: p, Style: "upload"}, nil
	}
	return kit.Page{Template: "offers-import", Title: "Import a price list", Style: "upload"}, nil
}

// importOf returns the command that imports an uploaded price list with the posted choices.
func importOf(r *kit.Request, u shared.PriceListUpload) market.ImportListings {
	o := u.Options
	return market.ImportListings{
		File: u.File, Unit: o.Unit, Decimals: o.Decimals, List: o.List, Encoding: o.Encoding, Sheet: o.Sheet,
		HeaderRow: o.HeaderRow, Roles: o.Roles,
		CloseGone: r.Typed("close") != "", TrustCodes: r.Typed("trust") != "",
	}
}

func previewImport(r *kit.Request) (string, error) {
	u, err := priceList(r)
	if err != nil {
		return "", err
	}
	return kit.ShowAgain, planImport(r, importPage{Upload: u})
}

// planImport adds to p what the import would do, and makes it the page to show.
func planImport(r *kit.Request, p importPage) error {
	r.Result = p
	if p.Upload.List.Err() != nil {
		return nil
	}
	q := marketapi.ImportRequest{ImportListings: importOf(r, p.Upload), Look: true}
	plan, err := kit.Call(r, marketapi.ImportRoute, q)
	if err == nil {
		p.Plan = &plan
		r.Result = p
	}
	return err
}

func importListings(r *kit.Request) (string, error) {
	u, err := priceList(r)
	if err != nil {
		return "", err
	}
	if !u.Reviewed || r.Typed("trust") != r.Typed("shown-trust") {
		return kit.ShowAgain, planImport(r, importPage{Upload: u, Stale: true})
	}
	q := marketapi.ImportRequest{ImportListings: importOf(r, u)}
	out, err := api.Call(context.WithoutCancel(r.IdempotentContext()), r.Backend.Client, marketapi.ImportRoute, q)
	if err != nil {
		return "", cmp.Or(planImport(r, importPage{Upload: u}), err)
	}
	r.Signed = true
	closed := 0
	if q.CloseGone {
		closed = len(out.Gone)
	}
	r.SetConfirmation(r.Say("Price list imported: {0} new, {1} changed, {2} closed.", len(out.New), len(out.Changed),
		closed))
	if u.List.Rows != nil && u.List.Rows[0].List == "" {
		return "/offers?which=mine", nil
	}
	return "/offers?view=lists", nil
}
