package accounts

import (
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/text"
	"coop/internal/parse"
)

// FindTaxRate reads a percentage, which must be 0 or a rate that the co-op has or had. It returns millionths.
func FindTaxRate(s *coop.State, typed string) (int64, error) {
	rate, ok := parse.Percent(typed)
	switch {
	case !ok:
		return 0, reason.New("tax/unreadable", text.Begin(strings.TrimSpace(typed), 40))
	case rate != 0 && s.Categories.Check(category.TaxAt(rate)) != nil:
		return 0, reason.New("tax/unknown-rate", category.Percent(rate))
	}
	return rate, nil
}

// NoTax stands for the rate of an amount that states none.
const NoTax = -1

// FindIncludedRate is [FindTaxRate] for the tax in an entry or invoice. It returns [NoTax] for a percent sign alone,
// and for 0 in a co-op without tax.
func FindIncludedRate(s *coop.State, typed string) (int64, error) {
	rate, err := FindTaxRate(s, typed)
	if typed == "%" || (err == nil && s.Invoices.Tax().From == 0) {
		return NoTax, nil
	}
	return rate, err
}

// SoleCategory returns the category of a split that has one, and the rate of the tax beside it or [NoTax]. It
// fails if only a part of the amount has that rate.
func SoleCategory(split category.Split) (code category.Code, rate int64, ok bool) {
	rate, ok = NoTax, len(split) == 1
	if len(split) == 2 {
		rate, ok = split[1].Category.TaxRate()
		ok = ok && len(invoice.TaxesIn(split, split[0].Amount+split[1].Amount)) == 1
	}
	if !ok {
		return "", 0, false
	}
	return split[0].Category, rate, true
}

// FindTaxedCategory is like [FindCategory], and also reads a tax rate after a plus sign, as in "rent+19%".
func FindTaxedCategory(s *coop.State, typed string) (c category.Category, rate int64, err error) {
	c, err = FindCategory(s, typed)
	at := strings.LastIndex(typed, "+")
	if err == nil || at < 0 || !strings.HasSuffix(typed, "%") {
		return c, NoTax, err
	}
	if c, err = FindCategory(s, typed[:at]); at == 0 || c.Code.IsTax() {
		return c, 0, reason.New("tax/no-category")
	}
	if err == nil {
		rate, err = FindIncludedRate(s, typed[at+1:])
	}
	return c, rate, err
}
