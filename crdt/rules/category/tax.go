package category

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"coop/crdt/arith"
	"coop/crdt/reason"
)

// Tax on sales and purchases has a liability category for each rate, so it is an ordinary [Part] of a split. Their
// codes are not [Code.Valid], so no treasurer can have used them for anything else.
const taxPrefix = "tax."

// TaxOffice is the category of payments to and from the tax office. Reports show all tax under it.
const TaxOffice Code = taxPrefix + "office"

// ZeroRated is [TaxAt] for the rate 0. Its part of a split has no amount, and tells that rate from an unknown one.
const ZeroRated Code = taxPrefix + "0"

// Percent formats a rate in millionths as a percentage without its sign, such as "5.5".
func Percent(rate int64) string {
	return strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%d.%04d", rate/10_000, rate%10_000), "0"), ".")
}

// TaxAt returns the code of the tax at a rate in millionths, such as "tax.19".
func TaxAt(rate int64) Code { return Code(taxPrefix + Percent(rate)) }

// IsTax reports whether c is [TaxOffice] or a result of [TaxAt].
func (c Code) IsTax() bool { return strings.HasPrefix(string(c), taxPrefix) }

// TaxRate is the inverse of [TaxAt]. The result is false for any other code.
func (c Code) TaxRate() (rate int64, ok bool) {
	percent, isTax := strings.CutPrefix(string(c), taxPrefix)
	if !isTax {
		return 0, false
	}
	whole, decimals, _ := strings.Cut(percent, ".")
	rate, err := strconv.ParseInt(whole+(decimals + "0000")[:4], 10, 64)
	if err != nil || rate < 0 || rate > arith.Million || TaxAt(rate) != c {
		return 0, false
	}
	return rate, true
}

// PutTax adds or renames the categories of a tax, such as "VAT", with the given rates and 0.
func (s *State) PutTax(name string, rates []int64) error {
	put := func(code Code, name string) error {
		c, exists := s.changed.Get(code)
		if !exists && s.changed.Len() >= MaxCategories {
			return reason.New("category/too-many", MaxCategories)
		}
		c.Code = code
		c.Kind = Liability
		c.Name = name
		s.changed.Put(code, c)
		return c.check(true)
	}
	err := put(TaxOffice, name)
	for _, rate := range append([]int64{0}, rates...) {
		err = cmp.Or(err, put(TaxAt(rate), name+" "+Percent(rate)+"%"))
	}
	return err
}
