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

func openSample(r *kit.Request) (address string, err error) {
	c, _ := hostOf(r)
	if c.OpenSample == nil {
		return "", reason.New("window/none")
	}
	if c.OpenSampleOf != nil && !r.Server.Sample { // a sample cannot wait for its own removal
		address, err = c.OpenSampleOf(r.Context(), r.Typed("template"), r.Language.Tag)
	} else {
		address, err = c.OpenSample(r.Context(), r.Language.Tag)
	}
	if err != nil {
		return "", err
	}
	return forwardTo(r, r.WithLanguage(address)), nil
}

func removeSample(r *kit.Request) (string, error) {
	c, _ := hostOf(r)
	if c.RemoveSample == nil {
		return "/", nil // a real co-op is never removed from here
	}
	address, err := c.RemoveSample(r.Context())
	if err != nil {
		return "", err
	}
	return forwardTo(r, address), nil
}
