package market

import (
	"cmp"

	"coop/node/format/pricelist"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// priceList reads the price list of the posted form. It returns an error if there is nothing to preview.
func priceList(r *kit.Request) (u shared.PriceListUpload, err error) {
	if u.File, _, err = shared.CarryTable(r); err != nil {
		return u, err
	}
	if err := r.ReadView(func(pr *api.Presenter) error { u.Units = view.Units(pr.State); return nil }); err != nil {
		return u, err
	}
	o := pricelist.Options{
		Encoding: r.Typed("encoding"), Sheet: r.Typed("sheet"), Decimals: r.Typed("decimals"), List: r.Typed("list"),
		Unit: cmp.Or(r.Typed("unit"), shared.LikeliestCurrency(u.Units)),
	}
	if o.Sheet == r.Typed("shown-sheet") { // another sheet has another header, and another header other columns
		if o.HeaderRow, err = r.OptionalNumber("header"); err != nil {
			return u, err
		}
		if r.Typed("header") == r.Typed("shown-header") {
			o.Roles = r.PostForm["role"]
		}
	}
	if u.List, err = pricelist.Read(u.File, u.Units, o); err != nil {
		return u, err
	}
	if u.List.Format == "" {
		return u, u.List.Bad[0].Why
	}
	u.SetOptions(o)
	u.Reviewed = r.Typed("shown") == u.Choices() && u.List.Check() == nil
	return u, nil
}
