package words

// rulesWording has the messages about versions of the rules, and about what all subjects of version 2 share.
var rulesWording = wording{
	messages: Table{
		"rules/upgrade-needed": {
			Text: "your co-op needs to upgrade before it can use this feature",
			Hint: "to start the vote: coop proposal open --title Upgrade --effect rules:{0}",
		},
		"rules/no-such-version": {
			Text: "there is no version {0} of the rules", Hint: "choose 1 to {1}", Status: Usage,
		},
		"clause/choice":    {Text: "{0} can't be set to {1q}", Hint: "choose one of: {2}", Status: Usage},
		"close/not-teller": {Text: "only a teller's computer can confirm that a deadline has passed"},
		"close/twice":      {Text: "this computer has already confirmed that the deadline has passed"},
		"id/short":         {Text: "the ID {0q} is too short", Hint: "type at least {1} characters", Status: NotFound},
		"id/several":       {Text: "{1} IDs start with {0q}", Hint: "type more characters of the ID", Status: NotFound},

		"form/office-buyer":   {Text: "buyer", Hint: "manages suppliers, orders and the shop"},
		"form/office-auditor": {Text: "auditor", Hint: "checks and signs the books"},
	},
	pageHints: map[string]string{
		"rules/upgrade-needed": "a member can propose the upgrade under Decisions",
	},
}
