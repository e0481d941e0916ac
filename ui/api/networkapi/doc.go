// Package networkapi is the API for networks of co-ops, through which members of different co-ops pay each other. It is
// an area of package [api], which explains the conventions.
//
// A network is a co-op of its own, with its own data directory. A node knows only one co-op, so whatever needs the
// network's books reads them through [api.Process], and works only on a computer that has them.
package networkapi
