//go:build !js

package pipe

import (
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/pion/sctp"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// onLAN runs a test on a fake clock.
func onLAN(t *testing.T, test func(t *testing.T, n *lan)) {
	synctest.Test(t, func(t *testing.T) { test(t, newLAN(t)) })
}

func TestPipeWorksOverUDP(t *testing.T) {
	for _, loopback := range []string{"127.0.0.1:0", "[::1]:0"} {
		t.Run(loopback, func(t *testing.T) {
			socket, err := net.ListenPacket("udp", loopback)
			if err != nil {
				t.Skip(err)
			}
			l := NewListener(ours)
			defer l.Close()
			l.Serve(socket)
			caller := must(Dial(t.Context(), ours, socket.LocalAddr().String()))
			defer caller.Close()
			callee := must(l.Accept())
			if got, want := callee.RemoteAddr().String(), caller.LocalAddr().String(); got != want {
				t.Errorf("the pipe comes from %s, want %s", got, want)
			}
			transfer(t, caller, callee, 100_000)
			transfer(t, callee, caller, 100_000)
		})
	}
}

// TestPipeSurvivesPacketLoss loses one packet in ten, from the first check onwards.
func TestPipeSurvivesPacketLoss(t *testing.T) {
	for seed := range uint64(5) {
		onLAN(t, func(t *testing.T, n *lan) {
			random := rand.New(rand.NewPCG(seed, 0))
			n.setLoss(func() bool { return random.IntN(10) == 0 })
			caller, callee := n.connect(n.bind(address(1, 1)))
			transfer(t, caller, callee, 100_000)
			transfer(t, callee, caller, 100_000)
		})
	}
}

// TestWriterBlocksUntilPeerReads checks that a writer blocks while the other end does not read, and then resumes.
func TestWriterBlocksUntilPeerReads(t *testing.T) {
	onLAN(t, func(t *testing.T, n *lan) {
		caller, callee := n.connect(n.bind(address(1, 1)))
		callee.SetWriteDeadline(time.Now().Add(10 * time.Second))
		written, err := callee.Write(make([]byte, 8*receiveWindow))
		if !errors.Is(err, os.ErrDeadlineExceeded) || written > 2*receiveWindow {
			t.Fatalf("wrote %d bytes that nobody read, with error %v", written, err)
		}
		must(io.CopyN(io.Discard, caller, int64(written)))
		callee.SetWriteDeadline(time.Time{})
		transfer(t, callee, caller, 1000)
	})
}

func TestCloseReachesTheOtherEnd(t *testing.T) {
	for name, end := range map[string]func(n *lan, caller, callee net.Conn) (other net.Conn){
		"caller":   func(_ *lan, caller, callee net.Conn) net.Conn { caller.Close(); return callee },
		"callee":   func(_ *lan, caller, callee net.Conn) net.Conn { callee.Close(); return caller },
		"listener": func(n *lan, caller, _ net.Conn) net.Conn { n.listener.Close(); return caller },
	} {
		onLAN(t, func(t *testing.T, n *lan) {
			caller, callee := n.connect(n.bind(address(1, 1)))
			synctest.Wait()
			if !ended(end(n, caller, callee), time.Second) {
				t.Errorf("closing the %s went unnoticed", name)
			}
			if synctest.Wait(); n.callers() != 0 {
				t.Errorf("closing the %s left state behind", name)
			}
		})
	}
}

// TestIdlePipeLastsAsLongAsCaller checks that an idle pipe lasts, and that one whose phone has gone does not.
func TestIdlePipeLastsAsLongAsCaller(t *testing.T) {
	onLAN(t, func(t *testing.T, n *lan) {
		_, callee := n.connect(n.bind(address(1, 1)))
		if ended(callee, 2*time.Minute) {
			t.Fatal("an idle pipe ended")
		}
		n.setLoss(func() bool { return true })
		if !ended(callee, 21*time.Second) {
			t.Fatal("the pipe outlived its caller")
		}
	})
}

// TestCallerMayChangeToCheckedAddress has a caller send from another address that it has checked.
func TestCallerMayChangeToCheckedAddress(t *testing.T) {
	onLAN(t, func(t *testing.T, n *lan) {
		s := n.bind(address(1, 1))
		caller, callee := n.connect(s)
		synctest.Wait()
		n.inject(address(2, 1), ours.newCheck(n.listener.byAddr[s.addr].name))
		n.mu.Lock()
		s.addr = address(2, 1)
		n.mu.Unlock()
		transfer(t, caller, callee, 10_000)
		transfer(t, callee, caller, 10_000)
	})
}

// TestRestartedCallerMayReusePort has a restarted browser call from the address of a pipe that seems to be alive.
func TestRestartedCallerMayReusePort(t *testing.T) {
	onLAN(t, func(t *testing.T, n *lan) {
		killed := n.bind(address(1, 1))
		_, old := n.connect(killed)
		synctest.Wait()
		n.setLoss(func() bool { return true })
		killed.Close()
		synctest.Wait()
		n.setLoss(nil)
		caller, callee := n.connect(n.bind(address(1, 1)))
		transfer(t, caller, callee, 1000)
		if !ended(old, time.Second) {
			t.Error("one address has two pipes")
		}
	})
}

func TestWrongCertificateIsRefused(t *testing.T) {
	onLAN(t, func(t *testing.T, n *lan) {
		other := *theirs
		other.password = ours.password
		if _, err := n.dial(&other, n.bind(address(1, 1))); !errors.Is(err, errWrongCertificate) {
			t.Errorf("got %v", err)
		}
	})
}

// TestMisbehavingChannelEndsPipe has a caller with the password break each rule of the data channel.
func TestMisbehavingChannelEndsPipe(t *testing.T) {
	send := func(a *sctp.Association, stream uint16, size int) {
		must(a.OpenStream(stream, 0)).WriteSCTP(make([]byte, size), sctp.PayloadTypeWebRTCBinary)
	}
	for name, misbehave := range map[string]func(*sctp.Association){
		"a second stream": func(a *sctp.Association) { send(a, 2, 1) },
		"a long message":  func(a *sctp.Association) { send(a, 0, maxMessageLen+1) },
		"tiny messages": func(a *sctp.Association) {
			stream := must(a.OpenStream(0, 0)) // the callee may hang up before the last message
			for range 2 * maxQueuedChunks {
				stream.WriteSCTP([]byte{0}, sctp.PayloadTypeWebRTCBinary)
			}
		},
	} {
		onLAN(t, func(t *testing.T, n *lan) {
			s := n.bind(address(1, 1))
			defer s.Close()
			p := newPath(newConn(t.Context(), s.LocalAddr(), net.UDPAddrFromAddrPort(shop)), s)
			go ours.receive(p, nil)
			n.inject(s.addr, ours.newCheck("name"))
			secure := must(ours.newClient(p))
			if err := secure.Handshake(); err != nil {
				t.Fatal(err)
			}
			association := must(sctp.ClientWithOptions(sctp.WithNetConn(secure), sctp.WithLoggerFactory(silent)))
			defer association.Close()
			callee := must(n.listener.Accept())
			misbehave(association)
			time.Sleep(5 * time.Second)
			callee.SetReadDeadline(time.Now().Add(time.Second))
			if _, err := io.Copy(io.Discard, callee); err != nil {
				t.Errorf("the pipe survived %s: %v", name, err)
			}
		})
	}
}
