package words

// sealedWording has the sentences about messages, private details and the bylaw privacy.
var sealedWording = wording{
	messages: Table{
		"sealed/not-reader": {Text: "this text is private, and you are not one of its readers"},
		"sealed/no-key": {
			Text: "this device is waiting for the key, which arrives after syncing with a device of: {0}",
		},
		"sealed/lost": {Text: "no current device has the key to this text"},
		"sealed/old-root": {
			Text: "this text was encrypted for your previous recovery phrase, so it can't be opened",
		},
		"sealed/locked": {Text: "unlock Coop to read this text"},
		"sealed/damaged": {
			Text: "this text is damaged and can't be opened",
			Hint: "ask its author to send it again",
		},
		"sealed/gone":          {Text: "this text was erased, or has not arrived yet", Status: NotFound},
		"sealed/long":          {Text: "the text has {0} characters, and the limit is {1}", Status: Usage},
		"sealed/many-readers":  {Text: "a private text can name at most {0} readers"},
		"sealed/of-another":    {Text: "someone else wrote that text"},
		"details/not-admin":    {Text: "only membership admins can change someone else's private details"},
		"details/named-before": {Text: "these private details were already saved"},
		"bylaw/privacy": {
			Text: "Privacy",
			Hint: "What the app hides from members who are not membership admins, treasurers or auditors. Every" +
				" computer still holds all names, amounts, baskets and receipts, and can tell who wrote to " +
				"whom.",
		},
		"bylaw/privacy-off":      {Text: "Show all trades and balances"},
		"bylaw/privacy-trades":   {Text: "Hide other people's trades"},
		"bylaw/privacy-balances": {Text: "Hide other people's trades and balances"},
		"adopt/sealed-texts": {
			Text: "Members can send private messages and give private details to the membership admins. A new " +
				"bylaw can hide other people's trades and balances; it starts turned off.",
		},
	},
}
