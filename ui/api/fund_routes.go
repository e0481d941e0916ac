package api

// fundCommands lists the commands for funds and expenses.
var fundCommands []Wish

// fundRoutes pairs the endpoints for funds and expenses with their handlers.
func (s *Server) fundRoutes() []served { return nil }
