// Package web serves the pages on which members use a co-op. The pages issue the same queries and commands as the JSON
// API of package api, and contain no rules of their own.
//
// Each section lists its routes in a *_routes.go file. A route has one function that builds the page's data, and one
// for each action of its forms. The templates are in pages/. English sentences in templates and code are also the keys
// of their translations in package words.
//
// Every page works without JavaScript: an action is a form that is posted to the page that shows it, and is signed at
// most once (see form_once.go). Scripts add live updates and notices.
package web

import (
	"html/template"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"coop/node"
	"coop/ui/api"
	"coop/ui/words"
)

// page is a route: a path pattern, its content, and the actions of its forms.
type page struct {
	path    string
	show    pageBuilder
	actions actions
}

// pageBuilder builds a page. The view is nil while no node is attached.
type pageBuilder func(*api.View, *visit) (pageResult, error)

// actions maps the "do" field of a form to its action. An action returns the address to go to next: "" or a fragment
// for the same page, or one of [showAgain] and [responseWritten].
type actions map[string]func(*visit) (next string, err error)

// pageResult is the result of a [pageBuilder] function.
type pageResult struct {
	file       string      // the template in pages/, without its extension
	title      string      // the title, as a translation key; the co-op's name is appended
	titleArg   string      // user text that replaces {0} in the title
	data       any         // the template's data; it must not refer to the view, which expires first
	live       string      // space-separated ids of the elements that live updates replace
	style      string      // the name of a further style sheet in styles/pages, without its extension; may be empty
	redirect   string      // if not empty, an address to redirect to instead
	attachment *attachment // if not nil, a file to download instead

	listings paymentListings // the listings of the payments that the page shows
}

// attachment is a file to download.
type attachment struct {
	name string
	body []byte
}

// Server serves the pages of one data directory.
type Server struct {
	// Phone adapts the pages to a node that runs in a phone's browser. Set it before calling any method.
	Phone bool

	key            [32]byte // the secret in the cookie of an authorized browser
	log            *slog.Logger
	now            func() time.Time
	languages      []*words.Language // the available languages; the first is the default
	nouns          sync.Map          // the co-op's own nouns by language, see [Server.withNouns]
	computer       Computer          // the host's settings and data directories, or nil
	sessionCookies bool              // whether cookies last only for the browser session
	tickets        tickets
	sent           sentForms
	// the node's backend for each language, or nil without a co-op
	backends atomic.Pointer[map[translator]*backend]
	beginner atomic.Pointer[Beginner]
	invite   atomic.Pointer[string] // an invitation code that was opened as a link, or nil
	// confirmation confirms the latest action on the next page, which often shows no other sign of it. It may be nil.
	confirmation atomic.Pointer[template.HTML]
}

// backend is the running node, with a client that answers in one language.
type backend struct {
	node     *node.Node
	client   *api.Client
	relaying func() bool // whether the node acts as a relay; nil if it has no network
}

// New returns a server for the data directory whose secret is key. Only browsers that redeem a [Server.Ticket] learn
// the key. The server has no pages to show until [Server.Attach] or [Server.Begin] is called.
func New(key [32]byte, log *slog.Logger) *Server {
	return &Server{key: key, log: log, now: time.Now, languages: words.Languages()}
}

// NewChoice returns a server without a data directory, on which the user chooses one. Its cookies last only for the
// browser session.
func NewChoice(log *slog.Logger) *Server {
	s := New([32]byte(append(randomBytes(), randomBytes()...)), log)
	s.sessionCookies = true
	return s
}

// Attach makes the pages show a running node.
func (s *Server) Attach(n *node.Node, process api.Process) {
	all := map[translator]*backend{}
	for _, l := range s.deviceLanguages() {
		all[translator{l}] = &backend{n, api.Direct(api.New(n, l, process)), process.Relaying}
	}
	s.backends.Store(&all)
}

// newVisit starts handling a request.
func (s *Server) newVisit(w http.ResponseWriter, r *http.Request) *visit {
	v := &visit{Request: r, w: w, s: s, translator: s.translatorFor(r), now: s.now()}
	if all := s.backends.Load(); all != nil {
		v.backend = (*all)[v.translator]
	}
	return v
}

// Handler returns the handler for all pages. It admits only authorized browsers on this computer.
func (s *Server) Handler() http.Handler { return s.guard(s.routes()) }

// routes returns the handler for all pages, without access control.
func (s *Server) routes() http.Handler {
	mux := http.NewServeMux()
	for _, p := range coopRoutes {
		s.serve(mux, p, s.redirectWithoutCoop)
	}
	for _, p := range startRoutes {
		s.serve(mux, p, s.redirectAfterSetup)
	}
	for _, p := range accountRoutes {
		s.serve(mux, p, func(*visit) string { return "" })
	}
	s.servePreview(mux)
	mux.HandleFunc("GET "+manifestPath, s.manifest)
	mux.HandleFunc("GET /events", s.events)
	mux.HandleFunc("GET /notices", s.notices)
	mux.HandleFunc("GET /sync/header", s.syncHeader)
	mux.HandleFunc("GET /sent", s.sentResult)
	mux.HandleFunc("POST /language", s.chooseLanguage)
	mux.HandleFunc("GET "+staticPath, serveStatic)
	mux.HandleFunc("GET /photos/{id}", s.photo)
	mux.HandleFunc("GET /attachments/{id}/{number}", s.attachedFile)
	mux.HandleFunc("/", s.notFound)
	return mux
}

// redirectWithoutCoop returns where to redirect a request for a page that needs a co-op, or "" if there is one.
func (s *Server) redirectWithoutCoop(v *visit) string {
	switch {
	case v.backend != nil:
		return ""
	case s.beginner.Load() == nil:
		return "/homes"
	}
	return "/welcome"
}

// redirectAfterSetup returns where to redirect a request for a setup page, or "" if the data directory still needs
// setting up.
func (s *Server) redirectAfterSetup(v *visit) string {
	switch {
	case v.backend != nil:
		return "/"
	case s.beginner.Load() == nil:
		return "/homes"
	}
	return ""
}

// serve registers a route. Requests for which elsewhere returns an address are redirected there.
func (s *Server) serve(mux *http.ServeMux, p page, elsewhere func(*visit) string) {
	p = s.forDevice(p)
	pattern := p.path
	if pattern == "/" {
		pattern = "/{$}"
	}
	handle := func(do func(*visit, page)) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			v := s.newVisit(w, r)
			if to := elsewhere(v); to != "" {
				http.Redirect(w, r, to, http.StatusSeeOther)
				return
			}
			defer v.survivePanic()
			do(v, p)
		}
	}
	mux.HandleFunc("GET "+pattern, handle((*visit).show))
	if p.actions != nil {
		mux.HandleFunc("POST "+pattern, handle((*visit).handleForm))
	}
}
