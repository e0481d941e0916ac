package computer_test

import (
	"bytes"
	"context"
	"image/jpeg"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/ui/api"
	"coop/ui/web"
	"coop/ui/web/internal/webtest"
)

// TestOtherAccountsOpenAndStartupIsSaved checks opening other accounts and saving the startup settings.
func TestOtherAccountsOpenAndStartupIsSaved(t *testing.T) {
	ana, on := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana")), &webtest.Computer{Startup: web.Habits{May: true}}
	ana.Server.On(on)
	webtest.WantText(t, ana.Get("/homes"), "Ana", "Willow Street · current account", "Bo", "Brass Band", "newer version of Coop",
		"Choir Passphrase", "Eli upgrades first", "Explore a sample co-op")
	resp, err := ana.Client.PostForm(ana.BaseURL+"/homes", map[string][]string{"do": {"open"}, "home": {"/b"}})
	if err != nil || resp.Header.Get("Refresh") != "0; url=http://127.0.0.1:1/open?key=1" {
		t.Errorf("Bo's window does not open: %v %v", resp, err)
	}
	ana.Read(resp, err, http.StatusOK)
	ana.Post("/homes", "do", "open", "home", "")
	if len(on.Opened) != 2 || on.Opened[0] != "/b" || on.Opened[1] != "" {
		t.Errorf("%q were opened", on.Opened)
	}
	webtest.WantText(t, ana.PostExpecting("/homes", http.StatusInternalServerError, "do", "open", "home", "/old"), "too new")
	webtest.WantText(t, ana.Post("/computer", "do", "habits", "menu", "1"), "Your settings have been saved")
	if !on.Startup.Menu || on.Startup.Login {
		t.Errorf("the startup settings are %+v", on.Startup)
	}
}

// TestRemovingACoopWarnsAndNeedsItsName checks that removing a co-op warns of what is lost, and needs the co-op's name and a confirmation.
func TestRemovingACoopWarnsAndNeedsItsName(t *testing.T) {
	street, _, others := nodetest.Willow(t, true, "Bo")
	b, removed := webtest.OpenAsMember(t, others[0]), false
	b.Server.Attach(others[0].Node, api.Process{Remove: func() { removed = true }})
	street.Part(others[0])
	b.Post("/offers/new", "kind", "offer", "title", "Bread")
	webtest.WantText(t, b.Get("/remove"), "Remove Willow Street from this computer", "1 change is saved only on this computer",
		"Your recovery phrase will be deleted too", "Your listings1", "You have no other device")
	webtest.WantText(t, b.PostExpecting("/remove", http.StatusBadRequest, "coop", "Willow"), "type its name")
	webtest.WantText(t, b.PostExpecting("/remove", http.StatusConflict, "coop", "Willow Street"), "you would lose 1 change")
	if removed {
		t.Fatal("it was removed without confirmation")
	}
	webtest.WantText(t, b.Post("/remove", "coop", "Willow Street", "sure", "1"), "Removed from this computer")
	if !removed {
		t.Error("it was not removed")
	}
}

// TestManifestNamesTheCoopAndNeedsTheCookie checks that the web app manifest names the co-op and needs the session cookie.
func TestManifestNamesTheCoopAndNeedsTheCookie(t *testing.T) {
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	if page := ana.Get("/"); !strings.Contains(page, `<link rel="manifest" href="/manifest.webmanifest" crossorigin="use-credentials">`) {
		t.Error("the page names no manifest")
	}
	if m := ana.Get("/manifest.webmanifest"); !strings.Contains(m, `"name":"Willow Street"`) {
		t.Errorf("the manifest says %s", m)
	}
	resp, err := http.Get(ana.BaseURL + "/manifest.webmanifest")
	ana.Read(resp, err, http.StatusUnauthorized)
}

// TestShortcutsWorkOutsideTextFields checks that keyboard shortcuts work, except in a text field or when they are turned off.
func TestShortcutsWorkOutsideTextFields(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	ana.Post("/offers/new", "kind", "offer", "title", "Bread")
	at := func(path string) chromedp.Action[chromedp.Void] {
		return chromedp.WaitReady(`//meta[@name="path"][@content="` + path + `"]`)
	}
	webtest.Run(t, ctx, webtest.Navigate(ana.BaseURL+ana.Server.Ticket()), at("/"), chromedp.KeyEvent("g"), chromedp.KeyEvent("o"), at("/offers"),
		webtest.AwaitLoaded(), // the script of the shortcuts runs after the page is parsed
		chromedp.KeyEvent("j"), chromedp.KeyEvent("\r"), chromedp.WaitVisible(chromedp.CSS("#text")),
		chromedp.SendKeys(chromedp.CSS("#text"), "go?/n"), chromedp.WaitVisible(`//h1[contains(., "Bread")]`))
	typed, err := chromedp.Run(ctx, chromedp.Evaluate[string](`document.querySelector('#text').value`))
	if err != nil || typed != "go?/n" {
		t.Errorf("typed was %q, %v", typed, err)
	}
	webtest.Run(t, ctx, chromedp.Evaluate[chromedp.Void](`document.activeElement.blur()`), chromedp.KeyEvent("?"),
		webtest.AwaitPage("settings"), webtest.Activate(`button[value="keys"]`), webtest.AwaitText("Turn on shortcuts"))
	if strings.Contains(ana.Get("/"), "keys.js") != true {
		t.Error("another browser has lost them too")
	}
	there, err := chromedp.Run(ctx, chromedp.Evaluate[bool](`!!document.querySelector('script[src$="keys.js"]')`))
	if err != nil || there {
		t.Errorf("the keys are still there: %v", err)
	}
}

// camera starts a browser whose fake camera plays frames, a sequence of JPEG images.
func camera(t *testing.T, frames []byte) context.Context {
	film := filepath.Join(t.TempDir(), "film.mjpeg")
	if err := os.WriteFile(film, frames, 0o600); err != nil {
		t.Fatal(err)
	}
	return webtest.Chromium(t, chromedp.Flag("use-fake-device-for-media-stream", true), chromedp.Flag("use-fake-ui-for-media-stream", true),
		chromedp.Flag("use-file-for-fake-video-capture", film))
}

// TestCameraReadsAnInvitation checks that the camera reads an invitation's QR code.
func TestCameraReadsAnInvitation(t *testing.T) {
	tier.Long(t)
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	_, drawn := createInvitationOnPage(t, ana)
	var frame bytes.Buffer
	if err := jpeg.Encode(&frame, webtest.Snapshot{Side: 8, Turned: 0.1, Noise: 5, Dark: 30, Light: 220}.Render(drawn, 800, 800), nil); err != nil {
		t.Fatal(err)
	}
	ctx := camera(t, frame.Bytes())
	bo := webtest.OpenAsNewcomer(t)
	webtest.Run(t, ctx, webtest.Navigate(bo.BaseURL+bo.Server.Ticket()), webtest.Navigate(bo.BaseURL+"/join"), chromedp.Click(chromedp.CSS("#camera")),
		chromedp.WaitVisible(`//h1[contains(., "Join Willow Street")]`))
}

// fakeTour is a sample whose two windows are one server.
type fakeTour struct {
	webtest.Computer
	user   *webtest.User
	online bool
}

func (*fakeTour) RemoveSample(context.Context) (string, error) { return "", nil }
func (*fakeTour) OpenEmpty(context.Context) (string, error)    { return "", nil }
func (*fakeTour) Tour() (draft, poll, request string)          { return "a", "b", "c" }
func (s *fakeTour) Origins() [2]string                         { return [2]string{s.user.BaseURL, s.user.BaseURL} }
func (s *fakeTour) OpenOther() string                          { return s.user.BaseURL + s.user.Server.Ticket() }
func (*fakeTour) WasPlayed(context.Context) bool               { return false }
func (s *fakeTour) IsOnline() bool                             { return s.online }
func (s *fakeTour) SetOnline(_ context.Context, online bool)   { s.online = online }

// accountPages visits the pages for accounts, security and removal.
func accountPages(t *testing.T, ctx context.Context) {
	bo := webtest.OpenAsNewcomer(t)
	bo.Server.On(&webtest.Computer{})
	webtest.Run(t, ctx, webtest.Navigate(bo.BaseURL+bo.Server.Ticket()))
	webtest.CheckPages(t, ctx, bo, map[string]string{"welcome-another": "/welcome", "homes": "/homes", "sample": "/sample",
		"homes-refused": "/homes with do=open&home=/old"})
	alex := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	alex.Server.On(&fakeTour{user: alex})
	webtest.Run(t, ctx, webtest.Navigate(alex.BaseURL+alex.Server.Ticket()))
	webtest.CheckPages(t, ctx, alex, map[string]string{"tour-apart": "/sample", "tour-end": "/sample with do=online&step=3"})
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	ana.Server.On(&webtest.Computer{Startup: web.Habits{Menu: true, May: true}})
	webtest.Run(t, ctx, webtest.Navigate(ana.BaseURL+ana.Server.Ticket()))
	webtest.CheckPages(t, ctx, ana, map[string]string{"begun": "", "remove": "/remove", "this-computer": "/computer",
		"leave-refused": "/computer with do=leave&coop=x", "remove-refused": "/remove with coop=x",
		"guard": "/computer/guard", "lost-no-device": "/computer/lost", "spare": "/words/spare"})
	const passphrase = "plum ladder frost violin"
	ana.Post("/computer/guard", "guard", "passphrase", "new", passphrase, "again", passphrase)
	ana.Post("/computer/guard", "do", "lock")
	webtest.CheckPages(t, ctx, ana, map[string]string{"unlock": "/words"})
	ana.Post("/words", "do", "stay", "unlock", passphrase)
	ana.Server.Attach(ana.Node, api.Process{Down: func() {}, Remove: func() {}})
	webtest.CheckPages(t, ctx, ana, map[string]string{"stopped": "/computer with do=stop", "removed": "/remove with coop=Willow+Street&sure=1"})
}
