package coop

import (
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// roomRules is the [subject] for votes at meetings.
type roomRules struct{ noRules }

func (roomRules) kinds() map[string]kind {
	apply := (*step).applyRoom
	return map[string]kind{
		meeting.KindMove:         {act: (*step).applyMeeting, body: meeting.MoveBody{}, weight: countWeight},
		proposal.KindConclude:    {act: apply, body: proposal.ConclusionBody{}, weight: countWeight},
		proposal.KindFloorAmend:  {act: apply, body: proposal.FloorAmendBody{}, weight: countWeight},
		proposal.KindNominate:    {act: apply, body: proposal.NominateBody{}},
		proposal.KindDrop:        {act: apply, body: proposal.ItemBody{}, weight: countWeight},
		proposal.KindProxyBallot: {act: apply, body: proposal.ProxyBallotBody{}},
		proposal.KindRoll:        {act: apply, body: proposal.RollBody{}, weight: countWeight},
		proposal.KindCount:       {act: apply, body: proposal.CountBody{}, weight: countWeight},
		proposal.KindDemand:      {act: apply, body: proposal.ItemBody{}},

		proposal.KindOrder: {act: apply, body: proposal.OrderBody{}, since: member.DeclaredResults.Since()},
	}
}

func (roomRules) superseded() []string { return []string{"room/demanded", "room/signed"} }

func (roomRules) adopt(s *step, from int64) {
	if !member.MeetingVotes.In(from) {
		s.Proposals.AdoptMeetings(&s.Meetings)
	}
}

func (s *step) applyRoom(by member.Member, r *record.Record) error {
	err := s.Proposals.ApplyRoomIn(s.signedAfter, s.People, &s.Meetings, by, r)
	if err == nil && r.Kind == proposal.KindConclude {
		s.judgeBoardItems(proposal.SignedBody[proposal.ConclusionBody](r.Body).Poll)
	} else if err == nil && r.Kind == proposal.KindWitness {
		s.judgeBoardItems(proposal.SignedBody[proposal.WitnessBody](r.Body).Poll)
	}
	return err
}

// signedAfter reports whether a record descends from another. An act on trial descends from all.
func (s *step) signedAfter(id, ancestor record.ID) bool {
	ref, signed := s.h.Find(id)
	earlier, held := s.h.Find(ancestor)
	return !signed || (held && s.h.InPast(earlier, ref))
}

// judgeBoardItems judges those of the polls that a board decides at a meeting, since they need no teller.
func (s *step) judgeBoardItems(polls ...record.ID) {
	for _, id := range polls {
		if p, _ := s.Proposals.Proposals.Get(id); s.Proposals.PollOf(id).BoardItem(p) {
			s.judge(id)
		}
	}
}
