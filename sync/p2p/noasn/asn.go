// Package asnutil takes the place of libp2p's table of which provider has which IPv6 addresses: 1.6 MB, by which a
// public relay limits the reservations of each provider. Ours serves members alone, and has no such limit.
package asnutil

import "net"

// AsnForIPv6 returns 0, which means that the provider is not known.
func AsnForIPv6(net.IP) uint32 { return 0 }
