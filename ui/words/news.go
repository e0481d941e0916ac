package words

// news is what node/desk tells a person of what happened, and of what waits for them.
var news = Table{
	"due/accept": {Text: "{0} pays you {1}, and it is yours only when you accept"},
	"due/pay":    {Text: "{0} asks you for {1}, and waits for your answer"},
	"due/renew":  {Text: "{0} ends soon"},
	"due/settle": {Text: "{0} was changed in two ways at the same time, on two of your computers: say what counts"},
	"due/vote":   {Text: "your vote on {0} is missing"},

	"task/accept":       {Text: "{0} sent you {1}, which you can accept or decline"},
	"task/final-credit": {Text: "{0} is no longer in the co-op and still has a credit of {1}"},
	"task/final-debt":   {Text: "{0} is no longer in the co-op and still owes {1}"},
	"task/pay":          {Text: "{0} requested {1} from you"},
	"task/pay-expense":  {Text: "pay {1} to {0} for the approved expense {2q}"},
	"task/propose-members": {
		Text: "propose membership for {0}. Guests cannot vote, and they start without credit",
	},
	"task/remove-device": {Text: "{0} can still act in your name. If it was lost or stolen, remove it now"},
	"task/settle":        {Text: "{0} has conflicting edits. Choose the version to keep"},
	"task/vote":          {Text: "vote on {0}"},

	"task/none": {Text: "there is no task {0q} that can be dismissed",
		Hint: "check your current tasks, because this one may be done already", Status: NotFound},
	"task/several": {Text: "{1} tasks have an ID that starts with {0q}", Hint: "type more of the ID", Status: NotFound},

	"listings/sort": {Text: "listings cannot be sorted by {0q}", Hint: "the sort orders are {1}", Status: Usage},

	"search/incomplete": {Text: "this computer is still receiving changes, so some results may be missing"},

	"hear/how":  {Text: "{0q} is none of {1}", Status: Usage},
	"hear/many": {Text: "you hear more or less than others do of {0} things, and there is no room for more"},

	"news/accepted":         {Text: "{0} accepted your {1}"},
	"news/asks":             {Text: "{0} asks you for {1}"},
	"news/came":             {Text: "{0} is new here, let in by {1}"},
	"news/declined":         {Text: "{0} did not accept your {1}"},
	"news/declined-request": {Text: "{0} will not pay you {1}"},
	"news/left":             {Text: "{0} left"},
	"news/may-pay":          {Text: "{0} passed, and the treasury may pay"},
	"news/needs":            {Text: "{0} needs {1}"},
	"news/offers":           {Text: "{0} offers {1}"},
	"news/passed":           {Text: "{0} passed"},
	"news/pays":             {Text: "{0} pays you {1}"},
	"news/pays-in":          {Text: "{0} pays {1} into the treasury"},
	"news/proposes":         {Text: "{0} proposes {1}"},
	"news/rejected":         {Text: "{0} did not pass"},
	"news/rotated":          {Text: "{0} went on with spare words, and their old computers are out"},
	"news/spare": {
		Text: "spare words were named for you; if not by you, ask the members for new keys",
	},
	"news/said":      {Text: "{0} said something about {1}"},
	"news/withdrawn": {Text: "{0} was taken back"},

	"nouns/form": {Text: "{0} says how one and how several are called, with a comma between, of a unit also how it " +
		"is called in short: 2 to {1} words", Hint: "write for example: hour, hours, h", Status: Usage},
	"nouns/number":   {Text: "{0q} begins like a number, and it stands behind one", Status: Usage},
	"nouns/taken":    {Text: "{0q} is what another unit is called, {1}", Hint: "take another word", Status: Usage},
	"nouns/too-long": {Text: "{0q} has {1} bytes, more than {2}", Hint: "take a shorter word", Status: Usage},
	"nouns/wrong":    {Text: "{0}: {1}", Status: Usage},
}
