package books

import (
	"encoding/hex"
	"html/template"
	"maps"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/text"
	"coop/node/format/charset"
	bankfile "coop/node/format/statement"
)

// maxHeadingLen limits the characters of a file's heading or word in a menu.
const maxHeadingLen = 40

// statementOption is a menu that overrides one thing that the import would detect.
type statementOption struct {
	Name    string
	Label   template.HTML
	Choices []statementChoice
	Used    string // what applies without a choice: the value of one, the heading of a column, or ""
}

type statementChoice struct {
	Value string
	Label any // plain text, or a translated sentence
}

// Automatic returns the label of what applies without a choice.
func (o statementOption) Automatic() any {
	if i := slices.IndexFunc(o.Choices, func(c statementChoice) bool { return c.Value == o.Used }); i >= 0 {
		return o.Choices[i].Label
	}
	return text.Begin(o.Used, maxHeadingLen)
}

func literalChoices(values []string) (all []statementChoice) {
	for _, value := range values {
		all = append(all, statementChoice{value, value})
	}
	return all
}

// Options returns the menus that apply to the file.
func (d bankImportPage) Options() []statementOption {
	v, all := d.translator, d.wordOptions()
	if d.Sheets != nil {
		sheets := append(literalChoices(d.Sheets), statementChoice{"all", v.Say("All sheets")})
		all = append(all, statementOption{"sheet", v.Say("Sheet to read"), sheets, d.Layout.Sheet})
	}
	var accounts []statementChoice
	for _, a := range d.Accounts {
		accounts = append(accounts, statementChoice{a.ID.String(), a.Name})
	}
	all = append(all, statementOption{"account", v.Say("Account"), accounts, ""})
	if len(d.Numbers) > 1 {
		all = append(all, statementOption{"number", v.Say("Account number in the file"), literalChoices(d.Numbers), ""})
	}
	if d.Layout.Encoding != "" {
		encodings := literalChoices(charset.Names())
		encodings[slices.Index(charset.Names(), charset.Western)].Label = v.Say("Western (Windows-1252)")
		all = append(all, statementOption{"encoding", v.Say("Text encoding"), encodings, d.Layout.Encoding})
	}
	if d.Header == nil {
		return all
	}
	all = append(all, statementOption{"signs", v.Say("Signs of the amounts"), []statementChoice{
		{"keep", v.Say("Correct as they are")}, {"flip", v.Say("Reversed: swap money in and out")},
		{"ignore", v.Say("Go by debit and credit only")},
	}, d.Layout.Signs})
	if d.Format == bankfile.FormatOFX {
		return all
	}
	dates := []statementChoice{{"dmy", "31/12/2027"}, {"mdy", "12/31/2027"}, {"ymd", "2027/12/31"}}
	decimals := []statementChoice{{"comma", "1.234,50"}, {"point", "1,234.50"}}
	all = append(all, statementOption{"dates", v.Say("Date format"), dates, d.Layout.Dates},
		statementOption{"decimals", v.Say("Number format"), decimals, d.Layout.Decimal})
	if d.Format == bankfile.FormatQIF {
		return all
	}
	return append(all, d.columnOptions()...)
}

// wordOptions returns a menu for each word that is unknown, or that the user has explained.
func (d bankImportPage) wordOptions() (all []statementOption) {
	v, seen := d.translator, map[string]bool{}
	meanings := []statementChoice{{"booked", v.Say("A booked entry")}, {"skip", v.Say("Skip these rows")},
		{"in", v.Say("Money in")}, {"out", v.Say("Money out")}}
	for _, word := range slices.Concat(d.Unknown, slices.Sorted(maps.Keys(d.Layout.Words))) {
		if key := strings.ToLower(word); !seen[key] {
			seen[key] = true
			all = append(all, statementOption{"word-" + hex.EncodeToString([]byte(key)),
				v.Say("Meaning of “{0}”", text.Begin(word, maxHeadingLen)), meanings, d.Layout.Words[key]})
		}
	}
	return all
}

func (d bankImportPage) columnOptions() (all []statementOption) {
	v := d.translator
	var columns []statementChoice
	for i, heading := range d.Header {
		number := strconv.Itoa(i + 1)
		columns = append(columns, statementChoice{number, number + ": " + text.Begin(heading, maxHeadingLen)})
	}
	columns = append(columns, statementChoice{"none", v.Say("No such column")})
	labels := map[string]template.HTML{
		"day":      v.Say("Column with the booking date"),
		"amount":   v.Say("Column with the amount"),
		"in":       v.Say("Column with money received, if it is separate"),
		"out":      v.Say("Column with money paid out, if it is separate"),
		"sign":     v.Say("Column that says debit or credit"),
		"fee":      v.Say("Column with a fee to subtract"),
		"balance":  v.Say("Column with the balance"),
		"currency": v.Say("Column with the currency"),
		"iban":     v.Say("Column with the account of the sender or payee"),
		"name":     v.Say("Column with the sender or payee"),
		"text":     v.Say("Column with the reference or text"),
		"account":  v.Say("Column with the co-op’s own account"),
		"status":   v.Say("Column with the status"),
		"category": v.Say("Column with the category"),
	}
	for _, role := range bankfile.Roles() {
		all = append(all, statementOption{"column-" + role, labels[role], columns, d.Columns[role]})
	}
	return all
}
