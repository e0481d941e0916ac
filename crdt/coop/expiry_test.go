package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
)

func (d *testDevice) writePersonal(schema, field, text string) record.ID {
	ops := []document.Op{document.Put("about", d.id().String()), document.Put(field, text)}
	return d.act(document.KindCreate, document.Create{Schema: schema, Ops: ops}.Encode())
}

func (d *testDevice) writeProfile(contact string) record.ID {
	return d.writePersonal(member.ProfileSchemaName, "contact", contact)
}

func (d *testDevice) writeApplication(text string) record.ID {
	return d.writePersonal(member.ApplicationSchemaName, "text", text)
}

// eraseDue writes what [coop.Coop.DueErasures] returns, and returns how many records that was.
func (d *testDevice) eraseDue() int {
	d.w.t.Helper()
	due := d.c.DueErasures(d.device())
	for _, a := range due {
		d.act(a.Kind, a.Body)
	}
	return len(due)
}

// expire commits everything, lets the teller erase what is due, and commits that.
func (m *mill) expire() {
	m.t.Helper()
	m.settle()
	m.ana.eraseDue()
	m.settle()
	equal(m.t, "records that are still due", m.ana.eraseDue(), 0)
}

// leave commits a departure. The leaver takes no further part.
func (m *mill) leave(who *testDevice) {
	who.act(member.KindLeave, nil)
	m.settle()
	m.all = without(m.all, who)
}

func without(all []*testDevice, who *testDevice) (rest []*testDevice) {
	for _, d := range all {
		if d != who {
			rest = append(rest, d)
		}
	}
	return rest
}

// turnDown has the members reject a proposal to make a guest a member.
func (m *mill) turnDown(guest *testDevice) record.ID {
	m.t.Helper()
	id := m.ana.pull(guest).open(promotion(guest))
	for _, d := range m.all {
		if d.pull(m.ana).proposal(id).Status == proposal.StatusOpen {
			d.vote(id, proposal.No)
			m.ana.pull(d)
		}
	}
	m.settle()
	equal(m.t, "the proposal", m.ana.proposal(id).Status, proposal.StatusRejected)
	return id
}

func (m *mill) owe(who *testDevice) {
	debt := who.pay(m.ana.id(), 100)
	m.ana.pull(who).act(ledger.KindAccept, answer(debt))
	m.settle()
}

func expiring(b coop.ExpireBody, docs ...record.ID) []byte {
	b.Docs = docs
	return record.MarshalFields(b)
}

func TestDepartureErasesApplicationAndSettledProfile(t *testing.T) {
	m := newMill(t, member.Rules)
	m.dee.writeApplication("I was ill")
	m.dee.writeProfile("14 Alder Row")
	m.dee.offer("Eggs")
	m.expire()
	equal(t, "a member's profile", m.ana.has("14 Alder Row"), true)
	m.leave(m.dee)
	equal(t, "records due from someone who is no teller", m.bo.eraseDue(), 0)
	m.expire()
	equal(t, "the application", m.bo.has("I was ill"), false)
	equal(t, "the profile", m.bo.has("14 Alder Row"), false)
	equal(t, "the listing", m.bo.has("Eggs"), true)
	same(m.bo, m.bo.restart(), m.desk("Ana", "newcomer", m.bo.held))
}

func TestProfileStaysUntilBalanceIsSettled(t *testing.T) {
	m := newMill(t, member.Rules)
	profile := m.dee.writeProfile("14 Alder Row")
	m.dee.writeApplication("I was ill")
	m.owe(m.dee)
	m.leave(m.dee)
	m.expire()
	equal(t, "the application", m.ana.has("I was ill"), false)
	equal(t, "a debtor's profile", m.ana.has("14 Alder Row"), true)
	m.ana.refusedWith("personal/needed", coop.KindExpire,
		expiring(coop.ExpireBody{Person: m.dee.id(), Profile: true}, profile))
	m.ana.pay(m.dee.id(), 100)
	m.expire()
	equal(t, "the profile after the debt is paid", m.ana.has("14 Alder Row"), false)
}

func TestSharesAndReservationsAreNotSettled(t *testing.T) {
	m := newMill(t, member.Rules)
	m.dee.pay(m.bo.id(), 100)
	m.settle()
	s := m.ana.c.State()
	equal(t, "with a reservation", s.Settled(m.dee.id()), false)
	equal(t, "with nothing", s.Settled(m.cy.id()), true)
	s.Books.Classes.Put("a", period.ShareClass{})
	s.Books.Holdings.Put(period.HoldingKey{Code: "a", Holder: m.cy.id()}, period.Holding{Count: 1, Returning: 1})
	equal(t, "with a share under notice", s.Settled(m.cy.id()), false)
}

func TestAdminRecordsALeaversRequest(t *testing.T) {
	m := newMill(t, member.Rules)
	m.dee.writeProfile("14 Alder Row")
	m.owe(m.dee)
	request := record.MarshalFields(coop.ForgetBody{Person: m.dee.id()})
	m.ana.refusedWith("personal/not-gone", coop.KindForget, request)
	m.leave(m.dee)
	m.bo.refusedWith("personal/not-admin", coop.KindForget, request)
	m.ana.act(coop.KindForget, request)
	m.ana.refusedWith("personal/asked", coop.KindForget, request)
	m.expire()
	equal(t, "the profile", m.ana.has("14 Alder Row"), false)

	back := m.ana.rejoin("Dee", "new laptop")
	back.writeProfile("2 Birch Lane")
	m.all = append(m.all, back)
	m.leave(back)
	m.expire()
	equal(t, "the profile after a second departure", m.ana.has("2 Birch Lane"), true)
}

func TestRefusalErasesOnlyTheApplicationThatWasJudged(t *testing.T) {
	m := newMill(t, member.Rules)
	gil, hal := m.ana.join("Gil"), m.ana.join("Hal")
	first, profile, other := gil.writeApplication("I was ill"), gil.writeProfile("Flat 3"), hal.writeApplication("Hello")
	refused := func(who *testDevice, b coop.ExpireBody, doc record.ID) {
		t.Helper()
		b.Person = who.id()
		m.ana.refusedWith("personal/needed", coop.KindExpire, expiring(b, doc))
	}
	withdrawn := m.ana.pull(gil, hal).open(promotion(gil))
	m.ana.act(proposal.KindWithdraw, withdrawal(withdrawn))
	refused(gil, coop.ExpireBody{Refusal: withdrawn}, first)
	refusal := m.turnDown(gil)
	second := gil.pull(m.ana).writeApplication("I am well")
	m.ana.pull(gil)
	refused(gil, coop.ExpireBody{Refusal: refusal}, second)
	refused(gil, coop.ExpireBody{Refusal: refusal, Profile: true}, profile)
	refused(hal, coop.ExpireBody{Refusal: refusal}, other)

	again := m.ana.open(promotion(gil))
	m.expire()
	equal(t, "while another proposal is open", m.ana.has("I was ill"), true)
	m.ana.act(proposal.KindWithdraw, withdrawal(again))
	m.expire()
	equal(t, "the first application", m.ana.has("I was ill"), false)
	equal(t, "the second", m.ana.has("I am well"), true)
	equal(t, "the guest's profile", m.ana.has("Flat 3"), true)
}

func TestExpiryNamesOnlyTheLeaversDocuments(t *testing.T) {
	m := newMill(t, member.Rules)
	others, own := m.bo.writeProfile("Flat 3"), m.dee.writeApplication("Hello")
	m.leave(m.dee)
	b := coop.ExpireBody{Person: m.dee.id()}
	m.ana.refusedWith("erase/of-another", coop.KindExpire, expiring(b, own, others))
	m.ana.refusedWith("personal/count", coop.KindExpire, expiring(b))
	m.ana.refusedWith("personal/needed", coop.KindExpire, expiring(coop.ExpireBody{Person: m.bo.id()}, others))
	m.bo.refusedWith("close/not-teller", coop.KindExpire, expiring(b, own))
	equal(t, "erasures", m.ana.c.State().Erasures.Len(), 0)
}

func TestExpiryNeedsMostTellers(t *testing.T) {
	_, tellers := foundUpgraded(t, "Ana", "Ben", "Cleo")
	ana, ben := tellers[0], tellers[1]
	dee := ana.join("Dee")
	doc := dee.writeApplication("I was ill")
	dee.act(member.KindLeave, nil)
	equal(t, "due before the departure is committed", ana.pull(dee).eraseDue(), 0)
	commitAll(tellers...)
	equal(t, "due from one teller", ana.eraseDue(), 1)
	equal(t, "due from it again", ana.eraseDue(), 0)
	ana.refusedWith("close/twice", coop.KindExpire, expiring(coop.ExpireBody{Person: dee.id()}, doc))
	commitAll(tellers...)
	equal(t, "there on the word of one", ana.has("I was ill"), true)
	ben.eraseDue()
	commitAll(tellers...)
	equal(t, "there on the word of two", ana.has("I was ill"), false)
	equal(t, "due from the third", tellers[2].eraseDue(), 0)
}

func TestOverdueDataGoesAtAdoption(t *testing.T) {
	m := newMill(t, 3)
	gil := m.ana.join("Gil")
	gil.writeApplication("I was ill")
	profile := m.dee.writeProfile("14 Alder Row")
	m.turnDown(gil)
	m.leave(m.dee)
	m.expire()
	m.ana.refusedWith("act/unknown", coop.KindExpire, expiring(coop.ExpireBody{Person: m.dee.id(), Profile: true}, profile))
	equal(t, "there under rules 3", m.ana.has("I was ill") && m.ana.has("14 Alder Row"), true)
	m.adopt(member.Rules)
	m.expire()
	equal(t, "there under rules 4", m.ana.has("I was ill") || m.ana.has("14 Alder Row"), false)
}

func TestRefusedGuestErasesOwnApplicationUnderOlderRules(t *testing.T) {
	m := newMill(t, 3)
	gil := m.ana.join("Gil")
	gil.writeApplication("I was ill")
	equal(t, "due before the refusal", gil.eraseDue(), 0)
	m.turnDown(gil)
	equal(t, "due after it", gil.pull(m.ana).eraseDue(), 1)
	commitAll(m.ana.pull(gil))
	equal(t, "the application", m.ana.has("I was ill"), false)
}

func TestDealNeedsNoTitleUnderRules4(t *testing.T) {
	m := newMill(t, 3)
	request := requestOf(m.ana, m.ana.offer("Lift to dialysis"), 100)
	request.Title = ""
	m.bo.pull(m.ana).refusedWith("deal/title", deal.KindRequest, record.MarshalFields(request))
	m.adopt(member.Rules)
	m.do(m.bo, deal.KindRequest, request)
}
