package web_test

import (
	"bytes"
	"crypto/sha256"
	"flag"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"mime/multipart"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"coop/internal/lab/tier"
	"coop/ui/web/internal/webtest"
)

// The explorer looks for pages that offer what does not work. As each member of a world in turn, it follows links from
// Home and sends every form that it meets. A [rehearsal] keeps those from changing the world. What it finds is a
// failure, unless exceptionsFile gives a reason for it.

const exceptionsFile = "testdata/explorer.txt"

var exploreSeed = flag.Uint64("explore", 0, "the first seed of TestOffersWorkWithFreshSeeds; 0 chooses one")

// TestOffersWork explores all worlds. It also checks how much of the site that reaches, and that each exception is used.
func TestOffersWork(t *testing.T) {
	tier.Long(t)
	tier.Explorer(t)
	t.Parallel()
	found, reached := &findings{}, &set{}
	t.Run("in", func(t *testing.T) {
		for name, build := range worlds {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				explore(t, build(t, usualDay), 1, found, reached)
			})
		}
	})
	unused := found.check(t)
	if len(found.worlds) < len(worlds) {
		return // -run has selected some
	}
	for _, key := range unused {
		t.Errorf("%s has %q, which did not occur", exceptionsFile, key)
	}
	checkReach(t, reached)
}

// TestOffersWorkWithFreshSeeds explores one world for each seed, on another day.
func TestOffersWorkWithFreshSeeds(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	first := *exploreSeed
	if first == 0 {
		first = rand.Uint64N(1e9)
	}
	names := slices.Sorted(maps.Keys(worlds))
	for seed := first; seed < first+20; seed++ {
		name := names[seed%uint64(len(names))]
		t.Run(fmt.Sprint(seed, "-", name), func(t *testing.T) {
			t.Parallel()
			found := &findings{}
			explore(t, worlds[name](t, usualDay.AddDate(0, 0, int(seed%365))), seed, found, &set{})
			found.check(t)
		})
	}
}

// minReach is the share of the pages, and of the actions, that the explorer must reach, in percent. Most of the actions
// that it misses need a real computer or network.
const minReach = 90

func checkReach(t *testing.T, reached *set) {
	pages, actions := map[string]bool{}, map[string]bool{}
	for _, subject := range webtest.Site().Subjects {
		for _, route := range subject.Routes {
			pages[route.Path] = reached.has(route.Path)
		}
	}
	names := map[string]string{} // several routes can share an action
	for _, key := range slices.Sorted(maps.Keys(webtest.Actions())) {
		function := webtest.Actions()[key]
		if names[function] == "" {
			names[function] = key
		}
		actions[names[function]] = actions[names[function]] || reached.has(key)
	}
	for what, all := range map[string]map[string]bool{"pages": pages, "actions": actions} {
		missed := slices.DeleteFunc(slices.Sorted(maps.Keys(all)), func(key string) bool { return all[key] })
		t.Logf("%d of %d %s were reached, but not: %s", len(all)-len(missed), len(all), what, strings.Join(missed, ", "))
		if 100*(len(all)-len(missed)) < minReach*len(all) {
			t.Errorf("fewer than %d%% of the %s were reached: give a world what the others need", minReach, what)
		}
	}
}

// An explorer acts as one visitor. Those of a world share what their pointers refer to, except random.
type explorer struct {
	t       *testing.T
	world   *world
	seed    uint64
	random  *rand.Rand // see [explorer.reseed]
	found   *findings
	reached *set // routes and actions
	steps   int  // requests so far

	tried   map[string]bool // the kinds of offers that the visitor has sent
	waiting *sync.Map       // for the address of each item that a page shows as pending, the step that opened it
	movable *set            // the pages on which someone has a button that lets an item go on
}

// A step is one thing that a visitor did.
type step struct {
	before *step
	what   string
}

func (s *step) String() string {
	if s.before == nil {
		return s.what
	}
	return s.before.String() + "\n\t" + s.what
}

// A link is an address that a visitor has seen.
type link struct {
	address, source string
	shape           string // of the source; see [answer.shape]
	at              *step
}

const (
	maxSteps          = 5000 // of one visitor
	maxVisitsOfItem   = 3    // by one visitor to pages of one class that show an item
	maxThoroughVisits = 60   // the same, by a thorough visitor
)

// notFollowed matches the addresses that stream, that leave the co-op's pages, or that switch to another account.
var notFollowed = regexp.MustCompile(
	`^/(events|notices|writing|open|static|help-pictures|android|coop\.crt|storefront/preview)\b|[?&]acting=`)

func explore(t *testing.T, w *world, seed uint64, found *findings, reached *set) {
	common := explorer{t: t, world: w, seed: seed, found: found, reached: reached, waiting: &sync.Map{}, movable: &set{}}
	var walking sync.WaitGroup
	for _, v := range w.visitors {
		x := common
		x.tried = map[string]bool{}
		walking.Go(func() {
			x.walk(v)
			t.Logf("%s took %d steps", v.name, x.steps)
		})
	}
	walking.Wait()
	for address, at := range common.waiting.Range {
		if !common.movable.has(address.(string)) {
			common.report("stuck "+routeOf(address.(string)), at.(*step), "it waits, and nobody has a button for it")
		}
	}
	found.finish(t.Name())
}

// reseed makes the next random choices depend only on the seed and on what they are about. IDs differ from run to run,
// and with them the order of some lists, which must not change all later choices.
func (x *explorer) reseed(v *visitor, about ...string) {
	x.random = rand.New(rand.NewChaCha8(sha256.Sum256(fmt.Append(nil, x.seed, v.name, about))))
}

// walk visits the pages that v can reach from Home, nearest first.
func (x *explorer) walk(v *visitor) {
	queue := []link{{address: "/", at: &step{what: "in " + x.t.Name() + ", " + v.name + " opens Home"}}}
	seen, visits := map[string]bool{"/": true}, map[string]int{}
	for ; len(queue) > 0; queue = queue[1:] {
		if x.steps > maxSteps {
			x.t.Errorf("%s has not seen everything after %d steps", v.name, maxSteps)
			return
		}
		l := queue[0]
		class, maxVisits := x.classify(v, l)
		if visits[class]++; visits[class] > maxVisits {
			continue
		}
		page, ok := x.follow(v, l)
		if !ok {
			continue
		}
		for _, next := range x.linksOf(v, page, l.at) {
			if !seen[next.address] && (v.within == nil || v.within.MatchString(next.address)) {
				seen[next.address] = true
				queue = append(queue, next)
			}
		}
		x.tryOffers(v, page, "", l.at)
	}
}

// classify returns the class of a link, and how many links of that class v follows. Items differ in their states, so
// those get more visits. A thorough visitor also opens the pages below an item once for each shape of the item's page.
func (x *explorer) classify(v *visitor, l link) (class string, maxVisits int) {
	class = classOf(l.address)
	gone := x.world.howGone(l.address)
	switch {
	case strings.HasSuffix(class, "{id}") && v.isThorough:
		return class + gone, maxThoroughVisits
	case strings.HasSuffix(class, "{id}"):
		return class + gone, maxVisitsOfItem
	case strings.Contains(class, "{id}") && v.isThorough:
		return class + gone + l.shape, 1
	}
	return class + gone, 1
}

// tryOffers sends each form of a page, unless v has sent one of its kind at the same stage.
func (x *explorer) tryOffers(v *visitor, page answer, stage string, at *step) {
	for _, o := range page.offers() {
		key := classOf(page.address) + stage + o.key() + x.world.howGone(page.address)
		if !x.tried[key] {
			x.tried[key] = true
			x.try(v, page, o, at)
		}
	}
}

// follow opens a link and checks its page. It reports whether that is a page to go on from.
func (x *explorer) follow(v *visitor, l link) (page answer, ok bool) {
	v.rehearsal.stopped.Store(false)
	resp, err := v.Client.Get(v.BaseURL + l.address)
	page = x.read(v, l.address, resp, err, l.at)
	if why, refused := page.refusal(); refused {
		x.report("link "+routeOf(l.source)+" to "+subjectOf(l.address), l.at, why.code+": "+why.text)
		return page, false
	}
	if page.template != "members-only" {
		x.reached.add(routeOf(l.address), routeOf(page.address))
	}
	if page.root == nil || page.template == "" {
		return page, false
	}
	if routeOf(page.address) == routeOf(l.address) && page.template != "members-only" && !page.hasAnchor(l.address) {
		x.report("anchor "+routeOf(l.source)+" to "+routeOf(l.address), l.at, l.address)
	}
	x.checkText(page, l.at)
	x.checkChoices(page, l.at)
	x.noteWaiting(page, l.at)
	return page, true
}

// linksOf returns the links of a page in a random order. A form that only chooses what to show counts as a link.
func (x *explorer) linksOf(v *visitor, page answer, at *step) (all []link) {
	shape := page.shape()
	add := func(to, what string) {
		if to != "" && !notFollowed.MatchString(to) {
			what = fmt.Sprintf("%s selects %.60q, which is %s", v.name, what, to)
			all = append(all, link{to, page.address, shape, &step{at, what}})
		}
	}
	for _, a := range elements(page.root, "a") {
		if reference := webtest.Attribute(a, "href"); reference != "" && reference[0] != '#' {
			add(page.resolve(reference), textOf(a))
		}
	}
	x.reseed(v, classOf(page.address))
	for _, o := range page.buttons("get") {
		path, _, _ := strings.Cut(o.to, "?")
		values, _ := x.fill(v, page, o, 1, nil)
		add(path+"?"+values.Encode(), textOf(o.button))
	}
	if page.address == "/" {
		add("/find?q=jam", "Search")
	}
	x.random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all
}

// letsGoOn matches the actions that answer something which waits.
var letsGoOn = regexp.MustCompile(`^(accept|confirm|approve|sign|vote|admit|pay|settle|second|support|issue|close|cancel|decline)`)

// noteWaiting remembers the page of an item that is pending, and whether someone can act on it there.
func (x *explorer) noteWaiting(page answer, at *step) {
	address, _, _ := strings.Cut(page.address, "?")
	if slices.ContainsFunc(page.offers(), func(o offer) bool { return letsGoOn.MatchString(o.action) }) {
		x.movable.add(address)
	}
	for _, n := range elements(page.main, "span", "p") {
		isPending := hasClass(n, "state") && hasClass(n, "pencil")
		if isPending && enclosing(n, "li", "tr") == nil && strings.HasSuffix(routeOf(address), "{id}") {
			x.waiting.Store(address, at)
		}
	}
}

func (x *explorer) post(v *visitor, o offer, form url.Values, at *step) answer {
	kind, body := "application/x-www-form-urlencoded", bytes.NewBufferString(form.Encode())
	if o.multipart {
		body.Reset()
		parts := multipart.NewWriter(body)
		for _, name := range slices.Sorted(maps.Keys(form)) {
			for _, value := range form[name] {
				parts.WriteField(name, value)
			}
		}
		for _, field := range o.fields {
			if content := fileFor(o, field); content != "" {
				file, _ := parts.CreateFormFile(webtest.Attribute(field, "name"), "table.csv")
				io.WriteString(file, content)
			}
		}
		parts.Close()
		kind = parts.FormDataContentType()
	}
	resp, err := v.Client.Post(v.BaseURL+o.to, kind, body)
	return x.read(v, o.to, resp, err, at)
}

// read returns the answer to a request, and reports a failure of the program.
func (x *explorer) read(v *visitor, address string, resp *http.Response, err error, at *step) answer {
	x.steps++
	if err != nil {
		x.report("failure "+routeOf(address), at, err.Error())
		return answer{address: address, status: http.StatusInternalServerError}
	}
	a := readAnswer(resp)
	if why, _ := a.refusal(); a.broken != nil || (a.status == http.StatusInternalServerError && !v.rehearsal.stopped.Load()) {
		x.report("failure "+routeOf(address), at, fmt.Sprint(a.broken, " ", why.code, " ", why.text))
	}
	return a
}

func (x *explorer) report(key string, at *step, detail string) {
	x.found.add(key, fmt.Sprintf("%.400s\n\t%v", detail, at))
}

// findings has what explorers have found, with the first example of each. It is safe for concurrent use.
type findings struct {
	mu       sync.Mutex
	examples map[string]string
	worlds   []string // those that were explored to the end
}

func (f *findings) add(key, example string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.examples == nil {
		f.examples = map[string]string{}
	}
	if f.examples[key] == "" {
		f.examples[key] = example
	}
}

func (f *findings) finish(world string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.worlds = append(f.worlds, world)
}

// check fails for each finding that is no exception, and returns the exceptions that did not occur.
func (f *findings) check(t *testing.T) (unused []string) {
	exceptions := readExceptions(t)
	for _, key := range slices.Sorted(maps.Keys(f.examples)) {
		if !slices.Contains(exceptions, key) {
			t.Errorf("%s\n\t%s", key, f.examples[key])
		}
	}
	return slices.DeleteFunc(exceptions, func(key string) bool { return f.examples[key] != "" })
}

// readExceptions reads paragraphs that start with a reason after "#", and have one finding on each further line.
func readExceptions(t *testing.T) (keys []string) {
	text, err := os.ReadFile(exceptionsFile)
	if err != nil {
		t.Fatal(err)
	}
	for paragraph := range strings.SplitSeq(strings.TrimSpace(string(text)), "\n\n") {
		if !strings.HasPrefix(paragraph, "# ") {
			t.Errorf("%s gives no reason for %q", exceptionsFile, paragraph)
		}
		for line := range strings.Lines(paragraph) {
			if !strings.HasPrefix(line, "#") {
				keys = append(keys, strings.TrimSpace(line))
			}
		}
	}
	return keys
}

// A set is safe for concurrent use.
type set struct{ keys sync.Map }

func (s *set) add(keys ...string) {
	for _, key := range keys {
		s.keys.Store(key, true)
	}
}

func (s *set) has(key string) bool {
	_, ok := s.keys.Load(key)
	return ok
}
