package tally

var scoreSpec = typeSpec{
	name: TypeScore, shape: Numbers, maxOptions: 50, quorum: 50, count: countSums,
	check: func(c Contest, marks []int) error { return c.checkNumbers(marks, c.Top) },
}

// countSums gives the seats to the options with the greatest sum of marks.
func countSums(c Contest, votes []Vote, o *Outcome) {
	o.Totals = make([]int64, len(c.Options))
	for _, v := range votes {
		for option, points := range v.Marks {
			o.Totals[option] += int64(points) * int64(v.copies())
		}
	}
	c.awardByTotal(o, o.byTotal)
}
