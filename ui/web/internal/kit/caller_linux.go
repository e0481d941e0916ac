package kit

import (
	"encoding/binary"
	"fmt"
	"net"
	"os"
	"strconv"
	"strings"
)

// unknownUser is the owner of a connection that was closed or cannot be found. No user has this ID.
const unknownUser = -1

// callerOf returns the ID of the user who owns the other end of a local connection.
func callerOf(c net.Conn) (user int, known bool) {
	own, other := procAddress(c.RemoteAddr()), procAddress(c.LocalAddr())
	for _, table := range []string{"/proc/net/tcp", "/proc/net/tcp6"} {
		b, _ := os.ReadFile(table) // a missing table has no rows
		for line := range strings.Lines(string(b)) {
			// Columns: slot, local address, remote address, state, queues, timer, retransmits, user, timeout, inode, …
			row := strings.Fields(line)
			if len(row) < 10 || !strings.HasSuffix(row[1], own) || !strings.HasSuffix(row[2], other) {
				continue
			}
			// A closed socket has no inode, and appears to belong to root.
			if user, err := strconv.Atoi(row[7]); err == nil && row[9] != "0" {
				return user, true
			}
		}
	}
	return unknownUser, true
}

// procAddress formats an address as /proc/net/tcp does, such as 0100007F:1F90.
func procAddress(a net.Addr) string {
	at := a.(*net.TCPAddr)
	return fmt.Sprintf("%08X:%04X", binary.NativeEndian.Uint32(at.IP.To4()), at.Port)
}
