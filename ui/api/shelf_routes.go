package api

// shelfCommands lists the commands for the shop shelf.
var shelfCommands []Wish

// shelfRoutes pairs the endpoints for the shop shelf with their handlers.
func (s *Server) shelfRoutes() []served { return nil }
