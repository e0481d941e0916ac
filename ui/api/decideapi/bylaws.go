package decideapi

import (
	"strconv"

	"coop/crdt/rules/member"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// BylawsResponse holds the bylaws, which proposals can change, and the co-op's units.
	BylawsResponse struct {
		Clauses []Clause `json:"clauses"`
		Units   []Unit   `json:"units"`
	}

	// Clause is one setting of the bylaws.
	Clause struct {
		Name    string `json:"name"` // such as "quorum" or "credit-limit/hour"
		Value   string `json:"value"`
		Default string `json:"default"`
		In      string `json:"in,omitempty"` // "percent", "days" or a unit's code; empty for a text or a plain number
		// for a clause that names something, the most forms it takes: singular, plural and perhaps a
		// short form
		Nouns int `json:"nouns,omitempty"`
		// the proposal that set the value; absent if it is the default or was set at the founding
		Decision *api.Decision `json:"decision,omitempty"`
		// how to present a clause that rules version 2 or later added
		Described *ClauseText `json:"described,omitempty"`
	}

	// ClauseText describes a clause in words.
	ClauseText struct {
		Group   *api.Localized `json:"group"`             // its section of the bylaws
		Label   *api.Localized `json:"label"`             // its name; the hint explains it
		Choices []ClauseChoice `json:"choices,omitempty"` // its possible values, if they are fixed
	}

	// ClauseChoice is a value that a clause can have.
	ClauseChoice struct {
		Value string         `json:"value"`
		Label *api.Localized `json:"label"`
	}

	// Unit is a currency or other unit of account.
	Unit struct {
		Code     string         `json:"code"`
		Decimals int            `json:"decimals"`
		Currency string         `json:"currency,omitempty"` // its ISO 4217 code, if it is named after one
		Warning  *api.Localized `json:"warning,omitempty"`  // set if it has fewer decimals than that currency
	}
)

// GetBylaws returns the bylaws and the co-op's units. It is the handler of [BylawsRoute].
func GetBylaws(pr *api.Presenter, _ api.Nothing) (BylawsResponse, error) {
	out := BylawsResponse{[]Clause{}, []Unit{}}
	for _, u := range pr.State.People.Units {
		unit := Unit{Code: u.Code, Decimals: int(u.Scale), Currency: view.CurrencyOf(pr.State, u.Code)}
		if why := view.LacksDecimals(pr.State, u.Code); why != nil {
			unit.Warning = pr.Localize(why)
		}
		out.Units = append(out.Units, unit)
	}
	counts := map[member.ClauseKind]string{member.ClausePercent: "percent", member.ClauseDays: "days"}
	for _, c := range member.ClausesIn(pr.State.People.Rules) {
		if !c.PerUnit() {
			out.Clauses = append(out.Clauses, presentClause(pr, c, c.Name, counts[c.Kind]))
			continue
		}
		for _, u := range out.Units {
			in := u.Code
			if c.IsText() {
				in = ""
			}
			out.Clauses = append(out.Clauses, presentClause(pr, c, c.Name+"/"+u.Code, in))
		}
	}
	return out, nil
}

func presentClause(pr *api.Presenter, c member.Clause, name, in string) Clause {
	laws := pr.State.People.Bylaws
	by, _ := pr.State.People.Amended.Get(member.ClauseName(name))
	out := Clause{Name: name, Value: laws.Text(name), In: in, Decision: pr.Decision(by)}
	if c.Added != nil {
		out.Described = &ClauseText{Group: pr.Localize(c.Added.Group), Label: pr.Localize(c.Added.Label)}
		for _, choice := range c.Added.Choices {
			out.Described.Choices = append(out.Described.Choices, ClauseChoice{choice.Value, pr.Localize(choice.Label)})
			out.Default = c.Added.Choices[0].Value
		}
	}
	if c.Kind == member.ClauseNouns || c.Kind == member.ClauseUnitNouns {
		out.Nouns = int(c.Max)
	}
	if !c.IsText() {
		out.Value, out.Default = strconv.FormatInt(laws.Number(name), 10), strconv.FormatInt(c.Default, 10)
	}
	if name == member.ShareNotice {
		out.Value = strconv.FormatInt(pr.State.People.NoticePeriods(), 10)
	}
	return out
}

func (c Clause) Cells() []api.Cell {
	return []api.Cell{
		api.NameColumn.With(c.Name), api.ColumnSpec{Name: "value", Title: "Value"}.With(c.Value),
		api.ForPrograms("in", c.In),
		api.ForPrograms("default", c.Default), api.DecisionColumn.With(c.Decision),
	}
}
