package api

import (
	"context"
	"net/http"

	"coop/crdt/reason"
)

// programHeader is the response header in which a node names its program and version.
const programHeader = "Coop-Program"

// WithProgram returns a handler that names the node's program and version in every response. See
// [Client.CheckProgram].
func WithProgram(program string, h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set(programHeader, program)
		h.ServeHTTP(w, r)
	})
}

// CheckProgram returns an error unless the node runs the given program. An update replaces the program's file but
// not a running node, which could misunderstand a request of the new version.
func (c *Client) CheckProgram(ctx context.Context, program string) error {
	if !c.watch {
		return nil // the node is in this process
	}
	ctx, end := c.watchProcess(ctx)
	defer end()
	resp, err := c.send(ctx, http.MethodHead, Base+AliveRoute.Path, nil)
	if err != nil {
		return err
	}
	resp.Body.Close()
	if resp.Header.Get(programHeader) != program {
		return AsError(reason.New("node/other-version"))
	}
	return nil
}
