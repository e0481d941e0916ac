package webtest

import (
	"cmp"
	"context"
	_ "embed"
	"flag"
	"fmt"
	"hash/crc32"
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

	"coop/internal/lab/browse"
	"coop/ui/web/internal/kit"
)

var (
	ShotsFolder = flag.String("shots", "", "write pictures of the pages into this folder")
	Languages   = flag.String("reads", "",
		"look at every page in each of these languages, such as en,de: in both themes, on all screens")
	ReviewFolder = flag.String("review", "",
		"write each page in every language, and a contact sheet of it, into this folder")
	only = flag.String("only", "", "visit only the pages whose names match this regular expression")
)

// MaxPageBytes is the maximum size of a page's HTML in bytes.
const MaxPageBytes = 60_000

// checked records the routes and templates that were visited.
var checked = struct{ paths, files map[string]bool }{map[string]bool{}, map[string]bool{}}

// PageGroups names the parts of an area's TestPages. Each sets up a co-op that has something to show, and calls
// [CheckPages].
type PageGroups map[string]func(*testing.T, context.Context)

// CheckEveryPage runs the groups, and fails if they leave out a route or a template of the area.
func CheckEveryPage(t *testing.T, area *kit.Area, groups PageGroups) {
	ctx, ended := SlowBrowser(t), 0
	for _, name := range slices.Sorted(maps.Keys(groups)) {
		t.Run(name, func(t *testing.T) { groups[name](t, ctx); ended++ })
	}
	if ended < len(groups) || *only != "" {
		return // coverage is meaningful only after a full run
	}
	for _, route := range routesOf(area.Subjects) {
		if !checked.paths[route.Path] {
			t.Errorf("no group visits %s", route.Path)
		}
	}
	for _, name := range templatesToCheck(t) {
		if !checked.files[name] && name != "next" { // next.html redirects at once
			t.Errorf("no group shows %s.html", name)
		}
	}
}

// checkedIn names the area whose tests show each page of the packages that have no routes.
var checkedIn = map[string]string{
	"refused": "home", "members-only": "books", "sent": "home", "closed": "computer", "unlock": "computer",
	"history": "decide", "version": "decide", "unsynced": "computer",
}

// templatesToCheck returns the names of the pages that the area under test must show.
func templatesToCheck(t *testing.T) (names []string) {
	here := areaUnderTest(t)
	for _, file := range Sources(t, PageFiles) {
		name := strings.TrimSuffix(filepath.Base(file), ".html")
		switch cmp.Or(checkedIn[name], filepath.Base(filepath.Dir(filepath.Dir(file)))) {
		case here:
			names = append(names, name)
		case "kit", "shared":
			t.Errorf("checkedIn names no area for %s", file)
		}
	}
	if len(names) == 0 {
		t.Errorf("found no template in %s", here)
	}
	return names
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
	if *Languages == "" {
		theme := []string{"light", "dark"}[crc32.ChecksumIEEE([]byte(page))%2]
		// German has the longest words, and the phone the narrowest screen.
		return []appearance{{theme, "de", []screen{phone}, []screen{desktop, zoomed}}}
	}
	for language := range strings.SplitSeq(*Languages, ",") {
		for _, theme := range []string{"light", "dark"} {
			all = append(all, appearance{theme, language, []screen{phone, zoomed, tablet, desktop}, nil})
		}
	}
	return all
}

// CheckPages checks the named pages with all details open, and writes screenshots if -shots or -review is set. A path
// may be followed by a form to post there, as in "/money/ask with to=Bo". The path "" means the page that is open.
//
// Meanwhile, people have full names; see [withFullNames].
func CheckPages(t testing.TB, ctx context.Context, p *User, pages map[string]string) {
	t.Helper()
	withFullNames(p, pages, func(pages map[string]string) { checkPages(t, ctx, p, pages) })
}

func checkPages(t testing.TB, ctx context.Context, p *User, pages map[string]string) {
	t.Helper()
	for _, name := range slices.Sorted(maps.Keys(pages)) {
		if wanted, err := regexp.MatchString(*only, name); err != nil {
			t.Fatal(err)
		} else if !wanted {
			continue
		}
		if *ReviewFolder != "" {
			reviewPage(t, ctx, p, name, pages[name])
			continue
		}
		fresh := false
		for _, as := range appearances(name) {
			Run(t, ctx, PreferLanguage(as.language), PreferTheme(as.theme))
			if pages[name] != "" {
				OpenPage(t, ctx, p, pages[name])
				fresh = fresh || !checked.files[Evaluate[string](t, ctx, templateOfPage)]
			}
			audited := len(as.always) // on additional screens only the layout is checked
			if fresh {
				as.always = append(as.always, as.first...)
			}
			for i, s := range as.always {
				Run(t, ctx, chromedp.EmulateViewport(s.width, int64(900/s.zoom), chromedp.EmulateScale(s.zoom)))
				picture := fmt.Sprintf("%s-%s-%d", name, as.theme, s.width)
				if *ShotsFolder != "" && s != zoomed {
					SaveScreenshot(t, ctx, picture, chromedp.FullScreenshot(100))
					// the first screenful, for the docs
					SaveScreenshot(t, ctx, picture+"-top", chromedp.CaptureScreenshot())
				}
				CheckUsable(t, ctx, picture+" in "+as.language, s.width, i < audited)
			}
		}
		checkNames(t, ctx, p, name)
		checkTypingIsGuarded(t, ctx, name)
		if *ShotsFolder != "" {
			// A4
			Run(t, ctx, EmulateMedia(emulation.SetEmulatedMediaParams{Media: "print"}),
				chromedp.EmulateViewport(794, 1123))
			SaveScreenshot(t, ctx, name+"-paper", chromedp.FullScreenshot(100))
			Run(t, ctx, EmulateMedia(emulation.SetEmulatedMediaParams{}))
		}
	}
}

// templateOfPage is a script that returns the name of the open page's template.
const templateOfPage = `(document.querySelector('meta[name=page]')?.content ?? '')`

// OpenPage navigates to a page, and posts the form that follows " with ", if any.
func OpenPage(t testing.TB, ctx context.Context, p *User, page string) {
	t.Helper()
	path, form, posted := strings.Cut(page, " with ")
	Run(t, ctx, Navigate(p.BaseURL+path))
	if posted {
		Run(t, ctx, chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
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
		}), chromedp.WaitVisible(chromedp.CSS("body:not(#before) main")), AwaitLoaded())
	}
}

// CutTabs is a script that returns the labels of the tabs that are not shown whole.
const CutTabs = `[...document.querySelectorAll('#nav .label')]
	.filter(l => l.scrollWidth > l.clientWidth || l.getBoundingClientRect().right > innerWidth).map(l => l.textContent)`

// axeViolation is a violation that axe reports.
type axeViolation struct {
	ID, Help string
	Nodes    []struct{ HTML string }
}

//go:embed testdata/axe.min.js
var axeSource string

// CheckUsable checks that the open page fits its screen, is small enough and does not animate. If audit is set, it also
// runs axe.
func CheckUsable(t testing.TB, ctx context.Context, as string, wide int64, audit bool) {
	t.Helper()
	if audit && !Evaluate[bool](t, ctx, "'axe' in window") {
		Evaluate[bool](t, ctx, axeSource+"; true")
	}
	found, err := chromedp.Run(ctx, chromedp.Evaluate[struct {
		Found        []axeViolation
		Wide, Weighs int64
		Path, File   string
		CutTabs      []string
		Moves        bool
	}](`(async () => {
		const closed = document.querySelectorAll('details:not([open])');
		const audit = async part => !`+fmt.Sprint(audit)+` ? [] : (await axe.run(part, {
			resultTypes: ['violations'], preload: false, selectors: false,
			runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']})).violations;
		// An open menu covers part of the page, so it is audited by itself.
		closed.forEach(d => d.open = !d.matches('.more'));
		scrollTo(0, 0); // an error scrolls the page, and the masthead then covers whatever is under it
		const violations = await audit(document);
		for (const menu of document.querySelectorAll('.more')) {
			menu.open = true;
			violations.push(...await audit(menu));
			menu.open = false;
		}
		closed.forEach(d => d.open = true);
		const wide = document.documentElement.scrollWidth;
		closed.forEach(d => d.open = false);
		return {Wide: wide, Weighs: performance.getEntriesByType('navigation')[0].decodedBodySize,
			Path: location.pathname, File: `+templateOfPage+`, CutTabs: `+CutTabs+`,
			Moves: [...document.all].map(e => getComputedStyle(e)).some(s =>
				s.transitionDuration != '0s' || s.animationName != 'none' || s.scrollBehavior == 'smooth'),
			Found: violations.map(v => ({ID: v.id, Help: v.help, Nodes: v.nodes.map(n => ({HTML: n.html}))}))};
	})()`, chromedp.EvalAwaitPromise))
	if err != nil {
		t.Fatalf("%s: %v", as, err)
	}
	checked.paths[PatternOf(found.Path)] = true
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
	if found.Weighs > MaxPageBytes {
		t.Errorf("%s: it has %d bytes", as, found.Weighs)
	}
}

// patterns has the path of every route.
var patterns = sync.OnceValue(func() *http.ServeMux {
	all := http.NewServeMux()
	for _, route := range routesOf(Site().Subjects) {
		pattern := route.Path
		if pattern == "/" {
			pattern = "/{$}"
		}
		all.Handle(pattern, http.NotFoundHandler())
	}
	return all
})

// PatternOf returns the route that matches a path, or "" if there is none.
func PatternOf(path string) string {
	_, pattern := patterns().Handler(&http.Request{Method: http.MethodGet, URL: &url.URL{Path: path}})
	return strings.TrimSuffix(pattern, "{$}")
}

// SaveScreenshot writes a picture into [ShotsFolder].
func SaveScreenshot(t testing.TB, ctx context.Context, name string, picture chromedp.Action[[]byte]) {
	t.Helper()
	b, err := chromedp.Run(ctx, picture)
	if err == nil {
		b, err = browse.ReduceColours(b)
	}
	if err == nil {
		err = os.WriteFile(filepath.Join(*ShotsFolder, name+".png"), b, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}
