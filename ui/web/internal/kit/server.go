package kit

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"coop/node"
	"coop/node/backup"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/words"
)

// Route is a path pattern, with the function that builds its page and the actions of its forms.
type Route struct {
	Path    string
	Show    PageBuilder
	Actions Actions
	Checks  Checks // for the actions that can be refused whatever the user enters

	Consents []string // the actions that are refused once [Page.Shown] of the posting page no longer holds
}

// PageBuilder builds a page. The presenter is nil while no node is attached.
type PageBuilder func(*api.Presenter, *Request) (Page, error)

// Actions maps the "do" field of a form to its action. An action returns the address to go to next: "" or a fragment
// for the same page, or one of [ShowAgain] and [ResponseWritten].
type Actions map[string]func(*Request) (next string, err error)

// Page says how to answer a request: with a template and its data, a redirect or a download.
type Page struct {
	Template string    // the template in pages/, without its extension
	Title    string    // the title, as a translation key; the co-op's name is appended
	TitleArg string    // user text that replaces {0} in the title
	Data     any       // the template's data; it must not refer to the presenter, which expires first
	Live     string    // space-separated ids of the elements that live updates replace
	Style    string    // the name of a further style sheet in styles/pages, without its extension; may be empty
	Shown    string    // the poll to which its forms can consent, from [Shown]; may be empty
	Redirect string    // if not empty, an address to redirect to instead
	Download *Download // if not nil, a file to download instead

	// Opened, if set, runs outside the event loop once the user has opened the page. A live update does not run it.
	Opened func()

	Related any // what partials look up besides their own data, such as the listings of the payments on the page
}

// Download is a file to download.
type Download struct {
	Name string
	Body []byte

	// Build replaces Body if it is not nil. It runs outside the event loop, so it must not use the presenter.
	Build func() []byte
}

// Server serves the pages of one data directory.
type Server struct {
	Site *Site
	// Host gives package computer access to the machine. It may be nil, and the kit does not read it.
	Host   any
	Sample bool // whether it shows the sample co-op
	// TourOrigin is the origin of a sample's tour, which may frame its pages. It is ignored for a real co-op.
	TourOrigin string

	phone          *bool    // see [NewServer]
	key            [32]byte // the secret in the cookie of an authorized browser
	log            *slog.Logger
	Now            func() time.Time  // the clock for tickets and sent forms
	Languages      []*words.Language // the available languages; the first is the default
	nouns          sync.Map          // the co-op's own nouns by language, see [Server.withNouns]
	sessionCookies bool              // whether cookies last only for the browser session
	tickets        tickets
	sent           sentForms
	handling       atomic.Int32 // the number of requests in progress that a user waits for, see [Server.awaitIdle]
	Unsaved        sync.Map     // what was typed and not saved yet, under keys that the pages choose
	// the node's backend for each language, or nil without a co-op
	backends atomic.Pointer[map[Translator]*Backend]
	Beginner atomic.Pointer[Beginner] // nil until [Server.Begin]
	Invite   atomic.Pointer[string]   // an invitation code that was opened as a link, or nil
	// confirmation confirms the latest action on the next page, which often shows no other sign of it. It may be nil.
	confirmation atomic.Pointer[confirmation]
}

// Backend is the running node, with a client that answers in one language.
type Backend struct {
	Node     *node.Node
	Client   *api.Client
	Relaying func() bool // whether the node acts as a relay; nil if it has no network

	SharedFolder api.SharedFolder // nil if the process cannot sync through a folder
}

// NewServer returns a server for the data directory whose secret is key. It has no pages to show until
// [Server.Attach] or [Server.Begin] is called. The caller may set *phone until it calls a method.
func NewServer(pages *Site, key [32]byte, log *slog.Logger, phone *bool) *Server {
	return &Server{Site: pages, key: key, log: log, phone: phone, Now: time.Now, Languages: words.Languages()}
}

// OnPhone reports whether the node runs in a phone's browser.
func (s *Server) OnPhone() bool { return *s.phone }

// NewSessionServer is like [NewServer] without a data directory. Its cookies last only for the
// browser session.
func NewSessionServer(pages *Site, log *slog.Logger, phone *bool) *Server {
	s := NewServer(pages, [32]byte(append(randomBytes(), randomBytes()...)), log, phone)
	s.sessionCookies = true
	return s
}

// Attach makes the pages show a running node.
func (s *Server) Attach(n *node.Node, process api.Process) {
	all := map[Translator]*Backend{}
	for _, l := range s.deviceLanguages() {
		all[Translator{l}] = &Backend{n, api.Direct(pageAPI(n, l, process)), process.Relaying, process.SharedFolder}
	}
	s.backends.Store(&all)
}

// pageAPI returns the API that forms call.
func pageAPI(n *node.Node, l *words.Language, process api.Process) http.Handler {
	process.ForPages = true
	return allapi.New(n, l, process)
}

// NewRequest starts handling a request.
func (s *Server) NewRequest(w http.ResponseWriter, req *http.Request) *Request {
	r := &Request{Request: req, Writer: w, Server: s, Translator: s.TranslatorFor(req), Now: s.Now()}
	if all := s.backends.Load(); all != nil {
		r.Backend = (*all)[r.Translator]
	}
	return r
}

// Handler returns the handler for all pages. It admits only authorized browsers on this computer.
func (s *Server) Handler() Handler { return Handler{s.guard(s.routes()), s} }

// Handler serves the pages of a [Server]. Tests reach the server's clock and languages through it.
type Handler struct {
	http.Handler
	Server *Server
}

// routes returns the handler for all pages, without access control.
func (s *Server) routes() http.Handler {
	mux := http.NewServeMux()
	for _, one := range s.Site.Subjects {
		for _, p := range one.Routes {
			s.serve(mux, p, one.Stage)
		}
		if one.Handlers != nil {
			one.Handlers(s, mux)
		}
	}
	mux.HandleFunc("GET "+manifestPath, s.manifest)
	mux.HandleFunc("GET /events", s.events)
	mux.HandleFunc("GET /sent", s.sentResult)
	mux.HandleFunc("GET /idle", s.awaitIdle)
	mux.HandleFunc("POST /language", s.chooseLanguage)
	mux.HandleFunc("GET "+StaticPath, ServeStatic)
	mux.HandleFunc("GET /photos/{id}", s.photo)
	mux.HandleFunc("/", s.NotFound)
	return mux
}

// detour returns where to redirect a request for a page of a stage, or "" if the server is at that stage.
func (s *Server) detour(r *Request, when Stage) string {
	switch attached := r.Backend != nil; {
	case when == AnyStage, when == WithCoop && attached:
		return ""
	case attached:
		return "/"
	case s.Beginner.Load() == nil:
		return "/homes"
	case when == WithCoop:
		return "/welcome"
	}
	return ""
}

// serve registers a route. At another stage than its own, it redirects.
func (s *Server) serve(mux *http.ServeMux, p Route, when Stage) {
	p = s.forDevice(p)
	pattern := p.Path
	if pattern == "/" {
		pattern = "/{$}"
	}
	handle := func(do func(*Request, Route)) http.HandlerFunc {
		return func(w http.ResponseWriter, req *http.Request) {
			r := s.NewRequest(w, req)
			if to := s.detour(r, when); to != "" {
				http.Redirect(w, req, to, http.StatusSeeOther)
				return
			}
			if req.Header.Get("HX-Request") == "" { // nobody waits for a live update
				s.handling.Add(1)
				defer s.handling.Add(-1)
			}
			defer r.survivePanic()
			do(r, p)
		}
	}
	mux.HandleFunc("GET "+pattern, handle((*Request).Show))
	if p.Actions != nil {
		mux.HandleFunc("POST "+pattern, handle((*Request).handleForm))
	}
}

// Handle returns a handler for something that is not a page.
func (s *Server) Handle(serve func(*Request)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { serve(s.NewRequest(w, r)) })
}

// Beginner sets up an empty data folder by founding a co-op, asking to join one, or restoring a backup. Each method
// returns once a node runs on the folder and has been passed to [Server.Attach].
type Beginner interface {
	Found(context.Context, start.FoundAs) error
	Join(context.Context, start.JoinAs) error
	Restore(ctx context.Context, from io.Reader, words string) (backup.Held, error)
}

// Begin makes the server show the welcome pages, whose forms call b, until [Server.Attach] gives it a node.
func (s *Server) Begin(b Beginner) { s.Beginner.Store(&b) }
