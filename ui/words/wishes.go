package words

// wishes holds the messages of package wish.
var wishes = Table{
	"amount/comma-or-list": {Text: "{0q} is unclear: it may be one amount, or two things",
		Hint: "with a point it is an amount, {1}, and with a unit too, {0} UNIT", Status: Usage},
	"amount/nothing": {Text: "{0q} is nothing", Hint: "write an amount above zero", Status: Usage},

	"budget/ended": {Text: "line {1} of {0} was ended by another decision: nothing more is paid of it"},
	"budget/no-line": {Text: "{1q} is no budget line", Hint: "write budget-end:{0#},LINE, as `coop ledger` shows it",
		Status: Usage},
	"budget/none": {Text: "{0} has made no budget line {1}", Hint: "`coop proposal show {0#}` shows what it does",
		Status: NotFound},
	"budget/paid-out": {Text: "line {1} of {0} is paid out"},
	"budget/which-line": {Text: "{0} made several budget lines",
		Hint: "say which, as `coop ledger` shows them: budget-end:{0#},LINE", Status: Usage},

	"device/has-seat": {Text: "{0} keeps the minutes, so another of your computers must take over in the same " +
		"step", Hint: "{1}"},
	"device/no-seat":       {Text: "{0} does not keep the minutes", Hint: "revoke it without passing a seat"},
	"device/none-has-seat": {Text: "none of your computers keeps the minutes, so there is no seat to pass"},
	"device/this-one": {Text: "{0} is this very computer: nothing it signs would count any more, and that " +
		"cannot be undone", Hint: "to take it out, say --yes; `coop device list` shows the others", Status: Usage},

	"draft/apart": {Text: "the same words of this text were changed in two ways at the same time: {0}",
		Hint: "write there what it shall say, then open it for votes", Status: Usage},
	"draft/has-text": {Text: "a draft has its text already", Hint: "change that, or leave the draft out",
		Status: Usage},

	"effect/budget-purpose": {Text: "what the money is for is missing", Hint: "budget:{0!},{1},FOR", Status: Usage},
	"effect/bylaw": {Text: "{0q} is no clause with a value",
		Hint: "write bylaw:CLAUSE=VALUE, such as bylaw:quorum=40", Status: Usage},
	"effect/form":           {Text: "the effect {0q} cannot be read. There are:\n{1;}", Status: Usage},
	"effect/unsaid":         {Text: "a required field is empty", Hint: "fill it in and try again", Status: Usage},
	"effect/not-associates": {Text: "{0}", Hint: "propose only associates, whom `coop member list` shows"},
	"effect/of-a-teller":    {Text: "{0}", Hint: "{1}"},

	"import/decimals":  {Text: "decimals are marked by a point or by a comma, not by {0q}", Status: Usage},
	"import/same-name": {Text: "rows {0} and {1} are both {2}: each is a listing of its own"},
	"import/same-row":  {Text: "row {0} says the same as row {1}: taken once"},
	"import/unit":      {Text: "the co-op counts in {2}, not in {0}", Hint: "say --unit {1}", Status: Usage},

	"leave/name":   {Text: "to leave, type the name of the co-op: {0q}", Status: Usage},
	"leave/teller": {Text: "you keep the minutes, and cannot leave before others do in your place", Hint: "{0}"},

	"listing/ended": {Text: "it would have ended {0}, and now it is {1}: nobody would see it", Status: Usage},
	"listing/of":    {Text: "{0q}: {1}", Status: Usage},

	"newcomer/doubted": {Text: "{0;}", Hint: "if you know who it is and want it: coop member admit {1#} --yes"},

	"proposal/days": {Text: "a proposal stays open for {0} to {1} days, not {2}", Status: Usage},
	"proposal/patience": {Text: "whom this is about has {0} days to answer: it stays open so long, not {1}",
		Status: Usage},

	"record/too-long": {Text: "that is too long to be signed at once: {0} bytes, where {1} fit",
		Hint: "write the beginning, and then add the rest by an edit", Status: Usage},

	"rename/doubted":     {Text: "{0;}", Hint: "if you want that name all the same, say --yes"},
	"rename/like-member": {Text: "{0q} looks like the name of {1}"},

	"reseat/device-not-minuted": {Text: "{0} is not in the minutes yet, so it cannot keep them", Hint: "name others"},
	"reseat/done": {Text: "enough members have signed this, and it is done",
		Hint: "`coop tellers` shows it"},
	"reseat/elsewhere": {Text: "by what this node holds the minutes go on elsewhere than this file says",
		Hint: "sync with whoever made it, or make a new one"},
	"reseat/file": {Text: "this is not a file of `coop tellers replace`, or it is damaged",
		Status: Usage},
	"reseat/no-vote": {Text: "only members sign who vote, by what is in the minutes: {0} does not"},
	"reseat/not-needed": {Text: "enough tellers can be reached from here, so the minutes do not stand still",
		Hint: "change them by a proposal"},
	"reseat/replaced-since": {Text: "other tellers were put in place since this file was made",
		Hint: "make a new one if they stand still too"},
	"reseat/sign-elsewhere": {Text: "this computer is not in the minutes yet, and your 24 words, which could speak " +
		"for it, are not on it", Hint: "sign on another computer of yours"},

	"instalment/just-paid": {Text: "a part of this was paid {0}, and the parts are {1 day days} apart",
		Hint: "if another is meant to be paid now, say --early"},
	"treasury/overdrawn": {Text: "the treasury has {0}: {1} would take it to {2}, and the co-op would owe that",
		Hint: "if it is meant to, say --overdraw"},
	"unit/none":   {Text: "the co-op does not count in {0q}: it has {1}", Status: NotFound},
	"vote/option": {Text: "a vote is yes, no or abstain, not {0q}", Status: Usage},

	"words/needed": {Text: "only your 24 words can speak for another computer of yours, and they are not on this " +
		"one", Hint: "type them with --words -"},
	"words/of-another": {Text: "these 24 words are not those of {0}"},
}

// Effects lists the text syntax of the effects of rules version 1.
//
// Deprecated: Use wish.EffectKinds, which lists every effect that the program knows.
const Effects = `members:NAME,NAME          associates become members
office:NAME,OFFICE         gives the office of sponsor, treasurer or moderator
office:NAME,-OFFICE        takes it
expel:NAME                 puts somebody out
readmit:NAME               lets somebody who was expelled come back, with an invite
archive:NAME               makes an associate an archive: it stores and serves, and does nothing else
rules:VERSION              has all that is done from then on judged by a later version of the rules
rest:NAME                  sets a silent member resting
recover:NAME,CARD          new keys for somebody who lost theirs (CARD: its four words with
                           hyphens between, or see coop member waiting)
credit-limit:NAME,AMOUNT UNIT
budget:NAME,AMOUNT UNIT,FOR[,PARTS,DAYS]
                           the treasury may pay NAME, all as needed or in PARTS every DAYS,
                           no more than one part at once; FOR may have commas
budget-end:PROPOSAL[,LINE]
                           nothing more is paid of the budget line that PROPOSAL made
erase:ID                   erases a listing or a comment, whoever wrote it
bylaw:CLAUSE=VALUE         changes a clause, such as quorum=40 or credit-limit/hour=80
tellers:NAME,NAME          who keeps the minutes, NAME or NAME/COMPUTER`
