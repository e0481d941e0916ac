package kit

import (
	"net/http"

	"coop/crdt/reason"
	"coop/ui/api/allapi"
)

// survivePanic shows an error page if the handler that deferred it panics outside the node's event loop.
func (r *Request) survivePanic() {
	value := recover()
	if value == nil {
		return
	}
	if value == http.ErrAbortHandler || r.Backend == nil || r.Writer.Header().Get("Content-Type") != "" {
		panic(value) // too late for a page, or no node to report to: the server logs it and closes the connection
	}
	r.Backend.Node.LogPanic(value)
	r.ShowError(allapi.Status{}, r.LocalizeError(reason.New("bug/request")))
}
