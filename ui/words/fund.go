package words

// fundWording has the messages about funds, expense claims, budget rounds, bills and journal entries.
var fundWording = wording{messages: fundMessages}

var fundMessages = Table{
	// Funds.
	"fund/none": {
		Text:   "there is no fund named {0q}",
		Hint:   "choose the treasury or an existing fund",
		Status: NotFound,
	},
	"fund/several":     {Text: "more than one fund matches {0q}", Hint: "use the fund's ID", Status: Usage},
	"fund/name-length": {Text: "enter a name of at most {0} bytes", Status: Usage},
	"fund/name-reserved": {
		Text:   "the name {0q} could be mistaken for another account",
		Hint:   "choose another name",
		Status: Usage,
	},
	"fund/other-unit": {Text: "the account {0} holds only {1}"},
	"fund/no-note":    {Text: "a note is required", Hint: "say what the money is for", Status: Usage},

	// Expense claims.
	"expense/none":  {Text: "there is no expense claim {0}", Status: NotFound},
	"expense/payee": {Text: "an expense can be paid only to a person or a supplier, and {0} is neither"},
	"expense/too-large": {
		Text: "{0} is more than the limit of {1} for an expense claim",
		Hint: "propose a budget for it, so that the members can vote",
	},
	"expense/many-open": {
		Text: "you already have {0} open claims",
		Hint: "wait until some are paid, or withdraw some",
	},
	"expense/many-receipts": {Text: "a claim can have at most {0} receipts", Status: Usage},
	"expense/no-receipt": {
		Text:   "there is no receipt {0}, because this claim has {1 receipt receipts}",
		Status: NotFound,
	},
	"expense/short": {
		Text: "{0} has only {1} available for a claim of {2}",
		Hint: "approve it again once there is enough money. For the treasury, a vote can raise its credit limit",
	},
	"expense/paid":      {Text: "this claim has already been paid"},
	"expense/cancelled": {Text: "this claim has been withdrawn"},
	"expense/own": {
		Text: "you can't approve or refuse a claim that you made or that pays you",
		Hint: "ask someone else to review it",
	},
	"expense/not-treasurer":   {Text: "only treasurers can approve or refuse this claim"},
	"expense/not-member":      {Text: "only members can approve or refuse this claim"},
	"expense/not-claimant":    {Text: "only {0} can withdraw this claim"},
	"expense/approved-before": {Text: "you have already approved this claim", Hint: "it is now up to the others"},
	"expense/needs-approvals": {Text: "it still needs {0 approval approvals}"},
	"expense/no-approver":     {Text: "there is no other member who could approve it"},
	"expense/is-refused":      {Text: "{0} refused it", Hint: "it can be paid only if they approve it after all"},
	"expense/is-unpayable": {
		Text: "it can't be paid yet: {0}",
		Hint: "someone must approve it again when that has changed",
	},
	"expense/is-payable": {Text: "it will be paid when someone approves it again"},

	// Budget rounds.
	"round/none": {Text: "there is no budget round {0q}", Status: NotFound},
	"round/no-end": {
		Text:   "a budget round needs a last day that has not passed",
		Hint:   "write it as year-month-day, such as 2030-03-31",
		Status: Usage,
	},
	"round/short": {
		Text: "{0} has only {1} available for a round of {2}",
		Hint: "choose a smaller amount, or first propose a fund that holds the money",
	},
	"round/title-taken": {Text: "the title {0q} is already taken", Hint: "choose another one"},
	"round/many-open":   {Text: "at most {0} budget rounds can be open at once"},
	"round/closed":      {Text: "this budget round has closed"},
	"round/not-over": {
		Text: "the last day of this round is not over yet",
		Hint: "it will close automatically",
	},
	"round/no-allowance":      {Text: "only people who were members when the round opened can take part"},
	"round/target":            {Text: "a project can't need more than the whole budget of {0}"},
	"round/many-projects":     {Text: "a round can have at most {0} projects"},
	"round/many-own-projects": {Text: "each member can propose at most {0} projects in a round"},
	"round/no-project":        {Text: "this round has no project {0q}", Status: NotFound},
	"round/project-twice": {
		Text:   "a project is listed twice",
		Hint:   "give each project one amount",
		Status: Usage,
	},
	"round/over-allowance": {Text: "your pledges add up to {0}, but your part is {1}"},

	// Bills and journal entries.
	"bill/none": {Text: "there is no bill {0}", Status: NotFound},
	"bill/lines": {
		Text:   "a bill must go to between 1 and {0} people",
		Hint:   "give each of them an amount",
		Status: Usage,
	},
	"bill/not-treasurer":  {Text: "only treasurers can send a bill on behalf of the co-op"},
	"bill/person-twice":   {Text: "{0} is listed twice", Hint: "add the amounts up in one line", Status: Usage},
	"bill/to-oneself":     {Text: "you can't bill yourself", Hint: "remove your own line", Status: Usage},
	"bill/no-amount":      {Text: "the amount for {0} is missing", Status: Usage},
	"bill/not-canceller":  {Text: "only treasurers can cancel a bill on behalf of the co-op"},
	"news/bill-cancelled": {Text: "{0} cancelled the request for {1} from {2} in the bill {3q}"},
	"bill/category": {
		Text:   "only a bill on behalf of the co-op can have a category",
		Hint:   "choose the treasury or a fund as the recipient, or leave the category out",
		Status: Usage,
	},
	"bill/one-unit": {
		Text:   "this bill is in {0}, so it can't have an amount in {1}",
		Hint:   "send a separate bill for each currency",
		Status: Usage,
	},
	"bill/answered": {Text: "this bill has no unanswered requests"},
	"batch/repeated": {
		Text: "this file was already sent with the same note, as {0#}",
		Hint: "change the note, or choose to send it again",
	},
	"batch/sheets": {Text: "{0}", Status: Usage},
	"batch/rows": {
		Text:   "the file has too many rows",
		Hint:   "a bill can have {0}, and a combined payment {1}",
		Status: Usage,
	},
	"batch/extra-cells": {
		Text:   "the row has more cells than expected, perhaps because of a decimal comma",
		Hint:   "put the amount in quotation marks, or add a header row",
		Status: Usage,
	},
	"batch/no-column":        {Text: "{1}", Status: Usage},
	"batch/column-twice":     {Text: "{1}", Status: Usage},
	"journal/none":           {Text: "there is no combined payment {0}", Status: NotFound},
	"journal/legs":           {Text: "a combined payment needs between 1 and {0} payments", Status: Usage},
	"journal/incomplete-leg": {Text: "each payment needs a payer, a recipient and an amount", Status: Usage},
	"journal/same-account":   {Text: "{0} is both the payer and the recipient of one payment", Status: Usage},
	"journal/from-fund": {
		Text: "a combined payment can't take money from {0}",
		Hint: "use an expense claim or a proposal",
	},
	"journal/account":   {Text: "a combined payment can't use the account {0}"},
	"journal/many-open": {Text: "you already have {0} open combined payments", Hint: "withdraw some first"},
	"journal/posted":    {Text: "this combined payment has already been made"},
	"journal/ended":     {Text: "this combined payment was declined or withdrawn"},
	"journal/not-payer": {Text: "only its payers can accept or decline this combined payment"},
	"journal/accepted-before": {
		Text: "you have already accepted this combined payment",
		Hint: "it is now up to the others",
	},

	// Effects and their forms.
	"does/fund":         {Text: "set up the fund {0q}"},
	"does/fund-grant":   {Text: "move {1} from the treasury to the fund {0q}"},
	"does/fund-purpose": {Text: "{0}, for {1q}"},
	"does/round":        {Text: "open the budget round {0q} with {1} from the treasury, until {2d}"},
	"does/round-fund":   {Text: "open the budget round {0q} with {1} from the fund {3}, until {2d}"},
	"propose/fund":      {Text: "Create or add to a fund", Hint: "Set money aside for one purpose."},
	"propose/round": {
		Text: "Open a budget round",
		Hint: "Let the members divide a budget among projects.",
	},
	"form/fund-name": {Text: "Name", Hint: "Use the name of an existing fund to add to it."},
	"form/fund-amount": {
		Text: "Amount from the treasury",
		Hint: "The treasury may go below zero for this. Enter 0 for an empty fund.",
	},
	"form/fund-purpose": {Text: "Purpose (optional)"},
	"form/round-title":  {Text: "Name of the round"},
	"form/round-amount": {Text: "Budget", Hint: "Every member gets an equal part to pledge."},
	"form/round-until": {
		Text: "Last day for pledges",
		Hint: "Year-month-day, such as 2030-03-31. Leave time for this vote and for proposing projects.",
	},
	"form/round-fund": {Text: "Paid from", Hint: "It must hold the whole budget when the vote passes."},

	// Bylaws.
	"bylaw/group-expenses": {Text: "Expense claims"},
	"bylaw/expense-votes": {
		Text: "Approvals for an expense claim",
		Hint: "How many other people must approve a claim before it is paid.",
	},
	"bylaw/expense-max": {Text: "Largest expense claim", Hint: "Larger expenses need a vote."},
	"bylaw/treasury-limit": {
		Text: "Treasury's credit limit",
		Hint: "How far below zero expense claims may take the treasury.",
	},

	// Records, statement lines, tasks and notifications.
	"says/expense-claim":    {Text: "claimed {0} for {1q}"},
	"says/expense-approve":  {Text: "approved the claim {0}"},
	"says/expense-refuse":   {Text: "refused the claim {0}"},
	"says/expense-cancel":   {Text: "withdrew the claim {0}"},
	"says/round-propose":    {Text: "proposed the project {0q} in {1}"},
	"says/round-pledge":     {Text: "pledged in {0}"},
	"says/round-close":      {Text: "ended the budget round {0}"},
	"says/bill":             {Text: "sent the bill {0q}"},
	"says/journal":          {Text: "proposed the combined payment {0q}"},
	"says/journal-accept":   {Text: "accepted the combined payment {0}"},
	"says/journal-decline":  {Text: "ended the combined payment {0}"},
	"cause/fund-grant":      {Text: "money set aside by a decision"},
	"cause/expense":         {Text: "expense claim"},
	"cause/round-award":     {Text: "project funded in {0}"},
	"cause/journal":         {Text: "part of a combined payment"},
	"task/expense-approve":  {Text: "{0} claims {1} for {2}"},
	"task/expense-retry":    {Text: "the claim by {0} of {1} for {2} can now be paid"},
	"task/journal":          {Text: "{0} asks you to accept the combined payment {1}"},
	"task/pledge":           {Text: "you have {0} to pledge in {1}"},
	"news/expense-paid":     {Text: "the claim {0} was approved, and {1} was paid to {2}"},
	"news/expense-refused":  {Text: "{0} refused the claim {1}"},
	"news/round-open":       {Text: "the budget round {0} is open for projects and pledges"},
	"news/round-closed":     {Text: "the budget round {0} has closed, and projects received {1}"},
	"news/journal-posted":   {Text: "the combined payment {0} has been made"},
	"news/journal-declined": {Text: "{0} ended the combined payment {1}, so nothing was paid"},
}
