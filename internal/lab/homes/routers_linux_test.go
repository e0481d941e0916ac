package homes

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/internet"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/view"
	"coop/sync/fromhome/reach"
)

// A computer is a member's data directory, and the process that runs it on some machine.
type computer struct {
	t      testing.TB
	dir    string
	device record.Key
	in     io.WriteCloser
	out    *bufio.Reader
}

// foundCoop returns the computers of a co-op whose members have met, with the switch on for the first few. They share
// no key for a note yet.
func foundCoop(t testing.TB, dht *internet.DHT, size, withSwitch int) (all []*computer) {
	street := nodetest.NewStreet()
	houses := []*nodetest.House{nodetest.Found(t, street, "Ana")}
	for i := 1; i < size; i++ {
		h := nodetest.Join(t, street, houses[0].Code(0), fmt.Sprint("Member ", i))
		street.Meet(houses[0], h)
		h.Await("joined", nodetest.Joined)
		houses = append(houses, h)
	}
	nodetest.AwaitSame(houses...)
	houses[0].Await("all have the records", func(v *view.View) bool { return len(v.Others.Shared) == size-1 })
	turnOn(t, dht.Nodes[:2], houses[:withSwitch]...)
	for _, h := range houses {
		all = append(all, &computer{t: t, dir: h.DataDir.Dir(), device: h.DataDir.Device().Public()})
		h.Close()
	}
	return all
}

func (c *computer) startOn(m *internet.Machine) {
	command := m.Command(must(os.Executable()))
	command.Env = append(command.Env, folderEnv+"="+c.dir)
	c.in = must(command.StdinPipe())
	c.out = bufio.NewReader(must(command.StdoutPipe()))
	m.Start(command)
}

func (c *computer) stop() {
	c.in.Close()
	_, _ = io.Copy(io.Discard, c.out)
}

func (c *computer) ask(line string) (r report) {
	c.t.Helper()
	fmt.Fprintln(c.in, line)
	answer, err := c.out.ReadBytes('\n')
	if err != nil {
		c.t.Fatalf("the node has stopped: %v", err)
	}
	check(json.Unmarshal(answer, &r))
	return r
}

func (c *computer) wayTo(other *computer) reach.Way {
	peers := c.ask("").Peers
	return peers[slices.IndexFunc(peers, func(p reach.Peer) bool { return p.Device == other.device })].Way
}

// TestOpenPortRelaysAndKeepsAddressesToItself has two members behind symmetric NATs meet through a third, whose router
// opens a port. A fourth lives with the third, and has the switch off.
func TestOpenPortRelaysAndKeepsAddressesToItself(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	in := internet.NewBare(t)
	all := foundCoop(t, in.DHT(12), 4, 3)
	ana, bo, chi, off := all[0], all[1], all[2], all[3]
	routers := []*internet.Router{in.Router(internet.NATPMP), in.Router(internet.Symmetric), in.Router(internet.Symmetric)}
	offMachine := routers[0].Computer()
	capture := offMachine.Capture()
	off.startOn(offMachine)
	ana.startOn(routers[0].Computer())
	ana.ask("home")
	until(t, "the port is open", func() bool { return ana.ask("").Port == reach.PortOpened })
	until(t, "the housemates meet", func() bool { return ana.wayTo(off) == reach.Nearby })
	if s := ana.ask(""); !s.ReachedFromAfar.IsZero() || s.Relaying {
		t.Errorf("nobody has reached Ana from afar, but: %+v", s)
	}

	bo.startOn(routers[1].Computer())
	chi.startOn(routers[2].Computer())
	until(t, "Bo reaches Ana", func() bool { return bo.wayTo(ana) == reach.Direct })
	until(t, "Bo reaches Chi through Ana", func() bool { return bo.wayTo(chi) == reach.Relayed })
	until(t, "Ana has relayed", func() bool { return ana.ask("").RelayedToday > 0 })
	if s := bo.ask(""); !s.ChangesPorts || !s.ReachedFromAfar.IsZero() {
		t.Errorf("Bo is behind a symmetric NAT, but: %+v", s)
	}

	time.Sleep(12 * time.Second) // addresses are forwarded, saved and dialled
	for i, c := range all {
		known := strings.Join(c.ask("addresses").Addrs, " ")
		if strings.Contains(known, "/ip4/11.") || !strings.Contains(known, "/ip4/192.168.") {
			t.Errorf("computer %d keeps or passes on %q", i, known)
		}
	}
	packets := capture.Packets()
	for _, p := range packets {
		if p.Sent && strings.HasPrefix(p.To.String(), "11.") {
			t.Fatalf("the computer with the switch off sent %v", p)
		}
	}
	if way := off.wayTo(bo); way.Connected() || len(packets) == 0 {
		t.Errorf("it is connected to Bo as %q, after %d packets", way, len(packets))
	}
}

// Ana has a public address, so her entry still leads to her after she has turned the switch off.
func TestCallerFromANoteIsNotRememberedWithTheSwitchOff(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	in := internet.NewBare(t)
	all := foundCoop(t, in.DHT(12), 2, 2)
	ana, bo := all[0], all[1]
	ana.startOn(in.Server())
	bo.startOn(in.Router().Computer())
	until(t, "they meet", func() bool { return bo.wayTo(ana).Connected() })
	time.Sleep(10 * time.Second) // they agree on a key, and write to its note
	bo.stop()
	ana.ask("off")
	until(t, "Bo is gone", func() bool { return !ana.wayTo(bo).Connected() })

	elsewhere := in.Router()
	bo.startOn(elsewhere.Computer())
	until(t, "Bo calls", func() bool { return ana.wayTo(bo).Connected() })
	time.Sleep(12 * time.Second) // addresses are saved
	if known := strings.Join(ana.ask("addresses").Addrs, " "); strings.Contains(known, "/"+elsewhere.IP+"/") {
		t.Errorf("Ana keeps %q", known)
	}
}
