package people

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
	"coop/node/command"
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

func (cmd SavePrivateDetails) Records(a *command.Author) ([]command.Unsigned, error) {
	person, err := findDetailsOwner(a, cmd.Who)
	if err != nil {
		return nil, err
	}
	before, unreadable := PrivateDetailsOf(a.View, person.ID)
	after, given := before, []*string{cmd.LegalName, cmd.Address, cmd.Phone, cmd.Email, cmd.Notes}
	for i, field := range []*string{&after.LegalName, &after.Address, &after.Phone, &after.Email, &after.Notes} {
		command.SetIfGiven(field, given[i])
	}
	switch {
	case unreadable != nil && slices.Contains(given, nil):
		return nil, reason.New("details/cannot-keep", unreadable)
	case unreadable == nil && after.Tidy() == before:
		return nil, reason.New("document/nothing-changed")
	case !a.State.KeepsProfile(person):
		return nil, reason.New("member/left", person.ID)
	}
	return ReplaceDetails(a, person.ID, after)
}

// ErasePrivateDetails permanently erases a person's private details, whoever entered them.
type ErasePrivateDetails struct {
	Who string `json:"who,omitempty"` // default: the user; only a membership admin can name someone else
}

func (cmd ErasePrivateDetails) Records(a *command.Author) ([]command.Unsigned, error) {
	person, err := findDetailsOwner(a, cmd.Who)
	all := eraseDetails(a, person.ID)
	if err == nil && len(all) == 0 {
		err = reason.New("details/none", person.ID)
	}
	return all, err
}

// findDetailsOwner returns a person whose details the user may change.
func findDetailsOwner(a *command.Author, typed string) (member.Member, error) {
	person, err := a.FindPerson(typed)
	if err == nil {
		err = coop.CheckSetsDetails(a.Own().Me, person.ID)
	}
	return person, err
}

func eraseDetails(a *command.Author, person record.ID) []command.Unsigned {
	if _, has := a.State.DetailsOf(person); !has {
		return nil
	}
	return append(command.FieldRecord(coop.KindDetails, coop.DetailsBody{Person: person}),
		a.DiscardEdits(coop.KindDetails, person)...)
}

// ReplaceDetails returns the records that seal p as a person's private details. If p is empty, they erase those.
func ReplaceDetails(a *command.Author, person record.ID, p PrivateDetails) ([]command.Unsigned, error) {
	if p = p.Tidy(); p == (PrivateDetails{}) {
		return eraseDetails(a, person), nil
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
	all, err := a.Seal(to, strings.TrimSpace(encoded.String()))
	b := coop.DetailsBody{Person: person}
	return append(all, command.NamingInField(coop.KindDetails, &b, &b.Doc).WithText(p)), err
}
