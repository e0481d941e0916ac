package web

import (
	"html/template"
	"slices"
	"strings"

	"coop/crdt/member"
	"coop/ui/api"
	"coop/ui/words"
)

// bylawsPage shows the co-op's rules, grouped by subject.
type bylawsPage struct {
	Units   []api.Unit
	Purpose api.Clause
	Groups  []clauseGroup
}

// clauseGroup is a section of the bylaws page.
type clauseGroup struct {
	Title   template.HTML
	Clauses []api.Clause
	Folded  bool // whether it starts closed, because few co-ops change it
}

func showBylaws(v *api.View, r *visit) (pageResult, error) {
	all, err := api.BylawsR.Answer(v, api.Nothing{})
	p := bylawsPage{Units: all.Units}
	for _, c := range all.Clauses {
		if c.Name == "purpose" {
			p.Purpose = c
		}
	}
	p.Groups = r.groupClauses(all.Clauses)
	return pageResult{file: "bylaws", title: "Bylaws", data: p, live: "bylaws"}, err
}

// groupClauses sorts all clauses but the purpose into sections.
func (v translator) groupClauses(clauses []api.Clause) []clauseGroup {
	var voting, money, joining, nouns, added []api.Clause
	for _, c := range clauses {
		switch {
		case c.Name == "purpose":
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
		{Title: v.say("Voting"), Clauses: voting}, {Title: v.say("Money"), Clauses: money},
		{Title: v.say("Joining"), Clauses: joining}, {Title: v.say("Custom names"), Clauses: nouns},
	}
	for _, c := range added {
		title := template.HTML(template.HTMLEscapeString(words.Capitalize(c.Described.Group.Text)))
		i := slices.IndexFunc(groups, func(g clauseGroup) bool { return g.Title == title })
		if i < 0 {
			i, groups = len(groups), append(groups, clauseGroup{Title: title, Folded: true})
		}
		groups[i].Clauses = append(groups[i].Clauses, c)
	}
	return groups
}

// quorum returns the minimum turnout of polls, in percent.
func quorum(v *api.View) string {
	all, _ := api.BylawsR.Answer(v, api.Nothing{})
	for _, c := range all.Clauses {
		if c.Name == "quorum" {
			return c.Value
		}
	}
	return ""
}

// clauseLabel returns the label of a clause of the bylaws.
func (v translator) clauseLabel(name string) template.HTML {
	if c, _ := member.FindClause(name); c.Added != nil {
		return isolated(words.Capitalize(v.speaker().Text(*c.Added.Label)))
	}
	name, unit, _ := strings.Cut(name, "/") // the labels of limits omit the unit, which their values show
	switch name {
	case "unit-nouns":
		return v.say("Name for {0}", v.language.Units(unit))
	case "offer-nouns":
		return v.say("Name for offers")
	case "need-nouns":
		return v.say("Name for requests")
	case "member-nouns":
		return v.say("Name for members")
	case "credit-limit":
		return v.say("Credit limit for new members")
	case "offline-limit":
		return v.say("Offline limit for unconfirmed payments")
	case "quorum":
		return v.say("Minimum turnout for polls")
	case "poll-days":
		return v.say("Voting period for polls")
	case "proposal-days":
		return v.say("Voting period for other proposals")
	case "shortest-days":
		return v.say("Shortest voting period")
	case "invite-days":
		return v.say("Invitations expire after")
	case "purpose":
		return v.say("Purpose of the co-op")
	}
	return isolated(name)
}

// clauseValue formats the value of a clause with its unit.
func (v translator) clauseValue(name, value string) template.HTML {
	_, unit, perUnit := strings.Cut(name, "/")
	c, _ := member.FindClause(name)
	switch {
	case c.Kind == member.ClauseChoice:
		for _, choice := range c.Added.Choices {
			if choice.Value == value {
				return isolated(words.Capitalize(v.speaker().Text(*choice.Label)))
			}
		}
	case (name == member.AppAddress || name == member.HostName) && (value == "" || value == "0"):
		return v.say("Not set") // an effect has no text then
	case name == member.TimeZone && (value == "" || value == "0"):
		return v.say("Universal time (UTC)")
	case c.Kind == member.ClauseNumber:
		return isolated(v.number(value))
	case c.Kind == member.ClausePercent && c.Added != nil:
		return isolated(value + "%")
	case strings.Contains(name, "-nouns") && (value == "" || value == "0"): // an effect has no text then
		return v.say("Standard name")
	case strings.Contains(name, "-nouns"):
		return v.quote(value)
	case perUnit:
		return v.amount(value, unit)
	case name == "quorum":
		return v.say("{0}% of members", value)
	case c.Kind == member.ClauseDays && value == "1":
		return v.say("1 day")
	case c.Kind == member.ClauseDays:
		return v.say("{0} days", value)
	}
	return v.quote(value)
}

// roleName returns the name of a role.
func (v translator) roleName(name string) template.HTML {
	switch name {
	case "treasurer":
		return v.say("treasurer")
	case "moderator":
		return v.say("moderator")
	case "sponsor":
		return v.say("membership admin")
	case "buyer":
		return v.say("buyer")
	case "auditor":
		return v.say("auditor")
	case "scrutineer":
		return v.say("scrutineer")
	}
	return isolated(name)
}
