package api

import (
	"slices"
	"strings"

	"coop/crdt/attachment"
	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
)

// MembersOnly is the code with which a view from [desk.Desk.ForPages] refuses what concerns only other people's
// accounts. No endpoint returns it.
const MembersOnly = "guest/members-only"

// screen removes from an answer what a limited view may not show, and fails if that is all of it. It knows the answers
// that the pages for guests ask for. The other pages are closed to them as a whole.
func (v *View) screen(answer any) error {
	shown := true
	switch a := answer.(type) {
	case *AccountsA: // names are resolved with it, so the rows stay
		a.Totals = nil
		for i, b := range a.Balances {
			if !v.Sees(b.Who.ID) {
				a.Balances[i] = Balance{Who: b.Who, Standing: b.Standing, Unit: b.Unit}
			}
		}
	case *StatementA:
		shown = v.Sees(a.Who.ID)
	case *Payment:
		shown = v.seesPayment(*a)
	case *PaymentsA:
		a.Payments = keep(a.Payments, v.seesPayment)
	case *HelpersA:
		shown = v.Sees(a.Who.ID)
	case *Deal:
		shown = v.Sees(a.Provider.ID, a.Recipient.ID)
	case *CalendarA: // everyone needs to know when an item is taken
		for i, d := range a.Bookings {
			if !v.Sees(d.Provider.ID, d.Recipient.ID) {
				d.Amount, d.Estimate, d.Reserved, d.Levy = "0", "0", "0", ""
				a.Bookings[i] = d
			}
		}
	case *ShelfBooking:
		shown = v.Sees(a.By.ID)
	case *ExpenseClaim:
		shown, a.Spendable = v.seesClaim(*a), ""
	case *ExpensesA:
		a.Expenses = keep(a.Expenses, v.seesClaim)
	case *Bill:
		shown = v.seesBill(*a)
	case *BillsA:
		a.Bills = keep(a.Bills, v.seesBill)
	case *JournalEntry:
		shown = v.seesJournalEntry(*a)
	case *JournalEntriesA:
		a.Entries = keep(a.Entries, v.seesJournalEntry)
	case *BookEntryA:
		shown = v.seesBookEntry(*a)
	case *Attachment:
		shown = v.seesAttachment(a.ID)
	case *AttachmentsA:
		a.Attachments = keep(a.Attachments, func(x Attachment) bool { return v.seesAttachment(x.ID) })
	case *ErasureA:
		shown = !a.Attachment || v.seesAttachment(a.ID)
	case *RecordA:
		shown = v.seesRecord(a.ID)
	case *Trouble:
		shown = v.seesTrouble(*a)
	case *TroublesA:
		a.Troubles = keep(a.Troubles, v.seesTrouble)
	}
	if !shown {
		return reason.New(MembersOnly)
	}
	return nil
}

func keep[T any](rows []T, wanted func(T) bool) []T {
	return slices.DeleteFunc(rows, func(row T) bool { return !wanted(row) })
}

func (v *View) seesPayment(p Payment) bool { return v.Sees(p.From.ID, p.To.ID) }

func (v *View) seesClaim(c ExpenseClaim) bool { return v.Sees(c.By.ID, c.Payee.ID) }

// seesBill is false for a mere payer, who has their own line as a payment request.
func (v *View) seesBill(b Bill) bool { return v.Sees(b.By.ID, b.To.ID) }

// seesJournalEntry shows all legs to anyone who is in one, because a payer accepts them together.
func (v *View) seesJournalEntry(j JournalEntry) bool {
	return v.Sees(j.By.ID) || slices.ContainsFunc(j.Legs, func(l JournalLeg) bool { return v.Sees(l.From.ID, l.To.ID) })
}

// seesBookEntry includes the entries whose correction would charge the user, who may object to that.
func (v *View) seesBookEntry(e BookEntryA) bool {
	sees := func(who *Who) bool { return who != nil && v.Sees(who.ID) }
	return sees(e.Other) || sees(e.PayoutTo) ||
		slices.ContainsFunc(e.Corrections, func(c EntryCorrection) bool { return sees(c.Debtor) })
}

// seesAttachment reports whether a document is the user's, a paper of a proposal or a meeting, or a receipt of a claim
// that pays them.
func (v *View) seesAttachment(id record.ID) bool {
	if v.SeesAll() {
		return true
	}
	a := v.attachment(id)
	if v.Sees(a.By.ID) {
		return true
	}
	if a.About == nil {
		return false
	}
	claim, isClaim := v.State.Funds.Claims.Get(*a.About)
	papers, _ := v.State.Attachments.Papers.Get(*a.About)
	return isClaim && v.Sees(claim.Payee) ||
		slices.ContainsFunc(papers, func(p attachment.Paper) bool { return p.Doc == id })
}

func (v *View) seesTrouble(t Trouble) bool {
	if t.Member != nil && v.Sees(t.Member.ID) {
		return true
	}
	return !slices.ContainsFunc(slices.Concat(t.Evidence, t.Others), func(s Signed) bool { return !v.seesRecord(s.ID) })
}

// moneylessKinds has the first segments of the kinds of record that concern nobody's account. A record of any other
// kind is hidden from those whom it does not concern, so a new subject is private until it is listed.
var moneylessKinds = []string{
	"ack", "class", "device", "key", "listing", "meeting", "member", "menu", "personal", "proxy", "room", "seat",
	"secret", "shift", "stock", "text", "vote",
}

// seesRecord reports whether a record concerns an account that the user uses, or nobody's.
func (v *View) seesRecord(id record.ID) bool {
	ref, held := v.Coop.History().Find(id)
	if !held {
		return false
	}
	author, _ := v.State.People.Person(v.Coop.History().At(ref).Owner)
	r, owner := coop.Unwrap(v.Load(ref))
	switch subject, _, _ := strings.Cut(r.Kind, "/"); {
	case v.Sees(author.ID, owner), slices.Contains(moneylessKinds, subject):
		return true
	case r.Kind == member.KindFound: // that of a successor has everyone's opening balances
		return v.State.People.Succeeds == member.Succession{}
	case r.Kind == proposal.KindOpen, r.Kind == proposal.KindPoll:
		p, opened := v.State.Proposals.Proposals.Get(id)
		return opened && !slices.ContainsFunc(p.Effects, func(e proposal.Effect) bool {
			return e.Kind == proposal.EffectBalances || e.Kind == proposal.EffectOpening
		})
	case subject == "proposal", subject == "poll":
		return true
	case subject == "doc":
		doc, _ := document.Of(r)
		return !v.State.Attached.Has(doc) || v.seesAttachment(doc)
	}
	if p, ok := v.paymentOfRecord(id); ok {
		return v.Sees(p.From, p.To)
	}
	named, _ := desk.DealNamedBy(r)
	d, ok := v.State.Deals.Deals.Get(named)
	return ok && v.Sees(d.Owner, d.Requester)
}
