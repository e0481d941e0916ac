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
func (d *Desk) ResultDoubts(state *coop.Acts, id record.ID) []*reason.Reason {
	p, _ := state.Proposals.Proposals.Get(id)
	return state.Proposals.Doubts(state.People, p, d.heldByTellers, func(id record.ID) (roll proposal.RollBody) {
		if ref, held := d.Coop.History().Find(id); held && d.Coop.History().At(ref).Kind == proposal.KindRoll {
			roll, _ = decodeFields[proposal.RollBody](d.Load(ref))
		}
		return roll
	})
}

// BeforeNotice reports whether a vote on the item p would now come before the end of its notice. An amendment needs
// none, since its motion had it.
func (d *Desk) BeforeNotice(p proposal.Proposal) bool {
	s := d.State.Proposals
	noticeEnd, _, _ := d.ItemTimes(p)
	return d.Now.Before(noticeEnd) && !s.PollOf(p.ID).Conduct.NoticeRun && s.AmendedBy(p.ID) == record.ID{}
}

// resultSignTasks asks for the signatures that declared results lack, even after their meeting.
func (d *Desk) resultSignTasks(list *TaskList) {
	s := d.State.Proposals
	ask := func(p proposal.Proposal) {
		item, _ := s.Items.Get(p.ID)
		for _, signed := range slices.Backward(item.Count.Waiting) {
			poll := s.PollOf(p.ID)
			m, _ := d.State.Meetings.Meetings.Get(poll.Meeting)
			if poll.Declared.Applies && s.AwaitsSignature(d.State.People, m, p, signed, d.Me.ID) {
				what, key := reason.New("task/room-count", p.ID), dismissKey(TaskRoomSign, signed.Record)
				list.addUpTo(maxMeetingTasks, Task{What: what, Proposal: new(p), Dismiss: key})
				return
			}
		}
	}
	for _, p := range d.Open() {
		ask(*p)
	}
	if d.Me.Holds(member.Scrutineer) {
		for _, p := range s.ShelvedItems() {
			ask(p)
		}
	}
}
