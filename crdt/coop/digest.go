package coop

import (
	"crypto/sha256"
	"io"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// Digest returns a hash of the whole state (docs/protocol/digest.md 15). It is equal on nodes
// that hold the same records and bodies.
func (s *State) Digest() [32]byte {
	if s.Committed.People.Has(member.PlainRejections) {
		s = s.withoutReasons()
	}
	h := sha256.New()
	h.Write([]byte(record.DomainState))
	s.Committed.writeTo(h)
	s.Acts.writeTo(h)
	s.Contents.writeTo(h)
	h.Write(record.Marshal(s.Pending))
	h.Write(record.Marshal(s.Epochs))
	h.Write(s.Last[:])
	h.Write(record.Marshal(s.ForcedChanges))
	h.Write(s.Frontier[:])
	return [32]byte(h.Sum(nil))
}

// write calls t.WriteTo for a writer that cannot fail, such as a hash.
func write(w io.Writer, t io.WriterTo) {
	if _, err := t.WriteTo(w); err != nil {
		panic("coop: " + err.Error())
	}
}

// withoutReasons returns a copy of s that says what was rejected, but not why. A later program can then give a better
// reason, or make its checks in another order, without changing the digest.
func (s State) withoutReasons() *State {
	s.Committed = s.Committed.withoutReasons()
	s.Acts = *s.Acts.withoutReasons()
	s.Contents.Problems = plainProblems(s.Contents.Problems)
	s.ForcedChanges = slices.Clone(s.ForcedChanges)
	for i, r := range s.ForcedChanges {
		s.ForcedChanges[i].Reason = plainReason(r.Reason)
	}
	return &s
}

func (a *Acts) withoutReasons() *Acts {
	plain := a.clone()
	plain.Problems = plainProblems(a.Problems)
	plain.tallies = table.New[troubleKey, tally]() // they sort rejections by their reasons
	for id, p := range table.Scan(a.Proposals.Proposals) {
		if slices.ContainsFunc(p.Failed, func(why reason.Reason) bool { return !why.Zero() }) {
			p.Failed = slices.Clone(p.Failed)
			for i, why := range p.Failed {
				p.Failed[i] = plainReason(why)
			}
			plain.Proposals.Proposals.Put(id, p)
		}
	}
	return plain
}

func plainProblems(all table.Table[record.ID, Problem]) table.Table[record.ID, Problem] {
	plain := table.New[record.ID, Problem]()
	for id, p := range table.Scan(all) {
		p.Reason = plainReason(p.Reason)
		plain.Put(id, p)
	}
	return plain
}

// plainReason returns one and the same reason for all but the zero one.
func plainReason(why reason.Reason) reason.Reason {
	if why.Zero() {
		return why
	}
	return reason.Reason{Code: reason.CodeProtocol}
}
