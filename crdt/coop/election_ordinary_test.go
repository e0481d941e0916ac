package coop_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
)

// newMixedHall is a hall of any size from two devices, and returns its members with those who have no device last.
// The first two are its officers and its scrutineers.
func newMixedHall(t *testing.T, devices, deviceless int) (*hall, []record.ID) {
	w, founders := found(t, "Ana")
	h := &hall{mill: &mill{world: w, ana: founders[0], all: founders[:1:1]}}
	h.adopt(member.Rules)
	h.bylaw(member.MeetingDecides, 0, member.ByVotesCast)
	h.bylaw(member.MeetingQuorum, 10, "")
	h.grow(devices)
	h.bo, h.cy, h.eli = h.all[1], h.ana, h.all[1]
	h.appoint(h.ana, member.Scrutineer)
	h.appoint(h.eli, member.Scrutineer)
	var people []record.ID
	for _, d := range h.all {
		people = append(people, d.id())
	}
	b := member.DevicelessBody{Helpers: []member.HelperTerms{{Role: "carer", May: member.ScopeShifts}}}
	for i := range deviceless {
		b.Names = append(b.Names, fmt.Sprintf("Neighbour %02d", i))
		people = append(people, member.DevicelessID(h.id, b.Names[i]))
	}
	if deviceless > 0 {
		h.decide(proposal.NewEffect(proposal.EffectDeviceless, b))
	}
	h.at = h.do(h.bo, meeting.KindCall, meetingCall(h.bo, h.cy))
	return h, people
}

func TestNomineeFromTheFloorCanWinAfterEarlyBallots(t *testing.T) {
	tier.Long(t)
	for _, size := range [][2]int{{2, 0}, {3, 0}, {2, 2}, {3, 2}, {5, 0}, {20, 20}} {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			h, people := newMixedHall(t, size[0], size[1])
			n, candidates := len(people), people[len(people)-2:]
			for _, where := range []string{"app", "room"} {
				if where == "room" && n < 4 { // it takes two scrutineers who do not stand
					continue
				}
				for _, kind := range []tally.Type{tally.TypeApprove, tally.TypeElect} {
					for seats := 1; seats <= 2; seats++ {
						terms := h.electionTerms(kind, seats)
						terms.Choices = []proposal.Choice{{Person: candidates[0]}}
						id := h.opens(h.bo, terms, fill("cook"))
						h.cast(id, h.all[:(len(h.all)+4)/5], 0)
						h.do(h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: candidates[1]})
						want := []int{0, 1}[2-seats:]
						if b := (proposal.CountBody{Poll: id, OnPaper: true}); where == "app" {
							h.cast(id, h.all[len(h.all)/5:], want...)
							h.end(id)
						} else {
							if kind == tally.TypeElect {
								b.Ranked = []proposal.RankedPaper{{Marks: []uint16{1, 0}, Copies: uint32(n)}}
							} else {
								b.Totals, b.Voters = []uint32{uint32(n - 1), uint32(n)}, uint32(n)
							}
							h.count(slices.Clone(people), b)
						}
						h.closePoll(id)
						got := slices.Sorted(slices.Values(h.ana.pollOf(id).Winners))
						equalSlices(t, fmt.Sprintf("winners (%s, %s, %d seats)", where, kind, seats), got, want)
						noneFailed(t, h.ana.proposal(id))
					}
				}
			}
		})
	}
}
