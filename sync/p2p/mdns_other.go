//go:build !linux

package p2p

import "net"

// bindsToGroup is whether a [groupSocket4] receives only what is sent to its own address.
const bindsToGroup = false

// groupSocket4 opens a socket for an IPv4 multicast group, shared with other programs, or returns nil.
func groupSocket4(group *net.UDPAddr) net.PacketConn { return multicastSocket("udp4", group) }
