package meeting

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// KindAddendum adds a correction to final minutes, which stay as they were signed. Its body is an [AddendumBody], by
// the chair and the secretary. Rules version 4 added it.
const KindAddendum = "meeting/addendum"

// Limits of addenda. They are protocol constants.
const (
	MaxAddendumLen = 2000 // characters
	maxAddenda     = 20   // per meeting
)

// AddendumBody is the body of a [KindAddendum] record.
type AddendumBody struct {
	Meeting record.ID `field:"1"`
	Text    string    `field:"2"` // in Markdown
}

// Addendum is a correction of a meeting's minutes.
type Addendum struct {
	_       struct{} `cbor:",toarray"`
	Text    string
	Signers []record.ID
	Record  record.ID // the latest signature
}

// Addenda holds the corrections of one meeting's minutes. Its slices must not be modified.
type Addenda struct {
	_       struct{}   `cbor:",toarray"`
	Signed  []Addendum // by two people, oldest first
	Waiting []Addendum // each signer's latest, until someone else signs the same text
}

// AddendumTables lists the tables that rules version 4 added.
func (s *State) AddendumTables() []table.Any { return []table.Any{table.Of(&s.Addenda)} }

// MayCorrect reports whether a person may sign an addendum. Once the chair or the secretary no longer can, any member
// who was present stands in.
func (m Meeting) MayCorrect(people *member.State, id record.ID) bool {
	who, _ := people.Members.Get(id)
	chair, _ := people.Members.Get(m.Chair)
	secretary, _ := people.Members.Get(m.Secretary)
	signed, _ := m.Latest()
	standsIn := slices.Contains(signed.Present, id) && !(people.KeepsDuties(chair) && people.KeepsDuties(secretary))
	return m.Final && people.InGoodStanding(who) && (m.Signs(id) || standsIn)
}

// Correct applies a [KindAddendum] record.
func (s *State) Correct(people *member.State, by member.Member, r *record.Record) error {
	var b AddendumBody
	err := people.DecodeBody(r, &b)
	m, known := s.Meetings.Get(b.Meeting)
	all, _ := s.Addenda.Get(b.Meeting)
	same := func(a Addendum) bool { return a.Text == b.Text }
	switch {
	case err != nil || !known:
		return cmp.Or(err, error(reason.New("meeting/none", b.Meeting.Short())))
	case !m.Final:
		return reason.New("meeting/not-final")
	case !m.MayCorrect(people, by.ID):
		return reason.New("meeting/not-signer", m.Chair, m.Secretary)
	case strings.TrimSpace(b.Text) == "", utf8.RuneCountInString(b.Text) > MaxAddendumLen:
		return reason.New("meeting/addendum-length", MaxAddendumLen)
	case slices.ContainsFunc(all.Signed, same):
		return reason.New("room/signed")
	case len(all.Signed) >= maxAddenda:
		return reason.New("room/many-changes", maxAddenda)
	}
	all.Waiting = slices.DeleteFunc(slices.Clone(all.Waiting), func(a Addendum) bool {
		return a.Signers[0] == by.ID || !m.MayCorrect(people, a.Signers[0])
	})
	signed := Addendum{Text: b.Text, Signers: []record.ID{by.ID}, Record: r.ID}
	if i := slices.IndexFunc(all.Waiting, same); i >= 0 {
		signed.Signers = []record.ID{all.Waiting[i].Signers[0], by.ID}
		all = Addenda{Signed: append(slices.Clone(all.Signed), signed)}
	} else {
		all.Waiting = append(all.Waiting, signed)
	}
	s.Addenda.Put(m.ID, all)
	return nil
}
