package coop_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
)

func diedOn(kind string, who *testDevice, year int, month time.Month, day int) proposal.Effect {
	e := died(kind, who)
	e.Amount = int64(bank.DayOf(time.Date(year, month, day, 0, 0, 0, 0, time.UTC)))
	return e
}

func roleOf(who *testDevice, role string, on bool) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectOffice, Member: who.id(), Name: role, On: on}
}

// duesMill returns a co-op that has charged monthly dues of 5.00 from January 2027 on.
func duesMill(t *testing.T, rules int64, months int) *mill {
	m := newMill(t, rules)
	m.startPeriods()
	m.clock = time.Date(2027, time.Month(months+1), 10, 0, 0, 0, 0, time.UTC).UnixMilli()
	for range months {
		m.closeOpenPeriod()
	}
	return m
}

func TestDepartureReturnsLaterDuesOnce(t *testing.T) {
	m := duesMill(t, member.Rules, 3)
	books := m.ana.c.State().BooksEnv()
	again := books.DuesCorrection(books.DuesSince(m.eli.id(), 0)[2])
	noneFailed(t, m.decideSlowly(diedOn(proposal.EffectDeparted, m.eli, 2027, time.February, 27), m.ana, m.bo))
	equal(t, "after a death in February", m.euros(m.eli.id()), -500)
	m.effectFails(proposal.NewEffect(proposal.EffectAdjust, again), "reversal/too-much")

	ending := diedOn(proposal.EffectEndMembership, m.eli, 2027, time.February, 1)
	noneFailed(t, m.decideSlowly(ending, m.ana, m.bo, m.cy))
	equal(t, "after the second vote", m.euros(m.eli.id()), -500)
	equal(t, "the treasury", m.euros(m.id), 4*1500+500)
}

func TestResignationAtTheEndOfAPeriodOwesItsDues(t *testing.T) {
	for _, closed := range []int{1, 3} {
		m := duesMill(t, member.Rules, closed)
		m.setDay("2027-04-10")
		ending := diedOn(proposal.EffectEndMembership, m.eli, 2027, time.February, 28)
		ending.Name = member.ChangeResigned
		noneFailed(t, m.decideSlowly(ending, m.ana, m.bo, m.cy))
		m.all = m.all[:4]
		for range 3 - closed {
			m.closeOpenPeriod()
		}
		equal(t, fmt.Sprint("two months' dues, with closed periods: ", closed), m.euros(m.eli.id()), -1000)
	}
}

func TestLaterDayOfDepartureChargesEarlierDuesAgain(t *testing.T) {
	m := duesMill(t, member.Rules, 4)
	noneFailed(t, m.decideSlowly(diedOn(proposal.EffectDeparted, m.eli, 2027, time.January, 5), m.ana, m.bo))
	equal(t, "with a wrong day", m.euros(m.eli.id()), 0)
	corrected := diedOn(proposal.EffectDeparted, m.eli, 2027, time.February, 5)
	equal(t, "the preview", m.ana.c.State().BooksEnv().DuesReturnedThrough(m.eli.id(), "euro", corrected.Amount), 500)
	corrected.Name = member.ChangeResigned
	noneFailed(t, m.decideSlowly(corrected, m.ana, m.bo))
	equal(t, "with a day in February", m.euros(m.eli.id()), -500)
	m.force(m.eli, member.KindStay, nil)
	equal(t, "once he has answered", m.euros(m.eli.id()), -2000)

	noneFailed(t, m.decideSlowly(diedOn(proposal.EffectDeparted, m.eli, 2027, time.January, 5), m.ana, m.bo))
	noneFailed(t, m.decideSlowly(diedOn(proposal.EffectEndMembership, m.eli, 2027, time.March, 5), m.ana, m.bo, m.cy))
	equal(t, "after a second vote with a day in March", m.euros(m.eli.id()), -1000)
}

func TestSecondVoteKeepsTheDayOfADeparture(t *testing.T) {
	for _, repeatsDay := range []bool{true, false} {
		m := duesMill(t, member.Rules, 3)
		first := diedOn(proposal.EffectDeparted, m.eli, 2027, time.February, 5)
		noneFailed(t, m.decideSlowly(first, m.ana, m.bo))
		m.setDay("2028-06-01")
		second := died(proposal.EffectEndMembership, m.eli)
		if repeatsDay {
			second.Amount = first.Amount
		}
		noneFailed(t, m.decideSlowly(second, m.ana, m.bo, m.cy))
		equal(t, "the day, more than a year later", m.ana.c.People().DepartureDay(m.eli.id()), first.Amount)
		equal(t, "the dues", m.euros(m.eli.id()), -500)
	}
}

func TestUndoneDepartureChargesTheReturnedDuesAgain(t *testing.T) {
	m := duesMill(t, member.Rules, 3)
	for range 2 {
		noneFailed(t, m.decideSlowly(diedOn(proposal.EffectDeparted, m.eli, 2027, time.February, 1), m.ana, m.bo))
		equal(t, "while the death is on record", m.euros(m.eli.id()), -500)
		m.force(m.eli, member.KindStay, nil)
		equal(t, "once he has answered", m.euros(m.eli.id()), -1500)
	}
	noneFailed(t, m.decideSlowly(died(proposal.EffectDeparted, m.eli), m.ana, m.bo))
	m.force(m.eli, member.KindStay, nil)
	equal(t, "after a departure that returned nothing", m.euros(m.eli.id()), -1500)
	m.ana.everywhere()
}

func TestEndingAMembershipReturnsLaterDues(t *testing.T) {
	m := duesMill(t, member.Rules, 2)
	m.clock += 31 * 24 * time.Hour.Milliseconds() // March is over, and not closed yet
	ending := diedOn(proposal.EffectEndMembership, m.eli, 2027, time.February, 1)
	noneFailed(t, m.decideSlowly(ending, m.ana, m.bo, m.cy))
	m.all = m.all[:4]
	m.closeOpenPeriod()
	equal(t, "the dues of a member", m.euros(m.dee.id()), -1500)
	equal(t, "the dues of one who died", m.euros(m.eli.id()), -500)

	m.ana.act(member.KindAdmit, member.Admit(m.returns(m.eli), m.ana.key))
	equal(t, "the day of departure after a return", m.ana.c.People().DepartureDay(m.eli.id()), 0)
}

func TestDepartureReturnsAtMostAYearOfDues(t *testing.T) {
	m := duesMill(t, member.Rules, 15)
	noneFailed(t, m.decideSlowly(diedOn(proposal.EffectDeparted, m.eli, 2020, time.May, 1), m.ana, m.bo))
	equal(t, "dues for January to March 2027", m.euros(m.eli.id()), -1500)
}

func TestDepartureWithoutADayReturnsNothing(t *testing.T) {
	m := duesMill(t, member.Rules, 2)
	noneFailed(t, m.decideSlowly(died(proposal.EffectDeparted, m.eli), m.ana, m.bo))
	equal(t, "the dues", m.euros(m.eli.id()), -1000)

	old := newMill(t, member.Departures.Since())
	dated := diedOn(proposal.EffectDeparted, old.eli, 2027, time.May, 1)
	refuse(t, old.triesToOpen(old.ana, dated), "effect/says-more")
}

func TestOnlyAnActThatKnewOfItUndoesADeparture(t *testing.T) {
	for rules, want := range map[int64]string{member.Departures.Since(): "", member.Rules: member.ChangeDied} {
		m := newMill(t, rules)
		m.all = m.all[:4]
		m.eli.write(ledger.KindTransfer, record.Marshal(ledger.TransferBody{To: m.id, Unit: "euro", Amount: 600}))
		noneFailed(t, m.decideSlowly(died(proposal.EffectDeparted, m.eli), m.ana, m.bo))
		m.all = append(m.all, m.eli)
		m.settle()
		equal(t, "the old payment", m.euros(m.eli.id()), -600)
		equal(t, "the cause after it", m.causeOf(m.eli), want)

		m.force(m.eli, member.KindRename, member.NewRename("Eli Alive"))
		equal(t, "the cause after an act that knew", m.causeOf(m.eli), "")
		m.ana.everywhere()
	}
}

func TestAnyActDuringTheVoteMakesADepartureFail(t *testing.T) {
	m := newMill(t, member.Rules)
	m.eli.write(member.KindRename, member.NewRename("Eli Unaware"))
	id := m.ana.open(died(proposal.EffectDeparted, m.eli))
	m.ana.vote(id, proposal.Yes)
	commitAll(m.ana)
	m.bo.pull(m.ana).vote(id, proposal.Yes)
	m.closePoll(id)
	equal(t, "the vote", m.ana.proposal(id).Status, rejected)
	equal(t, "the cause", m.causeOf(m.eli), "")
}

func TestStillAMemberEndsTheVoteAtOnce(t *testing.T) {
	for _, kind := range []string{proposal.EffectDeparted, proposal.EffectEndMembership} {
		m := newMill(t, member.Rules)
		noneFailed(t, m.decideSlowly(suspension(m.eli), m.ana, m.bo, m.cy))
		id, other := m.ana.open(died(kind, m.eli)), m.ana.open(died(kind, m.dee))
		m.settle()
		_, problem := m.force(m.eli, member.KindStay, nil)
		equal(t, "the act of a suspended member", problem, "")
		equal(t, kind, m.ana.proposal(id).Status, rejected)
		equal(t, "its end", m.ana.pollOf(id).End, proposal.EndStillMember)
		equal(t, "the vote on someone else", m.ana.proposal(other).Status, open)
	}
}

func (m *mill) holds(who *testDevice, role string) bool {
	return slices.Contains(m.ana.c.People().Holders(role), who.id())
}

func TestDepartureSetsRolesAside(t *testing.T) {
	m := newMill(t, member.Rules)
	m.decide(roleOf(m.eli, member.Treasurer, true), roleOf(m.eli, member.Buyer, true))
	noneFailed(t, m.decideSlowly(died(proposal.EffectDeparted, m.eli), m.ana, m.bo))
	equal(t, "a treasurer", m.holds(m.eli, member.Treasurer), false)
	m.topUp(m.bo, 2000) // Cy, who is no treasurer, signs second
	equal(t, "the top-up", m.euros(m.bo.id()), 2000)

	m.all = m.all[:4]
	m.decide(roleOf(m.eli, member.Buyer, false))
	noneFailed(t, m.decideSlowly(suspension(m.eli), m.ana, m.bo, m.cy))
	m.decide(proposal.Effect{Kind: proposal.EffectReinstate, Member: m.eli.id()})
	equal(t, "a treasurer after a suspension has ended", m.holds(m.eli, member.Treasurer), false)

	m.all = append(m.all, m.eli.pull(m.ana))
	m.force(m.eli, member.KindStay, nil)
	equalSlices(t, "the roles of someone who is alive", m.entryOf(m.eli).Offices, []string{member.Treasurer})
}

func TestAdoptionSetsAsideTheRolesOfThoseWhoDeparted(t *testing.T) {
	m := newMill(t, member.Departures.Since())
	m.decide(roleOf(m.eli, member.Treasurer, true))
	m.all = m.all[:4]
	m.eli.write(member.KindRename, member.NewRename("Eli Unaware"))
	noneFailed(t, m.decideSlowly(died(proposal.EffectDeparted, m.eli), m.ana, m.bo))
	equal(t, "a treasurer before", m.holds(m.eli, member.Treasurer), true)
	m.adopt(member.Rules)
	equal(t, "a treasurer afterwards", m.holds(m.eli, member.Treasurer), false)
	equal(t, "whether his device is authorized", m.ana.c.Stands(m.eli.device()), true)

	m.all = append(m.all, m.eli)
	m.settle()
	equal(t, "the cause after an old act", m.causeOf(m.eli), member.ChangeDied)
	m.force(m.eli, member.KindStay, nil)
	equal(t, "a treasurer once he has answered", m.holds(m.eli, member.Treasurer), true)
}

func TestTwoCanEndTheMembershipOfSomeoneWhoDeparted(t *testing.T) {
	m := smallMill(t)
	ending := died(proposal.EffectEndMembership, m.bo)
	refuse(t, m.triesToOpen(m.ana, ending), "proposal/few-to-expel")
	noneFailed(t, m.decideSlowly(died(proposal.EffectDeparted, m.bo), m.ana, m.cy))
	refuse(t, m.triesToOpen(m.ana, proposal.Effect{Kind: proposal.EffectExpel, Member: m.bo.id()}), "proposal/few-to-expel")
	equal(t, "with one yes", m.decideSlowly(ending, m.ana).Status, rejected)
	noneFailed(t, m.decideSlowly(ending, m.ana, m.cy))
	equal(t, "whether Bo's device is authorized", m.ana.c.Stands(m.bo.device()), false)
	estate := period.EstateBody{Member: m.bo.id(), Unit: "euro", PayTo: m.id}
	m.all = []*testDevice{m.ana, m.cy}
	m.decide(proposal.NewEffect(proposal.EffectEstate, estate))
}

func TestTellerWhoDepartedKeepsTheSeat(t *testing.T) {
	m := newMill(t, member.Rules)
	id := m.bo.open(died(proposal.EffectDeparted, m.ana))
	m.bo.vote(id, proposal.Yes)
	m.cy.pull(m.bo).vote(id, proposal.Yes)
	automatic := proposal.ClosePollBody{Poll: id, Round: 1, Commitment: [32]byte{1}}
	m.ana.pull(m.cy).act(proposal.KindClosePoll, record.MarshalFields(automatic))
	m.settle()
	equal(t, "the cause", m.causeOf(m.ana), member.ChangeDied)
	m.effectFails(died(proposal.EffectEndMembership, m.ana), "member/teller")
}

func TestLeavingAfterARecordedResignationKeepsTheReturnedDues(t *testing.T) {
	m := duesMill(t, member.Rules, 3)
	resigned := diedOn(proposal.EffectDeparted, m.eli, 2027, time.February, 1)
	resigned.Name = member.ChangeResigned
	noneFailed(t, m.decideSlowly(resigned, m.ana, m.bo))
	m.force(m.eli, coop.KindErase, record.Marshal(coop.EraseBody{Doc: record.ID{1}}))
	m.force(m.eli, coop.KindDetails, record.MarshalFields(coop.DetailsBody{Person: m.eli.id()}))
	equal(t, "the cause after erasures", m.causeOf(m.eli), member.ChangeResigned)
	m.force(m.eli, member.KindLeave, nil)
	equal(t, "his status", m.entryOf(m.eli).Status, member.StatusLeft)
	equal(t, "his dues", m.euros(m.eli.id()), -500)
	equal(t, "the day of his departure", m.ana.c.People().DepartureDay(m.eli.id()), resigned.Amount)
	m.ana.everywhere()
}

func TestOthersTakeOverTheMeetingsAndMotionsOfSomeoneWhoDeparted(t *testing.T) {
	for rules, want := range map[int64]bool{member.Departures.Since(): false, member.Rules: true} {
		m := newMill(t, rules)
		planned := m.do(m.eli, meeting.KindCall, meetingCall(m.eli, m.dee))
		held := m.do(m.eli, meeting.KindCall, meetingCall(m.eli, m.dee))
		for _, officer := range []*testDevice{m.eli, m.dee} {
			m.do(officer, meeting.KindSign, meetingMinutes(held, 1, m.cy, m.dee, m.eli))
		}
		noneFailed(t, m.decideSlowly(died(proposal.EffectDeparted, m.eli), m.ana, m.bo))

		people := m.ana.c.People()
		equal(t, "Cy may replace the chair", m.ana.meeting(planned).MayOrganise(people, m.entryOf(m.cy)), want)
		equal(t, "Cy may correct the minutes", m.ana.meeting(held).MayCorrect(people, m.cy.id()), want)
		equal(t, "voters may amend his motions", proposal.Proposal{Author: m.eli.id()}.AuthorGone(people), want)
	}
}
