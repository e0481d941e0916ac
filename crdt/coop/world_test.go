package coop_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// key derives a deterministic key from a name.
func key(name string) *record.Private { return record.NewPrivate(sha256.Sum256([]byte(name))) }

// world is a test co-op, with its clock and all its devices.
type world struct {
	t     testing.TB
	id    record.ID
	clock int64
	names int // number of invitations named so far
	desks []*testDevice
}

// testDevice is one member's device and the records that it holds.
type testDevice struct {
	w    *world
	who  string
	name string
	key  *record.Private
	c    *coop.Coop
	held []*record.Record
}

func rootOf(who string) *record.Private { return key(who + "'s root") }

// found returns a new co-op and the desks of its founders, who are its tellers.
func found(t testing.TB, founders ...string) (*world, []*testDevice) {
	t.Helper()
	return foundFrom(t, nil, founders...)
}

// foundUpgraded is like found, for a co-op that has adopted the latest rules.
func foundUpgraded(t testing.TB, founders ...string) (*world, []*testDevice) {
	w, desks := found(t, founders...)
	desks[0].decide(desks[1:], proposal.Effect{Kind: proposal.EffectRules, Amount: member.Rules})
	sync(desks...)
	commitAll(desks...)
	return w, desks
}

// foundFrom is like found for a successor co-op with these opening balances.
// Everyone except Eve is a full member.
func foundFrom(t testing.TB, hours map[string]int64, founders ...string) (*world, []*testDevice) {
	t.Helper()
	f := member.Founding{
		Name: "Willow Street", Purpose: "to share", Nonce: [32]byte{7},
		Units: []member.Unit{{Code: "hour", Scale: 2}, {Code: "euro", Scale: 2}},
	}
	for who, n := range hours {
		f.Succeeds = member.Succession{Coop: record.ID{1}, Frontier: [32]byte{2}}
		f.Opening = append(f.Opening, member.Opening{Name: who, Root: rootOf(who).Public(), Member: who != "Eve", Balances: []int64{n, 0}})
	}
	slices.SortFunc(f.Opening, func(a, b member.Opening) int { return a.Root.Compare(b.Root) })
	for _, who := range founders {
		f.Founders = append(f.Founders, member.Founder{Name: who, Root: rootOf(who).Public(), Device: key(who).Public(), DeviceName: "laptop"})
	}
	var sigs []member.FounderSig
	for _, who := range founders {
		sigs = append(sigs, f.Sign(rootOf(who), key(who)))
	}
	body, err := member.NewFounding(f, sigs)
	if err != nil {
		t.Fatal(err)
	}
	r, err := record.New(record.Header{Seq: 1, Depth: 1, Kind: member.KindFound, Time: 1}, body, key(founders[0]))
	if err != nil {
		t.Fatal(err)
	}
	w := &world{t: t, id: r.ID, clock: 1}
	for _, who := range founders {
		w.desk(who, who, []*record.Record{r})
	}
	return w, w.desks
}

// desk returns a new desk that holds these records.
func (w *world) desk(who, name string, held []*record.Record) *testDevice {
	w.t.Helper()
	d := &testDevice{w: w, who: who, name: name, key: key(name)}
	d.c = coop.New(d.load)
	for _, r := range held {
		d.add(r)
	}
	w.desks = append(w.desks, d)
	return d
}

// clone returns an independent copy of the world, with its desks in the same
// order.
func (w *world) clone(t testing.TB) (*world, []*testDevice) {
	c := &world{t: t, id: w.id, clock: w.clock, names: w.names}
	for _, d := range w.desks {
		c.desk(d.who, d.name, d.held)
	}
	return c, c.desks
}

func (d *testDevice) load(ref history.Ref) *record.Record { return d.held[ref] }

func (d *testDevice) device() record.Key { return d.key.Public() }

// id returns the ID of the device's member.
func (d *testDevice) id() record.ID { return member.MemberID(d.w.id, rootOf(d.who).Public()) }

// add admits a record.
func (d *testDevice) add(r *record.Record) {
	d.w.t.Helper()
	_, fresh, err := d.c.Add(r)
	if err != nil {
		d.w.t.Fatalf("%s admits a %s: %v", d.name, r.Kind, err)
	}
	if fresh {
		d.held = append(d.held, r)
	}
}

// pull gives a desk all records of the others.
func (d *testDevice) pull(from ...*testDevice) *testDevice {
	d.w.t.Helper()
	for _, f := range from {
		for _, r := range f.held {
			d.add(r)
		}
	}
	return d
}

// sync exchanges all records between the desks.
func sync(desks ...*testDevice) {
	for range 2 {
		for _, d := range desks {
			d.pull(desks...)
		}
	}
}

// sign signs a record that descends from all of the device's records.
func (d *testDevice) sign(kind string, body []byte) *record.Record {
	d.w.t.Helper()
	d.w.clock += 1000
	g := d.c.History()
	h := record.Header{Coop: d.w.id, Seq: 1, Kind: kind, Time: d.w.clock}
	prev := history.None
	if tips := g.TipsOf(d.device()); len(tips) > 0 {
		prev = tips[0]
		at := g.At(prev)
		h.Seq, h.Prev, h.Depth = at.Seq+1, at.ID, at.Depth
	}
	for _, p := range g.Heads() {
		if p != prev {
			h.Parents = append(h.Parents, g.ID(p))
			h.Depth = max(h.Depth, g.At(p).Depth)
		}
	}
	h.Parents = record.SortIDs(h.Parents)
	h.Depth++
	r, err := record.New(h, body, d.key)
	if err != nil {
		d.w.t.Fatal(err)
	}
	return r
}

// write signs and admits a record, which may be rejected. It binds a consent as a node does.
func (d *testDevice) write(kind string, body []byte) record.ID {
	d.w.t.Helper()
	r := d.sign(d.c.Bind(kind, body))
	d.add(r)
	return r.ID
}

// act writes an act and fails the test if it is rejected.
func (d *testDevice) act(kind string, body []byte) record.ID {
	d.w.t.Helper()
	id := d.write(kind, body)
	if why := d.problem(id); why != "" {
		d.w.t.Fatalf("%s's %s: %s", d.name, kind, why)
	}
	return id
}

// problem returns why a record was rejected, or "".
func (d *testDevice) problem(id record.ID) string {
	p, _ := d.c.State().Problems().Get(id)
	return p.Reason.Error()
}

func (d *testDevice) ack() record.ID { return d.write(coop.KindAck, nil) }

// invited issues an invitation and returns a join request that uses it.
func (d *testDevice) invited(who string) member.JoinRequest {
	d.w.t.Helper()
	d.w.names++
	invite := key(fmt.Sprint("invite ", d.w.names))
	d.act(member.KindInvite, member.NewInvite(invite.Public(), 1, 0, false))
	c, err := member.NewJoinRequest(member.JoinRequestTerms{Coop: d.w.id, Name: who, DeviceName: "laptop"}, invite, rootOf(who), key(who))
	if err != nil {
		d.w.t.Fatal(err)
	}
	return c
}

// join invites and admits a person, and returns their desk.
func (d *testDevice) join(who string) *testDevice {
	d.w.t.Helper()
	d.act(member.KindAdmit, member.Admit(d.invited(who), d.key))
	return d.w.desk(who, who, d.held)
}

// deviceGrant returns the card for a member's additional device.
func (w *world) deviceGrant(who, name string) []byte {
	w.t.Helper()
	c, err := member.SignDeviceGrant(member.DeviceTerms{Coop: w.id, Name: name}, rootOf(who), key(name))
	if err != nil {
		w.t.Fatal(err)
	}
	return c.Encode()
}

// addDevice adds another device of the device's member and returns its desk.
func (d *testDevice) addDevice(name string) *testDevice {
	d.w.t.Helper()
	d.act(member.KindDeviceAdd, d.w.deviceGrant(d.who, name))
	return d.w.desk(d.who, name, d.held)
}

// open opens a proposal with the rule its effects need.
func (d *testDevice) open(effects ...proposal.Effect) record.ID {
	d.w.t.Helper()
	b := proposal.OpenBody{Title: "Let us", Rule: proposal.RuleFor(effects), Effects: effects, ClosesAt: d.w.clock + 30*24*60*60*1000}
	kind, body, err := proposal.OpenRecord(d.c.People(), d.id(), b)
	if err != nil {
		d.w.t.Fatal(err)
	}
	return d.act(kind, body)
}

func vote(id record.ID, o proposal.Option) []byte {
	return record.Marshal(proposal.CastBody{Proposal: id, Option: o})
}

func (d *testDevice) vote(id record.ID, o proposal.Option) record.ID {
	d.w.t.Helper()
	return d.act(proposal.KindCast, vote(id, o))
}

// decide opens a proposal and collects yes votes on d until it is decided.
func (d *testDevice) decide(others []*testDevice, effects ...proposal.Effect) record.ID {
	d.w.t.Helper()
	id := d.open(effects...)
	d.vote(id, proposal.Yes)
	for _, o := range others {
		if o.pull(d); o.proposal(id).Status == proposal.StatusOpen {
			o.vote(id, proposal.Yes)
			d.pull(o)
		}
	}
	return id
}

func (d *testDevice) proposal(id record.ID) proposal.Proposal {
	p, _ := d.c.State().Proposals.Proposals.Get(id)
	return p
}

func transfer(to record.ID, amount int64) []byte {
	return record.Marshal(ledger.TransferBody{To: to, Unit: "hour", Amount: amount})
}

func answer(id record.ID) []byte { return record.Marshal(ledger.AnswerBody{ID: id}) }

func (d *testDevice) pay(to record.ID, amount int64) record.ID {
	d.w.t.Helper()
	return d.act(ledger.KindTransfer, transfer(to, amount))
}

// offer creates a listing.
func (d *testDevice) offer(title string) record.ID {
	d.w.t.Helper()
	ops, err := listing.Draft{Kind: listing.Offer, Title: title}.Create()
	if err != nil {
		d.w.t.Fatal(err)
	}
	return d.act(document.KindCreate, document.Create{Schema: listing.SchemaName, Ops: ops}.Encode())
}

func (d *testDevice) balance(owner record.ID) int64 {
	return d.c.State().Ledger.Account(ledger.AccountKey{Unit: "hour", Owner: owner}).Balance
}

func (d *testDevice) member(of *testDevice) member.Member {
	m, _ := d.c.State().People.Members.Get(of.id())
	return m
}

// commitAll has the tellers sync and acknowledge until all acts are committed.
func commitAll(tellers ...*testDevice) {
	w := tellers[0].w
	w.t.Helper()
	for range 30 {
		sync(tellers...)
		if tellers[0].c.Provisional() == 0 {
			return
		}
		for _, d := range tellers {
			d.pull(tellers...).ack()
		}
	}
	w.t.Fatalf("%d acts are not committed although %d tellers talk", tellers[0].c.Provisional(), len(tellers))
}

// same checks that the desks have the same records and the same state.
func same(desks ...*testDevice) {
	t := desks[0].w.t
	t.Helper()
	want := desks[0].c.State()
	for _, d := range desks[1:] {
		got := d.c.State()
		if got.Frontier != want.Frontier {
			t.Fatalf("%s and %s hold %d and %d records", d.name, desks[0].name, got.Records, want.Records)
		}
		if got.Digest() != want.Digest() {
			t.Errorf("%s and %s hold the same records and show another state:\n%s\n%s", d.name, desks[0].name, problems(got), problems(want))
		}
	}
}

// problems formats all problems of a state.
func problems(s *coop.State) string {
	var b strings.Builder
	for id, p := range s.Problems().All() {
		fmt.Fprintf(&b, "%s %s by %s: %s\n", id.Short(), p.Kind, p.Device.Short(), p.Reason)
	}
	return b.String()
}

// bytesOf serializes the state of the acts.
func bytesOf(a *coop.Acts) []byte {
	var b bytes.Buffer
	a.People.WriteTo(&b)
	a.Proposals.WriteTo(&b)
	a.Ledger.WriteTo(&b)
	a.Problems.WriteTo(&b)
	return b.Bytes()
}

// replay returns a new co-op with these records added in order.
func replay(t testing.TB, rs []*record.Record) *coop.Coop {
	t.Helper()
	c := coop.New(func(ref history.Ref) *record.Record { return rs[ref] })
	for i, r := range rs {
		if _, fresh, err := c.Add(r); err != nil || !fresh {
			t.Fatalf("record %d of %d, a %s, is refused: %v", i, len(rs), r.Kind, err)
		}
	}
	return c
}

// restore rebuilds a co-op from caches and a store that loads records on demand.
func restore(t testing.TB, rs []*record.Record, s coop.Stored, anchors []record.ID) (*coop.Coop, int) {
	t.Helper()
	s.Load, s.Records, s.Anchors = func(ref history.Ref) *record.Record { return rs[ref] }, len(rs), anchors
	c, n, err := coop.Restore(s)
	if err != nil {
		t.Fatal(err)
	}
	return c, n
}

// cached returns the caches of a co-op.
func cached(c *coop.Coop) coop.Stored {
	var graph, fold bytes.Buffer
	c.SaveGraph(&graph)
	c.SaveFold(&fold)
	return coop.Stored{Graph: graph.Bytes(), Fold: fold.Bytes()}
}

// noneFailed fails the test unless all effects of a decision succeeded.
func noneFailed(t testing.TB, p proposal.Proposal) {
	t.Helper()
	for i, why := range p.Failed {
		if !why.Zero() {
			t.Errorf("effect %d did not take place: %v", i, why)
		}
	}
	equal(t, "effects", len(p.Failed), len(p.Effects))
}

// refuse fails the test unless the formatted reason contains all of the words.
func refuse(t testing.TB, reason string, words ...string) {
	t.Helper()
	for _, word := range words {
		if reason == "" || !strings.Contains(reason, word) {
			t.Errorf("got the reason %q, want one that says %q", reason, words)
			return
		}
	}
}

func equal[T comparable](t testing.TB, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func equalSlices[T comparable](t testing.TB, what string, got, want []T) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}
