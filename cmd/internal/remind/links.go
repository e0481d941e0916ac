package remind

import (
	"crypto/subtle"
	_ "embed"
	"html/template"
	"net/http"

	"coop/crdt/reason"
)

// Path is the prefix of the links in emails.
const Path = "/reminders/"

const (
	confirmPath     = Path + "confirm"
	unsubscribePath = Path + "unsubscribe"
)

//go:embed link.html
var linkHTML string

var linkTemplate = template.Must(template.New("").Parse(linkHTML))

// linkPage is the data of link.html.
type linkPage struct{ Language, Text, Button string }

func (s *Service) link(path string, m subscriber) string {
	return s.cfg.Origin + path + "?lang=" + m.writer().language.Tag + "&token=" + m.Email.Token
}

// ServeHTTP answers the links in emails. Only a POST changes anything, because mail scanners open links.
func (s *Service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path != confirmPath && r.URL.Path != unsubscribePath {
		http.NotFound(w, r)
		return
	}
	query := r.URL.Query()
	status, text, button := s.followLink(query.Get("token"), r.URL.Path == confirmPath, r.Method == http.MethodPost)
	writer := writerFor(query.Get("lang"))
	page := linkPage{Language: writer.language.Tag, Text: writer.say(text)}
	if button != nil {
		page.Button = writer.say(button)
	}
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Security-Policy",
		"default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_ = linkTemplate.Execute(w, page) // fails only if the browser has gone
}

// followLink offers to confirm or remove the address that has a token, or does so if act is set.
func (s *Service) followLink(token string, confirm, act bool) (status int, text, button *reason.Reason) {
	s.mu.Lock()
	defer s.mu.Unlock()
	m, found := s.ownerOf(token)
	switch {
	case !found || m.Email.expired(s.cfg.Now()):
		return http.StatusNotFound, reason.New("reminder/link-unknown"), nil
	case confirm && (act || m.Email.Confirmed):
		m.Email.Confirmed, text = true, reason.New("reminder/link-confirmed")
	case confirm:
		return http.StatusOK, reason.New("reminder/link-confirm", m.Email.Address), reason.New("reminder/do-confirm")
	case act:
		m.Email, text = mailbox{By: m.Email.By}, reason.New("reminder/link-stopped")
	default:
		return http.StatusOK, reason.New("reminder/link-stop", m.Email.Address), reason.New("reminder/do-stop")
	}
	if err := s.accept(m); err != nil {
		s.cfg.Log.Warn("a member's reminder settings were not saved", "error", err)
		return http.StatusServiceUnavailable, reason.New("reminder/link-failed"), nil
	}
	return http.StatusOK, text, nil
}

// ownerOf returns the member whose address has a token. The caller holds mu.
func (s *Service) ownerOf(token string) (subscriber, bool) {
	for id, m := range s.members {
		if token != "" && subtle.ConstantTimeCompare([]byte(token), []byte(m.Email.Token)) == 1 {
			return s.copyOf(id)
		}
	}
	return subscriber{}, false
}
