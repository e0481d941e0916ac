package web

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"slices"

	"coop/crdt/listing"
	"coop/crdt/reason"
	"coop/node/charset"
	"coop/node/desk"
	"coop/node/pricelist"
	"coop/node/sheet"
	"coop/ui/api"
)

// This file serves the templates in pages/shared/upload.html, with which a page uploads a table and previews how it
// was read. The server keeps nothing between the steps: the preview's form carries the file.

// tableField is the form field for a table. It is a file in the first step, and base64 text in later ones.
const tableField = "table"

// postedTable returns the table that the form uploads or carries.
func (v *visit) postedTable() (file []byte, err error) {
	file, err = base64.RawURLEncoding.DecodeString(v.PostForm.Get(tableField))
	for part := range v.files.all {
		file, err = io.ReadAll(io.LimitReader(part, sheet.MaxBytes+1))
		break
	}
	switch {
	case err != nil:
		return nil, reason.New("request/unreadable", err)
	case len(file) == 0:
		return nil, reason.New("table/empty")
	case len(file) > sheet.MaxBytes:
		return nil, reason.New("table/large", sheet.MaxBytes>>20)
	}
	return file, nil
}

// priceListUpload is a price list with the choices that the user has made about it.
type priceListUpload struct {
	File    []byte
	Options pricelist.Options // as the preview's form shows them, including what was detected
	List    pricelist.List
	Units   []string // the co-op's units
	Fields  []string // the fields that a column can be given; a page may narrow them

	// Reviewed is whether the posted choices are those that the preview showed, and the list has no errors. An action
	// signs nothing otherwise, and shows the preview again.
	Reviewed bool
}

// priceList reads the price list of the posted form. It returns an error if there is nothing to preview.
func (v *visit) priceList() (u priceListUpload, err error) {
	if u.File, err = v.postedTable(); err != nil {
		return u, err
	}
	if err := v.readView(func(view *api.View) error { u.Units = desk.Units(view.State); return nil }); err != nil {
		return u, err
	}
	o := pricelist.Options{
		Encoding: v.typed("encoding"), Sheet: v.typed("sheet"), Decimals: v.typed("decimals"), List: v.typed("list"),
		Unit: cmp.Or(v.typed("unit"), likeliestCurrency(u.Units)),
	}
	if o.Sheet == v.typed("shown-sheet") { // another sheet has another header, and another header other columns
		if o.HeaderRow, err = v.optionalNumber("header"); err != nil {
			return u, err
		}
		if v.typed("header") == v.typed("shown-header") {
			o.Roles = v.PostForm["role"]
		}
	}
	if u.List, err = pricelist.Read(u.File, u.Units, o); err != nil {
		return u, err
	}
	if u.List.Format == "" && o.Encoding == "" {
		return u, u.List.Bad[0].Why
	}
	u.setOptions(o)
	u.Reviewed = v.typed("shown") == u.Choices() && u.List.Check() == nil
	return u, nil
}

// setOptions sets the choices that the preview shows: o, completed with what was detected in u.List.
func (u *priceListUpload) setOptions(o pricelist.Options) {
	o.Sheet, o.HeaderRow, o.Roles = u.List.Sheet, u.List.HeaderRow, nil
	if len(u.List.Sheets) == 0 {
		o.Encoding = cmp.Or(o.Encoding, u.List.Encoding)
	}
	for _, c := range u.List.Columns {
		o.Roles = append(o.Roles, c.Field)
	}
	u.Options, u.Fields = o, listing.FieldNames()
}

// Choices returns a text that changes with every choice of the user.
func (u priceListUpload) Choices() string { return fmt.Sprintf("%+q", fmt.Sprint(u.Options)) }

// Carried returns the file as the value of a hidden field.
func (u priceListUpload) Carried() string { return base64.RawURLEncoding.EncodeToString(u.File) }

// Encodings returns the encodings that the user can choose.
func (u priceListUpload) Encodings() []string {
	names := charset.Names()
	if u.Options.Encoding != "" && !slices.Contains(names, u.Options.Encoding) {
		names = append(names, u.Options.Encoding)
	}
	return names
}

// maxPreviewRows is how many products, errors or changes a preview lists.
const maxPreviewRows = 10

// Problems returns the first errors in the list.
func (u priceListUpload) Problems() (all []error) {
	if err := u.List.Err(); err != nil {
		for _, problem := range reason.Of(err).Args[0].List() {
			r := problem.Reason()
			all = append(all, &r)
		}
	}
	if len(all) > maxPreviewRows {
		all = append(all[:maxPreviewRows], reason.New("table/more-errors", len(u.List.Bad)-maxPreviewRows))
	}
	return all
}

// Doubt returns a sample of the text if its encoding is an unsure guess.
func (u priceListUpload) Doubt() string {
	if u.List.Doubt == nil {
		return ""
	}
	return reason.Of(u.List.Doubt).Args[1].String()
}

// FirstRows returns the rows that the preview shows.
func (u priceListUpload) FirstRows() []listing.Row {
	return u.List.Rows[:min(len(u.List.Rows), maxPreviewRows)]
}

// Skipped returns the notes about rows and codes that were left out.
func (u priceListUpload) Skipped() []*reason.Reason {
	all := slices.Concat(u.List.Sums, u.List.Notes)
	return all[:min(len(all), api.PageMost)]
}

// FieldLabel names a field of a price list.
func (f listingHelpers) FieldLabel(field string) template.HTML {
	return map[string]template.HTML{
		"title":     f.say("Product name"),
		"kind":      f.say("Type of listing"),
		"text":      f.say("Listing text"),
		"category":  f.say("Category"),
		"tags":      f.say("Keywords"),
		"price":     f.say("Price"),
		"quantity":  f.say("Quantity in stock"),
		"measure":   f.say("Contents of one item"),
		"case":      f.say("Items per case"),
		"case_kg":   f.say("Kilograms per case"),
		"step":      f.say("Ordering step"),
		"tax":       f.say("Tax in percent"),
		"deposit":   f.say("Container deposit"),
		"place":     f.say("Pickup location"),
		"expires":   f.say("Last day of the offer"),
		"status":    f.say("Available or sold out"),
		"code":      f.say("Product code"),
		"list":      f.say("Price list"),
		"unit":      f.say("Unit of measure"),
		"per":       f.say("Quantity priced"),
		"supplier":  f.say("Supplier or brand"),
		"origin":    f.say("Place of origin"),
		"note":      f.say("Product note"),
		"currency":  f.say("Currency"),
		"variant":   f.say("Variant {0}", 1),
		"variant_2": f.say("Variant {0}", 2),
		"variant_3": f.say("Variant {0}", 3),
	}[field]
}
