package locale

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// TestCatalogsMatchSentences checks that each language translates exactly the sentences of the
// command, and keeps their arguments and flags.
func TestCatalogsMatchSentences(t *testing.T) {
	sentences := readSource(t).sentences
	if len(sentences) < 100 {
		t.Fatalf("found only %d sentences", len(sentences))
	}
	for _, tag := range Tags[1:] {
		catalog, used := readCatalog(os.DirFS("."), tag), map[string]bool{}
		for _, s := range sentences {
			translated, ok := catalog[s.key]
			if want, got := placeholders(s.key), placeholders(translated); !ok {
				t.Errorf("%s: missing in %s: %q", s.at, tag, s.key)
			} else if !slices.Equal(got, want) {
				t.Errorf("%s: %s has %v, want %v: %q", s.at, tag, got, want, translated)
			}
			used[s.key] = true
		}
		for key := range catalog {
			if !used[key] {
				t.Errorf("unused in %s: %q", tag, key)
			}
		}
	}
}

// literal matches what a translation must keep: flags, and environment variables.
var literal = regexp.MustCompile(`--[a-z][a-z-]*[a-z]|COOP_[A-Z_]+`)

// placeholders returns the verbs of a format, each with the number of its
// argument, and its literals, sorted and without duplicates.
func placeholders(format string) []string {
	all := literal.FindAllString(format, -1)
	next := 1
	for _, m := range verb.FindAllStringSubmatch(format, -1) {
		if m[2] == "%" {
			continue
		}
		if m[1] != "" {
			next, _ = strconv.Atoi(m[1])
		}
		all = append(all, fmt.Sprintf("%%[%d]%s", next, m[2]))
		next++
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func TestLanguageFollowsEnvironment(t *testing.T) {
	for env, want := range map[string]string{
		"":                                     "en",
		"LANG=de_AT.UTF-8@euro":                "de",
		"LANG=es":                              "es",
		"LANG=fr_FR":                           "en",
		"LANG=de_DE LC_MESSAGES=es_MX":         "es",
		"LANG=de_DE LC_MESSAGES=fr_FR":         "en",
		"LC_MESSAGES=es_MX LC_ALL=de_DE":       "de",
		"LANG=de_DE LC_ALL=C":                  "en",
		"LANG=de_DE LANGUAGE=fr:es_AR:de":      "es",
		"LANG=de_DE LANGUAGE=en:de":            "en",
		"LANG=de_DE LANGUAGE=fr":               "de",
		"LANG=C.UTF-8 LANGUAGE=de":             "en",
		"LC_ALL=POSIX LANG=es_ES LANGUAGE=de:": "en",
		"LANGUAGE=de":                          "en",
	} {
		vars := map[string]string{}
		for _, pair := range strings.Fields(env) {
			name, value, _ := strings.Cut(pair, "=")
			vars[name] = value
		}
		if got := FromEnv(func(name string) string { return vars[name] }); got != want {
			t.Errorf("%q: got %s, want %s", env, got, want)
		}
	}
}

func TestWrapCountsCharacters(t *testing.T) {
	line := strings.TrimSpace(strings.Repeat("Prüfcode ", 25))
	wrapped := wrap(line)
	if first, _, _ := strings.Cut(wrapped, "\n"); strings.Count(first, "Prüfcode") != 9 ||
		strings.ReplaceAll(wrapped, "\n", " ") != line {
		t.Errorf("got\n%s", wrapped)
	}
}
