package desk

import (
	"encoding/json"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
	"coop/node/seal"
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
func (v *View) ReadsDetailsOf(person record.ID) bool {
	me := v.Own().Me
	return me.ID == person || me.Holds(member.Sponsor) ||
		slices.Contains(v.State.RoleHolders(sealed.Role{Name: sealed.Account, Of: person}), me.ID)
}

// PrivateDetailsOf opens a person's details, which are zero if they have none. See [View.Unseal].
func (v *View) PrivateDetailsOf(person record.ID) (p PrivateDetails, err error) {
	doc, ok := v.State.DetailsOf(person)
	if !ok {
		return p, nil
	}
	encoded, err := v.Unseal(doc)
	if err == nil && json.Unmarshal([]byte(encoded), &p) != nil {
		return PrivateDetails{}, reason.New(seal.Damaged)
	}
	return p.Tidy(), err
}

// SoleAdmin warns the only membership admin that details could be lost with their keys. It is nil for anyone else.
func (v *View) SoleAdmin() *reason.Reason {
	if v.Own().Me.Holds(member.Sponsor) && len(v.State.People.Holders(member.Sponsor)) == 1 {
		return reason.New("details/sole-admin")
	}
	return nil
}

// MessageSubject is the [Subject] of messages and private details.
var MessageSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskMessage, Find: (*View).messageTasks, BeforeUpgrade: true},
	},
	DescribeRecord: describeMessageRecord,
	Notify:         notifyOfMessage,
}

func describeMessageRecord(_ *View, r *record.Record) *reason.Reason {
	if r.Kind != coop.KindDetails {
		return nil
	}
	if b, ok := decodeFields[coop.DetailsBody](r); ok {
		return reason.New("details/says", b.Person)
	}
	return nil
}

func notifyOfMessage(r *notifier, n Notification, kind string, ref history.Ref) {
	if kind != coop.KindDetails || n.by == r.Me.ID || r.Own() != r.View {
		return
	}
	b, _ := decodeFields[coop.DetailsBody](r.Load(ref))
	if _, rejected := r.State.Problem(n.ID); !rejected && b.Person == r.Me.ID {
		r.notify(n, WhyYours, b.Person, reason.New("details/news", n.by))
	}
}
