package words

// manageWording has the messages about managing polls, their endings, templates, discussions and audit files.
var manageWording = wording{messages: Table{
	"bylaw/all-voted":       {Text: "When everyone has voted"},
	"bylaw/all-voted-close": {Text: "End voting early"},
	"bylaw/all-voted-wait":  {Text: "Wait for the deadline"},

	"tally/most-cast":        {Text: "More than half of the votes cast must be yes."},
	"tally/of-cast":          {Text: "At least {0}/{1} of the votes cast must be yes."},
	"tally/with-abstentions": {Text: "{0} Abstentions count as votes cast."},
	"tally/fixed-number":     {Text: "It needs {0 vote votes} in favour."},

	"poll/needs-names": {Text: "sign-ups and draws need names, so they cannot be counted in the room"},
	"poll/copies":      {Text: "each number of votes must be from 1 to {0}", Status: Usage},

	"vote/in-room": {Text: "the votes were already counted in the room"},
	"vote/option-added": {
		Text: "an option was added while you were voting",
		Hint: "check the options, then vote again",
	},

	"manage/of-another":   {Text: "only {0}, who made the proposal, can do this"},
	"manage/old-proposal": {Text: "this proposal was made under the first rules, and cannot be changed"},
	"manage/too-often":    {Text: "this can be done at most {0} times for one proposal"},
	"manage/of-meeting":   {Text: "this vote is part of a meeting", Hint: "move the meeting instead"},
	"manage/fixed-options": {
		Text: "options cannot be added to a run-off, or to a poll that makes changes",
		Hint: "withdraw it and start a new poll",
	},
	"manage/own-request": {Text: "another member must agree to your request"},
	"manage/subject":     {Text: "this proposal is about you, so another member must agree"},
	"manage/no-request": {
		Text: "there is no such request, or it was already answered or replaced",
		Hint: "check the proposal again",
	},
	"manage/not-later": {
		Text:   "choose a new deadline in the future, no earlier than the original one",
		Status: Usage,
	},
	"manage/too-late":      {Text: "voting can stay open for at most {0} days", Status: Usage},
	"manage/all-voted":     {Text: "everyone else has already voted"},
	"manage/just-reminded": {Text: "you sent a reminder less than {0} hours ago", Hint: "try again tomorrow"},

	"deadline/unreadable": {
		Text:   "{0q} is not a date and time",
		Hint:   "write it like 2027-01-14 18:00",
		Status: Usage,
	},
	"deadline/days-or-time": {
		Text:   "enter either a number of days above 0 or the time when voting ends",
		Status: Usage,
	},
	"deadline/too-soon": {Text: "under the bylaws, this vote can end {0} at the earliest", Status: Usage},

	"managed/option":          {Text: "{0} added the option {1q}."},
	"managed/reminded":        {Text: "{0} reminded those who had not voted."},
	"managed/extended":        {Text: "{0} set voting to end {1}."},
	"managed/withdrawn":       {Text: "{0} withdrew the proposal."},
	"managed/seconded":        {Text: "{0} {1} agreed."},
	"managed/asks-extension":  {Text: "{0} wants voting to end {1}. A second member must agree."},
	"managed/asks-withdrawal": {Text: "{0} wants to withdraw the proposal. A second member must agree."},

	"record/extends":        {Text: "asked for voting on {0} to end {1}"},
	"record/withdraws-poll": {Text: "asked to withdraw {0}"},
	"record/adds-option":    {Text: "added an option to {0}"},
	"record/reminds-voters": {Text: "reminded the voters of {0}"},
	"record/seconds":        {Text: "agreed to extend or withdraw {0}"},
	"record/cancels-change": {Text: "cancelled their request to change {0}"},

	"news/extended":     {Text: "voting on {0} now ends {1}"},
	"news/option-added": {Text: "{0} added an option to {1}"},
	"news/reminded":     {Text: "{0} reminds you to vote on {1}"},
	"news/discussion":   {Text: "{0} started the discussion {1}"},

	"task/vote-on-option":    {Text: "vote again on {0}, which has a new option"},
	"task/second-extension":  {Text: "decide whether {0} may extend {1}"},
	"task/second-withdrawal": {Text: "decide whether {0} may withdraw {1}"},

	"summary/no-tie": {Text: "{0} A tie is not enough."},

	"forecast/void":         {Text: "If voting ended now, nothing would be decided."},
	"forecast/with-proxies": {Text: "{0} This includes {1 vote votes} by proxy."},

	"ending/would-be-void": {
		Text: "This vote is at risk because {0}. {1}",
		Hint: "It must also succeed among the current members. Ask for more votes, or start a new vote.",
	},
	"ending/void": {
		Text: "This vote is void because {0}. {1}",
		Hint: "Start a new vote, in which all current members can take part.",
	},
	"ending/turnout": {
		Text: "The turnout was too low: {0 member members} voted, and the minimum was {1}.",
		Hint: "Start a new vote with more time, or take the question to a meeting.",
	},
	"ending/few-current":  {Text: "After that change, it has {0 vote votes} and needs a turnout of {1}."},
	"ending/other-result": {Text: "After that change, the count has a different result."},
	"ending/left":         {Text: "{0} lost the right to vote after it started"},
	"ending/joined":       {Text: "{0 person people} gained the right to vote after it started"},
	"ending/left-and-joined": {
		Text: "{0} lost the right to vote after it started, and {1 person people} gained it",
	},
	"ending/quorum-raised": {Text: "the minimum turnout was raised after it started"},
	"ending/not-concluded": {Text: "Nothing was decided, because the meeting did not vote on it."},
	"ending/inquorate":     {Text: "Nothing was decided, because too few took part in the vote."},

	"date/no-winner": {
		Text: "this poll has not chosen a date",
		Hint: "use a time poll that has been decided",
	},
	"date/called":     {Text: "the meeting {0} was already called"},
	"date/needs-time": {Text: "a whole day won, so enter the time when the meeting starts", Status: Usage},

	"discussion/none": {Text: "there is no discussion {0q}", Status: NotFound},

	"template/none":     {Text: "there is no template {0q}", Status: NotFound},
	"template/several":  {Text: "several templates match {0q}", Hint: "use the ID of one", Status: Usage},
	"template/name":     {Text: "give the template a name of up to {0} characters", Status: Usage},
	"template/negative": {Text: "the numbers in a template cannot be negative", Status: Usage},
	"template/too-many": {Text: "you already have {0} templates", Hint: "delete one first"},
	"template/file": {
		Text:   "this is not a template file",
		Hint:   "choose a template that was downloaded from Coop",
		Status: Usage,
	},

	"blt/seed": {
		Text:   "the file must give one seed, as 64 hexadecimal digits",
		Hint:   "export the ballots again, or remove this line",
		Status: Usage,
	},

	"evidence/permanent": {
		Text: "all names, devices, votes, payments and orders with their notes, and the text of all proposals," +
			" drafts and meetings",
	},
	"evidence/with-erasable": {
		Text: "{0}; also {1 record records} of listings, comments, profiles or similar text",
	},
	"evidence/without-erasable": {Text: "{0}; no listings, comments, profiles or applications"},
}}
