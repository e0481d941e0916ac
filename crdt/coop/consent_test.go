package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// rules3 is the last version of the rules without bound consents.
const rules3 = 3

// tries returns why a node would not sign an act, or "".
func (d *testDevice) tries(kind string, fields any) string {
	return errorText(d.c.Try(d.device(), kind, encodeBody(fields)))
}

func encodeBody(fields any) []byte {
	if body, encoded := fields.([]byte); encoded {
		return body
	}
	return record.MarshalFields(fields)
}

// signs writes an act that a node would sign, and leaves it pending.
func (d *testDevice) signs(kind string, fields any) record.ID {
	d.w.t.Helper()
	equal(d.w.t, "trial of "+d.name+"'s "+kind, d.tries(kind, fields), "")
	return d.write(kind, encodeBody(fields))
}

func (d *testDevice) ballot(id record.ID, marks ...int) (kind string, body any) {
	return d.pollOf(id).BallotRecord(d.pollOf(id).Revision, marks, "")
}

// opens commits a poll.
func (m *mill) opens(d *testDevice, t proposal.Terms, effects ...proposal.Effect) record.ID {
	m.t.Helper()
	t.Title, t.Rule, t.Effects, t.ClosesAt = "An item", proposal.RuleFor(effects), effects, m.clock+1e9
	kind, body, err := t.Record(d.c.People(), d.id())
	equal(m.t, "the poll's form", errorText(err), "")
	defer m.settle()
	return d.signs(kind, body)
}

// item opens a poll at a new meeting, which Bo chairs and Cy minutes.
func (m *mill) item(t proposal.Terms, effect proposal.Effect) record.ID {
	t.Meeting = m.do(m.bo, meeting.KindCall, meetingCall(m.bo, m.cy))
	return m.opens(m.cy, t, effect)
}

func (m *mill) conclude(id record.ID) {
	for _, d := range []*testDevice{m.bo, m.cy} {
		m.do(d, proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: d.pollOf(id).Revision})
	}
	m.closePoll(id)
}

// crossedNominations returns an election in which Dee stood while out of reach, and Bo nominated Eli. The teller will
// order Dee first, but everyone else sees Eli as the second candidate.
func (m *mill) crossedNominations() record.ID {
	id := m.item(proposal.Terms{Type: tally.TypeApprove, Choices: []proposal.Choice{{Person: m.ana.id()}}},
		proposal.NewEffect(proposal.EffectFill, proposal.Fill{Role: "delegate"}))
	m.dee.signs(proposal.KindNominate, proposal.NominateBody{Poll: id, Person: m.dee.id()})
	m.bo.sortLater().signs(proposal.KindNominate, proposal.NominateBody{Poll: id, Person: m.eli.id()})
	equal(m.t, "the second candidate", m.cy.pull(m.bo).pollOf(id).Choices[1].Person, m.eli.id())
	return id
}

func TestBallotFollowsItsCandidate(t *testing.T) {
	m := newMill(t, member.Rules)
	id := m.crossedNominations()
	for _, d := range []*testDevice{m.bo, m.cy, m.eli} {
		d.signs(d.pull(m.bo).ballot(id, 1))
	}
	m.settle()
	equal(t, "the second candidate in the log", m.ana.pollOf(id).Choices[1].Person, m.dee.id())
	m.conclude(id)
	equalSlices(t, "elected", m.ana.c.People().Holders("delegate"), []record.ID{m.eli.id()})
}

// crossedCount returns an empty count of [mill.crossedNominations], whose list Bo and Cy have signed as scrutineers.
func (m *mill) crossedCount() proposal.CountBody {
	m.appoint(m.bo, member.Scrutineer)
	m.appoint(m.cy, member.Scrutineer)
	id := m.crossedNominations()
	roll := proposal.RollBody{Meeting: m.bo.pollOf(id).Meeting, Present: m.bo.c.People().Voters()}
	m.bo.signs(proposal.KindRoll, roll)
	return proposal.CountBody{Poll: id, Revision: 1, Roll: m.cy.pull(m.bo).signs(proposal.KindRoll, roll)}
}

func TestCountFollowsItsCandidates(t *testing.T) {
	m := newMill(t, member.FairMeetings.Since())
	count := m.crossedCount()
	count.Totals, count.Voters = []uint32{1, 4}, 5
	m.cy.signs(proposal.KindCount, count)
	m.bo.pull(m.cy).signs(proposal.KindCount, count)
	m.settle()
	item, _ := m.ana.c.State().Proposals.Items.Get(count.Poll)
	equalSlices(t, "votes for Ana, Dee and Eli", proposal.SignedBody[proposal.CountBody](item.Count.Body).Totals, []uint32{1, 0, 4})
}

func TestLotIsNotDrawnAgainForRenumberedCandidates(t *testing.T) {
	m := newMill(t, member.FairMeetings.Since())
	count := m.crossedCount()
	count.Totals, count.Voters, count.Lot = []uint32{2, 2}, 4, 7
	signed := m.cy.signs(proposal.KindCount, count)
	m.settle()
	refuse(t, m.ana.problem(signed), "consent/changed")
}

// crossedAmendments returns a budget of 9,000 that Cy lowered to 8,900 while out of reach, and Bo to 100.
func (m *mill) crossedAmendments() record.ID {
	budget := proposal.Effect{Kind: proposal.EffectBudget, Member: m.cy.id(), Unit: "euro", Amount: 900_000}
	id := m.item(proposal.Terms{Type: tally.TypeSimple}, budget)
	to := func(n int64) any {
		return proposal.FloorAmendBody{Poll: id, Revision: 1, Title: "Amended", Amounts: []int64{n}}
	}
	m.cy.signs(proposal.KindFloorAmend, to(890_000))
	m.bo.sortLater().signs(proposal.KindFloorAmend, to(10_000))
	return id
}

func TestAnotherAmendmentVoidsSupportButNotOpposition(t *testing.T) {
	m := newMill(t, member.Rules)
	id := m.crossedAmendments()
	yes := m.dee.pull(m.bo).signs(m.dee.ballot(id, tally.MarkYes))
	m.eli.pull(m.bo).signs(m.eli.ballot(id, tally.MarkNo))
	closing := m.bo.signs(proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 2})
	m.settle()
	equal(t, "the count", m.ana.proposal(id).Count, proposal.Count{No: 1})
	refuse(t, m.ana.problem(yes), "consent/amount", "10000", "890000")
	refuse(t, m.ana.problem(closing), "consent/amount")
	equal(t, "Dee is asked again", m.ana.c.State().Proposals.Asked(m.ana.proposal(id), m.dee.id()), true)
}

// crossedSettlements returns a cost of 60 that Dee, a treasurer, sees. Bo's phone has made it 900,000 and sorts first.
func (m *mill) crossedSettlements() allowance.Cost {
	m.appoint(m.dee, member.Treasurer)
	small := m.delivered(0, 60)
	phone := m.bo.addDevice("Bo's phone")
	m.all = append(m.all, phone)
	m.settle()
	phone.signs(order.KindDeliver, order.DeliverBody{Order: small.Order, Arrivals: []order.Arrival{{Quantity: 900_000, Net: 100}}})
	phone.signs(order.KindSettle, order.SettleBody{Order: small.Order, Gross: 90_000_000})
	m.bo.sortLater().signs(order.KindSettle, small)
	for c := range m.dee.pull(m.bo).c.State().Allowances.Unreviewed() {
		equal(m.t, "the cost that Dee sees", c.Amount, 6000)
		return c
	}
	panic("there is no cost")
}

func TestApprovalCoversOnlyTheAmountShown(t *testing.T) {
	m := newMill(t, member.Rules)
	cost := m.crossedSettlements()
	approval := m.dee.signs(allowance.KindReview, review(false, cost))
	m.settle()
	refuse(t, m.ana.problem(approval), "consent/amount", "6000", "90000000")
	m.books("after the void approval", 0, 0)
	problem, _ := m.ana.c.State().Problem(approval)
	about, voided := problem.VoidedConsent()
	equal(t, "the signer's task", [2]any{about, voided}, [2]any{cost.Cause, true})
}

func TestRefusalOutlastsAChangedAmount(t *testing.T) {
	m := newMill(t, member.Rules)
	cost := m.crossedSettlements()
	m.dee.signs(allowance.KindReview, review(true, cost))
	m.settle()
	equal(t, "the cost", m.latestCost(cost.Cause).Status, allowance.Declined)
}

func TestNewNoteVoidsNoApproval(t *testing.T) {
	m := newMill(t, member.Rules)
	rent := m.rentInvoice(120_000)
	id := m.do(m.ana, invoice.KindEnter, rent)
	m.cy.sortLater().signs(allowance.KindReview, review(false, m.latestCost(id)))
	rent.Note = "For March"
	m.do(m.ana, invoice.KindEnter, m.correcting(id, rent))
	m.books("after the approval", 120_000, -120_000)
}

func TestConfirmationCoversOnlyTheHoursShown(t *testing.T) {
	m := newMill(t, member.Rules)
	m.appoint(m.cy, member.Treasurer)
	id := m.do(m.bo, hours.KindAdd, work(m.bo, 20_000, 30))
	phone := m.bo.addDevice("Bo's phone")
	m.all = append(m.all, phone)
	m.settle()
	phone.signs(hours.KindCorrect, hours.CorrectBody{Seen: hours.Seen{Entry: id}, Day: 20_000, Minutes: 1440})
	m.bo.sortLater().signs(hours.KindCorrect, hours.CorrectBody{Seen: hours.Seen{Entry: id}, Day: 20_000, Minutes: 60})
	confirmation := m.cy.pull(m.bo).signs(hours.KindReview, hoursReview(id, 1, false))
	m.settle()
	refuse(t, m.ana.problem(confirmation), "consent/changed")
}

// dividendOnUnseenHours returns a pending dividend by hours, after an entry for Dee that only Ana holds.
func (m *mill) dividendOnUnseenHours() record.ID {
	m.startPeriods()
	m.appoint(m.eli, member.Auditor)
	m.do(m.ana, invoice.KindEnter, m.issuedInvoice("1", 100_000))
	p := m.closeOpenPeriod()
	m.do(m.eli, period.KindSign, period.SignBody{Period: 1, Digest: p.Digest})
	day := bank.DayOf(p.First.Start())
	m.do(m.ana, hours.KindAdd, work(m.bo, day, 60))
	m.ana.signs(hours.KindAdd, work(m.dee, day, 1440))
	terms := period.DividendBody{Unit: "euro", Amount: 100_000, From: 1, To: 1, Cash: 100, Hours: true}
	return m.bo.sortLater().open(proposal.NewEffect(proposal.EffectDividend, terms))
}

func TestVoteOnDividendCoversOnlyTheHoursShown(t *testing.T) {
	m := newMill(t, member.Rules)
	id, before := m.dividendOnUnseenHours(), m.euros(m.dee.id())
	var last record.ID
	for _, d := range []*testDevice{m.bo, m.cy, m.eli} {
		last = d.pull(m.bo).signs(d.ballot(id, tally.MarkYes))
	}
	m.settle()
	refuse(t, m.ana.problem(last), "consent/changed")
	equal(t, "Dee's balance", m.euros(m.dee.id()), before)
	for _, d := range []*testDevice{m.bo, m.cy, m.eli} {
		d.signs(d.ballot(id, tally.MarkYes))
	}
	m.settle()
	equal(t, "Dee's part once the voters have seen it", m.euros(m.dee.id())-before, 96_000)
}

func TestOlderRulesWaitOnlyForWhatCanChange(t *testing.T) {
	waits := func(d *testDevice, want bool) func(string, any) {
		return func(kind string, body any) {
			t.Helper()
			if why := d.tries(kind, body); want {
				refuse(t, why, coop.Unconfirmed)
			} else {
				equal(t, kind, why, "")
			}
		}
	}
	m := newMill(t, rules3)
	id := m.crossedNominations()
	waits(m.cy, true)(m.cy.ballot(id, 1))
	waits(m.cy, false)(m.cy.ballot(id, 0))
	m.settle()
	waits(m.cy, false)(m.cy.ballot(id, 1))

	id = m.crossedAmendments()
	waits(m.bo, true)(m.bo.ballot(id, tally.MarkYes))
	waits(m.bo, false)(m.bo.ballot(id, tally.MarkNo))
	m.settle()

	id = m.dividendOnUnseenHours()
	waits(m.bo, true)(m.bo.ballot(id, tally.MarkYes))
}
