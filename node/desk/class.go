package desk

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/alphabet"
	"coop/node/reminder"
)

// classSubject is the [subject] of classes of member.
type classSubject struct{ noSubject }

// Classes returns the classes of member, sorted by name.
func (v *View) Classes() (all []member.Class) {
	for _, c := range v.State.People.Classes.All() {
		all = append(all, c)
	}
	slices.SortFunc(all, func(a, b member.Class) int { return alphabet.Compare(a.Name, b.Name) })
	return all
}

func (classSubject) describeRecord(_ *View, r *record.Record) *reason.Reason {
	switch b, ok := decodeFields[member.ClassConsentBody](r); {
	case !ok || r.Kind != member.KindClassConsent:
		return nil
	case b.Class == "":
		return reason.New("record/class-consent-withdrawn")
	default:
		return reason.New("record/class-consent", b.Class)
	}
}

func (classSubject) identify(s *coop.State, id record.ID) Item {
	if c, ok := s.People.Classes.Get(id); ok {
		return Item{Kind: "class", ID: id, Title: c.Name}
	}
	return Item{}
}

func (classSubject) kinds() []itemKind { return []itemKind{{"class", "", reminder.Other}} }

func (classSubject) searchable(v *View) (ids []record.ID) {
	for id := range v.State.People.Classes.All() {
		ids = append(ids, id)
	}
	return ids
}
