// Package scale reads and writes what a portion of pieces measures, in the unit that its article is sold by.
package scale

import (
	"math"
	"strconv"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/rules/order"
)

const gramsPerOunce = 28.349523

var (
	imperial        = lazy.Regexp(`(?i)(?:^|[^\pL])(lb|oz)s?\b`)
	poundsAndOunces = lazy.Regexp(`(?i)^\s*(\d{1,4})\s*lbs?\s*(\d\d?(?:\.\d)?)\s*oz\s*$`)
)

// Unit returns kg, l, lb or oz for a measure such as "250 g", or "" if it states no size.
func Unit(measure string) string {
	switch order.SizeOf(measure).Unit {
	case "":
		return ""
	case "ml":
		return "l"
	}
	if m := imperial().FindStringSubmatch(measure); m != nil {
		return strings.ToLower(m[1])
	}
	return "kg"
}

// Format returns grams or millilitres as a number of a [Unit]. It is the shortest one that gives n when it is typed.
func Format(n int64, unit string) string {
	size := map[string]float64{"lb": 16 * gramsPerOunce, "oz": gramsPerOunce}[unit]
	if size == 0 {
		size = 1000
	}
	var number float64
	for _, parts := range []float64{1, 10, 20, 100, 8, 1000} {
		if number = math.Round(float64(n)/size*parts) / parts; int64(math.Round(number*size)) == n {
			break
		}
	}
	return strconv.FormatFloat(number, 'f', -1, 64)
}

// Complete adds pounds or ounces to a bare number if that is the [Unit], and turns "1 lb 2 oz" into ounces.
func Complete(typed, unit string) string {
	if m := poundsAndOunces().FindStringSubmatch(typed); m != nil {
		pounds, _ := strconv.ParseFloat(m[1], 64)
		ounces, _ := strconv.ParseFloat(m[2], 64)
		return strconv.FormatFloat(16*pounds+ounces, 'f', 1, 64) + " oz"
	}
	typed = strings.TrimSpace(typed)
	if (unit == "lb" || unit == "oz") && strings.Trim(typed, "0.,") != "" && strings.Trim(typed, "0123456789.,") == "" {
		return typed + " " + unit
	}
	return typed
}
