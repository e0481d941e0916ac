package allapi

import (
	"net/http"
	"slices"

	"coop/node"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/computerapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/api/networkapi"
	"coop/ui/api/ordersapi"
	"coop/ui/api/peopleapi"
	"coop/ui/words"
)

// Commands lists the commands of all areas, each with its name in the path and its summary in the API reference.
var Commands = slices.Concat(
	booksapi.Commands,
	ordersapi.Commands,
	marketapi.Commands,
	decideapi.Commands,
	peopleapi.Commands,
	computerapi.Commands,
	networkapi.Commands,
	menuCommands,
	editCommands,
)

var catalog = &api.Catalog{Commands: Commands, DoubtsBefore: doubtsBefore, Warn: warn}

// New returns the handler for a node's whole API. See [api.Catalog.Handler].
func New(n *node.Node, language *words.Language, process api.Process) http.Handler {
	return catalog.Handler(n, language, process)
}

// Reference lists all endpoints, including commands.
func Reference() []api.Endpoint { return catalog.Endpoints() }
