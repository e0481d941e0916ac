// Package api is the local interface of a node: JSON over HTTP on a unix socket that only its
// owner can open, and the Go client that the terminal uses. The tables of routes are in
// route.go and routes.go; every answer carries the version of this interface in "v".
package api

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strconv"
	"strings"

	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/words"
)

// Version is the number in the field "v" of every answer. It grows when a field changes its
// meaning or goes away; fields may be added without notice.
const Version = 2

// bodyMost bounds what a request may carry, in bytes: a picture of 15 MB, written in JSON.
const bodyMost = 21 << 20

// Server answers for a node.
type Server struct {
	node    *node.Node
	plain   words.Speaker // of the language that answers are in
	process Process
}

// Process is what a node's process can do besides running it.
type Process struct {
	Down func() // asks it to end; it must not wait
	// returns an address that opens the window in a browser, once, and there shows an invite if one is given;
	// nil: it has no window
	Open   func(invite string) string
	Remove func() // asks it to end, and to take the home off this computer then; it must not wait
	// says what keeps other computers from this node, or nil; nil itself: nothing is known of a network
	Examine func(context.Context) *reason.Reason

	Relaying func() bool         // nil: it has no network
	SetRelay func(on bool) error // now, and at each start; likewise
}

// New returns the handler of a node's interface, which says reasons in the language.
func New(n *node.Node, language *words.Language, process Process) http.Handler {
	s := &Server{n, words.Speaker{Language: language}, process}
	m := http.NewServeMux()
	for _, r := range s.routes() {
		m.Handle(r.method+" "+Base+r.path, r.handler)
	}
	for _, w := range Wanted {
		m.Handle(http.MethodPost+" "+Base+"do/"+w.Name, s.does(w))
	}
	m.HandleFunc(Base, func(w http.ResponseWriter, r *http.Request) {
		s.answer(w, nil, reason.New("request/route", r.Method, r.URL.Path))
	})
	return s.once(m)
}

// Begin returns the interface of a process in whose window a person founds or joins a co-op: there is no node yet.
func Begin(language *words.Language, process Process) http.Handler {
	s := &Server{nil, words.Speaker{Language: language}, process}
	m := http.NewServeMux()
	for _, r := range s.without() {
		m.Handle(r.method+" "+Base+r.path, r.handler)
	}
	m.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) { s.answer(w, nil, reason.New("node/begins")) })
	return m
}

// served is a route with who answers it.
type served struct {
	method, path, does string
	question, answer   any  // zero values, for the reference
	goes               bool // on: the answer is a stream of rows
	file               bool // is the answer; with an answer: is what is sent
	handler            http.Handler
}

// reads serves a route by what the node knows, in one trip through its loop.
func reads[Q, A any](s *Server, r Route[Q, A]) served {
	return calls(s, r, func(ctx context.Context, q Q) (out A, err error) {
		asked := s.node.Read(ctx, func(d *desk.Desk) {
			v := s.viewOf(d)
			if out, err = r.Answer(v, q); err != nil {
				err = v.Error(err)
			}
		})
		return out, cmp.Or(err, asked)
	})
}

// calls serves a route that does something else than to read or to wish.
func calls[Q, A any](s *Server, r Route[Q, A], f func(context.Context, Q) (A, error)) served {
	var question Q
	var answer A
	return served{r.method(), r.Path, r.Does, question, answer, false, false,
		http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
			var q Q
			err := s.question(w, req, r.Acts, &q)
			if err == nil {
				err = s.pass(r.Guarded)
			}
			if err != nil {
				s.answer(w, nil, err)
				return
			}
			out, err := f(req.Context(), q)
			s.answer(w, out, err)
		})}
}

// streams serves a question whose answer goes on. f sends rows as there are some, and ends where that fails: the
// client is gone.
func streams[Q, A any](s *Server, r Stream[Q, A], f func(ctx context.Context, q Q, send func([]A) error) error) served {
	var question Q
	var answer A
	return served{http.MethodGet, r.Path, r.Does, question, answer, true, false,
		http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
			var q Q
			begun := false
			err := s.question(w, req, false, &q)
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
				s.answer(w, nil, err)
			}
		})}
}

// RecordsHeader says how many records are in a bundle.
const RecordsHeader = "Coop-Records"

// gives serves a file. f calls begin before it writes. Whoever reads a file that breaks off sees that it does.
func gives[Q any](
	s *Server, r Given[Q], f func(ctx context.Context, q Q, to io.Writer, begin func(records int)) error,
) served {
	var question Q
	return served{http.MethodGet, r.Path, r.Does, question, nil, false, true,
		http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
			var q Q
			begun := false
			err := s.question(w, req, false, &q)
			if err == nil {
				err = s.pass(r.Guarded(q))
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
				s.answer(w, nil, err)
			}
		})}
}

// takes serves a route to which a file is sent.
func takes[Q, A any](s *Server, r Taken[Q, A], f func(context.Context, Q, io.Reader) (A, error)) served {
	var question Q
	var answer A
	return served{http.MethodPost, r.Path, r.Does, question, answer, false, true,
		http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
			var q Q
			err := readQuery(req.URL.Query(), &q)
			var out A
			if err == nil {
				out, err = f(req.Context(), q, req.Body)
			}
			_, _ = io.Copy(io.Discard, req.Body) // who still sends would not hear the answer
			s.answer(w, out, err)
		})}
}

// sendRows writes rows, one a line, so that the client has them now.
func sendRows[A any](w http.ResponseWriter, rows []A) error {
	for _, row := range rows {
		b, err := versioned(row)
		if err == nil {
			_, err = w.Write(append(b, '\n'))
		}
		if err != nil {
			return err
		}
	}
	return http.NewResponseController(w).Flush()
}

// question reads what is asked: from the body of a POST, or from the query.
func (s *Server) question(w http.ResponseWriter, r *http.Request, acts bool, into any) error {
	if !acts {
		return readQuery(r.URL.Query(), into)
	}
	b, err := body(w, r)
	if err != nil {
		return err
	}
	return strictly(b, into)
}

func body(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	b, err := io.ReadAll(http.MaxBytesReader(w, r.Body, bodyMost))
	if err != nil {
		return nil, reason.New("request/unreadable", err)
	}
	return b, nil
}

// does serves a wish: the answer is what came of it. With ?try=1 nothing is signed, and the
// answer is empty where nothing speaks against it.
func (s *Server) does(row Wish) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		b, err := body(w, r)
		if err != nil {
			s.answer(w, nil, err)
			return
		}
		wanted, err := row.read(b)
		switch {
		case err != nil:
			s.answer(w, nil, err)
		case r.URL.Query().Get("try") != "":
			s.answer(w, Made{}, s.node.Try(r.Context(), wanted))
		default:
			out, err := s.do(r.Context(), wanted)
			s.answer(w, out, err)
		}
	})
}

// do does a wish, and looks at what came of it in the same trip through the node's loop.
func (s *Server) do(ctx context.Context, w wish.Wish) (out Made, err error) {
	var said error
	_, err = s.node.Do(ctx, w, func(d *desk.Desk, ids []record.ID, refused error) {
		if v := s.viewOf(d); refused != nil {
			said = v.Error(refused)
		} else {
			out = v.made(ids)
		}
	})
	return out, cmp.Or(said, err)
}

// answer writes out, or err where there is one. The answer is encoded before the status is
// written: what cannot be encoded is an error of its own, and no empty answer.
func (s *Server) answer(w http.ResponseWriter, out any, err error) {
	status := http.StatusOK
	b := []byte{}
	if err == nil {
		b, err = versioned(out)
	}
	if err != nil {
		e := (*Error)(nil) // said already where the node was looked at
		if !errors.As(err, &e) {
			e = ErrorIn(err, s.speaker())
		}
		status = httpStatus[e.Status]
		b, _ = versioned(map[string]*Error{"error": e}) // which can always be encoded
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_, _ = w.Write(append(b, '\n')) // a reader that went away is no error of this node
}

// versioned encodes an answer, an object, with the version before its fields.
func versioned(out any) ([]byte, error) {
	b, err := json.Marshal(out)
	if err != nil {
		return nil, reason.New("answer/unencodable", err)
	}
	return Versioned(b), nil
}

// Versioned puts the version of this interface before the fields of an object in JSON.
func Versioned(object []byte) []byte {
	begin := []byte(`{"v":2`)
	if len(object) > 2 {
		begin = append(begin, ',')
	}
	return append(begin, object[1:]...)
}

// speaker says reasons with the names and units of the co-op, as far as one is known.
func (s *Server) speaker() (out words.Speaker) {
	out = s.plain
	if s.node == nil {
		return out
	}
	_ = s.node.Read(context.Background(), func(d *desk.Desk) {
		if d.State != nil {
			out = s.viewOf(d).speaker
		}
	})
	return out
}

// made says what came of a wish.
func (v *View) made(ids []record.ID) Made {
	out := Made{IDs: ids, ShutOut: say(v.speaker, v.ShutOut)}
	if len(ids) == 0 {
		return out
	}
	out.ID = ids[len(ids)-1]
	out.Waits = v.waits(out.ID)
	out.Minuted = out.Waits == nil
	if p, ok := v.paidBy(out.ID); ok {
		paid := v.payment(p)
		out.Payment = &paid
	}
	out.Admitted = v.admittedBy(out.ID)
	return out
}

// admittedBy returns whom an act let in; nil: nobody.
func (v *View) admittedBy(act record.ID) *Who {
	ref, held := v.Coop.History().Find(act)
	if !held || v.Coop.History().At(ref).Kind != member.KindAdmit {
		return nil
	}
	a, err := member.ParseAdmission(v.Load(ref))
	if err != nil {
		return nil
	}
	m, ok := v.State.People.Person(member.MemberID(a.Card.Coop, a.Card.Root))
	if !ok {
		return nil
	}
	who := v.who(m.ID)
	return &who
}

// paidBy returns the payment or request that an act makes, or answers.
func (v *View) paidBy(act record.ID) (ledger.Payment, bool) {
	if p, ok := v.State.Ledger.Payments.Get(act); ok {
		return p, true
	}
	ref, held := v.Coop.History().Find(act)
	if !held || !strings.HasPrefix(v.Coop.History().At(ref).Kind, "ledger/") {
		return ledger.Payment{}, false
	}
	var answer ledger.AnswerBody
	if record.Unmarshal(v.Load(ref).Body, &answer) != nil {
		return ledger.Payment{}, false
	}
	return v.State.Ledger.Payments.Get(answer.ID)
}
