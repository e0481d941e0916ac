package nodetest

import (
	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/sim/activity"
)

// These stories reach kinds that take too many steps for chance. A step that nobody may take is left out.

// tryEach has each writer in turn sign an act, if it would take effect.
func (a *generator) tryEach(kind string, fields any, writers ...*record.Private) {
	for _, by := range writers {
		if body := activity.Encode(fields); a.coop.Try(by.Public(), kind, body) == nil {
			a.append(by, kind, body)
		}
	}
}

// admitGuest returns a new guest and their device.
func (a *generator) admitGuest() (record.ID, *record.Private) {
	a.admit(a.writers[0])
	return a.members[len(a.members)-1], a.writers[len(a.writers)-1]
}

// disputeLink gives a member their first device, to which the others object for a while.
func (a *generator) disputeLink() {
	helpers := []member.HelperTerms{{Role: member.Treasurer, May: member.AllScopes}}
	a.decideTogether(
		proposal.NewEffect(proposal.EffectDeviceless, member.DevicelessBody{Names: []string{"Lind"}, Helpers: helpers}))
	for _, id := range a.members[:2] {
		a.decideTogether(proposal.Effect{Kind: proposal.EffectOffice, Member: id, Name: member.Sponsor, On: true})
	}
	guest, _ := a.admitGuest()
	for id, m := range a.coop.People().Members.All() {
		if !m.Full() || !m.WithoutDevice() {
			continue
		}
		a.tryEach(member.KindDevicelessChange,
			member.DevicelessChange{Member: id, What: member.ChangeLink, Guest: guest}, a.writers...)
		if link, ok := a.coop.People().Links.Get(id); ok {
			a.tryEach(member.KindLinkObject, member.LinkBody{Member: id}, a.writers...)
			a.tryEach(member.KindLinkObject, member.LinkBody{Member: id, Withdraw: true}, a.writers...)
			a.tryEach(member.KindLinkLapse, member.LinkBody{Member: id, Act: link.Act}, a.writers[0])
			return
		}
	}
}

// forgetLeaver has a guest leave with a balance, and the teller erase a document at their request.
func (a *generator) forgetLeaver() {
	guest, device := a.admitGuest()
	ops := []document.Op{document.Put("kind", "offer"), document.Put("title", "Pears")}
	a.append(device, document.KindCreate, document.Create{Schema: listing.SchemaName, Ops: ops}.Encode())
	doc := a.last(document.KindCreate)
	for _, by := range a.writers {
		a.tryEach(ledger.KindTransfer, ledger.TransferBody{To: guest, Unit: "euro", Amount: 1}, by)
		a.tryEach(ledger.KindAccept, ledger.AnswerBody{ID: a.last(ledger.KindTransfer)}, device)
	}
	a.tryEach(member.KindLeave, []byte(nil), device)
	a.tryEach(coop.KindForget, coop.ForgetBody{Person: guest}, a.writers...)
	a.tryEach(coop.KindExpire, coop.ExpireBody{Person: guest, Docs: []record.ID{doc}, Profile: true}, a.writers[0])
}
