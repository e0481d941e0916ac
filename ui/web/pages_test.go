package web_test

import (
	"bytes"
	"cmp"
	"context"
	"flag"
	"fmt"
	"hash/crc32"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"coop/internal/tier"
	"coop/node/nodetest"
	"coop/node/wish"
	"coop/ui/web"
)

var (
	shots  = flag.String("shots", "", "write pictures of the pages into this folder")
	reads  = flag.String("reads", "", "look at every page in each of these languages, such as en,de: in both themes, on all screens")
	review = flag.String("review", "", "write each page in every language, and a contact sheet of it, into this folder")
	only   = flag.String("only", "", "visit only the pages whose names match this regular expression")
)

// maxPageBytes is the maximum size of a page's HTML in bytes.
const maxPageBytes = 60_000

// pageGroup is a part of TestPages. It sets up a co-op that has something to show on its pages.
type pageGroup struct {
	name  string
	visit func(*testing.T, context.Context)
}

// pageGroups lists the parts of TestPages. The test files of other sections add theirs.
var pageGroups = []pageGroup{
	{"everyday", everydayPages}, {"first", startPages}, {"decisions", decisionPages}, {"money", moneyPages},
	{"history", historyPages}, {"photos", photoPages}, {"homes", accountPages}, {"trouble", problemPages},
	{"offers", offerPages}, {"people", peoplePages}, {"settings", settingsPages},
}

// checked records the routes and templates that were visited.
var checked = struct{ paths, files map[string]bool }{map[string]bool{}, map[string]bool{}}

// TestPages checks every route and every template for accessibility, width and size.
func TestPages(t *testing.T) {
	tier.Long(t)
	ctx := slowBrowser(t)
	ended := 0
	for _, s := range pageGroups {
		t.Run(s.name, func(t *testing.T) { s.visit(t, ctx); ended++ })
	}
	if ended < len(pageGroups) || *only != "" {
		return // coverage is meaningful only after a full run
	}
	for _, path := range web.Paths() {
		if !checked.paths[path] {
			t.Errorf("nobody looked at %s", path)
		}
	}
	files, _ := filepath.Glob("pages/*.html")
	for _, file := range files {
		file = strings.TrimSuffix(filepath.Base(file), ".html")
		if !checked.files[file] && file != "next" { // next.html redirects at once
			t.Errorf("nobody looked at what %s.html shows", file)
		}
	}
}

// screen is a viewport: its width in CSS pixels and its zoom factor.
type screen struct {
	width int64
	zoom  float64
}

var phone, tablet, desktop, zoomed = screen{320, 1}, screen{768, 1}, screen{1280, 1}, screen{640, 2}

// appearance is a theme and a language, with the screens on which to check them.
type appearance struct {
	theme, language string
	always, first   []screen // screens for every page, and additional ones for the first use of a template
}

// appearances returns all combinations for the languages of -reads, or by default one for the page.
func appearances(page string) (all []appearance) {
	if *reads == "" {
		theme := []string{"light", "dark"}[crc32.ChecksumIEEE([]byte(page))%2]
		// German has the longest words, and the phone the narrowest screen.
		return []appearance{{theme, "de", []screen{phone}, []screen{desktop, zoomed}}}
	}
	for language := range strings.SplitSeq(*reads, ",") {
		for _, theme := range []string{"light", "dark"} {
			all = append(all, appearance{theme, language, []screen{phone, zoomed, tablet, desktop}, nil})
		}
	}
	return all
}

// checkPages checks the named pages with all details open, and writes screenshots if -shots or -review is set. A path may be
// followed by a form to post there, as in "/money/ask with to=Bo". The path "" means the page that is open.
func checkPages(t testing.TB, ctx context.Context, p *testUser, pages map[string]string) {
	t.Helper()
	for _, name := range slices.Sorted(maps.Keys(pages)) {
		if wanted, err := regexp.MatchString(*only, name); err != nil {
			t.Fatal(err)
		} else if !wanted {
			continue
		}
		if *review != "" {
			reviewPage(t, ctx, p, name, pages[name])
			continue
		}
		fresh := false
		for _, as := range appearances(name) {
			run(t, ctx, preferLanguage(as.language), preferTheme(as.theme))
			if pages[name] != "" {
				openPage(t, ctx, p, pages[name])
				fresh = fresh || !checked.files[evaluate[string](t, ctx, templateOfPage)]
			}
			audited := len(as.always) // on additional screens only the layout is checked
			if fresh {
				as.always = append(as.always, as.first...)
			}
			for i, s := range as.always {
				run(t, ctx, chromedp.EmulateViewport(s.width, int64(900/s.zoom), chromedp.EmulateScale(s.zoom)))
				picture := fmt.Sprintf("%s-%s-%d", name, as.theme, s.width)
				if *shots != "" && s != zoomed {
					saveScreenshot(t, ctx, picture, chromedp.FullScreenshot(100))
					saveScreenshot(t, ctx, picture+"-top", chromedp.CaptureScreenshot()) // the first screenful, for the docs
				}
				checkUsable(t, ctx, picture+" in "+as.language, s.width, i < audited)
			}
		}
		if *shots != "" {
			run(t, ctx, emulateMedia(emulation.SetEmulatedMediaParams{Media: "print"}), chromedp.EmulateViewport(794, 1123)) // A4
			saveScreenshot(t, ctx, name+"-paper", chromedp.FullScreenshot(100))
			run(t, ctx, emulateMedia(emulation.SetEmulatedMediaParams{}))
		}
	}
}

// templateOfPage is a script that returns the name of the open page's template.
const templateOfPage = `document.querySelector('meta[name=page]').content`

// openPage navigates to a page, and posts the form that follows " with ", if any.
func openPage(t testing.TB, ctx context.Context, p *testUser, page string) {
	t.Helper()
	path, form, posted := strings.Cut(page, " with ")
	run(t, ctx, chromedp.Navigate(p.baseURL+path))
	if posted {
		run(t, ctx, chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
			_, err := chromedp.Run(ctx, chromedp.Evaluate[bool](fmt.Sprintf(`(() => {
				const form = document.createElement('form')
				form.method = 'post'
				for (const [name, value] of new URLSearchParams(%q)) {
					form.append(Object.assign(document.createElement('input'), {type: 'hidden', name, value}))
				}
				document.body.append(form)
				document.body.id = 'before'
				form.submit()
				return true
			})()`, form)))
			return err
		}), chromedp.WaitVisible(chromedp.CSS("body:not(#before) main")), awaitLoaded())
	}
}

// cutTabs is a script that returns the labels of the tabs that are not shown whole.
const cutTabs = `[...document.querySelectorAll('#nav .label')]
	.filter(l => l.scrollWidth > l.clientWidth || l.getBoundingClientRect().right > innerWidth).map(l => l.textContent)`

// axeViolation is a violation that axe reports.
type axeViolation struct {
	ID, Help string
	Nodes    []struct{ HTML string }
}

var axeSource = sync.OnceValues(func() ([]byte, error) { return os.ReadFile("testdata/axe.min.js") })

// checkUsable checks that the open page fits its screen, is small enough and does not animate. If audit is set, it also runs
// axe.
func checkUsable(t testing.TB, ctx context.Context, as string, wide int64, audit bool) {
	t.Helper()
	if audit && !evaluate[bool](t, ctx, "'axe' in window") {
		axe, err := axeSource()
		if err != nil {
			t.Fatal(err)
		}
		evaluate[bool](t, ctx, string(axe)+"; true")
	}
	found, err := chromedp.Run(ctx, chromedp.Evaluate[struct {
		Found        []axeViolation
		Wide, Weighs int64
		Path, File   string
		CutTabs      []string
		Moves        bool
	}](`(async () => {
		const closed = document.querySelectorAll('details:not([open])');
		closed.forEach(d => d.open = true);
		const all = !`+fmt.Sprint(audit)+` ? {violations: []} : await axe.run({resultTypes: ['violations'], preload: false, selectors: false,
			 runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']});
		const wide = document.documentElement.scrollWidth;
		closed.forEach(d => d.open = false);
		return {Wide: wide, Weighs: performance.getEntriesByType('navigation')[0].decodedBodySize, Path: location.pathname,
			File: `+templateOfPage+`, CutTabs: `+cutTabs+`,
			Moves: [...document.all].map(e => getComputedStyle(e)).some(s => s.transitionDuration != '0s' || s.animationName != 'none' || s.scrollBehavior == 'smooth'),
			Found: all.violations.map(v => ({ID: v.id, Help: v.help, Nodes: v.nodes.map(n => ({HTML: n.html}))}))};
	})()`, chromedp.EvalAwaitPromise))
	if err != nil {
		t.Fatalf("%s: %v", as, err)
	}
	checked.paths[patternOf(found.Path)] = true
	checked.files[found.File] = true
	if len(found.CutTabs) > 0 {
		t.Errorf("%s: tabs are cut off: %q", as, found.CutTabs)
	}
	for _, w := range found.Found {
		t.Errorf("%s: %s: %s: %.300s", as, w.ID, w.Help, w.Nodes[0].HTML)
	}
	if found.Moves {
		t.Errorf("%s: something moves for who asked for less motion", as)
	}
	if found.Wide > wide {
		t.Errorf("%s: it is %d wide", as, found.Wide)
	}
	if found.Weighs > maxPageBytes {
		t.Errorf("%s: it has %d bytes", as, found.Weighs)
	}
}

// patternOf returns the route that matches a path, or "" if there is none.
func patternOf(path string) string {
	all := http.NewServeMux()
	for _, pattern := range web.Paths() {
		if pattern == "/" {
			pattern = "/{$}"
		}
		all.Handle(pattern, http.NotFoundHandler())
	}
	_, pattern := all.Handler(&http.Request{Method: http.MethodGet, URL: &url.URL{Path: path}})
	return strings.TrimSuffix(pattern, "{$}")
}

func saveScreenshot(t testing.TB, ctx context.Context, name string, picture chromedp.Action[[]byte]) {
	t.Helper()
	b, err := chromedp.Run(ctx, picture)
	if err == nil {
		b, err = reduceColours(b)
	}
	if err == nil {
		err = os.WriteFile(filepath.Join(*shots, name+".png"), b, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// reduceColours reduces a PNG to its 256 most frequent colours, which looks the same and is a third of the size.
func reduceColours(b []byte) ([]byte, error) {
	picture, err := png.Decode(bytes.NewReader(b))
	if err != nil {
		return nil, err
	}
	pixels, often := image.NewRGBA(picture.Bounds()), map[[4]byte]int{}
	draw.Draw(pixels, pixels.Rect, picture, image.Point{}, draw.Src)
	for c := range slices.Chunk(pixels.Pix, 4) {
		often[[4]byte(c)]++
	}
	out, nearest := image.NewPaletted(pixels.Rect, nil), map[[4]byte]uint8{}
	for _, c := range slices.SortedFunc(maps.Keys(often), func(a, b [4]byte) int { return cmp.Compare(often[b], often[a]) }) {
		colour := color.RGBA{c[0], c[1], c[2], c[3]}
		if len(out.Palette) < 256 {
			out.Palette = append(out.Palette, colour)
		}
		nearest[c] = uint8(out.Palette.Index(colour))
	}
	for i := range out.Pix {
		out.Pix[i] = nearest[[4]byte(pixels.Pix[4*i:])]
	}
	var file bytes.Buffer
	err = png.Encode(&file, out)
	return file.Bytes(), err
}

// everyday is a co-op with some listings, a proposal and a payment, seen in Ana's browser.
type everyday struct {
	ana              *testUser
	bo               *nodetest.House
	bread, mine, jam string // paths of Bo's listing and Ana's, and the id of a closed one
}

func newEveryday(t *testing.T, ctx context.Context) everyday {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	a, b := openAsMember(t, ana), openAsMember(t, others[0])
	bread := pagePath(b.post("/offers/new", "kind", "offer", "title", "Stone-oven bread, baked on Fridays", "price", "3.30 euro/piece",
		"text", "Rye and wheat sourdough, proofed overnight. A loaf weighs a little over a kilo.", "place", "Depot"))
	mine := pagePath(a.post("/offers/new", "kind", "offer", "title", "Elderberry jam", "price", "2 euro/jar"))
	b.post("/offers/new", "kind", "need", "title", "Help carrying flour upstairs", "price", "0.5 hour",
		"text", "My back is not what it was. There is coffee at the top.")
	nodetest.AwaitSame(append(others, ana)...)
	others[1].Does(wish.Comment{About: strings.TrimPrefix(bread, "/offers/"), Text: "Is there sesame in it? One of ours must not."})
	nodetest.AwaitSame(append(others, ana)...)
	b.post(bread, "do", "say", "text", "None in the bread, and none in the oven on Fridays.")
	others[0].Does(wish.OpenProposal{Title: "A second cargo bike for the Thursday round", Text: "One bike makes the trip four times.",
		Effects: []string{"budget:Bo,480 euro,a used cargo bike,3,30"}})
	others[1].Does(wish.Pay{Who: "Ana", Amount: "1.5", Unit: "hour", Note: "Bike repair"})
	nodetest.AwaitSame(append(others, ana)...)
	jam := ana.Does(wish.AddListing{Listing: listingCalled("Jam")}).String()
	ana.Does(wish.CloseListing{ID: jam})
	nodetest.AwaitSame(append(others, ana)...)
	run(t, ctx, chromedp.Navigate(a.baseURL+a.server.Ticket()))
	return everyday{a, others[0], bread, mine, jam}
}

func everydayPages(t *testing.T, ctx context.Context) {
	ana := newEveryday(t, ctx).ana
	ana.post("/offers/new", "once", "first", "kind", "offer", "title", "Plums")
	checkPages(t, ctx, ana, map[string]string{
		"home": "/", "news": "/news", "not-found": "/nowhere", "sent": "/offers/new with once=second&kind=offer&title=Plums",
	})
	for name, h := range map[string]*nodetest.House{
		"home-founder": nodetest.Found(t, nodetest.NewStreet(), "Ana"), "home-tasks": withTasks(t),
	} {
		p := openAsMember(t, h)
		run(t, ctx, chromedp.Navigate(p.baseURL+p.server.Ticket()))
		checkPages(t, ctx, p, map[string]string{name: "/"})
	}
}
