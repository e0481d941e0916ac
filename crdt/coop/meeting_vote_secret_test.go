package coop_test

import (
	"crypto/rand"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
)

func (m *mill) secretPoll(t proposal.Terms, effects ...proposal.Effect) record.ID {
	t.Secret = true
	id := m.opens(m.ana, t, effects...)
	m.do(m.bo, proposal.KindSupport, proposal.SupportBody{Poll: id})
	return id
}

func TestSecretBallotsOfFewPeopleStayEncrypted(t *testing.T) {
	tier.Long(t)
	m := newMill(t, member.Rules)
	m.bylaw(member.ProxyMax, 2, "")
	work := m.withTrustees()
	m.grow(12)
	simple := proposal.Terms{Type: tally.TypeSimple}

	byProxy := m.secretPoll(simple)
	for i, holder := range []*testDevice{m.ana, m.ana, m.eli} {
		m.do(m.all[5+i], proposal.KindProxy, proposal.ProxyBody{Holder: holder.id()})
		holder.seals(byProxy, m.all[5+i].id(), yes)
	}
	for _, d := range []*testDevice{m.ana, m.eli, m.bo} {
		d.seals(byProxy, d.id(), no)
	}
	m.closePoll(byProxy)
	m.ends(byProxy, rejected, proposal.EndTooFew)

	hopeless := m.secretPoll(simple, proposal.Effect{Kind: proposal.EffectExpel, Member: m.all[11].id()})
	for _, d := range m.all[:5] {
		d.seals(hopeless, d.id(), yes)
	}
	m.closePoll(hopeless)
	work()
	m.ends(hopeless, rejected, proposal.EndHopeless)
	equal(t, "decrypted", m.ana.c.State().Proposals.SecrecyOf(hopeless).Decrypted(), false)
}

func TestOneAbsenteeCannotVetoASecretPoll(t *testing.T) {
	tier.Long(t)
	m := newMill(t, member.Rules)
	work := m.withTrustees()
	m.bylaw(member.SecretPeople, 1, "")
	guest := m.ana.join("Gus")
	id := m.secretPoll(proposal.Terms{Type: tally.TypeSimple}, promotion(guest))
	for _, d := range m.all[:4] {
		d.seals(id, d.id(), yes)
	}
	m.closePoll(id)
	work()
	equal(t, "admitted", m.ana.member(guest).Full(), true)
}

func TestSecretElectionCanBeLost(t *testing.T) {
	tier.Long(t)
	h := newHall(t, 7)
	work := h.withTrustees()
	id := h.secretPoll(h.electionTerms(tally.TypeApprove, 1, h.cy, h.dee), fill("cook"))
	h.grow(8)
	equal(t, "voters after the key was taken", len(h.ana.proposal(id).Voters), 7)
	for i, d := range h.all[:7] {
		if i < 3 {
			d.seals(id, d.id(), 0, 1)
		} else {
			d.seals(id, d.id())
		}
	}
	h.settle()
	h.end(id)
	b, _ := h.bo.c.State().Proposals.EncryptBallot(id, h.bo.id(), nil, rand.Reader)
	h.refused(h.bo, "room/concluded", proposal.KindSecretBallot, b)
	h.closePoll(id)
	work()
	h.ends(id, rejected, "")
	equal(t, "votes for none", h.ana.c.State().Proposals.Recount(h.ana.c.People(), h.ana.proposal(id)).First.None, 4)
}
