package decide

import (
	"html/template"
	"slices"
	"strings"

	"coop/crdt/rules/member"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
	"coop/ui/words"
)

// bylawsPage shows the co-op's rules, grouped by subject.
type bylawsPage struct {
	Units   []decideapi.Unit
	Purpose decideapi.Clause
	clauseMenu
}

// clauseMenu arranges the clauses. The purpose is only in All.
type clauseMenu struct {
	All    []decideapi.Clause
	Main   []decideapi.Clause // the [commonClauses]
	Groups []clauseGroup      // the others, which are folded away
}

// commonClauses lists the bylaws that many co-ops change.
var commonClauses = []string{
	member.Quorum, member.PollDays, member.ProposalDays, member.CreditLimit, member.ProxyMax, member.MeetingNotice,
	member.MeetingQuorum,
}

// clauseGroup is a section of the bylaws page.
type clauseGroup struct {
	Title   template.HTML
	Clauses []decideapi.Clause
}

func showBylaws(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	all, err := decideapi.BylawsRoute.Answer(pr, api.Nothing{})
	p := bylawsPage{Units: all.Units}
	for _, c := range all.Clauses {
		if c.Name == "purpose" {
			p.Purpose = c
		}
	}
	p.clauseMenu = groupClauses(r.Translator, all.Clauses)
	return kit.Page{Template: "bylaws", Title: "Bylaws", Data: p, Live: "bylaws"}, err
}

// groupClauses sorts all clauses but the purpose into sections.
func groupClauses(v kit.Translator, clauses []decideapi.Clause) clauseMenu {
	var main, voting, money, joining, nouns, added []decideapi.Clause
	for _, c := range clauses {
		switch name, _, _ := strings.Cut(c.Name, "/"); {
		case name == member.Purpose:
		case slices.Contains(commonClauses, name):
			main = append(main, c)
		case c.Described != nil:
			added = append(added, c)
		case c.Nouns > 0:
			nouns = append(nouns, c)
		case strings.Contains(c.Name, "/"):
			money = append(money, c)
		case c.Name == "invite-days":
			joining = append(joining, c)
		default:
			voting = append(voting, c)
		}
	}
	groups := []clauseGroup{
		{Title: v.Say("Voting"), Clauses: voting}, {Title: v.Say("Money"), Clauses: money},
		{Title: v.Say("Joining"), Clauses: joining}, {Title: v.Say("Custom names"), Clauses: nouns},
	}
	for _, c := range added {
		title := template.HTML(template.HTMLEscapeString(words.Capitalize(c.Described.Group.Text)))
		i := slices.IndexFunc(groups, func(g clauseGroup) bool { return g.Title == title })
		if i < 0 {
			i, groups = len(groups), append(groups, clauseGroup{Title: title})
		}
		groups[i].Clauses = append(groups[i].Clauses, c)
	}
	groups = slices.DeleteFunc(groups, func(g clauseGroup) bool { return len(g.Clauses) == 0 })
	return clauseMenu{clauses, main, groups}
}
