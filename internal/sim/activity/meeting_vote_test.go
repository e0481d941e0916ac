package activity_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
	"coop/internal/sim/activity"
)

// meetingStory leads to a vote in the room, and to a demand that sets it aside.
var meetingStory = []string{
	meeting.KindCall, meeting.KindMove, proposal.KindPoll, proposal.KindPoll, proposal.KindPoll, proposal.KindProxy,
	proposal.KindProxyBallot, proposal.KindNominate, proposal.KindFloorAmend, proposal.KindRoll, proposal.KindRoll,
	proposal.KindCount, proposal.KindCount, proposal.KindDemand, proposal.KindDemand, proposal.KindConclude,
	proposal.KindConclude, proposal.KindDrop,
}

// TestDishonestMeetingsStayWithinPowers has chairs and scrutineers sign anything, often behind the others. It goes on
// until votes in the room have both taken effect and been stopped, and items beyond a meeting's powers have been
// concluded.
func TestDishonestMeetingsStayWithinPowers(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	var applied, stopped, beyond int
	for seed := uint64(3); min(applied, stopped, beyond) < 3; seed++ {
		if seed > 20 {
			t.Fatalf("only %d applied, %d stopped and %d beyond the meeting", applied, stopped, beyond)
		}
		w := newWorld(seed, member.Rules)
		w.attempt(meeting.KindCall, true)
		for range 12 {
			w.holdMeeting()
		}
		must(w.checkAnotherOrder())
		s := w.State().Proposals
		for id, item := range s.Items.All() {
			switch p, _ := s.Proposals.Get(id); {
			case item.Demanded != record.ID{}:
				stopped++
			case item.Count.Agreed() && p.Status == proposal.StatusPassed:
				applied++
			case item.Concluded() && !s.PollOf(id).Procedure.Bar.Set():
				beyond++
			}
		}
	}
}

func (w *world) holdMeeting() {
	w.recent = append(w.recent[:0], w.State())
	for _, kind := range meetingStory[1:] {
		if kind == proposal.KindDemand && w.chance(3) {
			continue
		}
		if w.attempt(kind, true); w.chance(2) {
			w.force(kind)
		}
		must(activity.CheckState(&w.State().Acts))
	}
	w.commit()
	w.passTime()
	must(activity.CheckState(&w.State().Acts))
}
