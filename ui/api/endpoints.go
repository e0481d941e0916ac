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

// query declares a route that only reads a [Presenter].
func query[Q, A any](read func(*Presenter, Q) (A, error), r Route[Q, A]) Route[Q, A] {
	r.read = read
	nodeEndpoints = append(nodeEndpoints, serveQuery(untyped(r), func(pr *Presenter, q any) (any, error) {
		return r.Answer(pr, *q.(*Q))
	}))
	return r
}

// call declares a route that needs more than a [Presenter].
func call[Q, A any](f func(*Server, context.Context, Q) (A, error), r Route[Q, A]) Route[Q, A] {
	if r.MaxBytes > 0 {
		bodyLimits[Base+r.Path] = r.MaxBytes
	}
	nodeEndpoints = append(nodeEndpoints, bindCall(f, r))
	return r
}

// processCall declares a route that works without a node.
func processCall[Q, A any](f func(*Server, context.Context, Q) (A, error), r Route[Q, A]) Route[Q, A] {
	processEndpoints = append(processEndpoints, bindCall(f, r))
	return r
}

func bindCall[Q, A any](f func(*Server, context.Context, Q) (A, error), r Route[Q, A]) func(*Server) handlerEntry {
	return serveCall(untyped(r), func(s *Server, ctx context.Context, q any) (any, error) { return f(s, ctx, *q.(*Q)) })
}

// stream declares an endpoint whose response has no end. See [serveStream].
func stream[Q, A any](f func(*Server, context.Context, Q, func([]A) error) error, r Stream[Q, A]) Stream[Q, A] {
	nodeEndpoints = append(nodeEndpoints, func(s *Server) handlerEntry {
		return serveStream(s, r, func(ctx context.Context, q Q, send func([]A) error) error {
			return f(s, ctx, q, send)
		})
	})
	return r
}

// download declares an endpoint whose response is a file. See [serveDownload].
func download[Q any](f func(*Server, context.Context, Q, io.Writer, func(int)) error, r Download[Q]) Download[Q] {
	nodeEndpoints = append(nodeEndpoints, func(s *Server) handlerEntry {
		return serveDownload(s, r, func(ctx context.Context, q Q, to io.Writer, begin func(int)) error {
			return f(s, ctx, q, to, begin)
		})
	})
	return r
}

// upload declares an endpoint whose request is a file.
func upload[Q, A any](f func(*Server, context.Context, Q, io.Reader) (A, error), r Upload[Q, A]) Upload[Q, A] {
	nodeEndpoints = append(nodeEndpoints, func(s *Server) handlerEntry {
		return serveUpload(s, r, func(ctx context.Context, q Q, from io.Reader) (A, error) {
			return f(s, ctx, q, from)
		})
	})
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
