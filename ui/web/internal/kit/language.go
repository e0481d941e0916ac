package kit

import (
	"maps"
	"net/http"

	"golang.org/x/text/language"

	"coop/ui/words"
)

// languageCookie returns the name of the cookie that stores the chosen language.
func (s *Server) languageCookie() string { return s.CookieName() + "-language" }

// TranslatorFor returns the translator for the chosen language, or else for the best match of Accept-Language.
func (s *Server) TranslatorFor(r *http.Request) Translator {
	chosen, _ := r.Cookie(s.languageCookie())
	var tags []language.Tag
	for _, l := range s.deviceLanguages() {
		if chosen != nil && chosen.Value == l.Tag {
			return Translator{l}
		}
		tags = append(tags, language.Make(l.Tag))
	}
	_, i := language.MatchStrings(language.NewMatcher(tags), r.Header.Get("Accept-Language"))
	return Translator{s.deviceLanguages()[i]}
}

// chooseLanguage stores the chosen language and returns to the page that the form was on.
func (s *Server) chooseLanguage(w http.ResponseWriter, r *http.Request) {
	http.SetCookie(w, s.NewCookie(s.languageCookie(), r.PostFormValue("language")))
	http.Redirect(w, r, localAddress(r.PostFormValue("back")), http.StatusSeeOther)
}

// WithLanguage adds the chosen language, if any, to the address of another server's [Server.Ticket].
func (r *Request) WithLanguage(address string) string {
	if _, err := r.Cookie(r.Server.languageCookie()); err != nil {
		return address
	}
	return address + "&language=" + r.Language.Tag
}

// adoptLanguage stores the language that [Request.WithLanguage] added to a ticket.
func (s *Server) adoptLanguage(w http.ResponseWriter, r *http.Request) {
	if tag := r.URL.Query().Get("language"); tag != "" {
		http.SetCookie(w, s.NewCookie(s.languageCookie(), tag))
	}
}

// Languages returns the languages to choose from.
func (f Frame) Languages() []*words.Language { return words.Languages() }

// namedTranslator is a translator together with the co-op's own nouns that it uses.
type namedTranslator struct {
	own        map[string]words.Nouns
	translator Translator
}

// WithLatestNouns returns v with the co-op's own nouns as of the latest page, for actions, which have no view.
func (s *Server) WithLatestNouns(v Translator) Translator {
	if last, ok := s.nouns.Load(v.Language); ok {
		return last.(namedTranslator).translator
	}
	return v
}

// withNouns returns v with the co-op's own nouns. It reuses the previous translator while they are unchanged,
// because templates are parsed for each translator.
func (s *Server) withNouns(v Translator, own map[string]words.Nouns) Translator {
	was, _ := s.nouns.LoadOrStore(v.Language, namedTranslator{translator: v})
	last := was.(namedTranslator)
	if maps.Equal(last.own, own) {
		return last.translator
	}
	if last.translator != v {
		s.Site.templates.Delete(last.translator.Language)
	}
	now := namedTranslator{own, Translator{v.Language.Calling(own)}}
	s.nouns.Store(v.Language, now)
	return now.translator
}
