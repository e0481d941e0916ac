package computer

import (
	"net/url"
	"path"

	"coop/crdt/reason"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// sampleRoute is the page that describes, opens and removes the sample co-op.
var sampleRoute = kit.Route{
	Path: "/sample", Show: showSample, Actions: kit.Actions{
		"open": openSample, "remove": removeSample, "other": openOtherWindow,
		"offline": switchConnection, "online": switchConnection,
	},
}

// samplePage is the data of the tour of syncing. It is zero outside the sample.
type samplePage struct{ Other, Draft, Poll string }

func showSample(_ *api.View, r *kit.Visit) (kit.Page, error) {
	var d samplePage
	if c, _ := hostOf(r); c.Tour != nil {
		d.Other, d.Draft, d.Poll = c.Tour()
	}
	return kit.Page{Template: "sample", Title: "Sample co-op", Style: "welcome", Data: d}, nil
}

func openOtherWindow(v *kit.Visit) (string, error) {
	c, _ := hostOf(v)
	if c.OpenOther == nil {
		return "/", nil
	}
	return forwardTo(v, v.WithLanguage(c.OpenOther())), nil
}

// switchConnection takes a sample's node offline or online, and returns to the page that the form was on.
func switchConnection(v *kit.Visit) (string, error) {
	if c, _ := hostOf(v); c.SetOnline != nil {
		c.SetOnline(v.Context(), v.Typed("do") == "online")
	}
	back := url.URL{Path: path.Clean("/" + v.Typed("back"))} // stays on this server
	return back.EscapedPath(), nil
}

func openSample(v *kit.Visit) (address string, err error) {
	c, _ := hostOf(v)
	if c.OpenSample == nil {
		return "", reason.New("window/none")
	}
	if c.OpenSampleOf != nil && !v.Server.Sample { // a sample cannot wait for its own removal
		address, err = c.OpenSampleOf(v.Context(), v.Typed("template"), v.Language.Tag)
	} else {
		address, err = c.OpenSample(v.Context(), v.Language.Tag)
	}
	if err != nil {
		return "", err
	}
	return forwardTo(v, v.WithLanguage(address)), nil
}

func removeSample(v *kit.Visit) (string, error) {
	c, _ := hostOf(v)
	if c.RemoveSample == nil {
		return "/", nil // a real co-op is never removed from here
	}
	address, err := c.RemoveSample(v.Context())
	if err != nil {
		return "", err
	}
	return forwardTo(v, address), nil
}
