package member

import "coop/crdt/reason"

// JoinApproval is the clause that says whether an invitation may admit people without an admin's approval. No rule
// reads it: the node that creates an invitation does.
const JoinApproval = "join-approval"

// ApproveAlways is the value of [JoinApproval] with which every new invitation needs approval.
const ApproveAlways = "always"

var approvalClauses = []Clause{{Name: JoinApproval, Kind: ClauseChoice, Added: &Addition{
	Since: Menus.Since(), Group: reason.New("bylaw/group-membership"), Label: reason.New("bylaw/join-approval"),
	Choices: []Choice{
		{"optional", reason.New("bylaw/approval-optional")}, {ApproveAlways, reason.New("bylaw/approval-always")},
	},
}}}
