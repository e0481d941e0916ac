package api

import (
	"context"

	"coop/crdt/reason"
)

// RelayQ turns relaying on or off, now and for later starts.
type RelayQ struct {
	On bool `json:"on"`
}

func (s *Server) relay(_ context.Context, q RelayQ) (Nothing, error) {
	if s.process.SetRelay == nil {
		return Nothing{}, reason.New("node/no-network")
	}
	return Nothing{}, s.process.SetRelay(q.On)
}
