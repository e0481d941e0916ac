package words

// Hints that several messages share.
const (
	askForInvitation = "ask a membership admin for a new invitation"
)

// joiningMessages has the messages about invitations, join requests and continuing an earlier co-op.
var joiningMessages = Table{
	"invite/by-no-sponsor": {
		Text: "the invitation for {0} is no longer valid because {1}, who created it, is no longer a membership " +
			"admin",
		Hint: askForInvitation,
	},
	"invite/end":           {Text: "an invitation must expire between 1970 and 9999"},
	"invite/issued-before": {Text: "invitation {0#} already exists", Hint: "create a new one"},
	"invite/of-another": {
		Text: "{0} did not create invitation {1#} and is not a membership admin",
		Hint: "ask a membership admin to revoke it",
	},
	"invite/revoked":        {Text: "the invitation for {0} was revoked", Hint: askForInvitation},
	"invite/revoked-before": {Text: "invitation {0#} has already been revoked"},
	"invite/unknown":        {Text: "the co-op has no invitation {0#}", Hint: askForInvitation},
	"invite/used-up": {
		Text: "the invitation for {0} has been used up ({1} of {2} uses)",
		Hint: askForInvitation,
	},
	"invite/uses": {Text: "an invitation can be for 1 to {1} people, not {0}", Status: Usage},

	// Invitation codes.
	"code/character": {
		Text:   "the invitation code has a typo: character {0} is {1q}, but codes only contain a-z and 2-7",
		Status: Usage,
	},
	"code/empty": {
		Text:   "the invitation code is empty",
		Hint:   "paste the whole code, starting with {0}",
		Status: Usage,
	},
	"code/no-code": {Text: "that is not an invitation code. Codes start with {0}", Status: Usage},
	"code/other-version": {
		Text:   "the invitation code is from another version of Coop",
		Hint:   "update Coop, or ask for a new code",
		Status: Usage,
	},
	"code/too-long": {Text: "that is too long to be an invitation code", Hint: "paste only the code", Status: Usage},
	"code/typo": {
		Text:   "the invitation code is incomplete or has a typo",
		Hint:   "copy and paste the whole code",
		Status: Usage,
	},
	"code/unusable": {Text: "the invitation code cannot be used: {0}", Hint: "ask for a new one", Status: Usage},
	"picture/no-code": {
		Text:   "no QR code was found in the picture",
		Hint:   "hold the camera straight and close, with the whole code in view and in focus",
		Status: Usage,
	},

	// Join requests, as the person who joins sees them.
	"join/code-ended": {Text: "this invitation to {0} expired {1}", Hint: "ask for a new one"},
	"join/code-of-a-member": {
		Text: "this code is for someone who is currently in {0}",
		Hint: "to rejoin, ask a membership admin for an invitation",
	},
	"join/is-in-already": {
		Text:   "this code is for someone who is already in {0}",
		Hint:   "join with only the code and --as",
		Status: Usage,
	},
	"join/leaving-unheard": {
		Text: "the co-op has not confirmed yet that {0} left",
		Hint: "keep `coop up` running while another member is online, until it reports that the connection was " +
			"refused",
	},
	"join/namesake-coop": {
		Text: "this data folder is set up for {0}, and the code is for a different co-op with the same name, " +
			"such as its successor",
		Hint: "use another --home",
	},
	"join/no-name": {Text: "your name is missing", Hint: "enter it with --as", Status: Usage},
	"join/other-coop": {
		Text: "this data folder is set up for {0}, but the code is for {1}",
		Hint: "use another --home",
	},
	"join/other-kind": {
		Text: "this data folder was set up with a different kind of invitation",
		Hint: "join from an empty data folder, with another --home",
	},
	"join/other-person": {
		Text: "this data folder was set up with a code for someone else",
		Hint: "join from an empty data folder, with another --home",
	},
	"join/other-words": {
		Text: "this data folder was set up with a different recovery phrase",
		Hint: "join from an empty data folder, with another --home",
	},
	"join/shut-out": {
		Text: "this data folder already has a co-op, but another device refused its connection: {0}",
		Hint: "if you are no longer in the co-op, rejoin with your recovery phrase: coop join - --old-words -",
	},
	"join/words-gone": {
		Text: "your recovery phrase is no longer stored on this computer",
		Hint: "enter it to rejoin: coop join - --old-words -",
	},
	"join/words-gone-here": {
		Text: "the recovery phrase for this data folder is no longer stored on this computer",
		Hint: "enter it with --old-words -, or join from an empty data folder with another --home",
	},
	"join/words-of-another": {Text: "the code and the recovery phrase belong to different people"},
	"wait/by-hand": {
		Text: "a membership admin must approve your request, because the name {0} or a similar one has been used " +
			"before",
		Hint: "tell them that the request is yours, or join with another name: coop join - --as NAME",
	},
	"wait/decision": {
		Text: "the members must vote to restore your access",
		Hint: "ask a member to propose it, and read the verification code on this screen to each voter, in " +
			"person or by phone",
	},
	"wait/giver":   {Text: "the member who invited you must have Coop running"},
	"wait/sponsor": {Text: "a membership admin must approve your request"},

	// Join requests, as members see them.
	"card/many-carried": {
		Text: "you have forwarded {0} join requests, so each new one replaces the oldest",
		Hint: "ask a membership admin to approve them",
	},
	"card/of-another": {Text: "this recovery request is not for {0}", Hint: "ask them to send a new one"},
	"card/other-agreement": {
		Text: "{0} accepted a different membership agreement from this co-op's",
		Hint: "ask them to join again with a new code",
	},
	"card/other-coop": {Text: "the join request from {0} is for another co-op"},
	"card/recovers":   {Text: "{0} is asking to restore a member's access, which needs a proposal"},
	"card/root-awaited": {
		Text: "the new recovery phrase of {0} belongs to someone who has not joined yet and would lose their " +
			"account",
		Hint: "start again with a new recovery phrase",
	},
	"card/root-had": {
		Text: "the new recovery phrase of {0} has been used before",
		Hint: "start again with a new recovery phrase",
	},
	"newcomer/doubted": {
		Text: "{0;}",
		Hint: "if you know who this is, approve them anyway: coop member approve {1#} --yes",
	},
	"newcomer/joins":         {Text: "{0} wants to join", Hint: "coop member approve {1#}"},
	"newcomer/joins-doubted": {Text: "{0} wants to join; {2}", Hint: "coop member approve {1#} --yes"},
	"newcomer/like-former":   {Text: "{0} used to have this name ({1}), so check who is asking"},
	"newcomer/like-gone": {
		Text: "someone called {0} {1} ({2#}). If this is the same person, they need their recovery phrase to get " +
			"their account back: coop join - --old-words -",
	},
	"newcomer/like-member":   {Text: "{0} is already in the co-op ({1}), so check who is asking"},
	"newcomer/like-treasury": {Text: "{0q} looks like the name of the co-op's own account"},
	"newcomer/recovers": {
		Text: "someone claiming to be {0} asks to restore their access. Call {0} and check that the verification " +
			"code matches",
		Hint: "{1}",
	},
	"newcomer/was-here": {Text: "{0} is {1}, who {2}. They will get their account back and rejoin as a guest"},

	// Continuing an earlier co-op.
	"opening/balance":        {Text: "the balance of {0} ({1}) is outside the range allowed for an opening balance"},
	"opening/too-many":       {Text: "a new co-op can carry over about {1} people, not {0}"},
	"refound/gone":           {Text: "{0} is no longer in {1}, so nothing can be carried over"},
	"refound/never-admitted": {Text: "the old data folder never joined its co-op, so nothing can be carried over"},
	"refound/no-successor":   {Text: "{0} does not continue {1}, so nothing was carried over"},
	"refound/not-here":       {Text: "{0} was not carried over, but your old data folder lists them as {1}"},
	"refound/not-there":      {Text: "{0} starts as {1}, but is not in your old data folder"},
	"refound/other-there":    {Text: "{0} starts as {1}, but your old data folder lists them as {2}"},
	"refound/too-much":       {Text: "the balance of {0} ({1}) is too large for an opening balance"},
}
