package web

import (
	"cmp"
	"compress/flate"
	"encoding/base64"
	"fmt"
	"io"
	"strings"

	"coop/crdt/reason"
	"coop/node/desk"
	"coop/node/pricelist"
	"coop/node/wish"
	"coop/ui/api"
)

// compressedMark begins a carried file that is compressed. A wholesaler's list would not fit a form otherwise.
const compressedMark = "z."

// catalogueUpload is a supplier's price list with all choices about it, as the preview's form shows them.
type catalogueUpload struct {
	priceListUpload
	Supplier string
	Keep     bool
	Pricing  pricelist.Pricing
	TaxCodes []string

	carried string
}

// postedCatalogue returns the import that the form describes.
func (v *visit) postedCatalogue() (w wish.ImportCatalogue, err error) {
	carried, compressed := strings.CutPrefix(v.PostForm.Get(tableField), compressedMark)
	file := base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(carried))
	if compressed {
		file = flate.NewReader(file)
	}
	w.File, err = io.ReadAll(io.LimitReader(file, pricelist.MaxCatalogueBytes+1))
	for part := range v.files.all { // a part can be read only within the loop
		w.File, err = io.ReadAll(io.LimitReader(part, pricelist.MaxCatalogueBytes+1))
		break
	}
	if err != nil {
		return w, reason.New("request/unreadable", err)
	} else if len(w.File) == 0 {
		return w, reason.New("table/empty")
	}
	w.Supplier, w.Keep = v.typed("supplier"), v.typed("keep") != ""
	w.Options = pricelist.Options{Encoding: v.typed("encoding"), Sheet: v.typed("sheet"),
		Decimals: v.typed("decimals"), Unit: v.typed("unit")}
	// A preview's form already has the remembered choices, and the user may have cleared some.
	w.Pricing = pricelist.Pricing{Basis: v.typed("basis"), Prices: v.typed("prices"), TaxRate: v.typed("tax_rate"),
		HiddenRows: v.typed("hidden_rows") != "", Forget: v.typed("shown") != "", TaxCodes: map[string]string{}}
	for _, f := range v.filledFields("rate:") {
		w.TaxCodes[f.Name] = f.Value
	}
	if w.Sheet == v.typed("shown-sheet") { // another sheet has another header, and another header other columns
		if w.HeaderRow, err = v.optionalNumber("header"); v.typed("header") == v.typed("shown-header") {
			w.Roles = v.PostForm["role"]
		}
	}
	return w, cmp.Or(err, v.readView(func(view *api.View) error {
		known, _ := desk.FindSupplier(view.State, w.Supplier)
		w.Unit = cmp.Or(w.Unit, known.Unit, likeliestCurrency(desk.Units(view.State)))
		return nil
	}))
}

// reviewCatalogue previews an import. The upload is nil if no choice can make the file readable.
func reviewCatalogue(v *api.View, w wish.ImportCatalogue) (api.StockedA, *catalogueUpload, error) {
	out, plan, err := v.ReviewCatalogue(w)
	if reason.Is(err, "supplier/tax-rate") { // show the form, so that the rate can be corrected
		valid := w
		valid.TaxRate, valid.TaxCodes = "", nil
		_, plan, _ = v.ReviewCatalogue(valid)
		plan.File.Pricing = w.Pricing
	}
	f := plan.File
	if f.Format == "" && (w.Encoding == "" || f.Bad == nil) || f.Format == pricelist.BNN && f.Bad != nil {
		if f.Bad != nil {
			err = f.Bad[0].Why
		}
		return out, nil, err
	}
	u := &catalogueUpload{Supplier: w.Supplier, Keep: w.Keep, Pricing: f.Pricing, TaxCodes: f.TaxCodes,
		carried: compressedMark + packFile(w.File),
	}
	u.List, u.Units = f.List, desk.Units(v.State)
	u.setOptions(f.Options)
	if len(u.carried) > maxFormBytes-1<<16 {
		return out, nil, reason.New("table/large", maxFormBytes>>20*3/4-1)
	}
	return out, u, err
}

// Carried returns the file as the value of a hidden field.
func (u catalogueUpload) Carried() string { return u.carried }

// Choices returns a text that changes with every choice of the user.
func (u catalogueUpload) Choices() string {
	p := u.Pricing
	all := []any{u.Options, u.Supplier, u.Keep, p.Basis, p.Prices, p.TaxRate, p.HiddenRows}
	for _, code := range u.TaxCodes {
		all = append(all, p.TaxCodes[code])
	}
	return fmt.Sprintf("%+q", fmt.Sprintln(all...))
}

// Skipped returns nothing, because the preview lists the skipped rows above the form.
func (catalogueUpload) Skipped() []*reason.Reason { return nil }

// IsBNN reports whether the file has no columns to choose.
func (u catalogueUpload) IsBNN() bool { return u.List.Format == pricelist.BNN }
