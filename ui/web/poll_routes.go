package web

import (
	"coop/node/desk"
	"coop/ui/api"
)

// pollSection has the pages for polls and amendments. A poll itself is shown by [decision].
var pollSection = section{
	routes: []page{
		{newPollPath, newPoll, acts{
			"look": previewPoll, "change": change, "more": change, "pick": previewPoll, "attach": attachChange,
			"open": openPoll,
		}},
		{"/decisions/{id}/ballots", ballotFile, acts{"stay": stay}},
		{"/decisions/{id}/amend", newAmendment, acts{"look": previewAmendment, "amend": proposeAmendment}},
		{"/decisions/{id}/amendments/{amendment}", showAmendment,
			acts{"accept": acceptAmendment, "refuse": refuseAmendment, "promote": promoteAmendment}},
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{desk.TaskAnswerAmendment: {
			tab: decisionsMenu, heading: f.say("Amendments"), action: f.say("Review amendments"),
			path: func(t api.Task) string { return subjectPath(t) + "#amendments" },
		}}
	},
}
