package decide_test

import (
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

func TestSuggestedTitleFollowsTheAmount(t *testing.T) {
	tier.Long(t)
	_, ana, _ := nodetest.Willow(t, true, "Bo", "Chiara", "Dilnoza")
	a := webtest.OpenAsMember(t, ana)
	const form = "/decisions/new?what=expel"
	_, title, _ := strings.Cut(a.Post(form, "who", ana.Whom("Bo"), "do", "look"), `name="suggested" value="`)
	title, _, _ = strings.Cut(title, `"`)
	for typed, want := range map[string]string{title: "", "My own": "My own"} {
		page := a.Post(form, "who", ana.Whom("Bo"), "title", typed, "suggested", title, "do", "change")
		if title == "" || !strings.Contains(page, `name="title" value="`+want+`"`) {
			t.Errorf("after %q was suggested and %q sent, the form lacks the title %q", title, typed, want)
		}
	}

	cmd := decide.OpenProposal{Meeting: webtest.BeginMeeting(ana), Effects: []string{"budget:Bo,900 euro,Roof"}}
	_ = ana.Node.Read(t.Context(), func(v *view.View) {
		terms, _ := cmd.Terms(service.NewAuthor(v))
		cmd.Title = api.NewPresenter(v, words.Speaker{Language: words.Window}).AutomaticTitle(terms.Effects)
	})
	id := ana.Does(cmd)
	a.Post("/items/"+id.String(), "do", "amend", "title", cmd.Title, "amount", "700")
	p, _ := ana.See().State.Proposals.Proposals.Get(id)
	if want := strings.Replace(cmd.Title, "900", "700", 1); p.Title != want || want == cmd.Title {
		t.Errorf("the amended title is %q, want %q", p.Title, want)
	}
}
