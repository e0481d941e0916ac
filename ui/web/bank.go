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
	Others []string // what can be typed as a counter-account

	voice    voice
	suspense record.ID
}

func newBankBase(v *api.View, r *visit) (d bankBase, err error) {
	d = bankBase{voice: r.voice, suspense: bank.SuspenseID(v.State.People.Coop), Others: counterAccounts(v)}
	memory, err := r.inside.node.BankMemory()
	if err != nil {
		return d, err
	}
	d.BankNotesA = api.BankNotesOf(memory)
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
		if o.Kind != ledger.OwnerBank && o.Kind != ledger.OwnerCash {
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

// Other names the counter-account of an entry.
func (d bankBase) Other(other api.Who, payoutTo *api.Who) template.HTML {
	switch {
	case payoutTo != nil:
		return d.voice.say("Payout to {0}", plain(*payoutTo))
	case other.ID == d.suspense:
		return d.voice.say("Suspense account")
	}
	return plain(other)
}

func bankOverview(v *api.View, r *visit) (shown, error) {
	d, err := newBankBase(v, r)
	return shown{file: "bank", title: "Bank and cash", data: d, style: "bank"}, err
}

func declinePayout(v *visit) (string, error) {
	return v.signBank(wish.DeclinePayout{Payout: v.typed("payout")}, v.say("Payout declined."), "")
}

// signBank executes a command, and on success shows a confirmation on the page at next.
func (v *visit) signBank(w wish.Wish, done template.HTML, next string) (string, error) {
	_, err := v.do(w)
	if err == nil {
		v.did(done)
	}
	return next, err
}

func newBankAccount(v *api.View, _ *visit) (shown, error) {
	return shown{file: "bank-new", title: "Add an account", data: desk.Units(v.State)}, nil
}

func proposeBankAccount(v *visit) (string, error) {
	w := wish.ProposeBankAccount{Name: v.typed("name"), Cash: v.typed("kind") == "cash", Unit: v.typed("unit"),
		Currency: v.typed("currency"), IBAN: v.typed("iban"), BIC: v.typed("bic"), Holder: v.typed("holder")}
	w.Title = html.UnescapeString(string(v.say("Account: {0}", template.HTML(html.EscapeString(w.Name)))))
	made, err := v.do(w)
	return "/decisions/" + made.ID.String(), err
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
	d.Today = r.now.Local().Format(time.DateOnly)
	if d.bankBase, err = newBankBase(v, r); err != nil {
		return d, err
	}
	d.BankEntriesA, err = api.BankEntriesR.Answer(v, api.BankEntriesQ{Account: r.PathValue("id"), Page: page})
	account, _ := v.State.Bank.Accounts.Get(d.Account.ID)
	d.CanOpen = account.Opened == 0
	return d, err
}

func bankAccount(v *api.View, r *visit) (shown, error) {
	d, err := newBankAccountPage(v, r, api.Page{After: r.URL.Query().Get("after"), Limit: maxBankRows})
	return shown{file: "bank-account", title: "Bank and cash", data: d, style: "bank"}, err
}

func confirmBankEntries(v *visit) (string, error) {
	return v.signBank(wish.ConfirmBankEntries{Entries: v.PostForm["entry"]}, v.say("Entries confirmed."), "")
}

func enterBankLine(v *visit) (string, error) {
	w := wish.EnterBankLine{Account: v.PathValue("id"), Amount: v.typed("amount"), Other: v.typed("other"),
		Day: v.typed("day"), Out: v.typed("direction") == "out", Opening: v.typed("direction") == "opening"}
	return v.signBank(w, v.say("Entry saved. It is booked once a second person confirms it."), "")
}

func stateBankBalance(v *visit) (string, error) {
	w := wish.StateBankBalance{Account: v.PathValue("id"), Balance: v.typed("balance"), Day: v.typed("on")}
	return v.signBank(w, v.say("Balance saved."), "")
}

// bankEntry shows one waiting or unidentified entry, to reassign or discard it.
func bankEntry(v *api.View, r *visit) (out shown, err error) {
	d, err := newBankAccountPage(v, r, api.Page{Limit: 1})
	if err != nil {
		return out, err
	}
	d.Entry, err = v.AssignableEntry(r.PathValue("entry"))
	return shown{file: "bank-entry", title: "Change entry", data: d}, err
}

func assignBankEntry(v *visit) (string, error) {
	w := wish.AssignBankEntry{Entry: v.PathValue("entry"), Other: v.typed("other")}
	return v.signBank(w, v.say("Entry reassigned."), bankPath+"/"+url.PathEscape(v.PathValue("id")))
}

func discardBankEntry(v *visit) (string, error) {
	w := wish.DiscardBankEntries{Entries: []string{v.PathValue("entry")}}
	return v.signBank(w, v.say("Entry discarded."), bankPath+"/"+url.PathEscape(v.PathValue("id")))
}
