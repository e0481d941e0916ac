package coop_test

import (
	"fmt"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

func TestDigestHasReasonsOnlyBeforeRules5(t *testing.T) {
	for _, rules := range []int64{4, member.Rules} {
		m := newMill(t, rules)
		for name, reject := range map[string]func(*coop.State, reason.Reason){
			"an act": func(s *coop.State, why reason.Reason) { s.Acts.Problems.Put(record.ID{}, coop.Problem{Reason: why}) },
			"a committed act": func(s *coop.State, why reason.Reason) {
				s.Committed.Problems.Put(record.ID{}, coop.Problem{Reason: why})
			},
			"an edit": func(s *coop.State, why reason.Reason) {
				s.Contents.Problems.Put(record.ID{}, coop.Problem{Reason: why})
			},
			"a replacement": func(s *coop.State, why reason.Reason) { s.ForcedChanges = []coop.ForcedChange{{Reason: why}} },
			"an effect": func(s *coop.State, why reason.Reason) {
				s.Proposals.Proposals.Put(record.ID{}, proposal.Proposal{Failed: []reason.Reason{why}})
			},
		} {
			digest := func(code string) [32]byte {
				s := m.ana.c.State()
				reject(s, reason.Reason{Code: code})
				return s.Digest()
			}
			name = fmt.Sprintf("rules %d, %s: ", rules, name)
			equal(t, name+"the rejection counts", digest("this") != digest(""), true)
			equal(t, name+"the reason counts", digest("this") != digest("that"), rules == 4)
		}
	}
}

func TestExpiryOfUnseenDocumentHasOneReason(t *testing.T) {
	for _, rules := range []int64{4, member.Rules} {
		m := newMill(t, rules)
		id := m.cy.write(coop.KindExpire, expiring(coop.ExpireBody{Person: m.dee.id()}, m.dee.offer("Eggs")))
		commitAll(m.ana.pull(m.cy))
		m.settle()
		equal(t, "the reason where the document came first", m.dee.problem(id), m.ana.problem(id))
		equal(t, "the digest", m.dee.c.State().Digest(), m.ana.c.State().Digest())
	}
}

// Each version gives the reason of the release that introduced it, since that is part of its digest.
func TestReturnToOwnAccountKeepsItsReleasedReason(t *testing.T) {
	for rules, code := range map[int64]string{3: "bank/no-top-up", 4: "bank/counter-account"} {
		b := newBookkeepers(t, rules)
		returns := bank.Purpose{Returns: b.post(b.key(1, 100, 1), b.cy.id(), bank.Purpose{})}
		_, why := b.force(b.ana, bank.KindBook, record.MarshalFields(lineBody(b.key(2, -100, 1), b.account, returns)))
		equal(t, fmt.Sprint("rules ", rules), why, code+"("+b.account.Short()+")")
	}
}
