package tally

import (
	"slices"

	"coop/crdt/reason"
)

var approveSpec = typeSpec{
	name: TypeApprove, shape: Many, maxOptions: 50, quorum: 50, check: checkApprove, count: countApprove,
}

// checkApprove accepts an empty ballot, which approves of no option.
func checkApprove(c Contest, marks []int) error {
	if err := c.checkIndexes(marks); err != nil {
		return err
	}
	if c.Top > 0 && len(marks) > c.Top {
		return reason.New("ballot/too-many", len(marks), c.Top)
	}
	if !slices.IsSorted(marks) {
		return reason.New("ballot/unsorted")
	}
	return nil
}

// countApprove gives the seats to the options with the most approvals.
func countApprove(c Contest, votes []Vote, o *Outcome) {
	o.Totals = make([]int64, len(c.Options))
	blank, own := 0, make([]int, len(c.Options))
	for _, v := range votes {
		if len(v.Marks) == 0 {
			blank += v.copies()
		}
		for _, option := range v.Marks {
			o.Totals[option] += int64(v.copies())
			if !v.ByProxy {
				own[option] += v.copies()
			}
		}
	}
	c.awardByTotal(o, o.byTotal)
	o.Support.Needed = c.requiredSupport(stances{inFavour: o.Cast - blank, neutral: blank})
	leading := slices.Concat(o.Winners, o.Tied)
	if len(leading) > 0 {
		o.Support.Reached = int(o.Totals[leading[len(leading)-1]])
	}
	for _, option := range leading {
		if own[option] < c.Least && o.Support.Missing() == 0 {
			o.Support = Threshold{Needed: c.Least, Reached: own[option]}
		}
	}
	if o.Support.Missing() > 0 {
		o.Carried, o.NeedsLot = false, false
	}
}
