package coop_test

import (
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// hall is a mill with n members who have a device, and a meeting that Bo chairs with Cy. It has the food template's
// thresholds. Ana and Eli are its scrutineers.
type hall struct {
	*mill
	at record.ID
}

// newHall returns a hall under rules 4, or under the latest rules within [TestLatestRulesKeepTheProcedure].
func newHall(t *testing.T, n int) *hall {
	if strings.HasPrefix(t.Name(), "TestLatestRulesKeepTheProcedure/") {
		return newHallIn(t, n, member.Rules)
	}
	return newHallIn(t, n, member.FairMeetings.Since())
}

func newHallIn(t *testing.T, n int, rules int64) *hall {
	h := &hall{mill: newMill(t, rules)}
	h.bylaw(member.MeetingDecides, 0, member.ByVotesCast)
	h.bylaw(member.MeetingQuorum, 10, "")
	h.appoint(h.ana, member.Scrutineer)
	h.appoint(h.eli, member.Scrutineer)
	h.grow(n)
	h.at = h.do(h.bo, meeting.KindCall, meetingCall(h.bo, h.cy))
	return h
}

func (m *mill) bylaw(name string, n int64, text string) {
	m.decide(proposal.Effect{Kind: proposal.EffectBylaw, Name: name, Amount: n, Text: text})
}

// grow brings the co-op to n members with a device.
func (m *mill) grow(n int) {
	var more []*testDevice
	for i := len(m.all); i < n; i++ {
		more = append(more, m.ana.join(fmt.Sprint("Member ", i)))
	}
	if more != nil {
		m.decide(proposal.Effect{Kind: proposal.EffectMembers, Members: idsOf(more...)})
	}
	m.all = append(m.all, more...)
	m.settle()
}

func idsOf(all ...*testDevice) (ids []record.ID) {
	for _, d := range all {
		ids = append(ids, d.id())
	}
	return record.SortIDs(ids)
}

func budgetFor(d *testDevice, amount int64) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectBudget, Member: d.id(), Unit: "euro", Amount: amount}
}

func fill(role string) proposal.Effect {
	return proposal.NewEffect(proposal.EffectFill, proposal.Fill{Role: role})
}

func (h *hall) motion(effects ...proposal.Effect) record.ID {
	h.t.Helper()
	return h.opens(h.bo, proposal.Terms{Type: tally.TypeSimple, Meeting: h.at}, effects...)
}

func (h *hall) electionTerms(kind tally.Type, seats int, candidates ...*testDevice) proposal.Terms {
	t := proposal.Terms{Type: kind, Meeting: h.at, Seats: seats}
	for _, d := range candidates {
		t.Choices = append(t.Choices, proposal.Choice{Person: d.id()})
	}
	return t
}

// cast has each voter cast the same ballot, and commits them.
func (m *mill) cast(id record.ID, voters []*testDevice, marks ...int) {
	m.t.Helper()
	for _, d := range voters {
		d.signs(d.pollOf(id).BallotRecord(d.pollOf(id).Revision, marks, "because"))
	}
	m.settle()
}

func (h *hall) end(id record.ID, votes ...proposal.NamedVote) {
	h.t.Helper()
	for _, d := range []*testDevice{h.bo, h.cy} {
		h.do(d, proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: d.pollOf(id).Revision, Votes: votes})
	}
}

// count has the scrutineers sign a list of those present, and then b.
func (h *hall) count(present []record.ID, b proposal.CountBody) {
	h.t.Helper()
	if h.ana.c.State().Proposals.RollOf(h.at).Present == nil {
		h.list(present)
	}
	a, _ := h.ana.c.State().Proposals.Assemblies.Get(h.at)
	b.Roll, b.Revision = a.Roll.Record, 1
	if poll := h.ana.pollOf(b.Poll); poll.Declared.Applies {
		b = h.result(b, proposal.Declaring{Early: !poll.Conduct.NoticeRun})
	}
	h.declare(b)
}

func (h *hall) list(present []record.ID) {
	roll := proposal.RollBody{Meeting: h.at, Present: record.SortIDs(slices.Clone(present))}
	h.do(h.ana, proposal.KindRoll, roll)
	h.do(h.eli, proposal.KindRoll, roll)
}

func hands(id record.ID, yes, no uint32) proposal.CountBody {
	return proposal.CountBody{Poll: id, Totals: []uint32{tally.MarkNo: no, tally.MarkYes: yes, tally.MarkAbstain: 0}}
}

func (h *hall) demand(id record.ID, by ...*testDevice) {
	h.t.Helper()
	for _, d := range by {
		h.do(d, proposal.KindDemand, proposal.ItemBody{Poll: id})
	}
}

func (h *hall) witnessing(id record.ID) proposal.WitnessBody {
	item, _ := h.ana.c.State().Proposals.Items.Get(id)
	return proposal.WitnessBody{Poll: id, Count: item.Count.Record}
}

func (h *hall) signMinutes() {
	for _, d := range []*testDevice{h.bo, h.cy} {
		h.do(d, meeting.KindSign, meetingMinutes(h.at, 1, h.bo, h.cy))
	}
}

// tellerAfter has the teller write what is due after some days.
func (m *mill) tellerAfter(days int) {
	m.ana.ack()
	due, _ := m.ana.c.DueWithKey(m.ana.key, time.UnixMilli(m.clock).AddDate(0, 0, days).Add(time.Hour))
	for _, r := range due {
		m.ana.write(r.Kind, r.Body)
	}
	m.settle()
}

// ends checks how a poll has ended.
func (m *mill) ends(id record.ID, status proposal.Status, end proposal.End) {
	m.t.Helper()
	equal(m.t, "status", m.ana.proposal(id).Status, status)
	equal(m.t, "end", m.ana.pollOf(id).End, end)
}

// seatBoard creates a board of the given members, which may decide up to 5,000 euro.
func (m *mill) seatBoard(directors ...record.ID) {
	m.decide(proposal.NewEffect(proposal.EffectBoard, member.Charter{
		Name: "Board", Seats: []member.SeatGroup{{Role: "board", Count: uint32(len(directors))}}, Months: 12,
		Powers: proposal.Powers(), Unit: "euro", Ceiling: 500_000, Total: 500_000,
	}))
	for _, id := range directors {
		m.decide(proposal.Effect{Kind: proposal.EffectOffice, Member: id, Name: "board", On: true})
	}
}

// withTrustees names three trustees, and returns the function that has them do what is due.
func (m *mill) withTrustees() (work func()) {
	trustees, secrets := m.all[1:4], map[*testDevice][]proposal.TrusteeSecret{}
	m.decide(proposal.Effect{Kind: proposal.EffectTrustees, Keys: []record.Key{m.bo.device(), m.cy.device(), m.dee.device()}})
	work = func() {
		for busy, rounds := true, 0; busy && rounds < 40; rounds++ {
			busy = false
			for _, d := range trustees {
				var seed [32]byte
				rand.Read(seed[:])
				turn := d.c.NextAsTrustee(d.device(), secrets[d], seed)
				if secrets[d] = turn.Secrets; turn.Kind != "" {
					d.write(turn.Kind, turn.Body)
					busy = true
				}
			}
			m.settle()
		}
	}
	work()
	return work
}

func (d *testDevice) seals(id, voter record.ID, marks ...int) {
	d.w.t.Helper()
	b, err := d.c.State().Proposals.EncryptBallot(id, voter, marks, rand.Reader)
	equal(d.w.t, "encrypting", errorText(err), "")
	d.signs(proposal.KindSecretBallot, b)
}
