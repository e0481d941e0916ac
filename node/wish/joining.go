package wish

import (
	"strings"
	"unicode/utf8"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
	"coop/node/desk"
)

// AcceptAgreement accepts the membership agreement.
type AcceptAgreement struct {
	// the ID of the agreement that the user read, or a prefix of it. It is refused if another has replaced it
	Agreement string `json:"agreement"`
}

func (cmd AcceptAgreement) Records(a *Author) ([]Unsigned, error) {
	p, err := desk.FindProposal(a.State, cmd.Agreement)
	return fieldRecord(member.KindAgree, member.AgreeBody{Agreement: p.ID}), err
}

// Endorse supports a guest's membership.
type Endorse struct {
	Who string `json:"who"` // a name or an ID prefix
}

func (cmd Endorse) Records(a *Author) ([]Unsigned, error) {
	m, err := desk.FindMember(a.State, cmd.Who)
	if err == nil {
		err = a.checkNoneAwaitsLink(m.ID)
	}
	return fieldRecord(member.KindEndorse, member.EndorseBody{Person: m.ID}), err
}

// SaveProfile publishes the user's profile to the whole co-op, and erases the previous one. A field
// that is left out keeps its value, and an empty one is removed. Each holds up to 500 characters.
type SaveProfile struct {
	Bio     *string `json:"bio,omitempty"`
	Skills  *string `json:"skills,omitempty"`
	Contact *string `json:"contact,omitempty"`
}

func (cmd SaveProfile) Records(a *Author) ([]Unsigned, error) {
	return a.replacePersonal(member.ProfileSchemaName, member.MaxProfileLen,
		personalField{"bio", cmd.Bio}, personalField{"skills", cmd.Skills}, personalField{"contact", cmd.Contact})
}

// AnswerQuestions publishes the user's answers to the questions for joining, and erases earlier answers.
type AnswerQuestions struct {
	Text string `json:"text"` // up to 4,000 characters
	// whether only the membership admins can read them. The bylaw privacy implies it
	Private bool `json:"private,omitempty"`
}

func (cmd AnswerQuestions) Records(a *Author) ([]Unsigned, error) {
	switch {
	case a.State.People.Bylaws.Text(member.JoinQuestions) == "":
		return nil, reason.New("application/no-questions")
	case strings.TrimSpace(cmd.Text) == "":
		return nil, reason.New("application/empty")
	case cmd.Private || a.State.People.Bylaws.Discreet():
		if a.Own() != a.View {
			return nil, reason.New("helper/personal")
		}
		to := sealed.Address{Purpose: sealed.Application, About: a.Me.ID, Roles: []sealed.Role{{Name: sealed.Admins}}}
		answers, err := a.seal(to, strings.TrimSpace(text.Lines(cmd.Text)))
		return append(a.erasePersonal(member.ApplicationSchemaName), answers...), err
	}
	return a.replacePersonal(member.ApplicationSchemaName, member.MaxApplicationLen, personalField{"text", &cmd.Text})
}

// EraseProfile permanently erases the user's profile and their answers to the questions for joining.
type EraseProfile struct{}

func (EraseProfile) Records(a *Author) ([]Unsigned, error) {
	all := append(a.erasePersonal(member.ProfileSchemaName), a.erasePersonal(member.ApplicationSchemaName)...)
	if len(all) == 0 {
		return nil, reason.New("profile/none")
	}
	return all, nil
}

// ForgetProfile records that a former member has asked for their profile to be erased before their balance and shares
// are settled. It is for membership admins. The tellers' computers then erase the profile.
type ForgetProfile struct {
	Who string `json:"who"` // a name or an ID prefix
}

func (cmd ForgetProfile) Records(a *Author) ([]Unsigned, error) {
	m, err := desk.FindMember(a.State, cmd.Who)
	return fieldRecord(coop.KindForget, coop.ForgetBody{Person: m.ID}), err
}

// personalField is a new value for a field of a profile or an application. Nil keeps the old value.
type personalField struct {
	name  string
	value *string
}

// replacePersonal erases the user's documents of a schema, and creates a new one unless it would be
// empty. An edit would leave the old text in the history.
func (a *Author) replacePersonal(schema string, maxLen int, fields ...personalField) ([]Unsigned, error) {
	_, old, _ := a.PersonalDocument(schema, a.Me.ID)
	ops, changed := []document.Op{document.Put("about", a.Me.ID.String())}, false
	for _, f := range fields {
		value := old.Text(f.name)
		if f.value != nil {
			value = strings.TrimSpace(text.Lines(*f.value))
		}
		if n := utf8.RuneCountInString(value); n > maxLen {
			return nil, reason.New("profile/long", n, maxLen)
		}
		changed = changed || value != old.Text(f.name)
		if value != "" {
			ops = append(ops, document.Put(f.name, value))
		}
	}
	switch {
	case !changed:
		return nil, reason.New("document/nothing-changed")
	case len(ops) == 1:
		return a.erasePersonal(schema), nil
	}
	return append(a.erasePersonal(schema), createDocument(schema, ops)...), nil
}

// erasePersonal erases the user's documents of a schema. There are several if devices saved concurrently.
func (a *Author) erasePersonal(schema string) (all []Unsigned) {
	for id := range desk.PersonalDocuments(a.State, schema, a.Me.ID) {
		all = append(all, singleRecord(coop.KindErase, coop.EraseBody{Doc: id})...)
	}
	return all
}
