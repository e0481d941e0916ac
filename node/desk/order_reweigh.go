package desk

import (
	"slices"
	"strings"

	"coop/crdt/order"
	"coop/internal/scale"
)

// A settled order keeps the weights that it charged. A later one is an adjustment for the difference in price, whose
// reason states that weight.

func reweighedPrefix(a order.Article) string { return a.Name + " (" + a.Code + "): " }

// PortionUnit returns the unit in which portions of an article are weighed or measured.
func PortionUnit(a order.Article) string {
	if a.Weighed() {
		return "kg"
	}
	return scale.Unit(a.Measure)
}

// ReweighedNote returns the reason of the adjustment for a portion of n grams or millilitres.
func ReweighedNote(a order.Article, n int64) string {
	return reweighedPrefix(a) + scale.Format(n, PortionUnit(a)) + " " + PortionUnit(a)
}

// Reweighed returns the number of [PortionUnit] in a tab's latest [ReweighedNote] for an article, or "".
func Reweighed(t order.Tab, a order.Article) string {
	for _, made := range slices.Backward(t.Adjustments) {
		rest, names := strings.CutPrefix(made.Note, reweighedPrefix(a))
		number, weighs := strings.CutSuffix(rest, " "+PortionUnit(a))
		if names && weighs && strings.Trim(number, "0123456789.") == "" {
			return number
		}
	}
	return ""
}
