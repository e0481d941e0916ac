package web

import (
	"coop/crdt/member"
	"coop/node/desk"
)

// boardSection declares the pages for boards and committees.
var boardSection = section{
	routes:   []page{{"/boards", showBoards, nil}, {"/boards/{id}", showBoards, nil}},
	tab:      peopleMenu,
	subjects: map[string]subject{"board": {path: "/boards/"}},
	errorFields: errorFields{
		"board/name": {"name"}, "board/role": {"name"}, "board/seats": {"seats"}, "board/election-seats": {"seats"},
		"board/term": {"months"}, "board/ceiling-above-total": {"ceiling"}, "board/ceiling": {"amount"},
		"board/total": {"amount"},
	},
	links: func(f frame) []menuLink {
		if !f.Supports(member.Boards) {
			return nil
		}
		return []menuLink{{peopleMenu, "/boards", f.say("Boards")}}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		style := taskStyle{
			tab: peopleMenu, heading: f.say("Boards"), action: f.say("View details"),
			path: fixedPath("/boards"),
		}
		return map[desk.TaskKind]taskStyle{desk.TaskElectBoard: style, desk.TaskRenewBoard: style}
	},
}
