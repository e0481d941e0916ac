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
func priceList(v *kit.Request) (u shared.PriceListUpload, err error) {
	if u.File, _, err = shared.CarryTable(v); err != nil {
		return u, err
	}
	if err := v.ReadView(func(pr *api.Presenter) error { u.Units = view.Units(pr.State); return nil }); err != nil {
		return u, err
	}
	o := pricelist.Options{
		Encoding: v.Typed("encoding"), Sheet: v.Typed("sheet"), Decimals: v.Typed("decimals"), List: v.Typed("list"),
		Unit: cmp.Or(v.Typed("unit"), shared.LikeliestCurrency(u.Units)),
	}
	if o.Sheet == v.Typed("shown-sheet") { // another sheet has another header, and another header other columns
		if o.HeaderRow, err = v.OptionalNumber("header"); err != nil {
			return u, err
		}
		if v.Typed("header") == v.Typed("shown-header") {
			o.Roles = v.PostForm["role"]
		}
	}
	if u.List, err = pricelist.Read(u.File, u.Units, o); err != nil {
		return u, err
	}
	if u.List.Format == "" {
		return u, u.List.Bad[0].Why
	}
	u.SetOptions(o)
	u.Reviewed = v.Typed("shown") == u.Choices() && u.List.Check() == nil
	return u, nil
}
