package words

// classWording has the sentences about classes of member.
var classWording = wording{messages: Table{
	"class/unknown":  {Text: "there is no class of member called {0q}", Status: NotFound},
	"class/too-many": {Text: "a co-op can have at most {0} classes of member"},
	"class/default": {
		Text: "{0q} is the first class, in which all members start",
		Hint: "it must have a vote, and can only be removed after all other classes",
	},
	"class/has-seats": {
		Text: "{0q} must be a voting class to have seats on {1q}",
		Hint: "change the board's seats",
	},
	"class/has-members": {
		Text: "the class {0q} still has members",
		Hint: "move them to another class first",
	},
	"class/not-consented": {Text: "you have no consent to withdraw"},
	"class/loses-no-vote": {
		Text: "{0} would not lose a vote by moving to {1q}",
		Hint: "propose an ordinary move to that class",
	},
	"class/needs-consent": {
		Text: "{0} has not agreed to lose their vote by moving to {1q}",
		Hint: "ask them to agree first. A move without consent needs a hearing",
	},
	"class/last-voter": {Text: "{0} is the last member who can vote"},
	"class/no-vote": {
		Text: "your class of member has no vote",
		Hint: "you can still join the discussion",
	},
	"class/vote":         {Text: "a class is voting or non-voting, not {0q}", Status: Usage},
	"does/class":         {Text: "set up the class {0q}: {1}"},
	"does/class-vote":    {Text: "with a vote"},
	"does/class-no-vote": {Text: "without a vote"},
	"does/class-dues":    {Text: "dues of {0} per period"},
	"does/class-limit":   {Text: "a credit limit of {0}"},
	"does/class-end":     {Text: "remove the class {0q}"},
	"does/class-move":    {Text: "move {0} to the class {1q}"},
	"does/class-demote":  {Text: "take the vote from {0} by moving them to the class {1q}"},
	"propose/class": {
		Text: "Set up or change a class of member",
		Hint: "It can have its own dues and credit limit.",
	},
	"propose/class-move": {Text: "Move people to a class"},
	"propose/class-demote": {
		Text: "Take a member's vote",
		Hint: "After a hearing, they move to a class without a vote.",
	},
	"propose/class-end": {Text: "Remove a class of member"},
	"form/class":        {Text: "Class of member"},
	"form/no-class":     {Text: "Your co-op has no classes of member."},
	"form/class-name": {
		Text: "Name of the class",
		Hint: "For example: Workers. All members start in the first class that you create.",
	},
	"form/class-vote":       {Text: "Voting rights"},
	"form/class-voting":     {Text: "Its members have a vote"},
	"form/class-non-voting": {Text: "Its members have no vote"},
	"form/class-dues":       {Text: "Own dues per period (optional)"},
	"form/class-limit": {
		Text: "Own credit limit (optional)",
		Hint: "Where you leave an amount empty, the co-op's standard applies.",
	},
	"record/class-consent":           {Text: "agreed to be moved to the class {0q}"},
	"record/class-consent-withdrawn": {Text: "withdrew their consent to be moved to another class"},
}}
