package booksapi

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
	"coop/node/service/books"
	"coop/node/service/debts"
	"coop/node/service/people"
	"coop/node/service/work"
	"coop/node/view"
	"coop/sync/replica"
	"coop/ui/api"
)

type (
	// BankResponse describes the co-op's real money.
	BankResponse struct {
		Accounts  []BankAccount         `json:"accounts"`
		Proposed  []ProposedBankAccount `json:"proposed"`
		Suspense  []api.Amount          `json:"suspense"`  // money in transit or not identified, including open payouts
		Payouts   []Payout              `json:"payouts"`   // the open ones, oldest first
		Suppliers []SupplierDebt        `json:"suppliers"` // those to whom the co-op owes money
		MayEnter  bool                  `json:"may_enter"` // whether the user may give a first signature
		MaySign   bool                  `json:"may_sign"`  // whether the user may give a second signature

		Wages   []Unpaid       `json:"wages,omitempty"`   // the pay and deductions to transfer
		Credits []SupplierDebt `json:"credits,omitempty"` // clients who have paid more than they owe
		Leavers []LeaverCredit `json:"leavers,omitempty"` // former members whose credit can be paid out

		Unapproved []Unpaid `json:"unapproved,omitempty"` // what suppliers leaves out until a cost is approved
	}

	// LeaverCredit is what the co-op can transfer to a former member.
	LeaverCredit struct {
		Who       api.Who `json:"who"`
		Amount    string  `json:"amount"`
		Unit      string  `json:"unit"`
		Reference string  `json:"reference"`      // by which the import recognizes the transfer
		Died      bool    `json:"died,omitempty"` // whether the money goes to their estate
	}

	// BankAccount is a bank account or a cash box.
	BankAccount struct {
		ID       record.ID `json:"id"`
		Name     string    `json:"name"`
		Kind     string    `json:"kind"` // bank or cash
		Unit     string    `json:"unit"`
		Currency string    `json:"currency"`
		Balance  string    `json:"balance"`        // the money in it according to the posted entries
		IBAN     string    `json:"iban,omitempty"` // where members send top-ups; it may be a national number
		Waiting  int64     `json:"waiting"`        // number of entries that need a second signature
		// the last day on which the entries agreed with a balance that two people signed, as YYYY-MM-DD
		Reconciled string `json:"reconciled,omitempty"`
		// a later day that was reconciled until an earlier statement or a correction changed the entries
		WasReconciled string `json:"was_reconciled,omitempty"`
	}

	// ProposedBankAccount is an account in an open proposal, with the details that voters should check.
	ProposedBankAccount struct {
		Proposal record.ID `json:"proposal"`
		Name     string    `json:"name"`
		Holder   string    `json:"holder,omitempty"`
		IBAN     string    `json:"iban,omitempty"`
	}

	// Payout is a person's open request to be paid some of their balance.
	Payout struct {
		ID         record.ID `json:"id"`
		Who        api.Who   `json:"who"`
		Amount     string    `json:"amount"`
		Unit       string    `json:"unit"`
		Time       time.Time `json:"time"`
		Reference  string    `json:"reference"`   // for the transfer, so that an import recognizes it
		MayDecline bool      `json:"may_decline"` // whether the user may decline it

		Died bool `json:"died,omitempty"` // whether they have died since, so that the money goes to their estate
		Sent bool `json:"sent,omitempty"` // whether an entry that awaits its second signature pays it

		Owed string `json:"owed,omitempty"` // what they are still asked to pay for orders
	}

	// SupplierDebt is the amount owed to a supplier.
	SupplierDebt struct {
		Who    api.Who `json:"who"`
		Amount string  `json:"amount"`
		Unit   string  `json:"unit"`
		IsJob  bool    `json:"is_job,omitempty"` // whether it is a refund to the customer of a booked job
	}

	// BankEntriesRequest requests an account's entries. The page applies to Waiting and Posted together, in that order.
	BankEntriesRequest struct {
		Account string `json:"account,omitempty"` // its name or ID; may be omitted if there is only one
		api.Page
	}

	// BankEntriesResponse lists an account's entries.
	BankEntriesResponse struct {
		Account  BankAccount   `json:"account"`
		Waiting  []BankEntry   `json:"waiting"`  // oldest first; a disputed entry appears once for each signer
		Posted   []BankEntry   `json:"posted"`   // newest first
		Balances []BankBalance `json:"balances"` // on the first page: the signed balances that are not reconciled yet
		Next     string        `json:"next,omitempty"`

		Imports []StatementImport `json:"imports,omitempty"` // the latest, on the first page
	}

	// BankEntry is a line of a bank statement or cash book.
	BankEntry struct {
		ID          record.ID `json:"id"`      // for a posted entry, that of its payment
		Payment     record.ID `json:"payment"` // the ID that its payment has once it is posted
		Day         string    `json:"day"`     // YYYY-MM-DD
		Amount      string    `json:"amount"`  // positive for money received
		Other       api.Who   `json:"other"`   // the counter-account
		PayoutTo    *api.Who  `json:"payout_to,omitempty"`
		Opening     bool      `json:"opening,omitempty"` // whether it is the opening balance
		By          []api.Who `json:"by"`                // who signed it
		Confirmable bool      `json:"confirmable"`       // whether the user's signature would post it
		Disputed    bool      `json:"disputed"`          // whether someone signed another counter-account

		// whether it is posted to suspense, and can be assigned to another counter-account
		Unidentified bool `json:"unidentified,omitempty"`
		// whether it is posted to suspense, and waits to be moved to Other
		Reassigning bool `json:"reassigning,omitempty"`
		// the booked opening balance that a waiting one replaces
		Replaces string `json:"replaces,omitempty"`
		// whether it is income or spending without a category
		Uncategorized bool `json:"uncategorized,omitempty"`
		// whether it has no category, and pays a supplier more than the co-op owes
		Uninvoiced bool `json:"uninvoiced,omitempty"`
		// the entry of the statement that it is a part of
		Whole *WholeEntry `json:"whole,omitempty"`
		// the person who has yet to answer for a payout; until then it is posted to suspense
		Asking *api.Who `json:"asking,omitempty"`
		// for a waiting entry, that the books may have its income or spending already
		Warning *api.Localized `json:"warning,omitempty"`
		EntryPurpose
	}

	// WholeEntry is an entry of a statement that was divided into parts.
	WholeEntry struct {
		Payment record.ID `json:"payment"` // the ID that its payment would have
		Amount  string    `json:"amount"`
	}

	// BankBalance is one person's statement of an account's balance at the end of a day.
	BankBalance struct {
		ID          record.ID `json:"id"`
		Day         string    `json:"day"` // YYYY-MM-DD
		Balance     string    `json:"balance"`
		Difference  string    `json:"difference"` // the balance less the posted and waiting entries through that day
		By          api.Who   `json:"by"`
		Confirmable bool      `json:"confirmable"`
		Disputed    bool      `json:"disputed"` // whether someone signed another balance for that day
	}
)

func getBank(pr *api.Presenter, _ api.Nothing) (BankResponse, error) {
	signers := bank.SignersOf(pr.State.People)
	out := BankResponse{Accounts: []BankAccount{}, Proposed: proposedBankAccounts(pr), Suspense: []api.Amount{},
		Payouts: []Payout{}, Suppliers: []SupplierDebt{}, Wages: wageTransfers(pr),
		MayEnter: signers.IsTreasurer(pr.Me.ID), MaySign: signers.May(pr.Me.ID)}
	for _, a := range accounts.BankAccounts(pr.State) {
		out.Accounts = append(out.Accounts, describeBankAccount(pr, a))
	}
	for _, unit := range view.Units(pr.State) {
		suspense := ledger.AccountKey{Unit: unit, Owner: bank.SuspenseID(pr.State.People.Coop)}
		if n := pr.State.Ledger.Account(suspense).Balance; n != 0 {
			out.Suspense = append(out.Suspense, pr.AmountOf(n, unit))
		}
	}
	for id, p := range pr.State.Bank.Payouts.All() {
		sent := debts.IsPayoutSent(pr.State, id)
		payout := Payout{
			ID: id, Who: pr.Who(p.Member), Amount: pr.FormatAmount(p.Amount, p.Unit), Unit: p.Unit,
			Time: time.UnixMilli(pr.SortableTime(p.Time)).UTC(), Reference: reconcile.Reference(p.Member),
			MayDecline: signers.MayDecline(pr.Me.ID, p) && !sent, Died: hasDied(pr, p.Member), Sent: sent,
		}
		if n := books.OwedForOrders(pr.View, ledger.AccountKey{Unit: p.Unit, Owner: p.Member}); n > 0 {
			payout.Owed = pr.FormatAmount(n, p.Unit)
		}
		out.Payouts = append(out.Payouts, payout)
	}
	slices.SortStableFunc(out.Payouts, func(a, b Payout) int { return a.Time.Compare(b.Time) })
	for _, debt := range banking.SuppliersToPay(pr.View) {
		owed := pr.AmountOf(debt.Amount.N, debt.Amount.Unit)
		isJob := pr.State.Ledger.IsJobAccount(debt.Supplier)
		out.Suppliers = append(out.Suppliers, SupplierDebt{pr.Who(debt.Supplier), owed.Amount, owed.Unit, isJob})
	}
	for _, u := range debts.Unapproved(pr.View) {
		out.Unapproved = append(out.Unapproved, presentUnpaid(pr, u))
	}
	for _, c := range work.Clients(pr.View) {
		if n := pr.State.Ledger.Account(ledger.AccountKey{Unit: c.Unit, Owner: c.ID}).Balance; n > 0 && !c.Archived {
			credit := SupplierDebt{Who: pr.Who(c.ID), Amount: pr.FormatAmount(n, c.Unit), Unit: c.Unit}
			out.Credits = append(out.Credits, credit)
		}
	}
	out.Leavers = leaverCredits(pr)
	return out, nil
}

// IsUnapproved reports whether u should not be transferred until a cost is approved.
func (r BankResponse) IsUnapproved(u Unpaid) bool {
	return slices.ContainsFunc(r.Unapproved, func(o Unpaid) bool { return o.ID == u.ID })
}

// PayoutsToSend returns the payouts that no entry pays yet.
func (r BankResponse) PayoutsToSend() []Payout {
	return slices.DeleteFunc(slices.Clone(r.Payouts), func(p Payout) bool { return p.Sent })
}

func leaverCredits(pr *api.Presenter) (all []LeaverCredit) {
	sent := debts.BeingSent(pr.State)
	for id, m := range pr.State.People.Members.All() {
		if !pr.State.People.HasLeft(m) {
			continue
		}
		for _, unit := range view.Units(pr.State) {
			k := ledger.AccountKey{Unit: unit, Owner: id}
			if n := service.PayableToLeaver(pr.View, k) - sent[k]; n > 0 {
				all = append(all,
					LeaverCredit{pr.Who(id), pr.FormatAmount(n, unit), unit, reconcile.Reference(id), hasDied(pr, id)})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b LeaverCredit) int { return api.CompareNames(a.Who, b.Who) })
	return all
}

// hasDied reports whether a person's death is recorded, or is being voted on.
func hasDied(pr *api.Presenter, person record.ID) bool {
	m, _ := pr.State.People.Members.Get(person)
	notice, _ := replica.DepartureNoticeOf(&pr.State.Acts, m)
	return cmp.Or(people.CauseOfStatus(pr.View, m), notice.Cause) == member.ChangeDied
}

func proposedBankAccounts(pr *api.Presenter) []ProposedBankAccount {
	all := []ProposedBankAccount{}
	for _, p := range pr.OpenProposals() {
		for _, e := range p.Effects {
			if e.Kind == proposal.EffectOutside {
				b := proposal.BodyOf[bank.AccountBody](e)
				details := accounts.BankDetailsOf(pr.View, b.Details)
				all = append(all, ProposedBankAccount{p.ID, b.Name, details.Holder, details.IBAN})
			}
		}
	}
	return all
}

func describeBankAccount(pr *api.Presenter, a accounts.BankAccount) BankAccount {
	out := BankAccount{ID: a.ID, Name: a.Name, Kind: string(a.Kind), Unit: a.Unit, Currency: a.Currency,
		Balance: pr.FormatAmount(pr.State.Bank.Held(pr.State.Ledger, a.ID, bank.MaxDay), a.Unit),
		IBAN:    accounts.BankDetailsOf(pr.View, a.Details).IBAN, Waiting: a.Waiting}
	if a.Reconciled != 0 {
		out.Reconciled = a.Reconciled.String()
	}
	if last, ok := pr.State.Bank.LastAgreed(a.ID); ok && last.Day > a.Reconciled {
		out.WasReconciled = last.Day.String()
	}
	return out
}

func listBankEntries(pr *api.Presenter, q BankEntriesRequest) (out BankEntriesResponse, err error) {
	a, err := accounts.FindBankAccount(pr.State, q.Account)
	size, wrongLimit := q.Rows()
	if err = cmp.Or(err, wrongLimit); err != nil {
		return out, err
	}
	skip, err := strconv.Atoi(cmp.Or(q.After, "0"))
	if err != nil || skip < 0 {
		return out, reason.New("request/number", "after", q.After)
	}
	out = BankEntriesResponse{Account: describeBankAccount(pr, a), Waiting: []BankEntry{}, Posted: []BankEntry{},
		Balances: []BankBalance{}}
	if skip == 0 {
		out.Imports = latestImports(pr, a)
	}
	seen := 0
	onPage := func() bool {
		seen++
		if seen-skip > size {
			out.Next = strconv.Itoa(skip + size)
		}
		return seen > skip && out.Next == ""
	}
	for s := range accounts.BankSignatures(pr.View, a.Account) {
		if s.Closing && skip == 0 {
			out.Balances = append(out.Balances, describeBankBalance(pr, a, s))
		} else if !s.Closing && onPage() {
			e := describeBankEntry(pr, a, s.Key, accounts.SignedPurpose(pr.View, s), s.Version)
			e.ID = s.ID
			e.Confirmable = s.Confirmable
			e.Disputed = s.Disputed
			e.Reassigning = s.Reassign
			e.Warning = pr.Localize(debts.OwedCacheOf(pr.View).CountsTwice(pr.State, s.Key, s.Other,
				accounts.SignedPurpose(pr.View, s)))
			out.Waiting = append(out.Waiting, e)
		}
	}
	suspense := bank.SuspenseID(pr.State.People.Coop)
	for l := range pr.State.Bank.PostedLines(a.ID) {
		if onPage() {
			e := describeBankEntry(pr, a, l.Key, pr.State.Bank.PurposeOf(l.Key), l.Versions...)
			if e.Unidentified = l.Unidentified(suspense); e.Unidentified {
				e.Asking = askedForPayout(pr, e.Payment)
			}
			out.Posted = append(out.Posted, e)
		} else if out.Next != "" {
			break
		}
	}
	return out, nil
}

func askedForPayout(pr *api.Presenter, payment record.ID) *api.Who {
	for c := range pr.State.Bank.CorrectionsOf(payment) {
		if c.Status == bank.StatusAsking && c.IsPayout() {
			return new(pr.Who(c.Debtor))
		}
	}
	return nil
}

func getBankEntry(pr *api.Presenter, q api.IDRequest) (BankEntry, error) {
	return AssignableEntry(pr, q.ID)
}

// AssignableEntry returns an entry that is waiting, or that is booked to suspense.
func AssignableEntry(pr *api.Presenter, id string) (BankEntry, error) {
	s, err := accounts.FindAssignableLine(pr.View, id)
	if err != nil || s.Closing {
		return BankEntry{}, cmp.Or(err, error(reason.New("bank/is-balance", s.ID)))
	}
	a, err := accounts.FindBankAccount(pr.State, s.Account.String())
	e := describeBankEntry(pr, a, s.Key, accounts.SignedPurpose(pr.View, s), s.Version)
	e.Unidentified = s.ID == e.Payment
	e.ID, e.Reassigning = s.ID, s.Reassign && !e.Unidentified
	return e, err
}

// describeBankEntry describes a line by versions that agree.
func describeBankEntry(
	pr *api.Presenter, a accounts.BankAccount, k bank.Key, p bank.Purpose, versions ...bank.Version,
) BankEntry {
	s, id := pr.State, pr.State.Bank.PaymentOf(k)
	e := BankEntry{ID: id, Payment: id, Day: k.Day.String(), Amount: pr.FormatAmount(k.Amount, a.Unit),
		Other: pr.Who(versions[0].Other), PayoutTo: payoutRecipient(pr, versions[0].Payout), Opening: k.N == 0,
		EntryPurpose: presentEntryPurpose(pr, p, a.Unit)}
	if k.N != 0 {
		bare := len(p.Split) == 0 && s.People.Has(member.Categories)
		e.Uncategorized = bare && s.Ledger.IsFund(s.People, e.Other.ID)
		e.Uninvoiced = bare && overpaysSupplier(pr, k, ledger.AccountKey{Unit: a.Unit, Owner: e.Other.ID})
	} else if old, ok := s.Bank.Opening(a.ID); ok && old != k && s.People.Has(member.EntryCorrections) {
		e.Replaces = pr.FormatAmount(old.Amount, a.Unit)
	}
	if whole, ok := s.Bank.WholeOf(k); ok {
		e.Whole = &WholeEntry{whole.Payment(), pr.FormatAmount(whole.Amount, a.Unit)}
	}
	e.By = signedBy(pr, api.ConvertAll(versions, func(signed bank.Version) record.ID { return signed.By })...)
	return e
}

// overpaysSupplier reports whether the line k pays a supplier who, with it, has received more than they invoiced.
// Reports show that excess as an asset.
func overpaysSupplier(pr *api.Presenter, k bank.Key, other ledger.AccountKey) bool {
	if k.Amount >= 0 || pr.State.Ledger.KindOf(other.Owner) != ledger.OwnerSupplier {
		return false
	}
	owed := debts.OwedCacheOf(pr.View).OwedTo(pr.State, other)
	if l, _ := pr.State.Bank.Line(k); !l.Posted || l.Versions[0].Other != other.Owner {
		owed += k.Amount
	}
	return owed < 0
}

// payoutRecipient returns the person who requested a payout, or nil if there is no such payout.
func payoutRecipient(pr *api.Presenter, payout record.ID) *api.Who {
	if p, ok := pr.State.Ledger.Payments.Get(ledger.DerivedID(payout, bank.LabelPayout, record.ID{})); ok {
		return new(pr.Who(p.From))
	}
	return nil
}

func describeBankBalance(pr *api.Presenter, a accounts.BankAccount, s accounts.BankSignature) BankBalance {
	difference := s.Amount - pr.State.Bank.Held(pr.State.Ledger, a.ID, s.Day)
	old, opened := pr.State.Bank.Opening(a.ID)
	for l := range pr.State.Bank.WaitingLines(a.ID) {
		if l.Day > s.Day {
			break
		}
		if whole, _ := pr.State.Bank.WholeOf(l.Key); !pr.State.Bank.Posted.Has(whole) {
			difference -= l.Amount
		}
		if l.N == 0 && opened && old.Day <= s.Day && pr.State.Bank.Admits(pr.State.People, a.Account, l.Key) {
			difference, opened = difference+old.Amount, false // the line replaces it
		}
	}
	return BankBalance{ID: s.ID, Day: s.Day.String(), Balance: pr.FormatAmount(s.Amount, a.Unit),
		Difference: pr.FormatAmount(difference, a.Unit), By: pr.Who(s.By), Confirmable: s.Confirmable,
		Disputed: s.Disputed}
}
