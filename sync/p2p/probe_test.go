package p2p_test

import (
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// tcpCable forwards one connection to a TCP address and counts its bytes. Once cut, it discards
// them.
type tcpCable struct {
	addr   string
	passed atomic.Int64
	cut    atomic.Bool
}

func newTCPCable(t *testing.T, addr string) *tcpCable {
	to, l := strings.Split(addr, "/")[4], must(net.Listen("tcp4", "127.0.0.1:0"))
	_, port, _ := net.SplitHostPort(l.Addr().String())
	c, there := &tcpCable{addr: strings.Replace(addr, "/tcp/"+to, "/tcp/"+port, 1)}, must(net.Dial("tcp4", "127.0.0.1:"+to))
	t.Cleanup(func() { l.Close(); there.Close() })
	go func() {
		if here, err := l.Accept(); err == nil {
			defer here.Close()
			go c.forward(here, there)
			c.forward(there, here)
		}
	}()
	return c
}

func (c *tcpCable) forward(from, to net.Conn) {
	b := make([]byte, 1<<16)
	for n, err := from.Read(b); err == nil; n, err = from.Read(b) {
		if c.passed.Add(int64(n)); !c.cut.Load() {
			_, _ = to.Write(b[:n])
		}
	}
}

// TestProbeClosesOnlyDeadConnections checks that an idle connection carries no traffic for a while, and that a write or
// a probe closes a dead connection but keeps a silent one.
func TestProbeClosesOnlyDeadConnections(t *testing.T) {
	t.Parallel()
	on := func(o *options) { o.listen = listens["tcp"] }
	ana, bo, chi := start(t, "Ana", on), start(t, "Bo", on), start(t, "Chi", on)
	chi.dial(ana)
	cable := newTCPCable(t, ana.net.Addrs()[0])
	if err := bo.net.Dial(t.Context(), cable.addr); err != nil {
		t.Fatal(err)
	}
	until(t, "all meet", func() bool { return len(ana.live()) == 2 && len(bo.live()) == 1 })
	last, since := int64(0), time.Now()
	until(t, "the cable is silent for longer than a probe waits", func() bool {
		if now := cable.passed.Load(); now != last {
			last, since = now, time.Now()
		}
		return time.Since(since) > 6*time.Second
	})
	cable.cut.Store(true)
	ana.write("note", nil)
	bo.net.Probe()
	until(t, "Ana and Bo are apart", func() bool { return len(ana.live()) == 1 && len(bo.live()) == 0 })
	if len(chi.live()) != 1 {
		t.Error("Ana and Chi are apart too")
	}
}
