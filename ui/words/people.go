package words

// people is what crdt/member and crdt/text say of people, computers, invites and names.
var people = Table{
	"act/unknown":    {Text: "this version does not know what {0q} means", Hint: "update coop"},
	"act/unreadable": {Text: "its body is not that of a {0}: {1}"},

	"member/admitted-before": {Text: "{0} was admitted before, as {1}"},
	"member/already":         {Text: "{0} is a member already"},
	"member/associate": {
		Text: "{0} is an associate, and only members hold offices or are tellers",
		Hint: "make them a member first",
	},
	"member/expelled": {
		Text: "{0} was expelled from the co-op",
		Hint: "they can come back if the co-op decides to readmit them, and not before",
	},
	"member/few-decided": {
		Text: "{0} is a member now, {1} could decide on the expulsion, and it takes at least {2} to expel a member",
		Hint: "propose it again",
	},
	"member/few-remain": {Text: "{1 member members} besides {0} can vote, and it takes at least {2} to expel one"},
	"member/left":       {Text: "{0} has left the co-op", Hint: "to come back, ask for a new invite"},
	"member/many-names": {Text: "{0} has had {1} other names, and can have no more"},
	"member/name-kept":  {Text: "{0q} is the name already", Status: Usage},
	"member/name-taken": {
		Text: "{0q} is, or was, the name of {1}",
		Hint: "put something to it by which people can tell you apart, such as a second name",
	},
	"member/archive": {
		Text: "{0} is an archive: it keeps what the co-op has, and neither votes nor trades",
	},
	"archive/no-guest": {
		Text: "{0} cannot become an archive",
		Hint: "let the computer join under a name of its own, and propose that one",
	},
	"archive/has-money": {
		Text: "the account of {0} is not at zero, and an archive has none",
		Hint: "settle it first",
	},
	"rules/newer": {
		Text: "the co-op has decided on version {0} of the rules, and this program has version {1}. It shows " +
			"people, decisions and money as they were before that, and writes nothing",
		Hint:   "install the newest version of Coop on this computer",
		Status: Failed,
	},
	"rules/lacking": {
		Text: "that is about version {0} of the rules, and this program has version {1}",
		Hint: "install the newest version of Coop on this computer",
	},
	"rules/not-later": {
		Text: "the co-op goes by version {0} of the rules, and can only take a later one",
	},
	"spare/named-before": {
		Text: "{0} has spare words already",
		Hint: "others can be named once those were used, or the members gave new keys",
	},
	"spare/unsigned": {Text: "the 24 words of {0} did not sign for these spare words"},
	"spare/in-use":   {Text: "these words are in use, or were", Hint: "take new ones as spare words"},
	"spare/too-often": {
		Text: "{0} has gone on with spare words {1} times",
		Hint: "ask the members for new keys",
	},
	"spare/old-words": {
		Text: "these are no spare words, for they are in use or were: take the co-op off this computer, and " +
			"join with the other paper",
	},
	"spare/other": {Text: "these are not the spare words of {0}"},
	"spare/other-code": {
		Text:   "spare words need a code that was made for you",
		Hint:   "ask any member to say: coop member recover YOU",
		Status: Usage,
	},
	"member/new-root": {
		Text: "{0} was given new keys, so the 24 words of before are no longer theirs",
		Hint: "use the 24 words that came with the new keys",
	},
	"member/no-sponsor":   {Text: "{0} is not a sponsor", Hint: "only sponsors invite and admit: ask one"},
	"member/not-all":      {Text: "{0}"},
	"member/not-expelled": {Text: "{0} was not expelled, so there is nothing to take back"},
	"member/teller":       {Text: "{0} is a teller, and the co-op must decide on other tellers first"},
	"member/unknown":      {Text: "nobody of the co-op has the id {0#}"},

	"office/held":     {Text: "{0} has the office {1} already"},
	"office/not-held": {Text: "{0} does not have the office {1}"},
	"office/unknown":  {Text: "there is no office {0q}: there are {1}"},

	"rest/acted":    {Text: "{0} has acted since it was proposed, and only who is silent can be set resting"},
	"rest/no-voter": {Text: "{0} does not vote now, and only who votes can be set resting"},

	"device/added-before": {Text: "{1} has or had a computer with the key {0#}", Hint: "make a new key"},
	"device/by-another": {Text: "{0} cannot add a computer of {1}: only computers of {1} can, and the new one " +
		"itself"},
	"device/forked": {
		Text: "{0} signed two records under one number, so nobody can tell which to believe",
		Hint: "go on with another computer",
	},
	"device/of-another": {Text: "{0} has no computer {1#}, and people can only dispose of their own"},
	"device/revoked": {
		Text: "{0} can sign nothing any more, since the computer was revoked",
		Hint: "go on with another",
	},
	"device/revoked-before": {Text: "{0} was revoked before"},
	"device/too-many":       {Text: "{0} has had {1} computers and can have no more"},
	"device/unknown": {
		Text: "nobody of the co-op has a computer with the key {0#}",
		Hint: "it must be admitted first",
	},
	"device/unknown-root": {Text: "nobody of the co-op has the 24 words with which this computer comes (root key " +
		"{0#})"},

	"seat/by-another": {Text: "{0} passes its teller's seat itself, or the 24 words of its owner sign for it"},
	"seat/kept": {
		Text: "{0} keeps the minutes",
		Hint: "let another of your computers take over in the same step: coop device revoke NAME --seat-to OTHER",
	},
	"seat/none":   {Text: "{0} does not keep the minutes"},
	"seat/number": {Text: "a co-op has 1 to {1} tellers, not {0}"},
	"seat/taken":  {Text: "{0} keeps the minutes already"},
	"seat/too-often": {Text: "{0} took over the minutes {1} times, as often as one may",
		Hint: "choose another computer"},
	"seat/two": {Text: "{0} would have two of the tellers' seats"},
	"seat/unsigned": {
		Text: "the 24 words of its owner did not sign that {0} passes its teller's seat, or it got the seat anew since",
		Hint: "sign it again",
	},

	"card/of-another": {Text: "the card is not for the recovery of {0}", Hint: "ask them for a new one"},
	"card/many-carried": {
		Text: "you passed on the cards of {0} newcomers: with each further one the earliest is forgotten",
		Hint: "ask somebody who may invite to let them in",
	},
	"card/other-agreement": {
		Text: "{0} accepted another agreement than this co-op's",
		Hint: "ask them to join again with a new code",
	},
	"card/other-coop": {Text: "the card of {0} is for another co-op"},
	"card/recovers":   {Text: "the card of {0} recovers a member, which takes a proposal and no admission"},
	"card/root-awaited": {
		Text: "the new root key of {0} is that of somebody who is awaited, whose account would be lost",
		Hint: "make a new one",
	},
	"card/root-had": {Text: "the new root key of {0} was somebody's before", Hint: "make a new one"},

	"invite/by-no-sponsor": {
		Text: "the invite of {0} counts no more, because {1}, who issued it, is no sponsor now",
		Hint: "ask a sponsor for a new one",
	},
	"invite/end":           {Text: "an invite cannot end before 1970 or after 9999"},
	"invite/issued-before": {Text: "the invite {0#} was issued before", Hint: "make a new one"},
	"invite/of-another": {
		Text: "{0} neither issued the invite {1#} nor is a sponsor",
		Hint: "ask a sponsor to revoke it",
	},
	"invite/revoked":        {Text: "the invite of {0} was revoked", Hint: "ask a sponsor for a new one"},
	"invite/revoked-before": {Text: "the invite {0#} was revoked before"},
	"invite/unknown":        {Text: "the co-op does not know the invite {0#}", Hint: "ask a sponsor for a new one"},
	"invite/used-up": {
		Text: "the invite of {0} was used up ({1} of {2} uses)",
		Hint: "ask a sponsor for a new one",
	},

	"code/character": {
		Text:   "the invite code has a typo: character {0} is {1q}, but codes are made of a-z and 2-7",
		Status: Usage,
	},
	"code/empty":   {Text: "the invite code is empty", Hint: "copy all of it, from {0} on", Status: Usage},
	"code/no-code": {Text: "this is no invite code: a code begins with {0}", Status: Usage},
	"code/other-version": {
		Text:   "the invite code is of another version of coop",
		Hint:   "update, or ask for a new code",
		Status: Usage,
	},
	"code/too-long": {Text: "this is too long for an invite code", Hint: "copy the code alone", Status: Usage},
	"code/typo": {
		Text:   "the invite code was cut off or has a typo",
		Hint:   "copy all of it",
		Status: Usage,
	},
	"code/unusable": {Text: "the invite code cannot be used: {0}", Hint: "ask for a new one", Status: Usage},

	// In these is what is wrong with the name.
	"coop/name":   {Text: "the name of the co-op {0}", Status: Usage},
	"device/name": {Text: "the name of the computer {0}", Status: Usage},
	"member/name": {Text: "the name {0}", Status: Usage},

	"name/accents":     {Text: "{0q} has more than {1} accents on one letter", Hint: "take some out"},
	"name/bare-accent": {Text: "{0q} has the accent {1} where there is nothing below it", Hint: "take it out"},
	"name/bracket": {
		Text: "{0q} cannot contain brackets",
		Hint: "remove the brackets",
	},
	"name/character": {
		Text: "{0q} has the character {1}, which no name may have",
		Hint: "take letters, digits, punctuation and symbols of Unicode {2}",
	},
	"name/empty":       {Text: "is empty"},
	"name/like-an-id":  {Text: "{0q} looks like an id", Hint: "put a space or a hyphen into it"},
	"name/normal-form": {Text: "{0q} is not in normal form C of Unicode", Hint: "write {1q}"},
	"name/other-form":  {Text: "{0q} has the character {1}, another form of {2q}", Hint: "write {2q}"},
	"name/separator":   {Text: "{0q} cannot contain a comma, a slash or a colon"},
	"name/spaces":      {Text: "{0q} begins or ends with a space, or has two in a row", Hint: "take the space out"},
	"name/suggestion":  {Text: "{0}", Hint: "try {1q}"},
	"name/too-long":    {Text: "has {0} bytes, more than {1}"},
	"name/treasury":    {Text: "{0q} can be nobody's: the account of the co-op itself is known as {1}"},

	"text/invisible": {Text: "{0q} has the invisible character {1}", Hint: "take it out", Status: Usage},
	"text/one-line": {
		Text:   "{0q} begins or ends with a space, or has a line break or a tab",
		Hint:   "write it as one line",
		Status: Usage,
	},

	"unit/code":    {Text: "the unit {0q} is not 1 to {1} of a-z, 0-9 and -, a letter first", Status: Usage},
	"unit/scale":   {Text: "the unit {0} has {1} decimals, more than {2}", Status: Usage},
	"unit/number":  {Text: "a co-op counts in 1 to {1} units, not {0}", Status: Usage},
	"unit/twice":   {Text: "the unit {0} is there twice", Status: Usage},
	"unit/unknown": {Text: "the co-op has no unit {0q}", Status: Usage},

	"clause/for-all-units": {Text: "the clause {0} is one for all units", Hint: "leave out /{1}", Status: Usage},
	"clause/for-one-unit": {Text: "the clause {0} is set for one unit", Hint: "write {0}/ and the unit",
		Status: Usage},
	"clause/is-number": {Text: "{0} takes a whole number, without a unit", Status: Usage},
	"clause/is-text":   {Text: "{0} is a text, not a number", Status: Usage},
	"clause/range":     {Text: "{0} is {1}, not {2} to {3}", Status: Usage},
	"clause/too-long":  {Text: "{0} has {1} bytes, more than {2}", Status: Usage},
	"clause/unknown":   {Text: "the bylaws have no clause {0q}", Status: Usage},

	"opening/balance":  {Text: "{0} has {1}, which is further from zero than an account can begin"},
	"opening/too-many": {Text: "a new co-op cannot take along {0} people: about {1} fit"},
}
