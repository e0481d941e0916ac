package desk

import (
	"iter"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/crdt/table"
	"coop/internal/parse"
	"coop/node/outside"
)

// A Subject, such as shifts, adds its part to the queries that span all subjects. Any field may be nil. Each function
// returns a zero value for anything that belongs to another subject.
type Subject struct {
	// Tasks has its kinds of tasks, in display order.
	Tasks []taskSource

	// Kinds says where the items that it identifies belong. A test fails if it leaves one out.
	Kinds []itemKind

	// Identify returns the item that has an ID.
	Identify func(s *coop.State, id record.ID) Item

	// Searchable returns the IDs of the items that a search finds by their titles, the most relevant first.
	Searchable func(v *View) []record.ID

	// ComingDates returns the user's deadlines and appointments.
	ComingDates func(v *View) []UpcomingDate

	// HasHistoryIn reports whether the user has money or history in one of its parts of the menu.
	HasHistoryIn func(v *View, p menu.Part) bool

	// DescribeRecord says what a record does. See [View.Says].
	DescribeRecord func(v *View, r *record.Record) *reason.Reason

	// DescribePayment says what a derived payment with the given label is for. See [View.PaymentCause].
	DescribePayment func(v *View, p ledger.Payment, label string) *reason.Reason

	// Notify adds the notifications for a record, which may be the user's own. n has what all of them share.
	Notify func(r *notifier, n Notification, kind string, ref history.Ref)

	// NotifyOfOthers is like Notify, but only for other people's records, and runs after that of every subject.
	NotifyOfOthers func(r *notifier, n Notification, kind string, ref history.Ref)
}

// itemKind says where one result of [View.AboutWhat] belongs.
type itemKind struct {
	Name      string
	Part      menu.Part // the part of the menu that a task about it keeps visible, if any
	Reminders string    // the topic of its reminders
}

// KindNamed returns the kind of item that has a name, or zero if no subject has it.
func (v *View) KindNamed(name string) itemKind {
	for _, t := range v.Subjects {
		for _, kind := range t.Kinds {
			if kind.Name == name {
				return kind
			}
		}
	}
	return itemKind{}
}

// Item is something that a task, a notification or a payment can be about, such as a deal or an order.
type Item struct {
	Kind  string // such as "deal"; empty if there is no such thing
	ID    record.ID
	Title string // text that a user wrote
}

// Identify returns the thing that has an ID. It does not know people, listings, proposals or payments.
func (v *View) Identify(id record.ID) (Item, bool) {
	for _, t := range v.Subjects {
		if t.Identify == nil {
			continue
		}
		if item := t.Identify(v.State, id); item.Kind != "" {
			return item, true
		}
	}
	return Item{}, false
}

// FindItems returns up to limit things whose titles contain all the words.
func (v *View) FindItems(words string, limit int) (found []Item) {
	query := listing.NewQuery(words, "")
	for _, t := range v.Subjects {
		if t.Searchable == nil {
			continue
		}
		for _, id := range t.Searchable(v) {
			if len(found) >= limit {
				return found
			}
			if item := t.Identify(v.State, id); query.Finds(item.Title) {
				found = append(found, item)
			}
		}
	}
	return found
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
	for _, t := range v.Subjects {
		if derived && what == nil && t.DescribePayment != nil {
			what = t.DescribePayment(v, p, label)
		}
	}
	return label, what
}

// decodeFields decodes a record's body for display, if it is a field list of type B.
func decodeFields[B any](r *record.Record) (body B, ok bool) {
	err := record.UnmarshalFields(r.Body, &body, member.Rules)
	return body, err == nil
}

// findRow returns the only row whose ID starts with typed. If there is none, it returns the error none.
func findRow[V any](t table.Table[record.ID, V], typed string, none *reason.Reason) (row V, err error) {
	typed = parse.Prefix(typed)
	switch id, n := findPrefix(t, typed); {
	case len(typed) < parse.MinPrefix:
		return row, reason.New("id/short", typed, parse.MinPrefix)
	case n == 0:
		return row, none
	case n > 1:
		return row, reason.New("id/several", typed, n)
	default:
		row, _ = t.Get(id)
		return row, nil
	}
}

// firstOf yields the first n items.
func firstOf[T any](items iter.Seq[T], n int) iter.Seq[T] {
	return func(yield func(T) bool) {
		left := n
		for x := range items {
			left--
			if left < 0 || !yield(x) {
				return
			}
		}
	}
}
