package nodetest

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/keys"
)

// Anything restarts the house with n random, admissible records added to its
// store, and returns the IDs of all records and members. The records are of
// the [FirstKinds], have extreme values in every field, come from the house's device
// and two others, and include old parents and equivocations. Some of each kind
// take effect, as far as one device can bring that about, and the rest are
// rejected operations. Half of the text fields use one of texts.
func (h *House) Anything(seed uint64, n int, texts ...string) []record.ID {
	h.t.Helper()
	return h.generate(seed, texts, func(a *generator) {
		a.prepare(h)
		for end := len(a.records) + n; len(a.records) < end; {
			kind := pick(a, kinds...)
			if (kind == member.KindLeave || kind == member.KindRevoke) && len(a.records) < end-n/2 {
				continue // an excluded member's later records would have no effect
			}
			a.write(pick(a, a.writers...), kind)
		}
	})
}

// Floods is like [House.Anything], but adds n consecutive records of each kind
// by the house's user, who may do everything that one member can do alone.
func (h *House) Floods(seed uint64, n int) []record.ID {
	h.t.Helper()
	return h.generate(seed, nil, func(a *generator) {
		a.prepare(h)
		for _, kind := range FirstKinds() {
			for range n {
				a.write(a.writers[0], kind)
			}
		}
	})
}

// generate restarts the house with the records that throw produces.
func (h *House) generate(seed uint64, texts []string, throw func(*generator)) []record.ID {
	h.t.Helper()
	h.Close()
	h.openHome()
	a := &generator{Rand: rand.New(rand.NewPCG(seed, 1)), of: map[string][]record.ID{}, given: texts}
	a.accepted = map[string]int{}
	a.coop = coop.New(func(ref history.Ref) *record.Record { return a.records[ref] })
	for i := range h.Store.Count() {
		r, err := h.Store.Record(i)
		if err != nil {
			h.t.Fatal(err)
		}
		a.take(r)
	}
	stored := len(a.records)
	throw(a)
	if err := h.Store.Append(a.records[stored:]); err != nil {
		h.t.Fatal(err)
	}
	h.start()
	return a.ids
}

func (a *generator) prepare(h *House) {
	a.people(h.DataDir.Device())
	a.seats(h.Phrase())
}

// kinds lists the record kinds, some of them twice for weight, and two unknown
// ones.
var kinds = append(FirstKinds(), ledger.KindTransfer, document.KindCreate, "vote/guess", "-/0")

// A generator writes random records to a co-op.
type generator struct {
	*rand.Rand
	coop    *coop.Coop
	records []*record.Record
	ids     []record.ID            // of records and members
	of      map[string][]record.ID // the IDs of records by kind
	members []record.ID
	keys    []record.Key
	roots   []*record.Private
	texts   []text
	given   []string // the caller's texts, used for half of all text fields
	invites []*record.Private
	writers []*record.Private

	orderly  bool           // whether every record follows all earlier ones
	accepted map[string]int // by kind, the records that [generator.writeRarest] wrote
}

// text is a document that a device created.
type text struct {
	id     record.ID
	by     record.Key
	schema document.Schema
}

// take adds r if it is admissible, and reports whether it did.
func (a *generator) take(r *record.Record) bool {
	a.records = append(a.records, r)
	if _, fresh, err := a.coop.Add(r); err != nil || !fresh {
		a.records = a.records[:len(a.records)-1]
		return false
	}
	a.ids, a.keys = append(a.ids, r.ID), append(a.keys, r.Device)
	a.of[r.Kind] = append(a.of[r.Kind], r.ID)
	if c, err := document.DecodeCreate(r.Body); document.Creates(r.Kind) && err == nil {
		i := slices.IndexFunc(schemas, func(s document.Schema) bool { return s.Name == c.Schema })
		a.texts = append(a.texts, text{r.ID, r.Device, schemas[i]})
	}
	return true
}

var schemas = []document.Schema{listing.Schema(), listing.CommentSchema(), proposal.TextSchema()}

// people admits four people: the first becomes a member and treasurer, the
// second trades, the third is expelled, and the fourth leaves. It triggers every
// effect that one device can bring about, so that tests can read the results.
func (a *generator) people(founder *record.Private) {
	a.writers = []*record.Private{founder}
	id := a.coop.History().Coop()
	a.members = []record.ID{a.coop.People().OwnerOf(founder.Public())}
	for range 4 {
		a.admit(founder)
	}
	a.ids = append(a.ids, a.members...)
	bo := a.members[1]
	trades := a.members[2]
	out := a.members[3]
	a.listings(a.writers[4])
	a.append(a.writers[4], member.KindLeave, nil)
	a.writers = a.writers[:3]
	a.decide("Be a member", proposal.Effect{Kind: proposal.EffectMembers, Members: a.members[1:2]})
	a.decide("Spend",
		proposal.Effect{Kind: proposal.EffectOffice, Member: bo, Name: member.Treasurer, On: true},
		proposal.Effect{Kind: proposal.EffectOffice, Member: a.members[0], Name: member.Moderator, On: true},
		proposal.Effect{Kind: proposal.EffectBudget, Member: trades, Unit: "hour", Amount: 500, Parts: 9, Days: 1},
		proposal.Effect{Kind: proposal.EffectBudget, Member: bo, Unit: "hour", Amount: 2})
	spend := a.last(proposal.KindOpen)
	a.append(a.writers[1], ledger.KindInstalment, record.Marshal(ledger.InstalmentBody{Proposal: spend, Line: 1,
		Number: 1, Amount: 1}))
	a.decide("Less", proposal.Effect{Kind: proposal.EffectBudgetEnd, Proposal: spend, Line: 1},
		proposal.Effect{Kind: proposal.EffectCreditLimit, Member: bo, Unit: "euro", Amount: 7})
	a.decide("Erase", proposal.Effect{Kind: proposal.EffectErase, Doc: a.of[document.KindCreate][0]})
	hide := record.Marshal(coop.HideBody{Doc: a.of[document.KindCreate][1], Why: "@"})
	a.append(founder, coop.KindHide, hide)
	a.append(founder, coop.KindShow, hide)
	a.decide("Keep", proposal.Effect{Kind: proposal.EffectArchive, Member: out},
		proposal.Effect{Kind: proposal.EffectRules, Amount: 1})
	a.decide("Out", proposal.Effect{Kind: proposal.EffectExpel, Member: out})
	a.decide("And in", proposal.Effect{Kind: proposal.EffectReadmit, Member: out})
	a.decide("Rules", proposal.Effect{Kind: proposal.EffectBylaw, Name: "quorum", Amount: 0},
		proposal.Effect{Kind: proposal.EffectTellers, Keys: []record.Key{founder.Public()}})
	root, device := a.key(), a.key()
	terms := member.JoinRequestTerms{Coop: id, Recovers: trades, Name: "@", DeviceName: "@2"}
	request, err := member.NewRecoveryRequest(terms, root, device)
	if err != nil {
		panic("nodetest: " + err.Error())
	}
	a.decide("New keys", proposal.Effect{Kind: proposal.EffectRecover, Member: trades, Body: request.Encode()})
	spare, next := a.key(), a.key()
	a.append(device, member.KindSpare, member.NewSpare(id, root, spare.Public()))
	request, _ = member.NewRecoveryRequest(terms, spare, next) // these terms succeeded above
	a.append(founder, member.KindRotate, request.Encode())
	a.writers[2], a.roots[1] = next, spare
	a.open(founder, proposal.OpenBody{Title: "Never mind", Rule: proposal.Ordinary})
	a.append(founder, proposal.KindWithdraw, record.Marshal(proposal.NameBody{Proposal: a.last(proposal.KindOpen)}))
	rest := []proposal.Effect{withEmptySlices(proposal.Effect{Kind: proposal.EffectRest, Member: bo})}
	a.open(founder, proposal.OpenBody{Title: "Rest", Rule: proposal.RuleFor(rest), Effects: rest})
	a.open(founder, proposal.OpenBody{Title: "Textless", Rule: proposal.Ordinary, Doc: id, Version: []record.ID{id}})
}

// listings creates three listings and erases the last.
func (a *generator) listings(by *record.Private) {
	for range 3 {
		a.append(by, document.KindCreate,
			document.Create{Schema: listing.SchemaName, Ops: []document.Op{document.Put("title", "@3")}}.Encode())
	}
	a.append(by, coop.KindErase, record.Marshal(coop.EraseBody{Doc: a.last(document.KindCreate)}))
}

// seats makes the founder, the only teller, pass the seat to another device and
// back. Both members then force a change of tellers to the founder.
func (a *generator) seats(words string) {
	phrase, err := keys.ParsePhrase(words)
	if err != nil {
		panic("nodetest: " + err.Error())
	}
	founder, other, id := a.writers[0], a.key(), a.coop.History().Coop()
	terms := member.DeviceTerms{Coop: id, Root: phrase.Root().Public(), Device: other.Public(), Name: "@3"}
	grant, err := member.SignDeviceGrant(terms, phrase.Root(), other)
	if err != nil {
		panic("nodetest: " + err.Error())
	}
	a.append(founder, member.KindDeviceAdd, grant.Encode())
	a.pass(founder, other)
	a.pass(other, founder)
	r := member.ForcedChange{After: a.coop.State().Last, Tellers: []record.Key{founder.Public()}}
	for i := range 2 {
		r = r.Signed(id, a.members[i], a.writers[i])
	}
	a.append(founder, member.KindForcedChange, r.Encode())
}

// pass moves a teller's seat to another device, and retries if random parents
// void the record.
func (a *generator) pass(from, to *record.Private) {
	for !slices.Contains(a.coop.People().Tellers, to.Public()) {
		a.append(from, member.KindSeatPass, a.coop.People().NewSeatPass(from.Public(), to.Public(), false, nil))
	}
}

// last returns the ID of the latest record of a kind.
func (a *generator) last(kind string) record.ID { return a.of[kind][len(a.of[kind])-1] }

// withEmptySlices replaces the nil slices of e with empty ones, as in a decoded record.
func withEmptySlices(e proposal.Effect) proposal.Effect {
	e.Members, e.Keys = slices.Concat([]record.ID{}, e.Members), slices.Concat([]record.Key{}, e.Keys)
	e.Body = slices.Concat([]byte{}, e.Body)
	return e
}

// decide makes the first two writers pass a proposal with effects.
func (a *generator) decide(title string, effects ...proposal.Effect) {
	for i, e := range effects {
		effects[i] = withEmptySlices(e)
	}
	if !a.open(a.writers[0], proposal.OpenBody{Title: title, Rule: proposal.RuleFor(effects), Effects: effects}) {
		panic("nodetest: nobody can decide " + title)
	}
	about := a.last(proposal.KindOpen)
	for _, by := range a.writers[:2] {
		a.append(by, proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: about, Option: proposal.Yes}))
	}
}

// open opens a proposal that closes immediately, and reports whether that was
// allowed.
func (a *generator) open(by *record.Private, b proposal.OpenBody) bool {
	b.ClosesAt = 1
	people := a.coop.People()
	body, err := proposal.Open(people, people.OwnerOf(by.Public()), b)
	if err == nil {
		a.append(by, proposal.KindOpen, body)
	}
	return err == nil
}

func (a *generator) key() *record.Private {
	var seed [32]byte
	for i := range seed {
		seed[i] = byte(a.Uint32())
	}
	k := record.NewPrivate(seed)
	a.keys = append(a.keys, k.Public())
	return k
}

// write adds a record of a kind somewhere in the graph. It usually retries a few
// times to find a body that would take effect.
func (a *generator) write(by *record.Private, kind string) {
	body := a.body(by, kind)
	for tries := a.IntN(3) * 100; tries > 0 && a.coop.Try(by.Public(), kind, body) != nil; tries-- {
		body = a.body(by, kind)
	}
	a.append(by, kind, body)
}

// append signs and adds a record. Its parents are usually the current heads and
// sometimes random records, and occasionally it reuses a sequence number.
func (a *generator) append(by *record.Private, kind string, body []byte) {
	h := a.coop.History()
	head := record.Header{Coop: h.Coop(), Seq: 1, Kind: kind, Time: a.time()}
	parents := h.Heads()
	if !a.orderly && a.chance(10) {
		parents = nil
		for range 1 + a.IntN(record.MaxParents+1) {
			parents = append(parents, history.Ref(a.IntN(h.Len())))
		}
	}
	if tips := h.TipsOf(by.Public()); len(tips) > 0 {
		prev := tips[a.IntN(len(tips))]
		if !a.orderly && by != a.writers[0] && a.chance(300) { // the house's own device never equivocates
			prev = h.Back(prev, uint64(a.IntN(3)))
		}
		if prev == history.None {
			return
		}
		head.Seq, head.Prev, head.Depth = h.At(prev).Seq+1, h.ID(prev), h.At(prev).Depth+1
	}
	for _, p := range parents[:min(len(parents), record.MaxParents)] {
		if id := h.ID(p); id != head.Prev {
			head.Parents, head.Depth = append(head.Parents, id), max(head.Depth, h.At(p).Depth+1)
		}
	}
	head.Parents = record.SortIDs(head.Parents)
	if r, err := record.New(head, body, by); err == nil && len(body) <= record.MaxBodyLen {
		a.take(r)
	}
}

func (a *generator) chance(oneIn int) bool { return a.IntN(oneIn) == 0 }

func pick[T any](a *generator, from ...T) T { return from[a.IntN(len(from))] }

// one returns the ID of a random record, usually of one of kinds.
func (a *generator) one(kinds ...string) record.ID {
	if of := a.of[pick(a, kinds...)]; len(of) > 0 && !a.chance(4) {
		return pick(a, of...)
	}
	return pick(a, a.ids...)
}

func (a *generator) time() int64 {
	return pick(a, 0, 1, record.MaxTime, 1_800_000_000_000, 1_800_000_000_000+a.Int64N(1e10), a.Int64N(record.MaxTime))
}

// body returns a random body for kind, or occasionally for another kind.
func (a *generator) body(by *record.Private, kind string) []byte {
	if a.chance(40) {
		kind = pick(a, kinds...)
	}
	switch kind {
	case member.KindInvite:
		uses := pick[uint32](a, 0, 1, member.MaxUses, math.MaxUint32)
		return member.NewInvite(pick(a, a.keys...), uses, a.time(), a.chance(2))
	case member.KindUninvite:
		return record.Marshal(member.KeyBody{Key: pick(a, pick(a, a.keys...), pick(a, a.invites...).Public())})
	case member.KindRevoke:
		return fill[member.KeyBody](a)
	case member.KindRename:
		return member.NewRename(pick(a, a.text(), fmt.Sprintf("Chi %d", a.IntN(100))))
	case member.KindSpare:
		return fill[member.SpareBody](a)
	case member.KindIntroduce, member.KindRotate:
		return a.joinRequest().Encode()
	case member.KindAdmit:
		return member.Admit(a.joinRequest(), by)
	case member.KindDeviceAdd:
		root, device := pick(a, append(a.roots, a.key())...), a.key()
		grant, _ := member.SignDeviceGrant(member.DeviceTerms{Coop: a.coop.History().Coop(), Root: root.Public(),
			Device: device.Public(), Name: a.text()}, root, device)
		return grant.Encode()
	case member.KindSeatPass:
		return fill[member.PassBody](a)
	case member.KindForcedChange:
		return fill[member.ForcedChange](a)
	case proposal.KindOpen:
		return a.proposal(by)
	case proposal.KindCast:
		return fill[proposal.CastBody](a)
	case proposal.KindWithdraw:
		return fill[proposal.NameBody](a)
	case proposal.KindClose:
		return record.Marshal(proposal.CloseBody{Proposals: []record.ID{a.one(proposal.KindOpen)}})
	case ledger.KindTransfer:
		return a.transfer()
	case ledger.KindAccept, ledger.KindDecline, ledger.KindCancel:
		return record.Marshal(ledger.AnswerBody{ID: a.one(ledger.KindTransfer, ledger.KindRequest), Note: a.text()})
	case ledger.KindRequest:
		return fill[ledger.RequestBody](a)
	case ledger.KindRule:
		return fill[ledger.RuleBody](a)
	case ledger.KindInstalment:
		if a.chance(3) {
			return fill[ledger.InstalmentBody](a)
		}
		return record.Marshal(ledger.InstalmentBody{Proposal: a.one(proposal.KindOpen), Line: pick[uint32](a, 0, 1, 2),
			Number: 1 + a.Uint32N(3), Amount: 1 + a.Int64N(60), Note: a.text()})
	case coop.KindHide, coop.KindShow:
		return record.Marshal(coop.HideBody{Doc: a.one(document.KindCreate), Why: a.text()})
	case coop.KindErase:
		return record.Marshal(coop.EraseBody{Doc: pick(a, a.ids...)})
	case document.KindCreate, document.KindCreateText:
		schema := pick(a, schemas...)
		return document.Create{Schema: schema.Name, Ops: a.ops(schema)}.Encode()
	case document.KindEdit, document.KindEditText:
		own := slices.DeleteFunc(slices.Clone(a.texts), func(t text) bool { return t.by != by.Public() })
		if !a.chance(4) && len(own) > 0 {
			t := pick(a, own...)
			return document.Edit{Doc: t.id, Ops: a.ops(t.schema)}.Encode()
		}
		return document.Edit{Doc: pick(a, a.ids...), Ops: a.ops(pick(a, schemas...))}.Encode()
	}
	return []byte(a.text())
}

// transfer returns the body of a payment that is usually valid.
func (a *generator) transfer() []byte {
	var b ledger.TransferBody
	a.fill(reflect.ValueOf(&b).Elem())
	if !a.chance(3) {
		b.To, b.Unit, b.Amount = pick(a, a.members...), pick(a, "hour", "euro"), 1+a.Int64N(200)
		b.Request, b.Reverses = record.ID{}, pick(a, record.ID{}, record.ID{}, pick(a, a.ids...))
	}
	return record.Marshal(b)
}

// effects returns a mix of valid and invalid effects.
func (a *generator) effects() (effects []proposal.Effect) {
	for range a.IntN(4) {
		var e proposal.Effect
		a.fill(reflect.ValueOf(&e).Elem())
		if !a.chance(3) {
			e = pick(a,
				proposal.Effect{Kind: proposal.EffectBylaw, Name: "quorum", Amount: a.Int64N(101)},
				proposal.Effect{Kind: proposal.EffectBylaw, Name: "purpose", Text: a.text() + "x"},
				proposal.Effect{Kind: proposal.EffectCreditLimit, Member: pick(a, a.members...), Unit: "hour",
					Amount: pick[int64](a, 0, proposal.MaxAmount)},
				proposal.Effect{Kind: proposal.EffectBudget, Member: pick(a, a.members...), Unit: "euro",
					Amount: pick[int64](a, 1, 100, proposal.MaxAmount),
					Parts:  pick[uint32](a, 0, 1), Days: pick[uint32](a, 0, proposal.MaxPeriod), Text: a.text()},
				proposal.Effect{Kind: proposal.EffectBudgetEnd, Proposal: pick(a, a.ids...),
					Line: pick[uint32](a, 0, 1, 1<<32-1)},
				proposal.Effect{Kind: proposal.EffectErase, Doc: pick(a, a.ids...)},
				proposal.Effect{Kind: proposal.EffectOffice, Member: pick(a, a.members...),
					Name: pick(a, member.Sponsor, member.Treasurer), On: a.chance(2)},
			)
			e = withEmptySlices(e)
		}
		effects = append(effects, e)
	}
	return effects
}

// joinRequest returns a join or recovery request with an unchecked name.
func (a *generator) joinRequest() member.JoinRequest {
	invite := pick(a, a.invites...)
	root := a.key()
	device := a.key()
	name := pick(a, a.text(), fmt.Sprintf("Chi %d", a.IntN(100)))
	t := member.JoinRequestTerms{Coop: a.coop.History().Coop(), Invite: invite.Public(), Root: root.Public(),
		Device: device.Public(), Name: name, DeviceName: a.text()}
	if a.chance(4) {
		t.Recovers, t.Invite = pick(a, a.ids...), record.Key{}
		request, _ := member.NewRecoveryRequest(t, root, device)
		return request
	}
	request, _ := member.NewJoinRequest(t, invite, root, device)
	return request
}

// proposal returns the body of a proposal that is valid except perhaps for its
// effects.
func (a *generator) proposal(by *record.Private) []byte {
	b := proposal.OpenBody{Version: []record.ID{}, Title: cmp.Or(strings.TrimSpace(a.text()), "T"),
		ClosesAt: max(a.time(), 1)}
	b.Effects = a.effects()
	b.Rule = proposal.RuleFor(b.Effects)
	if a.chance(4) {
		b.Doc = pick(a, a.ids...)
		b.Version = []record.ID{b.Doc}
	}
	me := a.coop.People().OwnerOf(by.Public())
	if body, err := proposal.Open(a.coop.People(), me, b); err == nil {
		return body
	}
	return record.Marshal(b)
}

// ops returns edits with random values for the fields of a schema.
func (a *generator) ops(of document.Schema) (ops []document.Op) {
	for range 1 + a.IntN(5) {
		f := pick(a, of.Fields...)
		switch f.Type {
		case document.String:
			ops = append(ops, document.Put(f.Name,
				pick(a, a.text(), pick(a, a.ids...).String(), "offer", "need", "closed", "4.50 euro/kg", "2-3 hour")))
		case document.Int:
			ops = append(ops, document.PutInt(f.Name, a.number()))
		case document.StringList:
			ops = append(ops, document.ListInsert(f.Name, 0, a.text()))
		case document.Text:
			ops = append(ops, document.Splice(f.Name, 0, 0, a.text()+"x"))
		case document.Bool:
			ops = append(ops, document.PutBool(f.Name, a.chance(2)))
		}
	}
	return ops
}

// fill returns the encoding of a T with random values.
func fill[T any](a *generator) []byte {
	var v T
	a.fill(reflect.ValueOf(&v).Elem())
	return record.Marshal(v)
}

func (a *generator) fill(v reflect.Value) {
	switch p := v.Addr().Interface().(type) {
	case *record.ID:
		some := a.of[pick(a, slices.Sorted(maps.Keys(a.of))...)] // choose the kind first, so that rare kinds occur
		*p = pick(a, pick(a, a.ids...), pick(a, some...), pick(a, a.members...), record.ID{})
		return
	case *record.Key:
		*p = pick(a, pick(a, a.keys...), pick(a, a.keys...), record.Key{})
		return
	case *[]record.ID:
		for range a.IntN(4) {
			*p = append(*p, pick(a, a.ids...))
		}
		*p = slices.Concat([]record.ID{}, record.SortIDs(*p))
		return
	case *proposal.Option:
		*p = pick(a, proposal.Yes, proposal.No, proposal.Abstain, "maybe")
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				a.fill(v.Field(i))
			}
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), a.IntN(4), 4))
		for i := range v.Len() {
			a.fill(v.Index(i))
		}
	case reflect.Array:
		for i := range v.Len() {
			v.Index(i).SetUint(uint64(a.IntN(256)))
		}
	case reflect.String:
		v.SetString(a.text())
	case reflect.Bool:
		v.SetBool(a.chance(2))
	case reflect.Int64:
		v.SetInt(a.number())
	case reflect.Uint8, reflect.Uint32:
		v.SetUint(uint64(pick[uint32](a, 0, 1, 2, 30, 1000, math.MaxUint32)) & (1<<v.Type().Bits() - 1))
	default:
		panic("nodetest: no values for " + v.Type().String())
	}
}

func (a *generator) number() int64 {
	return pick(a, 0, 1, 100, 1e12, 1<<53+1, record.MaxTime, record.MaxTime+1, -1, math.MaxInt64, math.MinInt64,
		a.Int64N(500), a.Int64N(500))
}

// text returns a word that has a meaning somewhere in the program, or one that
// is hard to display.
func (a *generator) text() string {
	if len(a.given) > 0 && a.chance(2) {
		return pick(a, a.given...)
	}
	return pick(a,
		"hour", "euro", "hour", "euro", proposal.EffectMembers, proposal.EffectOffice, proposal.EffectExpel,
		proposal.EffectRest, proposal.EffectBudget,
		proposal.EffectBylaw, proposal.EffectCreditLimit, proposal.EffectTellers, member.Sponsor, member.Treasurer,
		"quorum", "poll-days", "credit-limit/hour",
		"", "x", "Ana", "treasury", " ", "\u202eevil\u202c", "A\u200bna", "a\tb\nc", "\x00", "\x1b[2J", "=1+1",
		"\"quoted\"; it's, so", "NaN", "null",
		"\ufeff\ufffe", "é́", "\u2028", strings.Repeat("语", 40), strings.Repeat("a", 300),
		strings.Repeat("\U0001F469\u200d", 60), "https://example.org/?a=b&c",
	)
}
