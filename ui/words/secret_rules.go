package words

// secretRulesWording has the sentences of the rules for secret ballots and their trustees.
var secretRulesWording = wording{
	messages: Table{
		"bylaw/secret-people": {
			Text: "Secret ballots for votes about people",
			Hint: "1 makes admissions, suspensions, expulsions and elections secret if at least five members can " +
				"vote. Choose trustees first. 0 turns this off.",
		},
		"does/trustees": {Text: "have {0} hold the keys for secret ballots"},
		"propose/trustees": {
			Text: "Choose trustees for secret ballots",
			Hint: "Their computers count secret ballots together. No cryptographer has reviewed this feature yet.",
		},
		"form/trustees": {
			Text: "Computers that hold the keys",
			Hint: "Choose three to seven, one per person. Counting needs more than half of them. That many could " +
				"also read the votes if they cheated together.",
		},
		"trustees/number": {Text: "choose {1} to {2} trustees, not {0}", Status: Usage},
		"trustees/not-member": {
			Text: "{0} can't be a trustee",
			Hint: "choose full members who are not suspended",
		},
		"trustees/twice": {
			Text:   "{0} is named twice",
			Hint:   "choose one computer per person",
			Status: Usage,
		},
		"trustees/phone": {
			Text: "a phone can't hold the keys for secret ballots",
			Hint: "choose members who use Coop on a computer",
		},
		"trustees/storage": {Text: "this computer can't read or save its keys for secret ballots: {0}"},
		"trustees/secrets-lost": {
			Text: "this computer's keys for secret ballots are damaged",
			Hint: "propose the trustees again, so that they make new keys",
		},
		"ceremony/not-due": {Text: "the key for secret ballots does not need this step from this computer"},
		"secret/required":  {Text: "the bylaws require a secret ballot for this decision"},
		"secret/type": {
			Text:   "this type of vote can't be secret ({0})",
			Hint:   "choose yes or no, sense check, approval, score or time",
			Status: Usage,
		},
		"secret/few-voters": {
			Text: "a secret ballot needs at least {0} voters, and this one has {1}",
			Hint: "add it to a meeting as an ordinary vote, and vote on paper there",
		},
		"secret/no-trustees": {
			Text: "the co-op has no trustees for secret ballots yet",
			Hint: "propose three to seven trustees first",
		},
		"secret/many-open": {
			Text: "you already have {0} secret ballots open",
			Hint: "wait until one ends, or ask another member to start this one",
		},
		"secret/many-boxes": {
			Text:   "this secret ballot would have {0} boxes, and the limit is {1}",
			Hint:   "use fewer options or a lower top score",
			Status: Usage,
		},
		"secret/fixed": {
			Text: "a secret ballot can't be changed once a second member has supported it",
			Hint: "withdraw it and start a new one",
		},
		"secret/not-secret":  {Text: "this proposal is not a secret ballot"},
		"secret/supported":   {Text: "a second member has already supported this secret ballot"},
		"secret/own-support": {Text: "you can't support your own proposal", Hint: "ask another member"},
		"secret/officer-supports": {
			Text: "supporting this election ends its nominations",
			Hint: "ask the meeting's chair or secretary to support it",
		},
		"secret/unsupported": {Text: "voting begins when a second member supports this secret ballot"},
		"secret/no-key": {
			Text: "voting begins when the trustees' computers have made a key",
			Hint: "ask the trustees to open Coop and sync",
		},
		"secret/pending": {
			Text: "voting begins when the tellers have confirmed this secret ballot",
			Hint: "sync, then try again",
		},
		"secret/late":        {Text: "voting has closed, so this secret vote does not count"},
		"secret/open-ballot": {Text: "a secret ballot accepts only encrypted votes"},
		"secret/reason": {
			Text:   "a secret vote can't have a reason, because everyone could read it",
			Status: Usage,
		},
		"secret/other-poll":   {Text: "the vote was encrypted for another ballot or key", Hint: "vote again"},
		"secret/no-share-due": {Text: "the count does not need this computer's part"},
		"secret/other-sum":    {Text: "this trustee counted other votes than those at the close"},
	},
}
