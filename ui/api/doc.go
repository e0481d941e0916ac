// Package api is the kernel of a node's local interface: JSON over HTTP on a Unix socket that only the node's owner
// can open, and a Go client for it. Every response is an object whose field "v" holds [Version], and every failure is
// an [Error]. A response describes one moment, and long lists are paged.
//
// # Areas
//
// This package has the server, the client and the types that several areas share. The endpoints are in the areas
// beneath it, each of which may import only those before it: booksapi, ordersapi, marketapi, decideapi, peopleapi,
// computerapi, networkapi and allapi. A program serves them all with allapi.New.
//
// # Routes
//
// A [Route] is a package variable that is declared together with its handler. [DeclareQuery] declares one that only
// reads, and [DeclareCall] one that needs the node or its process. [DeclareStream], [DeclareDownload] and
// [DeclareUpload] are for endless responses and for files. The server and the [Client] share the declaration, so the
// compiler checks that they agree. [Call] calls a route, and [Route.Answer] runs a query without HTTP.
//
// A suffix gives the role of a name. For example, marketapi.ListingsRoute takes a ListingsRequest and returns a
// ListingsResponse. The comments on such types and on their fields become the API reference, docs/openapi.json.
//
// The handler of a query gets a [Presenter], which is a view of the node together with the reader's language.
//
// # Commands
//
// [DeclareCommand] gives a type of command its endpoint, which is served only if a [Catalog] lists it. Each area
// exports its list as Commands. [Client.Do] sends a command, and the response is always a [CommandResult].
//
// # Guests and privacy
//
// The pages of guests and former members may use only the queries that set [Route.Guests]. If a response can have
// other people's money in it, its route also needs a [Route.Screen], which removes what the reader may not see. The
// JSON interface is not limited in this way, because the node holds every record anyway.
package api
