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
func (s *Server) languageCookie() string { return s.cookie() + "-language" }

// voiceFor returns the voice for the chosen language, or else for the best match of Accept-Language.
func (s *Server) voiceFor(r *http.Request) voice {
	chosen, _ := r.Cookie(s.languageCookie())
	var tags []language.Tag
	for _, l := range s.spoken() {
		if chosen != nil && chosen.Value == l.Tag {
			return voice{l}
		}
		tags = append(tags, language.Make(l.Tag))
	}
	_, i := language.MatchStrings(language.NewMatcher(tags), r.Header.Get("Accept-Language"))
	return voice{s.spoken()[i]}
}

// choose stores the chosen language and returns to the page that the form was on.
func (s *Server) choose(w http.ResponseWriter, r *http.Request) {
	http.SetCookie(w, s.kept(s.languageCookie(), r.PostFormValue("language")))
	back := "/"
	if at, err := url.Parse(r.PostFormValue("back")); err == nil {
		back += strings.TrimLeft(at.EscapedPath(), "/") // drops any host, so the redirect stays on this server
		if at.RawQuery != "" {
			back += "?" + at.RawQuery
		}
	}
	http.Redirect(w, r, back, http.StatusSeeOther)
}

// Languages returns the languages to choose from.
func (f frame) Languages() []*words.Language { return words.Languages() }

// namedVoice is a voice together with the co-op's own nouns that it uses.
type namedVoice struct {
	own   map[string]words.Nouns
	voice voice
}

// called returns v with the co-op's own nouns as of the latest page, for actions, which have no view.
func (s *Server) called(v voice) voice {
	if last, ok := s.nouns.Load(v.language); ok {
		return last.(namedVoice).voice
	}
	return v
}

// calling returns v with the co-op's own nouns. It reuses the previous voice while they are unchanged, because
// templates are parsed for each voice.
func (s *Server) calling(v voice, own map[string]words.Nouns) voice {
	was, _ := s.nouns.LoadOrStore(v.language, namedVoice{voice: v})
	last := was.(namedVoice)
	if maps.Equal(last.own, own) {
		return last.voice
	}
	if last.voice != v {
		templateSets.Delete(last.voice.language)
	}
	now := namedVoice{own, voice{v.language.Calling(own)}}
	s.nouns.Store(v.language, now)
	return now.voice
}
