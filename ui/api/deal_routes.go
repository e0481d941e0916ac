package api

// dealCommands lists the commands for deals.
var dealCommands []Wish

// dealRoutes pairs the endpoints for deals with their handlers.
func (s *Server) dealRoutes() []served { return nil }
