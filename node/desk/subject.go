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
	identify(s *coop.State, id record.ID) Thing

	// kinds says where the things that it identifies belong. A test fails if it leaves one out.
	kinds() []thingKind

	// hasHistoryIn reports whether the user has money or history in one of its parts of the menu.
	hasHistoryIn(d *Desk, p menu.Part) bool

	// comingDates returns the user's deadlines and appointments. See [Desk.Upcoming].
	comingDates(d *Desk) []UpcomingDate

	// searchable returns the IDs of the things that a search finds by their titles, the most relevant first.
	searchable(d *Desk) []record.ID

	// describeRecord says what a record does. See [Desk.Says].
	describeRecord(d *Desk, r *record.Record) *reason.Reason

	// describePayment says what a derived payment with the given label is for.
	describePayment(d *Desk, p ledger.Payment, label string) *reason.Reason

	// readNews adds the notifications for a record, which may be the user's own.
	readNews(r *newsReader, n News, kind string, ref history.Ref)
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

// thingKind says where one result of [AboutWhat] belongs.
type thingKind struct {
	name      string
	part      menu.Part // the part of the menu that a task about it keeps visible, if any
	reminders string    // the topic of its reminders
}

// thingKinds has the kinds of rules version 1 and those of the [subjects], by name.
var thingKinds = func() map[string]thingKind {
	all := map[string]thingKind{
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

func (noSubject) taskSources() []taskSource                                    { return nil }
func (noSubject) kinds() []thingKind                                           { return nil }
func (noSubject) hasHistoryIn(*Desk, menu.Part) bool                           { return false }
func (noSubject) comingDates(*Desk) []UpcomingDate                             { return nil }
func (noSubject) searchable(*Desk) []record.ID                                 { return nil }
func (noSubject) identify(*coop.State, record.ID) Thing                        { return Thing{} }
func (noSubject) describeRecord(*Desk, *record.Record) *reason.Reason          { return nil }
func (noSubject) describePayment(*Desk, ledger.Payment, string) *reason.Reason { return nil }
func (noSubject) readNews(*newsReader, News, string, history.Ref)              {}

// Thing is something that a task, a notification or a payment can be about, such as a deal or an order.
type Thing struct {
	Kind  string // such as "deal"; empty if there is no such thing
	ID    record.ID
	Title string // text that a user wrote
}

// Identify returns the thing that has an ID. It does not know people, listings, proposals or payments.
func Identify(s *coop.State, id record.ID) (Thing, bool) {
	for _, t := range subjects {
		if thing := t.identify(s, id); thing.Kind != "" {
			return thing, true
		}
	}
	return Thing{}, false
}

// FindThings returns up to limit things whose titles contain all the words.
func (d *Desk) FindThings(words string, limit int) (found []Thing) {
	query := listing.NewQuery(words, "")
	for _, t := range subjects {
		for _, id := range t.searchable(d) {
			if len(found) >= limit {
				return found
			}
			if thing := t.identify(d.State, id); query.Finds(thing.Title) {
				found = append(found, thing)
			}
		}
	}
	return found
}

// Gift is the subject and the label of a payment that pays for nothing.
const Gift = "gift"

// PaymentCause returns the label of a derived payment, a gift or a payment between co-ops, and says what it is for.
// For others the label is "".
func (d *Desk) PaymentCause(p ledger.Payment) (label string, what *reason.Reason) {
	if d.State.Ledger.IsGift(p) {
		return Gift, reason.New("cause/gift")
	}
	if what := outside.Describe(d.State, p); what != nil {
		return "network", what
	}
	label, derived := d.State.Ledger.Labels.Get(p.ID)
	for i := 0; derived && what == nil && i < len(subjects); i++ {
		what = subjects[i].describePayment(d, p, label)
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
