package coop_test

import (
	"fmt"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/shelf"
	"coop/crdt/rules/shift"
	"coop/crdt/rules/tally"
)

// mill is a co-op of five members. Ana is its only teller and holds the founder's roles.
type mill struct {
	*world
	ana, bo, cy, dee, eli *testDevice
	all                   []*testDevice
	till                  record.ID
}

func newMill(t *testing.T, rules int64) *mill {
	w, founders := found(t, "Ana")
	m := &mill{world: w, ana: founders[0], all: founders[:1:1], till: bank.AccountID(w.id, "Till")}
	m.adopt(rules)
	m.decide(proposal.NewEffect(proposal.EffectOutside,
		bank.AccountBody{Name: "Till", Unit: "euro", Kind: ledger.OwnerCash, Currency: "EUR"}))
	var ids []record.ID
	for _, who := range []string{"Bo", "Cy", "Dee", "Eli"} {
		d := m.ana.join(who)
		m.all, ids = append(m.all, d), append(ids, d.id())
	}
	m.bo, m.cy, m.dee, m.eli = m.all[1], m.all[2], m.all[3], m.all[4]
	m.decide(proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs(ids)})
	return m
}

// eachRules runs a test under rules 2, where it finds the released behaviour, and under the latest.
func eachRules(t *testing.T, test func(t *testing.T, m *mill, closed bool)) {
	for _, rules := range []int64{2, member.Rules} {
		t.Run(fmt.Sprint("rules", rules), func(t *testing.T) {
			m := newMill(t, rules)
			test(t, m, rules > 2)
			m.settle()
			same(m.ana, m.desk("Ana", "replay", m.ana.held))
			restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
			equal(t, "digest from the caches", restored.State().Digest(), m.ana.c.State().Digest())
		})
	}
}

func (m *mill) adopt(rules int64) {
	m.decide(proposal.Effect{Kind: proposal.EffectRules, Amount: rules})
}

func (m *mill) settle() {
	m.ana.pull(m.all...)
	commitAll(m.ana)
	for _, d := range m.all {
		d.pull(m.ana)
	}
}

func (m *mill) decide(effects ...proposal.Effect) {
	m.t.Helper()
	noneFailed(m.t, m.decided(effects...))
}

func (m *mill) decided(effects ...proposal.Effect) proposal.Proposal {
	m.t.Helper()
	id := m.ana.decide(m.all[1:], effects...)
	m.settle()
	return m.ana.proposal(id)
}

func (m *mill) appoint(who *testDevice, role string) {
	m.decide(proposal.Effect{Kind: proposal.EffectOffice, Member: who.id(), Name: role, On: true})
}

// force signs an act without trying it, commits it, and returns why it was rejected.
func (m *mill) force(who *testDevice, kind string, body []byte) (id record.ID, problem string) {
	id = who.write(kind, body)
	m.settle()
	return id, m.ana.problem(id)
}

// do commits an act that has a field list, and expects the node and the rules to allow it.
func (m *mill) do(who *testDevice, kind string, fields any) record.ID {
	m.t.Helper()
	equal(m.t, "trial of "+kind, errorText(who.c.Try(who.device(), kind, record.MarshalFields(fields))), "")
	id, problem := m.force(who, kind, record.MarshalFields(fields))
	equal(m.t, kind, problem, "")
	return id
}

// hole expects a node to refuse an act. Signed anyway, it is rejected only if the hole is closed.
func (m *mill) hole(closed bool, who *testDevice, code, kind string, body []byte) {
	m.t.Helper()
	refuse(m.t, errorText(who.c.Try(who.device(), kind, body)), code)
	if _, problem := m.force(who, kind, body); closed {
		refuse(m.t, problem, code)
	} else {
		equal(m.t, kind+" under the released rules", problem, "")
	}
}

func (m *mill) refused(who *testDevice, code, kind string, fields any) {
	m.t.Helper()
	m.hole(true, who, code, kind, record.MarshalFields(fields))
}

func (m *mill) euros(owner record.ID) int64 {
	return m.ana.c.State().Committed.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: owner}).Balance
}

func (m *mill) cash(line bank.LineBody) bank.BookBody {
	return bank.BookBody{Account: m.till, Lines: []bank.LineBody{line}}
}

// topUp books cash for a member.
func (m *mill) topUp(who *testDevice, amount int64) {
	line := m.cash(bank.LineBody{Day: 20_000, Amount: amount, N: 1, Other: who.id()})
	m.do(m.ana, bank.KindBook, line)
	m.do(m.cy, bank.KindBook, line)
}

// closePoll closes the current round of a poll as the teller.
func (m *mill) closePoll(id record.ID) {
	kind, body := m.ana.pull(m.all...).c.State().Proposals.PollOf(id).CloseRecord(m.ana.key)
	m.ana.act(kind, body)
	m.settle()
}

func (m *mill) suspend(who *testDevice) {
	id := m.ana.open(proposal.Effect{Kind: proposal.EffectSuspend, Member: who.id(), Days: 90})
	for _, d := range m.all {
		if d != who {
			d.pull(m.ana).vote(id, proposal.Yes)
		}
	}
	m.closePoll(id)
	equal(m.t, "suspended", m.ana.c.People().Suspensions.Has(who.id()), true)
}

// tiedErasure opens a poll that would erase doc, lets it tie, and returns its run-off, in which everyone has voted.
func (m *mill) tiedErasure(doc record.ID, afterTie func()) record.ID {
	terms := proposal.Terms{Type: tally.TypeApprove, Choices: []proposal.Choice{{Text: "Now"}, {Text: "Soon"}}}
	terms.Title, terms.Rule, terms.ClosesAt = "Erase it", proposal.Governance, 1
	terms.Effects = []proposal.Effect{{Kind: proposal.EffectErase, Doc: doc}}
	kind, body, err := terms.Record(m.ana.c.People(), m.ana.id())
	equal(m.t, "terms", errorText(err), "")
	first := m.ana.act(kind, body)
	cast := func(poll record.ID, marks ...uint16) {
		for _, d := range m.all {
			d.pull(m.ana).act(proposal.KindBallot, record.MarshalFields(proposal.BallotBody{Poll: poll, Revision: 1, Marks: marks}))
		}
	}
	cast(first, 0, 1)
	m.closePoll(first)
	afterTie()
	cast(proposal.RunOffID(first), 0)
	m.closePoll(proposal.RunOffID(first))
	return proposal.RunOffID(first)
}

func TestRunOffErasesWhatEveryNodeHolds(t *testing.T) {
	for _, arrival := range []string{"before the poll", "before the run-off", "afterwards"} {
		t.Run(arrival, func(t *testing.T) {
			eachRules(t, func(t *testing.T, m *mill, closed bool) {
				m.decide(proposal.Effect{Kind: proposal.EffectBylaw, Name: "approve-tie", Text: "again"})
				phone := m.eli.addDevice("Eli's phone")
				m.settle()
				doc := phone.offer("Apples")
				arrive := func(when string) {
					if when == arrival {
						m.ana.pull(phone)
					}
				}
				arrive("before the poll")
				runOff := m.tiedErasure(doc, func() { arrive("before the run-off") })
				arrive("afterwards")
				want := arrival == "before the poll" || arrival == "before the run-off" && !closed
				equal(t, "status", m.ana.proposal(runOff).Status, proposal.StatusPassed)
				equal(t, "erased", m.ana.c.State().Committed.Erasures.Has(doc), want)
				early := m.desk("Ana", "listing first", phone.held).pull(m.ana)
				equal(t, "erased where the listing came first", early.c.State().Committed.Erasures.Has(doc), want)
			})
		})
	}
}

// recoveryPoll returns the body of a poll that recovers Eli's account, which no node would write.
func (m *mill) recoveryPoll() (proposal.Terms, []byte) {
	request, err := member.NewRecoveryRequest(member.JoinRequestTerms{Coop: m.id, Recovers: m.eli.id(), Name: "Eli", DeviceName: "new"},
		key("Eli's new root"), key("Eli's new laptop"))
	equal(m.t, "card", errorText(err), "")
	terms := proposal.Terms{Type: tally.TypeConsent}
	terms.Title, terms.Rule, terms.ClosesAt = "New keys", proposal.Governance, 1
	terms.Effects = []proposal.Effect{{Kind: proposal.EffectRecover, Member: m.eli.id(), Body: request.Encode()}}
	effect := record.MarshalFields(proposal.Effect{Member: m.eli.id(), Body: request.Encode()})
	return terms, record.MarshalFields(proposal.PollBody{
		Title: terms.Title, Rule: terms.Rule, ClosesAt: 1, Electorate: member.Roll(m.ana.c.People().Voters()),
		Effects: []proposal.EncodedEffect{{Kind: proposal.EffectRecover, Body: effect}},
	})
}

func TestPollCannotRecover(t *testing.T) {
	eachRules(t, func(t *testing.T, m *mill, closed bool) {
		terms, body := m.recoveryPoll()
		_, _, err := terms.Record(m.ana.c.People(), m.ana.id())
		refuse(t, errorText(err), proposal.KeysByPoll)
		equal(t, "offered for a consent poll", proposal.MayCarry(tally.TypeConsent, proposal.EffectRecover), false)
		id, problem := m.force(m.ana, proposal.KindPoll, body)
		if closed {
			refuse(t, problem, proposal.KeysByPoll)
			return
		}
		equal(t, "under the released rules", problem, "")
		m.adopt(member.Rules)
		for _, d := range m.all[:3] {
			d.vote(id, proposal.Yes)
		}
		m.settle()
		refuse(t, m.ana.proposal(id).Failed[0].Error(), proposal.KeysByPoll)
		equal(t, "the old device is still authorized", m.ana.c.Stands(m.eli.device()), true)
	})
}

func (m *mill) startPeriods() {
	m.decide(proposal.Effect{Kind: proposal.EffectBylaw, Name: member.PeriodFirst, Amount: 202701},
		proposal.NewEffect(proposal.EffectLevy, period.LevyBody{Name: "Dues", Unit: "euro", Kind: "dues", Amount: 500}))
}

func TestSoleTellerNeedsAWitness(t *testing.T) {
	eachRules(t, func(t *testing.T, m *mill, closed bool) {
		m.startPeriods()
		second := m.ana.addDevice("Ana's phone")
		guest := m.ana.join("Gus")
		m.all = append(m.all, second, guest)
		m.settle()
		end := period.EndBody{Period: 1}
		m.do(m.ana, period.KindEnd, end)
		if !closed {
			equal(t, "dues under the released rules", m.euros(m.bo.id()), -500)
			m.refused(m.bo, "close/not-teller", period.KindEnd, period.EndBody{Period: 2})
			return
		}
		m.refused(m.ana, "close/twice", period.KindEnd, end)
		m.refused(m.ana, "period/not-open", period.KindEnd, period.EndBody{Period: 2})
		m.refused(second, "close/not-teller", period.KindEnd, end)
		m.refused(guest, "close/not-teller", period.KindEnd, end)
		m.all = m.all[:5]
		m.suspend(m.eli)
		m.refused(m.eli, "close/not-teller", period.KindEnd, end)
		equal(t, "dues before a witness", m.euros(m.bo.id()), 0)

		february := time.Date(2027, 2, 1, 0, 0, 0, 0, time.UTC)
		due, next := m.bo.c.Due(m.bo.device(), february.Add(-time.Hour))
		equal(t, "due before the end", len(due), 0)
		equal(t, "next", next, february)
		due, _ = m.bo.c.Due(m.bo.device(), february)
		m.cy.act(due[0].Kind, due[0].Body) // two witnesses at once
		m.bo.act(due[0].Kind, due[0].Body)
		m.settle()
		equal(t, "dues with a witness", m.euros(m.bo.id()), -500)
		due, _ = m.bo.c.Due(m.bo.device(), february.AddDate(1, 0, 0))
		equal(t, "due before the teller has ended the next", len(due), 0)

		m.do(m.bo, period.KindEnd, period.EndBody{Period: 2})
		m.refused(m.cy, "period/witnessed", period.KindEnd, period.EndBody{Period: 2})
		equal(t, "dues on a witness's word", m.euros(m.bo.id()), -500)
		m.do(m.ana, period.KindEnd, period.EndBody{Period: 2})
		equal(t, "dues of two periods", m.euros(m.bo.id()), -1000)
	})
}

func TestSoleMemberNeedsNoWitness(t *testing.T) {
	_, desks := foundUpgraded(t, "Ana")
	ana := desks[0]
	ana.decide(nil, proposal.Effect{Kind: proposal.EffectBylaw, Name: member.PeriodFirst, Amount: 202701})
	ana.act(period.KindEnd, record.MarshalFields(period.EndBody{Period: 1}))
	equal(t, "closed periods", ana.c.State().Books.Closed(), 1)
}

func TestSuspendedMemberSignsNothing(t *testing.T) {
	eachRules(t, func(t *testing.T, m *mill, closed bool) {
		m.appoint(m.eli, member.Treasurer)
		early := m.do(m.bo, fund.KindClaim, fund.ClaimBody{Unit: "euro", Amount: 700, Text: "Soap"})
		m.do(m.eli, fund.KindClaimAnswer, fund.AnswerBody{ID: early, Yes: true})
		work := shift.OpenBody{Title: "Packing", Places: 2, Slots: []shift.Span{{From: 1, Until: 2}}}
		packing := m.do(m.eli, shift.KindOpen, work)
		m.suspend(m.eli)
		forbidden := func(kind string, fields any) {
			t.Helper()
			m.hole(closed, m.eli, "member/suspended", kind, record.MarshalFields(fields))
		}
		line := m.cash(bank.LineBody{Day: 20_800, Amount: 50_000, N: 1, Other: m.eli.id()})
		m.do(m.ana, bank.KindBook, line)
		forbidden(bank.KindBook, line)
		equal(t, "the deposit waits", m.euros(m.eli.id()) == 0, closed)
		equal(t, "may sign", bank.SignersOf(m.ana.c.People()).May(m.eli.id()), !closed)

		claim := m.do(m.bo, fund.KindClaim, fund.ClaimBody{Unit: "euro", Amount: 1000, Text: "Paint"})
		forbidden(fund.KindClaimAnswer, fund.AnswerBody{ID: claim, Yes: true})
		m.do(m.cy, fund.KindClaimAnswer, fund.AnswerBody{ID: early, Yes: true})
		equal(t, "an earlier approval has lapsed", m.euros(m.bo.id()) == 0, closed)

		forbidden(shift.KindOpen, work)
		call := meeting.CallBody{Title: "Spring", Doc: record.ID{1}, Version: []record.ID{{1}}, Start: 1,
			Chair: m.bo.id(), Secretary: m.cy.id()}
		forbidden(meeting.KindCall, call)
		call.Chair = m.eli.id()
		m.hole(closed, m.bo, "meeting/officer", meeting.KindCall, record.MarshalFields(call))
		if closed {
			m.do(m.bo, shift.KindCancel, shift.SlotBody{Shift: packing, Slot: 1})
		}
	})
}

func TestPayoutIsPaidOrDeclined(t *testing.T) {
	eachRules(t, func(t *testing.T, m *mill, closed bool) {
		m.topUp(m.bo, 9000)
		request := func() (bank.LineBody, bank.DeclineBody) {
			id := m.do(m.bo, bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: 2000})
			return bank.LineBody{Day: 20_001, Amount: -2000, N: 1, Other: bank.SuspenseID(m.id), Payout: id},
				bank.DeclineBody{Payout: id}
		}
		line, decline := request()
		m.do(m.ana, bank.KindBook, m.cash(line))
		twin := line
		twin.N = 2
		m.hole(closed, m.ana, "bank/payout-in-line", bank.KindBook, record.MarshalFields(m.cash(twin)))
		m.hole(closed, m.ana, "bank/payout-in-line", bank.KindPayoutDecline, record.MarshalFields(decline))
		if closed {
			m.do(m.ana, bank.KindBook, m.cash(bank.LineBody{Day: line.Day, Amount: line.Amount, N: 1})) // removes it
			m.do(m.ana, bank.KindPayoutDecline, decline)
		}
		equal(t, "balance after declining", m.euros(m.bo.id()), 9000)
		line.N = 3
		m.hole(closed, m.ana, "bank/payout-over", bank.KindBook, record.MarshalFields(m.cash(line)))

		line, decline = request()
		line.N = 4
		m.do(m.ana, bank.KindBook, m.cash(line))
		if !closed {
			m.adopt(member.Rules) // a line that is waiting binds its payout from then on
		}
		m.refused(m.ana, "bank/payout-in-line", bank.KindPayoutDecline, decline)
		m.do(m.cy, bank.KindBook, m.cash(line))
		m.refused(m.ana, "bank/payout-unknown", bank.KindPayoutDecline, decline)
		equal(t, "balance after paying", m.euros(m.bo.id()), 7000)
	})
}

// refundOfRefund pays, refunds, and returns the body that refunds the refund.
func (m *mill) refundOfRefund() []byte {
	back := func(to *testDevice, id record.ID) []byte {
		return record.Marshal(ledger.TransferBody{To: to.id(), Unit: "hour", Amount: 400, Reverses: id})
	}
	paid := m.ana.pay(m.bo.id(), 400)
	m.bo.pull(m.ana).act(ledger.KindAccept, answer(paid))
	refund, problem := m.force(m.bo, ledger.KindTransfer, back(m.ana, paid))
	equal(m.t, "the refund", problem, "")
	return back(m.bo, refund)
}

func TestRefundIsFinal(t *testing.T) {
	eachRules(t, func(t *testing.T, m *mill, closed bool) {
		m.hole(closed, m.ana, "reversal/of-reversal", ledger.KindTransfer, m.refundOfRefund())
	})
	w, desks := found(t, "Ana") // rules 1 have no levy to avoid
	m := &mill{world: w, ana: desks[0], bo: desks[0].join("Bo")}
	m.all = []*testDevice{m.ana, m.bo}
	equal(t, "under rules 1", errorText(m.ana.c.Try(m.ana.device(), ledger.KindTransfer, m.refundOfRefund())), "")
}

func TestShareCapitalFollowsItsRegister(t *testing.T) {
	eachRules(t, func(t *testing.T, m *mill, closed bool) {
		m.decide(proposal.NewEffect(proposal.EffectCapital, period.CapitalBody{Code: "basic", Unit: "euro", Price: 200}))
		var capital record.ID
		for id, o := range m.ana.c.State().Ledger.Owners.All() {
			if o.Kind == ledger.OwnerCapital {
				capital = id
			}
		}
		line := bank.LineBody{Day: 20_800, Amount: 2000, N: 1, Other: capital}
		m.hole(closed, m.ana, "bank/counter-account", bank.KindBook, record.MarshalFields(m.cash(line)))
		adjust := period.AdjustBody{From: capital, To: m.id, Unit: "euro", Amount: 2000}
		failure := func() string { return m.decided(proposal.NewEffect(proposal.EffectAdjust, adjust)).Failed[0].Error() }
		if closed {
			refuse(t, failure(), "adjust/share-capital")
			return
		}
		m.force(m.bo, bank.KindBook, record.MarshalFields(m.cash(line)))
		equal(t, "capital under the released rules", m.euros(capital), 2000)
		m.adopt(member.Rules)
		adjust.Corrects = bank.Key{Account: m.till, Day: line.Day, Amount: line.Amount, N: 1}.Payment()
		equal(t, "undoing the entry", failure(), "")
		refuse(t, failure(), "adjust/share-capital")
		equal(t, "capital", m.euros(capital), 0)
	})
}

func (m *mill) stock(line shelf.StockLine) {
	line.Code, line.Name, line.Per = "oil", "Oil", 1
	m.do(m.ana, shelf.KindStock, shelf.StockBody{Unit: "euro", Lines: []shelf.StockLine{line}})
}

func (m *mill) take(who *testDevice, quantity, price int64) record.ID {
	return m.do(who, shelf.KindTake, shelf.TakeBody{Lines: []shelf.TakeLine{{Code: "oil", Quantity: quantity, Price: price}}})
}

func TestPreviousShelfPriceLapses(t *testing.T) {
	for name, next := range map[string]shelf.StockLine{"delivery": {Price: 890, Change: 10}, "count": {Price: 890, Counted: true}} {
		t.Run(name, func(t *testing.T) {
			eachRules(t, func(t *testing.T, m *mill, closed bool) {
				m.stock(shelf.StockLine{Price: 9, Change: 10})
				m.stock(shelf.StockLine{Price: 890})
				m.stock(shelf.StockLine{Price: 890}) // neither a count nor a delivery
				m.take(m.bo, 1, 9)
				equal(t, "a purchase that crossed the change", m.euros(m.bo.id()), -9)
				m.stock(next)
				id := m.take(m.cy, 1, 9)
				b, _ := m.ana.c.State().Shop.Bookings.Get(id)
				equal(t, "paid at the old price", m.euros(m.cy.id()) == -9, !closed)
				equal(t, "unpaid at the new price", b.Status == shelf.Unpaid && b.Total == 890, closed)
			})
		})
	}
}

// TestLaterTablesOfCopiesAreIndependent adopts rules on one of two copies of a state, which share the later tables
// until then.
func TestLaterTablesOfCopiesAreIndependent(t *testing.T) {
	m := newMill(t, 2)
	m.stock(shelf.StockLine{Price: 890, Change: 10})
	booking := m.take(m.bo, 1, 890)
	before := m.ana.c.State()
	digest := before.Digest()
	m.adopt(member.Rules)
	m.do(m.ana, shelf.KindRefund, shelf.BookingBody{Booking: booking})
	equal(t, "costs", m.ana.c.State().Allowances.Costs.Len(), 1)
	equal(t, "costs in the earlier state", before.Allowances.Costs.Len(), 0)
	equal(t, "digest of the earlier state", before.Digest(), digest)
	equal(t, "schemas of version 1", coop.SchemaSince("listing"), 1)
}
