package words

// Hints that several messages share.
const (
	correctClock = "correct the clock. If it is right, run `coop clock ok`"
)

// nodeMessages has the messages about the running program, its clock and its API.
var nodeMessages = Table{
	"node/begins": {
		Text:   "Coop is already open to create or join a co-op in this data folder",
		Hint:   "continue there. Run `coop` to show it again",
		Status: Unavailable,
	},
	"node/closed": {Text: "Coop is shutting down", Hint: "start it again with `coop up`", Status: Unavailable},
	"node/ended-unanswered": {
		Text:   "Coop stopped before it answered, so the action may or may not have been completed",
		Hint:   "start it with `coop up`, then repeat the command with --once {0} so that it is not done twice",
		Status: Unavailable,
	},
	"node/gone":      {Text: "Coop has stopped", Hint: "start it with `coop up`", Status: Unavailable},
	"node/no-answer": {Text: "Coop is not responding", Hint: "start it with `coop up`", Status: Unavailable},
	"node/no-network": {
		Text:   "Coop is not running for this data folder",
		Hint:   "start it with `coop up`",
		Status: Unavailable,
	},
	"node/not-admitted": {
		Text:   "this device has not been approved yet",
		Hint:   "keep `coop up` running, and ask the member who invited you to do the same",
		Status: Pending,
	},
	"node/stopped": {
		Text:   "Coop is not responding. Its process is suspended, or this computer is too busy",
		Hint:   "resume it with `kill -CONT $(cat {0})`, or end it with `kill -KILL $(cat {0})`",
		Status: Unavailable,
	},
	"node/stopped-unanswered": {
		Text: "Coop is not responding, so the action may or may not have been completed. Its process is " +
			"suspended, or this computer is too busy",
		Hint: "resume it with `kill -CONT $(cat {0})`, or end it with `kill -KILL $(cat {0})`. Then repeat the " +
			"command with --once {1} so that it is not done twice",
		Status: Unavailable,
	},
	"node/stopped-writing": {Text: "Coop cannot save changes on this computer: {0}", Status: Failed},
	"window/none": {
		Text:   "the running copy of Coop does not serve the app",
		Hint:   "start it with `coop up`",
		Status: Unavailable,
	},

	// The clock. Times are in brackets because they come with a preposition.
	"clock/before-coops": {
		Text: "this computer's clock is set far in the past ({0c}). It will not close votes or set deadlines",
		Hint: correctClock,
	},
	"clock/long-unasked": {
		Text: "this computer's clock ({0c}) is far ahead of when it was last checked ({1c}). It will not close " +
			"votes or set deadlines until other devices agree",
		Hint: correctClock,
	},
	"clock/one-differs": {
		Text: "this computer's clock ({0c}) differs from that of {1} ({2c})",
		Hint: "check which one is right",
	},
	"clock/other-differs": {
		Text: "this computer's clock ({0c}) differs from the other device's ({1c})",
		Hint: "check which one is right",
	},
	"clock/others-differ": {
		Text: "this computer's clock ({0c}) differs from that of most other devices ({1c}). It will not close " +
			"votes or set deadlines until they agree",
		Hint: correctClock,
	},
	"clock/set-back": {
		Text: "this computer's clock ({0c}) has gone back from a later time ({1c}). It will not close votes or set " +
			"deadlines until other devices agree",
		Hint: correctClock,
	},

	// Idempotency keys.
	"once/character": {
		Text:   "the key that prevents duplicates contains an invalid character",
		Hint:   "use letters and digits",
		Status: Usage,
	},
	"once/long": {
		Text:   "the key that prevents duplicates is too long ({0} bytes; the limit is {1})",
		Hint:   "shorten it",
		Status: Usage,
	},
	"once/said-before": {
		Text:   "this --once key has already been used for a different command",
		Hint:   "choose another key",
		Status: Usage,
	},
	"once/unreadable": {Text: "the list of completed commands cannot be read: {0}", Status: Failed},

	// Requests to the API, and its responses.
	"answer/status":      {Text: "Coop responded with {0}", Status: Failed},
	"answer/unencodable": {Text: "the response cannot be encoded: {0}", Status: Failed},
	"answer/unreadable":  {Text: "the response from Coop cannot be read: {0}", Status: Failed},
	"request/day":        {Text: "{0q} is not a date", Hint: "enter a date such as 2026-01-31", Status: Usage},
	"request/field":      {Text: "this request has no field {0q}", Status: Usage},
	"request/json":       {Text: "the request body is not valid JSON for this call: {0}", Status: Usage},
	"request/number":     {Text: "{0} must be a whole number, not {1q}", Status: Usage},
	"request/route":      {Text: "there is no API route {0} {1}", Status: NotFound},
	"request/unreadable": {Text: "the request cannot be read: {0}", Status: Usage},
	"socket/open-folder": {
		Text:   "other users can open the folder {0} (mode {1})",
		Hint:   "run `chmod 700 {0}`",
		Status: Failed,
	},
	"socket/path": {
		Text:   "the API socket cannot be used: {0}",
		Hint:   "the data folder's path must be shorter than about 90 characters. Use another --home",
		Status: Failed,
	},
	"socket/something-else": {
		Text:   "{0} is not Coop's API socket",
		Hint:   "move it out of the data folder",
		Status: Failed,
	},
	"socket/way": {Text: "the API socket cannot be used: {0}", Status: Failed},
}
