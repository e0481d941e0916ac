package words

// Window is English as pages say it: they have buttons and links where a terminal has commands.
var Window = &Language{Tag: "en", Name: "English", Says: joined(English.Says, onPages)}

// onPages are the sentences that would name a command, as pages say them: with something else to do, or nothing.
var onPages = Table{
	"wait/sponsor": {Text: "somebody in the co-op who lets people in has to let you in", Hint: "call them"},

	"bundle/gap":              onPage("bundle/gap", "read first what was written before it"),
	"bundle/needs-passphrase": onPage("bundle/needs-passphrase", "type it, and try again"),
	"bundle/note":             onPage("bundle/note", "copy it once more, from the computer that will read the bundle"),

	"clock/before-coops":  onPage("clock/before-coops", setClock),
	"clock/long-unasked":  onPage("clock/long-unasked", setClock),
	"clock/others-differ": onPage("clock/others-differ", setClock),
	"clock/set-back":      onPage("clock/set-back", setClock),

	"device/has-seat":  onPage("device/has-seat", "choose which"),
	"device/no-other":  {Text: "you have no other, so first let one join, or the co-op decide who keeps the minutes"},
	"device/pass-seat": {Text: "let another of your computers take over from {0}"},
	"device/this-one":  onPage("device/this-one", ""),
	"device/out": onPage("device/out", "come back from another computer: with a code of any member and your 24 "+
		"words, or without them by a decision"),
	"device/out-expelled": onPage("device/out-expelled", "if the co-op decides to readmit you, ask for an invite"),
	"device/out-left":     onPage("device/out-left", "to come back, ask for an invite"),

	"bundle/delayed":  onPage("bundle/delayed", "if you expect so much, allow it under Home and read the file again"),
	"staging/yours":   onPage("staging/yours", "nothing is lost; wait, or ask them to allow it"),
	"staging/delayed": onPage("staging/delayed", "ask them what it is: all members come to keep it for ever"),

	"backup/never": onPage("backup/never", "save one on another disk"),
	"backup/old":   onPage("backup/old", "save another one"),

	"home/asked": onPage("home/asked", "another computer was asked and knows of nothing that is not here. If "+
		noCopy+", say so"),
	"home/copy-signed": {Text: "another copy of this computer’s data has signed since: use that one, or join anew as " +
		"another computer and take this one out", Hint: "if that was this computer before it was put back, and " +
		noCopy + ", say so", Status: Failed},
	"home/in-use": onPage("home/in-use", "close that program, and try again"),
	"home/moved": {Text: "the data of this computer was copied, or put back, or is on another computer, or is " +
		"damaged. " +
		"Nothing is signed here until you say that this is the only copy: if two are used, the computer is out " +
		"for both",
		Hint:   "if " + noCopy + ", say so; before that, " + leaveOn + ": it tells whether a copy has signed",
		Status: Failed},
	"home/nothing-to-trust": {Text: "there is nothing to trust yet: the records of this computer are not back",
		Hint: leaveOn},
	"home/put-back": {Text: "the data here is older than what this computer last signed: it was put back from a " +
		"backup. " +
		"Nothing is signed here until another computer of the co-op has brought what is missing", Hint: leaveOn +
		"; if what is missing is on no other computer, say that this is the only copy", Status: Failed},
	"home/records-gone": {Text: "the records of this computer are not all there. Nothing is signed here until " +
		"another " +
		"computer of the co-op has brought them back", Hint: leaveOn, Status: Failed},
	"home/restoring": onPage("home/restoring", "put it back once more"),
	"home/unasked": onPage("home/unasked", "it asks, and goes on by itself after 15 seconds if nobody can be "+
		"reached"),

	"spare/other-code": onPage("spare/other-code", "ask any member to make it on your page"),

	"keys/locked": onPage("keys/locked", "type your passphrase"),

	"keys/other-passphrase": onPage("keys/other-passphrase",
		"if you have forgotten it, ask any member for a code, begin here as somebody else, and come back "+
			"with your 24 words"),

	"keys/no-keyring": onPage("keys/no-keyring",
		"log in at the desktop. If the keyring is gone, ask any member for a code, begin here as somebody"+
			" else, and come back with your 24 words"),

	"keys/no-passphrase": onPage("keys/no-passphrase", "choose one first"),

	"remove/last":      onPage("remove/last", "if it shall be gone, say so below"),
	"remove/only-here": onPage("remove/only-here", leaveOn+", or say that you want it all the same"),
	"remove/teller": onPage("remove/teller", "let another computer take over first, or say that you want it all the "+
		"same"),
	"secrets/damaged": onPage("secrets/damaged", withoutKeys),
	"secrets/missing": onPage("secrets/missing", withoutKeys),
	"store/damaged": onPage("store/damaged", "check the disk, then move the folder {0} away and open Coop again: it "+
		"fetches the records from other members’ computers. If nobody else has them yet, put the whole folder back "+
		"from a copy"),

	"newcomer/doubted": onPage("newcomer/doubted", "if you know who it is and want it, let them in all the same"),
	"newcomer/like-gone": {Text: "{0} of that name {1} ({2#}): if this is them, their account comes back only " +
		"with their 24 words"},
	"recover/propose":      {Text: "propose new keys for {0}"},
	"recover/propose-seat": {Text: "propose new keys for {0}, and that {2} keep the minutes"},
	"rename/doubted":       onPage("rename/doubted", "if you want that name all the same, say so"),

	"reseat/file": {Text: "this is not what somebody signs to put others in place, or it is damaged", Status: Usage},
	"reseat/sign-others": {Text: "try to reach them; if they are gone for good, {0} of {1} members can sign {2} into " +
		"their place"},
	"reseat/reach-them": {Text: "try to reach them; if they are gone for good, the co-op can only go on anew"},
	"reseat/too-few-left": {Text: "to put others in their place {0} of {1} members must sign, and without {2} only " +
		"{3} can. Try to reach them, for with their 24 words they sign from a new computer too; if they are gone for " +
		"good, the co-op can only go on anew"},
	"tellers/few-there": onPage("tellers/few-there", "ask them to open Coop"),
	"tellers/propose":   {Text: "propose that {0} keep them"},

	"trouble/fork-do": {Text: "Ask {0}. A copy of the computer’s data, or a backup, may have been used beside it; or " +
		"its key was stolen; or it was meant to cheat. {0} goes on with another computer, and takes this one out " +
		"there."},
	"trouble/invite-do": {Text: "If you want the person in, give them an invite of their own."},
	"trouble/spent-do": {Text: "Whoever was not paid, ask {0} to pay again when they can. How much may be paid while " +
		"apart is in the bylaws."},
	"trouble/tellers-do": {Text: "Look through what was paid and decided of late. Then let other computers keep the " +
		"minutes."},

	"address/no-peer": {Text: "{0q} does not say which computer is meant", Hint: "copy the whole address",
		Status: Usage},
	"card/no-such-words": {Text: "nobody with the words {0q} waits at this computer: were they heard rightly?",
		Hint: "the computer that shows them must be on, and connected", Status: NotFound},
	"card/none": {Text: "nobody called {0q} waits at this computer any more", Status: NotFound},
	"seat/unsigned": {Text: "the 24 words of its owner did not sign that {0} passes on that it keeps the minutes, or " +
		"it got that anew since", Hint: "sign it again"},

	// Who reads pages has guests, and people who let others in, where the protocol has associates and sponsors.
	"associate":         {Text: "guest"},
	"newcomer/was-here": {Text: "{0} is {1}, who {2}: the account is theirs again, and they come as a guest"},
	"vote/came-back":    {Text: "{0} left since the proposal was opened, and came back as a guest"},

	"door/unknown-code":     onPage("door/unknown-code", "ask for a new invite"),
	"invite/revoked":        onPage("invite/revoked", newCode),
	"invite/unknown":        onPage("invite/unknown", newCode),
	"invite/used-up":        onPage("invite/used-up", newCode),
	"join/code-of-a-member": onPage("join/code-of-a-member", "to come back, ask for an invite"),
	"invite/by-no-sponsor": {Text: "the invite of {0} counts no more, because {1}, who made it, lets nobody in now",
		Hint: newCode},
	"invite/of-another": {Text: "{0} neither made the invite {1#} nor lets people in",
		Hint: "ask somebody who does to take it back"},
	"member/no-sponsor":     {Text: "{0} does not let people in", Hint: "ask somebody who does"},
	"record/invites-asking": {Text: "{0}; somebody decides about each who comes with it"},
	"wait/by-hand": {Text: "somebody who lets people in must do that for you by hand: there is or was somebody " +
		"called {0}, or nearly so", Hint: "tell them that it is you, or come with another name"},

	"member/associate": {Text: "{0} is a guest, and only members hold offices or keep the minutes",
		Hint: "make them a member first"},
	"member/teller": {Text: "{0} keeps the minutes, and the co-op must decide first who else does"},
	"node/closed":   {Text: "Coop is stopping on this computer", Hint: "open it again", Status: Unavailable},
	"node/no-network": {Text: "Coop runs here without a network", Hint: "open it again",
		Status: Unavailable},
	"node/stopped-writing": {Text: "nothing can be written on this computer now: {0}", Status: Failed},
	"once/said-before": {Text: "this form was sent before with something else in it", Hint: "send it once more",
		Status: Usage},
	"act/unknown":            onPage("act/unknown", newest),
	"effect/unknown":         onPage("effect/unknown", newest),
	"peer/newer":             onPage("peer/newer", newest),
	"peer/not-connected":     {Text: "no computer of {0q} is connected", Hint: "try its address", Status: NotFound},
	"proposal/closed-before": {Text: "this computer has closed the proposal already"},
	"proposal/not-teller":    {Text: "only who keeps the minutes closes a proposal, on the computer that does"},
	"record/reseats":         {Text: "has others keep the minutes, by {1 signature signatures}: {0}"},
	"request/route":          {Text: "there is no such page", Status: NotFound},
	"reseat/elsewhere": {Text: "by what this computer has, the minutes go on elsewhere than this says",
		Hint: "share news with whoever made it, or make a new one"},
	"reseat/not-needed": {Text: "enough of those who keep the minutes can be reached from here, so the minutes do " +
		"not stand still", Hint: "change them by a proposal"},
	"reseat/replaced-since": {Text: "others were put in place since this was made",
		Hint: "make a new one if they cannot be reached either"},
	"reseat/signed-other": {Text: "this computer signed others before. If enough sign both, the one takes back " +
		"what became final by the other", Hint: "only if nobody will finish that one, sign this too"},
	"seat/by-another": {Text: "{0} passes on itself that it keeps the minutes, or the 24 words of its owner " +
		"sign for it"},
	"seat/number": {Text: "the minutes are kept by 1 to {1} computers, not {0}"},
	"seat/two":    {Text: "{0} would keep the minutes twice"},
	"wait/giver":  {Text: "the member who gave you the code must have Coop open"},
	"waits/only":  {Text: "waits for who keeps the minutes: {0}"},
	"waits/other": {Text: "waits for who else keeps the minutes: {0}"},

	// What only a terminal meets, or what is done there.
	"doctor/documents-differ": onPage("doctor/documents-differ", ""),
	"doctor/nobody":           onPage("doctor/nobody", ""),
	"evidence/none":           onPage("evidence/none", ""),
	"home/foreign":            onPage("home/foreign", ""),
	"home/has-coop":           onPage("home/has-coop", ""),
	"home/of-another":         onPage("home/of-another", ""),
	"import/unit":             onPage("import/unit", ""),
	"network/cannot-listen":   onPage("network/cannot-listen", ""),
	"network/off":             onPage("network/off", ""),
	"network/port-taken":      onPage("network/port-taken", ""),
	"network/not-listening":   onPage("network/not-listening", ""),
	"node/ended-unanswered":   onPage("node/ended-unanswered", "open Coop again, and look whether it was done"),
	"node/gone":               onPage("node/gone", "open Coop again"),
	"node/no-answer":          onPage("node/no-answer", "open Coop again"),
	"node/stopped-unanswered": onPage("node/stopped-unanswered", "wait a little, and look whether it was done"),
	"socket/path":             onPage("socket/path", "the path must be shorter than about 90 characters"),
	"store/in-use":            onPage("store/in-use", "close that program, and try again"),
	"table/bad-decimals":      onPage("table/bad-decimals", "mend this, or say how the whole file marks decimals"),
	"table/no-unit":           onPage("table/no-unit", "say for all rows what their prices are in"),
	"table/bad-header":        onPage("table/bad-header", "mend the row that names the columns"),

	// What was looked for and is not there: a page leads to what is.
	"about/none":         onPage("about/none", ""),
	"comment/none":       onPage("comment/none", ""),
	"comment/short-id":   onPage("comment/short-id", typeMore),
	"content/none":       onPage("content/none", ""),
	"device/none":        onPage("device/none", "choose one of those that are shown"),
	"device/none-stands": onPage("device/none-stands", "choose somebody else"),
	"device/several":     onPage("device/several", "choose one of those that are shown"),
	"document/none":      onPage("document/none", ""),
	"draft/none":         onPage("draft/none", ""),
	"draft/short-id":     onPage("draft/short-id", typeMore),
	"invite/none":        onPage("invite/none", ""),
	"listing/none":       onPage("listing/none", ""),
	"listing/short-id":   onPage("listing/short-id", typeMore),
	"member/none":        onPage("member/none", "choose somebody from the list"),
	"member/resembles":   onPage("member/resembles", "choose somebody from the list"),
	"payment/none":       onPage("payment/none", ""),
	"payment/short-id":   onPage("payment/short-id", typeMore),
	"proposal/none":      onPage("proposal/none", ""),
	"proposal/short-id":  onPage("proposal/short-id", typeMore),
	"record/none":        onPage("record/none", ""),
	"record/short-id":    onPage("record/short-id", typeMore),
	"trouble/none":       onPage("trouble/none", ""),
	"trouble/short-id":   onPage("trouble/short-id", typeMore),

	"budget/no-line":         onPage("budget/no-line", "choose one of those that are shown"),
	"budget/none":            onPage("budget/none", "choose one of those that are shown"),
	"budget/which-line":      onPage("budget/which-line", "choose one of those that are shown"),
	"effect/bylaw":           onPage("effect/bylaw", "choose a rule, and say what it shall be"),
	"effect/form":            {Text: "what this should change, {0q}, cannot be read", Status: Usage},
	"effect/not-associates":  onPage("effect/not-associates", "choose only guests"),
	"erase/of-another":       onPage("erase/of-another", "ask them, or let the members decide"),
	"hide/no-moderator":      onPage("hide/no-moderator", "ask one"),
	"hide/not-hidden-here":   onPage("hide/not-hidden-here", ""),
	"instalment/just-paid":   onPage("instalment/just-paid", "if another is meant to be paid now, say so"),
	"treasury/overdrawn":     onPage("treasury/overdrawn", "if it is meant to, say so"),
	"newcomer/joins":         onPage("newcomer/joins", ""),
	"newcomer/joins-doubted": onPage("newcomer/joins-doubted", ""),
	"payment/offline-limit": onPage("payment/offline-limit", "pay less, or wait until those who keep the minutes can "+
		"be reached"),
	"proposal/own-expulsion": onPage("proposal/own-expulsion", "you can leave the co-op instead"),
	"record/admits":          onPage("record/admits", ""),
	"reseat/done":            onPage("reseat/done", ""),
	"seat/kept":              onPage("seat/kept", "let another of your computers take over in the same step"),
	"version/missing":        onPage("version/missing", "wait until it has come"),
	"document/not-here": {Text: "the text that this proposal names is not here: it may still come, or its author " +
		"named none", Status: NotFound},
	"trouble/fork-taken-out": {Text: "Ask {0}. A copy of the computer’s data, or a backup, may have been used beside " +
		"it; or its key was stolen; or it was meant to cheat. {0} goes on with another computer; this one was " +
		"taken out."},

	"device/new-keys": onPage("device/new-keys", "ask for a new code"),
	"door/awaited": onPage("door/awaited", "if that is you, join with the 24 words that you had there; if you are "+
		"somebody else, with another name"),
	"join/is-in-already": onPage("join/is-in-already", "join with nothing but the code and a name for this computer"),
	"join/leaving-unheard": {Text: "nobody has heard yet that {0} left, as far as this computer knows",
		Hint: leaveOn + ", until it says that somebody closed the door"},
	"join/namesake-coop": {Text: "this computer has keys for {0}, and the code is for another co-op of that " +
		"name, such " +
		"as one that goes on from it", Hint: askAnother},
	"join/no-name":      onPage("join/no-name", "say what the others shall call you"),
	"join/other-coop":   {Text: "this computer has keys for {0}, and the code is for {1}", Hint: askAnother},
	"join/other-kind":   {Text: "this computer has keys for a code of another kind", Hint: askAnother},
	"join/other-person": {Text: "this computer has keys for a code of somebody else", Hint: askAnother},
	"join/other-words":  {Text: "this computer has keys that go with other 24 words", Hint: "type those"},
	"join/shut-out": {Text: "this computer is in a co-op already, as far as it knows; but somebody closed the " +
		"door on " +
		"it: {0}", Hint: "if you are not in any more, come back with your 24 words"},
	"join/words-gone":      onPage("join/words-gone", "type them"),
	"join/words-gone-here": {Text: "the 24 words that go with this are no longer on this computer", Hint: "type them"},

	"node/not-admitted": onPage("node/not-admitted", "leave this computer on, and ask the member who invited "+
		"you to do "+
		"the same"),
	"window/none": {Text: "there are no pages here", Hint: "open Coop again", Status: Unavailable},

	"words/needed": onPage("words/needed", "type them"),
}

const (
	typeMore    = "type more of it"
	newCode     = "ask for a new one"
	newest      = "install the newest version on this computer"
	askAnother  = "ask for a code that goes with them"
	noCopy      = "no other copy of this computer’s data will ever be used"
	withoutKeys = "put this one file back from a copy, also an old one. Without a copy, come anew as another " +
		"computer, and take this one out there"
	setClock = "set it right, or if it is right, say so"
	leaveOn  = "leave this computer on where another member’s can be reached"
)

// onPage is what English says for a code, with something else to do.
func onPage(code, hint string) Entry {
	e := English.Says[code]
	e.Hint = hint
	return e
}
