package flood

import (
	"fmt"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// Flood is a named pattern of records that is meant to be expensive for other nodes to process.
type Flood struct {
	Name  string
	write func(*liar)
}

// Floods lists all known floods.
var Floods = []Flood{
	// the record graph
	{"ghosts", fakePeople},
	{"woven ghosts", wovenFakePeople},
	{"old bases", oldBases},
	{"forks", func(l *liar) { l.forks(l.pen.Last, coop.KindAck, number) }},
	{"late forks", func(l *liar) { l.forks(l.first, coop.KindAck, number) }},
	{"wide parents", wideParents},
	{"deep, then shallow", deepThenShallow},
	{"own cards", ownJoinRequests},
	{"unseen roots", unseenRoots},
	// documents
	{"listings", chainOf(document.KindCreate, func(_ *liar, i int) any { return Listing(i) })},
	{"bad edits", chainOf(document.KindEdit, func(_ *liar, i int) any { return i })},
	{"edits at an old head", oldEdits},
	{"forked edits", forkedEdits},
	{"erasures", erasures},
	// people
	{"invites", chainOf(member.KindInvite, func(l *liar, _ int) any {
		return member.InviteBody{Key: l.key().Public(), Uses: 1}
	})},
	{
		"introductions", chainOf(member.KindIntroduce, func(l *liar, _ int) any {
			c, _ := l.joinRequest(l.root)
			return c
		}),
	},
	{"used invite", usedInvite},
	{"renames", renames},
	{"seat passes", seatPasses},
	{"re-seatings", forcedChanges},
	// decisions
	{"departures", departures},
	{"withdrawn proposals", withdrawn},
	{"snap polls", func(l *liar) { votes(l, 1) }},
	{"votes", func(l *liar) { votes(l, proposal.MaxVotes) }},
	// money
	{"payments", payments},
	{"requests", requests},
	{"rules", chainOf(ledger.KindRule, func(*liar, int) any { return ledger.RuleBody{} })},
	// the rest
	{"hidings", chainOf(coop.KindHide, func(l *liar, _ int) any {
		return coop.HideBody{Doc: l.pen.Last.ID, Why: "no"}
	})},
	{"nonsense", nonsense},
}

// chainOf returns a flood that is a single chain of records of one kind.
func chainOf(kind string, body func(l *liar, i int) any) func(*liar) {
	return func(l *liar) {
		for i := range l.more {
			l.write(kind, body(l, i))
		}
	}
}

func number(i int) any { return i }

// Listing returns the body of a record that creates the i-th listing of a price list.
func Listing(i int) []byte {
	ops := must(listing.Draft{Kind: listing.Offer, Title: fmt.Sprint("Article ", i)}.Create())
	return document.Create{Schema: listing.SchemaName, Ops: ops}.Encode()
}

// fakePeople admits fake people with an invitation that does not exist. That is enough to give each a chain of records.
func fakePeople(l *liar) {
	for range l.more {
		l.write(coop.KindAck, nil, l.addFakePerson(l.root, coop.KindAck, nil).Last)
	}
}

// wovenFakePeople produces vector clocks that share no structure: two devices each acknowledge every second fake
// person, and each new fake person acknowledges both devices.
func wovenFakePeople(l *liar) {
	sides := [2]*Pen{l.addDevice(), l.addDevice()}
	var tips []*record.Record
	for i := range l.more {
		p := l.addFakePerson(l.root, coop.KindAck, nil)
		l.writeWith(sides[i%2], coop.KindAck, nil, p.Last)
		tips = append(tips, l.writeWith(p, coop.KindAck, nil, sides[0].Last, sides[1].Last))
	}
	l.vouch(l.pen, tips)
}

// oldBases makes many fake people name one parent whose vector clock is not stored in full.
func oldBases(l *liar) {
	var pens []*Pen
	for len(pens) < min(150, l.left.Records/8+1) {
		pens = append(pens, l.addFakePerson(l.root, coop.KindAck, nil))
	}
	l.vouch(l.pen, l.wrote)
	for range l.more {
		base := l.pen.Last
		l.write(coop.KindAck, nil)
		var tips []*record.Record
		for _, p := range pens {
			tips = append(tips, l.writeWith(p, coop.KindAck, nil, base))
		}
		for some := range slices.Chunk(tips, 10) {
			l.write(coop.KindAck, nil, some...)
		}
	}
}

func wideParents(l *liar) {
	var pens []*Pen
	for len(pens) < record.MaxParents {
		pens = append(pens, l.addDevice())
	}
	for i := range l.more {
		l.writeWith(pens[i%len(pens)], coop.KindAck, nil, l.wrote[len(l.wrote)-record.MaxParents:]...)
	}
}

func deepThenShallow(l *liar) {
	tablet := l.addDevice()
	for range l.half {
		l.write(ledger.KindRule, ledger.RuleBody{})
	}
	for range l.more {
		l.writeWith(tablet, ledger.KindRule, ledger.RuleBody{})
	}
}

func ownJoinRequests(l *liar) {
	for range l.more {
		p := &Pen{Key: l.key()}
		l.writeWith(p, member.KindDeviceAdd, l.deviceGrant(p.Key), l.pen.Last)
	}
	l.vouch(l.pen, l.wrote)
}

// unseenRoots introduces one root key repeatedly, in records that are not ancestors of the device grants that it signs.
func unseenRoots(l *liar) {
	tablet, root := l.addDevice(), l.key()
	terms := member.JoinRequestTerms{Coop: l.People.Coop, Name: "X", DeviceName: "y"}
	request := must(member.NewJoinRequest(terms, l.root, root, l.key()))
	admission := member.Admit(request, l.pen.Key)
	for range l.half {
		l.write(member.KindAdmit, admission)
	}
	added := must(member.SignDeviceGrant(member.DeviceTerms{Coop: l.People.Coop, Name: "y"}, root, l.key()))
	for range l.more {
		l.writeWith(tablet, member.KindDeviceAdd, added)
	}
}

func (l *liar) text() *record.Record {
	return l.write(document.KindCreateText, document.Create{Schema: proposal.TextSchemaName}.Encode())
}

func typed(doc *record.Record, i int) any {
	return document.Edit{Doc: doc.ID, Ops: []document.Op{document.Splice("text", 0, 0, fmt.Sprint(i))}}.Encode()
}

func oldEdits(l *liar) {
	doc := l.text()
	pens := [2]*Pen{l.pen, l.addDevice()}
	for i := range l.more {
		l.writeWith(pens[i%2], document.KindEditText, typed(doc, i))
	}
}

func forkedEdits(l *liar) {
	doc := l.text()
	l.forks(doc, document.KindEditText, func(i int) any { return typed(doc, i) })
}

func erasures(l *liar) {
	for i := range l.more {
		l.write(coop.KindErase, coop.EraseBody{Doc: l.write(document.KindCreate, Listing(i)).ID})
	}
}

func usedInvite(l *liar) {
	invite := l.invite(member.MaxUses)
	for range l.more {
		request, _ := l.joinRequest(invite)
		l.write(member.KindAdmit, member.Admit(request, l.pen.Key))
	}
}

// guests admits fake people, each of whom writes one operation of the given kind.
func (l *liar) guests(kind string, body func(i int) any) {
	var invite *record.Private
	for i := range l.more {
		if i%member.MaxUses == 0 {
			invite = l.invite(member.MaxUses)
		}
		l.write(coop.KindAck, nil, l.addFakePerson(invite, kind, body(i)).Last)
	}
}

func renames(l *liar) {
	l.guests(member.KindRename, func(i int) any { return member.NewRename(fmt.Sprint("Guest ", i)) })
}

// poll returns the body of a proposal that expires at once.
func (l *liar) poll() []byte {
	return must(proposal.Open(l.People, l.me(), proposal.OpenBody{Title: "Now", Rule: proposal.Ordinary, ClosesAt: 1}))
}

// polls opens as many proposals as one member may, using at most half of the remaining budget.
func (l *liar) polls() {
	poll := l.poll()
	for range min(proposal.MaxOpen, l.left.Records/2, l.left.Bytes/1000) {
		l.write(proposal.KindOpen, poll)
	}
}

func departures(l *liar) {
	l.polls()
	l.guests(member.KindLeave, func(int) any { return nil })
}

// seatPasses passes a teller's seat back and forth. Each pass forces all open proposals to be evaluated again.
func seatPasses(l *liar) {
	l.polls()
	from, to := l.pen, l.addDevice()
	for range l.more {
		l.writeWith(from, member.KindSeatPass,
			l.People.NewSeatPass(from.Key.Public(), to.Key.Public(), false, nil), to.Last)
		from, to = to, from
	}
}

func forcedChanges(l *liar) {
	r := member.ForcedChange{After: l.Last, Tellers: []record.Key{l.pen.Key.Public()}}
	for id, m := range l.People.Members.All() {
		if len(r.Sigs) < 10 {
			r.Sigs = append(r.Sigs, member.Consent{Member: id, Key: m.Root, Sig: l.first.Sig})
		}
	}
	for range l.more {
		l.write(member.KindForcedChange, r)
	}
}

func withdrawn(l *liar) {
	poll := l.poll()
	for range l.more {
		l.write(proposal.KindWithdraw, proposal.NameBody{Proposal: l.write(proposal.KindOpen, poll).ID})
	}
}

// votes opens polls and casts the given number of votes on each.
func votes(l *liar, times int) {
	poll, options := l.poll(), [2]proposal.Option{proposal.Yes, proposal.No}
	var id record.ID
	for i := range l.more {
		if i%times == 0 {
			id = l.write(proposal.KindOpen, poll).ID
		}
		l.write(proposal.KindCast, proposal.CastBody{Proposal: id, Option: options[i%times%2]})
	}
}

// payments pays concurrently from two devices. Every second payment exceeds the balance.
func payments(l *liar) {
	pens := [2]*Pen{l.pen, l.addDevice()}
	for i := range l.more {
		l.writeWith(pens[i%2], ledger.KindTransfer,
			ledger.TransferBody{To: l.People.Coop, Unit: l.People.Units[0].Code, Amount: 1 + int64(i%2)*1e9})
	}
}

func requests(l *liar) {
	for range l.more {
		asked := l.write(ledger.KindRequest,
			ledger.RequestBody{From: l.other(), Unit: l.People.Units[0].Code, Amount: 1})
		l.write(ledger.KindCancel, ledger.AnswerBody{ID: asked.ID})
	}
}

// nonsense writes a one-byte body for every known kind, and records of unknown kinds.
func nonsense(l *liar) {
	kinds := coop.Kinds()
	for i := range l.more {
		l.write(kinds[i%len(kinds)], 0)
		l.write(fmt.Sprint("x/", i), nil)
	}
}
