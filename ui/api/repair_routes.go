package api

// repairRoutes pairs the endpoints for damaged data with their handlers.
func (s *Server) repairRoutes() []served { return nil }
