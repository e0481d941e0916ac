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
func showTour(r *kit.Request, t Tour) kit.Page {
	origins := t.Origins()
	if "http://"+r.Host != origins[0] {
		address := kit.LeadingTo(r.WithLanguage(t.OpenOther()), r.URL.RequestURI())
		r.Writer.Header().Set("Refresh", "0; url="+address)
		return kit.Page{Template: "next", Title: "One moment", Data: address}
	}
	d := tourPage{Step: readStep(r.Query("step")), Online: t.IsOnline()}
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
	d.Bo = kit.LeadingTo(r.WithLanguage(t.OpenOther()), d.Bo)
	r.AllowFrames(origins[:]...)
	return kit.Page{Template: "tour", Title: "Tour", Style: "tour", Data: d}
}

// startTour opens a sample at the first step of its tour. A tour that was played needs a new sample.
func startTour(r *kit.Request) (string, error) {
	c, _ := hostOf(r)
	if c.Tour != nil && !c.Tour.WasPlayed(r.Context()) {
		return switchPlug(r)
	}
	if c.StartTour == nil {
		return "", reason.New("window/none")
	}
	address, err := c.StartTour(r.Context(), r.Language.Tag)
	if err != nil {
		return "", err
	}
	return forwardTo(r, kit.LeadingTo(r.WithLanguage(address), samplePath)), nil
}

// switchPlug takes Bo online or offline, and leads to a step.
func switchPlug(r *kit.Request) (string, error) {
	if c, _ := hostOf(r); c.Tour != nil {
		c.Tour.SetOnline(r.Context(), r.Typed("do") == "online")
	}
	return samplePath + "?step=" + strconv.Itoa(readStep(r.Typed("step"))), nil
}

// openOtherWindow leads to the other member's Home. It has no plug, so Bo goes online first.
func openOtherWindow(r *kit.Request) (string, error) {
	c, _ := hostOf(r)
	if c.Tour == nil {
		return "/", nil
	}
	c.Tour.SetOnline(r.Context(), true)
	return forwardTo(r, r.WithLanguage(c.Tour.OpenOther())), nil
}

// createOwnCoop leads from a sample to the form that creates a real co-op.
func createOwnCoop(r *kit.Request) (string, error) {
	const formPath = "/found"
	c, _ := hostOf(r)
	if c.Tour == nil {
		return formPath, nil
	}
	address, err := c.Tour.OpenEmpty(r.Context())
	if err != nil {
		return "", err
	}
	return forwardTo(r, kit.LeadingTo(r.WithLanguage(address), formPath)), nil
}
