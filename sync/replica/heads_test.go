package replica_test

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
	"coop/sync/wire"
)

// village is a co-op of one teller, two more members and many other people, all disconnected.
type village struct {
	*world
	ana, bo, cy *node
	others      []*node
	last        *record.Record // the last record that all nodes hold
}

func newVillage(t *testing.T, others int) village {
	t.Helper()
	w := newWorld(t, "Ana")
	v := village{world: w, ana: w.nodes[0]}
	v.bo, v.cy = w.join(v.ana, "Bo"), w.join(v.ana, "Cy")
	w.decide(v.ana, proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs([]record.ID{v.bo.member(), v.cy.member()})}, v.ana)
	i := v.ana.invite("for the others", uint32(others), 0)
	for n := range others {
		o := &node{w: w, name: fmt.Sprint("Other ", n), root: keyOf(fmt.Sprint("root ", n)), key: keyOf(fmt.Sprint("device ", n))}
		v.ana.write(member.KindAdmit, member.Admit(joinRequestOf(o, i), v.ana.key))
		v.others = append(v.others, o)
	}
	w.pass(5 * time.Minute)
	wantSame(t, v.ana, v.bo, v.cy)
	for _, l := range w.links {
		l.close()
	}
	v.last = v.ana.disk[len(v.ana.disk)-1]
	return v
}

// speak has the other people write concurrently, each one record more than the one before.
func (v village) speak(first int) (rs []*record.Record) {
	for i, o := range v.others {
		c := &chain{w: v.world, key: o.key}
		rs = append(rs, c.next("note", nil, v.last))
		for range first + i - 1 {
			rs = append(rs, c.next("note", nil))
		}
	}
	return rs
}

// receiveRecords delivers others' records to a node.
func (n *node) receiveRecords(rs ...*record.Record) {
	n.w.t.Helper()
	if pass, err := n.r.Gossip(n.now(), 0, rs); !pass || err != nil {
		n.w.t.Fatalf("%s does not take what it hears: %v", n.name, err)
	}
	n.commit()
}

// TestVoteFollowsProposalDespiteManyHeads votes on a node with more heads than a record can name, all deeper than the
// proposal. Every held record becomes an ancestor of the vote, so the proposal precedes it on all
// nodes.
func TestVoteFollowsProposalDespiteManyHeads(t *testing.T) {
	tier.Long(t)
	v := newVillage(t, 3*record.MaxParents)
	b := proposal.OpenBody{Version: []record.ID{}, Title: "Let us", Effects: []proposal.Effect{}, ClosesAt: v.now.UnixMilli()}
	b.Rule = proposal.RuleFor(b.Effects)
	open := v.cy.write(proposal.KindOpen, must(proposal.Open(v.cy.coop.People(), v.cy.member(), b)))
	v.bo.receiveRecords(open)
	v.bo.receiveRecords(v.speak(2)...)
	held, published := len(v.bo.disk), len(v.bo.published)
	vote := v.bo.write(proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: open.ID, Option: proposal.Yes}))
	h := v.bo.coop.History()
	at, _ := h.Find(vote.ID)
	for ref := range history.Ref(held) {
		if !h.InPast(ref, at) {
			t.Fatalf("record %d of %d is not in the past of the vote", ref, held)
		}
	}
	wrote := v.bo.disk[held:]
	if got := len(wrote); got != 4 || v.bo.count(coop.KindAck) != 3 {
		t.Errorf("%d records for one vote, %d of them acks, want 4 and 3", got, v.bo.count(coop.KindAck))
	}
	if got := len(v.bo.published) - published; got != len(wrote) {
		t.Errorf("%d of %d records were published", got, len(wrote))
	}
	v.dial(v.bo, v.ana)
	v.pass(time.Minute)
	if ps := v.ana.coop.State().Acts.Problems; ps.Has(vote.ID) {
		p, _ := ps.Get(vote.ID)
		t.Errorf("the vote is a problem for Ana: %s", p.Reason)
	}
}

// TestFirstRecordNamesDeepestHeads checks that with too many heads, the first record names the deepest.
func TestFirstRecordNamesDeepestHeads(t *testing.T) {
	v := newVillage(t, record.MaxParents+3)
	rs := v.speak(2)
	v.bo.receiveRecords(rs...)
	tips := map[record.Key]*record.Record{}
	for _, r := range rs {
		tips[r.Device] = r
	}
	var heads []*record.Record
	for _, o := range v.others {
		heads = append(heads, tips[o.device()])
	}
	slices.SortFunc(heads, func(a, b *record.Record) int { return cmp.Compare(b.Depth, a.Depth) })
	held := len(v.bo.disk)
	v.bo.writeAny("note", nil)
	first := v.bo.disk[held]
	var want []record.ID
	for _, r := range heads[:record.MaxParents] {
		want = append(want, r.ID)
	}
	if !slices.Equal(first.Parents, record.SortIDs(want)) {
		t.Errorf("the first record does not name the %d deepest heads", record.MaxParents)
	}
}

// TestPullListsDeepestTipsFirst checks that a pull lists the deepest tips first. For a person with thousands of
// devices, the latest record that others wrote on top is enough.
func TestPullListsDeepestTipsFirst(t *testing.T) {
	v := newVillage(t, 20)
	v.bo.receiveRecords(v.speak(1)...)
	v.bo.writeAny("note", nil)
	l := v.dial(v.bo, v.ana)
	for _, m := range l.sentMessages[0] {
		pull, ok := m.(wire.Pull)
		if !ok {
			continue
		}
		last := record.MaxSeq
		for _, id := range pull.Tips {
			ref, _ := v.bo.coop.History().Find(id)
			depth := int(v.bo.coop.History().At(ref).Depth)
			if depth > last {
				t.Fatalf("a tip %d deep stands behind one %d deep", depth, last)
			}
			last = depth
		}
		return
	}
	t.Fatal("Bo did not pull")
}

// TestNewDeviceWritesDespiteManyHeads checks that a newly admitted device can write despite many deeper
// concurrent heads.
func TestNewDeviceWritesDespiteManyHeads(t *testing.T) {
	v := newVillage(t, record.MaxParents+3)
	dan := v.join(v.ana, "Dan")
	dan.receiveRecords(v.speak(9)...)
	r := dan.writeAny("note", nil)
	if got := dan.count("note"); got != 1 || !dan.holds(r) {
		t.Errorf("Dan holds %d notes of his own", got)
	}
}

// TestDeviceAddsItselfDespiteManyHeads checks that a device with its own card adds itself in its first record,
// however many heads there are. It cannot write an ack before that.
func TestDeviceAddsItselfDespiteManyHeads(t *testing.T) {
	v := newVillage(t, record.MaxParents+3)
	v.bo.receiveRecords(v.speak(2)...)
	phone := v.returning(v.cy, "phone")
	v.dial(v.bo, phone)
	v.pass(time.Minute)
	if got := phone.count(member.KindDeviceAdd); got != 1 || phone.count(coop.KindAck) != 0 {
		t.Fatalf("the phone adds itself %d times: %v", got, phone.events)
	}
	if !v.bo.coop.Stands(phone.device()) {
		t.Error("the phone does not stand")
	}
}

// TestDeviceAddsItselfDespiteUnrelatedHeads checks the same when none of the deepest heads descends from the
// person's admission. Many concurrent devices must not lock anyone out.
func TestDeviceAddsItselfDespiteUnrelatedHeads(t *testing.T) {
	v := newVillage(t, record.MaxParents+3)
	dan := v.join(v.ana, "Dan")
	v.dial(v.ana, v.bo)
	v.pass(5 * time.Minute)
	for _, l := range v.links {
		l.close()
	}
	v.bo.receiveRecords(v.speak(9)...)
	phone := v.returning(dan, "phone")
	v.dial(v.bo, phone)
	v.pass(time.Minute)
	if got := phone.count(member.KindDeviceAdd); got != 1 || !v.bo.coop.Stands(phone.device()) {
		t.Errorf("the phone adds itself %d times: %v", got, phone.events)
	}
}

// TestHoldingTimeComesFromOwnChain checks that a record's holding time comes from the node's own chain and not from
// its author.
func TestHoldingTimeComesFromOwnChain(t *testing.T) {
	v := newVillage(t, 1)
	said := v.bo.writeAny("note", nil)
	v.now = v.now.Add(time.Hour)
	v.cy.writeAny("note", nil)
	v.now = v.now.Add(time.Hour)
	v.cy.receiveRecords(said)
	v.now = v.now.Add(time.Hour)
	if got := v.cy.r.HeldSince(said.ID, v.now); !got.Equal(v.now) {
		t.Errorf("held since %v before any own record, want now, %v", got, v.now)
	}
	since := v.now
	v.cy.writeAny("note", nil)
	v.now = v.now.Add(time.Hour)
	v.cy.writeAny("note", nil)
	if got := v.cy.r.HeldSince(said.ID, v.now); !got.Equal(since) {
		t.Errorf("held since %v, want the first own record over it, %v", got, since)
	}
}
