package computer_test

import (
	"bytes"
	"cmp"
	"context"
	"image"
	"image/draw"
	"image/png"
	"log/slog"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/service/peers"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/web"
	"coop/ui/web/internal/shared"
	"coop/ui/web/internal/webtest"
)

const appAddress = "https://app.example.org/"

// joinRecorder is a [web.Beginner] that notes the request to join.
type joinRecorder struct {
	web.Beginner
	asked chan start.JoinAs
}

func (r joinRecorder) Join(_ context.Context, as start.JoinAs) error {
	r.asked <- as
	return nil
}

// onPhone is like sit for the pages of a phone. If h is nil, the phone has no co-op yet.
func onPhone(t testing.TB, h *nodetest.House) *webtest.User {
	t.Helper()
	p := &webtest.User{House: h, TB: t, Server: web.New([32]byte{1}, slog.New(slog.DiscardHandler))}
	p.Server.Phone = true
	p.Server.Begin(nil)
	if h != nil {
		p.Server.Attach(h.Node, api.Process{})
	}
	jar, _ := cookiejar.New(nil)
	p.BaseURL, p.Client = webtest.Serve(t, p.Server.Handler()).URL, &http.Client{Jar: jar}
	p.Get(p.Server.Ticket())
	return p
}

// shopWithPhone returns a co-op that hosts the app, with Ana on a computer and Bo on a phone.
func shopWithPhone(t *testing.T) (street *nodetest.Street, ana, bo *nodetest.House) {
	street, ana, _ = nodetest.Willow(t, true)
	bo = nodetest.JoinByPhone(t, street, ana.Code(0), "Bo")
	street.Meet(ana, bo)
	bo.Await("joined", nodetest.Joined)
	nodetest.Decide([]string{"bylaw:app-address=" + appAddress, "members:Bo"}, ana)
	nodetest.AwaitSame(ana, bo)
	return street, ana, bo
}

// qrCodeOf returns the first QR code of a page as a PNG.
func qrCodeOf(t *testing.T, page string) []byte {
	t.Helper()
	const scale, margin = 4, 4
	svg := regexp.MustCompile(`viewBox="0 0 (\d+) \d+" role="img".*?d="([^"]+)"`).FindStringSubmatch(page)
	if svg == nil {
		t.Fatalf("there is no QR code:\n%s", webtest.MainText(page))
	}
	pixels := func(modules string) int { n, _ := strconv.Atoi(modules); return n * scale }
	side := pixels(svg[1]) + 2*margin*scale
	picture := image.NewGray(image.Rect(0, 0, side, side))
	draw.Draw(picture, picture.Rect, image.White, image.Point{}, draw.Src)
	for _, run := range regexp.MustCompile(`M(\d+) (\d+)h(\d+)`).FindAllStringSubmatch(svg[2], -1) {
		at := image.Pt(pixels(run[1])+margin*scale, pixels(run[2])+margin*scale)
		draw.Draw(picture, image.Rect(0, 0, pixels(run[3]), scale).Add(at), image.Black, image.Point{}, draw.Src)
	}
	var file bytes.Buffer
	if err := png.Encode(&file, picture); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func TestPosterLeadsToTheApp(t *testing.T) {
	tier.Long(t)
	_, ana, bo := shopWithPhone(t)
	a := webtest.OpenAsMember(t, ana)
	code := webtest.FieldValue(t, a.Post("/invites", "uses", "3"), "code")
	poster := a.Post("/invites", "do", "poster", "code", code)
	webtest.WantText(t, poster, "It opens the Coop app at "+appAddress)
	picture, link := qrCodeOf(t, poster), appAddress+"#"+strings.ToUpper(code)
	if got, err := shared.DecodeQRCode(picture); got != link {
		t.Errorf("the poster holds %q, %v; want %q", got, err, link)
	}

	// A computer accepts the picture and the link.
	computer := webtest.OpenAsNewcomer(t)
	webtest.WantText(t, computer.UploadCode("/join", picture, http.StatusOK), "Join Willow Street")
	webtest.WantText(t, computer.Post("/join", "do", "look", "code", link), "Join Willow Street")

	// A new phone opens the link, or scans it again.
	phone, joins := onPhone(t, nil), joinRecorder{asked: make(chan start.JoinAs, 1)}
	phone.Server.Begin(joins)
	webtest.WantText(t, phone.Get(phone.Server.Entry("#"+strings.ToUpper(code))), "Join Willow Street")
	webtest.WantText(t, phone.Post("/join", "do", "scan", "scanned", link), "Join Willow Street")
	phone.Post("/join", "code", link, "as", "Chi")
	if got, want := <-joins.asked, (start.JoinAs{Code: code, As: "Chi", Device: "phone", PhraseOnLoan: true}); got != want {
		t.Errorf("it asks to join as %+v, want %+v", got, want)
	}

	device := a.Post("/invites", "device", "1")
	webtest.WantText(t, device, "Add a device", appAddress+"#"+webtest.FieldValue(t, device, "code"))
	webtest.WantText(t, phone.UploadCode("/join", qrCodeOf(t, device), http.StatusOK), "Add a device to Willow Street")

	// A member's phone takes the poster as directions.
	b := onPhone(t, bo)
	webtest.WantText(t, b.Get(b.Server.Entry(link)), "only to find your co-op’s computer")
	webtest.WantText(t, b.UploadCode("/sync/connect", picture, http.StatusOK), "only to find your co-op’s computer")
}

func TestPosterSuitsTheCoop(t *testing.T) {
	_, ana, bo := shopWithPhone(t)
	a := webtest.OpenAsMember(t, ana)
	const onlyOne, wiFi = "stops working once one person has joined", "our Wi-Fi"
	single := a.Post("/invites", "do", "poster", "code", webtest.FieldValue(t, a.Post("/invites"), "code"))
	webtest.WantText(t, single, onlyOne, wiFi, "scan this code again")

	nodetest.Decide([]string{"bylaw:host-name=localhost:8443"}, ana, bo)
	larger := a.Post("/invites", "once", webtest.FieldValue(t, single, "once"), "show", webtest.FieldValue(t, single, "show"), "uses", "50")
	webtest.WantText(t, larger, "Valid for 50 people")
	if strings.Contains(larger, onlyOne) || strings.Contains(larger, wiFi) {
		t.Errorf("the poster of a co-op with an always-on node says:\n%s", webtest.MainText(larger))
	}
}

func TestPhoneSaysWhatIsUnsent(t *testing.T) {
	tier.Long(t)
	street, ana, bo := shopWithPhone(t)
	poster := ana.Code(0)
	poll := ana.Does(decide.OpenProposal{Title: "A bell"})
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	bo.Await("being alone", func(v *view.View) bool { return len(v.Peers) == 0 })
	b := onPhone(t, bo)
	const notice = "1 change has not been delivered yet"
	for _, page := range []string{
		b.Post("/decisions/"+poll.String(), "do", "vote", "option", "yes"), b.Get("/"), b.Get("/money/pay"),
		b.Get("/sync/header"),
	} {
		if !strings.Contains(page, notice) {
			t.Errorf("%s lacks the notice", webtest.PagePath(page))
		}
	}
	webtest.WantText(t, b.Get("/sync/connect"), "Not delivered yet", "A bell", "saved only on this phone")

	other := nodetest.Found(t, nodetest.NewStreet(), "Zed")
	webtest.WantText(t, b.PostExpecting("/sync/connect", http.StatusConflict, "code", other.Code(0)), "belongs to another co-op")
	webtest.WantText(t, b.Post("/sync/connect", "code", poster), "Connected to your co-op")
	bo.Await("the vote being sent", func(*view.View) bool { return len(nodetest.Ask(bo, peers.Unshared)) == 0 })
	if header := b.Get("/sync/header"); strings.Contains(header, `class="unsent`) {
		t.Errorf("the notice stays after the vote was sent:\n%s", header)
	}
}

// TestPhoneLinksToNothingForComputers follows the links of the pages on which a phone differs.
func TestPhoneLinksToNothingForComputers(t *testing.T) {
	_, _, bo := shopWithPhone(t)
	b, fresh := onPhone(t, bo), onPhone(t, nil)
	forbidden := regexp.MustCompile(`(href|action)="/(found|restore|homes|sample|computer/(guard|past)|sync/stick|` +
		`books/move-in)|value="(relay|stop|backup|habits|seat)"|[Tt]his computer|<code>coop`)
	for p, paths := range map[*webtest.User][]string{
		fresh: {"/welcome", "/join", "/join?back=1"},
		b:     {"/", "/settings", "/sync", "/sync/connect", "/invites", "/words", "/words/check", "/remove", "/books"},
	} {
		for _, at := range paths {
			if found := forbidden.FindString(p.Get(at)); found != "" {
				t.Errorf("%s has %s", at, found)
			}
		}
	}
	webtest.WantText(t, fresh.PostExpecting("/found", http.StatusConflict, "name", "Mine", "as", "Bo"), "not available on a phone")
	webtest.WantText(t, b.PostExpecting("/sync", http.StatusConflict, "do", "relay", "on", "1"), "not available on a phone")

	// Ana has a laptop, which is the teller, and adds a phone.
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	second := nodetest.JoinByPhone(t, street, ana.DeviceCode(0), "phone")
	street.Meet(ana, second)
	key := second.Await("joined", nodetest.Joined).Device
	ana.Await("the announcement", func(*view.View) bool {
		return nodetest.Ask(ana, func(v *view.View) bool { return v.Coop.IsPhone(key) })
	})
	a := webtest.OpenAsMember(t, ana)
	if strings.Contains(a.Get("/settings"), "Use as teller") ||
		strings.Contains(a.Get("/decisions/new?what=tellers"), key.String()) {
		t.Error("the phone is offered as a teller")
	}
}

var exampleSetup = web.PhoneSetup{
	AppURL: "https://192.168.1.10:8443/", SetupURL: "http://192.168.1.10:8480/", Host: "192.168.1.10",
	Authority: []byte("abc"), AuthorityName: "Coop 192.168.1.10",
}

func TestPhoneSetupOffersTheCertificate(t *testing.T) {
	p := &webtest.User{TB: t, BaseURL: webtest.Serve(t, exampleSetup.Handler(slog.New(slog.DiscardHandler))).URL, Client: &http.Client{}}
	page := p.Get("/")
	webtest.WantText(t, page, "BA 78 16 BF 8F 01 CF EA", "takes your keys", "Certificate Trust Settings", "CA certificate")
	if got, _ := shared.DecodeQRCode(qrCodeOf(t, page)); got != exampleSetup.SetupURL {
		t.Errorf("the QR code holds %q", got)
	}
	for _, at := range []string{"/coop.crt", "/android/coop.crt"} {
		if got := p.Get(at); got != "abc" {
			t.Errorf("%s is %q", at, got)
		}
	}
	for _, at := range []string{"/settings", "/open", "/homes"} {
		response, err := p.Client.Get(p.BaseURL + at)
		p.Read(response, err, http.StatusNotFound)
	}
}

// smallTargets is a script that lists the controls that are less than 44 px high. Links within text are exempt, as in
// WCAG 2.5.5, and a field counts together with the label around it.
const smallTargets = `[...document.querySelectorAll('a, button, input, select, textarea, summary')]
	.filter(e => e.checkVisibility() && !e.matches('.skip') && getComputedStyle(e).display != 'inline')
	.filter(e => (e.closest('label') ?? e).getBoundingClientRect().height < 43.5)
	.map(e => e.outerHTML.slice(0, 120))`

// fitsThumb checks pages at 360 px in German, which has the longest words. With -review it writes screenshots, in the
// language of -reads if that is set.
func fitsThumb(t *testing.T, ctx context.Context, p *webtest.User, pages map[string]string) {
	t.Helper()
	const width = 360
	language, _, _ := strings.Cut(*webtest.Languages, ",")
	webtest.Run(t, ctx, webtest.Navigate(p.BaseURL+p.Server.Ticket()), webtest.PreferLanguage(cmp.Or(language, "de")), webtest.PreferTheme("light"))
	for _, name := range slices.Sorted(maps.Keys(pages)) {
		webtest.Run(t, ctx, chromedp.EmulateViewport(width, 640))
		webtest.OpenPage(t, ctx, p, pages[name])
		webtest.Evaluate[bool](t, ctx, `document.fonts.ready.then(() => true)`)
		if small := webtest.Evaluate[[]string](t, ctx, smallTargets); len(small) > 0 {
			t.Errorf("%s has small targets: %q", name, small)
		}
		webtest.CheckUsable(t, ctx, name, width, *webtest.ReviewFolder != "")
		if *webtest.ReviewFolder != "" {
			webtest.Screenshot(t, ctx, "phone-"+name, width)
		}
	}
}

func phonePages(t *testing.T, ctx context.Context) {
	street, ana, bo := shopWithPhone(t)
	code := url.QueryEscape(ana.Code(0))
	fitsThumb(t, ctx, onPhone(t, nil), map[string]string{
		"welcome": "/welcome", "scan": "/join", "join": "/join with do=look&code=" + code,
	})
	fitsThumb(t, ctx, onPhone(t, nodetest.JoinByPhone(t, nodetest.NewStreet(), ana.Code(0), "Chi")),
		map[string]string{"wait": "/wait"})

	webtest.StockShelf(ana)
	poll := ana.Does(decide.OpenProposal{Title: "Open on Saturdays", Text: "From 10 to 2, for three months."})
	order := webtest.OpenMillOrder(webtest.MillList, ana, bo)
	street.Part(bo)
	bo.Await("being alone", func(v *view.View) bool { return len(v.Peers) == 0 })
	bo.Does(payments.Pay{Who: "Ana", Amount: "2", Unit: "euro"})
	b := onPhone(t, bo)
	fitsThumb(t, ctx, b, map[string]string{
		"home": "/", "vote": "/decisions/" + poll.String(), "basket": "/orders/" + order, "shop": "/shop",
		"pay": "/money/pay", "pay-review": "/money/pay with do=look&to=Ana&amount=3&unit=euro",
		"pay-scan": "/payments/code",
	})
	if *webtest.ReviewFolder != "" {
		fitsThumb(t, ctx, b, map[string]string{
			"settings": "/settings", "orders": "/orders", "money": "/money", "offer": "/offers/new", "words": "/words",
			"shop-review": "/shop with do=look&take:rice=1.5", "connect": "/sync/connect",
		})
		a := webtest.OpenAsMember(t, ana)
		webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
		webtest.CheckPages(t, ctx, a, map[string]string{"phone-poster": "/invites with do=poster&code=" + code})
	}
	webtest.CheckPages(t, ctx, b, map[string]string{"phone-connect": "/sync/connect"})
	setup := webtest.Serve(t, exampleSetup.Handler(slog.New(slog.DiscardHandler)))
	webtest.CheckPages(t, ctx, &webtest.User{BaseURL: setup.URL}, map[string]string{"phone-setup": "/"})
}

// TestPhoneWaitsForStartCheck checks that a form which is sent right after opening the app is not refused, but signed
// once a peer has answered.
func TestPhoneWaitsForStartCheck(t *testing.T) {
	street, ana, bo := shopWithPhone(t)
	street.Part(bo)
	bo.Close()
	t.Setenv("XDG_RUNTIME_DIR", t.TempDir()) // as after a reboot
	bo.Reopen()
	if broken := bo.See().Broken; broken == nil || broken.Code != "home/unasked" {
		t.Fatalf("the node starts with the warning %v", broken)
	}
	p, answer := onPhone(t, bo), make(chan string, 1)
	go func() {
		defer close(answer)
		answer <- p.Post("/offers/new", "kind", "offer", "title", "Pears")
	}()
	p.Get("/offers") // pages are served meanwhile, and this gives the form time to arrive
	street.Meet(ana, bo)
	webtest.WantText(t, <-answer, "Pears", "Close listing")
}
