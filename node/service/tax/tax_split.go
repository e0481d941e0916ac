package tax

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/node/command"
	"coop/node/service/accounts"
)

// WithTax takes the tax that they include out of each part of a split, and adds it as a last part.
func WithTax(split category.Split, rate int64) category.Split {
	switch split = slices.Clone(split); rate {
	case accounts.NoTax:
		return split
	case 0:
		return append(split, category.Part{Category: category.ZeroRated})
	}
	var gross, tax int64
	for i, p := range split { // the running sum keeps the whole tax rounded once
		gross += p.Amount
		n := invoice.Including(gross, rate).Tax - tax
		split[i].Amount, tax = p.Amount-n, tax+n
	}
	split = append(split, category.Part{Category: category.TaxAt(rate), Amount: tax})
	return slices.DeleteFunc(split, func(p category.Part) bool { return p.Amount == 0 })
}

// readTaxParts reads the tax that a total includes: one rate such as "19", or amounts such as "19=3.80" and "7=0.70".
// It returns either the rate, or [accounts.NoTax] and the parts.
func readTaxParts(
	a *command.Author, typed []string, unit string, total int64,
) (rate int64, parts category.Split, err error) {
	for _, s := range typed {
		percent, amount, stated := strings.Cut(s, "=")
		if rate, err = accounts.FindIncludedRate(a.State, percent); err != nil || (!stated && len(typed) == 1) {
			return rate, nil, err
		}
		code := category.TaxAt(rate)
		repeated := slices.ContainsFunc(parts, func(p category.Part) bool { return p.Category == code })
		if !stated || rate <= 0 || repeated {
			return 0, nil, reason.New("tax/which-amount")
		}
		n, err := a.ReadSignedAmount(amount, unit)
		if err != nil {
			return 0, nil, err
		}
		if n != 0 {
			parts = append(parts, category.Part{Category: code, Amount: max(n, -n) * int64(cmp.Compare(total, 0))})
		}
	}
	return accounts.NoTax, parts, checkTaxFits(parts, unit, total)
}

func checkTaxFits(parts category.Split, unit string, total int64) error {
	if all := invoice.TaxesIn(parts, total); len(all) > 0 && (all[0].Net < 0) != (total < 0) {
		return reason.New("tax/too-much", reason.Amount{N: total, Unit: unit})
	}
	return nil
}

// checkSalesTax is [checkTaxFits] for a split of income. A purchase may consist mostly of tax, as at customs.
func checkSalesTax(a *command.Author, split category.Split, unit string, gross int64) error {
	for _, p := range split {
		if c, _ := a.State.Categories.Get(p.Category); c.Kind == category.Income {
			return checkTaxFits(split, unit, gross)
		}
	}
	return nil
}

// ReadSplit is like [accounts.ReadCategories]. Among the categories, "19%" or "19%=3.80" states the tax that they
// include. A category that ends in "+7%" has that rate instead.
func ReadSplit(a *command.Author, typed []string, unit string, total int64) (category.Split, error) {
	var taxes, others []string
	own, gross := map[category.Code]int64{}, total
	for _, s := range typed {
		if statesTax(a, s) {
			taxes = append(taxes, s)
			continue
		}
		if _, err := accounts.FindCategory(a.State, s); err != nil && strings.HasSuffix(s, "%") {
			if at := strings.LastIndex(s, "+"); at > 0 {
				part, _ := accounts.ReadPart(a, s[:at], unit) // ReadCategories reports a wrong one
				if own[part.Category], err = accounts.FindIncludedRate(a.State, s[at+1:]); err != nil {
					return nil, err
				}
				s = s[:at]
			}
		}
		if part, err := accounts.ReadPart(a, s, unit); err == nil && part.Amount < 0 && total > 0 {
			gross -= part.Amount // such as a fee that was withheld
		}
		others = append(others, s)
	}
	rate, parts, wrongTax := readTaxParts(a, taxes, unit, gross)
	for _, p := range parts {
		total -= p.Amount
	}
	switch split, err := accounts.ReadCategories(a, others, unit, total); {
	case cmp.Or(wrongTax, err) != nil:
		return split, cmp.Or(wrongTax, err)
	case len(parts)+len(own) == 0 && (rate == accounts.NoTax || (rate == 0 && (split == nil || hasTax(split)))):
		return split, checkSalesTax(a, split, unit, gross)
	case len(split) == 0:
		return nil, reason.New("tax/no-category")
	case hasTax(split):
		return nil, reason.New("tax/twice")
	case len(own) > 0 && len(parts) > 0 && slices.Max(slices.Collect(maps.Values(own))) > 0:
		return nil, reason.New("tax/mixed")
	case len(parts) > 0:
		return append(split, parts...), nil
	default:
		return withRates(a, split, own, rate), nil
	}
}

func hasTax(split category.Split) bool {
	return slices.ContainsFunc(split, func(p category.Part) bool { return p.Category.IsTax() })
}

// BearsTax reports whether the rate of an entry applies to one of its parts. It does not apply to a debt or a deposit,
// nor to what was withheld as a bank fee or for the tax office.
func BearsTax(a *command.Author, p category.Part) bool {
	switch c, _ := a.State.Categories.Get(p.Category); {
	case c.Kind == category.Liability, c.Kind == category.Equity, c.Code == "deposits-paid":
		return false
	case c.Code == category.BankFees, c.Kind == category.Asset && c.Code != category.Equipment:
		return p.Amount >= 0
	}
	return true
}

// withRates is like [WithTax], but some categories have rates of their own. If no part [BearsTax], the
// usual rate is meant for them anyway.
func withRates(a *command.Author, split category.Split, own map[category.Code]int64, usual int64) (all category.Split) {
	byRate := map[int64]category.Split{}
	forAll := !slices.ContainsFunc(split, func(p category.Part) bool { return BearsTax(a, p) })
	for _, p := range split {
		rate, ok := own[p.Category]
		if !ok && ((forAll && p.Amount >= 0) || usual <= 0 || BearsTax(a, p)) {
			rate = usual
		}
		byRate[rate] = append(byRate[rate], p)
	}
	for _, rate := range slices.Backward(slices.Sorted(maps.Keys(byRate))) {
		parts := byRate[rate]
		if rate != 0 || !hasTax(all) { // beside another rate, what bears no tax counts at 0 anyway
			parts = WithTax(parts, rate)
		}
		all = append(all, parts...)
	}
	return all
}

// ReadInvoiceTaxes returns the taxes of an invoice with a total. If typed is nil, it keeps those of the version old.
func ReadInvoiceTaxes(
	a *command.Author, typed *string, old invoice.Invoice, unit string, total int64,
) ([]invoice.Taxed, error) {
	switch had := a.State.Invoices.TaxesOf(old); {
	case typed != nil:
	case len(had) == 0 || total == old.Sum().Total:
		return had, nil
	case len(had) == 1:
		return []invoice.Taxed{invoice.Including(total, had[0].Rate)}, nil
	default:
		return nil, reason.New("tax/which-amount")
	}
	rate, parts, err := readTaxParts(a, strings.Fields(strings.ReplaceAll(*typed, " %", "%")), unit, total)
	if rate != accounts.NoTax {
		return []invoice.Taxed{invoice.Including(total, rate)}, err
	}
	return invoice.TaxesIn(parts, total), err
}
