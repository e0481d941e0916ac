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
	"coop/node/format/movein"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/view"
)

// MembersOnly is the code with which a view from [view.View.ForPages] refuses what concerns only other people's
// accounts. No endpoint returns it.
const MembersOnly = "guest/members-only"

// screenAccounts keeps the rows, because names are resolved with them.
func screenAccounts(pr *Presenter, a *AccountsResponse) bool {
	if !pr.SeesAll() {
		a.Totals = nil
	}
	for i, b := range a.Balances {
		if !pr.SeesBalance(b.Who.ID) {
			a.Balances[i] = Balance{Who: b.Who, Standing: b.Standing, Unit: b.Unit}
		}
	}
	return true
}

func screenStatement(pr *Presenter, a *StatementResponse) bool {
	for i := range a.Movements { // the rows stay, so that they add up
		if m := &a.Movements[i]; pr.revealsBalance(m.ID) {
			m.Other, m.Note = pr.someone(), ""
		}
	}
	return pr.SeesTrade(a.Who.ID)
}

func screenPayment(pr *Presenter, a *Payment) bool {
	return pr.seesPayment(*a)
}

func screenPayments(pr *Presenter, a *PaymentsResponse) bool {
	a.Payments = keep(a.Payments, pr.seesPayment)
	return true
}

func screenHelpers(pr *Presenter, a *HelpersResponse) bool {
	pr.hideSpending(slices.Concat(a.Helpers, a.Accounts))
	return pr.Sees(a.Who.ID)
}

func screenDeal(pr *Presenter, a *Deal) bool {
	return market.SeesDeal(pr.View, a.ID)
}

func screenDeals(pr *Presenter, a *DealsResponse) bool {
	a.Deals = keep(a.Deals, func(d Deal) bool { return market.SeesDeal(pr.View, d.ID) })
	return true
}

// screenCalendar keeps the bookings, because everyone needs to know when an item is taken.
func screenCalendar(pr *Presenter, a *CalendarResponse) bool {
	for i, d := range a.Bookings {
		if !market.SeesDeal(pr.View, d.ID) {
			d.Amount = "0"
			d.Estimate = "0"
			d.Reserved = "0"
			d.Levy = ""
			if pr.Discretion() != "" {
				someone := pr.someone()
				d.Provider = someone
				d.Recipient = someone
				d.Requester = someone
				d.Steps = nil
			}
			a.Bookings[i] = d
		}
	}
	return true
}

func screenReport(pr *Presenter, a *ReportResponse) bool {
	for _, list := range []*DebtList{&a.Debtors, &a.Creditors, &a.AfterDues} {
		list.Lines = keep(list.Lines, func(l DebtLine) bool { return pr.SeesBalance(l.Who.ID) })
	}
	return true
}

func screenUnpaid(pr *Presenter, a *UnpaidResponse) bool {
	a.Unpaid, a.Dues = keep(a.Unpaid, pr.seesUnpaid), keep(a.Dues, pr.seesUnpaid)
	return true
}

func screenPeriod(pr *Presenter, a *PeriodResponse) bool {
	a.Accounts = keep(a.Accounts, func(x PeriodAccount) bool { return a.MaySign || pr.SeesBalance(x.Who.ID) })
	return true
}

func screenReportEntries(pr *Presenter, a *ReportEntriesResponse) bool {
	a.Figure.Lines = keep(a.Figure.Lines, func(f ReportFigure) bool { return pr.SeesBalance(ownerOfFigure(f)) })
	a.Entries = keep(a.Entries, pr.seesReportEntry)
	return pr.SeesTrade(ownerOfFigure(a.Figure.ReportFigure))
}

func screenUnusual(pr *Presenter, a *UnusualResponse) bool {
	a.Entries = keep(a.Entries, pr.seesReportEntry)
	return true
}

func screenDraft(pr *Presenter, a *Draft) bool {
	return pr.seesText(a.ID)
}

func screenShelfBooking(pr *Presenter, a *ShelfBooking) bool {
	return pr.Sees(a.By.ID)
}

func screenExpenseClaim(pr *Presenter, a *ExpenseClaim) bool {
	if !pr.SeesAll() {
		a.Spendable = ""
	}
	return pr.seesClaim(*a)
}

func screenExpenses(pr *Presenter, a *ExpensesResponse) bool {
	a.Expenses = keep(a.Expenses, pr.seesClaim)
	return true
}

func screenBill(pr *Presenter, a *Bill) bool {
	return pr.seesBill(*a)
}

func screenBills(pr *Presenter, a *BillsResponse) bool {
	a.Bills = keep(a.Bills, pr.seesBill)
	return true
}

func screenJournalEntry(pr *Presenter, a *JournalEntry) bool {
	return pr.seesJournalEntry(*a)
}

func screenJournalEntries(pr *Presenter, a *JournalEntriesResponse) bool {
	a.Entries = keep(a.Entries, pr.seesJournalEntry)
	return true
}

func screenBookEntry(pr *Presenter, a *BookEntryResponse) bool {
	return (pr.SeesAll() && pr.seesEntryID(a.ID)) || (!pr.SeesAll() && pr.seesBookEntry(*a))
}

func screenBookEntries(pr *Presenter, a *BookEntriesResponse) bool {
	a.Entries = keep(a.Entries, func(e BookEntry) bool { return pr.seesEntryID(e.ID) })
	return true
}

func screenAttachment(pr *Presenter, a *Attachment) bool {
	return pr.seesAttachment(a.ID)
}

func screenAttachments(pr *Presenter, a *AttachmentsResponse) bool {
	a.Attachments = keep(a.Attachments, func(x Attachment) bool { return pr.seesAttachment(x.ID) })
	return true
}

func screenErasure(pr *Presenter, a *ErasureResponse) bool {
	return !a.Attachment || pr.seesAttachment(a.ID)
}

func screenRecord(pr *Presenter, a *RecordResponse) bool {
	return pr.seesRecord(a.ID)
}

func screenTrouble(pr *Presenter, a *Trouble) bool {
	return pr.seesTrouble(*a)
}

func screenTroubles(pr *Presenter, a *TroublesResponse) bool {
	a.Troubles = keep(a.Troubles, pr.seesTrouble)
	return true
}

// hideSpending clears what is left of the helpers' totals for accounts whose trades the bylaws hide.
func (pr *Presenter) hideSpending(all []Authorization) {
	for _, a := range all {
		if pr.Discretion() != "" && !pr.SeesTrade(a.Owner.ID) {
			for i := range a.Totals {
				a.Totals[i].Left = ""
			}
		}
	}
}

func keep[T any](rows []T, wanted func(T) bool) []T {
	return slices.DeleteFunc(rows, func(row T) bool { return !wanted(row) })
}

func (pr *Presenter) seesPayment(p Payment) bool { return pr.seesStoredPayment(p.ID) }

// seesStoredPayment includes, for a member, the payments that they entered, have to countersign or have signed.
func (pr *Presenter) seesStoredPayment(id record.ID) bool {
	p, _ := pr.State.Ledger.Payments.Get(id)
	me := pr.Own().Me
	signer, _ := pr.State.People.Acted.Get(id)
	return (pr.SeesTrade(p.From, p.To) && !pr.revealsBalance(id)) ||
		(pr.SeesAll() && (p.By == me.ID || signer == me.ID || pr.State.Countersigns(me, p)))
}

// someone stands in for a person whom the bylaws hide.
func (pr *Presenter) someone() Who { return Who{Name: pr.localize(reason.New("privacy/someone")).Text} }

// revealsBalance reports whether a payment brought in the whole balance of an account, which the bylaws hide.
func (pr *Presenter) revealsBalance(id record.ID) bool {
	if label, _ := pr.State.Ledger.Labels.Get(id); label != period.LabelOpening || !pr.SeesAll() {
		return false
	}
	p, _ := pr.State.Ledger.Payments.Get(id)
	return !pr.SeesBalance(p.From) || !pr.SeesBalance(p.To)
}

// seesBalancesIn returns a test for the accounts whose opening balances an effect may show. Members see all of them
// for as long as they are asked to vote on it.
func (pr *Presenter) seesBalancesIn(e proposal.Effect) func(account record.ID) bool {
	same := func(other proposal.Effect) bool { return bytes.Equal(e.Body, other.Body) }
	for id := range pr.State.Proposals.Undecided.All() {
		if p, _ := pr.State.Proposals.Proposals.Get(id); slices.ContainsFunc(p.Effects, same) {
			return func(account record.ID) bool { return pr.Sees(account) }
		}
	}
	return pr.SeesBalance
}

// listsBalances reports whether a proposal has people's opening balances.
func (pr *Presenter) listsBalances(id record.ID) bool {
	p, _ := pr.State.Proposals.Proposals.Get(id)
	return slices.ContainsFunc(p.Effects, func(e proposal.Effect) bool {
		return e.Kind == proposal.EffectBalances || e.Kind == proposal.EffectOpening
	})
}

// seesText is false for a draft with the transfers from another program, unless the user has imported them.
func (pr *Presenter) seesText(id record.ID) bool {
	t, isDraft := pr.State.Texts.Get(id)
	owner, _ := pr.State.People.Person(t.Owner)
	return !isDraft || pr.SeesTrade(owner.ID) || !movein.Document{Title: t.Title, Text: t.Text}.HasTransfers()
}

// findDocument is like [view.FindDocument], and fails for a text that the view hides.
func (pr *Presenter) findDocument(typed string) (record.ID, error) {
	id, err := view.FindDocument(pr.State, typed)
	if err == nil && !pr.seesText(id) {
		err = reason.New(MembersOnly)
	}
	return id, err
}

func (pr *Presenter) seesReportEntry(e ReportEntry) bool { return pr.seesEntryID(e.ID) }

// seesEntryID is false for an entry of the books that is a hidden payment.
func (pr *Presenter) seesEntryID(id record.ID) bool {
	return !pr.State.Ledger.Payments.Has(id) || pr.seesStoredPayment(id)
}

// ownerOfFigure returns the account with which a figure's key ends, or zero for a total or a category.
func ownerOfFigure(f ReportFigure) record.ID {
	id, _ := record.ParseID(f.Key[strings.LastIndex(f.Key, "/")+1:])
	return id
}

// seesUnpaid is false for the hidden account of a leaver, and for dues that show that a hidden balance is negative.
func (pr *Presenter) seesUnpaid(u Unpaid) bool {
	return (u.Kind != "balance" || pr.SeesTrade(u.Who.ID)) && (u.Kind != "dues" || pr.SeesBalance(u.Who.ID))
}

func (pr *Presenter) seesClaim(c ExpenseClaim) bool { return pr.Sees(c.By.ID, c.Payee.ID) }

// seesBill is false for a mere payer, who has their own line as a payment request.
func (pr *Presenter) seesBill(b Bill) bool { return pr.SeesTrade(b.By.ID, b.To.ID) }

// seesJournalEntry shows all legs to anyone who is in one, because a payer accepts them together.
func (pr *Presenter) seesJournalEntry(j JournalEntry) bool {
	return pr.SeesTrade(j.By.ID) ||
		slices.ContainsFunc(j.Legs, func(l JournalLeg) bool { return pr.SeesTrade(l.From.ID, l.To.ID) })
}

// seesBookEntry includes the entries whose correction would charge the user, who may object to that.
func (pr *Presenter) seesBookEntry(e BookEntryResponse) bool {
	sees := func(who *Who) bool { return who != nil && pr.Sees(who.ID) }
	return sees(e.Other) || sees(e.PayoutTo) ||
		slices.ContainsFunc(e.Corrections, func(c EntryCorrection) bool { return sees(c.Debtor) })
}

// seesAttachment reports whether a document is the user's, a paper of a proposal or a meeting, or a receipt of a claim
// that pays them.
func (pr *Presenter) seesAttachment(id record.ID) bool {
	if pr.SeesAll() {
		return true
	}
	a := pr.attachment(id)
	if pr.Sees(a.By.ID) {
		return true
	}
	if a.About == nil {
		return false
	}
	claim, isClaim := pr.State.Funds.Claims.Get(*a.About)
	papers, _ := pr.State.Attachments.Papers.Get(*a.About)
	return (isClaim && pr.Sees(claim.Payee)) ||
		slices.ContainsFunc(papers, func(p attachment.Paper) bool { return p.Doc == id })
}

func (pr *Presenter) seesTrouble(t Trouble) bool {
	if t.Member != nil && pr.SeesTrade(t.Member.ID) {
		return true
	}
	return !slices.ContainsFunc(slices.Concat(t.Evidence, t.Others), func(s Signed) bool {
		return !pr.seesRecord(s.ID)
	})
}

// moneylessKinds has the first segments of the kinds of record that concern nobody's account. A record of any other
// kind is hidden from those whom it does not concern, so a new subject is private until it is listed.
var moneylessKinds = []string{
	"ack", "class", "device", "key", "listing", "meeting", "member", "menu", "personal", "proxy", "room", "seat",
	"secret", "shift", "stock", "text", "vote",
}

// seesRecord reports whether a record concerns an account that the user uses, or nobody's.
func (pr *Presenter) seesRecord(id record.ID) bool {
	ref, held := pr.Coop.History().Find(id)
	if !held {
		return false
	}
	author, _ := pr.State.People.Person(pr.Coop.History().At(ref).Owner)
	r, owner := coop.Unwrap(pr.Load(ref))
	_, rejected := pr.State.Problem(id) // the reason can name a balance
	doc, _ := document.Of(r)
	switch subject, _, _ := strings.Cut(r.Kind, "/"); {
	case !pr.seesText(doc):
		return false
	case pr.SeesTrade(author.ID, cmp.Or(owner, author.ID)), slices.Contains(moneylessKinds, subject):
		return true
	case r.Kind == member.KindFound: // that of a successor has everyone's opening balances
		return pr.State.People.Succeeds == member.Succession{} || pr.SeesBalance(author.ID)
	case pr.SeesAll() && subject != "ledger" && subject != "deal":
		return (!rejected && !pr.listsBalances(id)) || pr.SeesBalance(author.ID)
	case r.Kind == proposal.KindOpen, r.Kind == proposal.KindPoll:
		return pr.State.Proposals.Proposals.Has(id) && !pr.listsBalances(id)
	case subject == "proposal", subject == "poll":
		return true
	case subject == "doc":
		return !pr.State.Attached.Has(doc) || pr.seesAttachment(doc)
	}
	if p, ok := payments.PaymentOfRecord(pr.View, id); ok {
		return pr.seesStoredPayment(p.ID)
	}
	named, _ := market.DealNamedBy(r)
	return pr.State.Deals.Deals.Has(named) && market.SeesDeal(pr.View, named)
}
