package books

import (
	"math"
	"slices"
	"strconv"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

const (
	spareSlipRows  = 8   // the empty rows that the form offers
	shownSlipRows  = 3   // how many of those are not folded away
	maxSlipRows    = 100 // in the form
	maxListedSlips = 60  // in each list
	maxSlipScan    = 500 // how many of the co-op's latest payments are searched for slips
)

// slipsPage lists what waits for the user, and the slips that were entered last.
type slipsPage struct {
	Waiting, Recent []api.Payment
	More            int // how many more are waiting
	Deferred        int // how many are in neither list until they are confirmed
}

func showSlips(pr *api.Presenter, _ *kit.Request) (out kit.Page, err error) {
	waiting, err := booksapi.WaitingSlipsRoute.Answer(pr, api.Nothing{})
	if err != nil {
		return out, err
	}
	shown := min(len(waiting.Payments), maxListedSlips)
	d, scanned := slipsPage{Waiting: waiting.Payments[:shown], More: len(waiting.Payments) - shown}, 0
	for range payments.DeferredSlips(pr.View) {
		d.Deferred++
	}
	for p := range pr.State.Ledger.Latest(math.MaxUint64) {
		scanned++
		if scanned > maxSlipScan || len(d.Recent) == maxListedSlips {
			break
		}
		if pr.State.Ledger.StatedDay(p) == 0 {
			continue
		}
		slip, err := booksapi.PaymentRoute.Answer(pr, api.IDRequest{ID: p.ID.String()})
		if reason.Is(err, api.MembersOnly) {
			continue
		} else if err != nil {
			return out, err
		}
		if slip.PaidBy == nil && slip.Reverses == nil { // a paid request is listed as its payment
			d.Recent = append(d.Recent, slip)
		}
	}
	notes, err := shared.FindPaymentListings(pr, nil, slices.Concat(d.Waiting, d.Recent)...)
	return kit.Page{Template: "slips", Title: "Paper slips", Style: "slips", Data: d, Related: notes}, err
}

func acceptSlips(r *kit.Request) (string, error) {
	cmd := payments.AcceptSlips{Payments: r.PostForm["payment"]}
	return r.SignAndConfirm(cmd, r.Say("Payments accepted: {0}.", len(cmd.Payments)), slipsPath)
}

// slipForm is the form for typing or uploading slips.
type slipForm struct {
	People  []api.Who
	Rows    []int // their numbers
	Folded  []int // further rows, which are all empty
	Today   string
	Private bool // whether the notes are private unless the user says otherwise
}

// slipRow is a row of a [slipForm].
type slipRow struct {
	Number int
	Today  string
}

// Row returns the data for the template of one row.
func (f slipForm) Row(number int) slipRow { return slipRow{number, f.Today} }

// slipReview shows what a sheet of slips would do.
type slipReview struct {
	booksapi.SlipsResponse
	Fields []kit.Field
}

func showSlipForm(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	form := slipForm{Private: pr.State.People.Bylaws.Discreet()}
	switch {
	case r.Err == nil && r.Typed("do") == "look":
		cmd, err := slipsCommand(r)
		if err != nil {
			return out, err
		}
		d := slipReview{Fields: carriedFields(r.PostForm)}
		d.SlipsResponse, err = booksapi.SlipsPreviewRoute.Answer(pr, cmd)
		return kit.Page{Template: "slip-review", Title: "Review slips", Style: "slips", Data: d}, err
	case r.URL.Path == importSlipsPath:
		return kit.Page{Template: "slip-import", Title: "Upload slips", Style: "slips", Data: form}, nil
	}
	form.People, form.Today = shared.TradingPeople(pr, true), r.Today()
	rows := len(typedSlips(r)) + spareSlipRows
	for rows < maxSlipRows && r.PostForm.Has("day-"+strconv.Itoa(rows-spareSlipRows+1)) {
		rows++
	}
	if r.Err != nil {
		rows = max(len(typedSlips(r))+1, spareSlipRows)
	}
	shown := max(len(typedSlips(r))+1, shownSlipRows)
	for i := range min(rows, maxSlipRows) {
		if i < shown {
			form.Rows = append(form.Rows, i+1)
		} else {
			form.Folded = append(form.Folded, i+1)
		}
	}
	return kit.Page{Template: "slip-new", Title: "Enter slips", Style: "slips", Data: form}, nil
}

// typedSlips returns the rows of a posted [slipForm], up to the last that is not blank.
func typedSlips(r *kit.Request) []payments.Slip {
	all, filled := make([]payments.Slip, maxSlipRows), 0
	for i := range all {
		field := func(name string) string { return r.Typed(name + "-" + strconv.Itoa(i+1)) }
		all[i] = payments.Slip{
			Day: field("day"), From: field("payer"), To: field("payee"), Amount: field("amount"), Note: field("note"),
		}
		if all[i] != (payments.Slip{}) {
			filled = i + 1
		}
	}
	return all[:filled]
}

func slipsCommand(r *kit.Request) (cmd payments.EnterSlips, err error) {
	cmd = payments.EnterSlips{Slips: typedSlips(r), Unit: r.Typed("unit"), Again: r.Typed("again") != ""}
	cmd.PrivateNotes = r.Typed("private-notes") != ""
	if r.URL.Path == importSlipsPath {
		cmd.Table, cmd.Layout, err = shared.CarryTable(r)
	}
	if err != nil {
		return cmd, err
	}
	return cmd, r.ReadView(func(pr *api.Presenter) (err error) {
		if pr.Discretion() != "" { // the command itself sees every trade
			_, err = booksapi.SlipsPreviewRoute.Answer(pr, cmd)
		}
		return err
	})
}

func reviewSlips(r *kit.Request) (string, error) { return r.Review(slipsCommand(r)) }

func enterSlips(r *kit.Request) (string, error) {
	cmd, err := slipsCommand(r)
	if err != nil {
		return "", err
	}
	made, err := r.Do(cmd)
	if err == nil {
		r.SetConfirmation(r.Say("Slips entered: {0}.", len(made.IDs)-made.PrivateNotes))
	}
	return slipsPath, err
}

// UsesSlips reports whether Money links to the slips. Where a co-op does not count in hours, only Helpers does.
func (f booksHelpers) UsesSlips() bool {
	return f.HasHours() && f.Status.Standing == member.StatusMember.String()
}
