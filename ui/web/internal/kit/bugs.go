package kit

import (
	"net/http"

	"coop/crdt/reason"
	"coop/ui/api/allapi"
)

// survivePanic shows an error page if the handler that deferred it panics outside the node's event loop.
func (v *Request) survivePanic() {
	value := recover()
	if value == nil {
		return
	}
	if value == http.ErrAbortHandler || v.Backend == nil || v.Writer.Header().Get("Content-Type") != "" {
		panic(value) // too late for a page, or no node to report to: the server logs it and closes the connection
	}
	v.Backend.Node.LogPanic(value)
	v.ShowError(allapi.Status{}, v.LocalizeError(reason.New("bug/request")))
}
