package api

import (
	"context"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/view"
)

// Process holds the operations that the API needs from the process that runs
// the node.
type Process struct {
	// Down asks the process to exit. It must not block.
	Down func()
	// Open returns a single-use address that opens the web UI, showing the
	// invitation if one is given. It is nil if the process has no web UI.
	Open func(invite string) string
	// Remove asks the process to exit and then delete the data directory. It
	// must not block.
	Remove func()
	// Examine returns why other computers cannot reach this node, or nil if they
	// can. It is nil if nothing is known about the network.
	Examine func(context.Context) *reason.Reason

	// Relaying reports whether the node acts as a relay. It is nil if the process
	// has no network.
	Relaying func() bool
	// SetRelay turns relaying on or off, now and after restarts. It is nil if the
	// process has no network.
	SetRelay func(on bool) error

	// SharedFolder is nil if the process has no network, and on a phone.
	SharedFolder SharedFolder

	// Hosting is nil if the process has no network, and on a phone.
	Hosting Hosting

	// SyncNetwork does a delegate's work once. It is nil on a phone.
	SyncNetwork func(context.Context) error
	// ReadNetwork calls read for each data folder on this computer that has the network of a name and a member. It is
	// nil on a phone.
	ReadNetwork func(ctx context.Context, name string, member record.ID, read func(*view.View)) error

	// ForPages makes messages leave out the figures that the user's pages hide.
	// See [view.View.ForPages].
	ForPages bool
}

// Hosting is how a [Process] reaches an always-on node over HTTPS.
type Hosting interface {
	// FindHost returns the address of the node with a name, and whether it serves the phone app.
	FindHost(ctx context.Context, name string) (addr string, app bool, err error)
	// CheckHost returns why that node cannot be used. On the node itself, it checks the name and the certificate.
	CheckHost(ctx context.Context, name string) error
	// CompareApp returns an error unless the phone app at an address is the one that came with this program.
	CompareApp(ctx context.Context, address string) error
}

// The endpoints that also work without a node. See [HandlerWithoutNode].
var (
	OpenRoute = declareProcessCall(openLink, Route[OpenRequest, OpenResponse]{
		Path: "open", Acts: true,
		Does: "get a one-time link to the web UI",
	})
	DownRoute = declareProcessCall(stop, Route[Nothing, Nothing]{
		Path: "down", Acts: true,
		Does: "stop the node",
	})
	AliveRoute = declareProcessCall(alive, Route[Nothing, Nothing]{
		Path: "alive",
		Does: "check that the process is running",
	})
)

type (
	// OpenRequest requests a link to the web UI.
	OpenRequest struct {
		Invite string `json:"invite,omitempty"` // an invitation code to show if there is no co-op yet
	}

	// OpenResponse holds a link to the web UI.
	OpenResponse struct {
		Address string `json:"address"` // valid once, for ten minutes
	}
)

func stop(_ context.Context, s *Server, _ Nothing) (Nothing, error) {
	s.Process.Down()
	return Nothing{}, nil
}

func alive(context.Context, *Server, Nothing) (Nothing, error) { return Nothing{}, nil }

func openLink(_ context.Context, s *Server, q OpenRequest) (OpenResponse, error) {
	if s.Process.Open == nil {
		return OpenResponse{}, reason.New("window/none")
	}
	return OpenResponse{s.Process.Open(q.Invite)}, nil
}
