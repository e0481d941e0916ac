package decide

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
	"coop/node/command"
)

// declare is [SignCount.Records] for an item whose scrutineers declare its result.
func (cmd SignCount) declare(
	a *command.Author, p proposal.Proposal, poll proposal.Poll,
) (all []command.Unsigned, err error) {
	item, _ := a.State.Proposals.Items.Get(p.ID)
	body := record.MarshalFields(proposal.CountBody{Poll: p.ID, Remove: true})
	switch figures := cmd.hasFigures() || cmd.FromApp || cmd.Majority || cmd.CastingVote != ""; {
	case cmd.Confirm != "" && (figures || cmd.Remove):
		return nil, reason.New("room/confirm-alone")
	case cmd.Remove && figures:
		return nil, reason.New("room/remove-alone")
	case cmd.Confirm != "":
		body, err = findWaiting(a, item.Count, cmd.Confirm)
	case !cmd.Remove:
		body, err = cmd.result(a, p, poll, item)
	}
	if err == nil {
		all, err = signPair(a, proposal.KindCount, item.Count, body)
	}
	if err != nil {
		return nil, err
	}
	after := stateAfter(a, all[0])
	for _, doubt := range ResultDoubts(a.View, after, p.ID) { // an honest race can cause the other doubts
		signed, _ := after.Proposals.Items.Get(p.ID)
		wrong := doubt.Code == "doubt/outcome" || doubt.Code == "doubt/attendance" ||
			(doubt.Code == "doubt/notice" && !item.Count.Agreed())
		if bytes.Equal(signed.Count.Body, body) && wrong {
			return nil, reason.New("room/doubtful", doubt)
		}
	}
	return append(all, recordCarried(a, after, p.ID)...), nil
}

// stateAfter returns the state with one more act. If the rules reject that, [command.Author.Permitted] says why.
func stateAfter(a *command.Author, s command.Unsigned) *coop.Acts {
	trial := a.Coop.Trial(a.Device)
	if trial.Apply(trial.NextID(), s.Kind, s.Body) != nil {
		return &a.State.Acts
	}
	return trial.Acts()
}

// result returns the body that declares the figures of cmd. If another scrutineer has declared the same, it is theirs.
func (cmd SignCount) result(
	a *command.Author, p proposal.Proposal, poll proposal.Poll, item proposal.Item,
) ([]byte, error) {
	s, people, reader := a.State.Proposals, a.State.People, newBallotReader(a, poll)
	err := s.CheckCountable(people, p)
	if !item.Count.Agreed() && len(item.Count.Waiting) == 0 {
		err = cmp.Or(checkMeetingBegun(a, poll.Meeting), err, checkAmendmentsRecorded(a, p))
		err = cmp.Or(err, s.CheckScrutineer(people, a.Me.ID, proposal.Proposal{}))
	}
	b := proposal.CountBody{Poll: p.ID, Revision: poll.Revision}
	if err == nil && !cmd.onlyFromApp() {
		b, err = cmd.body(reader)
	}
	if err != nil {
		return nil, err
	}
	how := proposal.Declaring{Early: BeforeNotice(a.View, p), FromApp: cmd.FromApp}
	how.Casting, how.Majority = strings.ToLower(cmd.CastingVote), cmd.Majority
	_, first, err := s.Declare(people, p, b, how)
	if err == nil && how.Casting != "" && !evenlySplit(first.Totals) {
		return nil, reason.New("room/casting-form")
	}
	if err := cmp.Or(err, cmd.breakTies(reader, &b, first.Outcome)); err != nil {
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

func (cmd SignCount) hasFigures() bool {
	return len(cmd.Totals)+len(cmd.BLT)+len(cmd.Papers)+len(cmd.RunOff) > 0 || cmd.None|cmd.Blank|cmd.Spoiled > 0
}

// onlyFromApp reports whether the ballots from the app are the whole first round.
func (cmd SignCount) onlyFromApp() bool {
	cmd.Totals = slices.DeleteFunc(slices.Clone(cmd.Totals), func(t string) bool { return strings.HasSuffix(t, "=0") })
	cmd.RunOff = nil
	return cmd.FromApp && cmd.Voters == 0 && !cmd.hasFigures()
}
