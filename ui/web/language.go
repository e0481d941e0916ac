package web

import (
	"maps"
	"net/http"
	"net/url"
	"strings"

	"golang.org/x/text/language"

	"coop/ui/words"
)

// languageCookie returns the name of the cookie that stores the chosen language.
func (s *Server) languageCookie() string { return s.cookieName() + "-language" }

// translatorFor returns the translator for the chosen language, or else for the best match of Accept-Language.
func (s *Server) translatorFor(r *http.Request) translator {
	chosen, _ := r.Cookie(s.languageCookie())
	var tags []language.Tag
	for _, l := range s.deviceLanguages() {
		if chosen != nil && chosen.Value == l.Tag {
			return translator{l}
		}
		tags = append(tags, language.Make(l.Tag))
	}
	_, i := language.MatchStrings(language.NewMatcher(tags), r.Header.Get("Accept-Language"))
	return translator{s.deviceLanguages()[i]}
}

// chooseLanguage stores the chosen language and returns to the page that the form was on.
func (s *Server) chooseLanguage(w http.ResponseWriter, r *http.Request) {
	http.SetCookie(w, s.newCookie(s.languageCookie(), r.PostFormValue("language")))
	back := "/"
	if at, err := url.Parse(r.PostFormValue("back")); err == nil {
		back += strings.TrimLeft(at.EscapedPath(), "/") // drops any host, so the redirect stays on this server
		if at.RawQuery != "" {
			back += "?" + at.RawQuery
		}
	}
	http.Redirect(w, r, back, http.StatusSeeOther)
}

// withLanguage adds the chosen language, if any, to the address of another server's [Server.Ticket].
func (v *visit) withLanguage(address string) string {
	if _, err := v.Cookie(v.s.languageCookie()); err != nil {
		return address
	}
	return address + "&language=" + v.language.Tag
}

// adoptLanguage stores the language that [visit.withLanguage] added to a ticket.
func (s *Server) adoptLanguage(w http.ResponseWriter, r *http.Request) {
	if tag := r.URL.Query().Get("language"); tag != "" {
		http.SetCookie(w, s.newCookie(s.languageCookie(), tag))
	}
}

// Languages returns the languages to choose from.
func (f frame) Languages() []*words.Language { return words.Languages() }

// namedTranslator is a translator together with the co-op's own nouns that it uses.
type namedTranslator struct {
	own        map[string]words.Nouns
	translator translator
}

// withLatestNouns returns v with the co-op's own nouns as of the latest page, for actions, which have no view.
func (s *Server) withLatestNouns(v translator) translator {
	if last, ok := s.nouns.Load(v.language); ok {
		return last.(namedTranslator).translator
	}
	return v
}

// withNouns returns v with the co-op's own nouns. It reuses the previous translator while they are unchanged,
// because templates are parsed for each translator.
func (s *Server) withNouns(v translator, own map[string]words.Nouns) translator {
	was, _ := s.nouns.LoadOrStore(v.language, namedTranslator{translator: v})
	last := was.(namedTranslator)
	if maps.Equal(last.own, own) {
		return last.translator
	}
	if last.translator != v {
		templateSets.Delete(last.translator.language)
	}
	now := namedTranslator{own, translator{v.language.Calling(own)}}
	s.nouns.Store(v.language, now)
	return now.translator
}
