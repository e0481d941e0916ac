package web

import (
	"html/template"
	"strings"

	"coop/ui/api"
)

// bylawsD are the rules of the co-op, those together that are about the same.
type bylawsD struct {
	api.BylawsA
	Purpose             api.Clause
	Deciding, Money, In []api.Clause
	Nouns               []api.Clause // what things are called
}

func bylaws(v *api.View, _ *visit) (shown, error) {
	all, err := api.BylawsR.Answer(v, api.Nothing{})
	d := bylawsD{BylawsA: all}
	for _, c := range all.Clauses {
		switch {
		case c.Name == "purpose":
			d.Purpose = c
		case c.Nouns > 0:
			d.Nouns = append(d.Nouns, c)
		case strings.Contains(c.Name, "/"):
			d.Money = append(d.Money, c)
		case c.Name == "invite-days":
			d.In = append(d.In, c)
		default:
			d.Deciding = append(d.Deciding, c)
		}
	}
	return shown{file: "bylaws", title: "Bylaws", data: d, live: "bylaws"}, err
}

// taken refuses unit nouns that clash with a translation. See [api.CheckUnitNouns].
func (*Server) taken(clause, nouns string, units []string) error {
	return api.CheckUnitNouns(clause, nouns, units)
}

// quorum is how many of a hundred must take part in a poll.
func quorum(v *api.View) string {
	all, _ := api.BylawsR.Answer(v, api.Nothing{})
	for _, c := range all.Clauses {
		if c.Name == "quorum" {
			return c.Value
		}
	}
	return ""
}

// clause says what a clause of the bylaws is about.
func (v voice) clause(name string) template.HTML {
	name, unit, _ := strings.Cut(name, "/") // else the value says of which unit it is
	switch name {
	case "unit-nouns":
		return v.say("What {0} are called", v.language.Units(unit))
	case "offer-nouns":
		return v.say("What offers are called")
	case "need-nouns":
		return v.say("What needs are called")
	case "member-nouns":
		return v.say("What members are called")
	case "credit-limit":
		return v.say("How far below zero a new member may go")
	case "offline-limit":
		return v.say("How much one may pay before it is in the minutes")
	case "quorum":
		return v.say("How many must take part in a poll")
	case "poll-days":
		return v.say("How long a poll stays open")
	case "proposal-days":
		return v.say("How long any other proposal stays open")
	case "shortest-days":
		return v.say("How long everything stays open at the least")
	case "invite-days":
		return v.say("How long an invite can be used")
	case "purpose":
		return v.say("What the co-op is for")
	}
	return isolated(name)
}

// worth is the number of a clause with what it counts.
func (v voice) worth(name, value string) template.HTML {
	_, unit, perUnit := strings.Cut(name, "/")
	switch {
	case strings.Contains(name, "-nouns") && (value == "" || value == "0"): // an effect has no text then
		return v.say("as each language says it")
	case strings.Contains(name, "-nouns"):
		return v.quote(value)
	case perUnit:
		return v.amount(value, unit)
	case name == "quorum":
		return v.say("{0} of 100", value)
	case strings.HasSuffix(name, "-days") && value == "1":
		return v.say("one day")
	case strings.HasSuffix(name, "-days"):
		return v.say("{0} days", value)
	}
	return v.quote(value)
}

// office is what somebody is who holds an office.
func (v voice) office(name string) template.HTML {
	switch name {
	case "treasurer":
		return v.say("treasurer")
	case "moderator":
		return v.say("moderator")
	case "sponsor":
		return v.say("sponsor")
	}
	return isolated(name)
}
