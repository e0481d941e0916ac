package tally

var consentAnswers = []Answer{{"object", Blocking}, {"consent", InFavour}, {"stand-aside", Neutral}}

var consentSpec = typeSpec{
	name: TypeConsent, shape: One, motion: true, answers: consentAnswers, quorum: 50,
	check: oneOf(consentAnswers), count: countConsent,
}

// countConsent passes a motion unless too many object. Only [Clauses.Silence] lets it pass without any ballot.
func countConsent(c Contest, votes []Vote, o *Outcome) {
	o.Turnout.Needed = max(1, o.Turnout.Needed)
	if c.Clauses.Silence {
		o.Turnout.Needed = 0
	}
	c.countBlockable(consentAnswers, votes, o, func(stances) int { return 0 })
}
