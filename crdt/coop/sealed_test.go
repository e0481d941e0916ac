package coop_test

import (
	"crypto/sha256"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sealed"
	"coop/node/seal"
)

var toAdmins = sealed.Address{Purpose: sealed.Details, Roles: []sealed.Role{{Name: sealed.Admins}}}

func messageTo(d *testDevice) sealed.Address {
	return sealed.Address{Purpose: sealed.Message, To: d.id(), People: []record.ID{d.id()}}
}

func (d *testDevice) confides(to sealed.Address, words string) record.ID {
	d.w.t.Helper()
	body, err := seal.Text(d.c, d.device(), to, words)
	if err != nil {
		d.w.t.Fatal(err)
	}
	return d.act(document.KindCreate, body)
}

func (d *testDevice) keyring() *seal.Keyring {
	return seal.NewKeyring(d.c, d.key, func() *record.Private { return nil }, rand.New(rand.NewPCG(1, 1)))
}

// unseals returns the words of a text, or the code of the error.
func (d *testDevice) unseals(doc record.ID) string {
	s := d.c.State()
	t, ok := s.Sealed.Get(doc)
	if !ok {
		return "gone"
	}
	words, err := d.keyring().Open(s, t)
	if err != nil {
		return reason.Of(err).Code
	}
	return words
}

func (d *testDevice) passKeys() int {
	due, _ := d.keyring().Due(time.Unix(1, 0), true)
	for _, a := range due {
		d.act(a.Kind, a.Body)
	}
	return len(due)
}

func detailsAct(person, doc record.ID) []byte {
	return record.MarshalFields(coop.DetailsBody{Person: person, Doc: doc})
}

func appointAdmin(d *testDevice) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectOffice, Member: d.id(), Name: member.Sponsor, On: true}
}

func TestSealedTextOpensOnlyForItsReaders(t *testing.T) {
	m := newMill(t, member.Rules)
	longest := strings.Repeat("🥕", sealed.MaxLen-5) + "Alder"
	doc := m.bo.confides(messageTo(m.cy), longest)
	m.bo.act(document.KindEdit, document.Edit{Doc: doc, Ops: []document.Op{document.Put("text", "AAAA")}}.Encode())
	m.settle()
	equal(t, "for its author, after an edit", m.bo.unseals(doc), longest)
	equal(t, "for its reader, after a restart", m.cy.restart().unseals(doc), longest)
	equal(t, "for the admin", m.ana.unseals(doc), seal.NoKey)
	equal(t, "in the reader's cache", m.cy.has("Alder"), false)
	same(m.all...)
	_, err := seal.Text(m.bo.c, m.bo.device(), messageTo(m.cy), longest+"!")
	equal(t, "a longer text is refused", reason.Is(err, "sealed/long"), true)

	_, audited, err := coop.Audit(m.cy.c.Evidence("ledger"))
	if err != nil || audited.State().Sealed.Len() > 0 {
		t.Errorf("the audit file has the body of a sealed text, or fails: %v", err)
	}
}

func TestSealedCopiesAndDamageOpenNothing(t *testing.T) {
	m := newMill(t, member.Rules)
	doc := m.bo.confides(messageTo(m.cy), "14 Alder Row")
	m.settle()
	original, _ := m.dee.c.State().Sealed.Get(doc)
	dee, _ := m.dee.c.People().Members.Get(m.dee.id())
	rewrite := func(by *testDevice, change func(*sealed.Parts)) record.ID {
		parts := by.c.SealedParts(doc)
		change(&parts)
		return by.act(document.KindCreate, parts.Create(sealed.SchemaName))
	}
	namingDee := func(p *sealed.Parts) {
		h := original.Header
		h.Roots = append(slices.Clone(h.Roots), dee.Root)
		p.Header = record.Marshal(h)
	}
	bad := map[string]record.ID{
		"a copy":                       rewrite(m.dee, func(*sealed.Parts) {}),
		"a copy that names the copier": rewrite(m.dee, namingDee),
		"another header":               rewrite(m.bo, namingDee),
		"a flipped bit":                rewrite(m.bo, func(p *sealed.Parts) { p.Text[20] ^= 1 }),
		"no text":                      rewrite(m.bo, func(p *sealed.Parts) { p.Text = nil }),
		"half a box":                   rewrite(m.bo, func(p *sealed.Parts) { p.Box = p.Box[:200] }),
		"too long":                     m.bo.sealsByHand(original.Header, strings.Repeat("x", sealed.MaxLen+1)),
	}
	headless := rewrite(m.bo, func(p *sealed.Parts) { p.Header = p.Header[1:] })
	m.settle()
	for name, id := range bad {
		equal(t, name, m.cy.unseals(id), seal.Damaged)
	}
	equal(t, "a malformed header", m.cy.unseals(headless), "gone")
	equal(t, "deliveries for the copier", m.cy.passKeys(), 0)
	equal(t, "the original", m.cy.unseals(doc), "14 Alder Row")
	same(m.all...)
}

// sealsByHand writes a text as the specification says, with any header.
func (d *testDevice) sealsByHand(h sealed.Header, words string) record.ID {
	key, device := [32]byte{1}, d.device()
	h.KeyHash = sha256.Sum256(append([]byte("coop/1 sealed key\x00"), key[:]...))
	parts := sealed.Parts{Header: record.Marshal(h)}
	parts.Box, _ = seal.Box(key[:], h.Recipients)
	associated := slices.Concat([]byte("coop/1 sealed\x00"), d.w.id[:], device[:], parts.Header)
	parts.Text = seal.Cipher(key).Seal(nil, nil, []byte(words), associated)
	return d.act(document.KindCreate, parts.Create(sealed.SchemaName))
}

func TestSealedDocumentsFitTheirSchemasAtTheLimits(t *testing.T) {
	m := newMill(t, member.Rules)
	keys := []record.Key{m.bo.device()}
	for i := range byte(sealed.MaxRecipients - 1) {
		keys = append(keys, record.NewPrivate([32]byte{i}).Public())
	}
	name, words := strings.Repeat("x", 24), strings.Repeat("🥕", sealed.MaxLen)
	h := sealed.Header{Purpose: name, Roots: keys[:sealed.MaxNamed], Recipients: keys,
		Roles: slices.Repeat([]sealed.Role{{Name: name}}, 4)}
	equal(t, "the largest text", m.bo.unseals(m.bo.sealsByHand(h, words)), words)

	header := record.Marshal(sealed.Delivery{Texts: make([]record.ID, sealed.MaxDelivered), Recipients: keys})
	box, _ := seal.Box(make([]byte, 32*sealed.MaxDelivered), keys)
	id := m.bo.act(document.KindCreate, sealed.Parts{Header: header, Box: box}.Create(sealed.KeysSchemaName))
	equal(t, "the largest delivery", m.bo.c.State().Deliveries.Has(id), true)
}

func TestSealedKeysFollowOnlyACommittedRole(t *testing.T) {
	m := newMill(t, member.Rules)
	details, message := m.bo.confides(toAdmins, "14 Alder Row"), m.bo.confides(messageTo(m.ana), "Hello")
	m.settle()
	id := m.bo.open(appointAdmin(m.cy))
	for _, d := range []*testDevice{m.bo, m.cy, m.dee, m.eli} {
		if d.pull(m.bo).proposal(id).Status == proposal.StatusOpen {
			d.vote(id, proposal.Yes)
			m.bo.pull(d)
		}
	}
	equal(t, "the pending appointment", m.bo.proposal(id).Status, proposal.StatusPassed)
	equal(t, "deliveries before it is committed", m.bo.passKeys(), 0)
	m.settle()

	cy, _ := m.dee.c.People().Members.Get(m.cy.id())
	claim := sealed.Delivery{Texts: []record.ID{details}, Recipients: []record.Key{cy.Root, m.cy.device(), m.dee.device()}}
	m.dee.act(document.KindCreate, sealed.Parts{Header: record.Marshal(claim)}.Create(sealed.KeysSchemaName))
	m.settle()
	equal(t, "deliveries after a stranger's empty one", m.bo.passKeys(), 1)
	m.settle()
	equal(t, "further deliveries", m.ana.passKeys()+m.bo.passKeys()+m.cy.passKeys()+m.dee.passKeys(), 0)
	equal(t, "the details for the new admin", m.cy.unseals(details), "14 Alder Row")
	equal(t, "a message to the old admin", m.cy.unseals(message), seal.NoKey)
	equal(t, "the details for the stranger", m.dee.unseals(details), seal.NoKey)
}

func TestSealedKeysBeyondTheQuotaFollowTheNextDay(t *testing.T) {
	m := newMill(t, member.Rules)
	doc := m.bo.confides(messageTo(m.cy), "Hello")
	text, _ := m.bo.c.State().Sealed.Get(doc)
	text.Header.Recipients = []record.Key{m.bo.device(), m.cy.device()} // without the root keys
	m.bo.sealsByHand(text.Header, "Hello again")
	m.settle()

	keys, start := m.cy.keyring(), time.Unix(1, 0)
	for range 1000 { // a delivery that is not written is due again
		keys.Due(start, true)
	}
	due, next := keys.Due(start.Add(time.Hour), false)
	equal(t, "deliveries beyond the quota", len(due), 0)
	equal(t, "the time until the next try", next.Sub(start), 24*time.Hour)
	due, next = keys.Due(next, false)
	equal(t, "deliveries on the next day", len(due), 1)
	equal(t, "the timer is off", next.IsZero(), true)
}

func TestSealedDetailsAreSetByThePersonOrAnAdmin(t *testing.T) {
	m := newMill(t, member.Rules)
	own, others := m.bo.confides(toAdmins, "own"), m.cy.confides(toAdmins, "of Cy")
	m.bo.refusedWith("document/unseen", coop.KindDetails, detailsAct(m.bo.id(), others))
	m.settle()
	m.cy.refusedWith("details/not-admin", coop.KindDetails, detailsAct(m.bo.id(), others))
	m.bo.refusedWith("sealed/of-another", coop.KindDetails, detailsAct(m.bo.id(), others))

	m.bo.act(coop.KindDetails, detailsAct(m.bo.id(), own))
	m.bo.refusedWith("details/named-before", coop.KindDetails, detailsAct(m.bo.id(), own))
	m.ana.act(coop.KindDetails, detailsAct(m.bo.id(), m.ana.confides(toAdmins, "concurrent")))
	m.settle()
	current, _ := m.ana.c.State().DetailsOf(m.bo.id())
	equal(t, "of two concurrent versions, the erased", m.ana.c.State().Erased.Len(), 1)
	equal(t, "the current one is kept", m.ana.c.State().Sealed.Has(current), true)
	m.bo.act(coop.KindDetails, detailsAct(m.bo.id(), record.ID{}))
	m.settle()
	equal(t, "after Bo has erased them", m.ana.unseals(current), "gone")
	same(m.bo, m.ana.restart(), m.desk("Ana", "newcomer", m.bo.held))
}

func TestSealedDetailsEraseNothingThatIsReliedOn(t *testing.T) {
	m := newMill(t, member.Rules)
	paper, poll := m.bo.confides(toAdmins, "paper"), m.bo.open(appointAdmin(m.cy))
	m.bo.act(attachment.KindAdd, record.MarshalFields(attachment.AddBody{To: poll, Doc: paper}))
	m.cy.pull(m.bo).vote(poll, proposal.Yes)
	m.settle()
	m.bo.act(coop.KindDetails, detailsAct(m.bo.id(), paper))
	m.bo.act(coop.KindDetails, detailsAct(m.bo.id(), record.ID{}))
	m.settle()
	equal(t, "the paper", m.bo.unseals(paper), "paper")
}

func TestSealedTextsExpireWithTheProfile(t *testing.T) {
	m := newMill(t, member.Rules)
	m.decide(appointAdmin(m.dee))
	ofDee, ofBo := m.ana.confides(toAdmins, "of Dee"), m.dee.confides(toAdmins, "of Bo")
	m.ana.act(coop.KindDetails, detailsAct(m.dee.id(), ofDee))
	m.dee.act(coop.KindDetails, detailsAct(m.bo.id(), ofBo))
	sent, received := m.dee.confides(messageTo(m.ana), "sent"), m.ana.confides(messageTo(m.dee), "received")
	answers := m.dee.confides(sealed.Address{Purpose: sealed.Application, About: m.dee.id(), Roles: toAdmins.Roles}, "answers")
	left := func() string {
		var all []string
		for _, doc := range []record.ID{ofDee, ofBo, sent, received, answers} {
			all = append(all, m.ana.unseals(doc))
		}
		return strings.Join(all, ", ")
	}
	m.owe(m.dee)
	m.leave(m.dee)
	m.expire()
	equal(t, "while Dee owes money", left(), "of Dee, of Bo, sent, received, gone")
	m.ana.refusedWith("personal/needed", coop.KindExpire, expiring(coop.ExpireBody{Person: m.dee.id()}, ofDee))
	m.ana.pay(m.dee.id(), 100)
	m.expire()
	equal(t, "afterwards", left(), "gone, of Bo, sent, received, gone")
	for i, want := range []string{"sent", "gone"} {
		days := 29 + 2*i
		m.ana.ack()
		due, _ := m.ana.c.Due(m.ana.device(), time.UnixMilli(m.clock).AddDate(0, 0, days))
		for _, r := range due {
			m.ana.act(r.Kind, r.Body)
		}
		m.settle()
		equal(t, "Dee's message, which may be unread", m.ana.unseals(sent), want)
	}
	m.ana.refusedWith("erase/of-another", coop.KindExpire, expiring(coop.ExpireBody{Person: m.dee.id(), Profile: true}, ofBo))
}

func TestTrialAcceptsOnlyTheDocumentsThatItCreates(t *testing.T) {
	m := newMill(t, member.Rules)
	trial := m.bo.c.Trial(m.bo.device())
	created, unknown := trial.NextID(), trial.NextID()
	trial.Create(created)
	name := func(doc record.ID) error {
		return trial.Apply(trial.NextID(), coop.KindDetails, detailsAct(m.bo.id(), doc))
	}
	refuse(t, errorText(name(unknown)), "document/unseen")
	equal(t, "naming the new document", errorText(name(created)), "")
}

func TestFormerAdminErasesOnlyTheirOwnDetails(t *testing.T) {
	m := newMill(t, member.Rules)
	role := appointAdmin(m.dee)
	m.decide(role)
	own, ofBo := m.dee.confides(toAdmins, "of Dee"), m.dee.confides(toAdmins, "of Bo")
	m.dee.act(coop.KindDetails, detailsAct(m.dee.id(), own))
	m.dee.act(coop.KindDetails, detailsAct(m.bo.id(), ofBo))
	m.settle()
	role.On = false
	m.decide(role)
	m.dee.refusedWith("erase/in-use", coop.KindErase, erasing(ofBo))
	m.dee.act(coop.KindErase, erasing(own))
	m.settle()
	equal(t, "the details", m.ana.unseals(own)+", "+m.ana.unseals(ofBo), "gone, of Bo")
}

func TestLinkedMemberErasesTheDetailsTheyGaveAsAGuest(t *testing.T) {
	m := newMill(t, member.Rules)
	m.appoint(m.bo, member.Sponsor)
	id, guest := m.onPaper(1)[0], m.bo.join("Neighbour 0")
	m.all = append(m.all, guest)
	doc := guest.confides(toAdmins, "14 Alder Row")
	guest.act(coop.KindDetails, detailsAct(guest.id(), doc))
	m.settle()
	m.signedBy(member.DevicelessChange{Member: id, What: member.ChangeLink, Guest: guest.id()}, m.ana, m.bo)
	m.afterDays(15, m.ana, m.cy)
	guest.act(coop.KindErase, record.Marshal(coop.EraseBody{Doc: doc}))
	m.settle()
	equal(t, "the details", m.bo.unseals(doc), "gone")
}
