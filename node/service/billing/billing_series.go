package billing

import (
	"strconv"
	"strings"
	"unicode"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/node/view"
)

var (
	yearInSeries      = lazy.Regexp(`20\d\d`)
	shortYearInSeries = lazy.Regexp(`^\D*(2[6-9]|[3-9]\d)[-/]$`)
)

// InvoiceSeries returns the first number of the series for an invoice date. A series with a year beside its serial
// starts again at 1 in each later year.
func InvoiceSeries(v *view.View, day bank.Day) string {
	return seriesOn(v.State.Invoices.Setup().Series, day)
}

func seriesOn(first string, day bank.Day) string {
	now := strconv.Itoa(day.Time().Year())
	series, err := invoice.ParseSeries(first)
	if err != nil {
		return now + "-0001"
	}
	if at := yearInSeries().FindStringIndex(series.Prefix); at != nil && series.Prefix[at[0]:at[1]] < now {
		series.Prefix, series.First = series.Prefix[:at[0]]+now+series.Prefix[at[1]:], 1
	}
	if at := shortYearInSeries().FindStringSubmatchIndex(series.Prefix); at != nil && series.Suffix == "" &&
		series.Prefix[at[2]:at[3]] < now[2:] {
		series.Prefix, series.First = series.Prefix[:at[2]]+now[2:]+series.Prefix[at[3]:], 1
	}
	if series.Suffix != "" && series.Suffix[1:] < now {
		series.Suffix, series.First = series.Suffix[:1]+now, 1
	}
	return series.Number(series.First)
}

// CreditSeries is like [InvoiceSeries] for a credit note. It continues the series of the latest one if that has
// other letters than any invoice's, and otherwise shares the invoices' series.
//
// A number that the user typed starts such a series. The number of the next invoice returns to the shared one.
func CreditSeries(v *view.View, day bank.Day, typed string) (string, error) {
	all, shared := &v.State.Invoices, InvoiceSeries(v, day)
	ofInvoices, latest := map[string]bool{lettersOf(shared): true}, ""
	for v := range all.From(record.ID{}) {
		switch b, _ := all.Bills.Get(v.ID); {
		case b.WritesOff() || v.Withdrawn:
		case b.Corrects == record.ID{} && v.Direct.Total >= 0:
			ofInvoices[lettersOf(b.Series)] = true
		case latest == "":
			latest = b.Series
		}
	}
	switch next, _, _ := all.NextNumber(shared); {
	case typed == "" && latest != "" && !ofInvoices[lettersOf(latest)]:
		return seriesOn(latest, day), nil
	case typed == "" || typed == next:
		return shared, nil
	case ofInvoices[lettersOf(typed)]:
		return "", reason.New("billing/credit-series", next)
	}
	_, err := invoice.ParseSeries(typed)
	return typed, err
}

func lettersOf(number string) string {
	isOther := func(r rune) bool { return !unicode.IsLetter(r) }
	return strings.Join(strings.FieldsFunc(invoice.PlainNumber(number), isOther), "")
}
