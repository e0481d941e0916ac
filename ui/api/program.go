package api

import "net/http"

// programHeader is the response header in which a node names its program and version. Releases up to 0.4 send none.
const programHeader = "Coop-Program"

// WithProgram returns a handler that names the node's program and version in every response. After an update, a
// client can thus tell that the old node is still running. See [Client.NodeProgram].
func WithProgram(program string, h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set(programHeader, program)
		h.ServeHTTP(w, r)
	})
}

// NodeProgram returns the program that the node named in its latest response, or "" if it named none. The second
// result is false until a node in another process has answered.
func (c *Client) NodeProgram() (program string, answered bool) {
	if named := c.nodeProgram.Load(); named != nil && c.watch {
		return *named, true
	}
	return "", false
}
