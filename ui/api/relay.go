package api

import (
	"context"

	"coop/crdt/reason"
)

// RelayRequest turns relaying on or off, now and for later starts.
type RelayRequest struct {
	On bool `json:"on"`
}

func (s *Server) relay(_ context.Context, q RelayRequest) (Nothing, error) {
	if s.process.SetRelay == nil {
		return Nothing{}, reason.New("node/no-network")
	}
	return Nothing{}, s.process.SetRelay(q.On)
}
