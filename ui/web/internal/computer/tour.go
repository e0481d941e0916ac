package computer

import (
	"context"
	"strconv"

	"coop/crdt/reason"
	"coop/ui/web/internal/kit"
)

// Tour is a sample with several nodes. Those of Alex and Bo have pages, which the tour shows side by side.
type Tour interface {
	// Tour returns the IDs of a draft and a poll for both, and of Alex's request for a payment from Bo.
	Tour() (draft, poll, request string)
	// WasPlayed reports whether the vote or the payment of the tour is used up.
	WasPlayed(context.Context) bool
	// Origins returns the origins of Alex's pages, which include the tour, and of Bo's.
	Origins() [2]string
	// OpenOther returns an address that lets a browser into the other member's pages.
	OpenOther() (address string)
	// IsOnline reports whether Bo's node is connected to the others.
	IsOnline() bool
	// SetOnline connects Bo's node and waits until it has synced, or cuts it off.
	SetOnline(ctx context.Context, online bool)
	// OpenEmpty returns an address that lets a browser into a data folder without a co-op.
	OpenEmpty(context.Context) (address string, err error)
}

// The steps of the tour.
const (
	writingStep = 1
	votingStep  = 2
	payingStep  = 3
)

// tourPage is the data of the tour.
type tourPage struct {
	Step     int
	Next     int    // the following step, or 0 after the last
	Online   bool   // whether Bo is
	Alex, Bo string // the addresses of their frames
}

// readStep returns the step with a number, or else the first.
func readStep(number string) int {
	step, _ := strconv.Atoi(number)
	return min(max(step, writingStep), payingStep)
}

// showTour shows a step. Only Alex's server may frame the pages, so Bo's forwards to it.
func showTour(v *kit.Request, t Tour) kit.Page {
	origins := t.Origins()
	if "http://"+v.Host != origins[0] {
		address := kit.LeadingTo(v.WithLanguage(t.OpenOther()), v.URL.RequestURI())
		v.Writer.Header().Set("Refresh", "0; url="+address)
		return kit.Page{Template: "next", Title: "One moment", Data: address}
	}
	d := tourPage{Step: readStep(v.Query("step")), Online: t.IsOnline()}
	draft, poll, request := t.Tour()
	switch d.Step {
	case writingStep:
		d.Alex = "/drafts/" + draft + "?edit"
		d.Bo = d.Alex
		d.Next = votingStep
	case votingStep:
		d.Alex = "/decisions/" + poll
		d.Bo = d.Alex
		d.Next = payingStep
	case payingStep:
		d.Alex = "/money"
		d.Bo = "/payments/" + request
	}
	d.Bo = kit.LeadingTo(v.WithLanguage(t.OpenOther()), d.Bo)
	v.AllowFrames(origins[:]...)
	return kit.Page{Template: "tour", Title: "Tour", Style: "tour", Data: d}
}

// startTour opens a sample at the first step of its tour. A tour that was played needs a new sample.
func startTour(v *kit.Request) (string, error) {
	c, _ := hostOf(v)
	if c.Tour != nil && !c.Tour.WasPlayed(v.Context()) {
		return switchPlug(v)
	}
	if c.StartTour == nil {
		return "", reason.New("window/none")
	}
	address, err := c.StartTour(v.Context(), v.Language.Tag)
	if err != nil {
		return "", err
	}
	return forwardTo(v, kit.LeadingTo(v.WithLanguage(address), samplePath)), nil
}

// switchPlug takes Bo online or offline, and leads to a step.
func switchPlug(v *kit.Request) (string, error) {
	if c, _ := hostOf(v); c.Tour != nil {
		c.Tour.SetOnline(v.Context(), v.Typed("do") == "online")
	}
	return samplePath + "?step=" + strconv.Itoa(readStep(v.Typed("step"))), nil
}

// openOtherWindow leads to the other member's Home. It has no plug, so Bo goes online first.
func openOtherWindow(v *kit.Request) (string, error) {
	c, _ := hostOf(v)
	if c.Tour == nil {
		return "/", nil
	}
	c.Tour.SetOnline(v.Context(), true)
	return forwardTo(v, v.WithLanguage(c.Tour.OpenOther())), nil
}

// createOwnCoop leads from a sample to the form that creates a real co-op.
func createOwnCoop(v *kit.Request) (string, error) {
	const formPath = "/found"
	c, _ := hostOf(v)
	if c.Tour == nil {
		return formPath, nil
	}
	address, err := c.Tour.OpenEmpty(v.Context())
	if err != nil {
		return "", err
	}
	return forwardTo(v, kit.LeadingTo(v.WithLanguage(address), formPath)), nil
}
