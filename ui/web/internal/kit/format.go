package kit

import (
	"encoding/hex"
	"fmt"
	"html/template"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/amount"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

// Pages print numbers, amounts and dates only through the functions in this file, so that each has one format.
// Numbers are the API's decimal strings.

// AmountText formats an amount with its unit, such as "€1,234.50" or "1 h 30 min".
func (v Translator) AmountText(n, unit string) string { return v.Language.FormatAmount(n, unit) }

// FormatAmount is [Translator.AmountText] as markup that does not wrap.
func (v Translator) FormatAmount(n, unit string) template.HTML {
	return AmountSpan(v.AmountText(n, unit))
}

// signedAmount is like [Translator.FormatAmount], with a plus sign if money came in.
func (v Translator) signedAmount(n, unit string) template.HTML {
	if !IsNegative(n) && IsNonzero(n) {
		return AmountSpan("+" + v.AmountText(n, unit))
	}
	return v.FormatAmount(n, unit)
}

// AmountSpan marks up a formatted amount, so that it does not wrap.
func AmountSpan(text string) template.HTML {
	return template.HTML(`<span class="amount">` + template.HTMLEscapeString(text) + `</span>`)
}

// IsNegative reports whether an amount is negative.
func IsNegative(n string) bool { return strings.HasPrefix(n, "-") }

// IsNonzero reports whether an amount is not zero.
func IsNonzero(n string) bool { return strings.Trim(n, "-0.") != "" }

// FormatNumber formats an integer or a decimal string with thousands separators.
func (v Translator) FormatNumber(n any) string { return v.Language.FormatNumber(fmt.Sprint(n)) }

// FormatInput formats a number as the value of a form field.
func (v Translator) FormatInput(n string) string { return v.Language.FormatInput(n) }

// FormatDate formats a time in the local zone with a layout of package time. The layout is a translation key.
func (v Translator) FormatDate(layout string, at time.Time) string {
	return v.Language.Time(layout, at.Local())
}

// FormatDay formats a date in full.
func (v Translator) FormatDay(at time.Time) string { return v.FormatDate("2 January 2006", at) }

// FormatShortDay formats a date without its year, for narrow columns.
func (v Translator) FormatShortDay(at time.Time) string { return v.FormatDate("2 Jan", at) }

// titleDay matches the day with which the signed title of a repeating order ends, also inside quotation marks.
var titleDay = regexp.MustCompile(`, (\d{4}-\d\d-\d\d)($|["“”»])`)

// spellTitleDays writes "Mill Farm, 2030-05-17" as "Mill Farm, 17 May 2030".
func (v Translator) spellTitleDays(text string) string {
	if !strings.Contains(text, ", 2") {
		return text
	}
	return titleDay.ReplaceAllStringFunc(text, func(found string) string {
		parts := titleDay.FindStringSubmatch(found)
		return ", " + v.Language.SpellDate(parts[1]) + parts[2]
	})
}

// when formats a time.Time or *time.Time relative to now. It returns "" for a nil or zero time.
func (v Translator) when(now time.Time, at any) template.HTML {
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
	return TimeElement(t, v.relativeTime(now.Local(), t))
}

// relativeTime formats t with less detail the further it is from now.
func (v Translator) relativeTime(now, t time.Time) string {
	day := func(t time.Time) time.Time { return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC) }
	switch days := int(day(t).Sub(day(now)).Hours() / 24); {
	case days == 0:
		return v.Language.Time("15:04", t)
	case days == -1:
		return v.Language.Time("yesterday 15:04", t)
	case days == 1:
		return v.Language.Time("tomorrow 15:04", t)
	case -7 < days && days < 7:
		return v.Language.Time("Monday 15:04", t)
	case t.Year() == now.Year():
		return v.Language.Time("2 January", t)
	}
	return v.Language.Time("2 January 2006", t)
}

// FormatInputUnlessZero formats a number for a field, which is empty for zero.
func (v Translator) FormatInputUnlessZero(n string) string {
	if !IsNonzero(n) {
		return ""
	}
	return v.FormatInput(n)
}

// Date formats a date in full, so that it stays correct on paper.
func (f Frame) Date(at time.Time) template.HTML { return TimeElement(at, f.FormatDay(at)) }

// Amounts formats a list of amounts, such as "3 h and €1.50". It returns "" for an empty list.
func (f Frame) Amounts(all []api.Amount) (list template.HTML) {
	for i, a := range all {
		switch next := f.FormatAmount(a.Amount, a.Unit); i {
		case 0:
			list = next
		case len(all) - 1:
			list = f.Say("{0} and {1}", list, next)
		default:
			list += ", " + next
		}
	}
	return list
}

// Hex formats bytes in hexadecimal.
func (f Frame) Hex(b []byte) string { return hex.EncodeToString(b) }

// ToFloat converts an amount to a float, which is precise enough for drawing and sorting.
func ToFloat(amount string) float64 {
	n, _ := strconv.ParseFloat(amount, 64)
	return n
}

// Today returns the day on this computer as YYYY-MM-DD. It is the latest day that commands accept.
func (r *Request) Today() string { return r.Now.Local().Format(time.DateOnly) }

// WritesDecimalComma reports whether the language writes a half as 0,5.
func (v Translator) WritesDecimalComma() bool { return strings.Contains(v.Language.Number("0.5"), ",") }

// TrimDecimals removes the zeros at the end of a decimal fraction.
func TrimDecimals(decimal string) string {
	if !strings.Contains(decimal, ".") {
		return decimal
	}
	return strings.TrimSuffix(strings.TrimRight(decimal, "0"), ".")
}

// TimeElement marks up text, which must be safe HTML, as the time at.
func TimeElement(at time.Time, text string) template.HTML {
	return template.HTML(`<time datetime="` + at.Format(time.RFC3339) + `">` + text + `</time>`)
}

// EntryDay converts a day of the API for the date formatters.
func (Frame) EntryDay(day string) time.Time {
	at, _ := time.ParseInLocation(time.DateTime, day+" 12:00:00", time.Local)
	return at
}

// AmountInput returns the value with which to prefill an amount field. Hours are written as "1:30" where that is exact.
func (v Translator) AmountInput(n, unit string) string {
	whole, decimals, _ := strings.Cut(n, ".")
	fraction, err := strconv.Atoi(decimals)
	if err != nil || !amount.IsHour(unit) {
		return v.FormatInput(n)
	}
	perHour := 1
	for range decimals {
		perHour *= 10
	}
	switch {
	case fraction == 0:
		return whole
	case fraction*60%perHour == 0:
		return fmt.Sprintf("%s:%02d", whole, fraction*60/perHour)
	}
	return v.FormatInput(n)
}

// IsHours reports whether a unit counts hours. Its fields need a full keyboard and a hint about minutes.
func (Frame) IsHours(unit string) bool { return amount.IsHour(unit) }

// HasHours reports whether any of the co-op's units counts hours.
func (f Frame) HasHours() bool {
	return slices.ContainsFunc(f.Status.Balances, func(b booksapi.Balance) bool { return amount.IsHour(b.Unit) })
}
