package words

// syncing is what sync/ says of peers, doors and bundles. Both sides of a closed door read the
// same sentence: there no computer is "this" one.
var syncing = Table{
	"door/anew":   {Text: "the same computer has connected anew"},
	"door/broken": {Text: "what was said breaks the protocol ({0})"},
	"door/card":   {Text: "the card cannot be read: {0}"},
	"door/device": {Text: "{0}"},
	"door/flood":  {Text: "more than {0} MiB of records came that may not be taken"},
	"door/invite": {Text: "{0}"},
	"door/late":   {Text: "no answer came in time"},
	"door/nobody": {Text: "the person whose keys are lost is not in the co-op"},
	"door/not-in": {
		Text: "the computer that was asked how it came to the co-op is not, or no longer, part of it",
	},
	"door/other-card": {Text: "the card is for another co-op or another computer"},
	"door/other-code": {Text: "a newcomer came with a code that the other computer does not know"},
	"door/out":        {Text: "{0}"},
	"door/too-new":    {Text: "a record came that is too new for the computer that closed the door"},
	"door/unknown":    {Text: "the computer is not known to the co-op", Hint: "ask a member for an invite"},
	"door/unknown-code": {
		Text: "the co-op does not know this code, and nobody in it has these keys",
		Hint: "ask a sponsor for a new invite",
	},
	"door/unread":   {Text: "the computer that closed the door cannot read its own records"},
	"door/unsigned": {Text: "the computer did not sign for this connection"},
	"door/awaited": {
		Text: "{0} is awaited here with other keys, those of the co-op that this one goes on from",
		Hint: "if that is you, join from an empty home with --from OLD-HOME or --old-words; if you are somebody " +
			"else, " +
			"with another name: coop join - --as NAME",
	},

	"wait/giver":   {Text: "the member who gave you the code must have their node running"},
	"wait/sponsor": {Text: "a sponsor of the co-op must admit you"},
	"wait/by-hand": {
		Text: "a sponsor of the co-op must admit you by hand: there is or was somebody called {0}, or nearly so",
		Hint: "tell your sponsor that it is you, or come with another name: coop join - --as NAME",
	},
	"wait/decision": {
		Text: "the members must decide on your new keys",
		Hint: "ask one of them to propose it, and tell all of them, by voice, the four words that this computer shows",
	},

	"device/locked":   {Text: "the key of this computer is locked", Hint: "unlock it to sign"},
	"device/new-keys": {Text: "the computer cannot be added", Hint: "make new keys, in an empty home"},
	"device/not-in":   {Text: "this computer is not, or no longer, part of the co-op: {0}"},
	"device/not-joined": {
		Text:   "this computer has not joined yet",
		Hint:   "it can write, and give records away, once it is admitted",
		Status: Pending,
	},

	"act/backlog": {
		Text: "{0} things of yours are not final yet, and that is the limit: " +
			"for now you cannot pay, answer payments, vote, propose or erase",
		Hint: "meet those who keep the minutes, on a network or by a USB stick",
	},
	"waits/deferred": {Text: "{0}; until then it has no effect, for too much of its author waits before it"},
	"bundle/delayed": {
		Text: "{0} wrote more than a computer takes of one person at a time: {1 record records} stayed in the file",
		Hint: "if you expect so much, say `coop member allow {0!}` and read it again",
	},
	"staging/delayed": {
		Text: "{0} wrote more than a computer takes of one person at a time: {1 record records} will come in slowly",
		Hint: "ask them what it is; then `coop member allow {0!}`, " +
			"or `coop proposal open --title Flood --effect expel:{0!}`",
	},
	"staging/yours": {
		Text: "{0} takes what comes from here only slowly, payments and votes too: " +
			"it is more of one person than a computer takes at a time",
		Hint: "nothing is lost; wait, or ask them to say `coop member allow` with your name",
	},
	"staging/no-room":  {Text: "they could not wait here: {0}"},
	"staging/pause":    {Text: "it is not asked again for {0 second seconds}; then {1} MiB may wait"},
	"staging/unread":   {Text: "what was put aside until it may be taken cannot be read: {0}", Status: Failed},
	"record/not-taken": {Text: "the record {0#} cannot be taken: {1}"},

	"peer/clock": {
		Text:   "cannot reach {0}: by this computer's clock, what the other one proves itself with is not valid",
		Hint:   "is the time right on both?",
		Status: Pending,
	},
	"peer/secret":  {Text: "the other computer does not know the co-op's network secret"},
	"peer/version": {Text: "the other computer speaks version {0} of the protocol, this one version {1}"},
	"peer/silent":  {Text: "cannot reach {0}", Hint: "is the other computer on, and on this network?", Status: Pending},

	"address/no-peer": {
		Text:   "{0q} does not say which node is meant",
		Hint:   "an address ends in /p2p/ and the peer's id, as `coop peers` on that computer shows it",
		Status: Usage,
	},
	"address/unclear": {
		Text:   "{0q} is no address",
		Hint:   "write host:port or a multiaddr such as /ip4/192.168.1.5/tcp/4001",
		Status: Usage,
	},

	"network/cannot-listen": {
		Text:   "cannot listen on {0}: {1}",
		Hint:   "is the port taken? choose another with --listen",
		Status: Failed,
	},
	"network/no-link": {
		Text: "this computer has an address, but no link to any network",
		Hint: "plug the cable in, or switch the wireless on",
	},
	"network/no-multicast": {
		Text: "no announcement comes from {0 computer computers} on this network: it filters multicast, or " +
			"announcing is off there. Computers cannot find each other by themselves then",
		Hint: "allow multicast and UDP port 5353 in router and firewall, or reach one computer by its address",
	},
	"network/off": {Text: "Coop does not run on this computer, so it shares nothing", Hint: "start it with `coop up`"},
	"network/port-taken": {
		Text: "another program listens on {0}, where Coop would",
		Hint: "end that program, or choose another port with `coop up --listen`",
	},
	"doctor/signs":       {Text: "this computer can sign"},
	"doctor/not-looking": {Text: "nobody is looked for while Coop does not run"},
	"doctor/reachable":   {Text: "this computer is on a network, and listens there"},
	"doctor/connected":   {Text: "connected with {0 computer computers} of the co-op"},
	"doctor/nobody": {
		Text: "nobody of the co-op is reached: their computers are off or elsewhere, or this network hides them",
		Hint: "if one runs here, reach it by the address that `coop peers` shows there: `coop sync ADDR`",
	},
	"doctor/clock-alone": {Text: "there is no other computer to compare the clock with"},
	"doctor/clock-same":  {Text: "this clock agrees with that of {0 computer computers}"},
	"doctor/clock-apart": {
		Text: "this clock and that of {0} are {1 minute minutes} apart", Hint: "set the one that is wrong",
	},
	"network/none": {
		Text: "no other computer can reach this node: this one is on no network; it is found as soon as it is",
	},
	"network/not-listening": {
		Text: "no other computer can reach this node: it listens on none of this computer's addresses",
		Hint: "see --listen",
	},
	"network/one-cable": {
		Text: "no other computer can reach this node: this one has no address but {0}, which others cannot call yet",
		Hint: "give it an IPv4 address",
	},

	"bundle/cut": {
		Text:   "the bundle was cut off before its end, and what came before is good",
		Hint:   "a whole copy brings the rest",
		Status: Failed,
	},
	"bundle/damaged": {
		Text:   "the bundle is damaged, and what came before the damage is good: {0}",
		Hint:   "a good copy brings the rest",
		Status: Failed,
	},
	"bundle/foreign": {Text: "the bundle is damaged: it holds what belongs in no bundle", Status: Failed},
	"bundle/gap": {
		Text:   "this bundle goes on from records that are not here: {0}",
		Hint:   "read first what was written before it, or give its writer what `coop bundle have` says here",
		Status: Pending,
	},
	"bundle/longer": {Text: "the bundle is damaged: something stands behind its end", Status: Failed},
	"bundle/needs-passphrase": {
		Text: "this bundle opens with a passphrase", Hint: "say --passphrase", Status: Usage,
	},
	"bundle/no-device": {Text: "{0} has no computer in the co-op that could open it"},
	"bundle/none":      {Text: "this is no bundle of a co-op's records, or only the first bytes of one", Status: Usage},
	"bundle/not-for-us": {
		Text: "this bundle does not open for this computer: it is another co-op's, or this computer was not in the " +
			"co-op when it was written",
		Hint: "ask for a new one",
	},
	"bundle/note": {
		Text:   "this is no note of what a computer has, or it was cut off",
		Hint:   "`coop bundle have` says it, on the computer that will read the bundle",
		Status: Usage,
	},
	"bundle/other-coop":       {Text: "this bundle is of another co-op"},
	"bundle/other-note":       {Text: "this note is of a computer of another co-op", Status: Usage},
	"bundle/other-passphrase": {Text: "this is not the passphrase of the bundle", Status: Usage},

	"pictures/foreign": {Text: "this picture has no news of a co-op",
		Hint: "read what this same page shows on the other computer", Status: Usage},
	"pictures/too-much": {Text: "the other computer lacks more than pictures can carry",
		Hint: "give them a USB stick. Their news can still come here by pictures"},
}
