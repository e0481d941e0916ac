package web

import (
	"cmp"

	"coop/crdt/order"
	"coop/node/wish"
	"coop/ui/api"
)

// catalogueImportPage uploads a supplier's price list, and then previews what it changes.
type catalogueImportPage struct {
	Supplier string
	Upload   *priceListUpload // nil before a file is uploaded
	Plan     *api.StockedA    // nil while the file has errors
}

func catalogueImport(v *api.View, r *visit) (out shown, err error) {
	if err := order.CheckBuyer(v.State.People, v.Me); err != nil {
		return out, err
	}
	d := catalogueImportPage{Supplier: cmp.Or(r.typed("supplier"), r.URL.Query().Get("supplier"))}
	if u, ok := r.made.(priceListUpload); ok {
		d.Upload = &u
	}
	if d.Upload != nil && d.Upload.List.Check() == nil {
		if plan, err := v.PreviewCatalogue(catalogueOf(r, *d.Upload)); err != nil {
			r.err = cmp.Or(r.err, r.wrong(v.Error(err)))
		} else {
			d.Plan = &plan
		}
	}
	return shown{file: "supplier-import", title: "Import a catalogue", data: d, style: "upload"}, nil
}

func catalogueOf(v *visit, u priceListUpload) wish.ImportCatalogue {
	return wish.ImportCatalogue{SupplierFile: wish.SupplierFile{File: u.File, Supplier: v.typed("supplier"),
		Options: u.Options}, Keep: v.typed("keep") != ""}
}

func previewCatalogue(v *visit) (string, error) {
	u, err := v.priceList()
	if err == nil {
		v.made = u
	}
	return again, err
}

// importCatalogue imports the file if the form still has the choices that were previewed.
func importCatalogue(v *visit) (string, error) {
	if _, err := previewCatalogue(v); err != nil {
		return "", err
	}
	u := v.made.(priceListUpload)
	if !u.Reviewed || v.typed("supplier") != v.typed("shown-supplier") || v.typed("keep") != v.typed("shown-keep") {
		return again, nil
	}
	if _, err := v.do(catalogueOf(v, u)); err != nil {
		return "", err
	}
	v.did(v.say("The price list is imported."))
	return "/suppliers", nil
}
