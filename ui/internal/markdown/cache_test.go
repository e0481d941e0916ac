package markdown

import (
	"fmt"
	"html/template"
	"sort"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/target"
)

func TestTextsAreRenderedOnce(t *testing.T) {
	renders, long := 0, template.HTML(strings.Repeat("x", maxRenderedBytes/4))
	c := newCache(func(source string) template.HTML {
		renders++
		return long[len(source):]
	})
	for _, source := range []string{"a", "ab", "a", "ab", "a"} {
		if len(c.get(source)) != len(long)-len(source) {
			t.Errorf("%q shows another text", source)
		}
	}
	if renders != 2 {
		t.Errorf("two versions were rendered %d times", renders)
	}
	for i := range 10 {
		c.get(fmt.Sprint(i))
	}
	if c.pages.Len() != 4 || c.bytes > maxRenderedBytes {
		t.Errorf("the cache holds %d texts of %d bytes", c.pages.Len(), c.bytes)
	}
}

// maxTextLen is the length of the longest text that a proposal may have. Importing the constant would make these tests
// compile the state.
const maxTextLen = 300_000

// BenchmarkTargetRender reports the time for the slowest of several hostile texts of the greatest accepted length.
// Each repeats a pattern throughout, and then as often as it still counts as Markdown. The target is 100 ms.
func BenchmarkTargetRender(b *testing.B) {
	patterns := []string{
		"A *long* text with **many** paragraphs.\n\n", "c* ", "[", "> ", "- a\n", "1. a\n", "a\n", "a\n\n", "# A\n",
		"www.example.org ", "[a](/b)\n\n", "a|b\n-|-\n1|2\n\n", "<&\"", "a**b" + strings.Repeat("c* ", 300) + "\n\n",
		strings.Repeat("> ", 25) + "a\n\n", "🥕", "&\"", "a@b.org ", "a.b", "\n", "\t", "(a ", "\\", "!",
	}
	const filler = "\n\n" + "Members share the work and the harvest, and they decide together how the co-op spends its money. "
	for b.Loop() {
		var slowest time.Duration
		for _, p := range patterns {
			fill := func(n int) string {
				source := strings.Repeat(p, n)
				return source + strings.Repeat(filler, (maxTextLen-len([]rune(source)))/len(filler))
			}
			most := maxTextLen / len([]rune(p))
			accepted := sort.Search(most, func(n int) bool { return isTooComplex(fill(n + 1)) })
			for _, n := range []int{most, accepted} {
				source := fill(n)
				began := time.Now()
				renderUncached(source)
				took := time.Since(began)
				if slowest = max(slowest, took); took > 100*time.Millisecond {
					b.Logf("%d times %.20q takes %v", n, p, took)
				}
			}
		}
		target.AtMost(b, slowest.Seconds()*1000, "ms/text", 100)
	}
}
