package p2p_test

import (
	"errors"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"coop/internal/lab/tier"
	"coop/sync/p2p"
)

const multistreamHeader = "\x13/multistream/1.0.0\n"

func TestDistantDialSendsNoiseWithProposalAndChecksTheAnswer(t *testing.T) {
	t.Parallel()
	const proposal, firstMessageBytes = multistreamHeader + "\x07/noise\n", 2 + 32
	ana, bo := start(t, "Ana"), start(t, "Bo")
	listener := must(net.Listen("tcp4", "127.0.0.1:0"))
	defer listener.Close()
	addr := must(manet.FromNetAddr(listener.Addr())).String() + "/p2p/" + ana.net.Host().ID().String()
	p2p.SeemDistantAt(t, addr)
	dialled := make(chan error, 1)
	go func() { dialled <- bo.net.Connect(t.Context(), addr) }()

	c := must(listener.Accept())
	defer c.Close()
	_ = c.SetDeadline(time.Now().Add(patience))
	first := make([]byte, len(proposal)+firstMessageBytes)
	if _, err := io.ReadFull(c, first); err != nil || !strings.HasPrefix(string(first), proposal) {
		t.Fatalf("before any answer, got %q: %v", first, err)
	}

	// Ana's real reply would complete the handshake, but it follows an answer that accepts something else.
	toAna := must(manet.Dial(ma.StringCast(tcpOf(t, ana))[:2]))
	defer toAna.Close()
	must(toAna.Write(first))
	must(io.ReadFull(toAna, make([]byte, len(proposal))))
	must(io.WriteString(c, multistreamHeader+"\x07/plain\n"))
	go io.Copy(c, toAna)
	if err := <-dialled; err == nil {
		t.Error("the dial succeeded")
	}
}

func TestDistantDialChecksWhoAnswers(t *testing.T) {
	t.Parallel()
	ana, bo, chi := start(t, "Ana"), start(t, "Bo"), start(t, "Chi")
	ana.net.SeemDistant(t)
	asChi := strings.Replace(tcpOf(t, ana), ana.net.Host().ID().String(), chi.net.Host().ID().String(), 1)
	if err := bo.net.Connect(t.Context(), asChi); err == nil {
		t.Error("Ana passed for Chi")
	}
	if err := bo.net.Connect(t.Context(), tcpOf(t, ana)); err != nil {
		t.Fatal(err)
	}
	until(t, "they gossip", func() bool { return ana.net.Gossips(bo.net.Host().ID()) })
}

func TestCrossingDistantDialsMakeOneConnection(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const delay = 300 * time.Millisecond
	for range 3 { // a busy machine may spoil a try
		ana, bo := start(t, "Ana"), start(t, "Bo")
		toAna, toBo := newSlowLink(t, ana, delay), newSlowLink(t, bo, delay)
		p2p.SeemDistantAt(t, toAna.addr)
		p2p.SeemDistantAt(t, toBo.addr)
		dialled := make(chan error, 2)
		go func() { dialled <- ana.net.Connect(t.Context(), toBo.addr) }()
		go func() { dialled <- bo.net.Connect(t.Context(), toAna.addr) }()
		if err := errors.Join(<-dialled, <-dialled); err != nil {
			t.Fatal(err)
		}
		until(t, "they meet", func() bool { return len(ana.live()) == 1 && len(bo.live()) == 1 })
		crossed := toAna.dials.Load() == 1 && toBo.dials.Load() == 1
		connections, sessions := len(ana.net.Host().Network().Conns()), ana.began.Load()
		if crossed && connections == 1 && sessions == 1 {
			return
		}
		t.Logf("%d connections and %d sessions", connections, sessions)
	}
	t.Error("both dials went on")
}

func TestDistantListenerSaysNothingBeforeTheProposal(t *testing.T) {
	t.Parallel()
	const proposal = multistreamHeader + "\x07/noise\n"
	ana := start(t, "Ana")
	ana.net.SeemDistant(t)
	c := must(manet.Dial(ma.StringCast(tcpOf(t, ana))[:2]))
	defer c.Close()
	answer := make([]byte, len(proposal))
	_ = c.SetReadDeadline(time.Now().Add(200 * time.Millisecond))
	if k, _ := c.Read(answer); k > 0 {
		t.Fatalf("got %q in a packet of its own", answer[:k])
	}
	_ = c.SetReadDeadline(time.Now().Add(patience))
	must(io.WriteString(c, proposal))
	if _, err := io.ReadFull(c, answer); err != nil || string(answer) != proposal {
		t.Errorf("got %q: %v", answer, err)
	}
}
