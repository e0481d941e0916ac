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
	"coop/node/reminder"
)

// A subject, such as shifts, adds its part to the views that span all subjects. Each method returns a
// zero value for anything that belongs to another subject. The subjects of rules version 1 are built in.
type subject interface {
	// taskSources returns its kinds of tasks in display order.
	taskSources() []taskSource

	// identify returns the thing that has an ID.
	identify(s *coop.State, id record.ID) Item

	// kinds says where the things that it identifies belong. A test fails if it leaves one out.
	kinds() []itemKind

	// hasHistoryIn reports whether the user has money or history in one of its parts of the menu.
	hasHistoryIn(v *View, p menu.Part) bool

	// comingDates returns the user's deadlines and appointments. See [View.Upcoming].
	comingDates(v *View) []UpcomingDate

	// searchable returns the IDs of the things that a search finds by their titles, the most relevant first.
	searchable(v *View) []record.ID

	// describeRecord says what a record does. See [View.Says].
	describeRecord(v *View, r *record.Record) *reason.Reason

	// describePayment says what a derived payment with the given label is for.
	describePayment(v *View, p ledger.Payment, label string) *reason.Reason

	// addNotifications adds the notifications for a record, which may be the user's own.
	addNotifications(r *notifier, n Notification, kind string, ref history.Ref)
}

var subjects = []subject{
	deviceSubject{}, tellerSubject{}, sealedSubject{}, wageSubject{},
	dealSubject{}, correctionSubject{}, orderSubject{}, basketSubject{}, invoiceSubject{}, shelfSubject{},
	shiftSubject{}, pollSubject{}, meetingSubject{}, joiningSubject{}, saleSubject{}, bankSubject{}, fundSubject{},
	billingSubject{}, apartSubject{},
	booksSubject{}, allowanceSubject{}, categorySubject{}, yearSubject{}, hoursSubject{}, attachmentSubject{},
	helperSubject{}, menuSubject{}, hostingSubject{}, roomSubject{}, boardSubject{}, classSubject{},
	upgradeSubject{}, secretSubject{}, consentSubject{}, linkSubject{}, clientSubject{}, networkSubject{},
	fromHomeSubject{},
}

// itemKind says where one result of [AboutWhat] belongs.
type itemKind struct {
	name      string
	part      menu.Part // the part of the menu that a task about it keeps visible, if any
	reminders string    // the topic of its reminders
}

// itemKinds has the kinds of rules version 1 and those of the [subjects], by name.
var itemKinds = func() map[string]itemKind {
	all := map[string]itemKind{
		"proposal": {reminders: reminder.Decisions},
		"payment":  {reminders: reminder.Money},
		"listing":  {reminders: reminder.Deals},
	}
	for _, t := range subjects {
		for _, kind := range t.kinds() {
			all[kind.name] = kind
		}
	}
	return all
}()

// noSubject provides a subject with defaults that do nothing.
type noSubject struct{}

func (noSubject) taskSources() []taskSource                                     { return nil }
func (noSubject) kinds() []itemKind                                             { return nil }
func (noSubject) hasHistoryIn(*View, menu.Part) bool                            { return false }
func (noSubject) comingDates(*View) []UpcomingDate                              { return nil }
func (noSubject) searchable(*View) []record.ID                                  { return nil }
func (noSubject) identify(*coop.State, record.ID) Item                          { return Item{} }
func (noSubject) describeRecord(*View, *record.Record) *reason.Reason           { return nil }
func (noSubject) describePayment(*View, ledger.Payment, string) *reason.Reason  { return nil }
func (noSubject) addNotifications(*notifier, Notification, string, history.Ref) {}

// Item is something that a task, a notification or a payment can be about, such as a deal or an order.
type Item struct {
	Kind  string // such as "deal"; empty if there is no such thing
	ID    record.ID
	Title string // text that a user wrote
}

// Identify returns the thing that has an ID. It does not know people, listings, proposals or payments.
func Identify(s *coop.State, id record.ID) (Item, bool) {
	for _, t := range subjects {
		if item := t.identify(s, id); item.Kind != "" {
			return item, true
		}
	}
	return Item{}, false
}

// FindItems returns up to limit things whose titles contain all the words.
func (v *View) FindItems(words string, limit int) (found []Item) {
	query := listing.NewQuery(words, "")
	for _, t := range subjects {
		for _, id := range t.searchable(v) {
			if len(found) >= limit {
				return found
			}
			if item := t.identify(v.State, id); query.Finds(item.Title) {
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
	for i := 0; derived && what == nil && i < len(subjects); i++ {
		what = subjects[i].describePayment(v, p, label)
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
