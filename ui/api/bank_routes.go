package api

// bankCommands lists the commands for bank and cash accounts.
var bankCommands []Wish

// bankRoutes pairs the endpoints for bank and cash accounts with their handlers.
func (s *Server) bankRoutes() []served { return nil }
