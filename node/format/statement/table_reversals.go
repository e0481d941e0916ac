package statement

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/node/format/sheet"
)

// A cash book often writes all amounts as positive beside a word for their direction, and a refund as negative.

// countSignsBeside is [table.countSigns] for the amounts of the rows whose cell in a column passes a test.
func (t *table) countSignsBeside(column int, test func(word string) bool) (positive, negative int) {
	some := *t
	some.dated = slices.DeleteFunc(slices.Clone(t.dated), func(row sheet.Row) bool {
		return !test(joinText(row.Cell(column).Text))
	})
	return some.countSigns("amount")
}

// findReversals notes the usual sign of each direction whose amounts have both signs.
func (t *table) findReversals() {
	t.mixedSigns = map[Amount]Amount{}
	if !t.has("sign") || t.layout.Signs == "ignore" {
		return
	}
	for _, direction := range []Amount{1, -1} {
		inDirection := func(word string) bool { return t.direction(word) == direction }
		if positive, negative := t.countSignsBeside(t.columns["sign"][0], inDirection); min(positive, negative) > 0 {
			t.mixedSigns[direction] = Amount(cmp.Or(cmp.Compare(positive, negative), 1))
		}
	}
}

// directed gives an amount its direction, or the other one if it is a reversal.
func (t *table) directed(sum, direction Amount) Amount {
	if usual, mixed := t.mixedSigns[direction]; mixed {
		return sum * usual * direction
	}
	return max(sum, -sum) * direction
}

// doubtReversals asks about the rows that were taken for reversals. Without a column of directions, it asks about
// one that divides the rows into two types, both with mostly positive amounts.
func (t *table) doubtReversals() error {
	if len(t.mixedSigns) > 0 && t.layout.Signs == "" {
		return reason.New("statement/refunds", t.title(t.amountColumn()))
	}
	if _, negative := t.countSigns("amount"); negative == 0 || !t.trustsSigns() || t.layout.chose("sign") || t.isNet {
		return nil
	}
	for _, i := range t.spare {
		isPositive := func(word string) bool {
			positive, negative := t.countSignsBeside(i, func(w string) bool { return w == word })
			return positive >= negative
		}
		words := t.values(i)
		if len(words) == 2 && (typeHeading().MatchString(t.heading(i)) || areDirections(words)) &&
			every(words, isPositive) {
			return reason.New("statement/direction", t.title(i))
		}
	}
	return nil
}
