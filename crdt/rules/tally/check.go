package tally

var checkSpec = typeSpec{
	name: TypeCheck, shape: One, answers: simpleAnswers, check: oneOf(simpleAnswers), count: countCheck,
}

// countCheck counts a sense check. It is advisory, so Carried says only that more people said yes than no.
func countCheck(_ Contest, votes []Vote, o *Outcome) {
	o.Totals = countAnswers(votes, len(simpleAnswers))
	o.Support.Reached = int(o.Totals[MarkYes])
	o.Carried = o.Quorate() && o.Totals[MarkYes] > o.Totals[MarkNo]
}
