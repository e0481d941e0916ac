package people

import (
	"encoding/json"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
	"coop/node/seal"
	"coop/node/view"
)

// PrivateDetails are a person's contact details, kept for the membership admins. They are sealed as JSON.
type PrivateDetails struct {
	LegalName string `json:"legal_name,omitempty"`
	Address   string `json:"address,omitempty"`
	Phone     string `json:"phone,omitempty"`
	Email     string `json:"email,omitempty"`
	Notes     string `json:"notes,omitempty"`
}

// Tidy returns p without control characters and stray spaces.
func (p PrivateDetails) Tidy() PrivateDetails {
	return PrivateDetails{
		text.Line(p.LegalName), text.Lines(p.Address), text.Line(p.Phone), text.Line(p.Email), text.Lines(p.Notes),
	}
}

// ReadsDetailsOf reports whether the user is among the readers of a person's private details.
func ReadsDetailsOf(v *view.View, person record.ID) bool {
	me := v.Own().Me
	return me.ID == person || me.Holds(member.Sponsor) ||
		slices.Contains(v.State.RoleHolders(sealed.Role{Name: sealed.Account, Of: person}), me.ID)
}

// PrivateDetailsOf opens a person's details, which are zero if they have none. See [view.View.Unseal].
func PrivateDetailsOf(v *view.View, person record.ID) (p PrivateDetails, err error) {
	doc, ok := v.State.DetailsOf(person)
	if !ok {
		return p, nil
	}
	return openDetails(v, doc)
}

func openDetails(v *view.View, doc record.ID) (p PrivateDetails, err error) {
	encoded, err := v.Unseal(doc)
	if err == nil && json.Unmarshal([]byte(encoded), &p) != nil {
		return PrivateDetails{}, reason.New(seal.Damaged)
	}
	return p.Tidy(), err
}

// SoleAdmin warns the only membership admin that details could be lost with their keys. It is nil for anyone else.
func SoleAdmin(v *view.View) *reason.Reason {
	if v.Own().Me.Holds(member.Sponsor) && len(v.State.People.Holders(member.Sponsor)) == 1 {
		return reason.New("details/sole-admin")
	}
	return nil
}
