package tally

// stances is the number of ballots of each [Stance].
type stances struct{ inFavour, neutral, against, blocking int }

// countBlockable counts a motion that blocks can stop. The function support returns how many votes in favour the
// type requires.
func (c Contest) countBlockable(answers []Answer, votes []Vote, o *Outcome, support func(stances) int) {
	o.Totals = countAnswers(votes, len(answers))
	sums := map[Stance]int{}
	for mark, a := range answers {
		sums[a.Stance] += int(o.Totals[mark])
	}
	now := stances{sums[InFavour], sums[Neutral], sums[Against], sums[Blocking]}
	needed := func(s stances) int { return max(c.requiredSupport(s), support(s)) }
	carries := func(s stances) bool {
		return s.blocking < c.blockLimit() && s.inFavour >= needed(s) &&
			s.inFavour+s.neutral+s.against+s.blocking >= o.Turnout.Needed
	}
	best, worst := now, now
	best.inFavour += c.Outstanding
	worst.blocking += c.Outstanding

	o.Support, o.Blocks = Threshold{Needed: needed(now), Reached: now.inFavour}, now.blocking
	o.Carried = carries(now)
	o.Certain = o.Carried && carries(worst)
	o.Possible = carries(best)
}

// blockLimit returns how many blocking ballots stop a motion.
func (c Contest) blockLimit() int { return max(1, c.Clauses.Blocks) }

// shareNeeded returns how many votes in favour meet [Clauses.Share]. It rounds up, to at least one.
func (c Contest) shareNeeded(s stances) int {
	base := s.inFavour + s.against + s.blocking
	if c.Clauses.OfElectorate {
		base = c.Electorate
	}
	if c.Clauses.NoTie {
		return base/2 + 1
	}
	return max(1, Turnout(c.Clauses.Share, base))
}
