package api

// booksCommands lists the commands for levies, periods and shares.
var booksCommands []Wish

// booksRoutes pairs the endpoints for levies, periods and shares with their handlers.
func (s *Server) booksRoutes() []served { return nil }
