package wish

import (
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/text"
)

// meetingEffects describes the effects that concern meetings.
var meetingEffects = []effectSpec{{
	kind: proposal.EffectTask, group: peopleGroup, title: reason.New("propose/task"),
	fields: []field{personField(traders), taskField()},
}}

func taskField() field {
	return field{
		FormField: FormField{Name: "work", Input: InputLine, Label: reason.New("form/task")},
		syntax:    []string{",TASK"},
		scan:      scanRest,
		read: func(_ *Author, v Values, e *proposal.Effect) error {
			e.Text = text.Line(v.get("work"))
			return nil
		},
	}
}
