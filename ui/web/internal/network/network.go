package network

import (
	"net/url"

	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/internal/outside"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

type networkPage struct {
	api.NetworkA
	MayPay     bool
	Oversees   bool
	Correction string // the form that books the difference to the network's books, or ""
}

func showNetwork(v *api.View, r *kit.Visit) (kit.Page, error) {
	a, err := api.NetworkR.Answer(v, api.WhoQ{})
	d := networkPage{NetworkA: a, MayPay: !a.Closed && !v.State.Network.Homes.Has(v.Me.ID)}
	d.Oversees = v.OverseesNetwork()
	link, _ := v.State.Network.Link()
	for _, f := range outside.Findings(&v.State.Acts) {
		from, to := member.Treasury, link.Account.String()
		if f.Unbooked < 0 {
			from, to = to, from
		}
		unit, _ := v.State.People.Unit(a.Unit)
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

// redirectToNetwork serves the links in notifications and payments, which end in an ID.
func redirectToNetwork(*api.View, *kit.Visit) (kit.Page, error) {
	return kit.Page{Redirect: "/network"}, nil
}

func passOn(v *kit.Visit) (string, error) {
	return v.SignAndConfirm(wish.PassOnQuestion{ID: v.Typed("id")}, v.Say("Question passed on."), "/network")
}

func finishPayment(v *kit.Visit) (string, error) {
	return v.Sign(wish.FinishNetworkPayment{Payment: v.Typed("id"), Return: v.Typed("do") == "return"})
}
