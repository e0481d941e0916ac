package words

// found is what node/desk says where a name, an id or a card means nothing, or more than one thing.
var found = Table{
	"about/none": {Text: "there is no listing and no proposal {0}",
		Hint: "`coop listing list --all` and `coop proposal list` show what there is", Status: NotFound},
	"about/several": {Text: "{1} listings and proposals begin with {0}", Hint: "type more of the id", Status: NotFound},

	"card/no-such-words": {
		Text: "no card with the words {0q} is shown at this node: were they heard rightly?",
		Hint: "the computer that shows them must be on, and connected", Status: NotFound,
	},
	"card/none": {Text: "nobody called {0q} waits at this node", Hint: "`coop member waiting` shows who does",
		Status: NotFound},
	"card/several": {Text: "{1} cards are meant by {0q}", Hint: "say which: {2#}", Status: NotFound},

	"comment/none": {Text: "there is no comment {0}",
		Hint: "`coop listing show` and `coop proposal show` have comments with their ids", Status: NotFound},
	"comment/several": {Text: "{1} comments begin with {0}", Hint: "type more of the id", Status: NotFound},
	"comment/short-id": {Text: "{0q} is too short for the id of a comment",
		Hint: "type at least {1} characters of it, as `coop listing show` shows it", Status: NotFound},

	"content/none": {Text: "there is no listing and no comment {0}",
		Hint: "`coop listing list --all --hidden` and `coop listing show` show what there is", Status: NotFound},
	"content/several": {Text: "{1} listings and comments begin with {0}", Hint: "type more of the id",
		Status: NotFound},

	"device/none": {Text: "{0} has no computer called {1q} in use", Hint: "`coop member show {0!}` shows them",
		Status: NotFound},
	"device/none-stands": {Text: "{0} has no computer that could keep the minutes",
		Hint: "`coop member show {0!}` shows them", Status: NotFound},
	"device/several": {
		Text: "{2} computers of {0} are called {1q}",
		Hint: "use a key from `coop member show {0!} --json`, such as {3#}", Status: NotFound,
	},

	"document/none": {Text: "there is no listing and no text {0}",
		Hint: "`coop listing list --all` and `coop proposal list` show what there is", Status: NotFound},
	"document/not-here": {Text: "the text that this proposal names is not here: it may come with the next " +
		"sync, or its author named none", Status: NotFound},
	"document/changed-meanwhile": {Text: "it was changed meanwhile, so it stays as it is",
		Hint: "look what it says now, then do it again", Status: Refused},
	"document/nothing-changed": {Text: "nothing is different from what it says already", Status: Usage},

	"draft/none": {Text: "there is no draft {0}", Hint: "`coop proposal list` shows what there is",
		Status: NotFound},
	"draft/several": {Text: "{1} drafts begin with {0}", Hint: "type more of the id", Status: NotFound},
	"draft/short-id": {Text: "{0q} is too short for the id of a draft",
		Hint: "type at least {1} characters of it, as `coop proposal list` shows it", Status: NotFound},

	"invite/none":    {Text: "the co-op knows no such invite", Hint: "`coop invite list` shows them", Status: NotFound},
	"invite/several": {Text: "{1} invites begin with {0}", Hint: "type more of it", Status: NotFound},

	"listing/none": {Text: "there is no listing {0}", Hint: "`coop listing list --all` shows what there is",
		Status: NotFound},
	"listing/several": {Text: "{1} listings begin with {0}", Hint: "type more of the id", Status: NotFound},
	"listing/short-id": {Text: "{0q} is too short for the id of a listing",
		Hint: "type at least {1} characters of it, as `coop listing list --all` shows it", Status: NotFound},

	"member/apart":         {Text: "{0#}: {1}, {2}, since {3}, let in by {4}"},
	"member/apart-founder": {Text: "{0#}: {1}, {2}, since {3}"},
	"member/apart-gone":    {Text: "{0#}: {1}, who {2}"},
	"member/awaited": {Text: "{0} is awaited, and has not come yet", Hint: "send them an invite",
		Status: NotFound},
	"member/apart-former": {Text: "{0}; was called {1} before"},
	"member/renamed":      {Text: "who was called {1q} is {0} now", Hint: "type {0!}", Status: NotFound},
	"member/none": {Text: "nobody in the co-op is called {0q}", Hint: "`coop member list` shows who is there",
		Status: NotFound},
	"member/resembles": {Text: "nobody in the co-op is called {0q}; close to it: {1}",
		Hint: "`coop member list` shows who is there", Status: NotFound},
	"member/several": {Text: "{1} people are meant by {0q}:\n{3;}", Hint: "use an id, such as {2#}",
		Status: NotFound},

	"payment/none":    {Text: "there is no payment {0}", Hint: "`coop ledger` shows what there is", Status: NotFound},
	"payment/several": {Text: "{1} payments begin with {0}", Hint: "type more of the id", Status: NotFound},
	"payment/short-id": {Text: "{0q} is too short for the id of a payment",
		Hint: "type at least {1} characters of it, as `coop ledger` shows it", Status: NotFound},

	"proposal/no-text": {Text: "{0} has no text", Status: NotFound},
	"proposal/none": {Text: "there is no proposal {0}", Hint: "`coop proposal list` shows what there is",
		Status: NotFound},
	"proposal/several": {Text: "{1} proposals begin with {0}", Hint: "type more of the id", Status: NotFound},
	"proposal/short-id": {Text: "{0q} is too short for the id of a proposal",
		Hint: "type at least {1} characters of it, as `coop proposal list` shows it", Status: NotFound},

	"record/none":    {Text: "no record {0} is here", Hint: "`coop log` shows what is", Status: NotFound},
	"record/several": {Text: "{1} records begin with {0}", Hint: "type more of the id", Status: NotFound},
	"record/short-id": {Text: "{0q} is too short for the id of a record",
		Hint: "type at least {1} characters of it, as `coop log` shows it", Status: NotFound},

	"trouble/none":    {Text: "there is no trouble {0}", Hint: "`coop trouble` lists what there is", Status: NotFound},
	"trouble/several": {Text: "{1} troubles begin with {0}", Hint: "type more of the id", Status: NotFound},
	"trouble/short-id": {Text: "{0q} is too short for the id of a trouble",
		Hint: "type at least {1} characters of it, as `coop trouble` shows it", Status: NotFound},
}

// advised is what node/desk says of tellers, of what waits, and of who shows a card.
var advised = Table{
	"gone/expelled":       {Text: "was expelled"},
	"gone/expelled-owing": {Text: "was expelled, owing {0}"},
	"gone/left":           {Text: "left"},
	"gone/left-owing":     {Text: "left, owing {0}"},

	"newcomer/joins":         {Text: "{0} wants to join", Hint: "coop member admit {1#}"},
	"newcomer/joins-doubted": {Text: "{0} wants to join; {2}", Hint: "coop member admit {1#} --yes"},
	"newcomer/like-former":   {Text: "{0} was called so before ({1}): ask whether this is somebody else, and who"},
	"newcomer/like-gone": {Text: "{0} of that name {1} ({2#}): if this is them, their account comes back only " +
		"with their 24 words, coop join - --old-words -"},
	"newcomer/like-member":   {Text: "there is {0} already ({1}): ask whether this is somebody else, and who"},
	"newcomer/like-treasury": {Text: "{0q} looks like the name of the co-op's own account"},
	"newcomer/recovers": {Text: "somebody says to be {0}, whose keys are lost: ask {0} by voice whether the " +
		"four words of their card are these", Hint: "{1}"},
	"newcomer/was-here": {Text: "{0} is {1}, who {2}: the account is theirs again, and they come as an associate"},

	"recover/propose": {Text: `coop proposal open --title "New keys" --effect recover:{0!},{1#}`},
	"recover/propose-seat": {
		Text: `coop proposal open --title "New keys" --effect tellers:{2!,} --effect recover:{0!},{1#}`,
	},
	"recover/tellers-first": {Text: "no decision takes effect before others keep the minutes in place of {0}. {1}"},

	"minutes/out-of-reach": {Text: "too few who keep the minutes can be reached from here, so nothing becomes final: " +
		"{0} cannot", Hint: "{1}"},
	"minutes/stand-still": {
		Text: "the minutes stand still, and no proposal can change that: {0} should keep them, and can sign no more " +
			"or wrote nothing for a month", Hint: "{1}",
	},
	"reseat/reach-them": {Text: "try to reach them; if they are gone for good, the co-op goes on anew: coop found " +
		"--from OLD-HOME"},
	"reseat/sign-others": {Text: "try to reach them; if they are gone for good, {0} of {1} members sign others into " +
		"their place: coop tellers replace tellers.txt {2!_} --yes"},
	"reseat/too-few-left": {Text: "to put others in their place {0} of {1} members must sign, and without {2} only " +
		"{3} can. Try to reach them, for with their 24 words they sign from a new computer too; if they are gone for " +
		"good, the co-op goes on anew: coop found --from OLD-HOME"},

	"tellers/few": {
		Text: "the minutes are kept by {0} alone, and nothing becomes final without them; with three, any one may be " +
			"away", Hint: "{1}",
	},
	"tellers/few-there": {
		Text: "the minutes are kept by {0} alone, and nothing becomes final without them; with three, any one may be " +
			"away, " +
			"but too few others can be reached or wrote lately",
		Hint: "ask them to run `coop up`",
	},
	"tellers/nobody-else": {Text: "make somebody a member first who can keep the minutes"},
	"tellers/out": {Text: "{0} kept the minutes and can sign no more, unless another computer of theirs " +
		"takes the seat", Hint: "{1}"},
	"tellers/out-of-reach": {Text: "who keeps the minutes cannot be reached from here: {0}"},
	"tellers/propose":      {Text: `coop proposal open --title "Who keeps the minutes" --effect tellers:{0!,}`},
	"tellers/silent":       {Text: "{0} should keep the minutes and wrote nothing for a month", Hint: "{1}"},
	"teller/yours-is-out":  {Text: "{0} keeps the minutes and can sign no more", Hint: "{1}"},

	"device/no-other": {Text: "you have no other, so first let one join (`coop device invite`), or the co-op decide " +
		"on other tellers"},
	"device/pass-seat": {Text: "coop device revoke {0.} --seat-to {1.}"},

	"teller/connected":        {Text: "{0} is connected"},
	"teller/has-it-connected": {Text: "{0} has received it but not confirmed it yet"},
	"teller/has-it-reached":   {Text: "{0} has received it but not confirmed it yet (online through others)"},
	"teller/has-it-wrote":     {Text: "{0} has received it but not confirmed it yet (last active {1})"},
	"teller/reached":          {Text: "{0} can be reached through others"},
	"teller/silent":           {Text: "{0} has written nothing yet"},
	"teller/wrote":            {Text: "{0} last wrote {1}"},

	"waits/all":   {Text: "waits for confirmation from each of: {0}"},
	"waits/here":  {Text: "waits for this computer to confirm it"},
	"waits/only":  {Text: "waits for automatic confirmation: {0}"},
	"waits/other": {Text: "waits for automatic confirmation from one more computer: {0}"},
	"waits/some":  {Text: "waits for confirmation from {1} of: {0}"},

	"payment/offline": {Text: "{0} ({1})"},

	"people/heard":     {Text: "heard from {0} of {1 other others} since yesterday"},
	"people/heard-all": {Text: "heard from everybody since yesterday"},
}

// told is what node/desk says of records, and of what went wrong.
var told = Table{
	"record/erased":     {Text: "wrote something that is erased"},
	"record/erases":     {Text: "erases {0#}"},
	"record/hollow":     {Text: "is a {0}; what it says is not here"},
	"record/unreadable": {Text: "is a {0} that this version cannot read"},

	"record/pays":             {Text: "pays {0} to {1}"},
	"record/pays-noted":       {Text: "pays {0} to {1} ({2q})"},
	"record/asks":             {Text: "asks {1} for {0}"},
	"record/asks-noted":       {Text: "asks {1} for {0} ({2q})"},
	"record/accepts":          {Text: "accepts the payment {0#}"},
	"record/accepts-noted":    {Text: "accepts the payment {0#} ({1q})"},
	"record/declines":         {Text: "declines the payment {0#}"},
	"record/declines-noted":   {Text: "declines the payment {0#} ({1q})"},
	"record/cancels":          {Text: "takes back the payment {0#}"},
	"record/cancels-noted":    {Text: "takes back the payment {0#} ({1q})"},
	"record/rule":             {Text: "accepts payments without being asked: {0}"},
	"record/rule-for":         {Text: "up to {0} from {1}"},
	"record/rule-for-all":     {Text: "up to {0} from anybody"},
	"record/rule-none":        {Text: "accepts each payment by hand"},
	"record/instalment":       {Text: "pays instalment {0} of line {1} of {2} out of the treasury"},
	"record/instalment-noted": {Text: "pays instalment {0} of line {1} of {2} out of the treasury ({3q})"},

	"record/proposes":    {Text: "proposes {0q}"},
	"record/votes":       {Text: "votes {0} on {1}"},
	"record/votes-noted": {Text: "votes {0} on {1} ({2q})"},
	"record/withdraws":   {Text: "withdraws {0}"},
	"record/closes":      {Text: "says that the time is over for {0}"},

	"record/ack":               {Text: "says which records it has seen, and nothing else"},
	"record/founds":            {Text: "founds the co-op {0q} with {1}"},
	"record/invites":           {Text: "makes the invite {0#} for {1 person people}"},
	"record/invites-until":     {Text: "makes the invite {0#} for {1 person people}, which ends {2}"},
	"record/invites-asking":    {Text: "{0}; a sponsor decides about each who comes with it"},
	"record/takes-invite-back": {Text: "takes the invite {0#} back"},
	"record/takes-device-out":  {Text: "takes a computer out: {0}"},
	"record/passes-seat":       {Text: "has another computer keep the minutes: {1} in place of {0}"},
	"record/passes-seat-out":   {Text: "has another computer keep the minutes, {1}, and takes out {0}"},
	"record/reseats":           {Text: "puts others into the tellers' place, by {1 signature signatures}: {0}"},
	"record/leaves":            {Text: "leaves the co-op"},
	"record/names-spare":       {Text: "names spare words"},
	"record/rotates":           {Text: "lets {0} go on with their spare words"},
	"record/renames":           {Text: "takes the name {0q}"},
	"record/introduces":        {Text: "introduces {0}"},
	"record/admits":            {Text: "admits {0}", Hint: "coop member propose {1!}"},
	"record/adds-device":       {Text: "adds the computer {0q}"},
	"record/writes":            {Text: "writes the {0} {1q}"},
	"record/hides":             {Text: "hides {0} from all ({1q})"},
	"record/shows":             {Text: "shows {0} again"},
	"record/shows-noted":       {Text: "shows {0} again ({1q})"},
	"record/changes":           {Text: "changes {0} {1q}"},

	"trouble/after-decision": {Text: "it came after the decision"},
	"trouble/not-minuted": {Text: "{0} Not all of this is in the minutes yet: until it is, which of them counts " +
		"can change."},

	"trouble/tellers": {Text: "{1} of the {2} computers that keep the minutes signed two different records under the " +
		"same number: {0}"},
	"trouble/tellers-means": {Text: "Those who keep the minutes told different people different things. The minutes " +
		"can be relied on while fewer than a third of them do that: of {0} no more than {1}. " +
		"So what was final for some may have been taken back. Where two orders of events are left, all computers go " +
		"on with the same one."},
	"trouble/tellers-do": {Text: "Look through what was paid and decided of late: coop ledger, coop proposal list. " +
		"Then let other computers keep the minutes: coop status says what to type."},

	"trouble/fork": {Text: "{1} signed two different records under the same number"},
	"trouble/fork-means": {Text: "A computer numbers what it signs, so that nobody can be told one thing and " +
		"somebody else another. In the order of the minutes the first of these two counts, " +
		"and so does what the computer signed that comes before the second. The second has no effect, and neither " +
		"has anything of the computer that comes after it; nobody takes more from it. All members see both records."},
	"trouble/fork-do": {Text: "Ask {0}. A copy of a home, or a backup, may have been used beside it; or its key was " +
		"stolen; or it was meant to cheat. " +
		"{0} goes on with another computer, and takes this one out there: coop device revoke {1.}"},
	"trouble/fork-taken-out": {Text: "Ask {0}. A copy of a home, or a backup, may have been used beside it; or its " +
		"key was stolen; or it was meant to cheat. {0} goes on with another computer; this one was taken out."},
	"trouble/fork-of-nobody": {Text: "Nothing: it is a computer of nobody in the co-op."},

	"trouble/spent": {Text: "{0} made a payment for which another one left too little"},
	"trouble/spent-means": {Text: "The two were made apart, on computers that did not know of both. The one that " +
		"comes first in the minutes counts. " +
		"The other had no effect: nothing was taken from {0} and nobody got it."},
	"trouble/spent-do": {Text: "Whoever was not paid, ask {0} to pay again when they can. How much may be paid while " +
		"apart is in the bylaws: offline-limit."},

	"trouble/invite": {Text: "{0} admitted somebody by an invite that was used up"},
	"trouble/invite-means": {Text: "The code was used more often than it may be, by people who did not know of each " +
		"other. The first uses in the minutes count; this one let nobody in."},
	"trouble/invite-do": {Text: "If you want the person in, give them a code of their own: coop invite"},

	"trouble/votes": {Text: "{0} voted differently from two computers"},
	"trouble/votes-means": {Text: "The two votes were given apart, on computers that did not know of both. The one " +
		"that comes later in the minutes counts."},
	"trouble/votes-do": {Text: "{0} can say which they mean, by voting again while the proposal is open."},

	"trouble/late": {Text: "{0} voted after the decision was made"},
	"trouble/late-means": {Text: "The proposal was already decided when this vote arrived, so it is shown as late " +
		"and is not counted. Nobody did anything wrong."},
	"trouble/late-do": {Text: "No action is needed."},

	"trouble/harmless":    {Text: "an action by {0} was no longer needed"},
	"trouble/harmless-do": {Text: "No action is needed."},

	"trouble/gone":       {Text: "{1} went on writing after it was put out"},
	"trouble/gone-means": {Text: "What it wrote has no effect, whatever date it bears: {0}."},
	"trouble/gone-do": {Text: "Nothing, unless it was written before they knew: then somebody who is in the co-op " +
		"can do it instead."},

	"trouble/automerge": {Text: "Automerge reads {0} otherwise than it is shown here: its {1}"},
	"trouble/automerge-means": {Text: "Here it says {0q}, and in Automerge {1q}, made of the same records. One of " +
		"the two programs is wrong. Other computers show what this one does, and may not have looked yet."},
	"trouble/automerge-do": {Text: "It is a fault of the program: please report it, with what both say. Nothing that " +
		"was written is lost."},

	"trouble/void":       {Text: "{1} wrote something that has no effect"},
	"trouble/void-means": {Text: "Why not: {0}."},
	"trouble/void-do":    {Text: "If it was meant, do it again in a way that is allowed."},

	"does/members":      {Text: "makes members of {0}"},
	"does/office":       {Text: "{0} becomes {1}"},
	"does/office-taken": {Text: "{0} is {1} no longer"},
	"does/erase":        {Text: "erases the listing or comment {0#} for good"},
	"does/expel":        {Text: "expels {0}"},
	"does/readmit":      {Text: "lets {0} come back, if somebody admits them"},
	"does/rest":         {Text: "sets {0} resting"},
	"does/recover": {Text: "gives {0} new keys, those of card {1#}: vote yes only if they told you its four " +
		"words themselves, by voice"},
	"does/recover-badly": {Text: "gives {0} the keys of a bad card"},
	"does/credit-limit":  {Text: "{0} may go {1} below zero"},
	"does/budget":        {Text: "the treasury may pay {0} {1} for {2}"},
	"does/budget-parts":  {Text: "the treasury may pay {0} {1} for {2}, in {3 part parts}, {4 day days} apart"},
	"does/budget-end": {Text: "ends the budget for {0} of {1} ({1#}, line {2}): of {3} were {4} paid, and no " +
		"more will be"},
	"does/budget-end-none": {Text: "ends line {1} of the budget of {0#}, which is not there"},
	"does/bylaw":           {Text: "bylaw {0} becomes {1}"},
	"does/archive":         {Text: "makes {0} an archive"},
	"does/rules":           {Text: "has version {0} of the rules hold; older programs can then only read"},
	"does/tellers":         {Text: "{0} keep the minutes"},
	"does/unknown":         {Text: "does {0}, which this version does not know"},
}
