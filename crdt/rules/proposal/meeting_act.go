package proposal

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
)

// roomAct is the context of one act at a meeting. [roomAct.load] sets the fields about the item.
type roomAct struct {
	sitting
	meetings *meeting.State
	by       member.Member
	r        *record.Record
	meeting  meeting.Meeting
	item     Item
	descends ancestry
}

// ApplyRoom applies one act whose kind starts with "room/". The caller must then judge the item if a board decides
// it; any other passes only when tellers close it. After an error the caller must discard the state.
func (s *State) ApplyRoom(people *member.State, meetings *meeting.State, by member.Member, r *record.Record) error {
	return s.ApplyRoomIn(linear, people, meetings, by, r)
}

// ApplyRoomIn is [State.ApplyRoom] in a history that may have concurrent records. The function descends reports
// whether one record has another among its ancestors.
func (s *State) ApplyRoomIn(
	descends func(id, ancestor record.ID) bool,
	people *member.State, meetings *meeting.State, by member.Member, r *record.Record,
) error {
	if !people.InGoodStanding(by) {
		return cmp.Or(people.CheckNotSuspended(by.ID), error(reason.New("vote/no-member", by.ID)))
	}
	a := &roomAct{sitting: sitting{State: s, people: people}, meetings: meetings, by: by, r: r, descends: descends}
	switch r.Kind {
	case KindConclude:
		return runRoomAct(a, a.requestClose)
	case KindFloorAmend:
		return runRoomAct(a, a.amendFromFloor)
	case KindNominate:
		return runRoomAct(a, func(b NominateBody) error { return s.PollOf(b.Poll).rule().nominate(a, b) })
	case KindDrop:
		return runRoomAct(a, a.drop)
	case KindProxyBallot:
		return runRoomAct(a, a.castForGrantor)
	case KindRoll:
		return runRoomAct(a, a.signRoll)
	case KindCount:
		return runRoomAct(a, func(b CountBody) error { return s.PollOf(b.Poll).rule().signCount(a, b) })
	case KindDemand:
		return runRoomAct(a, a.demand)
	case KindOrder:
		return runRoomAct(a, a.order)
	case KindWitness:
		return runRoomAct(a, a.witness)
	}
	return reason.New("act/unknown", r.Kind)
}

func runRoomAct[B any](a *roomAct, act func(B) error) error {
	var b B
	if err := a.people.DecodeBody(a.r, &b); err != nil {
		return err
	}
	err := act(b)
	if err == nil {
		a.followElection(a.people, a.p.ID)
	}
	return err
}

// load finds an item whose voting the tellers have not closed.
func (a *roomAct) load(id record.ID) (err error) {
	if a.p, err = a.find(id); err != nil {
		return err
	}
	item, ok := a.Items.Get(id)
	a.item, a.poll = item, a.PollOf(id)
	a.meeting, _ = a.meetings.Meetings.Get(a.poll.Meeting)
	switch {
	case !ok:
		return reason.New("room/no-item", id)
	case !a.Unclosed(id):
		return reason.New("proposal/decided")
	}
	return nil
}

// loadOnFloor is like load for an item that is still before its meeting.
func (a *roomAct) loadOnFloor(id record.ID) error {
	if err := a.load(id); err != nil {
		return err
	}
	if !isZero(a.item.Demanded) {
		return reason.New("room/demanded")
	}
	_, err := a.meetings.FindOpen(a.meeting.ID)
	return err
}

func (a *roomAct) checkRevision(revision uint32) error {
	if revision != a.poll.Revision {
		return reason.New("room/amended")
	}
	return nil
}
