package decide_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// numberOfWording returns the value with which a version's page offers a wording.
func numberOfWording(t *testing.T, page, wording string) string {
	t.Helper()
	m := regexp.MustCompile(`name="keep-1" value="(\d)"[^>]*>\s*<b class="words"><bdi>` + wording).FindStringSubmatch(page)
	if m == nil {
		t.Fatalf("the page does not offer %q:\n%s", wording, webtest.MainText(page))
	}
	return m[1]
}

func TestRestoringAConflictNeedsAChoice(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	draft := ana.Does(decide.DraftProposal{Title: "Rules", Text: depositOf("500", "monthly")}).String()
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	ana.Does(decide.EditText{Draft: draft, Text: depositOf("600", "monthly")})
	bo.Does(decide.EditText{Draft: draft, Text: depositOf("750", "monthly")})
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	shown := readersText(ana, draft)
	weekly := strings.Replace(shown, "monthly", "weekly", 1)
	good := ana.Does(decide.EditText{Draft: draft, Text: weekly}).String()

	// While the conflict is open, restoring leaves it alone. Moving its line would make it ordinary text.
	ana.Does(decide.EditText{Draft: draft, Text: shown})
	ana.Does(decide.EditText{Draft: draft, Restore: good})
	ana.Refuses(decide.OpenProposal{Draft: draft}, "draft/apart")
	first, rest, _ := strings.Cut(weekly, "\n")
	ana.Refuses(decide.EditText{Draft: draft, Text: rest + "\n" + first}, "writing/conflict-copied")

	for _, text := range []string{depositOf("600", "weekly"), "k"} {
		ana.Does(decide.EditText{Draft: draft, Text: text})
		ana.Refuses(decide.EditText{Draft: draft, Restore: good}, "version/conflict")
	}
	for _, keep := range [][]int{{0}, {3}, {1, 1}} {
		ana.Refuses(decide.EditText{Draft: draft, Restore: good, Keep: keep}, "version/wordings")
	}

	a := webtest.OpenAsMember(t, ana)
	at := "/drafts/" + draft + "/history/" + good
	page := a.Get(at)
	webtest.WantText(t, page, "Which wording should it keep?", "600 Ana", "750 Bo")
	base := webtest.HiddenValue(page, "base")
	webtest.WantText(t, a.PostExpecting(at, http.StatusConflict, "base", base), "that version has conflicting edits")
	page = a.Post(at, "base", base, "keep-1", numberOfWording(t, page, "750"))
	if got := readersText(ana, draft); got != depositOf("750", "weekly") || webtest.PagePath(page) != "/drafts/"+draft {
		t.Errorf("it ends on %s with %q", webtest.PagePath(page), got)
	}
}

func TestRestoringAListingsConflictNeedsAChoice(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	phone := nodetest.Join(t, street, ana.DeviceCode(0), "phone")
	street.Meet(ana, phone)
	phone.Await("it is let in", nodetest.Joined)
	id := ana.Does(market.AddListing{ListingFields: webtest.ListingCalled("Jam")}).String()
	describe := func(text string) market.EditListing {
		return market.EditListing{ID: id, ListingFields: market.ListingFields{Text: &text}}
	}
	ana.Does(describe("A jar has 200 grams."))
	nodetest.AwaitSame(ana, phone)
	street.Part(phone)
	ana.Does(describe("A jar has 250 grams."))
	phone.Does(describe("A jar has 300 grams."))
	street.Meet(ana, phone)
	nodetest.AwaitSame(ana, phone)
	good := ana.Does(market.EditListing{ID: id, ListingFields: market.ListingFields{Place: new("Depot")}}).String()
	ana.Does(describe("Sold out"))

	ana.Refuses(market.EditListing{ID: id, Restore: good}, "version/conflict")
	a := webtest.OpenAsMember(t, ana)
	at := "/offers/" + id + "/history/" + good
	page := a.Get(at)
	page = a.Post(at, "base", webtest.HiddenValue(page, "base"), "keep-1", numberOfWording(t, page, "300"))
	webtest.WantText(t, page, "A jar has 300 grams.")
}

func TestOfficerWhoSignsAgainSeesWhatChanged(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	bo := others[0]
	id := webtest.BeginMeeting(ana)
	ana.Does(decide.WriteMinutes{Meeting: id, Text: "The roof costs 900 euros. Nothing else."})
	ana.Does(decide.SignMinutes{Meeting: id, Present: []string{"Ana", "Chiara"}})
	nodetest.AwaitSame(ana, bo)
	draft := nodetest.Ask(ana, func(v *view.View) string {
		m, _ := decide.FindMeeting(v.State, id)
		return "/drafts/" + m.Doc.String()
	})
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo)
	webtest.CheckPageTexts(t, b, draft+"?edit", "Ana has signed this text")
	webtest.CheckPageTexts(t, a, "/meetings/"+id, "!Changed since you signed")

	bo.Does(decide.WriteMinutes{Meeting: id, Text: "The roof costs 1900 euros. Nothing else."})
	webtest.CheckPageTexts(t, b, draft+"?edit", "Ana signed an earlier version")
	bo.Does(decide.SignMinutes{Meeting: id, Present: []string{"Ana", "Bo"}})
	nodetest.AwaitSame(ana, bo)
	page := a.Get("/meetings/" + id)
	webtest.WantText(t, page, "Changed since you signed", "Now listed as present: Bo",
		"No longer listed as present: Chiara")
	if !strings.Contains(page, "The roof costs <del>900</del><ins>1900</ins> euros.") {
		t.Errorf("the page does not mark the amount:\n%s", webtest.MainText(page))
	}

	ana.Does(decide.SignMinutes{Meeting: id})
	late := strings.Repeat("I dissent. ", 100) + "That is all."
	ana.Does(decide.EditText{Draft: strings.TrimPrefix(draft, "/drafts/"), Text: late})
	webtest.CheckPageTexts(t, a, draft, "not part of the signed minutes", "That is all")
}
