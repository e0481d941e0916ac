package coop

import (
	"slices"

	"coop/crdt/consensus"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
)

// This file judges forced changes under the rules before [member.LastingReplacements] (docs/protocol/log.md 9.10).

// checkSignaturesAtEnd checks a forced change's signatures and tellers.
//
// Enough members must have signed both at the branch point and at the end of the
// branch. The second condition stops those who once made up the whole co-op from
// taking it over. The end is the last point committed without knowledge of the
// forced change. Otherwise the old tellers could void it by carrying on until the
// co-op has grown.
//
// Loading old states is expensive, so it happens only after enough signatures have
// been verified.
func (c *Coop) checkSignaturesAtEnd(l *branch, r *forcedChange, after, end history.Ref) error {
	few := func(code string, n, voters int) error {
		if need := member.ForcedChangeNeeds(voters); n < need {
			return reason.New(code, n, need)
		}
		return nil
	}
	good := 0
	for _, s := range r.Sigs {
		if l.committed.People.Had(s.Member, s.Key) && c.verifyConsent(r, s) {
			good++
		}
	}
	if err := few("reseat/few-signed", good, l.votersAt(end)); err != nil {
		return err
	}
	r.judgedAt = append(r.judgedAt, end)
	now := c.stateAt(l, end).People
	for _, s := range r.Sigs {
		if now.Consents(s.Member, s.Key) && c.verifyConsent(r, s) {
			r.signers = append(r.signers, s.Member)
		}
	}
	if err := few("reseat/few-signed", len(r.signers), len(now.Voters())); err != nil {
		return err
	}
	r.judgedAt = append(r.judgedAt, after)
	then := c.stateAt(l, after).People
	n := 0
	for _, who := range r.signers {
		if slices.Contains(then.Voters(), who) {
			n++
		}
	}
	if err := few("reseat/few-signed-then", n, len(then.Voters())); err != nil {
		return err
	}
	return then.CheckTellers(r.Tellers)
}

// chooseByID returns the valid forced change with the smallest ID, ignoring late copies of an adopted one, or nil.
func (c *Coop) chooseByID(counting []*forcedChange) (chosen *forcedChange) {
	for i, r := range slices.Backward(counting) {
		r.copied = slices.ContainsFunc(counting[i+1:], func(o *forcedChange) bool { return o.began && o.same(r) })
		if !r.copied {
			r.began, chosen = c.isAdopted(r, counting[:i]), r
		}
	}
	return chosen
}

func (r *forcedChange) same(o *forcedChange) bool {
	return r.After == o.After && slices.Equal(r.Tellers, o.Tellers)
}

// isAdopted reports whether a quorum of r's tellers saw r before any forced change in
// smaller with the same terms. Anyone can republish its signatures until the
// record gets a smaller ID, and that must not revert what those tellers committed.
func (c *Coop) isAdopted(r *forcedChange, smaller []*forcedChange) bool {
	sawFirst := func(tip history.Ref) bool {
		first := c.h.FirstWith(r.ref, tip)
		return first != history.None &&
			!slices.ContainsFunc(smaller, func(o *forcedChange) bool { return o.same(r) && c.h.InPast(o.ref, first) })
	}
	n := 0
	for _, teller := range r.Tellers {
		if slices.ContainsFunc(c.h.TipsOf(teller), sawFirst) {
			n++
		}
	}
	return n >= consensus.Quorum(len(r.Tellers))
}
