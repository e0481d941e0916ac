package coop_test

import (
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
)

// A disturbance is an act by someone who has not seen the hall's records, or pretends so.
type disturbance struct {
	name string
	*record.Record
}

// disturbances returns what the author Dee, the officers, candidates, absentees and the teller can do to an item.
func (h *hall) disturbances(id record.ID) (all []disturbance) {
	add := func(name string, by *testDevice, kind string, body any) {
		all = append(all, disturbance{name, by.sign(by.c.Bind(kind, encodeBody(body)))})
	}
	absent, grantor, poll, doc := h.all[10], h.all[11], h.ana.pollOf(id), record.ID{7}
	add("withdraw", h.dee, proposal.KindWithdrawPoll, proposal.WithdrawBody{Poll: id})
	add("postpone", h.cy, proposal.KindDrop, proposal.ItemBody{Poll: id})
	add("cancel", h.bo, meeting.KindCancel, meeting.CancelBody{Meeting: h.at})
	add("move", h.bo, meeting.KindMove,
		meeting.MoveBody{Meeting: h.at, Title: "Later", Version: []record.ID{agendaID}, Start: h.clock + 1e10})
	add("appoint", h.bo, meeting.KindAppoint, meeting.AppointBody{Meeting: h.at, Chair: h.dee.id(), Secretary: absent.id()})
	for _, d := range []*testDevice{h.bo, h.cy} {
		add("conclude", d, proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 1})
		add("sign minutes", d, meeting.KindSign, meetingMinutes(h.at, 1, h.bo, h.cy))
	}
	add("vote", absent, proposal.KindBallot, proposal.BallotBody{Poll: id, Revision: 1, Marks: []uint16{0}})
	add("demand", absent, proposal.KindDemand, proposal.ItemBody{Poll: id})
	add("end a proxy", grantor, proposal.KindProxy, proposal.ProxyBody{})
	add("the author leaves", h.dee, member.KindLeave, []byte(nil))
	add("a voter leaves", h.all[6], member.KindLeave, []byte(nil))
	add("state the notice", h.ana, proposal.KindNotice, proposal.NoticeBody{Notice: h.at, Polls: []record.ID{id}})
	add("remove alone", h.eli, proposal.KindCount, proposal.CountBody{Poll: id, Remove: true})
	if poll.Simple() {
		add("amend", h.dee, proposal.KindAmend,
			proposal.AmendBody{Poll: id, Revision: 1, Amendment: doc, Doc: doc, Version: []record.ID{doc}, ClosesAt: h.clock})
		add("amend from the floor", h.cy, proposal.KindFloorAmend,
			proposal.FloorAmendBody{Poll: id, Revision: 1, Title: "Less", Amounts: []int64{1}})
		return all
	}
	add("stand", absent, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: absent.id()})
	add("nominate a scrutineer", h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: h.eli.id()})
	add("a loser declines", h.dee, proposal.KindNominate, standDown(id, h.dee.id()))
	add("withdraw a loser", h.dee, proposal.KindNominate, standDown(id, h.bo.id()))
	add("withdraw the winner", h.bo, proposal.KindNominate, standDown(id, h.cy.id()))
	return all
}

// TestDeclaredResultStandsInEveryOrder commits a hall's records with any two other acts in every order. In the hall, the
// chair amends the motion or nominates the winner, and the scrutineers sign the list and the result.
func TestDeclaredResultStandsInEveryOrder(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for _, kind := range []tally.Type{tally.TypeSimple, tally.TypeApprove, tally.TypeElect} {
		h, people := newLargeHall(t)
		h.bylaw(member.ProxyMax, 1, "")
		h.do(h.all[11], proposal.KindProxy, proposal.ProxyBody{Holder: h.cy.id()})
		terms, effect := h.electionTerms(kind, 1, h.dee, h.bo), fill("cook")
		if kind == tally.TypeSimple {
			terms, effect = proposal.Terms{Type: kind, Meeting: h.at}, budgetFor(h.all[5], 900)
		}
		id := h.opens(h.dee, terms, effect)
		start, others := &h.ana.c.State().Acts, h.disturbances(id)
		records := h.holdVote(id, slices.Concat(people[:10], people[12:21]))
		orders := h.everyOrder(start, records, others, func(a *coop.Acts, story string) {
			if !h.takesEffect(a, id) {
				t.Fatalf("%s: the result is lost after: %s", kind, story)
			}
		})
		if orders < 2000 {
			t.Errorf("%s: only %d orders", kind, orders)
		}
		t.Logf("%s: %d orders", kind, orders)
	}
}

// everyOrder checks the state after the records, with up to two other acts in any places. It counts those orders.
func (h *hall) everyOrder(
	start *coop.Acts, records []*record.Record, others []disturbance, check func(a *coop.Acts, story string),
) (orders int) {
	var explore func(a *coop.Acts, next int, used []int, story string)
	explore = func(a *coop.Acts, next int, used []int, story string) {
		if next < len(records) {
			after, _ := h.ana.c.ApplyTo(a, records[next]) // the result must not need the other records
			explore(after, next+1, used, story+records[next].Kind+"; ")
		} else {
			orders++
			check(a, story)
		}
		for i, d := range others {
			if len(used) == 2 || slices.Contains(used, i) {
				continue
			}
			if after, err := h.ana.c.ApplyTo(a, d.Record); err == nil { // a rejected act changes nothing
				explore(after, next, append(slices.Clip(used), i), story+d.name+"; ")
			}
		}
	}
	explore(start, 0, nil, "")
	return orders
}

// holdVote returns the records of a hall that elects Cy, or lowers a budget to 700 and carries it by 11 to 9.
func (h *hall) holdVote(id record.ID, present []record.ID) []*record.Record {
	known, b := len(h.ana.held), hands(id, 11, 9)
	if kind := h.ana.pollOf(id).Type; kind == tally.TypeSimple {
		h.do(h.bo, proposal.KindFloorAmend, proposal.FloorAmendBody{Poll: id, Revision: 1, Title: "Hall", Amounts: []int64{700}})
	} else {
		h.do(h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: h.cy.id()})
		if b = (proposal.CountBody{Poll: id, Ranked: papersForCy}); kind == tally.TypeApprove {
			b = proposal.CountBody{Poll: id, Totals: []uint32{7, 5, 8}, Voters: 20}
		}
	}
	h.list(present)
	h.declare(h.result(b, proposal.Declaring{}))
	return slices.DeleteFunc(slices.Clone(h.ana.held[known:]), func(r *record.Record) bool { return r.Kind == coop.KindAck })
}

// takesEffect reports whether the teller would close the item of [hall.holdVote] in time, and with the hall's result.
func (h *hall) takesEffect(a *coop.Acts, id record.ID) bool {
	p, _ := a.Proposals.Proposals.Get(id)
	due, _ := a.Proposals.ClosingTime(a.People, p, func(record.ID) (int64, bool) { return h.clock, true })
	closing := &record.Record{ID: record.ID{9}, Header: record.Header{Device: h.ana.device(), Kind: proposal.KindClosePoll}}
	closing.Body = record.MarshalFields(proposal.ClosePollBody{Poll: id, Round: a.Proposals.PollOf(id).Round, Commitment: [32]byte{1}})
	a, err := h.ana.c.ApplyTo(a, closing)
	if p, _ = a.Proposals.Proposals.Get(id); err != nil || p.Status != passed || due > h.clock+30*24*3600_000 {
		return false
	} else if a.Proposals.PollOf(id).Simple() {
		return p.Title == "Hall" && p.Effects[0].Amount == 700 && p.Count == proposal.Count{Yes: 11, No: 9}
	}
	return slices.Equal(a.People.Holders("cook"), idsOf(h.cy))
}
