package work

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/service/accounts"
	"coop/node/view"
)

// DefaultDaysToPay is how long a new client has to pay an invoice.
const DefaultDaysToPay = 14

// SaveClient adds a client, or changes one and keeps whatever it leaves out.
type SaveClient struct {
	Client   string  `json:"client"`              // its name, which is permanent, or an ID prefix
	New      bool    `json:"new,omitempty"`       // whether to add it
	Rate     string  `json:"rate,omitempty"`      // the price of an hour; 0 if hours are not billed
	From     string  `json:"from,omitempty"`      // the rate's first day; without one, it corrects the latest rate
	DropRate string  `json:"drop_rate,omitempty"` // the first day of a rate to remove
	Days     *int    `json:"days,omitempty"`      // to pay; 14 for a new client
	Language *string `json:"language,omitempty"`  // of its invoices: en, de or es
	Archived *bool   `json:"archived,omitempty"`

	BillingName *string `json:"billing_name,omitempty"`
	Address     *string `json:"address,omitempty"`
	TaxNumber   *string `json:"tax_number,omitempty"`
	Email       *string `json:"email,omitempty"`
	Reference   *string `json:"reference,omitempty"` // what the client wants on every invoice
}

func (cmd SaveClient) Records(a *command.Author) ([]command.Unsigned, error) {
	switch {
	case cmd.Language != nil && !slices.Contains([]string{"", "en", "de", "es"}, *cmd.Language):
		return nil, reason.New("client/language")
	case cmd.From != "" && (cmd.Rate == "" || cmd.New):
		return nil, reason.New("client/from")
	case cmd.New:
		return cmd.add(a)
	}
	return cmd.edit(a)
}

func (cmd SaveClient) add(a *command.Author) ([]command.Unsigned, error) {
	code := command.NamedUnit(a.State, cmd.Rate)
	// clients pay money, whichever unit comes first
	if banked := accounts.TopUpUnits(a.View); code == "" && len(banked) > 0 {
		code = banked[0]
	}
	unit, rate, err := command.ReadAmount(a.State, cmp.Or(cmd.Rate, "0"), code)
	b := client.AddBody{
		Name: strings.TrimSpace(text.Line(cmd.Client)), Unit: unit.Code, Rate: rate,
		Days: int64(*cmp.Or(cmd.Days, new(DefaultDaysToPay))), Language: *cmp.Or(cmd.Language, new("")),
	}
	return withClientDetails(cmd.details(client.Details{}), client.KindAdd, &b, &b.Details), err
}

func (cmd SaveClient) edit(a *command.Author) ([]command.Unsigned, error) {
	c, err := FindClient(a.View, cmd.Client)
	if err != nil {
		return nil, err
	}
	b := client.EditBody{Client: c.ID}
	if err := cmd.readRates(a, c, &b); err != nil {
		return nil, err
	}
	all, err := cmd.editTerms(a, c, b)
	if err != nil {
		return nil, err
	}
	// The details get an act of their own, so that the terms hold even if the details clash with another edit.
	if was := ClientDetails(a.View, c); cmd.details(was) != was {
		b := client.EditBody{Client: c.ID, SetDetails: true}
		all = append(all, withClientDetails(cmd.details(was), client.KindEdit, &b, &b.Details)...)
		if cmd.details(was) == (client.Details{}) {
			all = append(all, a.DiscardEdits(client.KindEdit, c.ID)...)
		}
	}
	if len(all) == 0 {
		return nil, reason.New("client/unchanged")
	}
	return all, nil
}

// editTerms returns the record of b, which has the changes of the rates, with the other terms that cmd changes. There
// is none if nothing changes.
func (cmd SaveClient) editTerms(a *command.Author, c client.Client, b client.EditBody) ([]command.Unsigned, error) {
	if b.SetDays = cmd.Days != nil && int64(*cmd.Days) != c.Days; b.SetDays {
		b.Days = int64(*cmd.Days)
	}
	if b.SetLanguage = cmd.Language != nil && *cmd.Language != c.Language; b.SetLanguage {
		b.Language = *cmd.Language
	}
	if b.SetArchived = cmd.Archived != nil && *cmd.Archived != c.Archived; b.SetArchived {
		b.Archived = *cmd.Archived
	}
	switch {
	case b.Archived && hasJobsAhead(a.View, c.ID):
		return nil, reason.New("client/has-jobs", c.Name)
	case reflect.DeepEqual(b, client.EditBody{Client: c.ID}):
		return nil, nil
	}
	return command.FieldRecord(client.KindEdit, b), nil
}

// hasJobsAhead reports whether work is planned for a client after today.
func hasJobsAhead(v *view.View, id record.ID) bool {
	clients := &v.State.Clients
	for b := range clients.BookedBetween(id, v.Today()+1, bank.MaxDay) {
		if !clients.OnlyVisit(b.ID).Cancelled {
			return true
		}
	}
	return view.NotEmpty(clients.JobsOf(id, v.Today()+1))
}

func (cmd SaveClient) readRates(a *command.Author, c client.Client, b *client.EditBody) error {
	if cmd.DropRate != "" {
		day, err := readPlannedDay(cmd.DropRate, 0)
		if !slices.ContainsFunc(c.Rates, func(r client.Rate) bool { return r.From == day }) || err != nil {
			return cmp.Or[error](err, reason.New("client/no-rate", cmd.DropRate))
		}
		b.Dropped = []bank.Day{day}
	}
	if cmd.Rate == "" {
		return nil
	}
	var r client.Rate
	if n := len(c.Rates); n > 0 {
		r = c.Rates[n-1]
	}
	var badDay, badAmount error
	r.From, badDay = readPlannedDay(cmd.From, r.From)
	_, r.Amount, badAmount = command.ReadAmount(a.State, cmd.Rate, c.Unit)
	b.Rates = []client.Rate{r}
	return cmp.Or(badAmount, badDay)
}

// readPlannedDay reads a day that may lie ahead. It returns the default if nothing was typed.
func readPlannedDay(typed string, byDefault bank.Day) (bank.Day, error) {
	if strings.TrimSpace(typed) == "" {
		return byDefault, nil
	}
	at, err := parse.Day(typed)
	if day := bank.DayOf(at); err == nil && day >= 1 && day <= bank.MaxDay {
		return day, nil
	}
	return 0, cmp.Or[error](parse.Or(err, reason.New("job/day")), reason.New("job/day"))
}

func (cmd SaveClient) details(d client.Details) client.Details {
	return client.Details{
		Name: *cmp.Or(cmd.BillingName, &d.Name), Address: *cmp.Or(cmd.Address, &d.Address),
		TaxNumber: *cmp.Or(cmd.TaxNumber, &d.TaxNumber), Email: *cmp.Or(cmd.Email, &d.Email),
		Reference: *cmp.Or(cmd.Reference, &d.Reference),
	}.Clean()
}

// withClientDetails returns a document with d, unless that is empty, and an act whose body names it in field.
func withClientDetails(d client.Details, kind string, body any, field *record.ID) []command.Unsigned {
	if d == (client.Details{}) {
		return command.FieldRecord(kind, body)
	}
	act := command.NamingInField(kind, body, field).WithText(d)
	return append(command.CreateDocument(client.SchemaName, d.Ops()), act)
}

// OfferService makes one of the user's listings the co-op's own offer. Its bookings in the storefront then become jobs,
// and are invoiced. From rules 9 on, [SaveService] takes its place, and it can only turn an earlier offer off.
type OfferService struct {
	Listing string `json:"listing"`       // an ID prefix
	Off     bool   `json:"off,omitempty"` // make it its owner's offer again
}

func (cmd OfferService) Records(a *command.Author) ([]command.Unsigned, error) {
	if a.State.People.Has(member.BookedServices) && !cmd.Off {
		return nil, reason.New("service/replaces-offer")
	}
	l, err := view.FindListing(a.State, cmd.Listing)
	switch owner, _ := a.State.People.Person(l.Owner); {
	case err != nil:
	case a.State.Clients.Listings.Has(l.ID) != cmd.Off:
		err = reason.New("client/unchanged")
	case !cmd.Off && owner.ID != a.Me.ID:
		err = reason.New("client/not-own-offer")
	}
	return command.FieldRecord(client.KindListing, client.ListingBody{Listing: l.ID, Off: cmd.Off}), err
}

// SetClientNotes replaces the notes that only the planners and a client's workers can read, such as a door code.
type SetClientNotes struct {
	Client string `json:"client"`
	Text   string `json:"text"` // empty to erase them
}

func (cmd SetClientNotes) Records(a *command.Author) ([]command.Unsigned, error) {
	c, err := FindClient(a.View, cmd.Client)
	b := client.NotesBody{Client: c.ID}
	if err != nil || strings.TrimSpace(cmd.Text) == "" {
		return append(command.FieldRecord(client.KindNotes, b), a.DiscardEdits(client.KindNotes, c.ID)...), err
	}
	readers := sealed.Role{Name: client.ReaderRole, Of: client.ReadersID(c.ID, a.Today())}
	doc, err := a.Seal(sealed.Address{Purpose: client.ReaderRole, About: c.ID, Roles: []sealed.Role{readers}}, cmd.Text)
	return append(doc, command.NamingInField(client.KindNotes, &b, &b.Notes).WithText(cmd.Text)), err
}
