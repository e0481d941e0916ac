package view

import (
	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/menu"
)

// A Subject, such as shifts, adds its part to the queries that span all subjects. Any field may be nil. Each function
// returns a zero value for anything that belongs to another subject.
type Subject struct {
	// Tasks has its kinds of tasks, in display order.
	Tasks []TaskSource

	// Kinds says where the items that it identifies belong. A test fails if it leaves one out.
	Kinds []ItemKind

	// Identify returns the item that has an ID.
	Identify func(s *coop.State, id record.ID) Item

	// Searchable returns the IDs of the items that a search finds by their titles, the most relevant first. It needs
	// Identify.
	Searchable func(v *View) []record.ID

	// Search takes the place of Searchable for items whose number grows with the years. It returns only those whose
	// titles have the words, which it finds in an index.
	Search func(v *View, words string) []record.ID

	// ComingDates returns the user's deadlines and appointments.
	ComingDates func(v *View) []UpcomingDate

	// HasHistoryIn reports whether the user has money or history in one of its parts of the menu.
	HasHistoryIn func(v *View, p menu.Part) bool

	// DescribeRecord says what a record does. See [View.Says].
	DescribeRecord func(v *View, r *record.Record) *reason.Reason

	// DescribePayment says what a derived payment with the given label is for. See [View.PaymentCause].
	DescribePayment func(v *View, p ledger.Payment, label string) *reason.Reason

	// Notify adds the notifications for a record, which may be the user's own. n has what all of them share.
	Notify func(r *Notifier, n Notification, kind string, ref history.Ref)

	// NotifyOfOthers is like Notify, but only for other people's records, and runs after that of every subject.
	NotifyOfOthers func(r *Notifier, n Notification, kind string, ref history.Ref)
}

// ItemKind says where one result of [View.AboutWhat] belongs.
type ItemKind struct {
	Name      string
	Part      menu.Part // the part of the menu that a task about it keeps visible, if any
	Reminders string    // the topic of its reminders
}

// KindNamed returns the kind of item that has a name, or zero if no subject has it.
func (v *View) KindNamed(name string) ItemKind {
	for _, subject := range v.Subjects {
		for _, kind := range subject.Kinds {
			if kind.Name == name {
				return kind
			}
		}
	}
	return ItemKind{}
}

// Item is something that a task, a notification or a payment can be about, such as a deal or an order.
type Item struct {
	Kind  string // such as "deal"; empty if there is no such item
	ID    record.ID
	Title string // text that a user wrote
}

// Identify returns the item that has an ID. It does not know people, listings, proposals or payments.
func (v *View) Identify(id record.ID) (Item, bool) {
	for _, subject := range v.Subjects {
		if subject.Identify == nil {
			continue
		}
		if item := subject.Identify(v.State, id); item.Kind != "" {
			return item, true
		}
	}
	return Item{}, false
}

// AboutWhat returns the type of a notification's subject: "listing", "proposal", "payment", "member", or the kind of
// an [Item].
func (v *View) AboutWhat(id record.ID) string {
	s := v.State
	switch {
	case s.Listings.Has(id):
		return "listing"
	case s.Proposals.Proposals.Has(id):
		return "proposal"
	case s.Ledger.Payments.Has(id):
		return "payment"
	}
	if item, ok := v.Identify(id); ok {
		return item.Kind
	}
	return "member"
}
