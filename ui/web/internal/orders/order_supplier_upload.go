package orders

import (
	"cmp"
	"compress/flate"
	"encoding/base64"
	"fmt"
	"io"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/node/format/pricelist"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// compressedMark begins a carried file that is compressed. A wholesaler's list would not fit a form otherwise.
const compressedMark = "z."

// listingFields are the meanings of a column that only listings need.
var listingFields = []string{"kind", "text", "tags", "quantity", "place", "expires", "list", "variant_2", "variant_3"}

// catalogueUpload is a supplier's price list with all choices about it, as the preview's form shows them.
type catalogueUpload struct {
	shared.PriceListUpload
	Supplier string
	Keep     bool
	Pricing  pricelist.Pricing
	TaxCodes []string

	carried string
}

// postedCatalogue returns the import that the form describes.
func postedCatalogue(r *kit.Request) (cmd orders.ImportCatalogue, err error) {
	carried, compressed := strings.CutPrefix(r.PostForm.Get(kit.TableField), compressedMark)
	file := base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(carried))
	if compressed {
		file = flate.NewReader(file)
	}
	if cmd.File, err = shared.UploadedTable(r, pricelist.MaxCatalogueBytes); err != nil {
		return cmd, err
	}
	if len(cmd.File) == 0 {
		cmd.File, err = io.ReadAll(io.LimitReader(file, pricelist.MaxCatalogueBytes+1))
	}
	if err != nil {
		return cmd, reason.New("request/unreadable", err)
	} else if len(cmd.File) == 0 {
		return cmd, reason.New("table/empty")
	}
	cmd.Supplier, cmd.Keep = r.Typed("supplier"), r.Typed("keep") != ""
	for _, f := range r.FilledFields("same:") {
		if f.Value == "yes" {
			cmd.Same = append(cmd.Same, f.Name)
		}
	}
	cmd.SkipOrders = slices.DeleteFunc(slices.Clone(r.PostForm["listed-order"]),
		func(id string) bool { return slices.Contains(r.PostForm["update-order"], id) })
	cmd.Options = pricelist.Options{Encoding: r.Typed("encoding"), Sheet: r.Typed("sheet"),
		Decimals: r.Typed("decimals"), Unit: r.Typed("unit")}
	// A preview's form already has the remembered choices, and the user may have cleared some.
	cmd.Pricing = pricelist.Pricing{Basis: r.Typed("basis"), Prices: r.Typed("prices"), TaxRate: r.Typed("tax_rate"),
		HiddenRows: r.Typed("hidden_rows") != "", Forget: r.Typed("shown") != "", TaxCodes: map[string]string{}}
	for _, f := range r.FilledFields("rate:") {
		cmd.TaxCodes[f.Name] = f.Value
	}
	if cmd.Sheet == r.Typed("shown-sheet") { // another sheet has another header, and another header other columns
		cmd.HeaderRow, err = r.OptionalNumber("header")
		if r.Typed("header") == r.Typed("shown-header") {
			cmd.Roles = r.PostForm["role"]
		}
	}
	return cmd, cmp.Or(err, r.ReadView(func(pr *api.Presenter) error {
		known, _ := orders.FindSupplierIn(pr.State, cmd.Supplier)
		cmd.Unit = cmp.Or(cmd.Unit, known.Unit, shared.LikeliestCurrency(view.Units(pr.State)))
		return nil
	}))
}

// reviewCatalogue previews an import. The upload is nil if the file cannot be read, or needs its encoding named.
func reviewCatalogue(
	pr *api.Presenter, cmd orders.ImportCatalogue,
) (ordersapi.StockedResponse, *catalogueUpload, error) {
	out, plan, err := ordersapi.ReviewCatalogue(pr, cmd)
	if reason.Is(err, "supplier/tax-rate") { // show the form, so that the rate can be corrected
		valid := cmd
		valid.TaxRate, valid.TaxCodes = "", nil
		_, plan, _ = ordersapi.ReviewCatalogue(pr, valid)
		plan.File.Pricing = cmd.Pricing
	}
	f := plan.File
	if f.Format == "" || (f.Format == pricelist.BNN && f.Bad != nil) {
		if f.Bad != nil {
			err = f.Bad[0].Why
		}
		return out, nil, err
	}
	u := &catalogueUpload{Supplier: cmd.Supplier, Keep: cmd.Keep, Pricing: f.Pricing, TaxCodes: f.TaxCodes,
		carried: carryCatalogue(cmd.File),
	}
	u.List, u.Units = f.List, view.Units(pr.State)
	u.SetOptions(f.Options)
	u.Fields = slices.DeleteFunc(slices.Clone(u.Fields), func(field string) bool {
		chosen := func(c listing.Column) bool { return c.Field == field }
		return slices.Contains(listingFields, field) && !slices.ContainsFunc(f.List.Columns, chosen)
	})
	if len(u.carried) > kit.MaxFormBytes-1<<16 {
		return out, nil, reason.New("table/large", kit.MaxFormBytes>>20*3/4-1)
	}
	return out, u, err
}

func carryCatalogue(file []byte) string { return compressedMark + kit.PackFile(file) }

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
