package web

import (
	"coop/node/desk"
	"coop/node/wish"
)

// decisionSection has the pages for proposals, drafts, the bylaws and signed records.
var decisionSection = section{
	routes: []page{
		{"/decisions", showDecisions, nil},
		{"/decisions/new", showProposalForm, actions{"look": previewProposal, "change": redisplay,
			"open": openDecision}},
		{"/decisions/{id}", showDecision, withComments(actions{
			"vote": castBallot, "withdraw": signForm[wish.WithdrawProposal]("proposal"),
			"close": signForm[wish.CloseProposal]("proposal"), "second": secondChange, "meet": meetAsPolled,
			"support": signForm[wish.SupportProposal]("proposal"),
		})},
		{"/decisions/{id}/proof", downloadDecisionProof, actions{"stay": reloadPage}},
		{"/drafts/new", showNewDraft, actions{"": addDraft}},
		{"/drafts/{id}", showDraft, withComments(actions{"": saveDraft, "say": commentOnDraft})},
		{"/drafts/{id}/history", showHistory, nil},
		{"/drafts/{id}/history/{edit}", showVersion, actions{"": restoreVersion}},
		{"/bylaws", showBylaws, nil},
		{"/records/{id}", showRecord, nil},
		{"/records/{id}/proof", downloadRecordProof, actions{"stay": reloadPage}},
	},
	tab:       decisionsMenu,
	otherTabs: map[string]string{"/records": noTab},
	subjects:  map[string]subject{"proposal": {"/decisions/", "vote"}, "draft": {path: "/drafts/"}},
	errorFields: errorFields{
		"clause": {"value"}, "effect/budget-purpose": {"for"}, "effect/choice-gone": {namedField},
		"effect/days": {"apart"}, "effect/one-value": {namedField}, "effect/parts": {"parts"},
		"effect/unsaid": {namedField}, "nouns": {"value"}, "proposal/days": {"days"}, "proposal/patience": {"days"},
		"proposal/title": {"title"}, "proposal/title-length": {"title"}, "vote/needs-reason": {"reason"},
		"vote/option": {"option"}, "vote/reason-length": {"reason"},
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{
			desk.TaskVote: {tab: decisionsMenu, heading: f.say("To vote on"), id: "to-decide", more: decisionsMenu},
		}
	},
}
