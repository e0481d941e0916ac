package api

import (
	"context"

	"coop/crdt/reason"
)

type (
	// OpenQ asks for the window.
	OpenQ struct {
		Invite string `json:"invite,omitempty"` // a code that it shows, where there is no co-op yet
	}

	// OpenA says where the window opens.
	OpenA struct {
		Address string `json:"address"` // for one browser, once, in the next ten minutes
	}
)

func (s *Server) open(_ context.Context, q OpenQ) (OpenA, error) {
	if s.process.Open == nil {
		return OpenA{}, reason.New("window/none")
	}
	return OpenA{s.process.Open(q.Invite)}, nil
}
