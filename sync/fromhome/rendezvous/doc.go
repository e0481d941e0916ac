// Package rendezvous lets the computers of a co-op find each other from behind home routers, with no server. See
// docs/protocol/from-home.md.
//
// Each computer writes its addresses into a note, an encrypted item of the Mainline DHT that all of them share. The
// later writer knocks, which opens its own router, and the earlier one dials. The note's key changes whenever a device
// is removed. Connected peers agree on it directly, and the others learn it from letters, items that only two devices
// can read. A short-lived invitation has a note of its own.
//
// A [Service] does nothing while its switch is off. It reaches sockets and peers only through a [Network], and never
// decides who belongs to the co-op: a note yields a connection, and the session's handshake does the rest.
package rendezvous
