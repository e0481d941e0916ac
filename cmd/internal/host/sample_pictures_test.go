package host

import (
	"testing"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/tier"
)

// guidePictures has the paths of the pages that the guides show with a sample's data, by the kind of sample and the
// name of the picture. "make screenshots" takes them last, so they replace those of the same names from TestPages.
var guidePictures = map[string]map[string]string{
	"food": {
		"people-light-1280-top":        "/people",
		"report-annual-light-1280-top": "/books/report",
	},
	"time-bank": {
		"home-light-1280":               "/",
		"money-light-1280-top":          "/money",
		"offers-light-1280":             "/offers",
		"report-trading-light-1280-top": "/books/trading",
	},
}

// TestSamplesArePictured writes the pictures of the docs that come from the samples.
func TestSamplesArePictured(t *testing.T) {
	tier.Repetition(t)
	if *shotsFolder == "" {
		t.Skip("only with -shots")
	}
	b := newTab(t)
	b.openWelcome(1280, 620)
	b.writeTogether()
	b.awaitText(alexFrame, "Bo O'Brien", "Up to date")
	b.awaitText(boFrame, "Alex Okafor", "Up to date")
	b.do(chromedp.MouseClickXY(8, 300)) // takes the focus and the pointer off the button
	b.savePicture("tour-light-1280")

	b.do(chromedp.EmulateViewport(1280, 900))
	for kind, pictures := range guidePictures {
		s, err := thisComputer{group: newGroup(t)}.openSample(t.Context(), kind, "en")
		must(t, err)
		b.do(chromedp.Navigate(s.windows[0].address("")))
		if kind == defaultSample {
			pictures["decision-light-1280-top"] = "/decisions/" + s.coop.story.Tour.Poll
		}
		for name, path := range pictures {
			b.do(chromedp.Navigate(s.origins[0] + path))
			b.await(topFrame, `location.pathname == '`+path+`' && !document.querySelector('meta[name=page][content=refused]')`)
			b.await(topFrame, `document.querySelector('.sample-bar').hidden = true`)
			b.savePicture(name)
		}
	}
}
