package api

import (
	"context"
	"io"
)

// The functions in this file declare an endpoint together with its handler, as package flag declares a flag. They
// are called only to initialize package variables.

// The declared endpoints, each as a function that binds it to a server.
var (
	nodeEndpoints    []func(*Server) handlerEntry
	processEndpoints []func(*Server) handlerEntry // those that also work without a node
)

// bodyLimits has the [Route.MaxBytes] of the routes that set it, by their whole paths.
var bodyLimits = map[string]int64{}

// DeclareQuery declares a route that only reads a [Presenter].
func DeclareQuery[Q, A any](read func(*Presenter, Q) (A, error), r Route[Q, A]) Route[Q, A] {
	r.read = read
	nodeEndpoints = append(nodeEndpoints, serveQuery(untyped(r), func(pr *Presenter, q any) (any, error) {
		return r.Answer(pr, *q.(*Q))
	}))
	return r
}

// DeclareCall declares a route that needs more than a [Presenter].
func DeclareCall[Q, A any](f func(context.Context, *Server, Q) (A, error), r Route[Q, A]) Route[Q, A] {
	if r.MaxBytes > 0 {
		bodyLimits[Base+r.Path] = r.MaxBytes
	}
	nodeEndpoints = append(nodeEndpoints, bindCall(f, r))
	return r
}

// declareProcessCall declares a route that works without a node.
func declareProcessCall[Q, A any](f func(context.Context, *Server, Q) (A, error), r Route[Q, A]) Route[Q, A] {
	processEndpoints = append(processEndpoints, bindCall(f, r))
	return r
}

func bindCall[Q, A any](f func(context.Context, *Server, Q) (A, error), r Route[Q, A]) func(*Server) handlerEntry {
	return serveCall(untyped(r), func(ctx context.Context, s *Server, q any) (any, error) { return f(ctx, s, *q.(*Q)) })
}

// DeclareStream declares an endpoint whose response has no end. f sends rows as they become available, and must return
// when sending fails because the client has gone.
func DeclareStream[Q, A any](f func(context.Context, *Server, Q, func([]A) error) error, r Stream[Q, A]) Stream[Q, A] {
	nodeEndpoints = append(nodeEndpoints, func(s *Server) handlerEntry { return serveStream(s, r, f) })
	return r
}

// DeclareDownload declares an endpoint whose response is a file. Before f writes, it must call its last argument with
// the value for [RecordsHeader].
func DeclareDownload[Q any](
	f func(context.Context, *Server, Q, io.Writer, func(int)) error, r Download[Q],
) Download[Q] {
	nodeEndpoints = append(nodeEndpoints, func(s *Server) handlerEntry { return serveDownload(s, r, f) })
	return r
}

// DeclareUpload declares an endpoint whose request is a file.
func DeclareUpload[Q, A any](f func(context.Context, *Server, Q, io.Reader) (A, error), r Upload[Q, A]) Upload[Q, A] {
	nodeEndpoints = append(nodeEndpoints, func(s *Server) handlerEntry { return serveUpload(s, r, f) })
	return r
}

// routes returns every endpoint with its handler.
func (s *Server) routes() []handlerEntry {
	all := s.routesWithoutNode()
	for _, bind := range nodeEndpoints {
		all = append(all, bind(s))
	}
	return all
}

// routesWithoutNode returns the endpoints that work without a node.
func (s *Server) routesWithoutNode() (all []handlerEntry) {
	for _, bind := range processEndpoints {
		all = append(all, bind(s))
	}
	return all
}
