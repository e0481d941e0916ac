package internet

import (
	"fmt"
	"os"
	"os/exec"
	"sync"

	"coop/internal/lab/netlab"
)

// A Machine has its own network and mounts. It shares the test's files.
type Machine struct {
	IP string // of its interface eth0

	in   *Internet
	host *netlab.Host
}

func (in *Internet) newMachine() *Machine {
	in.t.Helper()
	m := &Machine{in: in, host: netlab.NewHost(in.t)}
	m.Shell(`mount --bind %[1]s/resolv.conf /etc/resolv.conf
		mount --bind %[1]s/nsswitch.conf /etc/nsswitch.conf`, in.dir)
	return m
}

// Command returns a command that runs on m, and trusts [Internet.Roots].
func (m *Machine) Command(program string, args ...string) *exec.Cmd {
	c := m.host.Command(program, args...)
	c.Env = append(c.Env, "SSL_CERT_FILE="+m.in.Roots)
	return c
}

// Shell formats a script, runs it on m, and returns its output. It ends the test if a command fails.
func (m *Machine) Shell(format string, args ...any) string {
	m.in.t.Helper()
	return m.host.Shell("export SSL_CERT_FILE='%s'; %s", m.in.Roots, fmt.Sprintf(format, args...))
}

// Start runs c until kill is called or the test ends. If the test fails, it logs the output that nobody else reads.
func (m *Machine) Start(c *exec.Cmd) (kill func()) {
	t := m.in.t
	t.Helper()
	log, err := os.CreateTemp(m.in.dir, "log")
	m.in.must(err)
	defer log.Close()
	if c.Stdout == nil {
		c.Stdout = log
	}
	if c.Stderr == nil {
		c.Stderr = log
	}
	m.in.must(c.Start())
	kill = sync.OnceFunc(func() {
		_ = c.Process.Kill()
		_ = c.Wait()
	})
	t.Cleanup(func() {
		kill()
		if out, _ := os.ReadFile(log.Name()); t.Failed() && len(out) > 0 {
			t.Logf("%s:\n%s", c, out[max(0, len(out)-1500):])
		}
	})
	return kill
}

// Do calls f in m's network. Sockets that f opens on its own goroutine stay there. f must use IP addresses, because
// names are looked up on other goroutines.
func (m *Machine) Do(f func() error) error { return m.host.Do(f) }

// Move gives a server or a router another public IPv4 address. The old one stops answering.
func (m *Machine) Move() { m.setAddress(m.in.nextPublicIP(), coreIP) }

func (m *Machine) setAddress(ip, gateway string) {
	m.IP = ip
	m.Shell("ip -4 addr flush dev eth0; ip addr add %s/24 dev eth0; ip route replace default via %s", ip, gateway)
}

// addSwitch gives m a bridge with an address. Its hardware address ends in number.
func (m *Machine) addSwitch(ip string, number int) {
	m.Shell(`ip link add switch address 02:00:00:00:00:%02x type bridge mcast_snooping 0
		ip addr add %s/24 dev switch; ip link set switch addrgenmode none up`, number, ip)
}

// plug connects another machine to m's switch, in place of its present network.
func (m *Machine) plug(other *Machine, ip, gateway string) {
	if other.IP != "" {
		other.Shell("ip link del eth0")
	}
	m.Shell("ip link add p%[1]s type veth peer name eth0 netns %[1]s; ip link set p%[1]s master switch up",
		other.host.PID)
	other.Shell("ip link set eth0 addrgenmode none; ip link set eth0 up")
	other.setAddress(ip, gateway)
}
