package network

import (
	"net/url"
	"slices"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
	"coop/node/outside"
	"coop/node/service/networks"
	"coop/ui/api"
	"coop/ui/api/networkapi"
	"coop/ui/web/internal/kit"
)

type networkPage struct {
	networkapi.NetworkResponse
	MayPay     bool
	Oversees   bool
	Correction string // the form that books the difference to the network's books, or ""

	HubDir     string      // the network's data folder on this computer, or ""
	Admissions []admission // the votes that can be cast on this page
	Unfinished bool        // whether the user has more to set up
	AsksRate   bool        // whether a vote must settle that the currencies differ
}

func showNetwork(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	if !outside.InUse(&pr.State.Acts) && pr.Seat.Network != "" {
		return kit.Page{Redirect: setupPath}, nil
	}
	a, err := networkapi.NetworkRoute.Answer(pr, api.WhoRequest{})
	d := networkPage{NetworkResponse: a, MayPay: !a.Closed && !pr.State.Network.Homes.Has(pr.Me.ID)}
	d.Oversees = networks.OverseesNetwork(pr.View)
	link, _ := pr.State.Network.Link()
	if d.Oversees {
		d.fillDuties(pr, r, link)
	}
	for _, f := range outside.Findings(&pr.State.Acts) {
		from, to := member.Treasury, link.Account.String()
		if f.Unbooked < 0 {
			from, to = to, from
		}
		unit, _ := pr.State.People.Unit(a.Unit)
		if f.Unbooked != 0 && d.Oversees {
			amount := r.FormatInput(ledger.FormatAmount(max(f.Unbooked, -f.Unbooked), unit))
			d.Correction = "/decisions/new?" + url.Values{
				"what": {"adjust"}, "from": {from}, "to": {to}, "unit": {a.Unit}, "amount": {amount}, "for": {a.Name},
			}.Encode()
		}
	}
	return kit.Page{Template: "network", Title: "{0}", TitleArg: a.Name, Data: d, Live: "network",
		Style: "network"}, err
}

// fillDuties adds what a delegate or an officer can do through the network's node.
func (d *networkPage) fillDuties(pr *api.Presenter, r *kit.Request, link network.Link) {
	d.HubDir = hubDir(r, link)
	if link.Closed {
		return
	}
	d.AsksRate = outside.UnagreedUnit(&pr.State.Acts) != ""
	setup := newSetupPage(pr, r)
	d.Admissions = setup.Hub.Admissions
	d.Votes = slices.DeleteFunc(slices.Clone(d.Votes), func(title string) bool {
		return slices.ContainsFunc(d.Admissions, func(a admission) bool { return a.Title == title })
	})
	_, noHost := hostOf(r)
	lacksHub := noHost == nil && !setup.Hub.Joined() && link.IsDelegate(pr.State.People, pr.Me)
	d.Unfinished = lacksHub || len(setup.Hub.Applicants) > 0 || setup.Next == stepComputers || setup.Next == stepInvite
}

// redirectToNetwork serves the links in notifications and payments, which end in an ID.
func redirectToNetwork(*api.Presenter, *kit.Request) (kit.Page, error) {
	return kit.Page{Redirect: "/network"}, nil
}

func passOn(r *kit.Request) (string, error) {
	return r.SignAndConfirm(networks.PassOnQuestion{ID: r.Typed("id")}, r.Say("Question passed on."), "/network")
}

func answerNetworkRequest(r *kit.Request) (string, error) {
	made, err := r.Do(networks.AnswerNetworkRequest{Request: r.Typed("id"), Decline: r.Typed("do") == "decline"})
	if refused := made.NotCredited(); refused != nil {
		r.SetConfirmation("<b>" + kit.Isolated(r.Sentence(refused.Text)) + "</b>")
	}
	return "", err
}

func finishPayment(r *kit.Request) (string, error) {
	return r.Sign(networks.FinishNetworkPayment{Payment: r.Typed("id"), Return: r.Typed("do") == "return"})
}
