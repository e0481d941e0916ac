package books

import (
	"maps"
	"net/url"
	"slices"
	"strconv"

	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

func showBills(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	var d struct {
		Bills   booksapi.BillsResponse
		Entries booksapi.JournalEntriesResponse
	}
	if d.Bills, err = booksapi.BillsRoute.Answer(pr, api.Page{After: r.Query("after")}); err != nil {
		return out, err
	}
	d.Entries, err = booksapi.JournalEntriesRoute.Answer(pr, api.Page{After: r.Query("entries")})
	return kit.Page{Template: "bills", Title: "Bills", Style: "funds", Data: d}, err
}

func showBill(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	b, err := booksapi.BillRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	d := struct {
		booksapi.Bill
		Mine bool // whether the user may cancel it
	}{b, b.By.ID == pr.Me.ID}
	if pr.State.Ledger.IsFund(pr.State.People, b.To.ID) {
		d.Mine = pr.Me.Holds(member.Treasurer)
	}
	return kit.Page{Template: "bill", Title: "Bill", Style: "funds", Data: d}, err
}

func showJournalEntry(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	j, err := booksapi.JournalEntryRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	d := struct {
		booksapi.JournalEntry
		Mine bool
	}{j, j.By.ID == pr.Me.ID}
	return kit.Page{Template: "journal", Title: "Combined payment", Style: "funds", Data: d}, err
}

// batchActions are the actions of the forms for a bill, a journal entry, or a file with either.
var batchActions = kit.Actions{"look": reviewBatch, "change": kit.Redisplay, "send": sendBatch}

// batchForm is one of those forms.
type batchForm struct {
	Unit           string // the default
	People         []api.Who
	Funds          []booksapi.Fund
	Payers, Payees []api.Who // the accounts that a leg can name, apart from the treasury
	Legs           []int     // the numbers of the rows for legs
	Today          string
	Categories     []booksapi.Category
}

// batchReview shows what a [batchForm] would send. Bill or Entry is set.
type batchReview struct {
	Bill   *booksapi.Bill
	Entry  *booksapi.JournalEntry
	Fields []kit.Field
}

// spareLegs is how many empty rows the form for a journal entry offers.
const spareLegs = 4

func showBatchForm(file, title string) func(*api.Presenter, *kit.Request) (kit.Page, error) {
	return func(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
		if r.Err == nil && r.Typed("do") == "look" {
			d, err := loadBatchReview(pr, r)
			return kit.Page{Template: "bill-review", Title: title, Style: "funds", Data: d}, err
		}
		funds, err := booksapi.FundsRoute.Answer(pr, api.Nothing{})
		d := batchForm{
			Unit: shared.LikeliestCurrency(view.Units(pr.State)), People: shared.TradingPeople(pr, true),
			Funds: funds.Funds, Today: r.Today(), Categories: booksapi.Categories(pr),
		}
		d.Payers = slices.Concat(d.People, ownersOfKind(pr, ledger.OwnerSupplier, ledger.OwnerSuspense))
		d.Payees = slices.Concat(d.Payers, ownersOfKind(pr, ledger.OwnerFund))
		_, rows := postedLegs(r)
		for i := range min(rows+spareLegs, fund.MaxLegs) {
			d.Legs = append(d.Legs, i+1)
		}
		return kit.Page{Template: file, Title: title, Style: "funds", Data: d}, err
	}
}

func loadBatchReview(pr *api.Presenter, r *kit.Request) (d batchReview, err error) {
	cmd, err := batchCommand(r)
	switch cmd := cmd.(type) {
	case payments.SendBill:
		d.Bill = new(booksapi.Bill)
		*d.Bill, err = booksapi.BillPreviewRoute.Answer(pr, cmd)
	case payments.ProposeJournal:
		d.Entry = new(booksapi.JournalEntry)
		*d.Entry, err = booksapi.JournalPreviewRoute.Answer(pr, cmd)
	}
	d.Fields = carriedFields(r.PostForm)
	return d, err
}

// carriedFields returns the filled fields of a posted form, for the next step to post again.
func carriedFields(form url.Values) (all []kit.Field) {
	for _, name := range slices.Sorted(maps.Keys(form)) {
		if form.Get(name) != "" && !slices.Contains([]string{"do", kit.TokenField, kit.ReviewedField}, name) {
			all = append(all, kit.Field{Name: name, Value: form.Get(name)})
		}
	}
	return all
}

// postedLegs returns the legs that are not blank, and the number of the last such row.
func postedLegs(r *kit.Request) (legs []payments.JournalLeg, rows int) {
	for i := 1; i <= fund.MaxLegs; i++ {
		n := strconv.Itoa(i)
		leg := payments.JournalLeg{From: r.Typed("from-" + n), To: r.Typed("to-" + n), Amount: r.Typed("amount-" + n)}
		if leg != (payments.JournalLeg{}) {
			legs, rows = append(legs, leg), i
		}
	}
	return legs, rows
}

// batchCommand reads a posted [batchForm]. It moves an uploaded file into the form's fields.
func batchCommand(r *kit.Request) (command.Command, error) {
	file := payments.BatchFile{Again: r.Typed("again") != ""}
	if r.URL.Path == "/bills/import" {
		var err error
		if file.Table, file.Layout, err = shared.CarryTable(r); err != nil {
			return nil, err
		}
	}
	if r.Typed("kind") == "journal" {
		legs, _ := postedLegs(r)
		return payments.ProposeJournal{Note: r.Typed("note"), Unit: r.Typed("unit"), Legs: legs, BatchFile: file}, nil
	}
	cmd := payments.SendBill{
		Note: r.Typed("note"), Unit: r.Typed("unit"), To: r.Typed("to"), Amount: r.Typed("amount"), BatchFile: file,
		Everyone: r.Typed("amount") != "", Day: r.Typed("day"), Category: r.Typed("category"),
	}
	for _, f := range r.FilledFields("owes-") {
		cmd.Lines = append(cmd.Lines, payments.BillLine{Who: f.Name, Amount: f.Value})
	}
	return cmd, nil
}

func reviewBatch(r *kit.Request) (string, error) { return r.Review(batchCommand(r)) }

func sendBatch(r *kit.Request) (string, error) {
	cmd, err := batchCommand(r)
	if err != nil {
		return "", err
	}
	made, err := r.Do(cmd)
	if _, isBill := cmd.(payments.SendBill); isBill {
		return "/bills/" + made.ID.String(), err
	}
	return "/bills/journal/" + made.ID.String(), err
}
