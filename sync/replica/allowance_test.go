package replica_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
	"coop/internal/sim/flood"
	"coop/sync/replica"
	"coop/sync/wire"
)

// forksAtOnce is how many excess fork records their own author may vouch for.
const forksAtOnce = 4

// smallBurst is the quota in these tests, in small records.
const smallBurst = 100

// partitionedCoop returns three tellers and two guests. All have written, are in sync, and are disconnected.
func partitionedCoop(t *testing.T, burst int64) (w *world, ana, bo, chi, eve, fay *node) {
	w = newWorld(t, "Ana", "Bo", "Chi")
	ana, bo, chi = w.nodes[0], w.nodes[1], w.nodes[2]
	w.dial(ana, bo)
	w.dial(ana, chi)
	eve, fay = w.join(ana, "Eve"), w.join(ana, "Fay")
	for _, n := range w.nodes {
		n.write(coop.KindAck, nil)
	}
	w.pass(time.Minute)
	wantSame(t, w.nodes...)
	for _, l := range w.links {
		l.close()
	}
	for _, n := range w.nodes {
		n.startWith(func(c *replica.Config) { c.Burst, c.Refill = burst, 100*time.Minute })
	}
	return w, ana, bo, chi, eve, fay
}

func (n *node) lists(count int) {
	for i := range count {
		n.writeAny(document.KindCreate, flood.Listing(i))
	}
}

func (n *node) held(kind string) int {
	return len(slices.DeleteFunc(slices.Clone(n.disk), func(r *record.Record) bool { return r.Kind != kind }))
}

func (n *node) wantListings(least, most int) {
	n.w.t.Helper()
	if got := n.held(document.KindCreate); got < least || got > most {
		n.w.t.Fatalf("%s holds %d listings, want %d to %d", n.name, got, least, most)
	}
}

func TestQuotaDelaysRecordsWithoutResending(t *testing.T) {
	w, ana, _, _, eve, _ := partitionedCoop(t, smallBurst<<10)
	eve.lists(300)
	l := w.dial(ana, eve)
	ana.wantListings(smallBurst, smallBurst)
	if got := ana.r.Delays(); !slices.Equal(got, []replica.Delay{{Person: eve.member(), Records: 200}}) {
		t.Errorf("delays: %v", got)
	}
	w.pass(50 * time.Minute)
	ana.wantListings(149, 151)
	ana.r.Allow(eve.member())
	ana.commit()
	ana.wantListings(300, 300)
	w.run()
	sent := 0
	for _, m := range l.sentMessages[1] {
		if m, ok := m.(wire.Records); ok {
			sent += len(m.Records)
		}
	}
	if told := len(ana.eventReasons(replica.EventDelayed)); sent != 300 || told != 1 || ana.r.Delays() != nil {
		t.Errorf("%d records were sent, she was told %d times, %v wait", sent, told, ana.r.Delays())
	}
}

func TestQuotaAppliesToGossip(t *testing.T) {
	w, ana, _, _, eve, _ := partitionedCoop(t, smallBurst<<10)
	w.gossip = true
	w.dial(ana, eve)
	eve.lists(150)
	ana.wantListings(smallBurst, smallBurst)
	w.pass(time.Hour)
	wantSame(t, ana, eve)
}

// A node that acknowledges a flooder's records is not delayed with them. But one person cannot
// vouch without limit, since they may be the flooder.
func TestVouchingForFloodIsBounded(t *testing.T) {
	tier.Long(t)
	w, ana, bo, chi, eve, fay := partitionedCoop(t, smallBurst<<10)
	vouches := func(n, from *node) {
		n.r.Allow(eve.member())
		w.dial(n, from).close()
		n.write(coop.KindAck, nil)
	}
	eve.lists(300)
	vouches(fay, eve)
	w.dial(ana, fay).close()
	wantSame(t, ana, fay)
	eve.lists(1000)
	vouches(fay, eve)
	w.dial(ana, fay).close()
	ana.wantListings(5*smallBurst, 5*smallBurst)
	vouches(bo, fay)
	w.dial(ana, bo).close()
	ana.wantListings(9*smallBurst, 9*smallBurst)
	vouches(chi, bo) // a second member
	for range 3 {
		eve.lists(200)
		vouches(bo, eve)
		vouches(chi, bo)
	}
	w.dial(ana, chi)
	wantSame(t, ana, chi)
}

// Records that the only teller has are committed.
func TestOnlyTellerIsNotDelayed(t *testing.T) {
	w := newWorld(t, "Ana")
	ana, bo := w.nodes[0], w.join(w.nodes[0], "Bo")
	w.links[0].close()
	bo.startWith(func(c *replica.Config) { c.Burst = 1 })
	ana.lists(10)
	w.dial(ana, bo)
	wantSame(t, ana, bo)
}

func TestLargePriceListFitsQuota(t *testing.T) {
	tier.Long(t)
	w, ana, _, _, eve, _ := partitionedCoop(t, 0)
	for range 10_000 {
		must(eve.r.Write(eve.now(), document.KindCreate, bytes.Repeat([]byte{1}, 2<<10)))
	}
	eve.commit()
	w.dial(ana, eve)
	ana.wantListings(10_000, 10_000)
}

// importRecords imports records into a node as a sync file would.
func (n *node) importRecords(rs []*record.Record) {
	n.w.t.Helper()
	in := must(n.r.Import(wire.Bundle{Coop: n.w.coop}))
	for some := range slices.Chunk(rs, 100) {
		if err := in.Message(n.now(), records(some...)); err != nil {
			n.w.t.Fatal(err)
		}
	}
	if err := in.Close(); err != nil {
		n.w.t.Fatal(err)
	}
	n.commit()
}

func (n *node) floods(name string, count int) []*record.Record {
	f := flood.Floods[slices.IndexFunc(flood.Floods, func(f flood.Flood) bool { return f.Name == name })]
	return f.Write(n.coop, n.root, n.key, flood.Size{Records: count, Bytes: 1 << 30})
}

// A record that causes extra work costs more than its size.
func TestCostlyRecordsUseMoreQuota(t *testing.T) {
	tier.Long(t)
	for name, most := range map[string]int{"ghosts": 200, "own cards": 16, "used invite": 64, "re-seatings": 1} {
		_, _, _, _, eve, fay := partitionedCoop(t, 1<<20)
		had := len(fay.disk)
		if fay.importRecords(eve.floods(name, 300)); len(fay.disk) == had || len(fay.disk)-had > most {
			t.Errorf("of %s %d records were taken, want 1 to %d", name, len(fay.disk)-had, most)
		}
		if got := fay.r.Delays(); len(got) != 1 || got[0].Person != eve.member() {
			t.Errorf("%s: delays %v", name, got)
		}
	}
}

// Two nodes get different branches, as many as each accepts. They acknowledge them and converge.
func TestNodesWithDifferentBranchesConverge(t *testing.T) {
	w, ana, bo, _, eve, fay := partitionedCoop(t, 0)
	rs := eve.floods("forks", 22)
	ana.importRecords(rs[:2])
	w.dial(ana, bo)
	w.pass(time.Minute) // the addition of her tablet is committed
	w.links[len(w.links)-1].close()
	ana.importRecords(rs)
	slices.Reverse(rs[2:22])
	fay.importRecords(rs)
	for _, n := range []*node{ana, fay} {
		if got := len(n.coop.History().TipsOf(eve.device())); got != coop.MaxBranches+forksAtOnce {
			t.Errorf("%s holds %d branches", n.name, got)
		}
	}
	w.dial(ana, fay)
	w.pass(time.Minute)
	wantSame(t, ana, fay)
}

// An acknowledgement by a fork's own author does not cover it.
func TestEquivocationNeedsAnothersAck(t *testing.T) {
	w, ana, bo, _, eve, _ := partitionedCoop(t, 0)
	rs := eve.floods("forks", 4)
	ana.importRecords(rs[:2])
	w.dial(ana, bo)
	w.pass(time.Minute)
	if ana.importRecords(rs); !ana.holds(rs[4]) || len(ana.coop.Uncovered(ana.device())) == 0 {
		t.Error("she does not cover it")
	}
}

func TestEquivocationGainsNoRoomInDocuments(t *testing.T) {
	_, _, _, _, eve, fay := partitionedCoop(t, 0)
	rs := eve.floods("forks", 2) // adds a tablet
	pen := flood.Pen{Key: eve.key, Last: rs[0]}
	doc := pen.Write(document.KindCreateText, document.Create{Schema: proposal.TextSchemaName}.Encode())
	long := string(bytes.Repeat([]byte{'a'}, 60_000))
	edit := document.Edit{Doc: doc.ID, Ops: []document.Op{document.Splice("text", 0, 0, long), document.Splice("text", 0, len(long), "")}}
	room := document.MaxChars / (2 * len(long))
	rs = append(rs, doc)
	tablet := flood.Pen{Key: flood.Key(eve.root.Public(), len(eve.disk), 1), Last: rs[1]}
	for i := range 2 {
		branch := pen
		rs = append(rs, branch.Write(coop.KindAck, []byte{byte(i)}))
		for range room {
			rs = append(rs, branch.Write(document.KindEditText, edit.Encode()))
		}
		rs = append(rs, tablet.Write(coop.KindAck, nil, branch.Last))
	}
	if fay.importRecords(rs); fay.held(document.KindEditText) != room+forksAtOnce {
		t.Errorf("%d edits were taken, and one chain has room for %d", fay.held(document.KindEditText), room)
	}
}

func TestDelayOfImportedRecordsEnds(t *testing.T) {
	w, ana, _, _, eve, _ := partitionedCoop(t, smallBurst<<10)
	eve.lists(110)
	ana.importRecords(eve.disk)
	if ana.importRecords(nil); len(ana.r.Delays()) != 1 {
		t.Error("another file made her forget it")
	}
	w.dial(ana, eve)
	if w.pass(time.Hour); ana.r.Delays() != nil {
		t.Error("all has come, and is said to wait")
	}
}

func (w *world) connectAll(ns ...*node) {
	for i, a := range ns {
		for _, b := range ns[i+1:] {
			w.dial(a, b)
		}
	}
}

func (w *world) hangUp() {
	for _, l := range w.links {
		l.close()
	}
}

// A thief shows one branch to a device's owner and more to everyone else. They still accept the
// owner's records.
func TestEquivocationCutsNoOwnerOff(t *testing.T) {
	w, ana, bo, chi, eve, fay := partitionedCoop(t, 0)
	stolen := keyOf("stolen")
	grant := must(member.SignDeviceGrant(member.DeviceTerms{Coop: w.coop, Name: "t"}, bo.root, stolen))
	pen := flood.Pen{Key: stolen}
	bo.importRecords([]*record.Record{pen.Write(coop.KindAck, nil, bo.write(member.KindDeviceAdd, grant.Encode()))})
	w.connectAll(w.nodes...)
	w.pass(time.Minute)
	w.hangUp()
	a, b, c := pen, pen, pen
	bo.importRecords([]*record.Record{a.Write(document.KindEdit, []byte("x")).Erase()})
	ana.importRecords([]*record.Record{b.Write(coop.KindAck, []byte{1}), c.Write(coop.KindAck, []byte{2})})
	w.connectAll(ana, chi, eve, fay)
	w.pass(time.Minute)
	bo.write(member.KindRevoke, member.NewRevoke(stolen.Public()))
	w.dial(bo, ana)
	w.pass(2 * time.Minute)
	wantSame(t, w.nodes...)
}

// A newcomer does the same with her whole quota, and her sponsor is not delayed by it.
func TestEquivocationCutsNoSponsorOff(t *testing.T) {
	w := newWorld(t, "Ana", "Bo")
	ana, bo := w.nodes[0], w.nodes[1]
	eve := w.join(ana, "Eve")
	first := eve.write(coop.KindAck, nil)
	w.pass(time.Minute)
	w.hangUp()
	eve.r = nil
	pen := flood.Pen{Key: eve.key, Last: first}
	b, c, branch := pen, pen, []*record.Record{first}
	bo.importRecords(append(slices.Clip(eve.disk), b.Write(coop.KindAck, []byte{1}), c.Write(coop.KindAck, []byte{2})))
	for range 100 {
		branch = append(branch, pen.Write(document.KindEdit, []byte("x")).Erase())
	}
	ana.importRecords(branch)
	act := ana.writeAny(ledger.KindRule, record.Marshal(ledger.RuleBody{}))
	w.dial(ana, bo)
	if !bo.holds(act) {
		t.Errorf("Bo delays %v", bo.r.Delays())
	}
}

// Bo has Chi's former recovery phrase. A card signed with it does not make his device hers, so he
// does not count as two members.
func TestOldRecoveryPhraseVouchesForNothing(t *testing.T) {
	w, ana, bo, chi, _, _ := partitionedCoop(t, 1<<20)
	spare, both := keyOf("spare"), keyOf("both")
	chi.write(member.KindSpare, member.NewSpare(w.coop, chi.root, spare.Public()))
	w.connectAll(ana, bo, chi)
	w.pass(time.Minute)
	terms := member.JoinRequestTerms{Coop: w.coop, Recovers: chi.member(), Name: "Chi", DeviceName: "n"}
	ana.write(member.KindRotate, must(member.NewRecoveryRequest(terms, spare, keyOf("new"))).Encode())
	w.pass(time.Minute)
	w.hangUp()
	request := func(root *record.Private) []byte {
		return must(member.SignDeviceGrant(member.DeviceTerms{Coop: w.coop, Name: "t"}, root, both)).Encode()
	}
	c := bo.chain()
	rs := []*record.Record{c.next(member.KindDeviceAdd, request(bo.root))}
	for i := range 2000 {
		rs = append(rs, c.next(document.KindCreate, flood.Listing(i)))
	}
	ana.importRecords(append(rs, (&flood.Pen{Key: both}).Write(member.KindDeviceAdd, request(chi.root), c.prev)))
	ana.wantListings(1, 1024)
}

// A person named in a delay can be granted more quota, even if they are no longer authorized and
// someone else pays.
func TestUnauthorizedPersonCanBeGrantedQuota(t *testing.T) {
	w, ana, _, _, eve, fay := partitionedCoop(t, smallBurst<<10)
	eve.lists(1000)
	eve.write(member.KindLeave, nil)
	fay.r.Allow(eve.member())
	fay.importRecords(eve.disk)
	fay.write(coop.KindAck, nil)
	pen := flood.Pen{Key: eve.key, Last: ana.disk[slices.IndexFunc(ana.disk, func(r *record.Record) bool { return r.Device == eve.device() })]}
	other := pen
	ana.importRecords([]*record.Record{pen.Write(coop.KindAck, []byte{1}), other.Write(coop.KindAck, []byte{2})})
	w.dial(ana, fay)
	ana.wantListings(1, 4*smallBurst)
	ana.r.Allow(ana.r.Delays()[0].Person)
	ana.commit()
	ana.wantListings(1000, 1000)
}

// More records are delayed than can be staged. Their author is still reported during the pause, and
// the peer is not blamed.
func TestDelayOutlastsStaging(t *testing.T) {
	tier.Long(t)
	w, ana, _, _, eve, _ := partitionedCoop(t, smallBurst<<10)
	ana.startWith(func(c *replica.Config) { c.Burst, c.StagedMost = smallBurst<<10, 2<<20 })
	eve.lists(4000)
	w.dial(ana, eve)
	if got := ana.r.Delays(); len(ana.eventReasons(replica.EventHandshakeRefused)) == 0 || len(ana.eventReasons(replica.EventDropped)) > 0 || len(got) != 1 || got[0].Person != eve.member() {
		t.Errorf("delays: %v", got)
	}
}
