package coop_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// TestOperationIsProvisionalUntilTellersSync checks that an act by one of two tellers is shown but
// uncommitted, is committed after both sync, and is then unaffected by provisional
// acts.
func TestOperationIsProvisionalUntilTellersSync(t *testing.T) {
	w, ds := found(t, "Ana", "Ben")
	ana, ben := ds[0], ds[1]
	ana.pay(w.id, 100)
	commitAll(ana, ben)
	before := bytesOf(ana.c.State().Committed)

	paid := ana.pay(w.id, 200)
	s := ana.c.State()
	equalSlices(t, "pending", s.Pending, []record.ID{paid})
	equal(t, "waiting", ana.c.Provisional(), 1)
	equal(t, "in the minutes", s.InLog(paid), false)
	equal(t, "balance with what is provisional", ana.balance(w.id), 300)
	equal(t, "balance in the minutes", s.Committed.Ledger.Account(ledger.AccountKey{Unit: "hour", Owner: w.id}).Balance, 100)
	equal(t, "the minutes", string(bytesOf(s.Committed)), string(before))
	ref, _ := ana.c.History().Find(paid)
	waits := ana.c.Log().Status(ref)
	equal(t, "it needs", fmt.Sprint(waits.Needs, " of ", waits.Of), "2 of 2")
	ana.offer("Apples")
	ana.ack()
	equalSlices(t, "a content and an ack wait for nothing", ana.c.State().Pending, []record.ID{paid})

	commitAll(ana, ben)
	s = ana.c.State()
	equal(t, "pending once both have talked", len(s.Pending), 0)
	equal(t, "in the minutes once both have talked", s.InLog(paid), true)
	equal(t, "balance in the minutes", s.Committed.Ledger.Account(ledger.AccountKey{Unit: "hour", Owner: w.id}).Balance, 300)

	committed := bytesOf(s.Committed)
	ana.act(member.KindAdmit, member.Admit(ana.invited("Cleo"), ana.key))
	ana.open(proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{member.MemberID(w.id, rootOf("Cleo").Public())}})
	ana.write(ledger.KindTransfer, transfer(w.id, 1e9))
	s = ana.c.State()
	equal(t, "pending", len(s.Pending), 4)
	equal(t, "the minutes after provisional acts", string(bytesOf(s.Committed)), string(committed))
	equal(t, "a problem that is provisional", s.Committed.Problems.Len(), 0)
	equal(t, "problems", s.Acts.Problems.Len(), 1)
}

// TestReturnedStateNeverChanges checks that a returned state does not change as the co-op
// advances.
func TestReturnedStateNeverChanges(t *testing.T) {
	w, ds := found(t, "Ana", "Ben")
	ana, ben := ds[0], ds[1]
	ana.pay(w.id, 100)
	s := ana.c.State()
	digest, changed := s.Digest(), ana.c.Changed()
	equal(t, "looking moves nothing", ana.c.Changed(), changed)
	ana.offer("Apples")
	ana.pay(w.id, 200)
	commitAll(ana, ben)
	ana.join("Cleo")
	equal(t, "digest of the old state", s.Digest(), digest)
	if ana.c.Changed() == changed {
		t.Error("the co-op went on and Changed is the same")
	}
}

// TestDoubleSpendPaysOnce checks that spending the whole limit on two partitioned devices
// pays only once.
func TestDoubleSpendPaysOnce(t *testing.T) {
	w, ds := found(t, "Ana", "Ben")
	ana, ben := ds[0], ds[1]
	phone := ben.addDevice("Ben's phone")
	cleo, dora := ana.pull(ben).join("Cleo"), ana.join("Dora")
	commitAll(ana, ben)
	sync(w.desks...)

	pays := []record.ID{ben.pay(cleo.id(), 5000), phone.pay(dora.id(), 5000)}
	refuse(t, ben.problem(ben.write(ledger.KindTransfer, transfer(ana.id(), 1))), "ledger/short(1 hour, 0 hour, ")
	answers := []record.ID{cleo.pull(ben).act(ledger.KindAccept, answer(pays[0])), dora.pull(phone).act(ledger.KindAccept, answer(pays[1]))}
	equal(t, "each side by itself", cleo.balance(cleo.id())+dora.balance(dora.id()), 10000)

	one := w.desk("Ana", "one side first", ana.held).pull(cleo, dora)
	other := w.desk("Ana", "the other side first", ana.held).pull(dora, cleo)
	same(one, other)
	check := func(d *testDevice) (first int) {
		t.Helper()
		s := d.c.State()
		s.Ledger.CheckZero()
		if d.problem(pays[0]) != "" {
			first = 1
		}
		equal(t, "the payment that stands", d.problem(pays[first]), "")
		refuse(t, d.problem(pays[1-first]), "ledger/short(5000 hour, 0 hour, "+ben.id().Short())
		equal(t, "its acceptance", d.problem(answers[first]), "")
		refuse(t, d.problem(answers[1-first]), "payment/unknown("+pays[1-first].Short()+")")
		equal(t, "Ben's balance", d.balance(ben.id()), -5000)
		equal(t, "what the others have", d.balance(cleo.id())+d.balance(dora.id()), 5000)
		equal(t, "payments", s.Ledger.Payments.Len(), 1)
		return first
	}
	provisional := check(one)
	sync(w.desks...)
	commitAll(ana, ben)
	equal(t, "the payment that the minutes hold", check(ana), provisional)

	// The partition with the tellers wins, however many records the other wrote
	// first.
	w, ds = found(t, "Ana")
	ana = ds[0]
	ben = ana.join("Ben")
	ana.decide(nil, proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{ben.id()}})
	phone = ben.pull(ana).addDevice("Ben's phone")
	ana.pull(ben)
	early := ben.pay(w.id, 5000)
	for range 5 {
		phone.ack()
	}
	late := phone.pay(w.id, 5000)
	ana.pull(phone).ack()
	ana.pull(ben)
	equal(t, "the one the teller saw first", ana.problem(late), "")
	refuse(t, ana.problem(early), "ledger/short(5000 hour, 0 hour, ")
	ana.ack()
	refuse(t, ana.problem(early), "ledger/short(5000 hour, 0 hour, ")
	equal(t, "in the minutes", len(ana.c.State().Pending), 0)
}

// TestTryAgreesWithStateMachine checks that Try agrees with the state machine and changes nothing.
func TestTryAgreesWithStateMachine(t *testing.T) {
	w, ana, ben, cleo, _, eve := village(t)
	poll := ana.open()
	gift := ana.pay(ben.id(), 100)
	sync(w.desks...)
	forked := w.desk("Ben", "Ben", ben.held)
	ben.ack()
	forked.offer("Pears")
	ben.pull(forked)
	sync(w.desks...)
	e := proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{eve.id()}}
	open, err := proposal.Open(cleo.c.People(), cleo.id(), proposal.OpenBody{Title: "Let us", Rule: proposal.Governance, ClosesAt: 1, Effects: []proposal.Effect{e}})
	if err != nil {
		t.Fatal(err)
	}
	tests := []struct {
		name string
		by   *testDevice
		kind string
		body []byte
		want string // empty if the operation takes effect
	}{
		{"pay", cleo, ledger.KindTransfer, transfer(ana.id(), 5000), ""},
		{"pay too much", cleo, ledger.KindTransfer, transfer(ana.id(), 5001), "ledger/short(5001 hour, 5000 hour, "},
		{"accept", ana, ledger.KindAccept, answer(gift), "payment/other-answers(" + ben.id().Short()},
		{"cancel", ana, ledger.KindCancel, answer(gift), ""},
		{"open", cleo, proposal.KindOpen, open, ""},
		{"open with another electorate", eve, proposal.KindOpen, open, "proposal/by-associate"},
		{"vote", cleo, proposal.KindCast, vote(poll, proposal.Yes), ""},
		{"vote of an associate", eve, proposal.KindCast, vote(poll, proposal.Yes), "vote/not-asked"},
		{"leave", cleo, member.KindLeave, nil, ""},
		{"leave as a teller", ana, member.KindLeave, nil, "member/teller("},
		{"a forked device", ben, ledger.KindTransfer, transfer(ana.id(), 1), "device/forked("},
		{"the own card of a new device", &testDevice{w: w, key: key("new")}, member.KindDeviceAdd, w.deviceGrant("Ben", "new"), ""},
		{"a stranger", &testDevice{w: w, key: key("stranger")}, ledger.KindTransfer, transfer(ana.id(), 1), "device/unknown("},
		{"an unknown kind", cleo, "new/thing", nil, "act/unknown(new/thing)"},
		{"nonsense", cleo, ledger.KindTransfer, []byte{1, 2, 3}, "act/unreadable(ledger/transfer, "},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			digest, changed := ana.c.State().Digest(), ana.c.Changed()
			err := ana.c.Try(test.by.device(), test.kind, test.body)
			if test.want == "" && err != nil {
				t.Errorf("got %v, want no error", err)
			}
			if test.want != "" {
				refuse(t, fmt.Sprint(err), test.want)
			}
			if ana.c.State().Digest() != digest || ana.c.Changed() != changed {
				t.Error("it changed the state")
			}
		})
	}
}

// TestNodesAgreeAfterTellersEquivocate checks that nodes agree again once they hold the forks of more
// than f tellers, and that earlier epochs stay committed.
func TestNodesAgreeAfterTellersEquivocate(t *testing.T) {
	first := func(t *testing.T) (w *world, ana, ben, cleo *testDevice) {
		w, ds := found(t, "Ana", "Ben")
		cleo = ds[0].join("Cleo")
		commitAll(ds[0], ds[1])
		return w, ds[0], ds[1], cleo
	}
	second := func(t *testing.T) (w *world, ana, ben, cleo *testDevice) {
		w, ana, ben, cleo, _, _ = village(t)
		ana.pay(w.id, 1)
		ana.decide([]*testDevice{ben, cleo}, proposal.Effect{Kind: proposal.EffectTellers, Keys: []record.Key{ana.device(), ben.device()}})
		ana.ack()
		ana.pay(ben.id(), 1)
		commitAll(ana, ben)
		equal(t, "epochs", len(ana.c.State().Epochs), 2)
		return w, ana, ben, cleo
	}
	for name, begin := range map[string]func(*testing.T) (w *world, ana, ben, cleo *testDevice){"in the first epoch": first, "in the second": second} {
		t.Run(name, func(t *testing.T) {
			w, ana, ben, cleo := begin(t)
			sync(w.desks...)
			ana2, ben2 := w.desk("Ana", "Ana", ana.held), w.desk("Ben", "Ben", ben.held)
			paid, paid2 := ana.pay(cleo.id(), 3000), ana2.pay(w.id, 3000)
			commitAll(ana, ben)
			commitAll(ana2, ben2)
			equal(t, "one payment is final here", ana.c.State().InLog(paid) && ana.problem(paid) == "", true)
			equal(t, "the other is final there", ana2.c.State().InLog(paid2) && ana2.problem(paid2) == "", true)

			here, there := ana.held, ana2.held
			restarted, restarted2 := ana.restart(), ana2.restart()
			for _, d := range []*testDevice{ana, ana2, cleo, restarted, restarted2} {
				d.c.State()
				d.pull(&testDevice{held: here}, &testDevice{held: there})
				d.c.State()
			}
			same(ana, ana2, cleo, restarted, restarted2)
			ana.c.State().Ledger.CheckZero()
			if (ana.problem(paid) == "") == (ana.problem(paid2) == "") {
				t.Errorf("of two payments in one slot one counts: got %q and %q", ana.problem(paid), ana.problem(paid2))
			}
			for i := range uint64(3) {
				same(ana, &testDevice{w: w, name: "a refold", c: replay(t, shuffled(ana.held, i))})
			}
			for _, d := range []*testDevice{ana, ben} {
				if _, _, ok := ana.c.History().Fork(d.device()); !ok {
					t.Errorf("no evidence against %s", d.name)
				}
				equal(t, d.name+" stands", ana.c.Stands(d.device()), false)
			}
			cleo.pull(ana).offer("Pears")
			same(cleo, &testDevice{w: w, name: "a refold", c: replay(t, cleo.held)})
		})
	}
}

// restart returns the device restored from its snapshot and store.
func (d *testDevice) restart() *testDevice {
	d.w.t.Helper()
	again := &testDevice{w: d.w, who: d.who, name: d.name + " restarted", key: d.key, held: slices.Clone(d.held)}
	s := cached(d.c)
	s.Load, s.Records, s.Anchors = again.load, len(again.held), d.c.Log().Anchors()
	c, n, err := coop.Restore(s)
	if err != nil || n != len(d.held) {
		d.w.t.Fatalf("%s restarts with %d of %d records: %v", d.name, n, len(d.held), err)
	}
	again.c = c
	return again
}

// TestDocumentsAppearWithoutCommit checks that documents by any admitted member appear on arrival,
// without being committed.
func TestDocumentsAppearWithoutCommit(t *testing.T) {
	_, ds := found(t, "Ana", "Ben")
	ana, ben := ds[0], ds[1]
	apples := ana.offer("Apples")
	s := ana.c.State()
	got, _ := s.Listings.Get(apples)
	equal(t, "title", got.Title, "Apples")
	equal(t, "owner", got.Owner, ana.id())
	equal(t, "a content is final", s.InLog(apples), true)

	ops, err := listing.NewComment(apples, "how many?")
	if err != nil {
		t.Fatal(err)
	}
	comment := ben.pull(ana).act(document.KindCreate, document.Create{Schema: listing.CommentSchemaName, Ops: ops}.Encode())
	c, _ := ben.c.State().Comments.Get(comment)
	equal(t, "comment", c, listing.Comment{ID: comment, Owner: ben.id(), About: apples, Text: "how many?"})

	edit := document.Edit{Doc: apples, Ops: []document.Op{document.Put("title", "Worms")}}.Encode()
	refuse(t, ben.problem(ben.write(document.KindEdit, edit)), "field/of-another(title)")
	got, _ = ben.c.State().Listings.Get(apples)
	equal(t, "title after an edit by another", got.Title, "Apples")
	ana.act(document.KindEdit, edit)
	got, _ = ana.c.State().Listings.Get(apples)
	equal(t, "title after an edit", got.Title, "Worms")

	text := ana.act(document.KindCreateText, document.Create{Schema: proposal.TextSchemaName, Ops: proposal.NewText("Rules", "ab")}.Encode())
	sync(ana, ben)
	ana.act(document.KindEditText, document.Edit{Doc: text, Ops: []document.Op{document.Splice("text", 1, 0, "1")}}.Encode())
	ben.act(document.KindEditText, document.Edit{Doc: text, Ops: []document.Op{document.Splice("text", 2, 0, "2")}}.Encode())
	sync(ana, ben)
	same(ana, ben)
	both, _ := ana.c.State().Texts.Get(text)
	equal(t, "text written together", both.Text, "a1b2")
}

// TestPrecedesFollowsOrderOfApplication checks that Precedes follows the order of application rather than
// depth in the graph.
func TestPrecedesFollowsOrderOfApplication(t *testing.T) {
	w, ana, ben, _, _, _ := village(t)
	ben.pull(ana)
	ben.pay(w.id, 1) // reaches Ana, the teller, last
	for range 3 {
		ana.pay(w.id, 1)
		commitAll(ana)
	}
	commitAll(ana.pull(ben))
	ben.pull(ana).pay(w.id, 1)
	h, paid := ben.c.History(), ben.c.State().Ledger.Payments
	for _, p := range paid.All() {
		for _, q := range paid.All() {
			a, _ := h.Find(p.ID)
			b, _ := h.Find(q.ID)
			equal(t, fmt.Sprintf("payment %d precedes %d", p.Number, q.Number), ben.c.Precedes(a, b), p.Number < q.Number)
			equal(t, "the founding precedes it", ben.c.Precedes(0, a) && !ben.c.Precedes(a, 0), true)
		}
	}
	equal(t, "payments", paid.Len(), 5)
}

// TestDigestCoversWholeState checks that every part of the state affects the digest.
func TestDigestCoversWholeState(t *testing.T) {
	_, ana, _, _, _, _ := village(t)
	ana.offer("Apples")
	want := ana.c.State().Digest()
	equal(t, "the same state", ana.c.State().Digest(), want)
	for name, change := range map[string]func(*coop.State){
		"people":               func(s *coop.State) { s.People.Rest(ana.id(), s.People.Acts) },
		"a proposal":           func(s *coop.State) { s.Proposals.Proposals.Put(record.ID{}, proposal.Proposal{}) },
		"money":                func(s *coop.State) { s.Ledger.Payments.Put(record.ID{}, ledger.Payment{}) },
		"something hidden":     func(s *coop.State) { s.Hidden.Put(record.ID{}, coop.Hiding{}) },
		"a problem":            func(s *coop.State) { s.Acts.Problems.Put(record.ID{}, coop.Problem{}) },
		"minuted people":       func(s *coop.State) { s.Committed.People.Rest(ana.id(), s.Committed.People.Acts) },
		"a minuted proposal":   func(s *coop.State) { s.Committed.Proposals.Proposals.Put(record.ID{}, proposal.Proposal{}) },
		"minuted money":        func(s *coop.State) { s.Committed.Ledger.Payments.Put(record.ID{}, ledger.Payment{}) },
		"a minuted problem":    func(s *coop.State) { s.Committed.Problems.Put(record.ID{}, coop.Problem{}) },
		"a listing":            func(s *coop.State) { s.Listings.Put(record.ID{}, listing.Listing{}) },
		"a comment":            func(s *coop.State) { s.Comments.Put(record.ID{}, listing.Comment{}) },
		"a text":               func(s *coop.State) { s.Texts.Put(record.ID{}, proposal.Text{}) },
		"a problem of content": func(s *coop.State) { s.Contents.Problems.Put(record.ID{}, coop.Problem{}) },
		"what waits":           func(s *coop.State) { s.Pending = append(s.Pending, record.ID{}) },
		"an epoch":             func(s *coop.State) { s.Epochs = append(s.Epochs, record.ID{}) },
		"the last leader":      func(s *coop.State) { s.Last[0] ^= 1 },
		"the frontier":         func(s *coop.State) { s.Frontier[0] ^= 1 },
	} {
		s := ana.c.State()
		change(s)
		if s.Digest() == want {
			t.Errorf("with another %s the digest is the same", name)
		}
	}
	equal(t, "after all that", ana.c.State().Digest(), want)
}
