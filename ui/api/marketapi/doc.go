// Package marketapi is the API for trade among members: listings with their photos and comments, deals, reviews and
// saved searches. It also serves the edit history and the erasure of what members write. It is an area of package
// [api], which explains the conventions.
//
// A subject's files start with its name, and [Commands] joins the subjects' commands. guest.go has the screens, which
// only [api.Route.Answer] applies: a caller of an exported function such as [GetErasure] must itself check what the
// reader may see.
package marketapi
