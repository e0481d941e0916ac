package web

import (
	"coop/crdt/member"
	"coop/ui/api"
)

// connectPath is the page that helps a device to reach its co-op, also by the addresses on a newer poster.
const connectPath = "/sync/connect"

// connectPage is the data of that page.
type connectPage struct {
	joinPage
	Unsent []api.Kept // the latest changes that no other device is known to hold
	Hosted bool       // whether the co-op has an always-on node
}

func showConnect(v *api.View, r *visit) (pageResult, error) {
	peers, err := api.PeersR.Answer(v, api.Nothing{})
	d := connectPage{joinPage: r.offeredCode(), Unsent: syncPage{PeersA: peers}.LatestKept()}
	d.Hosted = v.State != nil && v.State.People.Bylaws.Text(member.HostName) != ""
	return pageResult{file: "connect", title: "Connect to your co-op", data: d, live: "connection"}, err
}

// connectByCode dials the addresses in the posted invitation code.
func connectByCode(v *visit) (string, error) {
	code := v.pastedCode()
	if _, err := member.ParseInvite(code); err != nil { // an empty code would sync with the known peers instead
		return "", err
	}
	return askAndConfirm(v, api.SyncR, api.SyncQ{Code: code}, v.say("Connected to your co-op."), "/")
}
