package wish

import (
	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
)

// meetingEffects describes the effects that concern meetings.
var meetingEffects = []EffectSpec{{
	kind: proposal.EffectTask, group: peopleGroup, title: reason.New("propose/task"),
	fields: []field{personField(TraderStatuses), textField("work", ",TASK", reason.New("form/task"))},
}}
