package api

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
	"coop/node/format/movein"
	"coop/ui/api/internal/facts"
)

// MembersOnly is the code with which a view from [desk.Desk.ForPages] refuses what concerns only other people's
// accounts. No endpoint returns it.
const MembersOnly = "guest/members-only"

// screen removes from an answer what a limited view may not show, and fails if that is all of it. It knows the answers
// that the pages for guests and the discreet pages ask for. The other pages are closed as a whole.
func (v *View) screen(answer any) error {
	shown := true
	switch a := answer.(type) {
	case *AccountsA: // names are resolved with it, so the rows stay
		if !v.SeesAll() {
			a.Totals = nil
		}
		for i, b := range a.Balances {
			if !v.SeesBalance(b.Who.ID) {
				a.Balances[i] = Balance{Who: b.Who, Standing: b.Standing, Unit: b.Unit}
			}
		}
	case *StatementA:
		shown = v.SeesTrade(a.Who.ID)
		for i := range a.Movements { // the rows stay, so that they add up
			if m := &a.Movements[i]; v.revealsBalance(m.ID) {
				m.Other, m.Note = v.someone(), ""
			}
		}
	case *Payment:
		shown = v.seesPayment(*a)
	case *PaymentsA:
		a.Payments = keep(a.Payments, v.seesPayment)
	case *HelpersA:
		shown = v.Sees(a.Who.ID)
		v.hideSpending(slices.Concat(a.Helpers, a.Accounts))
	case *Deal:
		shown = facts.SeesDeal(v.Desk, a.ID)
	case *DealsA:
		a.Deals = keep(a.Deals, func(d Deal) bool { return facts.SeesDeal(v.Desk, d.ID) })
	case *CalendarA: // everyone needs to know when an item is taken
		for i, d := range a.Bookings {
			if !facts.SeesDeal(v.Desk, d.ID) {
				d.Amount = "0"
				d.Estimate = "0"
				d.Reserved = "0"
				d.Levy = ""
				if v.Discretion() != "" {
					someone := v.someone()
					d.Provider = someone
					d.Recipient = someone
					d.Requester = someone
					d.Steps = nil
				}
				a.Bookings[i] = d
			}
		}
	case *ReportA:
		for _, list := range []*DebtList{&a.Debtors, &a.Creditors, &a.AfterDues} {
			list.Lines = keep(list.Lines, func(l DebtLine) bool { return v.SeesBalance(l.Who.ID) })
		}
	case *UnpaidA:
		a.Unpaid, a.Dues = keep(a.Unpaid, v.seesUnpaid), keep(a.Dues, v.seesUnpaid)
	case *PeriodA:
		a.Accounts = keep(a.Accounts, func(x PeriodAccount) bool { return a.MaySign || v.SeesBalance(x.Who.ID) })
	case *ReportEntriesA:
		shown = v.SeesTrade(ownerOfFigure(a.Figure.ReportFigure))
		a.Figure.Lines = keep(a.Figure.Lines, func(f ReportFigure) bool { return v.SeesBalance(ownerOfFigure(f)) })
		a.Entries = keep(a.Entries, v.seesReportEntry)
	case *UnusualA:
		a.Entries = keep(a.Entries, v.seesReportEntry)
	case *Draft:
		shown = v.seesText(a.ID)
	case *ShelfBooking:
		shown = v.Sees(a.By.ID)
	case *ExpenseClaim:
		shown = v.seesClaim(*a)
		if !v.SeesAll() {
			a.Spendable = ""
		}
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
		shown = (v.SeesAll() && v.seesEntryID(a.ID)) || (!v.SeesAll() && v.seesBookEntry(*a))
	case *BookEntriesA:
		a.Entries = keep(a.Entries, func(e BookEntry) bool { return v.seesEntryID(e.ID) })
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

// hideSpending clears what is left of the helpers' totals for accounts whose trades the bylaws hide.
func (v *View) hideSpending(all []Authorization) {
	for _, a := range all {
		if v.Discretion() != "" && !v.SeesTrade(a.Owner.ID) {
			for i := range a.Totals {
				a.Totals[i].Left = ""
			}
		}
	}
}

func keep[T any](rows []T, wanted func(T) bool) []T {
	return slices.DeleteFunc(rows, func(row T) bool { return !wanted(row) })
}

func (v *View) seesPayment(p Payment) bool { return v.seesStoredPayment(p.ID) }

// seesStoredPayment includes, for a member, the payments that they entered, have to countersign or have signed.
func (v *View) seesStoredPayment(id record.ID) bool {
	p, _ := v.State.Ledger.Payments.Get(id)
	me := v.Own().Me
	signer, _ := v.State.People.Acted.Get(id)
	return (v.SeesTrade(p.From, p.To) && !v.revealsBalance(id)) ||
		(v.SeesAll() && (p.By == me.ID || signer == me.ID || v.State.Countersigns(me, p)))
}

// someone stands in for a person whom the bylaws hide.
func (v *View) someone() Who { return Who{Name: v.localize(reason.New("privacy/someone")).Text} }

// revealsBalance reports whether a payment brought in the whole balance of an account, which the bylaws hide.
func (v *View) revealsBalance(id record.ID) bool {
	if label, _ := v.State.Ledger.Labels.Get(id); label != period.LabelOpening || !v.SeesAll() {
		return false
	}
	p, _ := v.State.Ledger.Payments.Get(id)
	return !v.SeesBalance(p.From) || !v.SeesBalance(p.To)
}

// seesBalancesIn returns a test for the accounts whose opening balances an effect may show. Members see all of them
// for as long as they are asked to vote on it.
func (v *View) seesBalancesIn(e proposal.Effect) func(account record.ID) bool {
	same := func(other proposal.Effect) bool { return bytes.Equal(e.Card, other.Card) }
	for id := range v.State.Proposals.Undecided.All() {
		if p, _ := v.State.Proposals.Proposals.Get(id); slices.ContainsFunc(p.Effects, same) {
			return func(account record.ID) bool { return v.Sees(account) }
		}
	}
	return v.SeesBalance
}

// listsBalances reports whether a proposal has people's opening balances.
func (v *View) listsBalances(id record.ID) bool {
	p, _ := v.State.Proposals.Proposals.Get(id)
	return slices.ContainsFunc(p.Effects, func(e proposal.Effect) bool {
		return e.Kind == proposal.EffectBalances || e.Kind == proposal.EffectOpening
	})
}

// seesText is false for a draft with the transfers from another program, unless the user has imported them.
func (v *View) seesText(id record.ID) bool {
	t, isDraft := v.State.Texts.Get(id)
	owner, _ := v.State.People.Person(t.Owner)
	return !isDraft || v.SeesTrade(owner.ID) || !movein.Document{Title: t.Title, Text: t.Text}.HasTransfers()
}

// findDocument is like [desk.FindDocument], and fails for a text that the view hides.
func (v *View) findDocument(typed string) (record.ID, error) {
	id, err := desk.FindDocument(v.State, typed)
	if err == nil && !v.seesText(id) {
		err = reason.New(MembersOnly)
	}
	return id, err
}

func (v *View) seesReportEntry(e ReportEntry) bool { return v.seesEntryID(e.ID) }

// seesEntryID is false for an entry of the books that is a hidden payment.
func (v *View) seesEntryID(id record.ID) bool {
	return !v.State.Ledger.Payments.Has(id) || v.seesStoredPayment(id)
}

// ownerOfFigure returns the account with which a figure's key ends, or zero for a total or a category.
func ownerOfFigure(f ReportFigure) record.ID {
	id, _ := record.ParseID(f.Key[strings.LastIndex(f.Key, "/")+1:])
	return id
}

// seesUnpaid is false for the hidden account of a leaver, and for dues that show that a hidden balance is negative.
func (v *View) seesUnpaid(u Unpaid) bool {
	return (u.Kind != "balance" || v.SeesTrade(u.Who.ID)) && (u.Kind != "dues" || v.SeesBalance(u.Who.ID))
}

func (v *View) seesClaim(c ExpenseClaim) bool { return v.Sees(c.By.ID, c.Payee.ID) }

// seesBill is false for a mere payer, who has their own line as a payment request.
func (v *View) seesBill(b Bill) bool { return v.SeesTrade(b.By.ID, b.To.ID) }

// seesJournalEntry shows all legs to anyone who is in one, because a payer accepts them together.
func (v *View) seesJournalEntry(j JournalEntry) bool {
	return v.SeesTrade(j.By.ID) ||
		slices.ContainsFunc(j.Legs, func(l JournalLeg) bool { return v.SeesTrade(l.From.ID, l.To.ID) })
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
	return (isClaim && v.Sees(claim.Payee)) ||
		slices.ContainsFunc(papers, func(p attachment.Paper) bool { return p.Doc == id })
}

func (v *View) seesTrouble(t Trouble) bool {
	if t.Member != nil && v.SeesTrade(t.Member.ID) {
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
	_, rejected := v.State.Problem(id) // the reason can name a balance
	doc, _ := document.Of(r)
	switch subject, _, _ := strings.Cut(r.Kind, "/"); {
	case !v.seesText(doc):
		return false
	case v.SeesTrade(author.ID, cmp.Or(owner, author.ID)), slices.Contains(moneylessKinds, subject):
		return true
	case r.Kind == member.KindFound: // that of a successor has everyone's opening balances
		return v.State.People.Succeeds == member.Succession{} || v.SeesBalance(author.ID)
	case v.SeesAll() && subject != "ledger" && subject != "deal":
		return (!rejected && !v.listsBalances(id)) || v.SeesBalance(author.ID)
	case r.Kind == proposal.KindOpen, r.Kind == proposal.KindPoll:
		return v.State.Proposals.Proposals.Has(id) && !v.listsBalances(id)
	case subject == "proposal", subject == "poll":
		return true
	case subject == "doc":
		return !v.State.Attached.Has(doc) || v.seesAttachment(doc)
	}
	if p, ok := facts.PaymentOfRecord(v.Desk, id); ok {
		return v.seesStoredPayment(p.ID)
	}
	named, _ := desk.DealNamedBy(r)
	return v.State.Deals.Deals.Has(named) && facts.SeesDeal(v.Desk, named)
}
