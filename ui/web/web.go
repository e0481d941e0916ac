// Package web is the window: the pages on which a member does everything that the co-op can do.
// They speak to the same questions and wishes as the JSON of package api, and no rule of the
// co-op lives here. The table of pages is below; a page and what can be done on it stand
// together in the file of its subject, and how it looks in pages/.
//
// Every page works without JavaScript: what is done is a form that is posted to the page on
// which it stands. The scripts only bring in what others did meanwhile.
package web

import (
	"html/template"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"coop/node"
	"coop/ui/api"
	"coop/ui/words"
)

// table lists the pages of a co-op.
var table = slices.Concat(homeRoutes, offersRoutes, decisionsRoutes, moneyRoutes, peopleRoutes, settingsRoutes)

// page is one address.
type page struct {
	path string
	show show
	acts acts
}

// atDoor are the pages for who waits to be let in.
var atDoor = []string{"/wait", "/words", "/words/check", "/homes", "/remove", stickPath}

// show says what stands on a page. The view is nil on the first pages.
type show func(*api.View, *visit) (shown, error)

// acts are what can be done on a page. Each returns where to go on; "": to the page itself.
type acts map[string]func(*visit) (next string, err error)

// shown is what a page says.
type shown struct {
	file  string // in pages/, without its ending
	title string // of the window, a sentence; with the name of the co-op
	of    string // {0} in the title: what people called it
	data  any    // for the template; nothing of the view may be kept in it
	live  string // ids of the regions that follow what others do, with spaces between
	to    string // another page instead; "": none
	save  *saved // a file for the browser to keep instead
}

// saved is a file that somebody takes along.
type saved struct {
	name string
	body []byte
}

// Server serves the window of one home.
type Server struct {
	key       [32]byte // of this home: what the cookie says
	log       *slog.Logger
	now       func() time.Time
	languages []*words.Language // the first where a browser asks for none of them
	nouns     sync.Map          // by the language, what the co-op calls things in it: see calling
	computer  Computer          // nil: nothing is known of it
	passing   bool              // what browsers keep of this window ends with them
	tickets   tickets
	sent      sentForms
	inside    atomic.Pointer[map[voice]*inside] // nil while the home has no co-op
	begin     atomic.Pointer[Beginner]
	invite    atomic.Pointer[string] // a code that somebody opened as a link; nil: none
	// what was just done, for the next page that is opened: often it has no other sign of it; nil: nothing
	done atomic.Pointer[template.HTML]
}

// inside is what pages of a running node speak to, which answers in their language.
type inside struct {
	node     *node.Node
	client   *api.Client
	relaying func() bool // nil: it has no network
}

// New returns the window of a home, which has a key that only this user's browsers get to know. It
// shows nothing before Attach or Begin.
func New(key [32]byte, log *slog.Logger) *Server {
	return &Server{key: key, log: log, now: time.Now, languages: words.Languages()}
}

// NewChoice returns a window without a home, on which a person chooses one. Browsers forget it when they are closed.
func NewChoice(log *slog.Logger) *Server {
	s := New([32]byte(append(random(), random()...)), log)
	s.passing = true
	return s
}

// Attach has the pages show a node that runs, in a process.
func (s *Server) Attach(n *node.Node, process api.Process) {
	all := map[voice]*inside{}
	for _, l := range s.languages {
		all[voice{l}] = &inside{n, api.Direct(api.New(n, l, process)), process.Relaying}
	}
	s.inside.Store(&all)
}

// visited is a call of a page.
func (s *Server) visited(w http.ResponseWriter, r *http.Request) *visit {
	v := &visit{Request: r, w: w, s: s, voice: s.voiceFor(r), now: s.now()}
	if all := s.inside.Load(); all != nil {
		v.inside = (*all)[v.voice]
	}
	return v
}

// Handler serves the pages to browsers of this computer.
func (s *Server) Handler() http.Handler {
	mux := http.NewServeMux()
	for _, p := range table {
		s.serve(mux, p, s.within)
	}
	for _, p := range first {
		s.serve(mux, p, s.outside)
	}
	for _, p := range always {
		s.serve(mux, p, func(*visit) string { return "" })
	}
	mux.HandleFunc("GET "+manifestPath, s.manifest)
	mux.HandleFunc("GET /events", s.events)
	mux.HandleFunc("GET /notices", s.notices)
	mux.HandleFunc("GET /sent", s.sentResult)
	mux.HandleFunc("POST /language", s.choose)
	mux.HandleFunc("GET "+static, serveStatic)
	mux.HandleFunc("GET /photos/{id}", s.photo)
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) { s.lost(w, r) })
	return s.guard(mux)
}

// within says where else to go who opens a page of a co-op without having one; "": nowhere.
func (s *Server) within(v *visit) string {
	switch {
	case v.inside != nil:
		return ""
	case s.begin.Load() == nil:
		return "/homes"
	}
	return "/welcome"
}

// outside says where else to go who opens a first page with a co-op, or without a home to begin in.
func (s *Server) outside(v *visit) string {
	switch {
	case v.inside != nil:
		return "/"
	case s.begin.Load() == nil:
		return "/homes"
	}
	return ""
}

// serve puts a page into the mux, for who need not go elsewhere.
func (s *Server) serve(mux *http.ServeMux, p page, elsewhere func(*visit) string) {
	pattern := p.path
	if pattern == "/" {
		pattern = "/{$}"
	}
	handle := func(do func(*visit, page)) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			v := s.visited(w, r)
			if to := elsewhere(v); to != "" {
				http.Redirect(w, r, to, http.StatusSeeOther)
				return
			}
			do(v, p)
		}
	}
	mux.HandleFunc("GET "+pattern, handle((*visit).show))
	if p.acts != nil {
		mux.HandleFunc("POST "+pattern, handle((*visit).act))
	}
}
