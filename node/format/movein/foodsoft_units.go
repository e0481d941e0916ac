package movein

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"coop/crdt/lazy"
	"coop/node/format/sheet"
	"coop/node/format/tabular"
)

// measure is a unit of weight or volume.
type measure struct {
	symbol, base string
	micros       int64  // its size in millionths of the base
	names        string // in Foodsoft's languages, as [tabular.Fold] returns them, without a final s
}

var measures = []measure{
	{"kg", "g", 1000e6, "kg kilogram kilogramm kilogramme kilogramo"},
	{"hg", "g", 100e6, "hg hectogram hektogram hektogramm hectogramme hectograma"},
	{"dag", "g", 10e6, "dag decagram dekagramm decagramme decagrama"},
	{"g", "g", 1e6, "g gram gramm gramme gramo"},
	{"lb", "g", 453_592_370, "lb pound englischespfund librainglesa livreanglaise pondengel ingilizsterlini"},
	{"oz", "g", 28_349_523, "oz ounce ounceavoirdupoi unze onza once"},
	{"l", "ml", 1000e6, "l litre liter litro"},
	{"dl", "ml", 100e6, "dl decilitre deciliter deziliter decilitro desilitre"},
	{"cl", "ml", 10e6, "cl centilitre centiliter zentiliter centilitro santilitre"},
	{"ml", "ml", 1e6, "ml millilitre milliliter mililitro mililitre"},
}

// measureOf returns the measure with a name, or the zero value for a unit such as "Jar" or "500 g".
func measureOf(unit string) measure {
	name := strings.TrimSuffix(tabular.Fold(unit), "s")
	for _, m := range measures {
		if slices.Contains(strings.Fields(m.names), name) && !strings.ContainsAny(unit, "0123456789½¼¾") {
			return m
		}
	}
	return measure{}
}

// isMetricWeight reports whether goods that are ordered in m become goods by weight.
func (m measure) isMetricWeight() bool { return m.base == "g" && m.micros%1e6 == 0 }

// convert returns n of m in another measure with the same base.
func (m measure) convert(n *big.Rat, to measure) *big.Rat {
	return new(big.Rat).Mul(n, big.NewRat(m.micros, to.micros))
}

// unitCount says how many of a unit the supplier's unit holds.
type unitCount struct {
	unit string
	n    *big.Rat
}

// countOf returns how many of a unit the supplier's unit holds, or nil if the counts do not tell.
func countOf(counts []unitCount, unit string) *big.Rat {
	for _, c := range slices.Backward(counts) {
		if strings.EqualFold(c.unit, unit) {
			return c.n
		}
	}
	wanted := measureOf(unit)
	for _, c := range slices.Backward(counts) {
		if m := measureOf(c.unit); m.base != "" && m.base == wanted.base {
			return m.convert(c.n, wanted)
		}
	}
	return nil
}

// describeContents returns the size of a piece that holds n of a unit.
func describeContents(n *big.Rat, unit string) string {
	switch m := measureOf(unit); {
	case m.symbol == "kg":
		unit = m.symbol
	case m.isMetricWeight():
		n, unit = m.convert(n, measureOf("g")), "g"
	}
	return decimal(n) + " " + unit
}

var unitRatio = lazy.Regexp(`^(\d{0,9}\.?\d{1,9}) (.+)$`)

// readRatioSize reads the layout with unit ratios. A cell such as "20 Jar, 500 gram" says that the supplier's unit
// holds 20 jars of 500 g each. The price is that of the price unit, and the deposit that of the supplier's unit.
func (t *table) readRatioSize(row sheet.Row) (s articleSize, err error) {
	const supplierUnit, customUnit, ratios, step, orderUnit, priceUnit = 3, 4, 5, 8, 9, 11
	whole := cmp.Or(cell(row, supplierUnit), cell(row, customUnit))
	counts, ordered := []unitCount{{whole, big.NewRat(1, 1)}}, cmp.Or(cell(row, orderUnit), whole)
	s.unit = ordered
	for part := range strings.SplitSeq(strings.ReplaceAll(cell(row, ratios), `\,`, " "), ", ") {
		if part == "" {
			continue
		}
		m := unitRatio().FindStringSubmatch(part)
		if m == nil || strings.Trim(m[1], "0.") == "" {
			return s, t.badCell(row, ratios)
		}
		n, _ := new(big.Rat).SetString(m[1])
		outer := counts[len(counts)-1]
		if strings.EqualFold(outer.unit, ordered) {
			s.unit = describeContents(n, m[2])
		}
		counts = append(counts, unitCount{m[2], n.Mul(n, outer.n)})
	}
	if s.step, err = t.numberOr(row, step, 1); err != nil {
		return s, err
	}
	priced := countOf(counts, cmp.Or(cell(row, priceUnit), whole))
	if priced == nil {
		return s, t.badCell(row, priceUnit)
	}
	if s.perCase = countOf(counts, ordered); s.perCase == nil {
		return s, t.badCell(row, orderUnit)
	}
	s.fitUnit(measureOf(ordered))
	s.price, s.deposit = new(big.Rat).Quo(priced, s.perCase), new(big.Rat).Inv(s.perCase)
	if measureOf(cell(row, supplierUnit)).base != "" { // loose goods, of which the supplier delivers any amount
		s.perCase = s.step
	}
	return s, nil
}

// fitUnit converts s from the unit in which Foodsoft's members order to kilograms or whole pieces. One step becomes
// the piece if it is a fraction, or if the unit is too small to have a price.
func (s *articleSize) fitUnit(ordered measure) {
	one, kilogram := big.NewRat(1, 1), measureOf("kg")
	isSmall := ordered.base != "" && ordered.micros <= 100e6
	switch {
	case ordered.isMetricWeight():
		s.unit, s.step, s.perCase = "kg", ordered.convert(s.step, kilogram), ordered.convert(s.perCase, kilogram)
	case s.step.Sign() > 0 && (!s.step.IsInt() || isSmall):
		s.unit = decimal(s.step) + " " + cmp.Or(ordered.symbol, "× "+s.unit)
		s.step, s.perCase = one, new(big.Rat).Quo(s.perCase, s.step)
	}
}
