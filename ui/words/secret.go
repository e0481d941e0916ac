package words

// secretWording has the sentences about the progress of secret ballots.
var secretWording = wording{
	messages: Table{
		"task/support":      {Text: "decide whether to support the secret ballot {1} by {0}"},
		"task/secret-proxy": {Text: "vote on {1} on behalf of {0}"},
		"task/secret-count": {
			Text: "the count of {0} is waiting for {1}",
			Hint: "these trustees need to open Coop on their computers and sync",
		},
		"trustees/low": {
			Text: "keys for secret ballots are running low, and new ones are waiting for {0}",
			Hint: "ask these trustees to open Coop and sync, or propose other trustees",
		},
		"trustees/lost": {
			Text: "no keys for secret ballots can be made, because {0} was removed",
			Hint: "propose new trustees",
		},
		"trustees/failed": {
			Text: "no more keys for secret ballots are made, because faulty ones came from {0}",
			Hint: "propose new trustees",
		},
		"record/supports":      {Text: "supported the secret ballot {0}"},
		"record/secret-ballot": {Text: "cast the secret vote of {1} on {0}"},
		"record/secret-share":  {Text: "helped to count {0} as a trustee"},
		"record/makes-key":     {Text: "helped to make a key for secret ballots"},
		"record/disputes-key":  {Text: "reported a faulty key for secret ballots"},
		"news/supported":       {Text: "{0} supported your secret ballot {1}"},
		"news/secret-refused":  {Text: "your vote on {0} was not accepted: {1}"},
		"news/uncounted":       {Text: "the secret ballot {0} ended without a result"},
		"secret/spoiled":       {Text: "the encrypted vote is invalid"},
		"secret/false-share":   {Text: "A false contribution to the count came from {0}. It was ignored."},
		"secrecy/label":        {Text: "Secret ballot"},
		"secrecy/ballot":       {Text: "secret"},
		"secrecy/no-result":    {Text: "No result"},
		"secrecy/majority":     {Text: "To pass, it needs enough members to vote, and more yes than no votes."},
		"secrecy/unsupported":  {Text: "Voting begins when a second member supports it."},
		"secrecy/no-key":       {Text: "Voting can't begin yet: {0}."},
		"secrecy/pending":      {Text: "Voting begins when the tellers have confirmed it."},
		"secrecy/voting":       {Text: "The votes are counted after voting ends, if at least {0} people have voted."},
		"secrecy/counting":     {Text: "The count needs {0} more of these trustees to open Coop and sync: {1}."},
		"secrecy/counted":      {Text: "Counted by {0}."},
		"secrecy/unopened": {
			Text: "The votes can't be counted, because no valid contribution came from {0}.",
		},
		"secrecy/too-few": {
			Text: "Fewer than {0} people voted. To keep their votes secret, they were not counted.",
		},
		"secrecy/never-keyed":     {Text: "Voting never began, because the trustees made no key in time."},
		"secrecy/never-supported": {Text: "Voting never began, because no second member supported it."},
		"secrecy/uncounted":       {Text: "The votes were not counted and stay secret."},
		"tracking/unsent":         {Text: "Not sent yet. Keep the app open."},
		"tracking/pending":        {Text: "This vote was sent and is waiting for confirmation."},
		"tracking/confirmed":      {Text: "This vote is confirmed."},
		"tracking/counted":        {Text: "This vote was counted."},
		"tracking/uncounted":      {Text: "This vote was not counted."},
	},
}
