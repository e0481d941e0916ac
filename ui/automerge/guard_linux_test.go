//go:build cgo

package automerge

import (
	"context"
	"net"
	"net/http"
	"os"
	"runtime"
	"testing"

	"github.com/coder/websocket"
	"golang.org/x/sys/unix"

	"coop/internal/lab/machine"
)

func TestAnotherUserCannotUseTheToken(t *testing.T) {
	if os.Getuid() != 0 {
		machine.Lacks(t, "it takes root to be somebody else")
	}
	r := newRig(t, alone(t)).serve()
	for user, allowed := range map[int]bool{0: true, 65534: false} {
		dial := func(_ context.Context, network, address string) (net.Conn, error) {
			runtime.LockOSThread() // a socket belongs to the user of the thread that creates it
			defer runtime.UnlockOSThread()
			own, _ := unix.SetfsuidRetUid(user)
			defer unix.SetfsuidRetUid(own)
			return net.Dial(network, address)
		}
		options := &websocket.DialOptions{HTTPClient: &http.Client{Transport: &http.Transport{DialContext: dial}}}
		conn, _, err := websocket.Dial(t.Context(), r.at.Socket, options)
		if err == nil {
			conn.CloseNow()
		}
		if (err == nil) != allowed {
			t.Errorf("user %d gets the error %v", user, err)
		}
	}
}
