package web

import (
	"coop/crdt/member"
	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
)

// paymentPage shows one payment or payment request.
type paymentPage struct {
	api.Payment
	Subject   *paymentSubject // the listing or proposal that it is for, or nil
	CanAnswer bool            // whether it awaits the user's answer
	CanCancel bool            // whether the user made it and it is still unanswered
	CanRefund bool            // whether the user received it and has not refunded all of it
	Preview   *api.PreviewA   // the effect of paying it, if it is a request that the user can pay; otherwise nil
	Reversed  *api.Listing    // the subject's listing if paying the request would go the unusual way, or nil
	Echo      *hoursEcho      // how the amount of a posted refund was read, or nil
	Record    *record.ID      // the signed record that made it, or nil if the rules derived it
	Tellers   api.TellersA
}

var paymentActions = actions{
	"accept": acceptShown, "decline": declineShown, "cancel": cancelShown, "back": refundPayment,
}

func showPayment(v *api.View, r *visit) (out pageResult, err error) {
	var d paymentPage
	q := api.IDQ{ID: r.PathValue("id")}
	if d.Payment, err = api.PaymentR.Answer(v, q); err != nil {
		if rejected, recordErr := api.RecordR.Answer(v, q); recordErr == nil && rejected.Problem != nil {
			return pageResult{file: "payment-void", title: "Payment failed", data: rejected}, nil
		}
		return out, err
	}
	if d.For != nil {
		d.Subject, _ = findPaymentSubject(v, d.For.String()) // it may not have synced yet
	}
	if bill, ok := v.State.Funds.BillOf.Get(d.ID); ok {
		d.Record = &bill
	} else if _, ok := v.Coop.History().Find(d.ID); ok {
		d.Record = &d.ID
	}
	me := v.Me.ID
	open := d.Status == "pending" && (d.From.ID == me || d.To.ID == me)
	d.CanAnswer = open && mustAnswer(d.Payment, me)
	d.CanCancel = open && !d.CanAnswer
	refused := d.Reverses != nil && v.State.People.Has(member.Bookkeeping) // also under rules that would accept it
	d.CanRefund = d.Left != "" && d.To.ID == me && !refused
	d.Echo = echoHours(v, r.typed("amount"), d.Unit)
	if d.CanAnswer && d.Asked {
		d.Reversed = d.Subject.reversedBy(d.From.ID, d.To.ID)
		d.Preview, err = previewPayment(v, api.PreviewQ{Who: d.To.ID.String(), Amount: d.Amount, Unit: d.Unit})
		if err != nil {
			return out, err
		}
	}
	listings, err := findPaymentListings(v, nil, d.Payment)
	if err != nil {
		return out, err
	}
	d.Tellers, err = api.TellersR.Answer(v, api.Nothing{})
	return pageResult{file: "payment", title: "Payment", data: d, listings: listings, live: "head payment"}, err
}

// mustAnswer reports whether who is the one to answer p: the payer of a request, or the recipient of a payment.
func mustAnswer(p api.Payment, who record.ID) bool {
	if p.Asked {
		return p.From.ID == who
	}
	return p.To.ID == who
}

// ExceedsAvailable reports whether it is a request for more than the user can pay now.
func (d paymentPage) ExceedsAvailable() bool {
	return d.Preview != nil && toFloat(d.Amount) > toFloat(d.Preview.Now.Available)
}

// acceptShown accepts the page's payment, or pays its request.
func acceptShown(v *visit) (string, error) {
	return v.sign(wish.Accept{Payment: v.PathValue("id")})
}

func declineShown(v *visit) (string, error) {
	return v.sign(wish.Decline{Payment: v.PathValue("id"), Note: v.typed("why")})
}

func cancelShown(v *visit) (string, error) {
	return v.sign(wish.Cancel{Payment: v.PathValue("id")})
}

// refundPayment returns all or part of a received payment with a new payment, and leads to that one.
func refundPayment(v *visit) (string, error) {
	if v.needsHoursEcho() {
		return showAgain, nil
	}
	w := wish.Reverse{Payment: v.PathValue("id"), Amount: v.typed("amount"), Note: v.typed("why")}
	return v.signAndOpen("/payments/", w)
}

// paymentHelpers has the template helpers for payments and balances.
type paymentHelpers struct{ frame }

// Payments returns the template helpers for payments and balances.
func (f frame) Payments() paymentHelpers { return paymentHelpers{f} }
