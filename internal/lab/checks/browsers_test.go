package checks

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// tooNew matches, by file extension, features that one of the oldest supported browsers lacks, and without which a page
// breaks. docs/members/phone.md names those browsers. A script may still use a feature after testing for it with "?."
// or typeof.
var tooNew = map[string]*regexp.Regexp{
	".css": regexp.MustCompile(`\b(light-dark|color-mix|oklch|oklab|anchor|round)\(|\(from |subgrid|\dr?lh\b|&|` +
		`@(scope|property|starting-style)|:(user-valid|user-invalid|popover-open|open|dir)\b`),
	".js": regexp.MustCompile(`\.(checkVisibility|withResolvers|groupBy|fromAsync|canParse|showPopover|toSorted|` +
		`toReversed|union|intersection|fromBase64|toBase64|toHex|bytes|transfer)\(|AbortSignal\.any|URL\.parse|` +
		`ReadableStream\.from|requestIdleCallback`),
	".html": regexp.MustCompile(`<search\b|\s(popover|popovertarget|commandfor)[\s=>]`),
}

// TestSourcesSuitOldestBrowsers reads the sources, because the browsers that run in tests are recent ones.
func TestSourcesSuitOldestBrowsers(t *testing.T) {
	for _, dir := range []string{"ui/web/internal", "cmd/phone/site", "sync/pipe"} {
		found := 0
		err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
			pattern := tooNew[filepath.Ext(path)]
			if err != nil || pattern == nil || strings.Contains(path, "testdata") {
				return err
			}
			found++
			source, err := os.ReadFile(path)
			for _, feature := range pattern.FindAll(source, -1) {
				if !strings.Contains(string(source), "typeof "+string(feature)) {
					t.Errorf("%s uses %q, which an older phone lacks", path, feature)
				}
			}
			return err
		})
		if err != nil || found == 0 {
			t.Errorf("read %d files in %s: %v", found, dir, err)
		}
	}
}

// TestDarkColoursAgree compares the colours of the dark setting with those of a system that prefers dark.
func TestDarkColoursAgree(t *testing.T) {
	for _, path := range []string{"ui/web/internal/kit/styles/00-base.css", "cmd/phone/site/static/shell.css"} {
		source, err := os.ReadFile(path)
		lists := regexp.MustCompile(`color-scheme: dark;[^}]*`).FindAllString(string(source), -1)
		if len(lists) != 2 || !slices.Equal(strings.Fields(lists[0]), strings.Fields(lists[1])) {
			t.Errorf("%s has the dark colours %q (%v), want two equal lists", path, lists, err)
		}
	}
}
