package p2p_test

import (
	"strings"
	"testing"
)

// TestPhoneAddressIsDialledOnlyWithAPermit also checks that the connection ends with the permit.
func TestPhoneAddressIsDialledOnlyWithAPermit(t *testing.T) {
	t.Parallel()
	ana, bo := start(t, "Ana", onUDP), start(t, "Bo")
	addr := strings.Replace(ana.net.Addrs()[0], "/quic-v1", "/webrtc-direct", 1)
	if bo.net.Connect(t.Context(), addr) == nil {
		t.Fatal("the address was dialled without a permit")
	}
	bo.net.AllowPhoneAddrs([]string{addr})
	if err := bo.net.Dial(t.Context(), addr); err != nil {
		t.Fatal(err)
	}
	exchange(t, ana, bo)

	conns := bo.net.Host().Network().Conns()
	bo.net.AllowPhoneAddrs(nil)
	until(t, "the connection ends", conns[0].IsClosed)
	bo.net.Host().Peerstore().ClearAddrs(ana.net.Host().ID()) // Ana has told Bo her ordinary address
	_ = bo.net.Connect(t.Context(), addr)
	for _, c := range bo.net.Host().Network().Conns() {
		if strings.Contains(c.RemoteMultiaddr().String(), "webrtc-direct") {
			t.Errorf("after its permit has ended, Bo is connected at %s", c.RemoteMultiaddr())
		}
	}
}
