package shared

import (
	"cmp"
	"encoding/base64"
	"html/template"
	"maps"
	"slices"
	"strings"

	"coop/node/format/charset"
	"coop/node/format/sheet"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// CarryTable returns the table that a form uploads or carries, and the answers about it. It moves an upload into the
// posted fields, so that the template "table-errors" or a review can post it again.
func CarryTable(r *kit.Request) ([]byte, sheet.Layout, error) {
	file, err := PostedTable(r)
	if err == nil {
		r.Files = kit.Uploads{}
		r.PostForm.Set(kit.TableField, base64.RawURLEncoding.EncodeToString(file))
	}
	return file, PostedLayout(r), err
}

// PostedLayout returns the answers to the questions of the template "table-errors".
func PostedLayout(r *kit.Request) sheet.Layout {
	l := sheet.Layout{Encoding: r.Typed("encoding"), Sheet: r.PostForm.Get("sheet"), Decimals: r.Typed("decimals"),
		Dates: r.Typed("dates"), Columns: map[string]string{}, Ask: true}
	for _, f := range r.FilledFields("map-") {
		l.Columns[f.Name] = f.Value
	}
	return l
}

// tableHelpers are the functions of the templates for questions about a table.
type tableHelpers struct{ kit.Frame }

// tableQuestion is the form that answers a question, and repeats the action that raised it.
type tableQuestion struct {
	*api.TableQuestion
	Name    string // of the field for the answer
	Legend  template.HTML
	Carried []kit.Field
}

// Question returns the question in the page's error, or nil.
func (f tableHelpers) Question() *tableQuestion {
	if f.Err == nil || f.Form.Get(kit.TableField)+f.Form.Get("packed") == "" {
		return nil
	}
	q := api.TableQuestionIn(f.Err.Localized)
	if q == nil {
		return nil
	}
	name := strings.TrimSuffix(q.Option+"-"+q.Field, "-")
	return &tableQuestion{q, name, f.legend(name), f.posted(func(field string) bool {
		return field != name && field != kit.TokenField && field != kit.ReviewedField
	})}
}

// LikelyEncodings returns the choices that the page shows at once: Western, or all if that cannot hold the file.
func (q tableQuestion) LikelyEncodings() []api.TableChoice {
	if q.Choices[0].Value == charset.Western {
		return q.Choices[:1]
	}
	return q.Choices
}

// OtherEncodings returns the choices that [tableQuestion.LikelyEncodings] leaves out.
func (q tableQuestion) OtherEncodings() []api.TableChoice {
	return q.Choices[len(q.LikelyEncodings()):]
}

// IsWestern reports whether an encoding is the one to preselect.
func (tableHelpers) IsWestern(encoding string) bool { return encoding == charset.Western }

// Encodings returns the encodings that the user can choose.
func (tableHelpers) Encodings() []string { return charset.Names() }

// EncodingLabel returns the name of an encoding for a menu.
func (f tableHelpers) EncodingLabel(encoding string) any {
	if encoding == charset.Western {
		return f.Say("Western (Windows-1252)")
	}
	return encoding
}

// AsksEncoding reports whether an error is the question for a file's encoding.
func AsksEncoding(r *kit.Request, err error) bool {
	if err == nil {
		return false
	}
	q := api.TableQuestionIn(r.LocalizeError(err).Localized)
	return q != nil && q.Option == "encoding"
}

// Answers returns the posted fields that [PostedLayout] reads.
func (f tableHelpers) Answers() []kit.Field {
	return f.posted(func(name string) bool {
		return strings.HasPrefix(name, "map-") ||
			slices.Contains([]string{"encoding", "sheet", "decimals", "dates"}, name)
	})
}

func (f tableHelpers) posted(keep func(name string) bool) (all []kit.Field) {
	for _, name := range slices.Sorted(maps.Keys(f.Form)) {
		if !keep(name) {
			continue
		}
		for _, value := range f.Form[name] {
			all = append(all, kit.Field{Name: name, Value: value})
		}
	}
	return all
}

func (f tableHelpers) legend(name string) template.HTML {
	return cmp.Or(map[string]template.HTML{
		"sheet":       f.Say("Sheet to read"),
		"decimals":    f.Say("Number format in the file"),
		"dates":       f.Say("Date format"),
		"encoding":    f.Say("Text encoding"),
		"map-amount":  f.Say("Column with the amount"),
		"map-balance": f.Say("Column with the balance"),
		"map-unit":    f.Say("Column with the currency"),
		"map-name":    f.Say("Column with the name"),
		"map-from":    f.Say("Column with the payer"),
		"map-to":      f.Say("Column with the recipient"),
		"map-day":     f.Say("Column with the date"),
		"map-shares":  f.Say("Column with the number of shares"),
	}[name], f.Say("Column to read"))
}
