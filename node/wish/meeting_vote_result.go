package wish

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// declare is [SignCount.Statements] for an item whose scrutineers declare its result.
func (w SignCount) declare(a *Author, p proposal.Proposal, poll proposal.Poll) (all []Statement, err error) {
	item, _ := a.State.Proposals.Items.Get(p.ID)
	body := record.MarshalFields(proposal.CountBody{Poll: p.ID, Remove: true})
	switch figures := w.hasFigures() || w.FromApp || w.Majority || w.CastingVote != ""; {
	case w.Confirm != "" && (figures || w.Remove):
		return nil, reason.New("room/confirm-alone")
	case w.Remove && figures:
		return nil, reason.New("room/remove-alone")
	case w.Confirm != "":
		body, err = a.findWaiting(item.Count, w.Confirm)
	case !w.Remove:
		body, err = w.result(a, p, poll, item)
	}
	if err == nil {
		all, err = a.signPair(proposal.KindCount, item.Count, body)
	}
	if err != nil {
		return nil, err
	}
	after := a.stateAfter(all[0])
	for _, doubt := range a.ResultDoubts(after, p.ID) { // an honest race can cause the other doubts
		signed, _ := after.Proposals.Items.Get(p.ID)
		wrong := doubt.Code == "doubt/outcome" || doubt.Code == "doubt/attendance" ||
			(doubt.Code == "doubt/notice" && !item.Count.Agreed())
		if bytes.Equal(signed.Count.Body, body) && wrong {
			return nil, reason.New("room/doubtful", doubt)
		}
	}
	return append(all, a.recordCarried(after, p.ID)...), nil
}

// stateAfter returns the state with one more act. If the rules reject that, [Author.Permitted] says why.
func (a *Author) stateAfter(s Statement) *coop.Acts {
	trial := a.Coop.Trial(a.Device)
	if trial.Apply(trial.NextID(), s.Kind, s.Body) != nil {
		return &a.State.Acts
	}
	return trial.Acts()
}

// result returns the body that declares the figures of w. If another scrutineer has declared the same, it is theirs.
func (w SignCount) result(a *Author, p proposal.Proposal, poll proposal.Poll, item proposal.Item) ([]byte, error) {
	s, people, reader := a.State.Proposals, a.State.People, a.newBallotReader(poll)
	err := s.CheckCountable(people, p)
	if !item.Count.Agreed() && len(item.Count.Waiting) == 0 {
		err = cmp.Or(a.checkMeetingBegun(poll.Meeting), err, a.checkAmendmentsRecorded(p))
		err = cmp.Or(err, s.CheckScrutineer(people, a.Me.ID, proposal.Proposal{}))
	}
	b := proposal.CountBody{Poll: p.ID, Revision: poll.Revision}
	if err == nil && !w.onlyFromApp() {
		b, err = w.body(reader)
	}
	if err != nil {
		return nil, err
	}
	how := proposal.Declaring{Early: a.BeforeNotice(p), FromApp: w.FromApp}
	how.Casting, how.Majority = strings.ToLower(w.CastingVote), w.Majority
	_, first, err := s.Declare(people, p, b, how)
	if err == nil && how.Casting != "" && !evenlySplit(first.Totals) {
		return nil, reason.New("room/casting-form")
	}
	if err := cmp.Or(err, w.breakTies(reader, &b, first.Outcome)); err != nil {
		return nil, err
	}
	if b, _, err = s.Declare(people, p, b, how); err != nil {
		return nil, err
	}
	for _, signed := range item.Count.Waiting {
		_, theirs, _ := poll.ReadResult(p, proposal.SignedBody[proposal.CountBody](signed.Body))
		if signed.By != a.Me.ID && bytes.Equal(substanceOf(theirs), substanceOf(b)) {
			return signed.Body, nil
		}
	}
	return record.MarshalFields(b), nil
}

// evenlySplit reports whether the totals of a yes/no motion are a tie.
func evenlySplit(totals []int64) bool {
	return totals[tally.MarkYes] > 0 && totals[tally.MarkYes] == totals[tally.MarkNo]
}

// substanceOf encodes what two scrutineers must agree on, without what may have changed between their signatures.
func substanceOf(b proposal.CountBody) []byte {
	r := &b.Result
	r.Options = nil
	r.Out = nil
	r.Unheard = nil
	r.Members = 0
	r.Counted = 0
	r.Proxies = nil
	r.Early = false
	return record.MarshalFields(b)
}

func (w SignCount) hasFigures() bool {
	return len(w.Totals)+len(w.BLT)+len(w.Papers)+len(w.RunOff) > 0 || w.None|w.Blank|w.Spoiled > 0
}

// onlyFromApp reports whether the ballots from the app are the whole first round.
func (w SignCount) onlyFromApp() bool {
	w.Totals = slices.DeleteFunc(slices.Clone(w.Totals), func(t string) bool { return strings.HasSuffix(t, "=0") })
	w.RunOff = nil
	return w.FromApp && w.Voters == 0 && !w.hasFigures()
}
