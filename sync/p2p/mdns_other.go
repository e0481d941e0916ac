//go:build !linux

package p2p

import "net"

// groupSocket4 opens a socket for an IPv4 multicast group, shared with other programs, or returns nil.
func groupSocket4(group *net.UDPAddr) net.PacketConn { return multicastSocket("udp4", group) }
