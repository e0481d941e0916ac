package web

import (
	"cmp"
	"context"
	"slices"

	"coop/node/wish"
	"coop/ui/api"
)

// importPage is the preview of a listing import.
type importPage struct {
	Upload priceListUpload
	Plan   *api.ImportA // what the import would do, or nil if the file has errors
	Stale  bool         // whether the user pressed Import after changing a choice
}

// Changes returns the changes that the preview lists, large ones first.
func (p importPage) Changes() []wish.ImportChange {
	all := wish.LargeChangesFirst(p.Plan.Changes)
	return all[:min(len(all), api.PageMost)]
}

// MoreChanges returns the number of changes that the preview leaves out.
func (p importPage) MoreChanges() int { return max(0, len(p.Plan.Changes)-api.PageMost) }

// Missing returns the first titles of the listings that the file no longer has.
func (p importPage) Missing() []string { return p.Plan.Gone[:min(len(p.Plan.Gone), api.PageMost)] }

// Warnings returns the first notes about reused codes and duplicate rows.
func (p importPage) Warnings() []*api.Said {
	all := slices.Concat(p.Plan.Reused, p.Plan.Twice)
	return all[:min(len(all), maxPreviewRows)]
}

func showImport(_ *api.View, v *visit) (pageResult, error) {
	if p, ok := v.result.(importPage); ok {
		v.reviewing = true
		return pageResult{file: "offers-import-preview", title: "Review price list", data: p, style: "upload"}, nil
	}
	return pageResult{file: "offers-import", title: "Import a price list", style: "upload"}, nil
}

// importOf returns the command that imports an uploaded price list with the posted choices.
func importOf(v *visit, u priceListUpload) wish.Import {
	o := u.Options
	return wish.Import{
		File: u.File, Unit: o.Unit, Decimals: o.Decimals, List: o.List, Encoding: o.Encoding, Sheet: o.Sheet,
		HeaderRow: o.HeaderRow, Roles: o.Roles,
		CloseGone: v.typed("close") != "", TrustCodes: v.typed("trust") != "",
	}
}

func previewImport(v *visit) (string, error) {
	u, err := v.priceList()
	if err != nil {
		return "", err
	}
	return showAgain, v.planImport(importPage{Upload: u})
}

// planImport adds to p what the import would do, and makes it the page to show.
func (v *visit) planImport(p importPage) error {
	v.result = p
	if p.Upload.List.Err() != nil {
		return nil
	}
	q := api.ImportQ{Import: importOf(v, p.Upload), Look: true}
	plan, err := ask(v, api.ImportR, q)
	if err == nil {
		p.Plan = &plan
		v.result = p
	}
	return err
}

func importListings(v *visit) (string, error) {
	u, err := v.priceList()
	if err != nil {
		return "", err
	}
	if !u.Reviewed || v.typed("trust") != v.typed("shown-trust") {
		return showAgain, v.planImport(importPage{Upload: u, Stale: true})
	}
	q := api.ImportQ{Import: importOf(v, u)}
	out, err := api.Ask(context.WithoutCancel(v.idempotentContext()), v.backend.client, api.ImportR, q)
	if err != nil {
		return "", cmp.Or(v.planImport(importPage{Upload: u}), err)
	}
	v.signed = true
	closed := 0
	if q.CloseGone {
		closed = len(out.Gone)
	}
	v.setConfirmation(v.say("Price list imported: {0} new, {1} changed, {2} closed.", len(out.New), len(out.Changed),
		closed))
	if u.List.Rows != nil && u.List.Rows[0].List == "" {
		return "/offers?which=mine", nil
	}
	return "/offers?view=lists", nil
}
