package main_test

import (
	"net/netip"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/internet"
	"coop/internal/lab/tier"
	"coop/sync/fromhome/dht"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/computerapi"
)

// homeLab is an internet with a DHT, and a hall in which Ana has created a co-op.
type homeLab struct {
	*internet.Internet
	t    *testing.T
	dht  *internet.DHT
	hall *internet.Router
	ana  *onlineComputer
}

// newEmptyHomeLab returns a lab in which Ana has not arrived yet.
func newEmptyHomeLab(t *testing.T) *homeLab {
	l := &homeLab{Internet: internet.NewBare(t), t: t}
	l.dht = l.DHT(16)
	l.hall = l.Router()
	return l
}

func newHomeLab(t *testing.T, createFlags ...string) *homeLab {
	l := newEmptyHomeLab(t)
	l.ana = l.computerAt(l.hall)
	l.ana.run(append([]string{"create", "--name", "Mill Street", "--as", "Ana", "--unit", "euro"}, createFlags...)...)
	l.ana.up(l.withDHT()...)
	return l
}

func (l *homeLab) computerAt(r *internet.Router) *onlineComputer {
	return newOnlineComputer(l.t, l.Internet, r.Computer())
}

// withDHT adds the flag that names the lab's DHT. The folder remembers it.
func (l *homeLab) withDHT(args ...string) []string { return append(args, "--dht", l.dht.Nodes[0]) }

// joinInHall returns the running computer of a new guest.
func (l *homeLab) joinInHall(name string) *onlineComputer {
	c := l.computerAt(l.hall)
	c.run(l.withDHT("join", l.ana.run("invite", "--guest"), "--as", name, "--wait", "3m")...)
	c.up()
	return c
}

// goHome carries a running computer behind a new router.
func (l *homeLab) goHome(c *onlineComputer, traits ...internet.Trait) *internet.Router {
	r := l.Router(traits...)
	r.Plug(c.Machine)
	return r
}

// awaitPeer waits for a session with a person at an address that contains part.
func (c *onlineComputer) awaitPeer(name, part string) {
	c.t.Helper()
	c.await(name+" at "+part, func(client *api.Client) bool {
		s, _ := api.Call(c.t.Context(), client, allapi.StatusRoute, allapi.StatusRequest{})
		return slices.ContainsFunc(s.Peers, func(p computerapi.Peer) bool {
			return p.Live && p.Member.Name == name && strings.Contains(p.Addr, part)
		})
	})
}

// awaitFromHome waits until the state of syncing from home has a reason code.
func (c *onlineComputer) awaitFromHome(code string) {
	c.t.Helper()
	c.await(code, func(client *api.Client) bool {
		s, _ := api.Call(c.t.Context(), client, computerapi.FromHomeRoute, api.Nothing{})
		return slices.ContainsFunc([]*api.Check{s.Sync, s.Router}, func(c *api.Check) bool {
			return c != nil && c.Says.Code == code
		})
	})
}

// wantNoOutsider fails if a computer has sent anything beyond its own network, or has asked its router for a port.
func wantNoOutsider(t *testing.T, c *internet.Capture) {
	t.Helper()
	const ssdpPort, natPMPPort = 1900, 5351
	broadcast := netip.MustParseAddr("255.255.255.255")
	sent := 0
	for _, p := range c.Packets() {
		if !p.Sent {
			continue
		}
		sent++
		to := p.To.Addr()
		isLocal := to.IsPrivate() || to.IsLinkLocalMulticast() || to == broadcast
		if !isLocal || p.To.Port() == ssdpPort || p.To.Port() == natPMPPort {
			t.Fatalf("with the switch off, a computer sent %v", p)
		}
	}
	if sent == 0 {
		t.Fatal("the capture has nothing, not even local discovery")
	}
}

// TestMembersSyncFromHome follows a co-op whose members meet once, and then have only their routers and a DHT.
func TestMembersSyncFromHome(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	l := newHomeLab(t)
	ana, bo, cy := l.ana, l.joinInHall("Bo"), l.joinInHall("Cy")
	voteFor(ana.run("proposal", "open", "--title", "Welcome", "--effect", "members:Bo,Cy"), ana)
	awaitAgreement(ana, bo, cy)

	t.Log("they go home, where Cy leaves the switch off at first")
	cy.kill()
	atCy := cy.Capture()
	anaHome, boHome, cyHome := l.goHome(ana), l.goHome(bo, internet.Tracking), l.goHome(cy, internet.ChangesPort)
	cy.up()
	ana.run("up", "--from-home")
	bo.run("up", "--from-home")
	bo.awaitPeer("Ana", anaHome.IP+"/")
	cy.awaitOutput("? from-home: sync from home is off", "doctor")
	wantNoOutsider(t, atCy)

	t.Log("with the switch on, they trade and vote")
	cy.run("up", "--from-home")
	cy.run("listing", "add", "--offer", "--title", "Eggs")
	bo.awaitOutput("Eggs", "listing", "list")
	bo.run("pay", "Cy", "2", "--note", "For eggs")
	voteFor(ana.run("proposal", "open", "--title", "Oil", "--effect", "office:Bo,buyer"), cy, bo)
	awaitAgreement(ana, bo, cy)
	cy.awaitOutput("For eggs", "ledger")

	t.Log("all addresses change, and Dee joins with an invitation from an email")
	moveAll := func() {
		for _, r := range []*internet.Router{anaHome, boHome, cyHome} {
			r.Move()
		}
	}
	moveAll()
	cy.run("listing", "add", "--offer", "--title", "Plums")
	bo.run("listing", "add", "--offer", "--title", "Bread")
	ana.awaitOutput("Plums", "listing", "list")
	dee := l.computerAt(l.Router(internet.Tracking))
	dee.run(l.withDHT("join", ana.run("invite", "--guest"), "--as", "Dee", "--from-home", "--wait", "3m")...)
	dee.up()
	awaitAgreement(ana, bo, cy, dee)
	dee.awaitOutput("Bread", "listing", "list")

	t.Log("Dee is expelled while she and Cy are away, and all addresses change again")
	dee.kill()
	cy.kill()
	voteFor(ana.run("proposal", "open", "--title", "Dee", "--effect", "expel:Dee"), ana, bo)
	ana.awaitOutput("expelled", "member", "show", "Dee")
	ana.kill()
	bo.kill()
	moveAll()
	ana.up()
	cy.up()
	cy.awaitOutput("expelled", "member", "show", "Dee")
	awaitAgreement(ana, cy) // Cy's key changes only once the expulsion is committed there
	atDee := dee.Capture()
	dee.up()

	t.Log("Cy moves behind a symmetric NAT, and syncs through Bo, whose new router opens a port")
	cy.kill()
	boHome = l.goHome(bo, internet.UPnP)
	bo.up("--from-home")
	bo.awaitPeer("Ana", "")
	cyHome = l.goHome(cy, internet.Symmetric)
	cy.up()
	cy.awaitPeer("Bo", boHome.IP+"/")
	cy.run("pay", "Ana", "1", "--note", "Through Bo")
	awaitAgreement(ana, bo, cy)
	ana.awaitOutput("Through Bo", "ledger")
	bo.awaitFromHome("router/relaying")

	t.Log("Dee has looked all the while, and has not learned where anyone is")
	dee.awaitFromHome("afar/nobody")
	for _, p := range atDee.Packets() {
		if p.Sent && dht.IsPacket(p.Payload) {
			continue // libtorrent names writers as nodes, and in so small a DHT a lookup may meet any of them
		}
		for _, r := range []*internet.Router{anaHome, boHome, cyHome} {
			if p.To.Addr().String() == r.IP || p.From.Addr().String() == r.IP {
				t.Fatalf("the expelled guest's computer saw %v", p)
			}
		}
	}
}

// TestNobodyWaitsWithoutBeingToldWhy tries invitations that cannot work from another network.
func TestNobodyWaitsWithoutBeingToldWhy(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	l := newHomeLab(t)
	ana := l.ana
	invite := func(want string, flags ...string) string {
		t.Helper()
		out, _ := ana.coop("", append([]string{"invite", "--guest"}, flags...)...).CombinedOutput()
		if !strings.Contains(string(out), want) {
			t.Fatalf("the inviter is not told %q:\n%s", want, out)
		}
		return string(out)
	}
	join := func(message, want string, flags ...string) {
		t.Helper()
		c := l.computerAt(l.Router())
		c.Start(c.coop(message, l.withDHT(append([]string{"join", "-", "--as", "Bo"}, flags...)...)...))
		c.await(want, func(client *api.Client) bool {
			s, _ := api.Call(t.Context(), client, allapi.StatusRoute, allapi.StatusRequest{})
			return s.Joining != nil && s.Joining.Code == want
		})
	}
	code := invite("works only on this network, because sync from home is off")
	join(code, "afar/join-off")
	join(code, "afar/join-no-note", "--from-home")

	ana.kill()
	ana.up("--from-home")
	join(invite("because it lasts more than 14 days", "--until", "30d"), "afar/join-too-long", "--from-home")

	ana.kill()
	l.dht.Silence()
	ana.up()
	ana.awaitFromHome("afar/silent")
	join(invite("for now, this invitation works only on this network"), "afar/silent", "--from-home")
}

// TestNetworkHasItsOwnSwitch has one process run Ana's co-op and its network, behind a router that opens ports.
func TestNetworkHasItsOwnSwitch(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	l := newHomeLab(t)
	ana, bo := l.ana, l.joinInHall("Bo")
	ring := &onlineComputer{Machine: ana.Machine, t: t, home: filepath.Join(filepath.Dir(ana.home), "ring")}
	ring.run("create", "--name", "Ring", "--as", "Mill Street", "--template", "network")
	membership := "Ring/" + ring.run("member", "list", "--quiet")
	voteFor(ana.run("network", "propose", membership, "--max", "5", "--delegate", "Ana", "--quiet"), ana)
	ana.kill()
	anaHome := l.goHome(ana, internet.UPnP)
	ana.up(l.withDHT("--from-home")...)
	l.goHome(bo)
	bo.run("up", "--from-home")
	bo.awaitPeer("Ana", anaHome.IP+"/")
	ring.awaitFromHome("afar/off")

	t.Log("with its own switch on, the network admits another co-op by email")
	ring.run("up", "--from-home")
	ring.awaitFromHome("router/untried")
	hill := l.computerAt(l.Router(internet.Symmetric))
	hill.run(l.withDHT("join", ring.run("invite", "--guest"), "--as", "Hill", "--from-home", "--wait", "3m")...)
	hill.up()

	t.Log("it goes on after a restart with the co-op's switch off")
	ana.kill()
	ana.up("--from-home=false")
	ana.awaitFromHome("afar/off")
	ring.awaitFromHome("afar/connected")
	hill.run("listing", "add", "--offer", "--title", "Cheese")
	ring.awaitOutput("Cheese", "listing", "list")
}

// TestRelaySaysWhetherItWasReached starts a relay behind a router, forwards its port, and restarts it without flags.
func TestRelaySaysWhetherItWasReached(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	in := internet.NewBare(t)
	router := in.Router()
	ana, bo := newOnlineComputer(t, in, router.Computer()), newOnlineComputer(t, in, in.Router().Computer())
	ana.run("create", "--name", "Mill Street", "--as", "Ana")
	ana.up("--relay")
	ana.awaitOutput("? relay: this computer is set to be a relay, but it is behind a router", "doctor")
	ana.awaitOutput("address on this network only: /ip4/"+ana.IP, "peers")
	ana.kill()
	ana.up("--relay", "--listen", ":4001", "--announce", router.IP+":4001")
	ana.awaitOutput("? relay: this computer is set to be a relay, but no one has reached it", "doctor")
	ana.kill()

	const forward = "iifname eth0 meta l4proto { tcp, udp } th dport 4001 dnat ip to "
	router.Shell("nft add rule inet filter prerouting %s", forward+ana.IP)
	ana.up()
	bo.run("join", ana.run("invite", "--guest"), "--as", "Bo", "--wait", "3m")
	ana.awaitOutput("✓ relay", "doctor")
	ana.kill()
	ana.up("--relay=false")
	ana.kill()
	ana.up()
	if said := ana.run("doctor") + ana.run("peers", "--json"); strings.Contains(said, "relay") ||
		strings.Contains(said, router.IP) {
		t.Errorf("after the relay was ended:\n%s", said)
	}
}
