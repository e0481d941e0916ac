package p2p

import (
	"net"
	"os"

	"golang.org/x/sys/unix"
)

// bindsToGroup is whether a [groupSocket4] receives only what is sent to its own address.
const bindsToGroup = true

// groupSocket4 opens a socket for an IPv4 multicast group, shared with other programs, or returns
// nil. It binds to the group's address, which package net would replace with the wildcard address.
// A wildcard socket would take unicast packets away from the system's responder (RFC 6762, 15.1).
func groupSocket4(group *net.UDPAddr) net.PacketConn {
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil
	}
	file := os.NewFile(uintptr(fd), "mdns")
	defer file.Close() // FilePacketConn duplicates the descriptor
	if unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_REUSEADDR, 1) != nil ||
		unix.Bind(fd, &unix.SockaddrInet4{Port: group.Port, Addr: [4]byte(group.IP.To4())}) != nil {
		return nil
	}
	c, err := net.FilePacketConn(file)
	if err != nil {
		return nil
	}
	return c
}
