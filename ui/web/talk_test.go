package web_test

import (
	"net/http"
	"strings"
	"testing"

	"coop/node/nodetest"
	"coop/node/wish"
)

// TestTalk checks editing and withdrawing a comment, hiding it on one computer, and hiding it as a moderator.
func TestTalk(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	a, b := sit(t, ana), sit(t, bo)
	same := func() { nodetest.AwaitSame(ana, bo) }
	bread := path(a.post("/offers/new", "kind", "offer", "title", "Bread"))
	said := ana.Does(wish.Comment{About: strings.TrimPrefix(bread, "/offers/"), Text: "It is ray."}).String()
	says(t, a.post(bread, "do", "reword", "id", said, "new", "It is rye."), "It is rye.", "edited")
	same()
	page := b.get(bread)
	if says(t, page, "It is rye.", "Hide on this computer"); strings.Contains(seen(page), "Hide for everyone") {
		t.Error("who is no moderator can hide it from all")
	}
	b.post(bread, "do", "hide-here", "id", said)
	if page := b.get(bread); strings.Contains(seen(page), "rye") {
		t.Errorf("what was hidden here is shown here:\n%s", seen(page))
	}
	says(t, a.get(bread), "rye")
	says(t, b.post(bread, "do", "show-here", "id", said), "It is rye.")
	says(t, b.posted(bread, http.StatusConflict, "do", "hide", "id", said, "why", "rude"), "There is a problem")

	office := ana.Does(wish.OpenProposal{Title: "Bo moderates", Effects: []string{"office:Bo,moderator"}})
	for _, h := range []*nodetest.House{ana, bo} {
		same()
		h.Does(wish.Vote{Proposal: office.String(), Option: "yes"})
	}
	same()
	says(t, b.posted(bread, http.StatusBadRequest, "do", "hide", "id", said), "There is a problem")
	b.post(bread, "do", "hide", "id", said, "why", "rude")
	same()
	if page := a.get(bread); strings.Contains(seen(page), "rye") {
		t.Errorf("what a moderator hid is shown:\n%s", seen(page))
	}
	b.post(bread, "do", "show", "id", said)
	same()
	says(t, a.post(bread, "do", "unsay", "id", said), "The author withdrew this comment.")
}

// TestErase checks that authors can erase after reading what remains, and that a proposal to erase does not quote the
// text.
func TestErase(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	a, b := sit(t, ana), sit(t, bo)
	bread, _ := bo.Offers("Bread")
	said := "/erase/" + bo.Does(wish.Comment{About: bread.String(), Text: "It is rye."}).String()
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	says(t, b.get(said), "It is rye.", "What is not erased", "Older backups")
	says(t, b.post(said), "as soon as the erasure is confirmed")
	says(t, b.get("/offers/"+bread.String()), "Will be erased")
	says(t, a.get(said), "Propose erasing it")
	says(t, a.posted(said, http.StatusConflict), "you can only erase what you wrote")

	page := a.post("/decisions/new?what=erase", "doc", bread.String(), "do", "look")
	if says(t, page, "is erased permanently"); strings.Contains(seen(page), "Bread") {
		t.Error("the proposal repeats what it erases")
	}
	street.Meet(ana, bo)
	nodetest.Decide([]string{"erase:" + bread.String()}, ana, bo)
	nodetest.AwaitSame(ana, bo)
	says(t, b.get(said), "This has been erased here.")
	says(t, b.get("/records/"+bread.String()), "wrote something that has been erased")
}
