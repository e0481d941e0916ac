package api

// reportRoutes pairs the endpoints for reports and exports with their handlers.
func (s *Server) reportRoutes() []served { return nil }
