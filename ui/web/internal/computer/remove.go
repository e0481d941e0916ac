package computer

import (
	"context"
	"net/http"

	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

// removeCoopPage is the data of the page that deletes the co-op from this computer. It is empty if the user has not
// joined yet.
type removeCoopPage struct {
	Devices  deviceList
	Open     openItems
	OnlyHere bool // whether no other computer has the co-op
	IsOut    bool // whether this computer was in the co-op, and has lost its access
}

func showRemoveCoop(pr *api.Presenter, _ *kit.Request) (out kit.Page, err error) {
	var d removeCoopPage
	if s, _ := allapi.StatusRoute.Answer(pr, allapi.StatusRequest{}); s.Joined {
		if d.Devices, err = listDevices(pr); err != nil {
			return out, err
		}
		d.OnlyHere = computerapi.OnlyHere(pr)
		d.Open, err = listOpenItems(pr)
	} else {
		d.IsOut = computerapi.WasAdmitted(pr)
	}
	return kit.Page{Template: "remove", Title: "Remove from this computer", Data: d}, err
}

// removeCoop deletes the data folder. Like [stopNode], it writes the last page itself. After a cancelled
// request, that leads to the welcome page of a free folder, which has to run before this one stops.
func removeCoop(r *kit.Request) (string, error) {
	q := computerapi.RemoveRequest{Coop: r.Typed("coop"), Sure: r.Typed("sure") != ""}
	ctx := context.WithoutCancel(r.IdempotentContext()) // stopping the node cancels the request
	var welcome string
	if host, err := hostOf(r); err == nil && r.Typed("start-again") != "" {
		welcome, _ = host.Open(ctx, "", "") // without it, the last page says to open Coop again
	}
	if _, err := api.Call(ctx, r.Backend.Client, computerapi.RemoveRoute, q); err != nil {
		return "", err
	}
	if welcome != "" {
		return forwardTo(r, welcome), nil
	}
	r.Server.WritePage(r.Writer, http.StatusOK, "removed",
		r.NewFrame(r.Language.Say("Removed from this computer"), allapi.Status{}))
	return kit.ResponseWritten, nil
}
