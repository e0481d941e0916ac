package api

// meetingCommands lists the commands for meetings.
var meetingCommands []Wish

// meetingRoutes pairs the endpoints for meetings with their handlers.
func (s *Server) meetingRoutes() []served { return nil }
