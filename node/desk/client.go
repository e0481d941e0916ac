package desk

import (
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/order"
	"coop/internal/alphabet"
	"coop/node/reminder"
)

// ClientSubject is the [Subject] of clients and their jobs.
var ClientSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskRecordVisit, Find: (*View).recordVisitTasks},
		{Kind: TaskStaffVisit, Find: (*View).staffVisitTasks},
		{Kind: TaskPlanBooking, Find: (*View).planBookingTasks},
	},
	Kinds: []itemKind{
		{Name: "client", Part: menu.Clients, Reminders: reminder.Shifts},
		{Name: "job", Part: menu.Clients, Reminders: reminder.Shifts},
	},
	Identify:       identifyClient,
	Searchable:     searchableClientIDs,
	ComingDates:    comingClientDates,
	DescribeRecord: describeClientRecord,
	Notify:         notifyOfClient,
}

// UsesClients reports whether the co-op works for clients: it has turned that part on, or has a client or an
// offer of its own.
func (v *View) UsesClients() bool {
	return v.State.Menus.Choice().Uses(menu.Clients) || v.State.Clients.Services.Len() > 0 ||
		mayHave(v.State.Clients.Clients.All(), func(_ record.ID, c client.Client) bool { return !c.Archived })
}

// Parts returns the parts that the co-op's rules have, in display order.
func (v *View) Parts() []menu.Part {
	if v.State.People.Has(member.ClientWork) {
		return append(menu.Parts(), menu.Clients)
	}
	return menu.Parts()
}

// OfferedOffices returns the built-in roles for which the co-op has a use.
func (v *View) OfferedOffices() []string {
	return slices.DeleteFunc(member.OfficesIn(v.State.People.Rules), func(role string) bool {
		return role == member.Planner && !v.UsesClients()
	})
}

// FindClientIn returns the client with a name, or whose ID starts with typed.
func FindClientIn(s *coop.State, typed string) (client.Client, error) {
	if typed = strings.TrimSpace(typed); typed == "" {
		return client.Client{}, reason.New("client/which")
	}
	if c, ok := s.Clients.Clients.Get(order.SupplierID(s.People.Coop, typed)); ok {
		return c, nil
	}
	none := reason.New("client/none", typed)
	if c, err := findRow(s.Clients.Clients, typed, none); err == nil {
		return c, nil
	}
	var similar []string
	for _, c := range s.Clients.Clients.All() {
		if len(similar) < maxNamesakes && NameMatches(nameWords(typed), c.Name) {
			similar = append(similar, c.Name)
		}
	}
	if similar != nil {
		none = reason.New("client/resembles", typed, similar)
	}
	return client.Client{}, none
}

// FindClient is like the function [FindClientIn], and also accepts the ID of the record that added the client.
func (v *View) FindClient(typed string) (client.Client, error) {
	c, err := FindClientIn(v.State, typed)
	if err == nil {
		return c, nil
	}
	if added, ok := v.State.Clients.Clients.Get(v.partyAddedBy(typed)); ok {
		return added, nil
	}
	return c, err
}

// partyAddedBy returns the client or supplier that the record with a typed ID has added, or zero. A command answers
// with the ID of its record, but these two are identified by their names.
func (v *View) partyAddedBy(typed string) record.ID {
	id, err := v.FindRecord(typed)
	if err != nil || v.Load == nil {
		return record.ID{}
	}
	ref, _ := v.Coop.History().Find(id)
	switch r := v.Load(ref); r.Kind {
	case client.KindAdd:
		b, _ := decodeFields[client.AddBody](r)
		return order.SupplierID(v.State.People.Coop, b.Name)
	case order.KindSupplier:
		b, _ := decodeFields[order.SupplierBody](r)
		return order.SupplierID(v.State.People.Coop, b.Name)
	}
	return record.ID{}
}

// Clients returns all clients, including archived ones, by name.
func (v *View) Clients() (all []client.Client) {
	for _, c := range v.State.Clients.Clients.All() {
		all = append(all, c)
	}
	slices.SortStableFunc(all, func(a, b client.Client) int { return alphabet.Compare(a.Name, b.Name) })
	return all
}

// ClientDetails returns a client's billing details. They are empty if there are none, or they were erased.
func (v *View) ClientDetails(c client.Client) client.Details {
	if !v.State.Documents.Has(c.Details) || v.State.Erasures.Has(c.Details) {
		return client.Details{}
	}
	first, _ := v.Coop.Library().ValueAt(c.Details, []record.ID{c.Details}) // a document has its first version
	return client.DetailsFrom(first)
}

func identifyClient(s *coop.State, id record.ID) Item {
	if c, ok := s.Clients.Clients.Get(id); ok {
		return Item{Kind: "client", ID: id, Title: c.Name}
	}
	if j, ok := s.Clients.Jobs.Get(id); ok {
		return Item{Kind: "job", ID: id, Title: JobTitle(s, j)}
	}
	return Item{}
}

func searchableClientIDs(v *View) (ids []record.ID) {
	for _, c := range v.Clients() {
		ids = append(ids, c.ID)
	}
	for j := range v.State.Clients.JobsOf(record.ID{}, v.Today()) {
		if j.Title != "" {
			ids = append(ids, j.ID)
		}
	}
	return ids
}

func describeClientRecord(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case client.KindAdd:
		return reason.New("client/says-add")
	case client.KindEdit, client.KindNotes:
		return reason.New("client/says-edit")
	case client.KindService:
		return reason.New("client/says-service")
	case client.KindJob, client.KindVisit:
		return reason.New("job/says-plan")
	case client.KindDecline:
		return reason.New("job/says-decline")
	}
	return nil
}
