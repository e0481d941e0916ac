package api

import "context"

// These handlers pass a request on to the node or the process.

func (s *Server) recoveryPhrase(context.Context, Nothing) (out WordsResponse, err error) {
	words, err := s.node.KeyLock.Words()
	if err == nil {
		out.Words, out.Asked = words.String(), words.Asked()
	}
	return out, err
}

func (s *Server) forgetPhrase(ctx context.Context, q ForgetWordsRequest) (Nothing, error) {
	return Nothing{}, s.node.ForgetWords(ctx, q.Paper)
}

func (s *Server) hide(ctx context.Context, q HideRequest) (Nothing, error) {
	return Nothing{}, s.node.Hide(ctx, q.ID, !q.Show)
}

func (s *Server) markRead(ctx context.Context, q SeeRequest) (Nothing, error) {
	return Nothing{}, s.node.Saw(ctx, q.Place)
}

func (s *Server) setNotificationLevel(ctx context.Context, q HearRequest) (Nothing, error) {
	return Nothing{}, s.node.Hear(ctx, q.ID, q.How)
}

func (s *Server) lock(context.Context, Nothing) (Nothing, error) {
	return Nothing{}, s.node.KeyLock.Lock()
}

func (s *Server) trustHome(ctx context.Context, _ Nothing) (Nothing, error) {
	return Nothing{}, s.node.TrustHome(ctx)
}

func (s *Server) confirmClock(ctx context.Context, _ Nothing) (Nothing, error) {
	return Nothing{}, s.node.ClockOK(ctx)
}

func (s *Server) allow(ctx context.Context, q AllowRequest) (Nothing, error) {
	return Nothing{}, s.node.Allow(ctx, q.Who)
}

func (s *Server) stop(context.Context, Nothing) (Nothing, error) {
	s.process.Down()
	return Nothing{}, nil
}

func (s *Server) alive(context.Context, Nothing) (Nothing, error) { return Nothing{}, nil }
