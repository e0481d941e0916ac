package decide_test

import (
	"net/http"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/ui/web/internal/webtest"
)

func TestEditorIsLoadedOnlyForWriting(t *testing.T) {
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	draft := ana.Does(decide.DraftProposal{Title: "Rules", Text: "Sweep the shed."}).String()
	vote := ana.Does(decide.OpenProposal{Draft: draft}).String()
	for path, want := range map[string]bool{
		"/drafts/" + draft + "?edit": true, "/drafts/" + draft: false, "/drafts/" + draft + "?edit=plain": false,
		"/drafts/new": false, "/decisions/" + vote + "?edit": false,
	} {
		if got := strings.Contains(ana.Get(path), "editor/editor.js"); got != want {
			t.Errorf("%s loads the editor: %t, want %t", path, got, want)
		}
	}
	page := ana.Get("/drafts/" + draft)
	webtest.WantText(t, page, "Edit", "including guests, keeps every word")
	if n := strings.Count(webtest.MainText(page), "Sweep the shed."); n != 1 {
		t.Errorf("the page shows the text %d times", n)
	}
}

func TestEditorRequestsRefuseBadInput(t *testing.T) {
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	listing := ana.Does(market.AddListing{ListingFields: webtest.ListingCalled("Jam")}).String()
	for _, c := range []struct{ action, body string }{
		{"open", `{"doc": `},
		{"open", `{"doc": "` + listing + `", "client": "12345678"}`},
		{"push", `{"writer": "nobody", "push": {"seq": 1, "splices": [{"text": "x"}]}}`},
		{"flush", `{}`},
		{"dance", `{}`},
	} {
		resp, err := ana.Client.Post(ana.BaseURL+"/writing/"+c.action, "application/json", strings.NewReader(c.body))
		if answer := ana.Read(resp, err, http.StatusOK); !strings.HasPrefix(answer, `{"refusal":`) {
			t.Errorf("%s %s answers %s", c.action, c.body, answer)
		}
	}
}
