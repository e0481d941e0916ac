package api

import (
	"net/http"

	"coop/crdt/reason"
)

// Route describes one endpoint with the request type Q and the response type A. Both server and client are built from
// it, so the compiler checks that they agree.
type Route[Q, A any] struct {
	Path    string // relative to [Base]
	Does    string // the summary in the API reference
	Acts    bool   // whether it changes local state and so is a POST; a GET has Q in its query string
	Outside bool   // whether it also works before the node is admitted to a co-op
	Guarded bool   // whether it is refused while the keys are locked, like every command

	read func(*View, Q) (A, error) // the handler, for a route that only reads a [View]
}

type (
	// Nothing is an empty request or response.
	Nothing struct{}

	// IDQ requests one item.
	IDQ struct {
		ID string `json:"id"` // its ID or a prefix of it
	}
)

// Answer runs a query against a view, without HTTP. It must be called only on routes that a [View] answers.
func (r Route[Q, A]) Answer(v *View, q Q) (out A, err error) {
	if !r.Outside && (v.State == nil || !v.Known) {
		return out, v.NotIn
	}
	if r.Guarded && v.Locked {
		return out, reason.New("keys/locked")
	}
	if out, err = r.read(v, q); err != nil || (v.SeesAll() && v.Discretion() == "") {
		return out, err
	}
	if err := v.screen(&out); err != nil {
		return *new(A), err
	}
	return out, nil
}

// Stream describes an endpoint that sends one JSON value per line for as long as the client listens.
type Stream[Q, A any] struct {
	Path string // relative to [Base]
	Does string // the summary in the API reference
}

// Given describes an endpoint whose response is a file. It has no time limit.
type Given[Q any] struct {
	Path    string       // relative to [Base]
	Does    string       // the summary in the API reference
	Guarded func(Q) bool // reports whether a request is refused while the keys are locked
}

// Taken describes an endpoint whose request body is a file, with Q in the query string. It has no time limit.
type Taken[Q, A any] struct {
	Path string // relative to [Base]
	Does string // the summary in the API reference
}

// Base is the prefix of every path.
const Base = "/v2/"

func (r Route[Q, A]) method() string {
	if r.Acts {
		return http.MethodPost
	}
	return http.MethodGet
}
