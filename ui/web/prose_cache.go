package web

import (
	"crypto/sha256"
	"html/template"
	"sync"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

// Limits of the cache of rendered texts.
const (
	maxRenderedTexts = 4096
	maxRenderedBytes = 16 << 20
)

// A proseCache remembers the most recently shown texts as HTML, by the hash of their source. It is safe for concurrent
// use.
type proseCache struct {
	render func(string) template.HTML

	mu    sync.Mutex
	pages *simplelru.LRU[[sha256.Size]byte, template.HTML]
	bytes int // the total length of pages
}

func newProseCache(render func(string) template.HTML) *proseCache {
	c := &proseCache{render: render}
	evicted := func(_ [sha256.Size]byte, page template.HTML) { c.bytes -= len(page) }
	c.pages, _ = simplelru.NewLRU(maxRenderedTexts, evicted) // it fails only without a positive size
	return c
}

func (c *proseCache) get(source string) template.HTML {
	key := sha256.Sum256([]byte(source))
	c.mu.Lock()
	defer c.mu.Unlock()
	page, ok := c.pages.Get(key)
	if !ok {
		page = c.render(source)
		c.pages.Add(key, page)
		for c.bytes += len(page); c.bytes > maxRenderedBytes; {
			c.pages.RemoveOldest()
		}
	}
	return page
}

var renderedTexts = newProseCache(renderProse)

// prose returns a user's Markdown as HTML. Each version of a text is rendered once; see [renderProse].
func prose(source string) template.HTML { return renderedTexts.get(source) }
