package proposal_test

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/crdt/table"
)

const roomStart = 100 * pollDay

// roomWorld is a co-op of 24 members, whose meetings have a quorum of 6. Member 0 is the chair and the teller, 1 the
// secretary, and 2 to 4 are scrutineers.
type roomWorld struct {
	*world
	meetings meeting.State
	meeting  record.ID
	last     record.ID           // the latest act
	held     map[record.ID]int64 // the day on which the teller got a record; 0 by default
}

func newRoomWorld(t *testing.T, bylaws ...string) *roomWorld {
	w := &roomWorld{world: newWorld(t, 24, 1), held: map[record.ID]int64{}}
	w.people.Rules = 3
	w.setBylaws(append([]string{"meeting-decides=votes-cast", "proxy-max=2"}, bylaws...)...)
	for i := 2; i <= 4; i++ {
		w.must(w.people.SetOffice(who(i), member.Scrutineer, true))
	}
	table.Make(w.meetings.Tables())
	w.call()
	return w
}

// try applies an act of a meeting as the state machine does, and checks its error.
func (w *roomWorld) try(by int, kind string, body any, want string) {
	w.t.Helper()
	r := &record.Record{Header: record.Header{Kind: kind}, ID: w.nextID(), Body: record.MarshalFields(body)}
	author, _ := w.people.Members.Get(who(by))
	s, meetings := w.s.Clone(), w.meetings
	table.Part(meetings.Tables())
	var m meeting.Meeting
	var err error
	if strings.HasPrefix(kind, "room/") {
		err = s.ApplyRoom(w.people, &meetings, author, r)
	} else if m, err = meetings.Apply(w.people, author, r); err == nil {
		signed, _ := m.Latest()
		s.CountAttendance(w.people, &m, w.people.RoomVoters(), signed.Present)
		s.OpenMeeting(m.ID)
		err = s.FollowMeeting(w.people, m, author.ID, r)
	}
	if wants(w.t, err, want); err == nil {
		w.s, w.meetings, w.last = s, meetings, r.ID
	}
}

// both has the members first and first+1 sign the same body.
func (w *roomWorld) both(first int, kind string, body any) {
	w.t.Helper()
	w.try(first, kind, body, "")
	w.try(first+1, kind, body, "")
}

func (w *roomWorld) call() {
	w.try(0, meeting.KindCall, meeting.CallBody{
		Title: "AGM", Doc: coop, Version: []record.ID{coop}, Start: roomStart, Chair: who(0), Secretary: who(1),
	}, "")
	w.meeting = w.last
}

func (w *roomWorld) moveTo(day int64) meeting.MoveBody {
	return meeting.MoveBody{Meeting: w.meeting, Title: "AGM", Version: []record.ID{coop}, Start: day * pollDay}
}

func firstMembers(n int) (ids []record.ID) {
	for i := range n {
		ids = append(ids, who(i))
	}
	return ids
}

func (w *roomWorld) signMinutes(present int) {
	w.both(0, meeting.KindSign,
		meeting.SignBody{Meeting: w.meeting, Doc: coop, Version: []record.ID{coop}, Present: firstMembers(present)})
}

func (w *roomWorld) motion(effects ...proposal.Effect) proposal.Terms {
	return proposal.Terms{OpenBody: body(proposal.RuleFor(effects), effects...), Type: tally.TypeSimple, Meeting: w.meeting}
}

func (w *roomWorld) election(kind tally.Type, seats int, candidates ...int) proposal.Terms {
	t := w.motion(fillRole("cook")...)
	t.Type, t.Seats = kind, seats
	for _, i := range candidates {
		t.Choices = append(t.Choices, proposal.Choice{Person: who(i)})
	}
	return t
}

func (w *roomWorld) roll(present int, proxies ...proposal.WrittenProxy) {
	w.t.Helper()
	w.both(2, proposal.KindRoll, proposal.RollBody{Meeting: w.meeting, Present: firstMembers(present), Proxies: proxies})
}

func (w *roomWorld) count(id record.ID, totals ...uint32) proposal.CountBody {
	a, _ := w.s.Assemblies.Get(w.meeting)
	return proposal.CountBody{Poll: id, Revision: w.s.PollOf(id).Revision, Roll: a.Roll.Record, Totals: totals}
}

func (w *roomWorld) conclude(id record.ID) {
	w.t.Helper()
	w.both(0, proposal.KindConclude, proposal.ConcludeBody{Poll: id, Revision: w.s.PollOf(id).Revision})
}

// closesAs has the teller close an item, and checks how it ends.
func (w *roomWorld) closesAs(id record.ID, status proposal.Status, end proposal.End, winners ...int) {
	w.t.Helper()
	w.is(id, proposal.StatusOpen)
	w.closeRound(id)
	w.ends(id, status, end, winners...)
}

func (w *roomWorld) closesOn(id record.ID, day int64) {
	w.t.Helper()
	at, _ := w.s.ClosingTime(w.people, w.get(id), func(r record.ID) (int64, bool) { return w.held[r] * pollDay, true })
	if at/pollDay != day {
		w.t.Errorf("the teller closes on day %d, want %d", at/pollDay, day)
	}
}

func (w *roomWorld) leads(id record.ID, want ...int) {
	w.t.Helper()
	if got := w.recount(id).First.Winners; !slices.Equal(got, want) {
		w.t.Errorf("got the winners %v, want %v", got, want)
	}
}

func setClause(name string, n int64) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectBylaw, Name: name, Amount: n}
}
