package web_test

import (
	"net"
	"os"
	"runtime"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"coop/internal/lab/machine"
	"coop/ui/web"
)

// TestOtherUsersCannotConnect checks that another user of this computer cannot connect from any local address, even by closing the
// connection before its owner is looked up.
func TestOtherUsersCannotConnect(t *testing.T) {
	if os.Getuid() != 0 {
		machine.Lacks(t, "it takes root to be somebody else")
	}
	for _, test := range []struct {
		way, from string
		hangsUp   bool
	}{
		{"as usual", "127.0.0.1", false}, {"from another address", "127.0.0.2", false}, {"hung up", "127.0.0.1", true},
	} {
		l, err := web.Listen("127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		other := callAs(t, 65534, test.from, l.Addr())
		defer other.Close()
		if test.hangsUp {
			other.Close()
			time.Sleep(100 * time.Millisecond) // by then the system no longer knows the owner
		}
		own := callAs(t, os.Getuid(), test.from, l.Addr())
		defer own.Close()
		heard, err := l.Accept()
		if err != nil {
			t.Fatal(err)
		}
		defer heard.Close()
		if heard.RemoteAddr().String() != own.LocalAddr().String() {
			t.Errorf("another user is heard: %s", test.way)
		}
	}
}

// callAs connects from a local address as another user.
func callAs(t *testing.T, user int, from string, to net.Addr) net.Conn {
	t.Helper()
	runtime.LockOSThread() // a socket belongs to the user of the thread that creates it
	defer runtime.UnlockOSThread()
	own, _ := unix.SetfsuidRetUid(user)
	defer unix.SetfsuidRetUid(own)
	c, err := net.DialTCP("tcp4", &net.TCPAddr{IP: net.ParseIP(from)}, to.(*net.TCPAddr))
	if err != nil {
		t.Fatal(err)
	}
	return c
}
