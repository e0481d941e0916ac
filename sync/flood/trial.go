package flood

import (
	"fmt"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/record"
)

// Village is a co-op as one node holds it, which takes all that it is given: as where a second member vouches for a
// flood. Its first four people founded it, hold all offices and are its tellers. The fourth lies.
type Village struct {
	*coop.Coop
	Held []*record.Record
	Pens []*Pen // of each person

	owes bool // a cover: a node does not look again until it writes that
}

const (
	tellers = 4
	lying   = 3
	message = 256 // records that come together
)

// NewVillage returns one of 5 to 1,000 members, whose tellers wrote so many rounds.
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

// Enrol lets a sponsor admit the people with the numbers from and up to before to, at most 1,000, and propose that they
// become members. It returns their pens.
func Enrol(s *member.State, sponsor *record.Private, from, to int, write func(kind string, body []byte)) (pens []*Pen) {
	write(member.KindInvite, member.NewInvite(Key("invite").Public(), member.MaxUses, 0, false))
	var ids []record.ID
	for i := from; i < to; i++ {
		terms := member.CardTerms{Coop: s.Coop, Name: fmt.Sprint("Member ", i), DeviceName: "laptop"}
		card := must(member.NewCard(terms, Key("invite"), Key("root", i), Key("device", i)))
		write(member.KindAdmit, member.Admit(card, sponsor))
		ids, pens = append(ids, card.Member()), append(pens, &Pen{Key: Key("device", i)})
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

// Flood returns what the liar writes.
func (v *Village) Flood(f Flood, size Size) []*record.Record {
	return f.Write(v.Coop, Key("root", lying), v.Pens[lying].Key, size)
}

// Take adds records. After each message it asks what a node asks.
func (v *Village) Take(rs ...*record.Record) {
	for some := range slices.Chunk(rs, message) {
		for _, r := range some {
			v.Takes(coop.ClaimOf(r))
			v.Held = append(v.Held, r)
			if _, fresh, err := v.Add(r); !fresh {
				panic(fmt.Sprintf("flood: a %s is not admitted: %v", r.Kind, err))
			}
		}
		own := v.Pens[0].Key.Public()
		v.owes = v.owes || len(v.Uncovered(own)) > 0
		v.Provisional()
		_ = v.StoreBodies(func(map[history.Ref]*record.Record) error { return nil }) // nobody reads what is erased
		v.Minutes().Due(own)
	}
}

// Write lets somebody write on top of all that is held.
func (v *Village) Write(who int, kind string, body []byte) *record.Record {
	var heads []*record.Record
	for _, ref := range v.History().Heads() {
		heads = append(heads, v.Held[ref])
	}
	for ; len(heads) > record.MaxParents; heads = heads[record.MaxParents:] {
		v.Take(v.Pens[who].Write(coop.KindAck, nil, heads[:record.MaxParents]...))
	}
	v.owes = false
	v.Take(v.Pens[who].Write(kind, body, heads...))
	return v.Pens[who].Last
}

// Next takes the next honest act, and looks at the co-op. Its author has heard nothing since they last wrote: so it
// sorts before all that waits for the minutes.
func (v *Village) Next() {
	pay := ledger.TransferBody{To: v.Held[0].ID, Unit: "hour", Amount: 1}
	v.Take(v.Pens[1].Write(ledger.KindTransfer, record.Marshal(pay)))
	v.State()
	v.Troubles()
}

// Minute lets the honest tellers write until no act waits.
func (v *Village) Minute() {
	for i := 0; v.Provisional() > 0; i++ {
		if i == 1000 {
			panic("flood: the minutes stand still")
		}
		v.Write(i%lying, coop.KindAck, nil)
	}
}
