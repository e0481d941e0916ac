package web

import (
	"encoding/base64"
	"maps"
	"net/url"
	"slices"
	"strconv"

	"coop/crdt/fund"
	"coop/crdt/ledger"
	"coop/node/charset"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

func showBills(v *api.View, r *visit) (out pageResult, err error) {
	var d struct {
		Bills   api.BillsA
		Entries api.JournalEntriesA
	}
	if d.Bills, err = api.BillsR.Answer(v, api.Page{After: r.query("after")}); err != nil {
		return out, err
	}
	d.Entries, err = api.JournalEntriesR.Answer(v, api.Page{After: r.query("entries")})
	return pageResult{file: "bills", title: "Bills", style: "funds", data: d}, err
}

func showBill(v *api.View, r *visit) (pageResult, error) {
	b, err := api.BillR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	d := struct {
		api.Bill
		Mine bool
	}{b, b.By.ID == v.Me.ID}
	return pageResult{file: "bill", title: "Bill", style: "funds", data: d}, err
}

func showJournalEntry(v *api.View, r *visit) (pageResult, error) {
	j, err := api.JournalEntryR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	d := struct {
		api.JournalEntry
		Mine bool
	}{j, j.By.ID == v.Me.ID}
	return pageResult{file: "journal", title: "Combined payment", style: "funds", data: d}, err
}

// batchActions are the actions of the forms for a bill, a journal entry, or a file with either.
var batchActions = actions{"look": reviewBatch, "change": redisplay, "send": sendBatch}

// batchForm is one of those forms.
type batchForm struct {
	Unit           string // the default
	People         []api.Who
	Funds          []api.Fund
	Payers, Payees []api.Who // the accounts that a leg can name, apart from the treasury
	Legs           []int     // the numbers of the rows for legs
	Encodings      []string
}

// batchReview shows what a [batchForm] would send. Bill or Entry is set.
type batchReview struct {
	Bill   *api.Bill
	Entry  *api.JournalEntry
	Fields []field
}

// spareLegs is how many empty rows the form for a journal entry offers.
const spareLegs = 4

func showBatchForm(file, title string) func(*api.View, *visit) (pageResult, error) {
	return func(v *api.View, r *visit) (out pageResult, err error) {
		if r.err == nil && r.typed("do") == "look" {
			d, err := loadBatchReview(v, r)
			return pageResult{file: "bill-review", title: title, style: "funds", data: d}, err
		}
		funds, err := api.FundsR.Answer(v, api.Nothing{})
		d := batchForm{
			Unit: likeliestCurrency(desk.Units(v.State)), People: tradingPeople(v, true), Funds: funds.Funds,
			Encodings: charset.Names(),
		}
		d.Payers = slices.Concat(d.People, ownersOfKind(v, ledger.OwnerSupplier, ledger.OwnerSuspense))
		d.Payees = slices.Concat(d.Payers, ownersOfKind(v, ledger.OwnerFund))
		_, rows := postedLegs(r)
		for i := range min(rows+spareLegs, fund.MaxLegs) {
			d.Legs = append(d.Legs, i+1)
		}
		return pageResult{file: file, title: title, style: "funds", data: d}, err
	}
}

func loadBatchReview(v *api.View, r *visit) (d batchReview, err error) {
	w, err := batchCommand(r)
	switch w := w.(type) {
	case wish.SendBill:
		d.Bill = new(api.Bill)
		*d.Bill, err = api.BillPreviewR.Answer(v, w)
	case wish.ProposeJournal:
		d.Entry = new(api.JournalEntry)
		*d.Entry, err = api.JournalPreviewR.Answer(v, w)
	}
	d.Fields = carriedFields(r.PostForm)
	return d, err
}

// carriedFields returns the filled fields of a posted form, for the next step to post again.
func carriedFields(form url.Values) (all []field) {
	for _, name := range slices.Sorted(maps.Keys(form)) {
		if form.Get(name) != "" && !slices.Contains([]string{"do", tokenField, reviewedField}, name) {
			all = append(all, field{name, form.Get(name)})
		}
	}
	return all
}

// postedLegs returns the legs that are not blank, and the number of the last such row.
func postedLegs(v *visit) (legs []wish.JournalLeg, rows int) {
	for i := 1; i <= fund.MaxLegs; i++ {
		n := strconv.Itoa(i)
		leg := wish.JournalLeg{From: v.typed("from-" + n), To: v.typed("to-" + n), Amount: v.typed("amount-" + n)}
		if leg != (wish.JournalLeg{}) {
			legs, rows = append(legs, leg), i
		}
	}
	return legs, rows
}

// batchCommand reads a posted [batchForm]. It moves an uploaded file into the form's fields.
func batchCommand(v *visit) (wish.Wish, error) {
	file := wish.BatchFile{Encoding: v.typed("encoding"), Again: v.typed("again") != ""}
	if v.URL.Path == "/bills/import" {
		var err error
		if file.Table, err = v.postedTable(); err != nil {
			return nil, err
		}
		v.files = uploads{}
		v.PostForm.Set(tableField, base64.RawURLEncoding.EncodeToString(file.Table))
	}
	if v.typed("kind") == "journal" {
		legs, _ := postedLegs(v)
		return wish.ProposeJournal{Note: v.typed("note"), Unit: v.typed("unit"), Legs: legs, BatchFile: file}, nil
	}
	w := wish.SendBill{
		Note: v.typed("note"), Unit: v.typed("unit"), To: v.typed("to"), Amount: v.typed("amount"), BatchFile: file,
		Everyone: v.typed("amount") != "",
	}
	for _, f := range v.filledFields("owes-") {
		w.Lines = append(w.Lines, wish.BillLine{Who: f.Name, Amount: f.Value})
	}
	return w, nil
}

func reviewBatch(v *visit) (string, error) { return v.review(batchCommand(v)) }

func sendBatch(v *visit) (string, error) {
	w, err := batchCommand(v)
	if err != nil {
		return "", err
	}
	made, err := v.do(w)
	if _, isBill := w.(wish.SendBill); isBill {
		return "/bills/" + made.ID.String(), err
	}
	return "/bills/journal/" + made.ID.String(), err
}
