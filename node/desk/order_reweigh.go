package desk

import (
	"slices"
	"strings"

	"coop/crdt/rules/order"
	"coop/internal/scale"
)

// A weight after the settlement is an adjustment for the difference in price, whose reason states that weight. Before
// [member.LateWeights], that reason is its only record.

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

// LatestWeight returns the number of [PortionUnit] that a member's portion was given after the settlement, or "".
func LatestWeight(orders *order.State, key order.Key, sold order.Sold) string {
	if w, ok := orders.LateWeightOf(key, sold.Number); ok {
		return scale.Format(w.Actual, PortionUnit(sold.Article()))
	}
	return Reweighed(orders.TabOf(key.In, key.Of), sold.Article())
}

// Reweighed returns the number of [PortionUnit] in a tab's latest [ReweighedNote] for an article, or "".
func Reweighed(t order.Tab, a order.Article) string {
	for _, made := range slices.Backward(t.Adjustments) {
		if number := WeightInNote(made.Note, a); number != "" {
			return number
		}
	}
	return ""
}

// WeightInNote returns the number of [PortionUnit] that a [ReweighedNote] for an article states, or "" for any other.
func WeightInNote(note string, a order.Article) string {
	rest, names := strings.CutPrefix(note, reweighedPrefix(a))
	number, weighs := strings.CutSuffix(rest, " "+PortionUnit(a))
	if names && weighs && strings.Trim(number, "0123456789.") == "" {
		return number
	}
	return ""
}
