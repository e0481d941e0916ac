package web

import (
	"html"
	"html/template"
	"net/url"
	"slices"
	"time"

	"coop/crdt/bank"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// maxBankRows limits the entries on one page.
const maxBankRows = 200

// bankBase is the data that the treasurers' bank pages share.
type bankBase struct {
	api.BankA
	api.BankNotesA
	Others       []string       // what can be typed as a counter-account
	Chart        []api.Category // empty under rules that have no categories
	ShareClasses []string
	MayReturn    bool // whether the page's form can be about a returned direct debit

	translator translator
	suspense   record.ID
}

func newBankBase(v *api.View, r *visit) (d bankBase, err error) {
	d = bankBase{translator: r.translator, suspense: bank.SuspenseID(v.State.People.Coop), Others: counterAccounts(v)}
	d.Chart = v.Categories()
	for code := range v.State.Books.Classes.All() {
		d.ShareClasses = append(d.ShareClasses, string(code))
	}
	memory, err := r.backend.node.BankMemory()
	if err != nil {
		return d, err
	}
	d.BankNotesA = v.BankNotes(memory)
	d.BankA, err = api.BankR.Answer(v, api.Nothing{})
	return d, err
}

func counterAccounts(v *api.View) []string {
	var names []string
	for id, m := range v.State.People.Members.All() {
		if !m.Gone() && m.Status != member.StatusArchive {
			names = append(names, desk.Typed(v.State, id))
		}
	}
	for _, o := range v.State.Ledger.Owners.All() {
		if o.Kind != ledger.OwnerBank && o.Kind != ledger.OwnerCash && o.Kind != ledger.OwnerCapital {
			names = append(names, o.Name)
		}
	}
	slices.Sort(names)
	return append([]string{member.Treasury}, names...)
}

// Date converts a day of the API for the date formatters.
func (bankBase) Date(day string) time.Time {
	at, _ := time.ParseInLocation(time.DateTime, day+" 12:00:00", time.Local)
	return at
}

// EntryDay is [bankBase.Date] for the lists of entries on other pages.
func (frame) EntryDay(day string) time.Time { return bankBase{}.Date(day) }

func bankAccountPath(id string) string { return bankPath + "/" + url.PathEscape(id) }

// Other names the counter-account of an entry.
func (d bankBase) Other(other api.Who, payoutTo *api.Who) template.HTML {
	switch {
	case payoutTo != nil:
		return d.translator.say("Payout to {0}", plainName(*payoutTo))
	case other.ID == d.suspense:
		return d.translator.say("Suspense account")
	}
	return plainName(other)
}

func showBank(v *api.View, r *visit) (pageResult, error) {
	d, err := newBankBase(v, r)
	return pageResult{file: "bank", title: "Bank and cash", data: d, style: "bank"}, err
}

func declinePayout(v *visit) (string, error) {
	return v.signAndConfirm(wish.DeclinePayout{Payout: v.typed("payout")}, v.say("Payout declined."), "")
}

func showBankAccountForm(v *api.View, _ *visit) (pageResult, error) {
	return pageResult{file: "bank-new", title: "Add an account", data: desk.Units(v.State)}, nil
}

func proposeBankAccount(v *visit) (string, error) {
	w := wish.ProposeBankAccount{Name: v.typed("name"), Cash: v.typed("kind") == "cash", Unit: v.typed("unit"),
		Currency: v.typed("currency"), IBAN: v.typed("iban"), BIC: v.typed("bic"), Holder: v.typed("holder"),
		Number: v.typed("number")}
	w.Title = html.UnescapeString(string(v.say("Account: {0}", template.HTML(html.EscapeString(w.Name)))))
	return v.signAndOpen("/decisions/", w)
}

// bankAccountPage shows one account's entries, with the forms that sign them.
type bankAccountPage struct {
	bankBase
	api.BankEntriesA
	Today   string        // YYYY-MM-DD
	CanOpen bool          // whether the account can still get an opening balance
	Entry   api.BankEntry // on the page of one entry, that entry
}

// AnyConfirmable reports whether the user can confirm anything on the page.
func (d bankAccountPage) AnyConfirmable() bool {
	return slices.ContainsFunc(d.Waiting, func(e api.BankEntry) bool { return e.Confirmable }) ||
		slices.ContainsFunc(d.Balances, func(b api.BankBalance) bool { return b.Confirmable })
}

func newBankAccountPage(v *api.View, r *visit, page api.Page) (d bankAccountPage, err error) {
	d.Today = r.today()
	if d.bankBase, err = newBankBase(v, r); err != nil {
		return d, err
	}
	d.BankEntriesA, err = api.BankEntriesR.Answer(v, api.BankEntriesQ{Account: r.PathValue("id"), Page: page})
	account, _ := v.State.Bank.Accounts.Get(d.Account.ID)
	d.CanOpen, d.MayReturn = account.Opened == 0, d.Account.Kind == string(ledger.OwnerBank)
	return d, err
}

func showBankAccount(v *api.View, r *visit) (pageResult, error) {
	d, err := newBankAccountPage(v, r, api.Page{After: r.query("after"), Limit: maxBankRows})
	return pageResult{file: "bank-account", title: "Bank and cash", data: d, style: "bank"}, err
}

func confirmBankEntries(v *visit) (string, error) {
	return v.signAndConfirm(wish.ConfirmBankEntries{Entries: v.PostForm["entry"]}, v.say("Entries confirmed."), "")
}

func enterBankLine(v *visit) (string, error) {
	w := wish.EnterBankLine{Account: v.PathValue("id"), Amount: v.typed("amount"), Other: v.typed("other"),
		Day: v.typed("day"), Out: v.typed("direction") == "out", Opening: v.typed("direction") == "opening",
		EntryPurpose: v.postedPurpose()}
	return v.signAndConfirm(w, v.say("Entry saved. It is booked once a second person confirms it."), "")
}

func stateBankBalance(v *visit) (string, error) {
	w := wish.StateBankBalance{Account: v.PathValue("id"), Balance: v.typed("balance"), Day: v.typed("on")}
	return v.signAndConfirm(w, v.say("Balance saved."), "")
}

// showBankEntry shows one waiting or unidentified entry, to reassign or discard it.
func showBankEntry(v *api.View, r *visit) (out pageResult, err error) {
	d, err := newBankAccountPage(v, r, api.Page{Limit: 1})
	if err != nil {
		return out, err
	}
	d.Entry, err = v.AssignableEntry(r.PathValue("entry"))
	return pageResult{file: "bank-entry", title: "Change entry", data: d}, err
}

func assignBankEntry(v *visit) (string, error) {
	w := wish.AssignBankEntry{Entry: v.PathValue("entry"), Other: v.typed("other"), EntryPurpose: v.postedPurpose()}
	return v.signAndConfirm(w, v.say("Entry reassigned."), bankAccountPath(v.PathValue("id")))
}

func discardBankEntry(v *visit) (string, error) {
	w := wish.DiscardBankEntries{Entries: []string{v.PathValue("entry")}}
	return v.signAndConfirm(w, v.say("Entry discarded."), bankAccountPath(v.PathValue("id")))
}
