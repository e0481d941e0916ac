// Package peopleapi is the API for the people in a co-op: members and their classes, invitations, join requests,
// profiles and helpers. It also serves the sealed texts, which are messages and private details. It is an area of
// package [api], which explains the conventions.
//
// A subject's files start with its name, and [Commands] joins the subjects' commands. guest.go has the screens, which
// only [api.Route.Answer] applies: a caller of an exported function such as [PresentAuthorization] must itself check
// what the reader may see.
package peopleapi
