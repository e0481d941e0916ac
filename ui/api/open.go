package api

import (
	"context"

	"coop/crdt/reason"
)

type (
	// OpenQ requests a link to the web UI.
	OpenQ struct {
		Invite string `json:"invite,omitempty"` // an invitation code to show if there is no co-op yet
	}

	// OpenA holds a link to the web UI.
	OpenA struct {
		Address string `json:"address"` // valid once, for ten minutes
	}
)

func (s *Server) open(_ context.Context, q OpenQ) (OpenA, error) {
	if s.process.Open == nil {
		return OpenA{}, reason.New("window/none")
	}
	return OpenA{s.process.Open(q.Invite)}, nil
}
