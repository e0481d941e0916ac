package kit

import (
	"net"
	"os"
)

// Listen listens on a TCP address for browsers on this computer. Where the system reveals who owns a connection, it
// drops those of other users, who could have read a ticket from the process list.
func Listen(address string) (net.Listener, error) {
	l, err := net.Listen("tcp", address)
	return ownUserListener{l}, err
}

type ownUserListener struct{ net.Listener }

func (l ownUserListener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if user, known := callerOf(c); !known || user == os.Getuid() || user == 0 { // root has access anyway
			return c, nil
		}
		_ = c.Close()
	}
}
