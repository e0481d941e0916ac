package words

// decisions holds the messages of packages proposal, coop and history about proposals,
// votes, tellers and records.
var decisions = Table{
	"effect/card-size":       {Text: "the card has {0 byte bytes}, not {1} to {2}", Status: Usage},
	"effect/days":            {Text: "{0 day days} lie between two instalments, not {1} to {2}", Status: Usage},
	"effect/device-twice":    {Text: "a computer is named twice", Status: Usage},
	"effect/other-rule":      {Text: "it needs a proposal that is {0}, not {1}", Status: Usage},
	"effect/parts":           {Text: "it comes in {0 instalment instalments}, not {1} to {2}", Status: Usage},
	"effect/people":          {Text: "it names {0 person people}, not {1} to {2}", Status: Usage},
	"effect/people-unsorted": {Text: "the people are not sorted and unique", Status: Usage},
	"effect/says-more":       {Text: "it says more than such an effect uses", Status: Usage},
	"effect/text-length":     {Text: "its text has {0 character characters}, not {1} to {2}", Status: Usage},
	"effect/unknown":         {Text: "this version does not know it", Hint: "update coop"},

	"evidence/bad-record": {Text: "record {0} of the file does not stand: {1}"},
	"evidence/cut-off":    {Text: "the file was cut off or is damaged"},
	"evidence/empty":      {Text: "the file holds no record"},
	"evidence/none":       {Text: "this is no file of evidence", Hint: "`coop export` makes one"},
	"evidence/twice":      {Text: "it is there twice"},

	"proposal/bad-version": {
		Text:   "the version of the text is not 1 to {0} records, sorted and unique",
		Status: Usage,
	},
	"proposal/by-associate": {
		Text: "{0} is no member yet, and only members open proposals",
		Hint: "ask a member to open it",
	},
	"proposal/closed-before": {Text: "this teller has closed the proposal already"},
	"proposal/decided":       {Text: "the proposal is decided already"},
	"proposal/effect":        {Text: "effect {0} ({1}): {2}", Status: Usage},
	"proposal/few-to-expel": {
		Text: "{0} would decide on the expulsion, and it takes at least {1} to expel a member",
	},
	"proposal/half-a-text": {
		Text:   "a proposal names its text and the version of it, or neither",
		Status: Usage,
	},
	"proposal/many-effects": {
		Text:   "a proposal has at most {1} effects, not {0}",
		Hint:   "split it",
		Status: Usage,
	},
	"proposal/many-open": {
		Text: "{0} has {1} open proposals, the most there may be",
		Hint: "withdraw one first",
	},
	"proposal/no-end":  {Text: "a proposal says when it closes", Status: Usage},
	"proposal/no-rule": {Text: "there is no rule {0q}: there are {1}", Status: Usage},
	"proposal/not-alone": {
		Text:   "{0q} must be the only effect of its proposal",
		Hint:   "propose the rest apart",
		Status: Usage,
	},
	"proposal/not-over":      {Text: "the proposal is not over yet"},
	"proposal/not-teller":    {Text: "only tellers close a proposal, by the computer that has the seat"},
	"proposal/of-another":    {Text: "only its author withdraws a proposal", Hint: "vote no instead"},
	"proposal/other-members": {Text: "membership changed since you looked", Hint: "propose again"},
	"proposal/own-expulsion": {
		Text: "nobody proposes to expel themselves",
		Hint: "leave the co-op instead: `coop member leave`",
	},
	"proposal/title":        {Text: "the title: {0}", Status: Usage},
	"proposal/title-length": {Text: "the title has {0 character characters}, not {1} to {2}", Status: Usage},
	"proposal/unknown": {
		Text:   "there is no proposal {0#}, or it was not opened before this",
		Status: NotFound,
	},
	"proposal/voted-on": {
		Text: "others have voted on it already, so it is no longer yours to withdraw",
		Hint: "vote no instead",
	},
	"proposal/withdrawn": {Text: "its author has withdrawn the proposal"},

	"record/missing":    {Text: "it comes after {0 record records} that are missing, the first is {1#}"},
	"record/other-coop": {Text: "it belongs to the co-op {0#}, not to {1#}"},
	"record/refused":    {Text: "{1} (rule {0} of the protocol)"},
	"record/stranger":   {Text: "nothing before it says whose its computer {0#} is"},

	"reseat/few-signed": {Text: "{0} of the members have signed it, and it takes {1}"},
	"reseat/few-signed-then": {
		Text: "{0} of those who were members where it goes on have signed it, and it takes {1}",
	},
	"reseat/leader-unseen":   {Text: "whoever wrote it had not seen {0#}, behind which it goes on"},
	"reseat/no-leader":       {Text: "{0#}, behind which it goes on, leads no batch of the minutes"},
	"reseat/other-counts":    {Text: "the re-seating {0#} counts", Hint: "make one that replaces it"},
	"reseat/replaced-unseen": {Text: "whoever wrote it had not seen the re-seating {0#}, which it replaces"},
	"reseat/replaces-none":   {Text: "the re-seating {0#}, which it replaces, does not count"},
	"reseat/copy":            {Text: "it repeats a re-seating from which the minutes have gone on"},
	"reseat/too-many": {Text: "one computer writes {0} re-seatings at most",
		Hint: "let somebody else sign last"},
	"reseat/smaller-id": {Text: "the re-seating {0#} counts in its place: of two the smaller id does"},

	"vote/bad-close":     {Text: "it does not name 1 to {0} proposals, sorted and unique", Status: Usage},
	"vote/came-back":     {Text: "{0} left since the proposal was opened, and came back as an associate"},
	"vote/left-since":    {Text: "{0} has left since the proposal was opened"},
	"vote/no-member":     {Text: "{0} is no member any more"},
	"vote/not-asked":     {Text: "{0} was not among those who may vote when the proposal was opened"},
	"vote/reason-length": {Text: "the reason has {0 character characters}, not {1} to {2}", Status: Usage},
	"vote/too-many":      {Text: "{0} has voted on it {1} times, the most there may be: the last vote stands"},
}
