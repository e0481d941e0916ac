package desk

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// ResultDoubts returns what is wrong with the declared result of an item in the given state, which may be a trial's.
func (v *View) ResultDoubts(state *coop.Acts, id record.ID) []*reason.Reason {
	p, _ := state.Proposals.Proposals.Get(id)
	return state.Proposals.Doubts(state.People, p, v.heldByTellers, func(id record.ID) (roll proposal.RollBody) {
		if ref, held := v.Coop.History().Find(id); held && v.Coop.History().At(ref).Kind == proposal.KindRoll {
			roll, _ = decodeFields[proposal.RollBody](v.Load(ref))
		}
		return roll
	})
}

// BeforeNotice reports whether a vote on the item p would now come before the end of its notice. An amendment needs
// none, since its motion had it.
func (v *View) BeforeNotice(p proposal.Proposal) bool {
	s := v.State.Proposals
	noticeEnd, _, _ := v.ItemTimes(p)
	return v.Now.Before(noticeEnd) && !s.PollOf(p.ID).Conduct.NoticeRun && s.AmendedBy(p.ID) == record.ID{}
}

// resultSignTasks asks for the signatures that declared results lack, even after their meeting.
func (v *View) resultSignTasks(list *TaskList) {
	s := v.State.Proposals
	ask := func(p proposal.Proposal) {
		item, _ := s.Items.Get(p.ID)
		for _, signed := range slices.Backward(item.Count.Waiting) {
			poll := s.PollOf(p.ID)
			m, _ := v.State.Meetings.Meetings.Get(poll.Meeting)
			if poll.Declared.Applies && s.AwaitsSignature(v.State.People, m, p, signed, v.Me.ID) {
				what, key := reason.New("task/room-count", p.ID), dismissKey(TaskRoomSign, signed.Record)
				list.addUpTo(maxMeetingTasks, Task{What: what, Proposal: new(p), Dismiss: key})
				return
			}
		}
	}
	for _, p := range v.OpenProposals() {
		ask(*p)
	}
	if v.Me.Holds(member.Scrutineer) {
		for _, p := range s.ShelvedItems() {
			ask(p)
		}
	}
}
