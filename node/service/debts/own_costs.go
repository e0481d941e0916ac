package debts

import (
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/member"
)

// ApprovesOwnCosts reports whether a person approves the costs that they cause, as a co-op's only member does.
func ApprovesOwnCosts(people *member.State, who record.ID) bool {
	return allowance.ReviewersOf(people).MayApprove(allowance.Cost{By: who}, who)
}
