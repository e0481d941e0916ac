package pricelist

import (
	"cmp"
	"maps"
	"math/big"
	"slices"
	"strings"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/crdt/text"
)

// maxTaxCodes is the most codes that the user is asked about. A column with more does not hold tax codes.
const maxTaxCodes = 8

// findTaxCodes finds the cells of the tax column that are codes, and asks for the rates that are not known. Besides
// letters, those are 1, 2 and 3 in a column that has no higher number.
func (r *rowReader) findTaxCodes() {
	if r.tax.text == "" || r.tax.isTaxAmount() {
		return
	}
	isNumber, onlySmall := map[string]bool{}, !r.tax.is("tax") && !strings.Contains(r.tax.text, "%")
	for _, row := range r.Rows {
		cell := text.Line(row.Cells["tax"])
		if _, seen := isNumber[cell]; seen || cell == "" || cell == "0" {
			continue
		}
		if price, _ := listing.ParsePrice(row.Price, ""); price.Kind != listing.PriceAmount {
			continue // the row is skipped
		}
		_, _, err := r.Decimal(row, "tax")
		isNumber[cell] = err == nil || startsWithDigit(cell)
		onlySmall = onlySmall && slices.Contains([]string{"1", "2", "3"}, cell)
	}
	coded := r.tax.taxCode || (onlySmall && (isNumber["1"] || isNumber["2"]))
	codes := slices.DeleteFunc(slices.Sorted(maps.Keys(isNumber)), func(c string) bool { return isNumber[c] && !coded })
	// A word among rates is a mistake in its row.
	if len(codes) <= maxTaxCodes && len(codes) == len(isNumber) {
		r.TaxCodes = codes
		r.askTaxCodes(r.tax.text, func(string) bool { return false })
	}
}

// askTaxCodes asks for the rates of the codes that neither the user nor the format has defined.
func (c *Catalogue) askTaxCodes(column string, defined func(code string) bool) {
	missing := slices.DeleteFunc(slices.Clone(c.TaxCodes), func(code string) bool {
		_, given := c.Pricing.rateOfCode(code)
		return given || defined(code)
	})
	if len(missing) > 0 {
		c.questions = append(c.questions, reason.New("supplier/ask-tax-codes", column, missing))
	}
}

// readTax returns a row's tax rate in millionths. A bare number below 1 is a fraction, and any other a percentage.
// The prices are needed for a column with amounts of tax: as listed, for one piece, and for a case.
func (r *rowReader) readTax(row listing.Row, scale int, listed, piece, wholeCase *big.Rat) (int64, error) {
	cell := text.Line(row.Cells["tax"])
	if cell == "" {
		return ReadRate(cmp.Or(r.Pricing.TaxRate, r.price.rate))
	}
	if rate, given := r.Pricing.rateOfCode(cell); given || slices.Contains(r.TaxCodes, cell) {
		r.taxed = r.taxed || !given
		return rate, nil
	}
	switch number, rest, err := r.Decimal(row, "tax"); {
	case err != nil:
		return 0, err
	case r.tax.isTaxAmount() && rest != "%":
		tax := exact(number, scale)
		net := cmp.Or(map[string]*big.Rat{perPiece: piece, perCase: wholeCase}[r.tax.basis], listed)
		if r.prices == grossPrices {
			net = new(big.Rat).Sub(net, tax)
		}
		if rate, ok := rateOfAmount(tax, net); ok {
			return rate, nil
		}
		return 0, reason.New("import/cell", row.Row, r.tax.text, reason.New("supplier/tax-amount", cell))
	case rest == "" && strings.HasPrefix(number, "0."):
		return r.scaled(row, "tax", "%", 6, arith.Million)
	}
	return r.scaled(row, "tax", "%", 4, arith.Million)
}
