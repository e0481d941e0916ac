package words

// tallies has the messages about vote counts and effects.
var tallies = Table{
	"tally/share":          {Text: "To pass, it needs yes votes from {0} of all members."},
	"tally/more-than-half": {Text: "more than half"},
	"tally/two-thirds":     {Text: "two thirds"},
	"tally/simple-majority": {Text: "To pass, it needs enough members to vote, and more yes than no votes. " +
		"Voting ends at the deadline, or once the remaining votes cannot change the result."},
}
