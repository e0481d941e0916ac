package api

// uploadRoutes pairs the endpoints for price list imports with their handlers.
func (s *Server) uploadRoutes() []served { return nil }
