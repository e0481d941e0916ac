package api

import (
	"net/http"

	"coop/crdt/reason"
)

// Base is the prefix of every path.
const Base = "/v2/"

// Route describes one endpoint with the request type Q and the response type A. Both server and client are built from
// it, so the compiler checks that they agree.
type Route[Q, A any] struct {
	Path    string // relative to [Base]
	Does    string // the summary in the API reference
	Acts    bool   // whether it changes local state and so is a POST; a GET has Q in its query string
	Outside bool   // whether it also works before the node is admitted to a co-op
	Guarded bool   // whether it is refused while the keys are locked, like every command

	// MaxBytes limits the body of a POST, if that needs more than the usual limit.
	MaxBytes int64

	// Guests opens a query to the pages of guests and former members. Without it, they get [MembersOnly].
	Guests bool

	// Screen removes from a response what a limited view may not show, and reports whether any of it may be shown. It
	// applies to guests, and to the members whom the bylaw privacy limits. If it is nil, they see the whole response.
	Screen func(*Presenter, *A) bool

	read func(*Presenter, Q) (A, error) // the handler, for a route that only reads a [Presenter]
}

// Answer runs a query without HTTP. It must be called only on routes that were declared with [DeclareQuery].
func (r Route[Q, A]) Answer(pr *Presenter, q Q) (out A, err error) {
	if !r.Outside && (pr.State == nil || !pr.Known) {
		return out, pr.NotIn
	}
	if r.Guarded && pr.Locked {
		return out, reason.New("keys/locked")
	}
	if !r.Guests && !pr.SeesAll() {
		return out, reason.New(MembersOnly)
	}
	out, err = r.read(pr, q)
	isLimited := !pr.SeesAll() || pr.Discretion() != ""
	if err == nil && isLimited && r.Screen != nil && !r.Screen(pr, &out) {
		return *new(A), reason.New(MembersOnly)
	}
	return out, err
}

// IsQuery reports whether the route was declared with [DeclareQuery]. If it is slow, it is computing and not waiting.
func (r Route[Q, A]) IsQuery() bool { return r.read != nil }

func (r Route[Q, A]) method() string {
	if r.Acts {
		return http.MethodPost
	}
	return http.MethodGet
}

// Stream describes an endpoint that sends one JSON value per line for as long as the client listens.
type Stream[Q, A any] struct {
	Path string // relative to [Base]
	Does string // the summary in the API reference
}

// Download describes an endpoint whose response is a file. It has no time limit.
type Download[Q any] struct {
	Path    string       // relative to [Base]
	Does    string       // the summary in the API reference
	Guarded func(Q) bool // reports whether a request is refused while the keys are locked
}

// Upload describes an endpoint whose request body is a file, with Q in the query string. It has no time limit.
type Upload[Q, A any] struct {
	Path string // relative to [Base]
	Does string // the summary in the API reference
}

type (
	// Nothing is an empty request or response.
	Nothing struct{}

	// IDRequest requests one item.
	IDRequest struct {
		ID string `json:"id"` // its ID or a prefix of it
	}
)
