package api

// joiningCommands lists the commands for agreements, admission and suspension.
var joiningCommands []Wish

// joiningRoutes pairs the endpoints for agreements, admission and suspension with their handlers.
func (s *Server) joiningRoutes() []served { return nil }
