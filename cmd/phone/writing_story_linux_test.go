package main_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/browse"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// TestPhoneWritesWithALaptop checks the editor behind the service worker: typing is signed without a Save button,
// another person's edit arrives, and unsigned typing survives the end of the app.
func TestPhoneWritesWithALaptop(t *testing.T) {
	tier.Long(t)
	tier.Stories(t)
	ana := newShop(t)
	bo := newPhone(t, newAppHost(t))
	bo.join(ana, "Bo")
	bo.dismissNotices()
	draft := ana.do(decide.DraftProposal{Title: "House rules", Text: "Close the door.\n\nLights off"}).ID.String()
	bo.awaitSame(ana)
	awaitOnLaptop := func(text string) {
		t.Helper()
		bo.eventually("the text on the laptop", func() bool {
			return ask(t, ana.Client(), decideapi.DraftRoute, api.IDRequest{ID: draft}).Text == text
		})
	}
	typeAfter := func(passage string, keys ...chromedp.Action[chromedp.Void]) {
		t.Helper()
		bo.awaitTrue("the editor", browse.EditorSaved+" && "+browse.SelectInEditor(passage, ""))
		check(t, browse.Do(bo.ctx, keys...))
	}

	bo.visit("/drafts/" + draft)
	bo.press("Edit")
	typeAfter("Lights off", chromedp.KeyEvent(" at "), browse.Compose("ten", "t", "te"), browse.Compose("🌙"))
	awaitOnLaptop("Close the door.\n\nLights off at ten🌙")
	bo.await("Saved · reached")

	merged := "Close the gate.\n\nLights off at ten🌙"
	ana.do(decide.EditText{Draft: draft, Text: merged})
	bo.awaitTrue("the laptop's edit", fmt.Sprintf("%s === %q", browse.EditorText, merged))
	bo.screenshot("writing")

	// Reloading the shell ends the node along with the page.
	typeAfter("the gate", chromedp.KeyEvent(" softly"))
	bo.awaitTrue("the kept typing", `Object.keys(localStorage).some(key => key.startsWith('typing'))`)
	bo.open(evaluate[string](bo.tab, `location.origin`))
	bo.awaitState("running")
	awaitOnLaptop("Close the gate softly.\n\nLights off at ten🌙")
	bo.awaitTrue("the saved text", browse.EditorSaved)
	bo.press("Done")
	bo.await("Close the gate softly.")
}
