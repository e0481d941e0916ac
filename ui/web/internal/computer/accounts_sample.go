package computer

import (
	"coop/crdt/reason"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// sampleRoute is the page that opens and removes the sample co-op. Within the sample, it is the tour.
var sampleRoute = kit.Route{
	Path: samplePath, Show: showSample, Actions: kit.Actions{
		"open": openSample, "remove": removeSample,
		"tour": startTour, "offline": switchPlug, "online": switchPlug, "other": openOtherWindow,
		"create": createOwnCoop,
	},
}

const samplePath = "/sample"

func showSample(_ *api.Presenter, r *kit.Request) (kit.Page, error) {
	if c, _ := hostOf(r); c.Tour != nil {
		return showTour(r, c.Tour), nil
	}
	return kit.Page{Template: "sample", Title: "Sample co-op", Style: "welcome"}, nil
}

func openSample(v *kit.Request) (address string, err error) {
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

func removeSample(v *kit.Request) (string, error) {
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
