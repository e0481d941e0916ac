package web

import (
	"coop/node/desk"
	"coop/node/wish"
)

// pollSection has the pages for polls and amendments. A poll itself is shown by [showDecision].
var pollSection = section{
	routes: []page{
		{newPollPath, showPollForm, actions{
			"look": previewPoll, "change": redisplay, "more": redisplay, "pick": previewPoll, "attach": attachChange,
			"open": openPoll,
		}},
		{"/decisions/{id}/manage", showManagement, actions{
			"extend": extendPoll, "withdraw": withdrawPoll,
			"remind": remindVoters, "option": addPollOption, "template": savePollTemplate,
		}},
		{templatesPath, showPollTemplates,
			actions{"import": importPollTemplate, "delete": signForm[wish.DeletePollTemplate](noID)}},
		{templatesPath + "/{id}", downloadPollTemplate, actions{"stay": reloadPage}},
		{"/discussions", showDiscussions, actions{"start": startDiscussion}},
		{"/discussions/{id}", showDiscussion, withComments(nil)},
		{secrecyPath, showSecrecy, nil},
		{secretBallotPath, showSecretBallot, actions{"vote": castSecretBallot}},
		{"/decisions/{id}/ballots", downloadBallots, actions{"stay": reloadPage}},
		{"/decisions/{id}/amend", showAmendmentForm, actions{"look": previewAmendment, "amend": proposeAmendment}},
		{"/decisions/{id}/amendments/{amendment}", showAmendment,
			actions{"accept": acceptAmendment, "refuse": refuseAmendment, "promote": promoteAmendment}},
	},
	tab:         decisionsMenu,
	secretForms: map[string]string{secretBallotPath: "replaces"},
	subjects:    map[string]subject{"discussion": {"/discussions/", "message-circle"}},
	errorFields: errorFields{
		"deadline": {"closes"}, "manage/not-later": {"closes"}, "manage/too-late": {"closes"}, "date": {"time"},
		"meeting/start": {"time"},
		"option":        {"options", "day"}, "template/name": {"name"}, "template/file": {tableField},
		"amend/no-change": {"text"}, "ballot": {"option", "mark-1", "place-1"}, "choice": {"mark-1", "place-1"},
		"election/end-of-term": {"until"}, "election/no-role": {"role"}, "poll/option": {"options", "day", "effect-*"},
		"poll/same-options": {"options", "day"}, "poll/seats": {"seats"},
		"tally/option-count": {"options", "day", "candidate"}, "tally/seats": {"seats"}, "tally/top": {"top"},
		"vote/reason-length": {"note"}, "secret/type": {"secret"}, "secret/few-voters": {"secret"},
		"secret/no-trustees": {"secret"}, "secret/many-boxes": {"options", "day"}, "trustees": {"seat"},
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		secret := taskStyle{tab: decisionsMenu, heading: f.say("Secret ballots")}
		return map[desk.TaskKind]taskStyle{desk.TaskAnswerAmendment: {
			tab: decisionsMenu, heading: f.say("Amendments"), action: f.say("Review amendments"),
			suffix: "#amendments",
		}, desk.TaskSecondChange: {
			tab: decisionsMenu, heading: f.say("Changes to votes"), action: f.say("Review request"), suffix: "#managed",
		}, desk.TaskSupport: secret, desk.TaskSecretProxy: secret, desk.TaskSecretCount: secret, desk.TaskSecretKeys: {
			tab: decisionsMenu, heading: secret.heading, path: fixedPath(secrecyPath),
		}}
	},
}
