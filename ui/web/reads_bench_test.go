package web_test

import (
	"bytes"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/timing"
	"coop/ui/web/internal/webtest"
)

// BenchmarkTargetReads times every page and every query; see package timing. Its namesake in cmd/coop has the commands.
func BenchmarkTargetReads(b *testing.B) {
	timing.Run(b, func(b *testing.B, h *nodetest.House, clock *timing.Clock) {
		clock.Queries(h)
		timePages(b, h, clock)
	})
}

// A crawler times the pages that it finds by following links, as the explorer does.
type crawler struct {
	b        *testing.B
	clock    *timing.Clock
	visitor  *visitor
	explorer *explorer

	missed map[string]bool     // the routes that have not answered yet
	seen   map[string]bool     // by address
	visits map[string]int      // by class
	items  map[string][]string // for each route that ends with an ID, the paths that pages link to
}

// timePages starts from each route without an ID.
func timePages(b *testing.B, h *nodetest.House, clock *timing.Clock) {
	c := &crawler{
		b: b, clock: clock, explorer: &explorer{world: &world{}},
		visitor: &visitor{User: webtest.OpenAsMember(b, h), name: h.Name},
		missed:  map[string]bool{}, seen: map[string]bool{}, visits: map[string]int{}, items: map[string][]string{},
	}
	webtest.SetClockAhead(c.visitor.Server, time.Until(h.Now()))
	var start []link
	for _, subject := range webtest.Site().Subjects {
		for _, route := range subject.Routes {
			c.missed[route.Path] = true
			if !strings.Contains(route.Path, "{") && !notFollowed.MatchString(route.Path) {
				start = append(start, link{address: route.Path})
			}
		}
	}
	c.crawl(start)
	c.crawl(c.guessLinks())
	b.Log("this co-op has nothing for the pages", slices.Sorted(maps.Keys(c.missed)))
}

func (c *crawler) crawl(queue []link) {
	for ; len(queue) > 0; queue = queue[1:] {
		l := queue[0]
		route := routeOf(l.address)
		if strings.HasSuffix(route, "{id}") && !strings.ContainsAny(l.address, "?#") {
			c.noteItem(route, l.address)
		}
		class, maxVisits := c.explorer.classify(c.visitor, l)
		if c.seen[l.address] || (c.visits[class] >= maxVisits && !c.missed[route]) {
			continue
		}
		c.seen[l.address] = true
		c.visits[class]++
		var resp *http.Response
		fetch := func() bool {
			resp = fetchWhole(c.b, c.visitor, l.address)
			return resp.StatusCode == http.StatusOK
		}
		if !c.clock.Page(class, fetch) {
			continue
		}
		delete(c.missed, route)
		if page := readAnswer(resp); page.root != nil {
			queue = append(queue, c.explorer.linksOf(c.visitor, page, nil)...)
		}
	}
}

func (c *crawler) noteItem(route, path string) {
	const maxItems = 15
	if known := c.items[route]; len(known) < maxItems && !slices.Contains(known, path) {
		c.items[route] = append(known, path)
	}
}

// guessLinks returns addresses for the missed routes of an item, such as /orders/{id}/delivery. Only an item at the
// right stage links to such a page.
func (c *crawler) guessLinks() (all []link) {
	for _, route := range slices.Sorted(maps.Keys(c.missed)) {
		list, below, _ := strings.Cut(route, "{id}")
		if strings.Contains(below, "{") {
			continue
		}
		for _, item := range c.items[list+"{id}"] {
			all = append(all, link{address: item + below})
		}
	}
	return all
}

// fetchWhole returns a response whose body has been received, and is yet to be parsed.
func fetchWhole(b *testing.B, v *visitor, address string) *http.Response {
	resp, err := v.Client.Get(v.BaseURL + address)
	if err != nil {
		b.Fatal(err)
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		b.Fatal(address, err)
	}
	whole := *resp
	whole.Body = io.NopCloser(bytes.NewReader(body))
	return &whole
}
