package computer

import (
	"coop/node/service/computer"
	"coop/node/service/peers"
	"coop/sync/fromhome/reach"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

// waitPath is the page of a computer that is not in the co-op, or no longer is.
const waitPath = "/wait"

// noAccessPage is the data of the page for a computer that was removed, or whose user is no longer in the co-op.
type noAccessPage struct {
	Unsent       []computerapi.Kept // the latest changes that no other device is known to hold
	Unproven     bool               // whether the computer has only a peer's word for it
	UsesInternet bool               // whether it syncs from home, as it may for a while after its user has left
	KeepsPhrase  bool               // whether it has the only known copy of the recovery phrase
}

// showWaitingOrNoAccess shows the page at [waitPath].
func showWaitingOrNoAccess(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	if !pr.LostAccess() {
		return showWaiting(pr, r)
	}
	fromHome := pr.FromHome()
	d := noAccessPage{
		Unproven:     pr.ReportedOut && pr.State.People.Stands(pr.Device),
		UsesInternet: fromHome.On && fromHome.State != reach.Stopped,
		KeepsPhrase:  pr.Words && !computer.HasTypedPhrase(pr.View),
	}
	page := kit.Page{Template: "no-access", Title: "No access", Live: "door"}
	if _, gone := pr.FormerMember(); !gone || peers.DepartureUndelivered(pr.View) {
		all, err := computerapi.PeersRoute.Answer(pr, api.Nothing{})
		if err != nil {
			return page, err
		}
		d.Unsent = syncPage{PeersResponse: all}.LatestKept()
	}
	page.Data = d
	return page, nil
}

// whileSyncHelps wraps a page that helps to sync. After the loss of access, it is shown only to deliver a departure.
func whileSyncHelps(
	show func(*api.Presenter, *kit.Request) (kit.Page, error),
) func(*api.Presenter, *kit.Request) (kit.Page, error) {
	return func(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
		if pr.LostAccess() && !peers.DepartureUndelivered(pr.View) {
			return kit.Page{Redirect: waitPath}, nil
		}
		return show(pr, r)
	}
}
