package web_test

import (
	"context"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/crdt/record"
	"coop/internal/tier"
	"coop/node/desk"
	"coop/node/keys"
	"coop/node/nodetest"
	"coop/node/start"
	"coop/node/wish"
	"coop/ui/api"
)

// TestPeopleInBrowser follows members through joining, recovering and leaving.
func TestPeopleInBrowser(t *testing.T) {
	tier.Long(t)
	ctx := chromium(t)
	for _, test := range []struct {
		name string
		run  func(*testing.T, context.Context)
	}{
		{"a join request can be refused", refuseJoinRequest},
		{"recovery offers to remove the lost device", recoveryOffersRemoval},
		{"a former member has a final balance", formerMemberBalance},
		{"the invitation page shows requests and copies its code", invitationPageIsLive},
		{"guests are told what they can spend", guestRights},
	} {
		t.Run(test.name, func(t *testing.T) { test.run(t, ctx) })
	}
}

// pressLabelled activates a button or link by keyboard, because live updates may move it under a pointer.
func pressLabelled(t *testing.T, ctx context.Context, label string) {
	t.Helper()
	control := `//main//*[self::button or self::a][contains(., "` + label + `")]`
	run(t, ctx, chromedp.WaitVisible(control), chromedp.Focus(control), chromedp.KeyEvent("\r"))
}

// awaitMainText waits until the main part of the open page contains each text.
func awaitMainText(t *testing.T, ctx context.Context, texts ...string) {
	t.Helper()
	for _, text := range texts {
		run(t, ctx, chromedp.WaitVisible(`//main[contains(normalize-space(.), "`+text+`")]`))
	}
}

func refuseJoinRequest(t *testing.T, ctx context.Context) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	a := signIn(t, ctx, ana)
	code := value(t, a.post("/invites", "uses", "9"), "code")
	var applicant *nodetest.House
	for _, page := range []string{"/people", "/invites", "/", "/sync/stick"} {
		applicant = nodetest.Join(t, street, code, "Bo")
		street.Meet(ana, applicant)
		ana.Await("the request", func(d *desk.Desk) bool { return len(d.Cards) == 1 })
		run(t, ctx, chromedp.Navigate(a.baseURL+page))
		pressLabelled(t, ctx, "They don’t match: refuse")
		awaitMainText(t, ctx, "You refused the request from Bo.")
		refuseText(t, a.get(page), "Bo wants to join")
		applicant.Await("the refusal", func(d *desk.Desk) bool { return d.ShutOut != nil })
	}
	if n := ana.See().State.People.Members.Len(); n != 1 {
		t.Errorf("the co-op has %d people, want 1", n)
	}
	signIn(t, ctx, applicant)
	awaitMainText(t, ctx, "Your request was refused")
}

// testBeginner sets up a data folder on a test network, as the program does for the welcome pages.
type testBeginner struct {
	*testUser
	street *nodetest.Street
	peer   *nodetest.House // the node that a new one connects to
}

func newBeginner(t *testing.T, street *nodetest.Street, peer *nodetest.House) *testUser {
	p := openAsNewcomer(t)
	p.server.Begin(testBeginner{p, street, peer})
	return p
}

// validate runs setUp on a scratch folder and returns its error, because nodetest would fail the test instead.
func (b testBeginner) validate(setUp func(*keys.Home) (string, error)) error {
	home, err := keys.Open(filepath.Join(b.t.TempDir(), "scratch"))
	if err != nil {
		return err
	}
	defer home.Close()
	_, err = setUp(home)
	return err
}

func (b testBeginner) attach(h *nodetest.House) {
	b.server.Attach(h.Node, api.Process{})
	b.street.Meet(b.peer, h)
}

func (b testBeginner) Found(_ context.Context, in start.FoundAs) error {
	err := b.validate(func(home *keys.Home) (string, error) {
		return start.Found(home, func(*record.Record) error { return nil }, in, time.Now())
	})
	if err == nil {
		b.attach(nodetest.FoundWith(b.t, b.street, in))
	}
	return err
}

func (b testBeginner) Join(_ context.Context, in start.JoinAs) error {
	in.Device = "new computer"
	err := b.validate(func(home *keys.Home) (string, error) { return start.Join(home, in, time.Now()) })
	if err == nil {
		b.attach(nodetest.JoinWith(b.t, b.street, in))
	}
	return err
}

func (b testBeginner) Restore(_ context.Context, backup io.Reader, words string) error {
	file, err := io.ReadAll(backup)
	if err == nil {
		b.attach(nodetest.Restore(b.t, b.street, file, words, "new computer"))
	}
	return err
}

func recoveryOffersRemoval(t *testing.T, ctx context.Context) {
	for _, way := range []string{"invitation", "backup"} {
		street, ana, others := nodetest.Willow(t, true, "Bo")
		lost := others[0]
		phrase, lostKey, backup := lost.Home.Secrets().Words, lost.See().Device, filepath.Join(t.TempDir(), "backup")
		if err := os.WriteFile(backup, lost.Backup(), 0o600); err != nil {
			t.Fatal(err)
		}
		street.Part(lost)
		bo := newBeginner(t, street, ana)
		run(t, ctx, chromedp.Navigate(bo.baseURL+bo.server.Ticket()))
		if way == "backup" {
			pressLabelled(t, ctx, "Restore a backup")
			run(t, ctx, chromedp.SetValue(chromedp.CSS("#words"), phrase),
				chromedp.SetUploadFiles(chromedp.CSS("#backup"), []string{backup}))
			pressLabelled(t, ctx, "Restore backup")
		} else {
			run(t, ctx, chromedp.SetValue(chromedp.CSS("#code"), ana.RecoveryCode("Bo")))
			pressLabelled(t, ctx, "Continue")
			run(t, ctx, chromedp.SetValue(chromedp.CSS("#words"), phrase), chromedp.SetValue(chromedp.CSS("#as"), "desk"))
			pressLabelled(t, ctx, "Restore access")
		}
		awaitMainText(t, ctx, "can still act in your name")
		if at := evaluate[string](t, ctx, `location.pathname`); at != "/" {
			t.Errorf("recovery by %s ends on %s, want Home", way, at)
		}
		if !ana.See().State.People.Stands(lostKey) {
			t.Errorf("recovery by %s removed the old device without asking", way)
		}
	}
}

// leftOwing returns a co-op's founder, and the house and ID of a member who left owing 3 h 30 min.
func leftOwing(t *testing.T) (ana, former *nodetest.House, formerID string) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	former = others[0]
	who := former.See().Me.ID
	payment := former.Does(wish.Pay{Who: "Ana", Amount: "3.5", Unit: "hour", Note: "Fence"})
	nodetest.AwaitSame(ana, former)
	ana.Does(wish.Accept{Payment: payment.String()})
	nodetest.AwaitSame(ana, former)
	former.Does(wish.Leave{Coop: "Willow Street"})
	awaitGone(ana, who)
	return ana, former, who.String()
}

func formerMemberBalance(t *testing.T, ctx context.Context) {
	ana, former, formerID := leftOwing(t)
	run(t, ctx, chromedp.Navigate(signIn(t, ctx, ana).baseURL+"/people/"+formerID))
	awaitMainText(t, ctx, "Final balance", "−3 h 30 min", "Bo still owes this amount.")
	if evaluate[bool](t, ctx, `[...document.querySelectorAll('main .box, main ul')].some(e => !e.innerText.trim())`) {
		t.Error("the page has an empty box or list")
	}
	pressLabelled(t, ctx, "View final statement")
	awaitMainText(t, ctx, "Fence")

	signIn(t, ctx, former)
	awaitMainText(t, ctx, "You have left Willow Street", "You owe the co-op 3 h 30 min.")
	pressLabelled(t, ctx, "statement")
	awaitMainText(t, ctx, "Fence")
}

func invitationPageIsLive(t *testing.T, ctx context.Context) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	run(t, ctx, chromedp.Navigate(signIn(t, ctx, ana).baseURL+"/invites"), chromedp.SetValue(chromedp.CSS("#uses"), "2"))
	pressLabelled(t, ctx, "Create invitation")
	awaitMainText(t, ctx, "Invitation for 2 people")
	const shownCode = `document.querySelector('#invitation [name=code]').value`
	code := evaluate[string](t, ctx, shownCode)

	// A headless browser may not read its clipboard back, so the test records what is written.
	evaluate[bool](t, ctx, `navigator.clipboard.writeText = async text => { window.clipboard = text }; true`)
	pressLabelled(t, ctx, "Copy code")
	awaitMainText(t, ctx, "Code copied.")
	if got := evaluate[string](t, ctx, `window.clipboard`); got != code {
		t.Errorf("copied %q, want %q", got, code)
	}
	if evaluate[bool](t, ctx, `document.querySelector('[data-share]').checkVisibility() != !!navigator.share`) {
		t.Error("the Share button must be visible exactly if the browser can share")
	}

	bo := nodetest.Join(t, street, code, "Bo")
	street.Meet(ana, bo)
	pressLabelled(t, ctx, "They match: approve")
	awaitMainText(t, ctx, "Bo has joined as a guest", "Invitation for 1 person", "Uses left: 1 of 2")
	bo.Await("admission", nodetest.Joined)
	if got := evaluate[string](t, ctx, shownCode); got != code {
		t.Errorf("after the approval the page shows the code %q, want %q", got, code)
	}
}

func guestRights(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	bo := others[0]
	b := signIn(t, ctx, bo)
	visit := func(page string, texts ...string) {
		t.Helper()
		run(t, ctx, chromedp.Navigate(b.baseURL+page))
		awaitMainText(t, ctx, texts...)
	}
	const spend = "They can spend only what they have received"
	visit("/people/"+id(bo), spend, "No credit")
	for _, page := range []string{"/people", "/invites"} {
		visit(page, spend, "start with a credit limit of 50 h")
	}
	wantText(t, openAsNewcomer(t).post("/join", "do", "look", "code", ana.Code(0)), spend)

	nodetest.Decide([]string{"credit-limit:Bo,5 hour", "bylaw:credit-limit/hour=0", "bylaw:credit-limit/euro=0"}, ana)
	nodetest.AwaitSame(ana, bo)
	visit("/people/"+id(bo), "Credit limit: 5 h")
	visit("/people", "they start without credit too")
}

// TestNameSuggestion: founding and joining refuse a name with a comma, and suggest one that is valid.
func TestNameSuggestion(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	jo := newBeginner(t, street, ana)
	for _, page := range []string{
		jo.postExpecting("/found", http.StatusBadRequest, "name", "Choir", "unit", "hour", "as", "Smith, Jo"),
		jo.postExpecting("/join", http.StatusBadRequest, "code", ana.Code(0), "as", "Smith, Jo"),
	} {
		wantText(t, page, "cannot contain a comma", "Jo Smith")
		if !strings.Contains(page, `<a id="wrong-0" href="#as">`) {
			t.Errorf("on %s the message does not lead to the name field", pagePath(page))
		}
	}
}

// TestJoinWithPastedMessage: the code is found inside a quoted, wrapped message, in both steps of the form.
func TestJoinWithPastedMessage(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	code := ana.Code(0)
	message := "Hi Jo, here it is:\n> \"" + code[:70] + "\n> " + code[70:] + "\".\nSee you on Friday"
	jo := newBeginner(t, street, ana)
	if got := value(t, jo.post("/join", "do", "look", "code", message), "code"); got != code {
		t.Errorf("the form carries %q, want %q", got, code)
	}
	jo.post("/join", "code", message, "as", "Jo")
	ana.Await("Jo's admission", func(d *desk.Desk) bool { return d.State.People.Members.Len() == 2 })
}
