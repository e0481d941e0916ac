package api

// orderCommands lists the commands for collective orders.
var orderCommands []Wish

// orderRoutes pairs the endpoints for collective orders with their handlers.
func (s *Server) orderRoutes() []served { return nil }
