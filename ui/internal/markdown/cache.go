package markdown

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

// A cache remembers the most recently shown texts as HTML, by the hash of their source. It is safe for concurrent
// use.
type cache struct {
	render func(string) template.HTML

	mu    sync.Mutex
	pages *simplelru.LRU[[sha256.Size]byte, template.HTML]
	bytes int // the total length of pages
}

func newCache(render func(string) template.HTML) *cache {
	c := &cache{render: render}
	evicted := func(_ [sha256.Size]byte, page template.HTML) { c.bytes -= len(page) }
	c.pages, _ = simplelru.NewLRU(maxRenderedTexts, evicted) // it fails only without a positive size
	return c
}

func (c *cache) get(source string) template.HTML {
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

var renderedTexts = newCache(renderUncached)

// Render returns a user's Markdown as HTML. Each version of a text is rendered once. A text that is too
// complex, or whose letters or numbers would change, is shown as typed.
func Render(source string) template.HTML { return renderedTexts.get(source) }
