package proposal_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

func TestMeetingCanMoveUntilHeld(t *testing.T) {
	w := newRoomWorld(t)
	id := w.poll(w.motion())
	w.closesOn(id, 114)
	w.try(5, meeting.KindAttend, meeting.AttendBody{Meeting: w.meeting}, "")
	w.roll(8)
	w.try(1, meeting.KindMove, w.moveTo(120), "room/not-mover")
	backwards := w.moveTo(120)
	backwards.End = roomStart
	w.try(0, meeting.KindMove, backwards, "room/end")
	w.try(0, meeting.KindMove, w.moveTo(120), "")
	w.closesOn(id, 134)
	if q := w.s.QuorumOfItem(w.people, w.get(id)); q.Counted != 0 || w.meetings.Attends(w.meeting, who(5)) {
		t.Errorf("the attendance moved too: %+v", q)
	}
	w.try(0, meeting.KindMove, w.moveTo(90), "")
	w.held[w.last] = 85
	w.conclude(id)
	w.held[w.last] = 90
	w.closesOn(id, 99)
	w.try(0, meeting.KindMove, w.moveTo(130), "room/held")
	w.try(0, meeting.KindCancel, meeting.CancelBody{Meeting: w.meeting}, "room/held")
}

func TestRoomCloseNeedsBothOfficersAndNotice(t *testing.T) {
	w := newRoomWorld(t, "hearing-days=30")
	id := w.poll(w.motion())
	w.votes(id, "yyyynn")
	request := proposal.ConcludeBody{Poll: id, Revision: 1}
	w.try(2, proposal.KindConclude, request, "room/not-officer")
	w.try(0, proposal.KindConclude, request, "")
	w.try(0, proposal.KindConclude, request, "")
	w.closesOn(id, 114)
	w.try(1, proposal.KindConclude, request, "")
	w.held[w.last] = 50
	w.closesOn(id, 100) // too early, so it stays open to the meeting's end
	w.held[w.last], w.held[id] = 100, 95
	w.closesOn(id, 109)
	w.try(0, proposal.KindDrop, proposal.ItemBody{Poll: id}, "room/concluded")
	w.roll(8)
	w.try(2, proposal.KindCount, w.count(id, 8, 0, 0), "room/concluded")
	w.closesAs(id, proposal.StatusPassed, "")

	id = w.poll(w.motion(proposal.Effect{Kind: proposal.EffectSuspend, Member: who(9), Days: 3}))
	w.conclude(id)
	w.held[w.last], w.held[id] = 100, 80
	w.closesOn(id, 110)
	wants(t, w.withdraw(0, id), "room/concluded")
}

func TestRoomThresholdsDependOnBylawsAndEffect(t *testing.T) {
	listed := setClause("credit-limit/hour", 5)
	for name, c := range map[string]struct {
		bylaw, votes string
		effect       proposal.Effect
		status       proposal.Status
		end          proposal.End
	}{
		"three quarters":     {"quorum=90", "yyynaa", listed, proposal.StatusPassed, ""},
		"fewer":              {"quorum=0", "yyyynn", listed, proposal.StatusRejected, ""},
		"two thirds":         {"meeting-constitutional=two-thirds", "yyyynn", listed, proposal.StatusPassed, ""},
		"abstentions":        {"meeting-abstentions=counted", "yyynaa", listed, proposal.StatusRejected, ""},
		"no quorum":          {"quorum=0", "yyyyy", listed, proposal.StatusRejected, proposal.EndInquorate},
		"not in the bylaws":  {"meeting-decides=usual", "yyyyyy", listed, proposal.StatusRejected, ""},
		"a bylaw on voting":  {"quorum=0", "yyyyyy", setClause(member.MeetingQuorum, 1), proposal.StatusRejected, ""},
		"an unlisted effect": {"quorum=0", "yyyyyy", giveRole(0, member.Sponsor), proposal.StatusRejected, ""},
		"electing scrutineers": {"quorum=0", "yyyyyy", proposal.NewEffect(proposal.EffectMandate, proposal.MandateBody{
			Role: member.Scrutineer, Seats: 1, Type: tally.TypeElect, Convener: who(0),
		}), proposal.StatusRejected, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := newRoomWorld(t, c.bylaw)
			id := w.poll(w.motion(c.effect))
			w.votes(id, c.votes)
			w.conclude(id)
			w.closesAs(id, c.status, c.end)
		})
	}
}

func TestSecondCallLowersQuorumOfLapsedItem(t *testing.T) {
	w := newRoomWorld(t)
	ignored, first := w.poll(w.motion()), w.poll(w.motion())
	w.votes(ignored, "yyyyyyyy")
	w.closesAs(ignored, proposal.StatusRejected, proposal.EndLapsed)
	w.signMinutes(3)
	w.ends(first, proposal.StatusRejected, proposal.EndLapsed)
	needs := func(want int, follows record.ID, effects ...proposal.Effect) record.ID {
		t.Helper()
		terms := w.motion(effects...)
		terms.Follows = follows
		id := w.poll(terms)
		if q := w.s.QuorumOfItem(w.people, w.get(id)); q.Needed != want {
			t.Errorf("got %+v, want a quorum of %d", q, want)
		}
		return id
	}
	w.call()
	needs(6, first, setClause("credit-limit/hour", 5))
	second, copied := needs(3, first), needs(6, first)
	w.conclude(second)
	w.held[w.last], w.held[first] = 100, 80
	w.closesOn(second, 108)
	w.signMinutes(8)
	w.call()
	needs(6, copied)
}

func TestRoomAgendaIsLimitedPerMember(t *testing.T) {
	w := newRoomWorld(t)
	for i := range 11 {
		w.poll(w.motion())
		if _, err := w.tryPoll(7, w.motion()); (err != nil) != (i == 10) {
			t.Errorf("item %d: %v", i+1, err)
		}
	}
}

func TestRoomAmendmentKeepsOnlyOpposition(t *testing.T) {
	w := newRoomWorld(t)
	id := w.poll(w.motion(proposal.Effect{Kind: proposal.EffectBudget, Member: who(9), Unit: "hour", Amount: 500}))
	w.votes(id, "yyn")
	amend := func(by int, amount int64, want string) {
		t.Helper()
		w.try(by, proposal.KindFloorAmend, proposal.FloorAmendBody{
			Poll: id, Revision: w.s.PollOf(id).Revision, Title: "A small shed", Amounts: []int64{amount},
		}, want)
	}
	amend(5, 400, "room/not-officer")
	amend(0, 501, "room/raised")
	amend(0, 40, "")
	amend(1, 400, "") // corrects a typing error
	if p := w.get(id); p.Effects[0].Amount != 400 || p.Count != (proposal.Count{No: 1}) || p.Title != "A small shed" {
		t.Errorf("got %+v", p)
	}
	w.try(0, proposal.KindConclude, proposal.ConcludeBody{Poll: id, Revision: 1}, "room/amended")
	w.conclude(id)
	amend(0, 300, "room/concluded")
}

func TestRoomProxyBallotsNeedAProxy(t *testing.T) {
	w := newRoomWorld(t)
	id := w.poll(w.motion())
	for _, grantor := range []int{10, 11} {
		w.must(w.fields(grantor, proposal.KindProxy, proposal.ProxyBody{Holder: who(0), Scope: w.meeting}))
	}
	w.votes(id, "yyya")
	against := proposal.ProxyBallotBody{Poll: id, Revision: 1, Marks: []uint16{tally.MarkNo}, Grantor: who(10)}
	w.try(1, proposal.KindProxyBallot, against, "room/no-proxy")
	w.try(0, proposal.KindProxyBallot, against, "")
	w.conclude(id)
	w.closesAs(id, proposal.StatusPassed, "")
	if got := w.get(id).Count; got != (proposal.Count{Yes: 4, No: 1, Abstain: 1}) {
		t.Errorf("got %+v", got)
	}
}

func TestRoomCountMustFitRoll(t *testing.T) {
	w := newRoomWorld(t)
	by := func(holder int, absent ...int) (all []proposal.WrittenProxy) {
		for _, i := range absent {
			all = append(all, proposal.WrittenProxy{Member: who(i), Holder: who(holder)})
		}
		return all
	}
	for want, proxies := range map[string][]proposal.WrittenProxy{
		"proxy/too-many": by(0, 7, 8, 9), "room/written-proxy": by(9, 8), "room/roll-form": by(0, 8, 8),
		"room/no-vote": by(0, 24),
	} {
		w.try(2, proposal.KindRoll, proposal.RollBody{Meeting: w.meeting, Present: firstMembers(4), Proxies: proxies}, want)
	}
	id := w.poll(w.motion())
	w.try(2, proposal.KindCount, w.count(id, 0, 4, 0), "room/no-roll")
	w.must(w.fields(8, proposal.KindProxy, proposal.ProxyBody{Holder: who(1)}))
	w.roll(4, by(0, 8)...) // member 8 counts once
	stale := w.count(id, 0, 4, 0)
	w.try(2, proposal.KindCount, stale, "room/inquorate")
	w.roll(4, by(0, 9)...)
	w.try(2, proposal.KindCount, stale, "room/other-roll")
	w.try(2, proposal.KindCount, w.count(id, 0, 7, 0), "room/cast")
	w.try(2, proposal.KindCount, w.count(id, 0, 6), "room/count-form")
	w.try(2, proposal.KindCount, w.count(id, 0, 6, 0), "")
}

func TestRoomCountCanBeCorrectedUntilFinal(t *testing.T) {
	w := newRoomWorld(t)
	w.roll(8)
	w.try(2, proposal.KindCount, w.count(w.poll(w.motion(giveRole(0, member.Sponsor))), 0, 8, 0), "room/needs-signed")
	own := w.poll(w.motion(proposal.Effect{Kind: proposal.EffectBudget, Member: who(2), Unit: "hour", Amount: 5}))
	w.try(2, proposal.KindCount, w.count(own, 0, 8, 0), "room/concerned")

	id := w.poll(w.motion(setClause("credit-limit/hour", 5)))
	w.try(0, proposal.KindCount, w.count(id, 0, 8, 0), "room/not-scrutineer")
	w.try(4, proposal.KindCount, w.count(id, 0, 8, 0), "")
	w.must(w.people.SetOffice(who(4), member.Scrutineer, false))
	w.try(2, proposal.KindCount, w.count(id, 0, 8, 0), "")
	w.try(3, proposal.KindCount, w.count(id, 1, 7, 0), "")
	w.try(5, proposal.KindDemand, proposal.ItemBody{Poll: id}, "room/not-counted")
	w.both(2, proposal.KindCount, w.count(id, 7, 1, 0))
	w.closesOn(id, 107) // signed long before the meeting
	w.try(0, proposal.KindConclude, proposal.ConcludeBody{Poll: id, Revision: 1}, "room/concluded")
	corrected := w.count(id, 1, 7, 0)
	w.roll(3)
	w.both(2, proposal.KindCount, corrected)
	w.held[w.last] = 103
	w.closesOn(id, 110)
	w.signMinutes(8)
	w.try(2, proposal.KindCount, w.count(id, 0, 3, 0), "meeting/final")
	w.closesAs(id, proposal.StatusPassed, "")
}

func TestRoomDemandReplacesCountWithBallots(t *testing.T) {
	for votes, want := range map[string]proposal.Status{"": proposal.StatusRejected, "yyn": proposal.StatusPassed} {
		w := newRoomWorld(t)
		id := w.poll(w.motion())
		w.roll(8)
		w.both(2, proposal.KindCount, w.count(id, 0, 8, 0))
		demand, round := proposal.ItemBody{Poll: id}, w.s.PollOf(id).Round
		w.try(24, proposal.KindDemand, demand, "vote/no-member")
		w.both(10, proposal.KindDemand, demand)
		w.try(10, proposal.KindDemand, demand, "room/signed")
		wants(t, w.vote(0, id, proposal.Yes), "vote/in-room")
		w.try(12, proposal.KindDemand, demand, "")
		w.held[w.last] = 105
		w.closesOn(id, 112)
		w.must(w.tryClose(0, id, round)) // a teller who had not seen the demand
		w.try(2, proposal.KindCount, w.count(id, 1, 7, 0), "room/demanded")
		w.roll(1)
		w.votes(id, votes)
		w.closesAs(id, want, "")
	}
}

func TestRoomElectionFillsSeatsFromPaperCount(t *testing.T) {
	w := newRoomWorld(t)
	labelled := w.election(tally.TypeElect, 2, 4, 5)
	labelled.Choices[0].Text = "unreliable"
	_, err := w.tryPoll(0, labelled)
	wants(t, err, "room/candidates")
	id := w.poll(w.election(tally.TypeElect, 2, 4, 5))
	nominate := func(by, person int, withdraw bool, want string) {
		t.Helper()
		w.try(by, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: who(person), Withdraw: withdraw}, want)
	}
	nominate(7, 6, false, "room/not-officer")
	nominate(0, 24, false, "poll/candidate")
	nominate(6, 6, false, "")
	nominate(0, 6, false, "room/nominated")
	nominate(0, 6, true, "room/not-sponsor")
	nominate(1, 7, false, "")
	nominate(5, 5, true, "")
	w.roll(9)
	count := w.count(id)
	count.Ranked = []proposal.RankedPaper{{Marks: []uint16{1, 2}, Copies: 5}, {Marks: []uint16{3}, Copies: 4}}
	w.try(4, proposal.KindCount, count, "room/concerned")
	w.both(2, proposal.KindCount, count)
	nominate(8, 8, false, "room/no-nominations")
	w.closesAs(id, proposal.StatusPassed, "", 2, 3)
	w.holders("cook", 6, 7)
}

func TestRoomRunOffBreaksTie(t *testing.T) {
	w := newRoomWorld(t)
	id := w.poll(w.election(tally.TypeApprove, 2, 5, 6, 7))
	w.roll(8)
	count := w.count(id, 7, 4, 4)
	count.Voters = 6
	w.try(2, proposal.KindCount, count, "room/cast")
	count.Voters = 8
	w.both(2, proposal.KindCount, count)
	w.leads(id, 0)
	count.RunOff, count.Lot = []uint32{4, 4}, 6
	w.both(2, proposal.KindCount, count)
	if o := w.recount(id).First; len(o.Winners) != 2 || len(o.Lots) != 1 {
		t.Errorf("the lot gives %+v", o.Outcome)
	}
	count.RunOff = []uint32{4, 5}
	w.try(2, proposal.KindCount, count, "room/run-off")
	count.RunOff = []uint32{3, 5}
	w.both(2, proposal.KindCount, count)
	w.closesAs(id, proposal.StatusPassed, "", 0, 2)
}

func TestRoomLapseReturnsMandate(t *testing.T) {
	w := newRoomWorld(t)
	w.s.Mandates.Put(proposal.MandateKey{Role: "cook", Decision: coop},
		proposal.Mandate{Seats: 1, Type: tally.TypeElect, Convener: who(0)})
	terms := w.election(tally.TypeElect, 1, 5)
	terms.Mandate = coop
	w.try(1, proposal.KindDrop, proposal.ItemBody{Poll: w.poll(terms)}, "")
	w.poll(terms)
}

func TestRoomProxyBallotOutlastsNewOption(t *testing.T) {
	w := newRoomWorld(t)
	terms := w.motion()
	terms.Type, terms.Choices = tally.TypeApprove, []proposal.Choice{{Text: "Red"}, {Text: "Green"}}
	id := w.poll(terms)
	w.must(w.fields(10, proposal.KindProxy, proposal.ProxyBody{Holder: who(0), Scope: w.meeting}))
	w.try(0, proposal.KindProxyBallot, proposal.ProxyBallotBody{Poll: id, Revision: 1, Marks: []uint16{1}, Grantor: who(10)}, "")
	w.must(w.fields(0, proposal.KindAddOption, proposal.OptionBody{Poll: id, Text: "Blue"}))
	w.roll(8)
	w.conclude(id)
	w.closesAs(id, proposal.StatusPassed, "", 1)
}

func TestRoomScrutineerHelpsNoParty(t *testing.T) {
	w := newRoomWorld(t)
	helps := member.Authorization{Terms: member.HelperTerms{Helper: who(2)}}
	w.people.Helped.Put(who(7), member.Helped{Authorizations: []member.Authorization{helps}})
	for _, e := range []proposal.Effect{
		budgetFor(7, 10),
		proposal.NewEffect(proposal.EffectAdjust, period.AdjustBody{From: who(7)}),
		proposal.NewEffect(proposal.EffectAdjust, period.AdjustBody{To: who(7)}),
		proposal.NewEffect(proposal.EffectEstate, period.EstateBody{PayTo: who(7)}),
	} {
		var p proposal.Proposal
		p.Effects = []proposal.Effect{e}
		wants(t, w.s.CheckScrutineer(w.people, who(2), p), "room/concerned")
		w.must(w.s.CheckScrutineer(w.people, who(3), p))
	}
}

func TestRoomCandidateNeedsDevice(t *testing.T) {
	w := newRoomWorld(t)
	w.people.Coop = coop
	w.must(w.people.AdmitWithoutDevice(member.DevicelessBody{Names: []string{"Mrs Lind"}}, 0))
	terms := w.election(tally.TypeApprove, 2, 5, 6)
	terms.Choices = append(terms.Choices, proposal.Choice{Person: member.DevicelessID(coop, "Mrs Lind")})
	w.refusesPoll(0, terms, "deviceless/cannot")
	terms.Effects = nil
	w.poll(terms)
}
