package api

// MoveInRoute is the route for imports from other programs.
var MoveInRoute = call((*Server).moveIn, Route[MoveInRequest, MoveInResponse]{
	Path: "move-in", Acts: true,
	Does: "import a file from Komunitin, TimeOverflow, Foodsoft or Loomio, or preview the import",
})
