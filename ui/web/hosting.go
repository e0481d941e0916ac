package web

import (
	"html"

	"coop/crdt/member"
	"coop/node/wish"
	"coop/ui/api"
)

// hostPage is the data of the page that shows, adds and removes the always-on node.
type hostPage struct {
	api.HostA
	Found *api.ConnectHostA // the computer that has just answered, or nil
}

func showHost(v *api.View, r *visit) (out pageResult, err error) {
	if err := v.State.People.Need(member.Hosting); err != nil && v.AppDiffers == nil {
		return out, err
	}
	var d hostPage
	if found, ok := r.result.(api.ConnectHostA); ok {
		d.Found = &found
	} else if r.typed("do") == "add" { // it was rejected
		d.Found = &api.ConnectHostA{Name: r.typed("found"), Code: r.typed("check"), App: r.typed("serves") != ""}
		_ = d.Found.Device.UnmarshalText([]byte(r.typed("device"))) // the command reports a bad key
	}
	d.HostA, err = api.HostR.Answer(v, api.Nothing{})
	return pageResult{file: "hosting", title: "Always-on node", data: d}, err
}

func connectHost(v *visit) (string, error) {
	found, err := ask(v, api.ConnectHostR, api.ConnectHostQ{Name: v.typed("domain")})
	if err != nil {
		return "", err
	}
	v.result = found
	return showAgain, nil
}

func addHost(v *visit) (string, error) {
	return v.signAndOpen("/decisions/", wish.AddHost{
		Name: v.typed("found"), Device: v.typed("device"), Teller: v.typed("teller") != "", App: v.typed("app") != "",
		Title: html.UnescapeString(string(v.say("Set up the always-on node"))),
	})
}

func removeHost(v *visit) (string, error) {
	title := html.UnescapeString(string(v.say("Remove the always-on node")))
	return v.signAndOpen("/decisions/", wish.RemoveHost{Title: title})
}
