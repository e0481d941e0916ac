package api

// shiftCommands lists the commands for work shifts.
var shiftCommands []Wish

// shiftRoutes pairs the endpoints for work shifts with their handlers.
func (s *Server) shiftRoutes() []served { return nil }
