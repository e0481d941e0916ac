package p2p_test

import (
	"log/slog"
	"net"
	"os/exec"
	"strings"
	"testing"

	"coop/internal/lab/tier"
	"coop/sync/p2p"
)

func TestSyncUsesUDPWhileAnotherProgramHoldsTheTCPPort(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	mute := must(net.Listen("tcp", "127.0.0.1:0"))
	defer mute.Close()
	_, port, _ := net.SplitHostPort(mute.Addr().String())
	bo := start(t, "Bo", func(o *options) { o.listen = "/ip4/127.0.0.1/udp/" + port + "/quic-v1" })
	ana := start(t, "Ana")
	addr, err := ana.net.Resolve(t.Context(), mute.Addr().String())
	if err == nil {
		err = ana.net.Dial(t.Context(), addr)
	}
	if err != nil {
		t.Fatal(err)
	}
	until(t, "they are connected", func() bool { return len(ana.live()) == 1 && len(bo.live()) == 1 })
}

func TestDoctorNamesTheDiscoveryPortUntilItIsFree(t *testing.T) {
	if tier.Long(t); !inNamespace(t) {
		return
	}
	must(exec.Command("ip", "link", "set", "lo", "up").Output())
	other := must(net.ListenPacket("udp4", ":5353"))
	n := must(p2p.New(t.Context(), p2p.Config{Handler: start(t, "Ana"), Listen: []string{"127.0.0.1:0"}, MDNS: true,
		Addrs: func() []string { return nil }, Log: slog.New(slog.DiscardHandler)}))
	if err := n.Start(); err != nil {
		t.Fatal(err)
	}
	defer n.Stop()
	named := func() bool { return n.Examine(t.Context()).Code == "network/discovery-port" }
	until(t, "the doctor names the port", named)
	other.Close()
	until(t, "the node listens for others", func() bool {
		return !named() && strings.Contains(string(must(exec.Command("ss", "-uln").Output())), "224.0.0.251:5353")
	})
}
