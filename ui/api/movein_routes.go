package api

// MoveInR is the route for imports from other programs.
var MoveInR = Route[MoveInQ, MoveInA]{Path: "move-in", Acts: true,
	Does: "import a file from Komunitin, TimeOverflow, Foodsoft or Loomio, or preview the import"}

// moveinCommands lists the commands for imports from other programs.
var moveinCommands []Wish

// moveinRoutes pairs the endpoints for imports from other programs with their handlers.
func (s *Server) moveinRoutes() []served { return []served{calls(s, MoveInR, s.moveIn)} }
