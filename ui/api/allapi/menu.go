package allapi

import (
	"slices"

	"coop/crdt/rules/menu"
	"coop/node/outside"
	"coop/node/service"
	"coop/node/service/accounts"
	"coop/ui/api"
)

// menuCommands lists the commands for the parts that a co-op uses.
var menuCommands = []api.CommandSpec{
	api.DeclareCommand[service.ChooseParts]("choose-parts",
		"choose the parts that the menus show, as a membership admin"),
}

// PartsRoute is the endpoint for the parts that a co-op uses.
var PartsRoute = api.DeclareQuery(listParts, api.Route[api.Nothing, PartsResponse]{
	Path: "parts", Guests: true,
	Does: "list the parts of Coop, and say which of them the co-op uses",
})

type (
	// Part is a group of pages that a co-op can leave out of its menus.
	Part struct {
		Name  string         `json:"name"`
		Label *api.Localized `json:"label"` // its name for people; the hint says what it is for
		Used  bool           `json:"used"`
		Main  bool           `json:"main"` // whether it is the co-op's main job
		Job   bool           `json:"job"`  // whether it could be
	}

	// PartsResponse lists all parts.
	PartsResponse struct {
		Parts     []Part `json:"parts"`
		MayChange bool   `json:"may_change"` // whether the user may choose them
	}

	// Setup says how the user's menus and advice are adapted to the co-op.
	Setup struct {
		Main string `json:"main"` // the part that is the co-op's main job
		// the parts that the co-op does not use, and in which the user has no money, task or history
		Hidden   []string `json:"hidden,omitempty"`
		TopUp    []string `json:"top_up,omitempty"`   // the units in which balances can be topped up
		Endorses bool     `json:"endorses,omitempty"` // whether endorsements can make a guest a member now

		Storefront bool `json:"storefront,omitempty"` // whether the co-op sells to the public
		Clients    bool `json:"clients,omitempty"`    // whether it works for clients
		Network    bool `json:"network,omitempty"`    // whether it is a network, or has joined one
	}
)

func listParts(pr *api.Presenter, _ api.Nothing) (PartsResponse, error) {
	people, choice := pr.State.People, pr.State.Menus.Choice()
	out := PartsResponse{MayChange: menu.MaySet(people, pr.Me)}
	for _, p := range service.Parts(pr.View) {
		out.Parts = append(out.Parts, Part{
			Name: string(p), Label: pr.Localize(service.PartLabels[p]), Used: choice.Uses(p), Main: p == choice.Job(),
			Job: slices.Contains(menu.Jobs(), p),
		})
	}
	return out, nil
}

func presentSetup(pr *api.Presenter, tasks []Task) Setup {
	out := Setup{
		Main: string(pr.State.Menus.Choice().Job()), TopUp: accounts.TopUpUnits(pr.View),
		Endorses: pr.AdmitsByEndorsement(),
	}
	_, out.Storefront = pr.State.Sales.Storefront()
	out.Clients, out.Network = pr.UsesClients(), outside.InUse(&pr.State.Acts)
	var kinds []string
	for _, t := range tasks {
		if t.About != nil {
			kinds = append(kinds, t.About.Kind)
		}
	}
	for _, p := range service.HiddenParts(pr.View, kinds) {
		out.Hidden = append(out.Hidden, string(p))
	}
	return out
}

func menuSubject() api.Subject {
	return api.Subject{
		Kinds: []string{menu.KindSet},
		Tables: []api.SubjectTable{
			{Name: "parts", Title: "Parts in use", Like: Part{}, Read: partRows, Successor: api.CarriedOver},
		},
	}
}

func partRows(pr *api.Presenter, p *api.RowPage) error {
	all, err := listParts(pr, api.Nothing{})
	for _, part := range all.Parts {
		if part.Used {
			p.Add(part)
		}
	}
	return err
}

func (p Part) Cells() []api.Cell {
	var title string
	if p.Label != nil {
		title = p.Label.Text
	}
	return []api.Cell{
		api.ForPrograms("part", p.Name), api.NameColumn.With(title), api.ForPrograms("main", p.Main),
	}
}
