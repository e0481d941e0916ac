package decide

import (
	"net/url"

	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
)

// boardSubject declares the pages for boards and committees.
var boardSubject = kit.Subject{
	Name:   "board",
	Routes: []kit.Route{{Path: "/boards", Show: showBoards}, {Path: "/boards/{id}", Show: showBoards}},
	Tab:    kit.PeopleMenu,
	Items:  map[string]kit.ItemPages{"board": {Path: "/boards/"}},
	ErrorFields: kit.ErrorFields{
		"board/name": {"name"}, "board/role": {"name"}, "board/seats": {"seats"}, "board/election-seats": {"seats"},
		"board/term": {"months"}, "board/ceiling-above-total": {"ceiling"}, "board/ceiling": {"amount"},
		"board/total": {"amount"}, "board/others-post": {"role"},
	},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{{Menu: kit.PeopleMenu, Path: "/boards", Label: f.Say("Boards")}}
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		style := kit.TaskStyle{
			Tab: kit.PeopleMenu, Heading: f.Say("Boards"), Action: f.Say("View details"),
			Path: kit.FixedPath("/boards"),
		}
		posts, budget := style, style
		posts.Action = f.Say("Call a meeting")
		posts.Path = func(t allapi.Task) string { return "/meetings/new?board=" + url.QueryEscape(t.About.Title) }
		budget.Action = f.Say("Propose ending it")
		budget.Path = func(t allapi.Task) string {
			return "/decisions/new?what=budget-end&board=" + url.QueryEscape(t.About.Title)
		}
		return map[view.TaskKind]kit.TaskStyle{
			decide.TaskElectBoard: style, decide.TaskRenewBoard: style,
			decide.TaskFillPosts: posts, decide.TaskEndBudget: budget,
		}
	},
}
