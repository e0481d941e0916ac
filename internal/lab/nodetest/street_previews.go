package nodetest

import (
	"context"
	"net"

	"coop/sync/replica"
)

// answerPreview handles a preview of typing that has come over a session.
type answerPreview = func(replica.SessionID, []byte) ([]byte, error)

// Previews carries the previews of live writing, by calling the node at the session's other end.
func (d *port) Previews(answer answerPreview) func(context.Context, replica.SessionID, []byte) ([]byte, error) {
	d.answerPreview.Store(&answer)
	return func(_ context.Context, to replica.SessionID, preview []byte) ([]byte, error) {
		e := d.end(to)
		if e == nil {
			return nil, net.ErrClosed
		}
		other := e.other.port.answerPreview.Load()
		if other == nil {
			return nil, net.ErrClosed
		}
		return (*other)(e.other.id, preview)
	}
}
