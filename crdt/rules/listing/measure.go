package listing

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"coop/crdt/amount"
	"coop/crdt/lazy"
	"coop/crdt/reason"
)

var pieceWords = strings.Fields("piece pieces pc pcs stück stk pièce dozen")

func isSmallMeasure(word string) bool {
	u, _ := FindMeasure(plainName(word))
	return u.Small
}

// isPhysical reports whether word is a unit of weight, volume or length.
func isPhysical(word string) bool {
	_, known := FindMeasure(plainName(word))
	return known
}

func isMeasure(word string) bool { return isPhysical(word) || slices.Contains(pieceWords, word) }

var bareNumber = lazy.Regexp(`^[0-9]+([.,][0-9]+)*$`)

func isBareNumber(cell string) bool { return bareNumber().MatchString(cell) }

// priceOf parses a row's price. The unit comes from the cell, the currency column or the heading,
// in that order. The quantity priced comes from the cell, or else is per.
func (o TableOptions) priceOf(r cells, cols columns, per string) (Price, error) {
	c := cols.of["price"]
	for _, money := range []string{c.money, clean(r["currency"])} {
		if money == "" {
			continue
		}
		unit, err := o.Reader.unit(money)
		if err != nil {
			return Price{}, err
		}
		o.Unit = unit
	}
	price, err := o.Reader.Price(r["price"])
	if price.Kind != PriceAmount && price.Kind != PriceRange {
		return price, err
	}
	inCents := !cols.has("kind") && slices.Contains(centWords, strings.ToLower(price.Unit)) &&
		!slices.Contains(o.Units, price.Unit) && o.Unit != "" && o.Unit != price.Unit
	if inCents || (c.cents && price.Unit == o.Unit) {
		price.From, price.To, price.Unit = hundredth(price.From), hundredth(price.To), o.Unit
	}
	price.Per = cmp.Or(price.Per, per)
	return price, err
}

// hundredth divides a decimal number by 100. It leaves "" unchanged.
func hundredth(number string) string {
	if number == "" {
		return ""
	}
	whole, decimals, _ := strings.Cut(number, ".")
	whole = strings.Repeat("0", max(0, 3-len(whole))) + whole
	return amount.Plain(whole[:len(whole)-2] + "." + whole[len(whole)-2:] + strings.TrimRight(decimals, "0"))
}

// perOf returns the quantity that a row's price is for. That is the first of these: what the "per"
// column says, what the price heading says, the contents of one piece, or the unit of measure. An
// error concerns the returned field.
func (o TableOptions) perOf(r cells, cols columns) (per, field string, err error) {
	unit, heading := strings.TrimLeft(clean(r["unit"]), "/ "), cols.of["price"].per
	if per = clean(r["per"]); per == "" && !slices.Contains(genericUnits, heading) {
		per = heading
	}
	if per != "" {
		per, err = o.withUnit(per, unit)
		return per, "per", err
	}
	size := clean(r["measure"])
	if size == "" || !unicode.IsDigit([]rune(size)[0]) {
		return cmp.Or(unit, heading), "", nil
	}
	if own := cols.of["measure"].per; own != "" && isBareNumber(size) {
		if size, err = o.withUnit(size, own); err != nil || size == unit {
			return size, "measure", err
		}
	}
	switch {
	case isBareNumber(size) && unit == "":
		return heading, "", nil
	case !isBareNumber(size) && isPhysical(unit) && !isSmallMeasure(unit) && size != "1 "+unit:
		return "", "measure", reason.New("price/two-measures", size, unit)
	}
	per, err = o.withUnit(size, unit)
	return per, "measure", err
}

// withUnit appends a unit to a quantity that is only a number.
func (o TableOptions) withUnit(quantity, unit string) (string, error) {
	if strings.ContainsFunc(quantity, unicode.IsLetter) {
		return quantity, nil
	}
	number, _, err := amount.Read(quantity, o.Marks)
	switch {
	case isAmbiguous(err):
		return "", err
	case err != nil || strings.Trim(number, "0.") == "":
		return "", reason.New("price/per-unknown", quantity)
	}
	if strings.Contains(number, ".") {
		number = strings.TrimSuffix(strings.TrimRight(number, "0"), ".")
	}
	if number == "1" {
		return unit, nil
	}
	return clean(amount.Plain(number) + " " + unit), nil
}
