package shared

import (
	"encoding/base64"
	"fmt"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/node/format/charset"
	"coop/node/format/pricelist"
	"coop/node/format/sheet"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// UploadedTable returns the table that the form uploads, or nil.
func UploadedTable(r *kit.Request, maxBytes int64) ([]byte, error) {
	return r.Files.ReadOne(func([]byte) (int64, error) { return maxBytes, reason.New("table/large", maxBytes>>20) })
}

// PostedTable returns the table that the form uploads or carries.
func PostedTable(r *kit.Request) (file []byte, err error) {
	if file, err = UploadedTable(r, sheet.MaxBytes); len(file) > 0 || err != nil {
		return file, err
	}
	file, err = base64.RawURLEncoding.DecodeString(r.PostForm.Get(kit.TableField))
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

// PriceListUpload is a price list with the choices that the user has made about it.
type PriceListUpload struct {
	File    []byte
	Options pricelist.Options // as the preview's form shows them, including what was detected
	List    pricelist.List
	Units   []string // the co-op's units
	Fields  []string // the fields that a column can be given; a page may narrow them

	// Reviewed is whether the posted choices are those that the preview showed, and the list has no errors. An action
	// signs nothing otherwise, and shows the preview again.
	Reviewed bool
}

// SetOptions sets the choices that the preview shows: o, completed with what was detected in u.List.
func (u *PriceListUpload) SetOptions(o pricelist.Options) {
	o.Sheet = u.List.Sheet
	o.HeaderRow = u.List.HeaderRow
	o.Roles = nil
	for _, c := range u.List.Columns {
		o.Roles = append(o.Roles, c.Field)
	}
	u.Options, u.Fields = o, listing.FieldNames()
}

// Choices returns a text that changes with every choice of the user.
func (u PriceListUpload) Choices() string { return fmt.Sprintf("%+q", fmt.Sprint(u.Options)) }

// Carried returns the file as the value of a hidden field.
func (u PriceListUpload) Carried() string { return base64.RawURLEncoding.EncodeToString(u.File) }

// NeedsEncoding reports whether the file was read in an encoding that the user may have to correct.
func (u PriceListUpload) NeedsEncoding() bool { return charset.IsNamed(u.List.Encoding) }

// MaxPreviewRows is how many products, errors or changes a preview lists.
const MaxPreviewRows = 10

// Problems returns the first errors in the list.
func (u PriceListUpload) Problems() (all []error) {
	if err := u.List.Err(); err != nil {
		for _, problem := range reason.Of(err).Args[0].List() {
			r := problem.Reason()
			all = append(all, &r)
		}
	}
	if len(all) > MaxPreviewRows {
		all = append(all[:MaxPreviewRows], reason.New("table/more-errors", len(u.List.Bad)-MaxPreviewRows))
	}
	return all
}

// FirstRows returns the rows that the preview shows.
func (u PriceListUpload) FirstRows() []listing.Row {
	return u.List.Rows[:min(len(u.List.Rows), MaxPreviewRows)]
}

// Skipped returns the notes about rows and codes that were left out.
func (u PriceListUpload) Skipped() []*reason.Reason {
	all := slices.Concat(u.List.Sums, u.List.Notes)
	return all[:min(len(all), api.MaxPageSize)]
}
