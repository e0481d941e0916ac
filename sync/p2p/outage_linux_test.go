package p2p_test

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"

	"coop/crdt/record"
	"coop/internal/lab/machine"
	"coop/sync/wire"
)

// inNamespace reports whether the test runs in a network namespace of its own. If
// not, it runs the test again in one.
func inNamespace(t *testing.T) bool {
	if os.Getenv("P2P_NAMESPACE") != "" {
		return true
	}
	if _, err := exec.LookPath("ip"); err != nil || os.Geteuid() != 0 {
		machine.Lacks(t, "network namespaces take root and iproute2")
	}
	c := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$", "-test.v", "-test.timeout=3m")
	c.Env = append(os.Environ(), "P2P_NAMESPACE=1")
	c.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET}
	out, err := c.CombinedOutput()
	if c.ProcessState == nil {
		machine.Lacks(t, "this machine makes no network namespace: %v", err)
	}
	if t.Logf("%s", out); err != nil {
		t.Error(err)
	}
	return false
}

// TestReconnectAfterLongOutage takes the network away for as many dials as an
// outage of hours causes while most members are absent. All addresses are QUIC
// over public IPv6, both of which libp2p's black-hole detectors would block.
func TestReconnectAfterLongOutage(t *testing.T) {
	if !inNamespace(t) {
		return
	}
	ip := func(command string) {
		if out, err := exec.Command("ip", strings.Fields(command)...).CombinedOutput(); err != nil {
			t.Fatalf("ip %s: %v %s", command, err, out)
		}
	}
	plug := func() { // 3fff::/20 is reserved for documentation, and libp2p treats it as public
		ip("link set lo up")
		ip("addr replace 3fff::1/128 dev lo nodad")
	}
	addr := func(host int, name string) string {
		id := wire.TransportIdentity(record.NewPrivate(seedOf("transport " + name)).Public())
		return fmt.Sprintf("/ip6/3fff::%d/udp/4001/quic-v1/p2p/%s", host, peer.ID(id))
	}
	plug()
	bo := start(t, "Bo", func(o *options) { o.listen = "/ip6/3fff::1/udp/4001/quic-v1" })
	ana := start(t, "Ana", func(o *options) {
		o.listen, o.addrs = "/ip6/3fff::1/udp/4002/quic-v1", []string{addr(1, "Bo")}
		for i := range 8 {
			o.addrs = append(o.addrs, addr(10+i, fmt.Sprint("absent ", i)))
		}
	})
	connected := func() bool { return len(ana.live()) == 1 && len(bo.live()) == 1 }
	until(t, "they are connected", connected)

	for range 3 { // a busy machine may spoil a try
		ip("link set lo down")
		_ = ana.net.Host().Network().ClosePeer(bo.net.Host().ID()) // instead of waiting for the timeout
		_ = bo.net.Host().Network().ClosePeer(ana.net.Host().ID())
		until(t, "they are apart", func() bool { return len(ana.live())+len(bo.live()) == 0 })
		for range 30 {
			ana.net.RedialAll()
			until(t, "the dials have failed", func() bool { return !ana.net.Dialling() })
		}
		plug()
		began := time.Now()
		until(t, "they are connected again", connected)
		took := time.Since(began)
		if t.Log("reconnected after", took); took <= 5*time.Second {
			return
		}
	}
	t.Error("reconnecting takes more than 5 s")
}
