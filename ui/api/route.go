package api

import (
	"net/http"

	"coop/crdt/reason"
)

// Route is one question of the interface. Server and client are both made from it, so the
// compiler checks that they mean the same.
type Route[Q, A any] struct {
	Path    string // behind Base
	Does    string // for the reference
	Acts    bool   // it changes something on this computer: a POST; else a GET, with Q in the query
	Outside bool   // it is answered also where no co-op is known, or the person was never in it
	Guarded bool   // it is refused while the keys are locked, as every wish is

	read func(*View, Q) (A, error) // what answers it, where the desk suffices
}

type (
	// Nothing is asked, or answered.
	Nothing struct{}

	// IDQ asks for one thing.
	IDQ struct {
		ID string `json:"id"` // the beginning of its id
	}
)

// Answer answers a question by what the node knows at one moment. Only for those that a View answers.
func (r Route[Q, A]) Answer(v *View, q Q) (out A, err error) {
	if !r.Outside && (v.State == nil || !v.Known) {
		return out, v.NotIn
	}
	if r.Guarded && v.Locked {
		return out, reason.New("keys/locked")
	}
	return r.read(v, q)
}

// Stream is a question whose answer goes on for as long as somebody listens: a row a line.
type Stream[Q, A any] struct {
	Path string // behind Base
	Does string // for the reference
}

// Given is a question whose answer is a file, as long as it takes.
type Given[Q any] struct {
	Path    string       // behind Base
	Does    string       // for the reference
	Guarded func(Q) bool // see Route
}

// Taken is a route that takes a file, as long as it takes, with Q in the query.
type Taken[Q, A any] struct {
	Path string // behind Base
	Does string // for the reference
}

// Base is what every path begins with.
const Base = "/v2/"

func (r Route[Q, A]) method() string {
	if r.Acts {
		return http.MethodPost
	}
	return http.MethodGet
}
