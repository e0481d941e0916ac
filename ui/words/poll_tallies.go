package words

// tallyMessages has the messages about vote counts, and the text of the effects' menu,
// forms and help.
var tallyMessages = Table{
	"tally/share":          {Text: "To pass, it needs yes votes from {0} of all members."},
	"tally/more-than-half": {Text: "more than half"},
	"tally/two-thirds":     {Text: "two thirds"},
	"tally/simple-majority": {Text: "To pass, it needs enough members to vote, and more yes than no votes. " +
		"Voting ends at the deadline, or once the remaining votes cannot change the result."},

	"effect/usage":     {Text: "{0}  {1}"},
	"effect/kind":      {Text: "there is no effect {0q}", Hint: "use one of {1}", Status: Usage},
	"effect/one-value": {Text: "the field {0q} takes only one value", Status: Usage},
	"effect/choice-gone": {
		Text:   "the option you chose is not available",
		Hint:   "choose again",
		Status: Usage,
	},

	// The names of effects and of their groups. The hint is a description.
	"propose/people": {Text: "People"},
	"propose/money":  {Text: "Money"},
	"propose/rules":  {Text: "Rules"},
	"propose/members": {
		Text: "Make guests members",
		Hint: "They can then vote and use their credit limit.",
	},
	"propose/office": {
		Text: "Assign or remove a role",
		Hint: "Treasurer, moderator or membership admin.",
	},
	"propose/rest": {
		Text: "Mark a member inactive",
		Hint: "Votes no longer wait for someone who has been away for a long time.",
	},
	"propose/recover": {
		Text: "Restore a member's access",
		Hint: "For someone who lost their devices and their recovery phrase.",
	},
	"propose/archive": {
		Text: "Make a computer an archive",
		Hint: "It joins as a guest, stays on and stores the co-op's records. It can't vote or trade.",
	},
	"propose/expel": {Text: "Expel a member", Hint: "They lose access to the co-op."},
	"propose/readmit": {
		Text: "Lift an expulsion",
		Hint: "The person can then rejoin with an invitation.",
	},
	"propose/budget": {
		Text: "Approve a budget",
		Hint: "The treasury may pay someone, as needed or in instalments.",
	},
	"propose/budget-end": {Text: "End a budget", Hint: "The unpaid amount stays in the treasury."},
	"propose/credit-limit": {
		Text: "Change a credit limit",
		Hint: "Sets how far below zero one person's balance may go.",
	},
	"propose/bylaw": {
		Text: "Change a bylaw",
		Hint: "For example the voting rules, the default credit limit or the co-op's purpose.",
	},
	"propose/tellers": {
		Text: "Choose the tellers",
		Hint: "Their computers confirm payments and votes automatically.",
	},
	"propose/erase": {
		Text: "Erase a listing, comment or attachment",
		Hint: "It is erased permanently, whoever wrote it.",
	},
	"propose/upgrade": {
		Text: "Upgrade the co-op's rules",
		Hint: "Older versions of Coop become read-only.",
	},

	// The fields of effects. The hint is help text.
	"form/person":       {Text: "Person"},
	"form/people":       {Text: "People"},
	"form/no-person":    {Text: "There is no one this could apply to."},
	"form/recipient":    {Text: "Recipient"},
	"form/amount":       {Text: "Amount"},
	"form/total":        {Text: "Total amount"},
	"form/credit-limit": {Text: "Credit limit"},
	"form/purpose":      {Text: "Purpose"},
	"form/parts":        {Text: "Number of instalments", Hint: "Leave empty to pay as needed."},
	"form/apart":        {Text: "Days between instalments"},
	"form/version":      {Text: "Version"},
	"form/erase":        {Text: "Proposals can't be deleted, so don't quote the text you want erased."},
	"form/budget":       {Text: "Budget"},
	"form/no-budget":    {Text: "No budget has money left to pay."},
	"form/budget-left":  {Text: "For {0}: {1} of {2} left"},
	"form/office":       {Text: "Role"},
	"form/office-sponsor": {
		Text: "Membership admin",
		Hint: "Invites people and approves join requests",
	},
	"form/office-treasurer": {Text: "Treasurer", Hint: "Pays out approved budgets"},
	"form/office-moderator": {Text: "Moderator", Hint: "Hides inappropriate listings and comments"},
	"form/action":           {Text: "Change"},
	"form/assign":           {Text: "Assign the role"},
	"form/remove":           {Text: "Remove the role"},
	"form/card": {
		Text: "Recovery request",
		Hint: "Call them and ask them to read out the verification code on their screen. Someone else " +
			"could have used their name.",
	},
	"form/no-card": {
		Text: "There are no recovery requests.",
		Hint: "Send the member a recovery invitation. Their request appears here once they use it.",
	},
	"form/replace-teller": {
		Text: "The device that {0} lost was confirming payments and votes. Choose a replacement as part of " +
			"this proposal.",
	},
	"form/seats": {
		Text: "Devices that confirm payments and votes",
		Hint: "Choose three or more that are often on, one per person. More than half of them must confirm each " +
			"payment or vote.",
	},
}
