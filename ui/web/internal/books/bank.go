package books

import (
	"cmp"
	"html"
	"html/template"
	"maps"
	"net/url"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/internal/alphabet"
	"coop/node/service/banking"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// maxBankRows limits the entries on one page.
const maxBankRows = 200

// maxShownUnpaid is how many unpaid items the page of the accounts lists at first. Each may have several forms.
const maxShownUnpaid = 25

// bankBase is the data that the treasurers' bank pages share.
type bankBase struct {
	booksapi.BankResponse
	booksapi.BankNotesResponse
	Others       []string          // what can be typed as a counter-account
	Unpaid       []booksapi.Unpaid // what else can be chosen as one
	Debts        []booksapi.Unpaid // on the page of one entry, those of its counter-account
	Chart        []booksapi.Category
	ShareClasses []string
	MayReturn    bool // whether the page's form can be about a returned direct debit
	OfMember     bool // on the page of one entry, whether it is booked to a member or to pay

	translator kit.Translator
	suspense   record.ID
	treasury   record.ID
	notesFor   func(payments ...record.ID) booksapi.BankNotesResponse
}

// newBankForm is [newBankBase] for a page on which a counter-account is chosen.
func newBankForm(pr *api.Presenter, r *kit.Request) (bankBase, error) {
	d, err := newBankBase(pr, r)
	if bank.SignersOf(pr.State.People).May(pr.Me.ID) {
		d.Unpaid = booksapi.UnpaidChoices(pr)
	}
	return d, err
}

func newBankBase(pr *api.Presenter, r *kit.Request) (d bankBase, err error) {
	d = bankBase{translator: r.Translator, suspense: bank.SuspenseID(pr.State.People.Coop), Others: counterAccounts(pr)}
	d.treasury = pr.State.People.Coop
	d.Chart = booksapi.Categories(pr)
	for code := range pr.State.Books.Classes.All() {
		d.ShareClasses = append(d.ShareClasses, string(code))
	}
	memory, err := r.Backend.Node.BankMemory()
	if err != nil {
		return d, err
	}
	d.notesFor = func(payments ...record.ID) booksapi.BankNotesResponse {
		return booksapi.BankNotesFor(pr, memory, payments...)
	}
	d.BankNotesResponse = d.notesFor()
	d.BankResponse, err = booksapi.BankRoute.Answer(pr, api.Nothing{})
	return d, err
}

func counterAccounts(pr *api.Presenter) []string {
	var names []string
	labels := pr.Labels()
	for id := range pr.State.People.Members.All() {
		if view.IsTrader(pr.State.People, id) || (view.IsFormer(pr.State.People, id) && !pr.State.Settled(id)) {
			names = append(names, labels.Name(id))
		}
	}
	for _, o := range pr.State.Ledger.NamedOwners() {
		if o.Kind != ledger.OwnerCapital {
			names = append(names, pr.NameOf(o.ID))
		}
	}
	slices.SortFunc(names, alphabet.Compare)
	return append([]string{member.Treasury}, names...)
}

// Date converts a day of the API for the date formatters.
func (bankBase) Date(day string) time.Time { return kit.Frame{}.EntryDay(day) }

func bankAccountPath(id string) string { return BankPath + "/" + url.PathEscape(id) }

// statementPayment returns the payment under which this computer keeps what the bank wrote about an entry.
func statementPayment(e booksapi.BankEntry) record.ID {
	if e.Whole != nil {
		return e.Whole.Payment
	}
	return e.Payment
}

func (d *bankBase) loadNotes(entries ...booksapi.BankEntry) {
	var payments []record.ID
	for _, e := range entries {
		payments = append(payments, statementPayment(e))
	}
	d.BankNotesResponse = d.notesFor(payments...)
}

// NoteOf returns what the bank's statement says about one of the entries of loadNotes, if this computer imported it.
func (d bankBase) NoteOf(e booksapi.BankEntry) string { return d.Notes[statementPayment(e).String()] }

// useBankTexts replaces the texts of those entries that this computer imported with what the bank wrote. A customer's
// name is not in the books, because every member could read it there.
func useBankTexts(pr *api.Presenter, r *kit.Request, texts map[record.ID]*string) error {
	memory, err := r.Backend.Node.BankMemory()
	notes := booksapi.BankNotesFor(pr, memory, slices.Collect(maps.Keys(texts))...).Notes
	for id, text := range texts {
		*text = cmp.Or(notes[id.String()], *text)
	}
	return err
}

// IsTreasury reports whether a counter-account is the treasury, which an entry with a category need not name.
func (d bankBase) IsTreasury(other api.Who) bool { return other.ID == d.treasury }

// Other names the counter-account of an entry.
func (d bankBase) Other(other api.Who, payoutTo *api.Who) template.HTML {
	switch {
	case payoutTo != nil:
		return d.translator.Say("Payout to {0}", kit.PlainName(*payoutTo))
	case other.ID == d.suspense:
		return d.translator.Say("Suspense account")
	case d.IsTreasury(other):
		return d.translator.Say("Treasury")
	}
	return kit.PlainName(other)
}

// bankPage lists the accounts, and each sum that is still to be paid once.
type bankPage struct {
	bankBase
	Bills map[record.ID][]booksapi.Unpaid // what each of the suppliers is owed for

	Listed []booksapi.UnpaidOutline // the unpaid items that no other list has
	Shown  []booksapi.Unpaid        // the first of them, or all if the user asks
}

func showBank(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	base, err := newBankBase(pr, r)
	if err != nil {
		return kit.Page{}, err
	}
	d := bankPage{bankBase: base, Bills: map[record.ID][]booksapi.Unpaid{}}
	d.Payouts = d.PayoutsToSend()
	for _, u := range booksapi.UnpaidOutlines(pr) {
		d.place(u)
	}
	shown := d.Listed
	if !r.URL.Query().Has("all") {
		shown = shown[:min(len(shown), maxShownUnpaid)]
	}
	for _, u := range shown {
		d.Shown = append(d.Shown, u.Complete(pr))
	}
	return kit.Page{Template: "bank", Title: "Bank and cash", Data: d, Style: "bank"}, nil
}

// place lists something unpaid, unless it is sent or another list has its money.
func (d *bankPage) place(u booksapi.UnpaidOutline) {
	isPaidOut := func(c booksapi.LeaverCredit) bool { return c.Who.ID == u.ID && c.Unit == u.Unit }
	isOwed := func(s booksapi.SupplierDebt) bool { return s.Who.ID == u.Who.ID && s.Unit == u.Unit }
	switch {
	case u.MayBePaid():
		d.Listed = append(d.Listed, u)
	case u.Sent:
		d.Wages = slices.DeleteFunc(d.Wages, func(w booksapi.Unpaid) bool { return w.ID == u.ID })
	case slices.Contains([]string{"payout", "sale", "dues", "wage"}, u.Kind), slices.ContainsFunc(d.Leavers, isPaidOut):
	case kit.ToFloat(u.Due) < 0 && slices.ContainsFunc(d.Suppliers, isOwed) && !d.IsUnapproved(u.Unpaid):
		d.Bills[u.Who.ID] = append(d.Bills[u.Who.ID], u.Unpaid)
	default:
		d.Listed = append(d.Listed, u)
	}
}

func declinePayout(r *kit.Request) (string, error) {
	return r.SignAndConfirm(banking.DeclinePayout{Payout: r.Typed("payout")}, r.Say("Payout declined."), "")
}

func showBankAccountForm(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	return kit.Page{Template: "bank-new", Title: "Add an account", Data: view.Units(pr.State)}, nil
}

func proposeBankAccount(r *kit.Request) (string, error) {
	cmd := banking.ProposeBankAccount{Name: r.Typed("name"), Cash: r.Typed("kind") == "cash", Unit: r.Typed("unit"),
		Currency: r.Typed("currency"), IBAN: r.Typed("iban"), BIC: r.Typed("bic"), Holder: r.Typed("holder"),
		Number: r.Typed("number"), Replace: r.Typed("replace") != ""}
	cmd.Title = html.UnescapeString(string(r.Say("Account: {0}", template.HTML(html.EscapeString(cmd.Name)))))
	return r.Propose(cmd, BankPath)
}

// bankAccountPage shows one account's entries, with the forms that sign them.
type bankAccountPage struct {
	bankBase
	booksapi.BankEntriesResponse
	Today   string             // YYYY-MM-DD
	CanOpen bool               // whether the account can still get an opening balance
	Entry   booksapi.BankEntry // on the page of one entry, that entry
}

// Assignment returns the field that says what the page's entry, or a new one, is for.
func (d bankAccountPage) Assignment(c categoryChoice) purposeChoice {
	return d.PurposeChoice(c, api.Who{ID: d.Account.ID}, d.Account.Unit, d.Entry.Amount)
}

// AnyConfirmable reports whether the user can confirm anything on the page.
func (d bankAccountPage) AnyConfirmable() bool {
	return slices.ContainsFunc(d.Waiting, func(e booksapi.BankEntry) bool { return e.Confirmable }) ||
		slices.ContainsFunc(d.Balances, func(b booksapi.BankBalance) bool { return b.Confirmable })
}

func newBankAccountPage(pr *api.Presenter, r *kit.Request, page api.Page) (d bankAccountPage, err error) {
	d.Today = r.Today()
	if d.bankBase, err = newBankForm(pr, r); err != nil {
		return d, err
	}
	d.BankEntriesResponse, err = booksapi.BankEntriesRoute.Answer(pr,
		booksapi.BankEntriesRequest{Account: r.PathValue("id"), Page: page})
	account, _ := pr.State.Bank.Accounts.Get(d.Account.ID)
	d.CanOpen, d.MayReturn = account.Opened == 0, d.Account.Kind == string(ledger.OwnerBank)
	return d, err
}

func showBankAccount(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d, err := newBankAccountPage(pr, r, api.Page{After: r.Query("after"), Limit: maxBankRows})
	if err != nil {
		return kit.Page{}, err
	}
	slices.SortStableFunc(d.Waiting, func(a, b booksapi.BankEntry) int { // equal dues are easier to check by name
		return cmp.Or(cmp.Compare(a.Day, b.Day), alphabet.Compare(a.Other.Name, b.Other.Name))
	})
	d.loadNotes(slices.Concat(d.Waiting, d.Posted)...)
	return kit.Page{Template: "bank-account", Title: "Bank and cash", Data: d, Style: "bank"}, nil
}

func confirmBankEntries(r *kit.Request) (string, error) {
	return r.SignAndConfirm(banking.ConfirmBankEntries{Entries: r.PostForm["entry"]}, r.Say("Entries confirmed."), "")
}

func enterBankLine(r *kit.Request) (string, error) {
	cmd := banking.EnterBankLine{Account: r.PathValue("id"), Amount: r.Typed("amount"), Other: postedOther(r),
		Day: r.Typed("day"), Out: r.Typed("direction") == "out", Opening: r.Typed("direction") == "opening",
		EntryPurpose: postedPurpose(r)}
	return r.SignAndConfirm(cmd, r.Say("Entry saved. It is booked once a second person confirms it."), "")
}

func stateBankBalance(r *kit.Request) (string, error) {
	cmd := banking.StateBankBalance{Account: r.PathValue("id"), Balance: r.Typed("balance"), Day: r.Typed("on")}
	return r.SignAndConfirm(cmd, r.Say("Balance saved."), "")
}

// showBankEntry shows one waiting or unidentified entry, to reassign or discard it.
func showBankEntry(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	d, err := newBankAccountPage(pr, r, api.Page{Limit: 1})
	if err != nil {
		return out, err
	}
	d.Entry, err = booksapi.AssignableEntry(pr, r.PathValue("entry"))
	d.loadNotes(d.Entry)
	d.MayReturn = d.MayReturn && kit.ToFloat(d.Entry.Amount) < 0
	d.OfMember = isMembersMoney(pr, d.Entry.Other)
	d.Debts = booksapi.DebtChoices(pr, d.Entry.Other.ID, d.Account.Unit)
	return kit.Page{Template: "bank-entry", Title: "Change entry", Data: d}, err
}

func assignBankEntry(r *kit.Request) (string, error) {
	cmd := banking.AssignBankEntry{Entry: r.PathValue("entry"), Other: postedOther(r), Part: r.Typed("portion"),
		EntryPurpose: postedPurpose(r)}
	if rows := r.Typed("among"); rows != "" {
		cmd.Among = &payments.BatchFile{Table: []byte(rows)}
	}
	return r.SignAndConfirm(cmd, r.Say("Entry reassigned."), bankAccountPath(r.PathValue("id")))
}

func discardBankEntry(r *kit.Request) (string, error) {
	cmd := banking.DiscardBankEntries{Entries: []string{r.PathValue("entry")}}
	return r.SignAndConfirm(cmd, r.Say("Entry discarded."), bankAccountPath(r.PathValue("id")))
}
