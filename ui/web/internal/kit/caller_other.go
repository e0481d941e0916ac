//go:build !linux

package kit

import "net"

// callerOf reports that the owner of a connection is unknown on this system.
func callerOf(net.Conn) (user int, known bool) { return 0, false }
