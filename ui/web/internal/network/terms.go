package network

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/networks"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/networkapi"
	"coop/ui/web/internal/kit"
)

// termsForm is the form that proposes a limit and delegates.
type termsForm struct {
	Code      string // the membership code, unless the co-op's present one will do
	Limit     string
	Unit      string
	OtherUnit string // the network's unit if it is unlike Unit
	Seats     []delegateField
	People    []api.Who // who can be a delegate
}

// A delegateField chooses one of the delegates.
type delegateField struct {
	Name   string
	Number int    // from 1
	Chosen string // an ID, or ""
}

// maxDelegateFields is the most delegates that the rules allow.
const maxDelegateFields = 10

func delegateFieldName(i int) string { return fmt.Sprint("delegate-", i+1) }

// newTermsForm returns a form with a field for each delegate, and a spare one. networkUnit may be "".
func newTermsForm(pr *api.Presenter, unit, networkUnit string, delegates []record.ID) termsForm {
	people := pr.State.People
	f := termsForm{Unit: unit}
	if networkUnit != "" && !amount.Same(unit, networkUnit) {
		f.OtherUnit = networkUnit
	}
	var fit []record.ID
	for id, m := range people.Members.All() {
		if people.InGoodStanding(m) {
			fit = append(fit, id)
		}
	}
	f.People = pr.Whos(fit)
	slices.SortFunc(f.People, func(a, b api.Who) int {
		return cmp.Compare(view.PlainName(a.Name), view.PlainName(b.Name))
	})
	for i := range min(len(delegates)+1, maxDelegateFields) {
		f.Seats = append(f.Seats, delegateField{Name: delegateFieldName(i), Number: i + 1})
		if i < len(delegates) {
			f.Seats[i].Chosen = delegates[i].String()
		}
	}
	return f
}

// firstTerms suggests the network's own limit, and the user as a delegate.
func firstTerms(pr *api.Presenter, hub hubStatus) termsForm {
	unit := cmp.Or(networks.MatchingUnit(pr.State, hub.Unit), pr.State.People.Units[0].Code)
	f := newTermsForm(pr, unit, hub.Unit, []record.ID{pr.Me.ID})
	f.Code = hub.code()
	if hub.UsualLimit > 0 {
		f.Limit = strconv.FormatInt(hub.UsualLimit, 10)
	}
	return f
}

// changePage proposes other terms, or leaving.
type changePage struct {
	networkapi.NetworkResponse
	Terms   termsForm
	Vote    *record.ID     // an open vote on the terms, or nil
	Warning *api.Localized // what closing the account would leave unsettled, or nil
	HubDir  string         // the network's data folder on this computer, or ""
}

func newChangePage(pr *api.Presenter) (d changePage, link network.Link, err error) {
	link, linked := pr.State.Network.Link()
	if !linked {
		return d, link, reason.New("outside/none")
	}
	d.NetworkResponse, err = networkapi.NetworkRoute.Answer(pr, api.WhoRequest{})
	d.Vote = openTermsVote(pr)
	return d, link, err
}

func showTerms(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d, link, err := newChangePage(pr)
	if err != nil {
		return kit.Page{}, err
	}
	unit := link.Terms.Unit
	networkUnit := outside.UnagreedUnit(&pr.State.Acts)
	if pr.State.Network.MayChangeUnit(pr.State.People, pr.State.Ledger) {
		unit = cmp.Or(networks.MatchingUnit(pr.State, networkUnit), unit)
	}
	d.Terms = newTermsForm(pr, unit, networkUnit, link.Terms.Delegates)
	present, _ := pr.State.People.Unit(link.Terms.Unit)
	d.Terms.Limit = r.FormatInput(ledger.FormatAmount(link.Terms.Limit, present))
	if networkUnit != "" {
		d.Terms.Code = outside.Membership{Network: link.Terms.Name, ID: link.Terms.ID, Unit: networkUnit}.String()
	}
	page := kit.Page{Template: "network-terms", Title: "Change delegates or limit", Data: d, Live: "network"}
	if link.Closed {
		page.Title = "Reopen the account"
	}
	return page, nil
}

func showLeaving(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d, link, err := newChangePage(pr)
	if warning := networks.LeavingWarning(pr.View); warning != nil {
		d.Warning = &r.LocalizeError(pr.Error(warning)).Localized
	}
	d.HubDir = hubDir(r, link)
	return kit.Page{Template: "network-leave", Title: "Leave the network", Data: d, Live: "network"}, err
}

// hubDir returns the data folder of the network that link names, or "".
func hubDir(r *kit.Request, link network.Link) (dir string) {
	if machine, err := hostOf(r); err == nil && link.Terms.Name != "" {
		dir, _ = machine.Network(link.Terms.Name)
	}
	return dir
}

func proposeTerms(r *kit.Request) (string, error) {
	fields := command.Values{"code": {r.Typed("membership")}, "amount": {r.Typed("amount")}}
	for i := range maxDelegateFields {
		if who := r.Typed(delegateFieldName(i)); who != "" && !slices.Contains(fields["who"], who) {
			fields["who"] = append(fields["who"], who)
		}
	}
	switch {
	case r.Typed("amount") == "":
		return "", reason.New("outside/no-limit")
	case fields["who"] == nil:
		return "", reason.New("outside/delegates", maxDelegateFields)
	}
	err := proposeAndSupport(r, fields, checkChanged)
	if r.URL.Path == setupPath {
		return "", err
	}
	return "/network", err
}

// checkChanged refuses terms that change nothing, or that close the account, which has a page of its own.
func checkChanged(link network.Link, t network.Terms) error {
	was := link.Terms
	sameAccount := t.ID == was.ID && t.Unit == was.Unit && t.NetworkUnit == "" && !link.Closed
	switch {
	case t.Limit == 0:
		return reason.New("outside/no-limit")
	case sameAccount && t.Limit == was.Limit && slices.Equal(t.Delegates, was.Delegates):
		return reason.New("outside/same-terms")
	}
	return nil
}

func proposeLeaving(r *kit.Request) (string, error) {
	anyTerms := func(network.Link, network.Terms) error { return nil }
	return "", proposeAndSupport(r, command.Values{"amount": {"0"}}, anyTerms)
}

// proposeAndSupport opens a vote on the terms under a title that says what it changes, and votes yes.
func proposeAndSupport(r *kit.Request, fields command.Values, check func(network.Link, network.Terms) error) error {
	cmd := decide.OpenProposal{Changes: []command.Change{{Kind: proposal.EffectNetwork, Fields: fields}}}
	err := r.ReadView(func(at *api.Presenter) error {
		terms, err := cmd.Terms(service.NewAuthor(at.View))
		if err != nil {
			return err
		}
		cmd.Title = at.AutomaticTitle(terms.Effects)
		link, _ := at.State.Network.Link()
		return check(link, proposal.BodyOf[network.Terms](terms.Effects[0]))
	})
	if err != nil {
		return err
	}
	made, err := r.Do(cmd)
	if err != nil {
		return err
	}
	r.PostForm.Del(kit.TokenField) // the node accepts it for one command only
	if _, err = r.Do(decide.Vote{Proposal: made.ID.String(), Option: string(proposal.Yes)}); err == nil {
		r.SetConfirmation(r.Say("The vote has started, and you voted yes."))
	}
	return err
}
