package api

import (
	"context"

	"coop/crdt/reason"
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

func (s *Server) open(_ context.Context, q OpenRequest) (OpenResponse, error) {
	if s.process.Open == nil {
		return OpenResponse{}, reason.New("window/none")
	}
	return OpenResponse{s.process.Open(q.Invite)}, nil
}
