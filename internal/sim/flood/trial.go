package flood

import (
	"fmt"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// Village is one node's copy of a test co-op. It accepts every record without applying quotas, as a node does when a
// second member vouches for a flood. The first four members are the founders, hold all offices and are the tellers
// (validators). The fourth writes the floods.
type Village struct {
	*coop.Coop
	Held []*record.Record
	Pens []*Pen // one per member

	ackDue bool // an acknowledgement is due; a node does not check again until it has written it
}

const (
	tellers           = 4
	liarIndex         = 3
	recordsPerMessage = 256 // records per sync message
)

// NewVillage returns a co-op of 5 to 1,000 members in which the tellers have written the given number of rounds.
func NewVillage(members, rounds int) *Village {
	v := &Village{}
	v.Coop = coop.New(func(ref history.Ref) *record.Record { return v.Held[ref] })
	for i := range tellers {
		v.Pens = append(v.Pens, &Pen{Key: Key("device", i)})
	}
	v.found()
	write := func(kind string, body []byte) { v.Write(0, kind, body) }
	v.Pens = append(v.Pens, Enrol(v.State().People, v.Pens[0].Key, tellers, members, write)...)
	opened := v.Pens[0].Last
	for i := range tellers {
		v.Write(i, proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: opened.ID, Option: proposal.Yes}))
	}
	v.Minute()
	for i := range rounds * tellers {
		v.Write(i%tellers, coop.KindAck, nil)
	}
	return v
}

// Enrol has sponsor admit the people numbered from to to-1, at most 1,000, and propose them for membership. It passes
// the records to write and returns the new people's pens.
func Enrol(s *member.State, sponsor *record.Private, from, to int, write func(kind string, body []byte)) (pens []*Pen) {
	write(member.KindInvite, member.NewInvite(Key("invite").Public(), member.MaxUses, 0, false))
	var ids []record.ID
	for i := from; i < to; i++ {
		terms := member.JoinRequestTerms{Coop: s.Coop, Name: fmt.Sprint("Member ", i), DeviceName: "laptop"}
		request := must(member.NewJoinRequest(terms, Key("invite"), Key("root", i), Key("device", i)))
		write(member.KindAdmit, member.Admit(request, sponsor))
		ids, pens = append(ids, request.Member()), append(pens, &Pen{Key: Key("device", i)})
	}
	b := proposal.OpenBody{Title: "All", Rule: proposal.Governance, ClosesAt: 1}
	for some := range slices.Chunk(record.SortIDs(ids), proposal.MaxMembers) {
		b.Effects = append(b.Effects, proposal.Effect{Kind: proposal.EffectMembers, Members: some})
	}
	write(proposal.KindOpen, must(proposal.Open(s, record.ID{}, b)))
	return pens
}

func (v *Village) found() {
	terms := member.Founding{Name: "Village", Units: []member.Unit{{Code: "hour", Scale: 4}}}
	for i := range tellers {
		terms.Founders = append(terms.Founders, member.Founder{Name: fmt.Sprint("Member ", i),
			Root: Key("root", i).Public(), Device: v.Pens[i].Key.Public(), DeviceName: "laptop"})
	}
	var sigs []member.FounderSig
	for i := range tellers {
		sigs = append(sigs, terms.Sign(Key("root", i), v.Pens[i].Key))
	}
	head := record.Header{Seq: 1, Depth: 1, Kind: member.KindFound, Time: 1_800_000_000_000}
	v.Pens[0].Last = must(record.New(head, must(member.NewFounding(terms, sigs)), v.Pens[0].Key))
	v.Take(v.Pens[0].Last)
}

// Flood returns the records of f as written by the fourth member. It does not add them; see [Village.Take].
func (v *Village) Flood(f Flood, size Size) []*record.Record {
	return f.Write(v.Coop, Key("root", liarIndex), v.Pens[liarIndex].Key, size)
}

// Take adds records in message-sized groups. After each group it makes the queries that a real node makes.
func (v *Village) Take(rs ...*record.Record) {
	for some := range slices.Chunk(rs, recordsPerMessage) {
		for _, r := range some {
			v.Takes(coop.ClaimOf(r))
			v.Held = append(v.Held, r)
			if _, fresh, err := v.Add(r); !fresh {
				panic(fmt.Sprintf("flood: a %s is not admitted: %v", r.Kind, err))
			}
		}
		own := v.Pens[0].Key.Public()
		v.ackDue = v.ackDue || len(v.Uncovered(own)) > 0
		v.Provisional()
		_ = v.StoreBodies(func(map[history.Ref]*record.Record) error { return nil }) // erased bodies are never read
		v.Log().Due(own)
	}
}

// Write adds and returns a record by member number who that descends from all records held.
func (v *Village) Write(who int, kind string, body []byte) *record.Record {
	var heads []*record.Record
	for _, ref := range v.History().Heads() {
		heads = append(heads, v.Held[ref])
	}
	for ; len(heads) > record.MaxParents; heads = heads[record.MaxParents:] {
		v.Take(v.Pens[who].Write(coop.KindAck, nil, heads[:record.MaxParents]...))
	}
	v.ackDue = false
	v.Take(v.Pens[who].Write(kind, body, heads...))
	return v.Pens[who].Last
}

// Next adds one honest payment and reads the state. The payer has received nothing since last writing, so the payment
// sorts before all pending operations.
func (v *Village) Next() {
	pay := ledger.TransferBody{To: v.Held[0].ID, Unit: "hour", Amount: 1}
	v.Take(v.Pens[1].Write(ledger.KindTransfer, record.Marshal(pay)))
	v.State()
	v.Troubles()
}

// Minute has the honest tellers write acknowledgements until every pending operation is committed.
func (v *Village) Minute() {
	for i := 0; v.Provisional() > 0; i++ {
		if i == 1000 {
			panic("flood: the minutes stand still")
		}
		v.Write(i%liarIndex, coop.KindAck, nil)
	}
}
