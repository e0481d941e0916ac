package web_test

import (
	"html"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"coop/node/keys"
	"coop/node/nodetest"
	"coop/node/start"
	"coop/node/wish"
)

// carried are the hidden fields of the page that asks for the passphrase.
func carried(page string) (fields []string) {
	_, page, _ = strings.Cut(page, "<main")
	page, _, _ = strings.Cut(page, "</form>")
	for _, m := range regexp.MustCompile(`type="hidden" name="([^"]*)" value="([^"]*)"`).FindAllStringSubmatch(page, -1) {
		fields = append(fields, m[1], html.UnescapeString(m[2]))
	}
	return fields
}

// TestLocked: the window locks by itself, loses nothing that was typed, and never says the passphrase back.
func TestLocked(t *testing.T) {
	const right = "plum ladder frost violin"
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	a := sit(t, ana)
	says(t, a.get("/computer"), "whoever has this disk")
	says(t, a.posted("/computer/guard", http.StatusBadRequest, "guard", "passphrase", "new", right, "again", "x"), "not the same")
	says(t, a.post("/computer/guard", "guard", "passphrase", "new", right, "again", right), "Lock now")
	for range 2 {
		ana.Sleep(keys.LockAfter - time.Minute)
		says(t, a.post("/offers/new", "kind", "offer", "title", "Bread"), "Bread")
	}

	ana.Sleep(keys.LockAfter + time.Minute)
	page := a.posted("/offers/new", http.StatusServiceUnavailable, "kind", "offer", "title", `Eggs & "ham"`)
	ana.Sleep(-keys.LockAfter) // a clock that is set back opens nothing
	for _, at := range []string{"/words", "/words/check", "/treasury?save=1"} {
		says(t, a.get(at), "Say your passphrase")
	}
	page = a.posted("/offers/new", http.StatusBadRequest, append(carried(page), "unlock", right+"s")...)
	if says(t, page, "not the passphrase"); strings.Contains(page, right) {
		t.Error("a page has the passphrase")
	}
	says(t, a.post("/offers/new", append(carried(page), "unlock", right)...), `Eggs & "ham"`)

	a.post("/computer/guard", "do", "lock")
	says(t, a.post("/words", append(carried(a.get("/words")), "unlock", right)...), "They are on paper")
	if !strings.HasPrefix(a.post("/treasury?save=1", "do", "stay"), "coop/1 evidence") {
		t.Error("the file that was asked for does not come")
	}
}

// TestLostComputer goes through the page from the top.
func TestLostComputer(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	phone := nodetest.Join(t, street, ana.DeviceCode(0), "phone")
	street.Meet(ana, phone)
	phone.Await("it is in", nodetest.Joined)
	ana.Code(0)
	a := sit(t, ana)
	page := a.post("/computer/lost", "do", "out", "device", "phone")
	says(t, a.post("/computer/lost", "do", "back", "invite", hidden(page, "invite")), "None of yours is open", "Make spare words")

	words := hidden(a.get("/words/spare"), "shown")
	if page = a.posted("/words/spare", http.StatusBadRequest, "shown", words, "spare", words+" zoo"); hidden(page, "shown") != words {
		t.Error("a mistake changed the words that are on paper by now")
	}
	says(t, a.post("/words/spare", "spare", words), "You have spare words")
	says(t, a.get("/computer/lost"), "Make that code")
}

// TestAfterSpareWords: what somebody writes with new keys is shown as theirs.
func TestAfterSpareWords(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	spare, id := start.NewWords(), others[0].See().Me.ID
	others[0].Does(wish.NameSpare{Spare: spare})
	nodetest.AwaitSame(ana, others[0])
	others[0].Close()
	bo := nodetest.JoinWith(t, street, start.JoinAs{Code: ana.RecoveryCode("Bo"), As: "Bo", Spare: spare})
	street.Meet(ana, bo)
	bo.Await("he is in", nodetest.Joined)
	eggs, _ := bo.Offers("Eggs")
	bo.Does(wish.Comment{About: eggs.String(), Text: "Fresh"})
	draft := bo.Does(wish.DraftProposal{Title: "Rota", Text: "Mondays"})
	b, named := sit(t, bo), regexp.MustCompile(`href="/people/([a-z2-7]{52})`)
	pages := b.get("/offers/"+eggs.String()) + b.get("/drafts/"+draft.String()+"/history") + b.get("/decisions")
	for _, m := range named.FindAllStringSubmatch(pages, -1) {
		if m[1] != id.String() && m[1] != ana.See().Me.ID.String() {
			t.Errorf("a page leads to %s, who is nobody", m[1])
		}
	}
}
