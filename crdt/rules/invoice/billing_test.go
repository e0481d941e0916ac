package invoice_test

import (
	"testing"

	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
)

func FuzzSeriesAndTaxCodesReadBack(f *testing.F) {
	for _, seed := range []string{"2027-0042", "7", "R", "tax.5.5", "tax.19.0", "tax.-1", "99999999999999999999"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		if s, err := invoice.ParseSeries(typed); err == nil && s.Number(s.First) != typed {
			t.Errorf("the series %q starts with %q", typed, s.Number(s.First))
		}
		if rate, ok := category.Code(typed).TaxRate(); ok && (rate < 0 || category.Code(typed).Valid()) {
			t.Errorf("%q is the tax at %d, or a code that treasurers can add", typed, rate)
		}
	})
}
