package tally

var gradientAnswers = []Answer{
	{"veto", Blocking}, {"oppose", Against}, {"dislike", Against}, {"abstain", Neutral},
	{"accept", InFavour}, {"lean-yes", InFavour}, {"support", InFavour}, {"endorse", InFavour},
}

// gradientsSpec counts like consensus, on the finer scale of the gradients of agreement.
var gradientsSpec = typeSpec{
	name: TypeGradients, shape: One, motion: true, answers: gradientAnswers, quorum: 50, share: 75,
	check: oneOf(gradientAnswers),
	count: func(c Contest, votes []Vote, o *Outcome) { c.countBlockable(gradientAnswers, votes, o, c.shareNeeded) },
}
