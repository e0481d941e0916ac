package web

import (
	"encoding/hex"
	"fmt"
	"html/template"
	"strconv"
	"strings"
	"time"

	"coop/crdt/listing"
	"coop/ui/api"
)

// Pages print numbers, amounts and dates only through the functions in this file, so that each has one format.
// Numbers are the API's decimal strings.

// amountText formats an amount with its unit, such as "€1,234.50" or "1 h 30 min".
func (v translator) amountText(n, unit string) string { return v.language.FormatAmount(n, unit) }

// amount is [translator.amountText] as markup that does not wrap.
func (v translator) amount(n, unit string) template.HTML { return amountSpan(v.amountText(n, unit)) }

// signedAmount is like [translator.amount], with a plus sign if money came in.
func (v translator) signedAmount(n, unit string) template.HTML {
	if !isNegative(n) && isNonzero(n) {
		return amountSpan("+" + v.amountText(n, unit))
	}
	return v.amount(n, unit)
}

func amountSpan(text string) template.HTML {
	return template.HTML(`<span class="amount">` + template.HTMLEscapeString(text) + `</span>`)
}

// isNegative reports whether an amount is negative.
func isNegative(n string) bool { return strings.HasPrefix(n, "-") }

// isNonzero reports whether an amount is not zero.
func isNonzero(n string) bool { return strings.Trim(n, "-0.") != "" }

// number formats an integer or a decimal string with thousands separators.
func (v translator) number(n any) string { return v.language.FormatNumber(fmt.Sprint(n)) }

// input formats a number as the value of a form field.
func (v translator) input(n string) string { return v.language.FormatInput(n) }

// displayPrice formats the stored price of a listing for display. Form fields use [translator.priceInput].
func (v translator) displayPrice(stored string) string {
	p, err := listing.ParsePrice(stored, "")
	switch {
	case err != nil || p.Kind == listing.PriceText:
		return stored
	case p.Kind == listing.PriceAmount || p.Kind == listing.PriceRange:
		return v.language.FormatPrice(p.From, p.To, p.Unit, p.Per)
	}
	return v.priceInput(stored)
}

// date formats a time in the local zone with a layout of package time. The layout is a translation key.
func (v translator) date(layout string, at time.Time) string {
	return v.language.Time(layout, at.Local())
}

// day formats a date in full.
func (v translator) day(at time.Time) string { return v.date("2 January 2006", at) }

// shortDay formats a date without its year, for narrow columns.
func (v translator) shortDay(at time.Time) string { return v.date("2 Jan", at) }

// when formats a time.Time or *time.Time relative to now. It returns "" for a nil or zero time.
func (v translator) when(now time.Time, at any) template.HTML {
	var t time.Time
	switch a := at.(type) {
	case time.Time:
		t = a
	case *time.Time:
		if a != nil {
			t = *a
		}
	}
	if t.IsZero() {
		return ""
	}
	t = t.Local()
	return timeElement(t, v.relativeTime(now.Local(), t))
}

// relativeTime formats t with less detail the further it is from now.
func (v translator) relativeTime(now, t time.Time) string {
	day := func(t time.Time) time.Time { return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC) }
	switch days := int(day(t).Sub(day(now)).Hours() / 24); {
	case days == 0:
		return v.language.Time("15:04", t)
	case days == -1:
		return v.language.Time("yesterday 15:04", t)
	case days == 1:
		return v.language.Time("tomorrow 15:04", t)
	case -7 < days && days < 7:
		return v.language.Time("Monday 15:04", t)
	case t.Year() == now.Year():
		return v.language.Time("2 January", t)
	}
	return v.language.Time("2 January 2006", t)
}

// inputUnlessZero formats a number for a field, which is empty for zero.
func (v translator) inputUnlessZero(n string) string {
	if !isNonzero(n) {
		return ""
	}
	return v.input(n)
}

// Date formats a date in full, so that it stays correct on paper.
func (f frame) Date(at time.Time) template.HTML { return timeElement(at, f.day(at)) }

// Amounts formats a list of amounts, such as "3 h and €1.50". It returns "" for an empty list.
func (f frame) Amounts(all []api.Amount) (list template.HTML) {
	for i, a := range all {
		switch next := f.amount(a.Amount, a.Unit); i {
		case 0:
			list = next
		case len(all) - 1:
			list = f.say("{0} and {1}", list, next)
		default:
			list += ", " + next
		}
	}
	return list
}

// Hex formats bytes in hexadecimal.
func (f frame) Hex(b []byte) string { return hex.EncodeToString(b) }

// toFloat converts an amount to a float, which is precise enough for drawing and sorting.
func toFloat(amount string) float64 {
	n, _ := strconv.ParseFloat(amount, 64)
	return n
}

// today returns the day on this computer as YYYY-MM-DD. It is the latest day that commands accept.
func (v *visit) today() string { return v.now.Local().Format(time.DateOnly) }

func (v translator) writesDecimalComma() bool { return strings.Contains(v.language.Number("0.5"), ",") }

// trimDecimals removes the zeros at the end of a decimal fraction.
func trimDecimals(decimal string) string {
	if !strings.Contains(decimal, ".") {
		return decimal
	}
	return strings.TrimSuffix(strings.TrimRight(decimal, "0"), ".")
}

// timeElement marks up text, which must be safe HTML, as the time at.
func timeElement(at time.Time, text string) template.HTML {
	return template.HTML(`<time datetime="` + at.Format(time.RFC3339) + `">` + text + `</time>`)
}
