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

// ClassSubject is the [Subject] of classes of member.
var ClassSubject = Subject{
	Kinds:          []itemKind{{Name: "class", Reminders: reminder.Other}},
	Identify:       identifyClass,
	Searchable:     searchableClassIDs,
	DescribeRecord: describeClassRecord,
}

// Classes returns the classes of member, sorted by name.
func (v *View) Classes() (all []member.Class) {
	for _, c := range v.State.People.Classes.All() {
		all = append(all, c)
	}
	slices.SortFunc(all, func(a, b member.Class) int { return alphabet.Compare(a.Name, b.Name) })
	return all
}

func describeClassRecord(_ *View, r *record.Record) *reason.Reason {
	switch b, ok := decodeFields[member.ClassConsentBody](r); {
	case !ok || r.Kind != member.KindClassConsent:
		return nil
	case b.Class == "":
		return reason.New("record/class-consent-withdrawn")
	default:
		return reason.New("record/class-consent", b.Class)
	}
}

func identifyClass(s *coop.State, id record.ID) Item {
	if c, ok := s.People.Classes.Get(id); ok {
		return Item{Kind: "class", ID: id, Title: c.Name}
	}
	return Item{}
}

func searchableClassIDs(v *View) (ids []record.ID) {
	for id := range v.State.People.Classes.All() {
		ids = append(ids, id)
	}
	return ids
}
