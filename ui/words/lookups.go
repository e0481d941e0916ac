package words

// Hints that several messages share.
const (
	typeMoreOfID    = "type more of the ID"
	typeMinimumOfID = "type at least {1} characters of the ID"
)

// lookupMessages has the messages about names and IDs that match nothing, or more than one thing.
var lookupMessages = Table{
	"about/none": {
		Text:   "there is no listing or proposal {0}",
		Hint:   "run `coop listing list --all` or `coop proposal list` to see them",
		Status: NotFound,
	},
	"about/several": {
		Text:   "{1} listings and proposals have an ID that starts with {0}",
		Hint:   typeMoreOfID,
		Status: NotFound,
	},
	"card/no-such-words": {
		Text:   "no request has the verification code {0q}",
		Hint:   "check the four words, and make sure that the other device is on and connected",
		Status: NotFound,
	},
	"card/none": {
		Text:   "there is no join request from {0q}",
		Hint:   "run `coop member waiting` to see the requests",
		Status: NotFound,
	},
	"card/several": {Text: "{1} join requests match {0q}", Hint: "use one of these IDs: {2#}", Status: NotFound},
	"comment/none": {
		Text:   "there is no comment {0}",
		Hint:   "run `coop listing show` or `coop proposal show` to see comments and their IDs",
		Status: NotFound,
	},
	"comment/several":  {Text: "{1} comments have an ID that starts with {0}", Hint: typeMoreOfID, Status: NotFound},
	"comment/short-id": {Text: "{0q} is too short for a comment ID", Hint: typeMinimumOfID, Status: NotFound},
	"content/none": {
		Text:   "there is no listing or comment {0}",
		Hint:   "run `coop listing list --all --hidden` or `coop listing show` to see them",
		Status: NotFound,
	},
	"content/several": {
		Text:   "{1} listings and comments have an ID that starts with {0}",
		Hint:   typeMoreOfID,
		Status: NotFound,
	},
	"device/none": {
		Text:   "{0} has no active device called {1q}",
		Hint:   "run `coop member show {0!}` to see their devices",
		Status: NotFound,
	},
	"device/none-stands": {
		Text:   "{0} has no device that can be a teller",
		Hint:   "run `coop member show {0!}` to see their devices",
		Status: NotFound,
	},
	"device/several": {
		Text:   "{0} has {2} devices called {1q}",
		Hint:   "use a key from `coop member show {0!} --json`, such as {3#}",
		Status: NotFound,
	},
	"document/none": {
		Text:   "there is no listing or draft {0}",
		Hint:   "run `coop listing list --all` or `coop proposal list` to see them",
		Status: NotFound,
	},
	"document/not-here": {
		Text: "the text of this proposal is not on this computer. It may arrive with the next sync, unless the " +
			"proposal has none",
		Status: NotFound,
	},
	"draft/none": {
		Text:   "there is no draft {0}",
		Hint:   "run `coop proposal list` to see the drafts",
		Status: NotFound,
	},
	"draft/several":  {Text: "{1} drafts have an ID that starts with {0}", Hint: typeMoreOfID, Status: NotFound},
	"draft/short-id": {Text: "{0q} is too short for a draft ID", Hint: typeMinimumOfID, Status: NotFound},
	"invite/none": {
		Text:   "there is no such invitation",
		Hint:   "run `coop invite list` to see the invitations",
		Status: NotFound,
	},
	"invite/several": {Text: "{1} invitations start with {0}", Hint: "type more of the code or key", Status: NotFound},
	"listing/none": {
		Text:   "there is no listing {0}",
		Hint:   "run `coop listing list --all` to see the listings",
		Status: NotFound,
	},
	"listing/several":  {Text: "{1} listings have an ID that starts with {0}", Hint: typeMoreOfID, Status: NotFound},
	"listing/short-id": {Text: "{0q} is too short for a listing ID", Hint: typeMinimumOfID, Status: NotFound},
	"member/awaited":   {Text: "{0} has not joined yet", Hint: "send them an invitation", Status: NotFound},
	"member/none": {
		Text:   "no one in the co-op is called {0q}",
		Hint:   "run `coop member list` to see everyone",
		Status: NotFound,
	},
	"member/renamed": {Text: "{1q} has changed their name to {0}", Hint: "use {0!}", Status: NotFound},
	"member/resembles": {
		Text:   "no one in the co-op is called {0q}. Similar names: {1}",
		Hint:   "run `coop member list` to see everyone",
		Status: NotFound,
	},
	"member/several": {Text: "{1} people match {0q}:\n{3;}", Hint: "use an ID, such as {2#}", Status: NotFound},
	"payment/none": {
		Text:   "there is no payment {0}",
		Hint:   "run `coop ledger` to see the payments",
		Status: NotFound,
	},
	"payment/several":  {Text: "{1} payments have an ID that starts with {0}", Hint: typeMoreOfID, Status: NotFound},
	"payment/short-id": {Text: "{0q} is too short for a payment ID", Hint: typeMinimumOfID, Status: NotFound},
	"proposal/no-text": {Text: "{0} has no description", Status: NotFound},
	"proposal/none": {
		Text:   "there is no proposal {0}",
		Hint:   "run `coop proposal list` to see the proposals",
		Status: NotFound,
	},
	"proposal/several":  {Text: "{1} proposals have an ID that starts with {0}", Hint: typeMoreOfID, Status: NotFound},
	"proposal/short-id": {Text: "{0q} is too short for a proposal ID", Hint: typeMinimumOfID, Status: NotFound},
	"record/none": {
		Text:   "there is no record {0} on this computer",
		Hint:   "run `coop log` to see the records",
		Status: NotFound,
	},
	"record/several":  {Text: "{1} records have an ID that starts with {0}", Hint: typeMoreOfID, Status: NotFound},
	"record/short-id": {Text: "{0q} is too short for a record ID", Hint: typeMinimumOfID, Status: NotFound},
	"task/none": {
		Text:   "there is no task {0q} that can be dismissed",
		Hint:   "check your current tasks, because this one may be done already",
		Status: NotFound,
	},
	"task/several": {Text: "{1} tasks have an ID that starts with {0q}", Hint: typeMoreOfID, Status: NotFound},
	"trouble/none": {
		Text:   "there is no problem {0}",
		Hint:   "run `coop trouble` to see the problems",
		Status: NotFound,
	},
	"trouble/several":  {Text: "{1} problems have an ID that starts with {0}", Hint: typeMoreOfID, Status: NotFound},
	"trouble/short-id": {Text: "{0q} is too short for a problem ID", Hint: typeMinimumOfID, Status: NotFound},
}
