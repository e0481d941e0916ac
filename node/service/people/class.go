package people

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/reminder"
	"coop/node/view"
)

// ClassSubject is the [view.Subject] of classes of member.
var ClassSubject = view.Subject{
	Kinds:          []view.ItemKind{{Name: "class", Reminders: reminder.Other}},
	Identify:       identifyClass,
	Searchable:     searchableClassIDs,
	DescribeRecord: describeClassRecord,
}

func describeClassRecord(_ *view.View, r *record.Record) *reason.Reason {
	switch b, ok := view.DecodeFields[member.ClassConsentBody](r); {
	case !ok || r.Kind != member.KindClassConsent:
		return nil
	case b.Class == "":
		return reason.New("record/class-consent-withdrawn")
	default:
		return reason.New("record/class-consent", b.Class)
	}
}

func identifyClass(s *coop.State, id record.ID) view.Item {
	if c, ok := s.People.Classes.Get(id); ok {
		return view.Item{Kind: "class", ID: id, Title: c.Name}
	}
	return view.Item{}
}

func searchableClassIDs(v *view.View) (ids []record.ID) {
	for id := range v.State.People.Classes.All() {
		ids = append(ids, id)
	}
	return ids
}
