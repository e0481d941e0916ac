package view

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/outside"
)

// Says describes what a record does or attempts to do.
func (v *View) Says(r *record.Record) *reason.Reason {
	if r.HeaderOnly && v.State != nil && v.State.Erased.Has(r.ID) {
		return reason.New("record/erased")
	}
	if r.HeaderOnly {
		return reason.New("record/hollow", r.Kind)
	}
	for _, subject := range v.Subjects {
		if subject.DescribeRecord == nil {
			continue
		}
		if says := subject.DescribeRecord(v, r); says != nil {
			return says
		}
	}
	return reason.New("record/unreadable", r.Kind)
}

// WithNote returns the reason with a code. If there is a note, it appends "-noted" to the code and an excerpt of the
// note to the arguments.
func WithNote(code, note string, args ...any) *reason.Reason {
	if note == "" {
		return reason.New(code, args...)
	}
	return reason.New(code+"-noted", append(args, Excerpt(note))...)
}

// Excerpt shortens a text to 60 characters and an ellipsis.
func Excerpt(text string) string {
	const most = 60
	if r := []rune(text); len(r) > most {
		return string(r[:most]) + "…"
	}
	return text
}

// Gift is the subject and the label of a payment that pays for nothing.
const Gift = "gift"

// PaymentCause returns the label of a derived payment, a gift or a payment between co-ops, and says what it is for.
// For others the label is "".
func (v *View) PaymentCause(p ledger.Payment) (label string, what *reason.Reason) {
	if v.State.Ledger.IsGift(p) {
		return Gift, reason.New("cause/gift")
	}
	if what := outside.Describe(v.State, p); what != nil {
		return "network", what
	}
	label, derived := v.State.Ledger.Labels.Get(p.ID)
	for _, subject := range v.Subjects {
		if derived && what == nil && subject.DescribePayment != nil {
			what = subject.DescribePayment(v, p, label)
		}
	}
	return label, what
}

// DecodeFields decodes a record's body for display, if it is a field list of type B.
func DecodeFields[B any](r *record.Record) (body B, ok bool) {
	err := record.UnmarshalFields(r.Body, &body, member.Rules)
	return body, err == nil
}
