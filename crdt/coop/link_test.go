package coop_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// linked has Ana, the only teller, and Bo give first devices to n members.
func (m *mill) linked(n int) (ids []record.ID, devices []*testDevice) {
	m.appoint(m.bo, member.Sponsor)
	ids = m.onPaper(n)
	for i, id := range ids {
		guest := m.bo.join(fmt.Sprint("Neighbour ", i))
		m.all, devices = append(m.all, guest), append(devices, guest)
		m.settle()
		m.signedBy(member.DevicelessChange{Member: id, What: member.ChangeLink, Guest: guest.id()}, m.ana, m.bo)
	}
	return ids, devices
}

func (m *mill) signedBy(c member.DevicelessChange, officers ...*testDevice) {
	for _, d := range officers {
		m.do(d, member.KindDevicelessChange, c)
	}
}

// afterDays has devices write what is due for links that many days from now.
func (m *mill) afterDays(days int, devices ...*testDevice) {
	for _, d := range devices {
		d.ack()
		due, _ := d.c.Due(d.device(), time.UnixMilli(m.clock).AddDate(0, 0, days))
		for _, r := range due {
			if r.Kind == member.KindLinkLapse {
				d.act(r.Kind, r.Body)
			}
		}
		m.settle()
	}
}

func (m *mill) votes(id record.ID) bool { return slices.Contains(m.ana.c.People().Voters(), id) }

func TestLinkedDeviceHasTheAccountButNoSay(t *testing.T) {
	m := newMill(t, member.Rules)
	ids, devices := m.linked(4)
	people, d := m.ana.c.People(), devices[0]
	equal(t, "voters in the app and in the room", [2]int{len(people.Voters()), len(people.RoomVoters())}, [2]int{5, 9})
	restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
	equal(t, "voters in the app after a restart", len(restored.People().Voters()), 5)
	equal(t, "a payment", d.tries(ledger.KindTransfer, transfer(m.id, 100)), "")
	equal(t, "may sign a forced change of tellers", people.Consents(ids[0], d.device()), false)

	line := m.cash(bankLine(20_000, 100, m.ana.id()))
	m.do(m.ana, bank.KindBook, line)
	m.refused(d, "link/unconfirmed", bank.KindBook, line)
	m.refused(d, "link/unconfirmed", member.KindEndorse, member.EndorseBody{Person: ids[1]})
	m.effectFails(proposal.Effect{Kind: proposal.EffectOffice, Member: ids[0], Name: member.Treasurer, On: true}, "link/unconfirmed")
	m.effectFails(proposal.Effect{Kind: proposal.EffectTellers, Keys: []record.Key{d.device()}}, "link/unconfirmed")

	id := m.bo.open(proposal.Effect{Kind: proposal.EffectTellers, Keys: []record.Key{m.bo.device()}})
	for _, d := range append(devices, m.bo) {
		d.pull(m.bo).write(proposal.KindCast, vote(id, proposal.Yes))
	}
	m.settle()
	equal(t, "votes for new tellers", m.ana.proposal(id).Count.Yes, 1)
}

func TestLinkIsConfirmedAfterItsNoticeAndAWitness(t *testing.T) {
	m := newMill(t, member.Rules)
	ids, _ := m.linked(1)
	m.afterDays(13, m.ana, m.cy)
	equal(t, "a vote before the notice is over", m.votes(ids[0]), false)
	m.afterDays(15, m.ana, m.bo)
	equal(t, "a vote on the officers' word", m.votes(ids[0]), false)
	m.afterDays(15, m.cy)
	equal(t, "a vote after a witness", m.votes(ids[0]), true)
}

func TestObjectionLeavesALinkToADecision(t *testing.T) {
	m := newMill(t, member.Rules)
	ids, _ := m.linked(3)
	for _, id := range ids {
		m.do(m.dee, member.KindLinkObject, member.LinkBody{Member: id})
	}
	m.refused(m.cy, "link/not-objected", member.KindLinkObject, member.LinkBody{Member: ids[0], Withdraw: true})
	m.do(m.dee, member.KindLinkObject, member.LinkBody{Member: ids[0], Withdraw: true})
	m.afterDays(15, m.ana, m.cy)
	equal(t, "votes after the notice", [3]bool{m.votes(ids[0]), m.votes(ids[1]), m.votes(ids[2])}, [3]bool{true})
	m.decide(proposal.Effect{Kind: proposal.EffectLinks, Members: record.SortIDs(slices.Clone(ids))})
	equal(t, "voters after one decision", len(m.ana.c.People().Voters()), 8)
	restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
	equal(t, "digest from the caches", restored.State().Digest(), m.ana.c.State().Digest())
}
