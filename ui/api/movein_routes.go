package api

// moveinCommands lists the commands for imports from other programs.
var moveinCommands []Wish

// moveinRoutes pairs the endpoints for imports from other programs with their handlers.
func (s *Server) moveinRoutes() []served { return nil }
