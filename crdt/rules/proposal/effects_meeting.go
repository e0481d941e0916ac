package proposal

import (
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// EffectTask makes Member responsible for the work that Text describes, and for reporting the outcome.
const EffectTask = "task"

// maxTaskLen is the maximum number of characters in the text of an [EffectTask].
const maxTaskLen = 200

// meetingEffects are the effects that concern meetings.
var meetingEffects = map[string]effectSpec{EffectTask: {
	rule: Ordinary, since: 2,
	usedFields: func(e Effect) Effect { return Effect{Member: e.Member, Text: e.Text} },
	checkForm: func(e Effect) error {
		if n := utf8.RuneCountInString(e.Text); n < 1 || n > maxTaskLen {
			return reason.New("outcome/task-text", maxTaskLen)
		}
		return text.CheckLine(e.Text)
	},
	checkRefs: func(people *member.State, e Effect) error { return checkPresent(people, e.Member) },
	apply: func(on Subjects, p Proposal, e Effect) error {
		if err := checkPresent(on.People, e.Member); err != nil {
			return err
		}
		on.Meetings.Assign(p.ID, e.Member)
		return nil
	},
	describe: func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/task", e.Member, e.Text) },
}}
