package coop_test

import (
	"testing"

	"coop/crdt/bank"
	"coop/crdt/member"
)

// booksShadow starts an empty import with the ID that the payment of the line k will have.
func booksShadow(b bookkeepers, k bank.Key) {
	body := bank.BookBody{Account: b.account, Import: k.Payment(), Closing: bank.ClosingBody{Day: 20_000}}
	b.do(b.ana, bank.KindBook, body)
}

func TestImportWithAPaymentsIDSparesNoSignature(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	k := b.key(1, 50_000, 1)
	booksShadow(b, k)
	b.post(k, b.cy.id(), noPurpose)
	b.do(b.ana, bank.KindCorrect, bank.CorrectBody{Target: k.Payment(), Other: b.eli.id()})
	b.holds(b.cy.id(), 50_000)
	b.holds(b.eli.id(), 0)
}

func TestImportWithAPaymentsIDPaysNoHousehold(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	b.household(b.dee, b.ana)
	equal(t, "independent", b.ana.c.People().Independent(b.ana.id(), b.dee.id()), false)
	k := b.key(1, 50_000, 1)
	booksShadow(b, k)
	b.post(k, b.id, noPurpose)
	b.do(b.ana, bank.KindCorrect, bank.CorrectBody{Target: k.Payment(), Other: b.dee.id()})
	b.holds(b.dee.id(), 0)
}
