package api

import (
	"maps"
	"net/http"
	"strings"
	"sync"

	"coop/ui/words"
)

// LanguageHeader is the request header that asks for messages as a person at a
// terminal reads them, in the language with the given tag. Codes, arguments and
// amounts for programs do not depend on it. Without it, or with an unknown tag,
// the server uses the language it was created with.
const LanguageHeader = "Coop-Language"

// SetLanguage makes the client send [LanguageHeader]. It must be called before
// the client is used.
func (c *Client) SetLanguage(tag string) { c.language = tag }

// terminalLanguages holds the languages of [LanguageHeader], each built on first use.
var terminalLanguages = map[string]func() *words.Language{
	"en": sync.OnceValue(words.English.ForPeople),
	"de": sync.OnceValue(func() *words.Language { return withCommandHints("de") }),
	"es": sync.OnceValue(func() *words.Language { return withCommandHints("es") }),
}

// TerminalLanguage returns the language that a tag in [LanguageHeader] selects,
// or nil if the tag is unknown.
func TerminalLanguage(tag string) *words.Language {
	if language := terminalLanguages[tag]; language != nil {
		return language()
	}
	return nil
}

// withCommandHints returns a translation in which messages name commands, not buttons.
func withCommandHints(tag string) *words.Language {
	var out words.Language
	for _, language := range words.Languages() {
		if language.Tag == tag {
			out = *language
		}
	}
	says := maps.Clone(out.Says)
	for key, entry := range out.Says {
		if code, ok := strings.CutPrefix(key, "cli:"); ok {
			says[code] = entry
		}
	}
	out.Says = says
	return &out
}

// byLanguage serves each request with a handler for the language that it asks
// for. It calls build once for each language that is used.
func byLanguage(fallback *words.Language, build func(*words.Language) http.Handler) http.Handler {
	handlers := map[string]func() http.Handler{"": sync.OnceValue(func() http.Handler { return build(fallback) })}
	for tag, language := range terminalLanguages {
		handlers[tag] = sync.OnceValue(func() http.Handler { return build(language()) })
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		handler, known := handlers[r.Header.Get(LanguageHeader)]
		if !known {
			handler = handlers[""]
		}
		handler().ServeHTTP(w, r)
	})
}
