package coop_test

import (
	"fmt"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// TestArchiveCanOnlyLeave checks that a guest who is made an archive stays authorized, but can
// do nothing except leave.
func TestArchiveCanOnlyLeave(t *testing.T) {
	_, desks := found(t, "Ana")
	ana := desks[0]
	pi, rich := ana.join("Shop"), ana.join("Rich")
	paid := ana.pay(rich.id(), 5)
	rich.pull(ana).act(ledger.KindAccept, answer(paid))
	archive := func(d *testDevice) proposal.Effect {
		return proposal.Effect{Kind: proposal.EffectArchive, Member: d.id()}
	}
	whyNot := func(e proposal.Effect) string { return errorText(ana.c.TryEffects([]proposal.Effect{e})[0]) }
	refuse(t, whyNot(archive(ana)), "archive/")
	ana.pull(rich)
	refuse(t, whyNot(archive(rich)), "archive/has-money")

	ana.pay(pi.id(), 7) // nobody will accept it
	noneFailed(t, ana.proposal(ana.decide(nil, archive(pi))))
	equal(t, "it stands", ana.c.Stands(pi.device()), true)
	equal(t, "what waits for it", len(ana.c.State().Ledger.Pending(pi.id())), 0)
	equal(t, "its credit", ana.c.State().Ledger.Available(ana.c.People(), ledger.AccountKey{Unit: "hour", Owner: pi.id()}), 0)
	refuse(t, ana.problem(ana.write(ledger.KindTransfer, transfer(pi.id(), 1))), "member/archive")
	refuse(t, pi.pull(ana).problem(pi.write(member.KindRename, member.NewRename("Boss"))), "member/archive")
	refuse(t, whyNot(proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{pi.id()}}), "member/archive")
	refuse(t, whyNot(archive(pi)), "archive/no-guest")
	pi.addDevice("next Pi")
	pi.act(member.KindLeave, nil)
	noneFailed(t, ana.proposal(ana.decide(nil, proposal.Effect{Kind: proposal.EffectExpel, Member: pi.id()})))
}

func errorText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

// TestNewerRulesStopOperationsWithoutBlame checks that no act takes effect, and nobody is blamed, after the
// co-op adopts rules that this program lacks.
func TestNewerRulesStopOperationsWithoutBlame(t *testing.T) {
	w, desks := found(t, "Ana")
	ana := desks[0]
	rules := func(n int64) proposal.Effect { return proposal.Effect{Kind: proposal.EffectRules, Amount: n} }
	refuse(t, errorText(ana.c.TryEffects([]proposal.Effect{rules(1)})[0]), "rules/not-later")
	ana.pay(w.id, 3)
	equal(t, "the rule", ana.proposal(ana.decide(nil, rules(member.Rules+1))).Rule, proposal.Constitutional)
	refuse(t, errorText(ana.c.Outdated()), fmt.Sprintf("rules/newer(%d, %d)", member.Rules+1, member.Rules))
	refuse(t, ana.problem(ana.write(ledger.KindTransfer, transfer(w.id, 1))), "rules/newer")
	equal(t, "the balance", ana.balance(w.id), 3)
	eggs := ana.offer("Eggs")
	equal(t, "contents are shown", ana.c.State().Listings.Has(eggs), true)
	_, troubles := ana.c.Troubles()
	equal(t, "troubles", troubles, 0)
}

// TestSparePhraseRegainsAccountAndSeat checks that Ana regains her account and her seat with her spare
// recovery phrase, after a thief took her computer and her main phrase.
func TestSparePhraseRegainsAccountAndSeat(t *testing.T) {
	w, ana, ben, _, _, _ := village(t)
	names := func(root, next string) []byte { return member.NewSpare(w.id, rootOf(root), rootOf(next).Public()) }
	request := func(root, device string) []byte {
		terms := member.JoinRequestTerms{Coop: w.id, Recovers: ana.id(), Name: "Ana", DeviceName: "new"}
		c, err := member.NewRecoveryRequest(terms, rootOf(root), key(device))
		if err != nil {
			t.Fatal(err)
		}
		return c.Encode()
	}
	refuse(t, ben.problem(ben.write(member.KindRotate, request("Thief", "a"))), "spare/other")
	refuse(t, ana.problem(ana.write(member.KindSpare, names("Thief", "Thief"))), "spare/unsigned")
	refuse(t, ana.problem(ana.write(member.KindSpare, names("Ana", "Ana"))), "spare/in-use")
	ana.act(member.KindSpare, names("Ana", "Spare"))

	refuse(t, ana.problem(ana.write(member.KindSpare, names("Ana", "Thief"))), "spare/named-before")
	refuse(t, ana.problem(ana.write(member.KindRotate, request("Thief", "b"))), "spare/other")
	helper := ana.invited("Helper")
	equal(t, "the spare signs for other tellers", ana.c.People().Consents(ana.id(), rootOf("Spare").Public()), true)
	ben.pull(ana).act(member.KindRotate, request("Spare", "new"))
	refuse(t, errorText(ben.c.People().CheckInvite(helper)), "invite/revoked")
	equal(t, "her root", ben.member(ana).Root, rootOf("Spare").Public())
	equalSlices(t, "the tellers", ben.c.People().Tellers, []record.Key{key("new").Public()})
	refuse(t, ana.pull(ben).problem(ana.write(member.KindRename, member.NewRename("Thief"))), "device/revoked")
	refuse(t, ben.problem(ben.write(member.KindRotate, request("Spare", "c"))), "card/root-had")

	root, device := "Spare", "new"
	namesNext := func() string {
		d := w.desk("Ana", device, nil)
		d.key = key(device)
		defer ben.pull(d)
		return d.pull(ben).problem(d.write(member.KindSpare, names(root, root+"'")))
	}
	for range member.MaxRotations - 1 {
		equal(t, "another spare", namesNext(), "")
		root, device = root+"'", device+"'"
		ben.act(member.KindRotate, request(root, device))
	}
	refuse(t, namesNext(), "spare/too-often")
}
