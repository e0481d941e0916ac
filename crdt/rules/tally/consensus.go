package tally

var consensusAnswers = []Answer{{"block", Blocking}, {"agree", InFavour}, {"abstain", Neutral}, {"disagree", Against}}

// consensusSpec passes a motion if a large enough share agrees and too few block it.
var consensusSpec = typeSpec{
	name: TypeConsensus, shape: One, motion: true, answers: consensusAnswers, quorum: 50, share: 50,
	check: oneOf(consensusAnswers),
	count: func(c Contest, votes []Vote, o *Outcome) { c.countBlockable(consensusAnswers, votes, o, c.shareNeeded) },
}
