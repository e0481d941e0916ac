// Package homes tests and measures syncing from home with whole nodes and real sockets. It has only tests, which run on
// loopback with a small DHT of their own, or behind the routers of [coop/internal/lab/internet] with libtorrent.
package homes
