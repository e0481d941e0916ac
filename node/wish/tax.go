package wish

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/bank"
	"coop/crdt/category"
	"coop/crdt/invoice"
	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/desk"
)

// SetTax starts, changes or stops the tax on the co-op's invoices. What is omitted stays as it is.
type SetTax struct {
	Rates []string `json:"rates,omitempty"` // percentages, the usual one first; a single 0 stops the tax
	From  string   `json:"from,omitempty"`  // the first day whose work is taxed; required at first
	Name  string   `json:"name,omitempty"`  // defaults to VAT
}

func (w SetTax) Statements(a *Author) (_ []Statement, err error) {
	tax := a.State.Invoices.Tax()
	if tax.Name = cmp.Or(text.Line(w.Name), tax.Name, "VAT"); len(w.Rates) > 0 {
		tax.Rates = nil
	}
	for _, typed := range w.Rates {
		if rate, ok := parse.Percent(typed); !ok {
			return nil, reason.New("tax/unreadable", text.Begin(typed, 40))
		} else if rate != 0 {
			tax.Rates = append(tax.Rates, rate)
		}
	}
	if len(tax.Rates) == 0 && tax.From == 0 {
		return nil, reason.New("tax/rates", invoice.MaxRates)
	}
	if tax.From, err = readDayOr(w.From, tax.From); err == nil && tax.From == 0 {
		err = reason.New("tax/no-start")
	}
	return fieldStatement(invoice.KindTax, tax), err
}

// readDayOr reads any date. It returns otherwise for an empty text.
func readDayOr(typed string, otherwise bank.Day) (bank.Day, error) {
	if strings.TrimSpace(typed) == "" {
		return otherwise, nil
	}
	day, err := parse.Day(typed)
	return bank.DayOf(day), err
}

// readTaxParts reads the tax that a total includes: one rate such as "19", or amounts such as "19=3.80" and "7=0.70".
// It returns either the rate or the parts.
func (a *Author) readTaxParts(typed []string, unit string, total int64) (rate int64, parts category.Split, err error) {
	for _, s := range typed {
		percent, amount, stated := strings.Cut(s, "=")
		if rate, err = desk.FindTaxRate(a.State, percent); err != nil || !stated && len(typed) == 1 {
			return rate, nil, err
		}
		code := category.TaxAt(rate)
		repeated := slices.ContainsFunc(parts, func(p category.Part) bool { return p.Category == code })
		if !stated || rate == 0 || repeated {
			return 0, nil, reason.New("tax/which-amount")
		}
		n, err := a.readSignedAmount(amount, unit)
		if err != nil {
			return 0, nil, err
		}
		if n != 0 {
			parts = append(parts, category.Part{Category: code, Amount: max(n, -n) * int64(cmp.Compare(total, 0))})
		}
	}
	if all := invoice.TaxesIn(parts, total); len(all) > 0 && (all[0].Net < 0) != (total < 0) {
		return 0, nil, reason.New("tax/too-much", reason.Amount{N: total, Unit: unit})
	}
	return 0, parts, nil
}

// readSplit is like [Author.readCategories]. Among the categories, "19%" or "19%=3.80" states the tax that they
// include.
func (a *Author) readSplit(typed []string, unit string, total int64) (category.Split, error) {
	var taxes, others []string
	for _, s := range typed {
		name, _, _ := strings.Cut(s, "=")
		if _, err := desk.FindCategory(a.State, name); err != nil && strings.HasSuffix(name, "%") {
			if _, isRate := parse.Percent(name); isRate {
				taxes = append(taxes, s)
				continue
			}
		}
		others = append(others, s)
	}
	rate, parts, wrongTax := a.readTaxParts(taxes, unit, total)
	for _, p := range parts {
		total -= p.Amount
	}
	switch split, err := a.readCategories(others, unit, total); {
	case cmp.Or(wrongTax, err) != nil || rate == 0 && len(parts) == 0:
		return split, cmp.Or(wrongTax, err)
	case len(split) == 0:
		return nil, reason.New("tax/no-category")
	case slices.ContainsFunc(split, func(p category.Part) bool { return p.Category.IsTax() }):
		return nil, reason.New("tax/twice")
	default:
		return append(desk.WithTax(split, rate), parts...), nil
	}
}

// readInvoiceTaxes returns the taxes of an invoice with a total. If typed is nil, it keeps those of the version old.
func (a *Author) readInvoiceTaxes(
	typed *string, old invoice.Invoice, unit string, total int64,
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
	rate, parts, err := a.readTaxParts(strings.Fields(strings.ReplaceAll(*typed, " %", "%")), unit, total)
	if rate != 0 {
		return []invoice.Taxed{invoice.Including(total, rate)}, err
	}
	return invoice.TaxesIn(parts, total), err
}
