package api

import (
	"context"

	"coop/crdt/reason"
)

// RelayQ makes this node a relay, now and at each start, or ends that.
type RelayQ struct {
	On bool `json:"on"`
}

func (s *Server) relay(_ context.Context, q RelayQ) (Nothing, error) {
	if s.process.SetRelay == nil {
		return Nothing{}, reason.New("node/no-network")
	}
	return Nothing{}, s.process.SetRelay(q.On)
}
