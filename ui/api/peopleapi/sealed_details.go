package peopleapi

import (
	"bytes"
	"cmp"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
	"coop/node/format/sheet"
	"coop/node/service/people"
	"coop/ui/api"
)

type (
	// PersonDetails holds one person's private details, for the membership admins.
	PersonDetails struct {
		Who api.Who `json:"who"`
		people.PrivateDetails
		Unreadable *api.Localized `json:"unreadable,omitempty"` // why this device cannot show them
		By         *api.Who       `json:"by,omitempty"`         // who saved them; absent if there are none
		Saved      *time.Time     `json:"saved,omitempty"`
	}

	// PersonDetailsResponse is one person's private details, with who can read them.
	PersonDetailsResponse struct {
		PersonDetails
		Readers []api.Who      `json:"readers"`
		Warning *api.Localized `json:"warning,omitempty"` // set for the only membership admin
	}

	// PrivateRegisterRequest requests the register of members with the private details that the user may read.
	PrivateRegisterRequest struct{ api.Page }

	// PrivateRegisterResponse is a page of that register. Only a membership admin gets everyone.
	PrivateRegisterResponse struct {
		People  []PrivateEntry `json:"people"`
		Warning *api.Localized `json:"warning,omitempty"` // set for the only membership admin
		Next    string         `json:"next,omitempty"`
	}

	// PrivateEntry is a person's entry in the register, with their private details.
	PrivateEntry struct {
		Registered
		Details PersonDetails `json:"details"`
	}
)

func getPrivateDetails(pr *api.Presenter, q api.WhoRequest) (out PersonDetailsResponse, err error) {
	person, err := pr.FindPerson(q.Who)
	if err != nil {
		return out, err
	}
	if !people.ReadsDetailsOf(pr.View, person.ID) {
		return out, reason.New("details/not-reader", person.ID)
	}
	var readers []record.ID
	for _, role := range sealed.DetailsRoles(person.ID) {
		readers = append(readers, pr.State.RoleHolders(role)...)
	}
	return PersonDetailsResponse{
		describePrivateDetails(pr, person.ID), pr.WhosByName(record.SortIDs(readers)),
		pr.Localize(people.SoleAdmin(pr.View)),
	}, nil
}

func describePrivateDetails(pr *api.Presenter, person record.ID) PersonDetails {
	details, err := people.PrivateDetailsOf(pr.View, person)
	out := PersonDetails{Who: pr.Who(person), PrivateDetails: details}
	if err != nil {
		out.Unreadable = pr.Localize(reason.Of(err))
	}
	if doc, has := pr.State.DetailsOf(person); has {
		ref, _ := pr.Coop.History().Find(doc)
		made := pr.Coop.History().At(ref)
		out.By, out.Saved = new(pr.Who(made.Owner)), api.OptionalTime(made.Time)
	}
	return out
}

func getPrivateRegister(pr *api.Presenter, q PrivateRegisterRequest) (PrivateRegisterResponse, error) {
	register, err := getRegister(pr, RegisterRequest{Page: q.Page})
	out := PrivateRegisterResponse{
		People: []PrivateEntry{}, Warning: pr.Localize(people.SoleAdmin(pr.View)), Next: register.Next,
	}
	for _, entry := range register.People {
		if people.ReadsDetailsOf(pr.View, entry.ID) {
			out.People = append(out.People, PrivateEntry{entry, describePrivateDetails(pr, entry.ID)})
		}
	}
	return out, err
}

// CSV returns the register as a table for spreadsheets. The last column says why someone's details are missing.
func (a PrivateRegisterResponse) CSV() []byte {
	rows := [][]sheet.Cell{sheet.Texts(
		"name", "status", "joined", "since", "legal_name", "address", "phone", "email", "notes", "id", "unreadable",
	)}
	for _, p := range a.People {
		d := p.Details
		rows = append(rows, sheet.Texts(
			p.Name, p.ShownStanding(), p.Joined.Local().Format(time.DateOnly), p.Since.Local().Format(time.DateOnly),
			d.LegalName, d.Address, d.Phone, d.Email, d.Notes, p.ID.String(), cmp.Or(d.Unreadable,
				&api.Localized{}).Text,
		))
	}
	var b bytes.Buffer
	_ = sheet.WriteCSV(&b, rows, false) // a buffer cannot fail
	return b.Bytes()
}
