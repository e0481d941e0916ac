// Package api is a node's local interface: JSON over HTTP on a Unix socket that
// only the node's owner can open, and a Go client for it.
//
// Queries are declared as [Route] values and commands ("wishes") in [allapi.Commands].
// The server and the [Client] share these declarations, so the compiler checks
// that they agree. [allapi.New] serves them; [Call] and [Client.Do] call them. Every
// response is an object whose field "v" holds [Version], and every failure is an
// [Error]. A response describes one moment, and long lists are paged.
//
// A suffix gives the role of a name. R marks a route, Q the type of its query (the
// request), and A the type of its answer (the response). For example, [marketapi.ListingsRoute]
// takes a [marketapi.ListingsRequest] and returns a [marketapi.ListingsResponse].
package api

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"reflect"
	"slices"
	"strconv"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
	"coop/node"
	"coop/node/command"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/words"
)

// Version is the value of the field "v" in every response. It increases when a
// field is removed or changes its meaning. Fields may be added at any time.
const Version = 2

// maxRequestBytes limits a request body, unless its route has [Route.MaxBytes]. It allows for a 15 MB file in base64.
const maxRequestBytes = 21 << 20

// Server serves the API of one node. See [Catalog.Handler].
type Server struct {
	Node         *node.Node
	PlainSpeaker words.Speaker // renders messages without the co-op's names and units
	Process      Process
	catalog      *Catalog
}

// Process holds the operations that the API needs from the process that runs
// the node.
type Process struct {
	// Down asks the process to exit. It must not block.
	Down func()
	// Open returns a single-use address that opens the web UI, showing the
	// invitation if one is given. It is nil if the process has no web UI.
	Open func(invite string) string
	// Remove asks the process to exit and then delete the data directory. It
	// must not block.
	Remove func()
	// Examine returns why other computers cannot reach this node, or nil if they
	// can. It is nil if nothing is known about the network.
	Examine func(context.Context) *reason.Reason

	// Relaying reports whether the node acts as a relay. It is nil if the process
	// has no network.
	Relaying func() bool
	// SetRelay turns relaying on or off, now and after restarts. It is nil if the
	// process has no network.
	SetRelay func(on bool) error

	// SharedFolder is nil if the process has no network, and on a phone.
	SharedFolder SharedFolder

	// Hosting is nil if the process has no network, and on a phone.
	Hosting Hosting

	// SyncNetwork does a delegate's work once. It is nil on a phone.
	SyncNetwork func(context.Context) error
	// ReadNetwork calls read for each data folder on this computer that has the network of a name and a member. It is
	// nil on a phone.
	ReadNetwork func(ctx context.Context, name string, member record.ID, read func(*view.View)) error

	// ForPages makes messages leave out the figures that the user's pages hide.
	// See [view.View.ForPages].
	ForPages bool
}

// Handler returns the handler for a node's API. Messages are in the given language,
// unless a request has a [LanguageHeader].
func (c *Catalog) Handler(n *node.Node, language *words.Language, process Process) http.Handler {
	return byLanguage(language, func(l *words.Language) http.Handler {
		return (&Server{n, words.Speaker{Language: l}, process, c}).handler()
	})
}

// handler serves all routes and commands.
func (s *Server) handler() http.Handler {
	// All paths are fixed. Registering hundreds of them with a ServeMux would slow every start.
	type endpoint struct{ method, path string }
	handlers := map[endpoint]http.Handler{}
	for _, r := range s.routes() {
		handlers[endpoint{r.method, Base + r.path}] = r.handler
	}
	for _, w := range s.catalog.Commands {
		handlers[endpoint{http.MethodPost, Base + "do/" + w.Name}] = s.commandHandler(w)
	}
	m := http.NewServeMux() // cleans paths
	m.HandleFunc(Base, func(w http.ResponseWriter, r *http.Request) {
		asked := endpoint{r.Method, r.URL.Path}
		if r.Method == http.MethodHead {
			asked.method = http.MethodGet
		}
		if h := handlers[asked]; h != nil {
			h.ServeHTTP(w, r)
			s.Node.Probe()
			return
		}
		s.respond(w, nil, reason.New("request/route", r.Method, r.URL.Path))
	})
	return s.surviveFaults(s.withBehalf(s.withIdempotencyKey(m)))
}

// Begin returns the handler for a process that has no node yet, because its user
// is still creating or joining a co-op. Routes that need a node return an error.
func Begin(language *words.Language, process Process) http.Handler {
	return byLanguage(language, func(l *words.Language) http.Handler {
		return (&Server{nil, words.Speaker{Language: l}, process, nil}).handlerWithoutNode()
	})
}

// handlerWithoutNode serves the routes that need no node.
func (s *Server) handlerWithoutNode() http.Handler {
	m := http.NewServeMux()
	for _, r := range s.routesWithoutNode() {
		m.Handle(r.method+" "+Base+r.path, r.handler)
	}
	m.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) { s.respond(w, nil, reason.New("node/begins")) })
	return m
}

// handlerEntry is a route's handler, together with what the API reference says about it.
type handlerEntry struct {
	method, path, summary string
	request, response     any  // zero values of the request and response types
	streamed              bool // whether the response is a stream of rows
	file                  bool // whether a file is transferred: downloaded if answer is nil, otherwise uploaded
	guests, screened      bool // whether it has [Route.Guests] and [Route.Screen]
	handler               http.Handler
}

// untypedRoute is a [Route] without its type parameters, so that the code that serves it is compiled only once.
type untypedRoute struct {
	method, path, does        string
	guarded, guests, screened bool
	question, answer          reflect.Type
}

func untyped[Q, A any](r Route[Q, A]) untypedRoute {
	return untypedRoute{
		method: r.method(), path: r.Path, does: r.Does,
		guarded: r.Guarded, guests: r.Guests, screened: r.Screen != nil,
		question: reflect.TypeFor[Q](), answer: reflect.TypeFor[A](),
	}
}

// serveQuery serves a query from one consistent view, in a single pass through the
// node's event loop.
//
//go:noinline
func serveQuery(r untypedRoute, read func(pr *Presenter, q any) (any, error)) func(*Server) handlerEntry {
	return serveCall(r, func(ctx context.Context, s *Server, q any) (out any, err error) {
		asked := s.Node.Read(ctx, func(v *view.View) {
			var pr *Presenter
			if pr, err = s.PresenterOf(v).OnBehalfOfOwner(node.Behalf(ctx)); err == nil {
				out, err = read(pr, q)
			}
			if err != nil {
				err = pr.Error(err)
			}
		})
		return out, cmp.Or(err, asked)
	})
}

// serveCall serves a route with f, which receives a pointer to the request. A guarded route is refused while the keys
// are locked.
//
//go:noinline
func serveCall(r untypedRoute, f func(context.Context, *Server, any) (any, error)) func(*Server) handlerEntry {
	return func(s *Server) handlerEntry {
		question, answer := reflect.Zero(r.question).Interface(), reflect.Zero(r.answer).Interface()
		return handlerEntry{r.method, r.path, r.does, question, answer, false, false, r.guests, r.screened,
			http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
				q := reflect.New(r.question).Interface()
				err := r.decodeRequest(w, req, q)
				if err == nil {
					err = s.checkUnlocked(r.guarded)
				}
				if err != nil {
					s.respond(w, nil, err)
					return
				}
				out, err := f(req.Context(), s, q)
				s.respond(w, out, err)
			})}
	}
}

// serveStream serves a query whose response has no end. f sends rows as they become
// available, and must return when send fails because the client has gone. An
// error is reported only if nothing has been sent yet.
func serveStream[Q, A any](
	s *Server, r Stream[Q, A], f func(ctx context.Context, q Q, send func([]A) error) error,
) handlerEntry {
	var question Q
	var answer A
	return handlerEntry{http.MethodGet, r.Path, r.Does, question, answer, true, false, false, false,
		http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
			var q Q
			begun := false
			err := decodeQuery(req.URL.Query(), &q)
			if err == nil {
				err = f(req.Context(), q, func(rows []A) error {
					if !begun {
						begun = true
						w.Header().Set("Content-Type", "application/jsonl")
						w.WriteHeader(http.StatusOK)
					}
					return sendRows(w, rows)
				})
			}
			if err != nil && !begun {
				s.respond(w, nil, err)
			}
		})}
}

// RecordsHeader is the response header that gives the number of records in a
// sync file.
const RecordsHeader = "Coop-Records"

// serveDownload serves a download. f must call begin before it writes. If f fails after
// that, the connection is aborted, so the client cannot mistake a truncated file
// for a complete one.
func serveDownload[Q any](
	s *Server, r Download[Q], f func(ctx context.Context, q Q, to io.Writer, begin func(records int)) error,
) handlerEntry {
	var question Q
	return handlerEntry{http.MethodGet, r.Path, r.Does, question, nil, false, true, false, false,
		http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
			var q Q
			begun := false
			err := decodeQuery(req.URL.Query(), &q)
			if err == nil {
				err = s.checkUnlocked(r.Guarded(q))
			}
			if err == nil {
				err = f(req.Context(), q, w, func(records int) {
					begun = true
					w.Header().Set("Content-Type", "application/octet-stream")
					w.Header().Set(RecordsHeader, strconv.Itoa(records))
				})
			}
			if err != nil && begun {
				panic(http.ErrAbortHandler)
			}
			if err != nil {
				s.respond(w, nil, err)
			}
		})}
}

// serveUpload serves an upload, with its parameters in the URL query.
func serveUpload[Q, A any](s *Server, r Upload[Q, A], f func(context.Context, Q, io.Reader) (A, error)) handlerEntry {
	var question Q
	var answer A
	return handlerEntry{http.MethodPost, r.Path, r.Does, question, answer, false, true, false, false,
		http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
			var q Q
			err := decodeQuery(req.URL.Query(), &q)
			var out A
			if err == nil {
				out, err = f(req.Context(), q, req.Body)
			}
			_, _ = io.Copy(io.Discard, req.Body) // a client that is still sending would miss the response
			s.respond(w, out, err)
		})}
}

// sendRows writes one row per line and flushes them to the client.
func sendRows[A any](w http.ResponseWriter, rows []A) error {
	for _, row := range rows {
		if err := writeVersioned(w, row); err != nil {
			return err
		}
	}
	return http.NewResponseController(w).Flush()
}

// decodeRequest reads a route's parameters from the body if the route is a POST, and from the URL query otherwise.
func (r untypedRoute) decodeRequest(w http.ResponseWriter, req *http.Request, into any) error {
	if r.method != http.MethodPost {
		return decodeQuery(req.URL.Query(), into)
	}
	b, err := readBody(w, req)
	if err != nil {
		return err
	}
	return decodeStrict(b, into)
}

// readBody reads a request body up to its limit.
func readBody(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	limit := cmp.Or(bodyLimits[r.URL.Path], maxRequestBytes)
	b, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	if err != nil {
		return nil, UnreadableRequest(err)
	}
	return b, nil
}

// commandHandler serves a command and responds with a [CommandResult]. With ?try=1 it only
// validates the command: nothing is signed, and success is an empty response.
func (s *Server) commandHandler(row CommandSpec) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		b, err := readBody(w, r)
		if err != nil {
			s.respond(w, nil, err)
			return
		}
		cmd, err := row.read(b)
		if err == nil && row.prepare != nil {
			cmd, err = row.prepare(r.Context(), s, cmd)
		}
		switch {
		case err != nil:
			s.respond(w, nil, err)
		case r.URL.Query().Get("try") != "":
			s.respond(w, CommandResult{}, s.Node.Try(r.Context(), cmd))
		default:
			out, err := s.do(r.Context(), cmd)
			s.respond(w, out, err)
		}
	})
}

// do executes a command and describes the result in the same pass through the
// node's event loop, so no other change can come between them.
func (s *Server) do(ctx context.Context, cmd command.Command) (out CommandResult, err error) {
	var said error
	doubts := s.catalog.DoubtsBefore(ctx, s, cmd)
	_, err = s.Node.Do(ctx, cmd, func(v *view.View, ids []record.ID, refused error) {
		pr := s.PresenterOf(v)
		if refused != nil {
			said = pr.Error(refused)
		} else {
			out = pr.describeResult(ids)
			s.catalog.Warn(pr, cmd, doubts, &out)
		}
	})
	return out, cmp.Or(said, err)
}

// respond writes out, or err if it is not nil. It encodes before it writes the
// status, so an encoding failure becomes an error response, not an empty 200.
func (s *Server) respond(w http.ResponseWriter, out any, err error) {
	w.Header().Set("Content-Type", "application/json")
	if err == nil {
		err = writeVersioned(w, out)
	}
	if err != nil && !errors.Is(err, errClientGone) {
		e := (*Error)(nil) // already rendered if it arose while reading the node
		if !errors.As(err, &e) {
			e = ErrorIn(err, s.Speaker())
		}
		w.WriteHeader(httpStatus[e.Status])
		_ = writeVersioned(w, map[string]*Error{"error": e}) // an Error always encodes
	}
}

var errClientGone = errors.New("the client has gone")

// writeVersioned writes a response, which must be an object, as one line with "v" first. It writes nothing if out
// cannot be encoded, and returns [errClientGone] if writing fails.
func writeVersioned(w io.Writer, out any) error {
	err := json.NewEncoder(versionedWriter{w}).Encode(out)
	if err != nil && !errors.Is(err, errClientGone) {
		return reason.New("answer/unencodable", err)
	}
	return err
}

// versionedWriter is like [Versioned], but does not copy a response, which can be large. It relies on a
// [json.Encoder] writing each object at once, and only if it encodes.
type versionedWriter struct{ to io.Writer }

func (w versionedWriter) Write(object []byte) (int, error) {
	for _, part := range [][]byte{versionPrefix(object), EscapeDirection(object[1:])} {
		if _, err := w.to.Write(part); err != nil {
			return 0, errClientGone
		}
	}
	return len(object), nil
}

// Versioned inserts the field "v" at the start of an encoded JSON object. It also applies [EscapeDirection].
func Versioned(object []byte) []byte {
	return EscapeDirection(append(versionPrefix(object), object[1:]...))
}

// versionPrefix returns what replaces the opening brace of an encoded object.
func versionPrefix(object []byte) []byte {
	if bytes.HasPrefix(object, []byte("{}")) {
		return []byte(`{"v":2`)
	}
	return []byte(`{"v":2,`)
}

// Speaker returns a message renderer that uses the co-op's names and units, if
// the node knows its co-op.
func (s *Server) Speaker() (out words.Speaker) {
	out = s.PlainSpeaker
	if s.Node == nil {
		return out
	}
	_ = s.Node.Read(context.Background(), func(v *view.View) {
		if v.State != nil {
			out = s.PresenterOf(v).Speaker
		}
	})
	return out
}

// describeResult describes the result of a command that wrote the given records.
func (pr *Presenter) describeResult(ids []record.ID) CommandResult {
	out := CommandResult{IDs: ids, ShutOut: LocalizeReason(pr.Speaker, pr.ShutOut)}
	if len(ids) == 0 {
		return out
	}
	for i, id := range ids {
		t, _ := pr.State.Sealed.Get(id)
		afterItem := pr.State.Proposals.Proposals.Has(out.ID) || pr.State.Texts.Has(out.ID)
		switch {
		case t.Header.Purpose == sealed.Message && i > 0:
			out.PrivateNotes++ // it follows the step that is the result
		case afterItem && pr.State.Comments.Has(id): // it links the result to a discussion
		default:
			out.ID = id
		}
	}
	out.Waits = pr.PendingReason(out.ID)
	if ref, held := pr.Coop.History().Find(out.ID); held && pr.Load(ref).Kind == member.KindDevicelessChange {
		out.ID = ids[0] // a link follows the admission that is the result
	}
	if motion := pr.State.Proposals.AmendedBy(out.ID); slices.Contains(ids, motion) {
		out.ID = motion // its amendments have moved with it
	}
	out.Admitted = pr.admittedBy(out.ID)
	out.Committed = out.Waits == nil
	if p, ok := payments.PaymentOfRecord(pr.View, out.ID); ok {
		paid := pr.Payment(p)
		out.Payment = &paid
	}
	return out
}

// admittedBy returns the person whom a record admitted, or nil if it is not a
// valid admission.
func (pr *Presenter) admittedBy(act record.ID) *Who {
	ref, held := pr.Coop.History().Find(act)
	if !held || pr.Coop.History().At(ref).Kind != member.KindAdmit {
		return nil
	}
	a, err := member.ParseAdmission(pr.Load(ref))
	if err != nil {
		return nil
	}
	m, ok := pr.State.People.Person(member.MemberID(a.Request.Coop, a.Request.Root))
	if !ok {
		return nil
	}
	who := pr.Who(m.ID)
	return &who
}
