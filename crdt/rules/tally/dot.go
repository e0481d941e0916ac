package tally

import "coop/crdt/reason"

// dotSpec counts like score, but each voter has only Top dots to share among the options.
var dotSpec = typeSpec{name: TypeDot, shape: Numbers, maxOptions: 50, quorum: 50, check: checkDots, count: countSums}

func checkDots(c Contest, marks []int) error {
	if err := c.checkNumbers(marks, c.Top); err != nil {
		return err
	}
	used := 0
	for _, dots := range marks {
		used += dots
	}
	if used > c.Top {
		return reason.New("ballot/dots", used, c.Top)
	}
	return nil
}
