package market_test

import (
	"net/http"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/ui/web/internal/webtest"
)

// TestCommentsAreEditedWithdrawnAndHidden checks editing and withdrawing a comment, hiding it on one computer, and hiding it as a moderator.
func TestCommentsAreEditedWithdrawnAndHidden(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo)
	same := func() { nodetest.AwaitSame(ana, bo) }
	bread := webtest.PagePath(a.Post("/offers/new", "kind", "offer", "title", "Bread"))
	said := ana.Does(market.Comment{About: strings.TrimPrefix(bread, "/offers/"), Text: "It is ray."}).String()
	webtest.WantText(t, a.Post(bread, "do", "reword", "id", said, "new", "It is rye."), "It is rye.", "edited")
	same()
	page := b.Get(bread)
	if webtest.WantText(t, page, "It is rye.", "Hide on this computer"); strings.Contains(webtest.MainText(page), "Hide for everyone") {
		t.Error("who is no moderator can hide it from all")
	}
	b.Post(bread, "do", "hide-here", "id", said)
	if page := b.Get(bread); strings.Contains(webtest.MainText(page), "rye") {
		t.Errorf("what was hidden here is shown here:\n%s", webtest.MainText(page))
	}
	webtest.WantText(t, a.Get(bread), "rye")
	webtest.WantText(t, b.Post(bread, "do", "show-here", "id", said), "It is rye.")
	webtest.WantText(t, b.PostExpecting(bread, http.StatusConflict, "do", "hide", "id", said, "why", "rude"), "There is a problem")

	office := ana.Does(decide.OpenProposal{Title: "Bo moderates", Effects: []string{"office:Bo,moderator"}})
	for _, h := range []*nodetest.House{ana, bo} {
		same()
		h.Does(decide.Vote{Proposal: office.String(), Option: "yes"})
	}
	same()
	webtest.WantText(t, b.PostExpecting(bread, http.StatusBadRequest, "do", "hide", "id", said), "There is a problem")
	b.Post(bread, "do", "hide", "id", said, "why", "rude")
	same()
	if page := a.Get(bread); strings.Contains(webtest.MainText(page), "rye") {
		t.Errorf("what a moderator hid is shown:\n%s", webtest.MainText(page))
	}
	b.Post(bread, "do", "show", "id", said)
	same()
	webtest.WantText(t, a.Post(bread, "do", "unsay", "id", said), "The author withdrew this comment.")
}

// TestErasureSaysWhatRemainsAndQuotesNothing checks that authors can erase after reading what remains, and that a proposal to erase does not quote the
// text.
func TestErasureSaysWhatRemainsAndQuotesNothing(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo)
	bread, _ := bo.Offers("Bread")
	said := "/erase/" + bo.Does(market.Comment{About: bread.String(), Text: "It is rye."}).String()
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	webtest.WantText(t, b.Get(said), "It is rye.", "What is not erased", "Older backups")
	webtest.WantText(t, b.Post(said), "as soon as the erasure is confirmed")
	webtest.WantText(t, b.Get("/offers/"+bread.String()), "Will be erased")
	webtest.WantText(t, a.Get(said), "Propose erasing it")
	webtest.WantText(t, a.PostExpecting(said, http.StatusConflict), "you can only erase what you wrote")

	page := a.Post("/decisions/new?what=erase", "doc", bread.String(), "do", "look")
	if webtest.WantText(t, page, "is erased permanently"); strings.Contains(webtest.MainText(page), "Bread") {
		t.Error("the proposal repeats what it erases")
	}
	street.Meet(ana, bo)
	nodetest.Decide([]string{"erase:" + bread.String()}, ana, bo)
	nodetest.AwaitSame(ana, bo)
	webtest.WantText(t, b.Get(said), "This has been erased here.")
	webtest.WantText(t, b.Get("/records/"+bread.String()), "wrote something that has been erased")
}
