package coop_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/column"
	"coop/crdt/consensus"
	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
)

// randomRun is a random run of a co-op, in which devices write concurrently, sync
// occasionally, and ignore the rules.
type randomRun struct {
	*world
	*rand.Rand
	invites []*record.Private
	ids     []record.ID // IDs of all operations
	docs    []record.ID

	forcedChanges bool        // whether re-seatings occur
	leaders       []record.ID // batch leaders that any node has seen

	minutes       map[int]string // committed state after each batch
	refusedWrites int            // operations that were written although Try refused them
}

// live writes the given number of records on a few desks and returns them all,
// parents first.
func live(t testing.TB, seed uint64, records int) (l *randomRun, all []*record.Record) {
	t.Helper()
	var hours map[string]int64
	if seed%3 > 0 {
		hours = map[string]int64{"Ana": 700, "Dora": -2000, "Eve": 300, "Zoe": 5000}
	}
	w, _ := foundFrom(t, hours, []string{"Ana", "Ben", "Cleo"}[:1+seed%3]...)
	l = &randomRun{world: w, Rand: rand.New(rand.NewPCG(seed, 1)), minutes: map[int]string{}, forcedChanges: seed%4 == 3}
	for _, who := range []string{"Dora", "Eve"} {
		w.desks[0].join(who)
	}
	ana := w.desks[0]
	ana.addDevice("Ana's phone")
	sync(w.desks...)
	ana.decide(w.desks[1:1+seed%3], proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{w.desks[1+seed%3].id()}})
	for len(union(w.desks)) < records {
		d := w.desks[l.IntN(len(w.desks))]
		if l.IntN(5) < 2 {
			d.pull(w.desks[l.IntN(len(w.desks))])
			l.look(d)
		}
		if l.IntN(10) == 0 {
			l.fork(d)
		}
		l.act(d)
	}
	return l, union(w.desks)
}

// union returns the records of all desks, parents first.
func union(desks []*testDevice) []*record.Record {
	all := slices.Clone(desks[0].held)
	known := map[record.ID]bool{}
	for _, r := range all {
		known[r.ID] = true
	}
	for _, d := range desks[1:] {
		for _, r := range d.held {
			if !known[r.ID] {
				known[r.ID] = true
				all = append(all, r)
			}
		}
	}
	return all
}

// look checks the invariants of a desk: all desks agree on the state after each
// batch, and balances sum to zero.
func (l *randomRun) look(d *testDevice) {
	l.t.Helper()
	s := d.c.State()
	s.Ledger.CheckZero()
	s.Committed.Ledger.CheckZero()
	l.leaders = append(l.leaders, s.Last)
	if len(s.ForcedChanges) > 0 {
		return // the log may continue on another branch, from an earlier batch
	}
	batches, means := d.c.Log().Batches(), string(bytesOf(s.Committed))
	if other, ok := l.minutes[batches]; ok && other != means {
		l.t.Errorf("%s: the minutes up to batch %d mean something else than elsewhere", d.name, batches)
	}
	l.minutes[batches] = means
}

func pick[T any](l *randomRun, from []T) (v T) {
	if len(from) > 0 {
		v = from[l.IntN(len(from))]
	}
	return v
}

// act writes a valid or invalid act, and checks that Try predicted the outcome.
func (l *randomRun) act(d *testDevice) {
	l.t.Helper()
	if !d.c.People().Devices.Has(d.device()) {
		return
	}
	var kind string
	var body []byte
	var why error
	for range 4 {
		kind, body = l.think(d)
		if why = l.try(d, kind, body); why == nil || l.IntN(5) == 0 {
			break
		}
	}
	content := coop.IsContent(kind)
	id := d.write(kind, body)
	outside := kind == member.KindForcedChange // Try asks for one that replaces what counts; the fold may take the smaller id
	if l.IntN(3) == 0 && !content && !outside && kind != coop.KindAck {
		if got := d.problem(id); (got == "") != (why == nil) {
			l.t.Errorf("%s's %s: Try said %v, and it came to %q", d.name, kind, why, got)
		}
	}
	if why != nil {
		l.refusedWrites++
	}
	if content {
		l.docs = append(l.docs, id)
	} else {
		l.ids = append(l.ids, id)
	}
	if kind == proposal.KindOpen && l.IntN(4) > 0 {
		d.write(proposal.KindCast, vote(id, proposal.Yes))
	}
}

// try calls Try for acts. Content and acknowledgements need no check.
func (l *randomRun) try(d *testDevice, kind string, body []byte) error {
	if coop.IsContent(kind) || kind == coop.KindAck {
		return nil
	}
	return d.c.Try(d.device(), kind, body)
}

func (l *randomRun) think(d *testDevice) (kind string, body []byte) {
	s := d.c.State()
	me, _ := s.People.Author(d.device())
	other := pick(l, l.desks)
	switch k := l.IntN(100); {
	case k < 12:
		return coop.KindAck, nil
	case k < 20:
		return l.content(d)
	case k < 40:
		return ledger.KindTransfer, record.Marshal(ledger.TransferBody{To: other.id(), Unit: pick(l, []string{"hour", "hour", "euro", "gold"}), Amount: l.Int64N(3000)})
	case k < 45:
		return ledger.KindRequest, record.Marshal(ledger.RequestBody{From: other.id(), Unit: "hour", Amount: 1 + l.Int64N(1000)})
	case k < 58:
		return pick(l, []string{ledger.KindAccept, ledger.KindAccept, ledger.KindDecline, ledger.KindCancel}), answer(l.waiting(s, me))
	case k < 60:
		return ledger.KindRule, record.Marshal(ledger.RuleBody{Accepts: []ledger.Accept{{From: []record.ID{}, Unit: "hour", Max: 500}}})
	case k < 70:
		return l.propose(d, s, me)
	case k < 88:
		return proposal.KindCast, vote(l.poll(s, me), pick(l, []proposal.Option{proposal.Yes, proposal.Yes, proposal.Yes, proposal.No, proposal.Abstain}))
	case k < 90:
		if id := l.poll(s, me); l.IntN(2) == 0 {
			return proposal.KindWithdraw, withdrawal(id)
		} else {
			return proposal.KindClose, closing(id)
		}
	case k < 97 && l.forcedChanges && l.IntN(2) == 0:
		return l.forceChange(d, s)
	case k < 97:
		return l.people(d, s, me)
	case k == 97:
		if l.IntN(3) == 0 {
			return member.KindRename, member.NewRename(pick(l, []string{"Zoe", "Kim", pick(l, l.desks).who}))
		}
		b := coop.HideBody{Doc: pick(l, l.docs), Why: "spam"}
		return pick(l, []string{coop.KindHide, coop.KindShow}), record.Marshal(b)
	case k < 99:
		return pick(l, []string{"vote/guess", "new/thing", "member/new"}), l.noise()
	}
	return pick(l, []string{ledger.KindTransfer, proposal.KindOpen, member.KindAdmit, proposal.KindCast, member.KindSeatPass}), l.noise()
}

func (l *randomRun) noise() []byte {
	b := make([]byte, l.IntN(40))
	for i := range b {
		b[i] = byte(l.Uint32())
	}
	return b
}

func (l *randomRun) waiting(s *coop.State, me member.Member) record.ID {
	if p := pick(l, s.Ledger.Pending(me.ID)); p.ID != (record.ID{}) && l.IntN(5) > 0 {
		return p.ID
	}
	return pick(l, l.ids)
}

func (l *randomRun) poll(s *coop.State, me member.Member) record.ID {
	var open []record.ID
	for id, p := range s.Proposals.Proposals.All() {
		if _, voted := s.Proposals.Voted(id, me.ID); p.Status == proposal.StatusOpen && !voted {
			open = append(open, id)
		}
	}
	if open != nil && l.IntN(6) > 0 {
		return pick(l, open)
	}
	return pick(l, l.ids)
}

// budget returns a decision that created a budget line, if there is one.
func budget(s *coop.State) (id record.ID) {
	for k := range s.Ledger.Budgets.All() {
		id = k.Proposal
	}
	return id
}

func (l *randomRun) content(d *testDevice) (string, []byte) {
	switch l.IntN(3) {
	case 0:
		return document.KindCreateText, document.Create{Schema: proposal.TextSchemaName, Ops: proposal.NewText("Rules", "Be kind.")}.Encode()
	case 1:
		ops, _ := listing.Draft{Kind: listing.Need, Title: "Eggs", Tags: []string{"a"}}.Create()
		return document.KindCreate, document.Create{Schema: listing.SchemaName, Ops: ops}.Encode()
	}
	field := pick(l, []string{"text", "text", "title", "tags"})
	ops := []document.Op{document.Splice(field, l.IntN(6), l.IntN(2), fmt.Sprint(l.IntN(10)))}
	return pick(l, []string{document.KindEdit, document.KindEditText}), document.Edit{Doc: pick(l, l.docs), Ops: ops}.Encode()
}

func (l *randomRun) propose(d *testDevice, s *coop.State, me member.Member) (string, []byte) {
	var devices []record.Key
	for _, m := range s.People.Members.All() {
		if m.Status == member.StatusMember && m.Name != "Eve" && l.IntN(2) == 0 && len(devices) < 3 {
			devices = append(devices, pick(l, m.Devices))
		}
	}
	who := pick(l, l.desks).id()
	all := []proposal.Effect{
		{Kind: proposal.EffectMembers, Members: []record.ID{who}},
		{Kind: proposal.EffectMembers, Members: []record.ID{who}},
		{Kind: proposal.EffectOffice, Member: who, Name: member.Sponsor, On: l.IntN(3) > 0},
		{Kind: proposal.EffectOffice, Member: who, Name: member.Treasurer, On: true},
		{Kind: proposal.EffectExpel, Member: who},
		{Kind: proposal.EffectRest, Member: who},
		{Kind: proposal.EffectCreditLimit, Member: who, Unit: "hour", Amount: l.Int64N(9000)},
		{Kind: proposal.EffectBudget, Member: who, Unit: "hour", Amount: 1 + l.Int64N(900)},
		{Kind: proposal.EffectBudgetEnd, Proposal: budget(s)},
		{Kind: proposal.EffectBylaw, Name: member.Quorum, Amount: l.Int64N(101)},
		{Kind: proposal.EffectTellers, Keys: devices},
		{Kind: proposal.EffectTellers, Keys: devices},
	}
	var effects []proposal.Effect
	if l.IntN(5) > 0 {
		effects = []proposal.Effect{pick(l, all)}
	}
	if devices != nil && l.IntN(4) == 0 {
		effects = all[len(all)-1:]
	}
	b := proposal.OpenBody{Title: "Let us", Rule: proposal.RuleFor(effects), Effects: effects, ClosesAt: l.clock}
	body, err := proposal.Open(s.People, me.ID, b)
	if err != nil {
		return proposal.KindOpen, record.Marshal(b)
	}
	return proposal.KindOpen, body
}

// people makes a rare change to members or devices.
func (l *randomRun) people(d *testDevice, s *coop.State, me member.Member) (string, []byte) {
	l.names++
	name := fmt.Sprint("N", l.names)
	switch k := l.IntN(20); {
	case k < 5:
		invite := key(name)
		l.invites = append(l.invites, invite)
		return member.KindInvite, member.NewInvite(invite.Public(), 1, 0, false)
	case k < 11:
		invite := pick(l, append(l.invites, key("no invite")))
		c, err := member.NewJoinRequest(member.JoinRequestTerms{Coop: l.id, Name: name, DeviceName: "laptop"}, invite, rootOf(name), key(name))
		if err != nil {
			l.t.Fatal(err)
		}
		if len(l.desks) < 9 {
			defer func() { l.comes(d, name, name) }()
		}
		if l.IntN(3) == 0 {
			return member.KindIntroduce, c.Encode()
		}
		return member.KindAdmit, member.Admit(c, d.key)
	case k < 15:
		if len(l.desks) < 9 {
			defer func() { l.comes(d, d.who, name) }()
		}
		return member.KindDeviceAdd, l.deviceGrant(d.who, name)
	case k < 17:
		return member.KindRevoke, member.NewRevoke(pick(l, l.desks).device())
	case k < 18:
		return member.KindSeatPass, s.People.NewSeatPass(d.device(), pick(l, l.desks).device(), l.IntN(2) == 0, nil)
	case k < 19 && l.IntN(3) == 0:
		return member.KindLeave, nil
	}
	return coop.KindAck, nil
}

// forceChange replaces the tellers, with the consent of all members or all but one.
func (l *randomRun) forceChange(d *testDevice, s *coop.State) (string, []byte) {
	r := member.ForcedChange{After: pick(l, append(l.leaders[max(0, len(l.leaders)-5):], l.id, s.Last)), Tellers: []record.Key{d.device()}}
	for _, other := range s.ForcedChanges {
		if l.IntN(2) == 0 && other.Reason.Zero() {
			r.Replaces = other.Record
		}
	}
	for _, m := range s.People.Members.All() {
		if m.Status == member.StatusMember && l.IntN(8) > 0 {
			r = r.Signed(l.id, m.ID, rootOf(m.Name))
		}
	}
	return member.KindForcedChange, r.Encode()
}

// fork restores Eve, who is never a teller, from a backup.
func (l *randomRun) fork(d *testDevice) {
	if len(l.desks) > 9 || len(d.held) < 12 || d.who != "Eve" {
		return
	}
	held := d.held[:len(d.held)-l.IntN(3)]
	if _, ok := replay(l.t, held).History().IntroducedBy(d.device()); ok {
		l.desk(d.who, d.name, held)
	}
}

// comes starts a newcomer with a desk's current records.
func (l *randomRun) comes(by *testDevice, who, name string) {
	l.desk(who, name, by.held)
}

// shuffled returns the records in another admissible order.
func shuffled(rs []*record.Record, seed uint64) []*record.Record {
	random := rand.New(rand.NewPCG(seed, 2))
	children, open := map[record.ID][]*record.Record{}, map[record.ID]int{}
	var ready, out []*record.Record
	for _, r := range rs {
		for _, p := range append([]record.ID{r.Prev}, r.Parents...) {
			if p != (record.ID{}) {
				children[p] = append(children[p], r)
				open[r.ID]++
			}
		}
		if open[r.ID] == 0 {
			ready = append(ready, r)
		}
	}
	for len(ready) > 0 {
		i := random.IntN(len(ready))
		r := ready[i]
		ready = slices.Delete(ready, i, i+1)
		out = append(out, r)
		for _, c := range children[r.ID] {
			if open[c.ID]--; open[c.ID] == 0 {
				ready = append(ready, c)
			}
		}
	}
	return out
}

// randomRuns is the number of random runs per property.
const randomRuns = 16

// TestSameRecordsGiveSameState checks that the same records give the same state, regardless of
// order, duplicates and intermediate reads.
func TestSameRecordsGiveSameState(t *testing.T) {
	tier.Long(t)
	var passed, failed, wrong, forks, epochs, committed, forced, took int
	for seed := range uint64(randomRuns) {
		l, all := live(t, seed, 160)
		want := replay(t, all).State()
		wrong += l.refusedWrites
		epochs += len(want.Epochs) - 1
		committed += want.Order
		for _, r := range want.ForcedChanges {
			if r.Reason.Zero() {
				forced++
				took += len(r.Took)
			}
		}
		for _, p := range want.Proposals.Proposals.All() {
			if p.Status == proposal.StatusPassed {
				passed++
			}
			for _, f := range p.Failed {
				if !f.Zero() {
					failed++
				}
			}
		}
		for _, d := range want.People.Devices.All() {
			if d.Forked {
				forks++
			}
		}
		for order := range uint64(4) {
			rs := shuffled(all, order)
			c := coop.New(func(ref history.Ref) *record.Record { return rs[ref] })
			random := rand.New(rand.NewPCG(seed, order))
			for i, r := range rs {
				if _, fresh, err := c.Add(r); err != nil || !fresh {
					t.Fatalf("seed %d, order %d: record %d, a %s: %v", seed, order, i, r.Kind, err)
				}
				again := rs[random.IntN(i+1)]
				if ref, fresh, err := c.Add(again); err != nil || fresh || rs[ref] != again {
					t.Fatalf("seed %d, order %d: a record that is held is admitted again: %v, %v", seed, order, fresh, err)
				}
				if random.IntN(8) == 0 {
					c.State()
				}
			}
			got := c.State()
			if got.Digest() != want.Digest() {
				t.Errorf("seed %d, order %d: another state", seed, order)
			}
			if problems(got) != problems(want) {
				t.Errorf("seed %d, order %d: got the problems\n%swant\n%s", seed, order, problems(got), problems(want))
			}
			if !slices.Equal(got.Pending, want.Pending) || got.Order != want.Order || !slices.Equal(got.Heads, want.Heads) {
				t.Errorf("seed %d, order %d: %d pending, %d committed; want %d, %d", seed, order, len(got.Pending), got.Order, len(want.Pending), want.Order)
			}
		}
		if t.Failed() {
			t.Fatalf("seed %d", seed)
		}
	}
	t.Logf("%d lives: %d proposals passed, %d effects failed, %d acts against the rules, %d forks, %d changes of tellers, %d records committed, %d forced changes took back %d acts", randomRuns, passed, failed, wrong, forks, epochs, committed, forced, took)
	if passed < randomRuns || failed == 0 || wrong < randomRuns || forks == 0 || epochs == 0 || committed < 10*randomRuns || forced < randomRuns/8 || took == 0 {
		t.Error("too little happened in these lives for them to prove anything")
	}
}

// cachedTables returns a snapshot without the log's blocks, which depend on when
// each anchor was stored.
func cachedTables(t testing.TB, c *coop.Coop) []byte {
	b := cached(c).Fold
	head := slices.Clone(column.Read[byte](&b))
	for courses := 0; ; courses++ {
		l, rest, err := consensus.Open(c.History(), b, nil)
		if err != nil {
			equal(t, "there are minutes", courses > 0, true)
			return append(head, b...)
		}
		head, b = fmt.Append(head, l.Epochs(), l.Anchors(), l.Last(), l.Batches(), l.Held()), rest
	}
}

// TestAnySnapshotRestoresSameState checks that restoring from any snapshot, a damaged one or none gives
// the same state as never stopping.
func TestAnySnapshotRestoresSameState(t *testing.T) {
	tier.Long(t)
	for seed := range uint64(randomRuns / 4) {
		_, all := live(t, 100+seed, 120)
		random := rand.New(rand.NewPCG(seed, 3))
		rs := shuffled(all, seed)
		running := coop.New(func(ref history.Ref) *record.Record { return rs[ref] })
		for i, r := range rs {
			if _, _, err := running.Add(r); err != nil {
				t.Fatal(err)
			}
			if random.IntN(12) > 0 && i < len(rs)-1 {
				continue
			}
			held := rs[:i+1]
			caches, want := cached(running), running.State().Digest()
			graph, snapshot := caches.Graph, caches.Fold
			tables := cachedTables(t, running)
			if !bytes.Equal(cachedTables(t, replay(t, held)), tables) {
				t.Errorf("seed %d: after %d records the snapshot of a fresh fold has other bytes", seed, i+1)
			}
			more := rs[:i+1+random.IntN(len(rs)-i)]
			for _, test := range []struct {
				name     string
				snapshot coop.Stored
				restored int
			}{
				{"whole", caches, i + 1},
				{"none", coop.Stored{}, 0},
				{"no graph", coop.Stored{Fold: snapshot}, 0},
				{"graph cut off", coop.Stored{Graph: graph[:random.IntN(len(graph))], Fold: snapshot}, 0},
				{"cut off", coop.Stored{Graph: graph, Fold: snapshot[:random.IntN(len(snapshot))]}, 0},
				{"longer", coop.Stored{Graph: graph, Fold: append(slices.Clone(snapshot), 0)}, 0},
			} {
				c, n := restore(t, held, test.snapshot, running.Log().Anchors())
				if n != test.restored || c.State().Digest() != want {
					t.Errorf("seed %d: restored %d of %d records from a snapshot (%s): another state", seed, n, i+1, test.name)
				}
				if !bytes.Equal(cachedTables(t, c), tables) {
					t.Errorf("seed %d: a snapshot (%s) of what was restored has other bytes", seed, test.name)
				}
				ahead, _ := restore(t, more, test.snapshot, running.Log().Anchors())
				if whole := replay(t, more); ahead.State().Digest() != whole.State().Digest() || !bytes.Equal(cachedTables(t, ahead), cachedTables(t, whole)) {
					t.Errorf("seed %d: restored from a snapshot (%s) of %d of %d records: another state", seed, test.name, i+1, len(more))
				}
			}
		}
		if t.Failed() {
			t.Fatalf("seed %d", seed)
		}
	}
}

// TestForeignSnapshotIsDiscarded checks that a snapshot of another co-op, or of other records,
// is discarded.
func TestForeignSnapshotIsDiscarded(t *testing.T) {
	_, all := live(t, 7, 80)
	want := replay(t, all).State().Digest()
	_, others := live(t, 8, 60)
	later := cached(replay(t, all))
	later.Fold[10]++ // the version number, which follows the headers of a list, an array and a one-byte integer
	for name, snapshot := range map[string]coop.Stored{
		"another version":            later,
		"another co-op":              cached(replay(t, others)),
		"the same in another order":  cached(replay(t, shuffled(all, 5))),
		"more records than are held": cached(replay(t, all)),
	} {
		held, want := all, want
		if name == "more records than are held" {
			held = all[:len(all)-1]
			want = replay(t, held).State().Digest()
		}
		c, n := restore(t, held, snapshot, nil)
		if n != 0 || c.State().Digest() != want {
			t.Errorf("a snapshot of %s: restored %d records, the state is right: %v", name, n, c.State().Digest() == want)
		}
	}
}

// TestSnapshotBeforeAnchorIsDiscarded checks that a snapshot older than a stored anchor is
// discarded. Otherwise the old tellers' keys could decide the log before that
// anchor again.
func TestSnapshotBeforeAnchorIsDiscarded(t *testing.T) {
	_, ds := street(t)
	ana := ds[0]
	early, covers := cached(ana.c), len(ana.held)
	ana.decide(ds[1:], proposal.Effect{Kind: proposal.EffectTellers, Keys: []record.Key{ana.device()}})
	commitAll(ds...)
	ana.pay(ana.w.id, 10)
	ana.ack()
	anchors := ana.c.Log().Anchors()
	equal(t, "stored anchors", len(anchors), 1)
	for stored, want := range map[int]int{0: covers, 1: 0} {
		c, n := restore(t, ana.held, early, anchors[:stored])
		equal(t, fmt.Sprintf("with %d anchors restored", stored), n, want)
		equal(t, "digest", c.State().Digest(), ana.c.State().Digest())
	}
}

// TestRestoreReadsLittle checks that a start with both caches loads only a few
// records, however many exist.
func TestRestoreReadsLittle(t *testing.T) {
	_, ds := found(t, "Ana")
	for i := range 1000 {
		ds[0].offer(fmt.Sprint("Article ", i))
	}
	s, loaded := cached(ds[0].c), 0
	s.Records, s.Load = len(ds[0].held), func(ref history.Ref) *record.Record { loaded++; return ds[0].held[ref] }
	c, n, err := coop.Restore(s)
	if err != nil || n != s.Records || loaded > 16 || c.Work().Folded > 0 {
		t.Errorf("%d of %d records restored, %d loaded, %d folded: %v", n, s.Records, loaded, c.Work().Folded, err)
	}
}

// TestCatalogHoldsCurrentListings checks that the catalog holds exactly the current listings, in
// order, after edits and erasures.
func TestCatalogHoldsCurrentListings(t *testing.T) {
	_, ds := found(t, "Ana")
	ana, ids := ds[0], map[string]record.ID{}
	for _, title := range []string{"Zucchini", "Brot 10", "Äpfel", "brot 9", "Birnen", "Eggs"} {
		ids[title] = ana.offer(title)
	}
	ana.act(document.KindEdit, document.Edit{Doc: ids["Zucchini"], Ops: []document.Op{document.Put("title", "Aal"), document.PutInt("expires", 5)}}.Encode())
	ana.act(coop.KindErase, erasing(ids["Eggs"]))
	titles := func(on listing.Shelf) (all []string) {
		for l := range ana.c.State().Shelf(on) {
			all = append(all, l.Title)
		}
		return all
	}
	equal(t, "by title", fmt.Sprint(titles(listing.ByTitle)), "[Aal Äpfel Birnen brot 9 Brot 10]")
	equal(t, "with an end", fmt.Sprint(titles(listing.Ending)), "[Aal]")
	equal(t, "places", ana.c.State().Catalog.Len(), 2*5+1)
}
