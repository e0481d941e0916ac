package web

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"net"
	"net/http"
	"sync"
	"time"

	"coop/crdt/reason"
	"coop/ui/api"
)

const (
	// ticketLasts is how long a one-time address opens: somebody may first have to find the terminal.
	ticketLasts = 10 * time.Minute
	ticketsMost = 64 // that are open at once

	cookieLasts = 400 * 24 * time.Hour // the most that browsers keep one
)

// security are the headers of every answer. A page loads nothing but from this node, no script or
// style stands in it, and no other page can hold it in a frame.
var security = map[string]string{
	"Content-Security-Policy": "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; " +
		"font-src 'self'; connect-src 'self'; manifest-src 'self'; form-action 'self'; base-uri 'none'; " +
		"frame-ancestors 'none'",
	"X-Content-Type-Options":       "nosniff",
	"X-Frame-Options":              "DENY",        // for browsers that do not know frame-ancestors
	"Referrer-Policy":              "same-origin", // with no-referrer, older browsers post "Origin: null"
	"Cross-Origin-Opener-Policy":   "same-origin",
	"Cross-Origin-Resource-Policy": "same-origin",
	"Permissions-Policy":           "camera=(self), microphone=(), geolocation=(), display-capture=(), usb=()",
	"Cache-Control":                "no-store",
}

// guard lets in browsers of this computer that came with a ticket.
func (s *Server) guard(pages http.Handler) http.Handler {
	// What another site has a browser post is refused, whatever cookie comes along.
	sameOrigin := http.NewCrossOriginProtection()
	sameOrigin.SetDenyHandler(http.HandlerFunc(s.refuseForeignForm))
	within := sameOrigin.Handler(pages)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		for name, value := range security {
			w.Header().Set(name, value)
		}
		switch {
		case !ofThisComputer(r):
			http.Error(w, "Coop does not answer at this address. Open it from your applications menu.",
				http.StatusMisdirectedRequest)
		case r.URL.Path == openPath && r.Method == http.MethodGet:
			s.open(w, r)
		case !s.knows(r) && !isStatic(r):
			s.closed(w, r)
		default:
			within.ServeHTTP(w, r)
		}
	})
}

// ofThisComputer reports whether a browser was told a name of this computer: a page of another site
// can have its own name lead here.
func ofThisComputer(r *http.Request) bool {
	at, ok := r.Context().Value(http.LocalAddrContextKey).(net.Addr)
	if !ok {
		return false
	}
	_, port, err := net.SplitHostPort(at.String())
	if err != nil {
		return false
	}
	for _, name := range []string{"127.0.0.1", "localhost", "::1"} {
		if r.Host == net.JoinHostPort(name, port) {
			return true
		}
	}
	return false
}

// tickets are one-time addresses that were given out.
type tickets struct {
	mu   sync.Mutex
	open map[string]ticket // by key; guarded by mu
}

type ticket struct {
	until  time.Time
	invite string // a code that is shown behind it, where there is no co-op yet
}

const openPath = "/open"

// Ticket returns a path that lets a browser in, once, in the next ten minutes.
func (s *Server) Ticket() string { return s.TicketWith("") }

// TicketWith is Ticket, and behind it stands the code of an invite, filled in where one joins. It is in no address.
func (s *Server) TicketWith(invite string) string {
	key := hex.EncodeToString(random())
	s.tickets.mu.Lock()
	defer s.tickets.mu.Unlock()
	if s.tickets.open == nil || len(s.tickets.open) >= ticketsMost {
		s.tickets.open = map[string]ticket{}
	}
	s.tickets.open[key] = ticket{s.now().Add(ticketLasts), invite}
	return openPath + "?key=" + key
}

func random() []byte {
	b := make([]byte, 16)
	rand.Read(b) // never fails
	return b
}

// open lets a browser in that has a one-time address. It is the one GET that changes something: the
// address is used up.
func (s *Server) open(w http.ResponseWriter, r *http.Request) {
	key := r.URL.Query().Get("key")
	s.tickets.mu.Lock()
	way, known := s.tickets.open[key]
	delete(s.tickets.open, key)
	s.tickets.mu.Unlock()
	switch {
	case known && s.now().Before(way.until):
		http.SetCookie(w, s.kept(s.cookie(), hex.EncodeToString(s.key[:])))
		if way.invite != "" {
			s.invite.Store(&way.invite)
			http.Redirect(w, r, "/join", http.StatusSeeOther)
			return
		}
	case !s.knows(r):
		s.closed(w, r)
		return
	}
	http.Redirect(w, r, "/", http.StatusSeeOther)
}

// kept is a cookie that a browser of this window keeps.
func (s *Server) kept(name, value string) *http.Cookie {
	c := &http.Cookie{Name: name, Value: value, Path: "/", HttpOnly: true, SameSite: http.SameSiteStrictMode}
	if !s.passing {
		c.MaxAge = int(cookieLasts / time.Second)
	}
	return c
}

// cookie is named after the home: several can run on one computer, whose cookies browsers do not
// tell apart by port.
func (s *Server) cookie() string {
	id := sha256.Sum256(s.key[:])
	return "coop-" + hex.EncodeToString(id[:4])
}

// knows reports whether a browser was let in before.
func (s *Server) knows(r *http.Request) bool {
	c, err := r.Cookie(s.cookie())
	return err == nil && subtle.ConstantTimeCompare([]byte(c.Value), []byte(hex.EncodeToString(s.key[:]))) == 1
}

// closed says how one gets in.
func (s *Server) closed(w http.ResponseWriter, r *http.Request) {
	s.write(w, http.StatusUnauthorized, "closed", frame{Title: "Coop", voice: s.voiceFor(r)})
}

// refuseForeignForm explains why a form from another origin was not accepted.
func (s *Server) refuseForeignForm(w http.ResponseWriter, r *http.Request) {
	v := s.voiceFor(r)
	why := api.Said{
		Text: v.language.Say("This form was not accepted"),
		Hint: v.language.Say("It did not come from a Coop page, so nothing was changed. If you sent it yourself, " +
			"open Coop and try again. If that fails, update your browser or turn off its privacy extensions."),
	}
	s.write(w, http.StatusForbidden, "refused", frame{Title: "Coop", voice: v, Err: &api.Error{Said: why}})
}

// lost says that there is no such page.
func (s *Server) lost(w http.ResponseWriter, r *http.Request) {
	v := s.visited(w, r)
	v.refuse(api.Status{}, v.wrong(reason.New("request/route", r.Method, r.URL.Path)))
}
