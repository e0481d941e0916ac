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
	"coop/node/desk"
	"coop/node/outside"
	"coop/node/wish"
	"coop/ui/api"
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
func newTermsForm(v *api.View, unit, networkUnit string, delegates []record.ID) termsForm {
	people := v.State.People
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
	f.People = v.People(fit)
	slices.SortFunc(f.People, func(a, b api.Who) int {
		return cmp.Compare(desk.PlainName(a.Name), desk.PlainName(b.Name))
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
func firstTerms(v *api.View, hub hubStatus) termsForm {
	unit := cmp.Or(desk.MatchingUnit(v.State, hub.Unit), v.State.People.Units[0].Code)
	f := newTermsForm(v, unit, hub.Unit, []record.ID{v.Me.ID})
	f.Code = hub.code()
	if hub.UsualLimit > 0 {
		f.Limit = strconv.FormatInt(hub.UsualLimit, 10)
	}
	return f
}

// changePage proposes other terms, or leaving.
type changePage struct {
	api.NetworkA
	Terms   termsForm
	Vote    *record.ID // an open vote on the terms, or nil
	Warning *api.Said  // what closing the account would leave unsettled, or nil
	HubDir  string     // the network's data folder on this computer, or ""
}

func newChangePage(v *api.View) (d changePage, link network.Link, err error) {
	link, linked := v.State.Network.Link()
	if !linked {
		return d, link, reason.New("outside/none")
	}
	d.NetworkA, err = api.NetworkR.Answer(v, api.WhoQ{})
	d.Vote = openTermsVote(v)
	return d, link, err
}

func showTerms(v *api.View, r *kit.Visit) (kit.Page, error) {
	d, link, err := newChangePage(v)
	if err != nil {
		return kit.Page{}, err
	}
	unit := link.Terms.Unit
	networkUnit := outside.UnagreedUnit(&v.State.Acts)
	if v.State.Network.MayChangeUnit(v.State.People, v.State.Ledger) {
		unit = cmp.Or(desk.MatchingUnit(v.State, networkUnit), unit)
	}
	d.Terms = newTermsForm(v, unit, networkUnit, link.Terms.Delegates)
	present, _ := v.State.People.Unit(link.Terms.Unit)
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

func showLeaving(v *api.View, r *kit.Visit) (kit.Page, error) {
	d, link, err := newChangePage(v)
	if warning := v.LeavingWarning(); warning != nil {
		d.Warning = &r.LocalizeError(v.Error(warning)).Said
	}
	d.HubDir = hubDir(r, link)
	return kit.Page{Template: "network-leave", Title: "Leave the network", Data: d, Live: "network"}, err
}

// hubDir returns the data folder of the network that link names, or "".
func hubDir(v *kit.Visit, link network.Link) (dir string) {
	if machine, err := hostOf(v); err == nil && link.Terms.Name != "" {
		dir, _ = machine.Network(link.Terms.Name)
	}
	return dir
}

func proposeTerms(v *kit.Visit) (string, error) {
	fields := wish.Values{"code": {v.Typed("membership")}, "amount": {v.Typed("amount")}}
	for i := range maxDelegateFields {
		if who := v.Typed(delegateFieldName(i)); who != "" && !slices.Contains(fields["who"], who) {
			fields["who"] = append(fields["who"], who)
		}
	}
	switch {
	case v.Typed("amount") == "":
		return "", reason.New("outside/no-limit")
	case fields["who"] == nil:
		return "", reason.New("outside/delegates", maxDelegateFields)
	}
	err := proposeAndSupport(v, fields, checkChanged)
	if v.URL.Path == setupPath {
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

func proposeLeaving(v *kit.Visit) (string, error) {
	anyTerms := func(network.Link, network.Terms) error { return nil }
	return "", proposeAndSupport(v, wish.Values{"amount": {"0"}}, anyTerms)
}

// proposeAndSupport opens a vote on the terms under a title that says what it changes, and votes yes.
func proposeAndSupport(v *kit.Visit, fields wish.Values, check func(network.Link, network.Terms) error) error {
	w := wish.OpenProposal{Changes: []wish.Change{{Kind: proposal.EffectNetwork, Fields: fields}}}
	err := v.ReadView(func(at *api.View) error {
		terms, err := w.Terms(at.Desk)
		if err != nil {
			return err
		}
		w.Title = at.AutomaticTitle(terms.Effects)
		link, _ := at.State.Network.Link()
		return check(link, proposal.BodyOf[network.Terms](terms.Effects[0]))
	})
	if err != nil {
		return err
	}
	made, err := v.Do(w)
	if err != nil {
		return err
	}
	v.PostForm.Del(kit.TokenField) // the node accepts it for one command only
	if _, err = v.Do(wish.Vote{Proposal: made.ID.String(), Option: string(proposal.Yes)}); err == nil {
		v.SetConfirmation(v.Say("The vote has started, and you voted yes."))
	}
	return err
}
