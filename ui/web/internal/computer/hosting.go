package computer

import (
	"html"

	"coop/node/service/computer"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

// hostPage is the data of the page that shows, adds and removes the always-on node.
type hostPage struct {
	computerapi.HostResponse
	Found *computerapi.ConnectHostResponse // the computer that has just answered, or nil
}

func showHost(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	var d hostPage
	if found, ok := r.Result.(computerapi.ConnectHostResponse); ok {
		d.Found = &found
	} else if r.Typed("do") == "add" { // it was rejected
		d.Found = &computerapi.ConnectHostResponse{
			Name: r.Typed("found"), Code: r.Typed("check"), App: r.Typed("serves") != "",
		}
		_ = d.Found.Device.UnmarshalText([]byte(r.Typed("device"))) // the command reports a bad key
	}
	d.HostResponse, err = computerapi.HostRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "hosting", Title: "Always-on node", Data: d}, err
}

func connectHost(r *kit.Request) (string, error) {
	found, err := kit.Call(r, computerapi.ConnectHostRoute, computerapi.ConnectHostRequest{Name: r.Typed("domain")})
	if err != nil {
		return "", err
	}
	r.Result = found
	return kit.ShowAgain, nil
}

func addHost(r *kit.Request) (string, error) {
	cmd := computer.AddHost{
		Name: r.Typed("found"), Device: r.Typed("device"), Teller: r.Typed("teller") != "", App: r.Typed("app") != "",
		Title: html.UnescapeString(string(r.Say("Set up the always-on node"))),
	}
	return r.Propose(cmd, "")
}

func removeHost(r *kit.Request) (string, error) {
	title := html.UnescapeString(string(r.Say("Remove the always-on node")))
	return r.SignAndOpen("/decisions/", computer.RemoveHost{Title: title})
}
