package api

import (
	"slices"

	"coop/crdt/books"
	"coop/crdt/meeting"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// addWarnings says what is doubtful or unfinished about a command that succeeded.
func (v *View) addWarnings(out *Made) {
	if p, ok := v.State.Proposals.Proposals.Get(out.ID); ok {
		if excess := describeExcess(v, p); excess != nil {
			out.Warnings = append(out.Warnings, excess)
		}
		if slow := v.SlowVoters(p, v.State.Proposals.PollOf(p.ID)); slow != nil {
			out.Warnings = append(out.Warnings, v.localize(slow))
		}
		for _, e := range p.Effects {
			if upgrade := describeUpgrade(v, e); upgrade != nil {
				out.Warnings = append(out.Warnings, upgrade.Warnings...)
			}
		}
	}
	v.warnOfWages(out)
	if late := v.PostedLate(out.ID); late != nil {
		out.Warnings = append(out.Warnings, v.localize(late))
	}
	out.Warnings = append(out.Warnings, v.workWarnings(out.IDs)...)
	for _, what := range v.lossesOf(out.ID) {
		out.Warnings = append(out.Warnings, v.localize(what))
	}
	if period, waits := v.periodAwaitingWitness(out.ID); waits {
		out.NeedsWitness = true
		out.Warnings = append(out.Warnings, v.localize(reason.New("period/needs-witness", uint32(period))))
	}
}

// periodAwaitingWitness returns the period that a record ends, and whether it stays open for lack of a witness.
func (v *View) periodAwaitingWitness(act record.ID) (books.PeriodNumber, bool) {
	ref, held := v.Coop.History().Find(act)
	if !held || v.Coop.History().At(ref).Kind != books.KindEnd {
		return 0, false
	}
	var end books.EndBody
	if record.UnmarshalFields(v.Load(ref).Body, &end, member.Rules) != nil {
		return 0, false
	}
	open, ok := v.State.Books.Open(v.State.People)
	return end.Period, ok && open.Number == end.Period && v.State.BooksEnv().NeedsWitness(open)
}

// lossesOf names the items that a signature under minutes lets lapse, and the withdrawn candidates on a ballot.
func (v *View) lossesOf(act record.ID) (all []*reason.Reason) {
	s := v.State.Proposals
	ref, held := v.Coop.History().Find(act)
	if !held {
		return nil
	}
	switch v.Coop.History().At(ref).Kind {
	case meeting.KindSign:
		for _, id := range s.PollsOfMeeting(proposal.SignedBody[meeting.SignBody](v.Load(ref).Body).Meeting) {
			if p, _ := s.Proposals.Get(id); s.Lapses(v.State.People, p) {
				all = append(all, reason.New("meeting/would-lapse", id))
			} else if p.Decided == act && s.PollOf(id).End == proposal.EndLapsed {
				all = append(all, reason.New("meeting/has-lapsed", id))
			}
		}
	case proposal.KindBallot:
		b := proposal.SignedBody[proposal.BallotBody](v.Load(ref).Body)
		poll := s.PollOf(b.Poll)
		for _, option := range poll.Retired() {
			if slices.Contains(b.Marks, uint16(option)) {
				all = append(all, reason.New("vote/stood-down", []record.ID{poll.Choices[option].Person}))
			}
		}
	}
	return all
}
