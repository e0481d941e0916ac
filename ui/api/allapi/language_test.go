package allapi_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/words"
)

// fakeLanguage is a language whose sentences have only their arguments and one letter.
func fakeLanguage() *words.Language {
	out := words.Table{}
	for code, e := range words.English.Says {
		e.Text = "☺ " + strings.Join(regexp.MustCompile(`\{[0-9][^} ]*\}`).FindAllString(e.Text, -1), "")
		if e.Hint != "" {
			e.Hint = "☺"
		}
		out[code] = e
	}
	out["{0} and {1}"] = words.Entry{Text: "{0} ☺ {1}"} // what stands in lists
	out[reason.CodeOther] = words.Entry{Text: "☺"}      // what only engineers read is in no language
	return &words.Language{Says: out}
}

// TestAnotherLanguageContainsNoEnglish checks that no response contains English when another language is chosen.
func TestAnotherLanguageContainsNoEnglish(t *testing.T) {
	tier.Long(t)
	ana := nodetest.FoundSeeded(t, 1, "Ana", "hour", "euro")
	ids := ana.Anything(4, 300)
	handler := allapi.New(ana.Node, fakeLanguage(), api.Process{})
	said := map[string]bool{}
	for _, read := range readOnlyQueries(t) {
		for _, path := range queryEveryRecord(read, ids) {
			w := httptest.NewRecorder()
			handler.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
			var answer any
			if err := json.Unmarshal(w.Body.Bytes(), &answer); err != nil {
				t.Fatalf("%s: %v", path, err)
			}
			wantNoEnglish(t, path, answer, said)
		}
	}
	if len(said) < 30 {
		t.Errorf("only %d sentences were said", len(said))
	}
}

var sentence = regexp.MustCompile(`[a-z]{2,} [a-z]{2,} [a-z]{2,}`)

func wantNoEnglish(t *testing.T, path string, v any, said map[string]bool) {
	t.Helper()
	switch v := v.(type) {
	case map[string]any:
		code, isReason := v["code"].(string)
		if isReason && v["text"] != nil {
			said[code] = true
		}
		if code == reason.CodeOther {
			return
		}
		for name, e := range v {
			if name != "words" { // of a key or a card: they are the same in all languages
				wantNoEnglish(t, path, e, said)
			}
		}
	case []any:
		for _, e := range v {
			wantNoEnglish(t, path, e, said)
		}
	case string:
		if sentence.MatchString(v) {
			t.Errorf("%s: %q is said in English", path, v)
		}
	}
}
