package api

import (
	"errors"
	"net/http"
	"runtime/debug"

	"coop/crdt/reason"
)

// surviveFaults answers with an error if a handler panics, or reads a snapshot of
// the state whose mapped cache was truncated. Either could end the process.
func (s *Server) surviveFaults(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
		defer func() {
			switch p := recover().(type) {
			case nil:
			case interface{ Addr() uintptr }:
				s.respond(w, nil, reason.New("damage/cache"))
			default:
				if p != http.ErrAbortHandler {
					s.Node.LogPanic(p)
				}
				if p == http.ErrAbortHandler || w.Header().Get("Content-Type") != "" { // the response has begun
					panic(http.ErrAbortHandler)
				}
				s.respond(w, nil, reason.New("bug/request"))
			}
		}()
		next.ServeHTTP(w, r)
	})
}

// UnreadableRequest returns the error for a request whose body could not be read
// because of err. It names the limit if the body exceeded an [http.MaxBytesReader].
func UnreadableRequest(err error) error {
	if long := (*http.MaxBytesError)(nil); errors.As(err, &long) {
		err = reason.New("request/too-large", long.Limit>>20)
	}
	return reason.New("request/unreadable", err)
}
