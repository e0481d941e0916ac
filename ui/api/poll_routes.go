package api

// pollCommands lists the commands for polls.
var pollCommands []Wish

// pollRoutes pairs the endpoints for polls with their handlers.
func (s *Server) pollRoutes() []served { return nil }
