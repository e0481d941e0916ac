package wish

import (
	"encoding/json"
	"slices"
	"strings"
	"unicode/utf8"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
	"coop/node/desk"
	"coop/node/format/movein"
)

// maxDetailLen is the number of characters in one field of a person's private details.
const maxDetailLen = 500

// SavePrivateDetails gives a person's details to the membership admins, and erases the previous ones. A field that is
// left out keeps its value, and an empty one is removed. Each holds up to 500 characters.
type SavePrivateDetails struct {
	Who       string  `json:"who,omitempty"` // default: the user; only a membership admin can name someone else
	LegalName *string `json:"legal_name,omitempty"`
	Address   *string `json:"address,omitempty"`
	Phone     *string `json:"phone,omitempty"`
	Email     *string `json:"email,omitempty"`
	Notes     *string `json:"notes,omitempty"`
}

func (cmd SavePrivateDetails) Records(a *Author) ([]Unsigned, error) {
	person, err := a.findDetailsOwner(cmd.Who)
	if err != nil {
		return nil, err
	}
	before, unreadable := a.PrivateDetailsOf(person.ID)
	after, given := before, []*string{cmd.LegalName, cmd.Address, cmd.Phone, cmd.Email, cmd.Notes}
	for i, field := range []*string{&after.LegalName, &after.Address, &after.Phone, &after.Email, &after.Notes} {
		setIfGiven(field, given[i])
	}
	switch {
	case unreadable != nil && slices.Contains(given, nil):
		return nil, reason.New("details/cannot-keep", unreadable)
	case unreadable == nil && after.Tidy() == before:
		return nil, reason.New("document/nothing-changed")
	case !a.State.KeepsProfile(person):
		return nil, reason.New("member/left", person.ID)
	}
	return a.replaceDetails(person.ID, after)
}

// ErasePrivateDetails permanently erases a person's private details, whoever entered them.
type ErasePrivateDetails struct {
	Who string `json:"who,omitempty"` // default: the user; only a membership admin can name someone else
}

func (cmd ErasePrivateDetails) Records(a *Author) ([]Unsigned, error) {
	person, err := a.findDetailsOwner(cmd.Who)
	all := a.eraseDetails(person.ID)
	if err == nil && len(all) == 0 {
		err = reason.New("details/none", person.ID)
	}
	return all, err
}

// findDetailsOwner returns a person whose details the user may change.
func (a *Author) findDetailsOwner(typed string) (member.Member, error) {
	person, err := a.FindPerson(typed)
	if err == nil {
		err = coop.CheckSetsDetails(a.Own().Me, person.ID)
	}
	return person, err
}

func (a *Author) eraseDetails(person record.ID) []Unsigned {
	if _, has := a.State.DetailsOf(person); !has {
		return nil
	}
	return fieldRecord(coop.KindDetails, coop.DetailsBody{Person: person})
}

func (a *Author) replaceDetails(person record.ID, p desk.PrivateDetails) ([]Unsigned, error) {
	if p = p.Tidy(); p == (desk.PrivateDetails{}) {
		return a.eraseDetails(person), nil
	}
	for _, field := range []string{p.LegalName, p.Address, p.Phone, p.Email, p.Notes} {
		if n := utf8.RuneCountInString(field); n > maxDetailLen {
			return nil, reason.New("sealed/long", n, maxDetailLen)
		}
	}
	var encoded strings.Builder
	encoder := json.NewEncoder(&encoded)
	encoder.SetEscapeHTML(false) // escapes count towards the length
	_ = encoder.Encode(p)        // strings always encode
	to := sealed.Address{Purpose: sealed.Details, About: person, Roles: sealed.DetailsRoles(person)}
	all, err := a.seal(to, strings.TrimSpace(encoded.String()))
	b := coop.DetailsBody{Person: person}
	return append(all, namingInField(coop.KindDetails, &b, &b.Doc)), err
}

// moveDetails saves the contact details of the matched rows, also for people whose admission is only proposed. It
// replaces nobody's details.
func (a *Author) moveDetails(balances []movein.Balance, out *Move) (all []Unsigned, err error) {
	people := a.State.People
	if err := coop.CheckSetsDetails(a.Me, record.ID{}); err != nil {
		return nil, err
	}
	proposed, done := desk.ProposedWithoutDevice(a.State), map[record.ID]bool{}
	for i, r := range out.Rows {
		m, isPerson := people.Members.Get(r.Account)
		_, has := a.State.DetailsOf(r.Account)
		switch p := desk.PrivateDetails(balances[i].Contact); {
		case p == desk.PrivateDetails{}, m.Gone(), !isPerson && !r.Admits && proposed[r.Account].Name == "":
		case has || done[r.Account]:
			if known, _ := a.PrivateDetailsOf(r.Account); known != p {
				out.LeftOut = append(out.LeftOut, reason.New("import/row", r.Row, reason.New("details/kept")))
			}
		default:
			saving, err := a.replaceDetails(r.Account, p)
			if err != nil {
				return nil, reason.New("import/row", r.Row, err)
			}
			all, done[r.Account] = append(all, saving...), true
		}
	}
	if out.Details = len(done); out.Details > 0 && a.SoleAdmin() != nil {
		out.Warnings = append(out.Warnings, a.SoleAdmin())
	}
	return all, nil
}
