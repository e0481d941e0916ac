package proposal_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

func amendBody(id record.ID, revision uint32) proposal.AmendBody {
	doc := record.ID{0xd0, byte(revision)}
	return proposal.AmendBody{
		Poll: id, Revision: revision, Amendment: record.ID{0xa0, byte(revision)}, Doc: doc, Version: []record.ID{doc},
		ClosesAt: closesAt,
	}
}

func (w *world) amend(by int, id record.ID, revision uint32) error {
	return w.fields(by, proposal.KindAmend, amendBody(id, revision))
}

func TestAmendingKeepsOnlyOpposition(t *testing.T) {
	w := newPollWorld(t, 5, 1)
	id := w.poll(pollTerms(tally.TypeConsent))
	w.ballots(id, "1 1 0 2")
	w.must(w.amend(0, id, 1))
	w.must(w.tryMark(4, id, 1, 1)) // cast on the old text, in a partition
	if r := w.recount(id).First; r.Cast != 1 || r.Blocks != 1 || w.get(id).Doc != amendBody(id, 1).Doc {
		t.Errorf("after the amendment: %+v", r.Outcome)
	}
	for i := range 5 {
		if !w.s.Asked(w.get(id), who(i)) {
			t.Errorf("member %d is not asked again", i)
		}
	}
	w.ballots(id, "1 1 - 1")
	wants(t, w.tryMark(1, id, 1, 0), "vote/superseded")
	if got := w.closingTime(id, closesAt-pollDay); got != closesAt+2*pollDay || w.s.Asked(w.get(id), who(1)) {
		t.Errorf("it closes %d ms after the deadline", got-closesAt)
	}
	w.must(w.tryClose(0, id, 1)) // written before the teller saw the amendment
	w.is(id, stillOpen)

	objected := w.clone(t)
	objected.closeRound(id)
	objected.is(id, hasFailed)

	w.mark(2, id, 1)
	w.closeRound(id)
	w.is(id, hasPassed)
}

func TestSimpleProposalCanBeAmended(t *testing.T) {
	w := newPollWorld(t, 5, 1)
	id := w.open(0, proposal.Governance)
	w.votes(id, "yyn")
	w.must(w.amend(0, id, 1))
	w.must(w.vote(3, id, proposal.Yes)) // a vote/cast record is on revision 1
	if got := w.get(id).Count; got != (proposal.Count{No: 1}) {
		t.Errorf("count: %+v", got)
	}
	w.must(w.close(0, id)) // and a vote/close record is for round 1
	w.ballots(id, "1 1")
	w.is(id, stillOpen)
	w.mark(3, id, tally.MarkYes)
	w.is(id, hasPassed)
}

func TestInvalidAmendmentIsRefused(t *testing.T) {
	w := newPollWorld(t, 5, 3)
	id, ranked := w.poll(pollTerms(tally.TypeConsent)), w.poll(pollTerms(tally.TypeRank, "A", "B"))
	wants(t, w.amend(1, id, 1), "amend/of-another")
	wants(t, w.amend(0, id, 2), "amend/revision")
	wants(t, w.amend(0, ranked, 1), "amend/not-motion")
	sooner := amendBody(id, 1)
	sooner.ClosesAt--
	wants(t, w.fields(0, proposal.KindAmend, sooner), "amend/earlier")

	closing := w.clone(t)
	closing.closeRound(id, 1)
	wants(t, closing.amend(0, id, 1), "amend/closing")

	refusal := proposal.RefuseBody{Poll: id, Amendment: stranger, Note: "Too costly"}
	wants(t, w.fields(1, proposal.KindRefuse, refusal), "amend/of-another")
	wants(t, w.fields(0, proposal.KindRefuse, refusal), "")
	wants(t, w.fields(0, proposal.KindRefuse, refusal), "amend/answered")

	for revision := range uint32(20) {
		w.must(w.amend(0, id, revision+1))
	}
	wants(t, w.amend(0, id, 21), "amend/too-many")
}

func TestThreeVotersAmendForAnAuthorWhoLeft(t *testing.T) {
	w := newPollWorld(t, 6, 2)
	id, err := w.tryPoll(5, pollTerms(tally.TypeConsensus))
	w.must(err)
	w.mark(5, id, 1)
	w.leave(5)
	other := amendBody(id, 1)
	other.ClosesAt++
	w.must(w.fields(3, proposal.KindAmend, other))
	for _, by := range []int{0, 1, 1} {
		w.must(w.amend(by, id, 1))
	}
	wants(t, w.amend(6, id, 1), "vote/not-asked")
	if got := w.s.PollOf(id).Revision; got != 1 {
		t.Fatalf("two voters reached revision %d", got)
	}
	w.must(w.amend(3, id, 1))
	if got := w.recount(id).First; w.s.PollOf(id).Revision != 2 || got.Outstanding != 5 {
		t.Errorf("after three voters: %+v", got.Outcome)
	}
}
