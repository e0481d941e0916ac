package api

import (
	"bytes"
	"cmp"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
	"coop/node/desk"
	"coop/node/format/sheet"
)

type (
	// PersonDetails holds one person's private details, for the membership admins.
	PersonDetails struct {
		Who Who `json:"who"`
		desk.PrivateDetails
		Unreadable *Said      `json:"unreadable,omitempty"` // why this device cannot show them
		By         *Who       `json:"by,omitempty"`         // who saved them; absent if there are none
		Saved      *time.Time `json:"saved,omitempty"`
	}

	// PersonDetailsA is one person's private details, with who can read them.
	PersonDetailsA struct {
		PersonDetails
		Readers []Who `json:"readers"`
		Warning *Said `json:"warning,omitempty"` // set for the only membership admin
	}

	// PrivateRegisterQ requests the register of members with the private details that the user may read.
	PrivateRegisterQ struct{ Page }

	// PrivateRegisterA is a page of that register. Only a membership admin gets everyone.
	PrivateRegisterA struct {
		People  []PrivateEntry `json:"people"`
		Warning *Said          `json:"warning,omitempty"` // set for the only membership admin
		Next    string         `json:"next,omitempty"`
	}

	// PrivateEntry is a person's entry in the register, with their private details.
	PrivateEntry struct {
		Registered
		Details PersonDetails `json:"details"`
	}
)

func getPrivateDetails(v *View, q WhoQ) (out PersonDetailsA, err error) {
	person, err := v.FindPerson(q.Who)
	if err != nil {
		return out, err
	}
	if !v.ReadsDetailsOf(person.ID) {
		return out, reason.New("details/not-reader", person.ID)
	}
	var readers []record.ID
	for _, role := range sealed.DetailsRoles(person.ID) {
		readers = append(readers, v.State.RoleHolders(role)...)
	}
	return PersonDetailsA{
		describePrivateDetails(v, person.ID), v.whosByName(record.SortIDs(readers)), v.localize(v.SoleAdmin()),
	}, nil
}

func describePrivateDetails(v *View, person record.ID) PersonDetails {
	details, err := v.PrivateDetails(person)
	out := PersonDetails{Who: v.who(person), PrivateDetails: details}
	if err != nil {
		out.Unreadable = v.localize(reason.Of(err))
	}
	if doc, has := v.State.DetailsOf(person); has {
		ref, _ := v.Coop.History().Find(doc)
		made := v.Coop.History().At(ref)
		out.By, out.Saved = new(v.who(made.Owner)), timeOf(made.Time)
	}
	return out
}

func getPrivateRegister(v *View, q PrivateRegisterQ) (PrivateRegisterA, error) {
	register, err := getRegister(v, RegisterQ{Page: q.Page})
	out := PrivateRegisterA{People: []PrivateEntry{}, Warning: v.localize(v.SoleAdmin()), Next: register.Next}
	for _, entry := range register.People {
		if v.ReadsDetailsOf(entry.ID) {
			out.People = append(out.People, PrivateEntry{entry, describePrivateDetails(v, entry.ID)})
		}
	}
	return out, err
}

// CSV returns the register as a table for spreadsheets. The last column says why someone's details are missing.
func (a PrivateRegisterA) CSV() []byte {
	rows := [][]sheet.Cell{sheet.Texts(
		"name", "status", "joined", "since", "legal_name", "address", "phone", "email", "notes", "id", "unreadable",
	)}
	for _, p := range a.People {
		d := p.Details
		rows = append(rows, sheet.Texts(
			p.Name, p.ShownStanding(), p.Joined.Local().Format(time.DateOnly), p.Since.Local().Format(time.DateOnly),
			d.LegalName, d.Address, d.Phone, d.Email, d.Notes, p.ID.String(), cmp.Or(d.Unreadable, &Said{}).Text,
		))
	}
	var b bytes.Buffer
	_ = sheet.WriteCSV(&b, rows, false) // a buffer cannot fail
	return b.Bytes()
}
