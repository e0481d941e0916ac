// Package mesh tests and measures the real program where computers meet briefly, slowly or only through a drive. It
// has only tests, which run in the network namespaces of [coop/internal/lab/netlab].
package mesh
