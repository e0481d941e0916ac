package tax

import (
	"slices"
	"strings"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/service/accounts"
)

// statesTax reports whether an item of a typed split is a tax, such as "19%" or "19%=3.80", or "%" for none.
func statesTax(a *command.Author, typed string) bool {
	name, _, _ := strings.Cut(typed, "=")
	_, err := accounts.FindCategory(a.State, name)
	_, isRate := parse.Percent(name)
	return err != nil && (isRate || name == "%") && strings.HasSuffix(name, "%")
}

// ChangeSplit is like [ReadSplit] for an entry whose split is was. Categories alone keep its tax, and a tax
// alone keeps its categories.
func ChangeSplit(
	a *command.Author, was category.Split, typed []string, unit string, total int64,
) (category.Split, error) {
	named := slices.DeleteFunc(slices.Clone(typed), func(typed string) bool { return statesTax(a, typed) })
	net, taxes := separateTax(was)
	rates := invoice.TaxesIn(was, total)
	if len(typed) > 0 && len(named) == 0 && len(net) > 0 {
		return changeTax(a, net, rates, typed, unit, total)
	}
	split, err := ReadSplit(a, typed, unit, total)
	ownRates := slices.ContainsFunc(named, func(s string) bool {
		_, err := accounts.ReadPart(a, s, unit)
		return err != nil && strings.HasSuffix(s, "%")
	})
	switch {
	case err != nil, len(named) < len(typed), len(split) == 0, len(net) == 0, len(taxes) == 0:
		return split, err
	case ownRates && len(rates) > 1, !ownRates && hasTax(split):
		return split, nil
	case !ownRates && len(split) == 1:
		return withRest(split, taxes, total), nil
	}
	split, err = ReadSplit(a, append(named, category.Percent(rates[len(rates)-1].Rate)+"%"), unit, total)
	if _, kept := separateTax(split); len(rates) > 1 && !slices.Equal(kept, taxes) {
		return nil, reason.New("tax/which-amount")
	}
	return split, err
}

// changeTax gives the categories net, which were taxed at rates, the tax that the user typed.
func changeTax(
	a *command.Author, net category.Split, rates []invoice.Taxed, typed []string, unit string, total int64,
) (category.Split, error) {
	rate, stated, err := readTaxParts(a, typed, unit, total)
	switch {
	case err != nil:
		return nil, err
	case len(net) > 1 && (len(rates) > 1 || len(stated) > 0): // it is unknown which category bears which tax
		return nil, reason.New("tax/no-category")
	case hasTax(net):
		return nil, reason.New("tax/twice")
	case len(stated) > 0:
		return withRest(net, stated, total), nil
	}
	for i := 1; i < len(net) && len(rates) == 1; i++ {
		n := net[i].Amount
		net[i].Amount += (n*rates[0].Rate + max(-1, min(n, 1))*arith.Million/2) / arith.Million
	}
	return withRates(a, withRest(net, nil, total), nil, rate), nil
}

// separateTax divides a split into the parts that are tax at some rate, and the others.
func separateTax(split category.Split) (net, taxes category.Split) {
	for _, p := range split {
		if _, rated := p.Category.TaxRate(); rated {
			taxes = append(taxes, p)
		} else {
			net = append(net, p)
		}
	}
	return net, taxes
}

// withRest joins net and taxes, and gives the first part what the others leave of total.
func withRest(net, taxes category.Split, total int64) category.Split {
	all := slices.Concat(net, taxes)
	for _, p := range all[1:] {
		total -= p.Amount
	}
	all[0].Amount = total
	return all
}
