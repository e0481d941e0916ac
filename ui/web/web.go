// Package web serves the pages on which members use a co-op. The pages issue the same queries and commands as the JSON
// API of package api, and contain no rules of their own.
//
// The pages are in the packages below internal: home, and the six areas market, orders, decide, books, people and
// computer. They are built on package kit, whose comment explains how.
package web

import (
	"context"
	"io"
	"log/slog"
	"net"
	"net/http"
	"time"

	"coop/node"
	"coop/node/backup"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// Server serves the pages of one data directory.
type Server struct {
	// Phone adapts the pages to a node that runs in a phone's browser. Set it before calling any method.
	Phone bool

	pages *kit.Server
}

// New returns a server for the data directory whose secret is key. Only browsers that redeem a [Server.Ticket] learn
// the key. The server has no pages to show until [Server.Attach] or [Server.Begin] is called.
func New(key [32]byte, log *slog.Logger) *Server {
	s := &Server{}
	s.pages = kit.NewServer(site, key, log, &s.Phone)
	return s
}

// NewChoice returns a server without a data directory, on which the user chooses one. Its cookies last only for the
// browser session.
func NewChoice(log *slog.Logger) *Server {
	s := &Server{}
	s.pages = kit.NewSessionServer(site, log, &s.Phone)
	return s
}

// Beginner sets up an empty data folder by founding a co-op, asking to join one, or restoring a backup. Each method
// returns once a node runs on the folder and has been passed to [Server.Attach].
type Beginner interface {
	Found(context.Context, start.FoundAs) error
	Join(context.Context, start.JoinAs) error
	Restore(ctx context.Context, from io.Reader, words string) (backup.Held, error)
}

// Begin makes the server show the welcome pages, whose forms call b, until [Server.Attach] gives it a node.
func (s *Server) Begin(b Beginner) { s.pages.Begin(b) }

// Attach makes the pages show a running node.
func (s *Server) Attach(n *node.Node, process api.Process) { s.pages.Attach(n, process) }

// AttachSample is like [Server.Attach] for the node of the sample co-op, which
// cannot invite anyone. Call it before the first browser is let in.
func (s *Server) AttachSample(n *node.Node, process api.Process) { s.pages.AttachSample(n, process) }

// Handler returns the handler for all pages. It admits only authorized browsers on this computer.
func (s *Server) Handler() http.Handler { return s.pages.Handler() }

// EmbeddedHandler returns the handler for a node that runs inside the browser, whose pages are shown in a frame of
// their own origin. It asks for no ticket and does not check where a request comes from, so it must never be served
// on a socket. The caller must refuse requests from other origins.
func (s *Server) EmbeddedHandler() http.Handler { return s.pages.EmbeddedHandler() }

// Ticket returns a path that authorizes one browser within the next ten minutes.
func (s *Server) Ticket() string { return s.TicketWith("") }

// TicketWith is like [Server.Ticket], and leads to the join form with an invitation code filled in. The code does not
// appear in any URL.
func (s *Server) TicketWith(invite string) string { return s.pages.Ticket(invite) }

// TicketAfter is like [Server.Ticket] for a link that may go unused for a while. Its ten minutes start after wait.
func (s *Server) TicketAfter(wait time.Duration) string { return s.pages.TicketAfter(wait) }

// Entry returns the path of the first page to show: Home, or the join form filled in with an invitation code if one is
// given. A phone that has a co-op is offered the code's addresses instead. The code does not appear in the path.
func (s *Server) Entry(invite string) string { return s.pages.Entry(invite) }

// Listen listens on a TCP address for browsers on this computer. Where the system reveals who owns a connection, it
// drops those of other users, who could have read a ticket from the process list.
func Listen(address string) (net.Listener, error) { return kit.Listen(address) }

// Icon returns the application's icon as SVG.
func Icon() string { return kit.AppIcon() }
