package tally

import "cmp"

// The marks of [TypeTime].
const (
	TimeNo = iota
	TimeIfNeedBe
	TimeYes
)

var timeSpec = typeSpec{
	name: TypeTime, shape: Numbers, maxOptions: 50, count: countTime,
	answers: []Answer{TimeNo: {"no", Against}, TimeIfNeedBe: {"if-need-be", Neutral}, TimeYes: {"yes", InFavour}},
	check:   func(c Contest, marks []int) error { return c.checkNumbers(marks, TimeYes) },
}

// countTime prefers the slot that most people can attend, then the one with the most yes answers, then the earliest.
func countTime(c Contest, votes []Vote, o *Outcome) {
	o.Totals, o.IfNeedBe = make([]int64, len(c.Options)), make([]int64, len(c.Options))
	for _, v := range votes {
		for option, mark := range v.Marks {
			if mark != TimeNo {
				o.Totals[option] += int64(v.copies())
			}
			if mark == TimeIfNeedBe {
				o.IfNeedBe[option] += int64(v.copies())
			}
		}
	}
	c.awardByTotal(o, func(a, b int) int {
		return cmp.Or(o.byTotal(a, b), cmp.Compare(o.IfNeedBe[a], o.IfNeedBe[b]),
			cmp.Compare(c.Options[a].From, c.Options[b].From))
	})
}
