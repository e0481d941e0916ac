package internet

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"

	"golang.org/x/sys/unix"

	"coop/node/nodetest/machine"
)

// A Machine has its own network and mounts. It shares the test's files.
type Machine struct {
	IP string // of its interface eth0

	in  *Internet
	pid string // of the process that keeps its namespaces alive
}

func (in *Internet) newMachine() *Machine {
	in.t.Helper()
	holder := exec.Command("unshare", "--net", "--mount", "--propagation=private", "sh", "-c", "echo; read _")
	stdin, err := holder.StdinPipe() // it ends with the test's process at the latest
	in.must(err)
	stdout, err := holder.StdoutPipe()
	in.must(err)
	in.must(holder.Start())
	in.t.Cleanup(func() {
		stdin.Close()
		_ = holder.Wait()
	})
	if _, err := bufio.NewReader(stdout).ReadByte(); err != nil {
		machine.Lacks(in.t, "this machine makes no namespaces")
	}
	m := &Machine{in: in, pid: strconv.Itoa(holder.Process.Pid)}
	m.Shell(`ip link set lo up; mount --bind %[1]s/resolv.conf /etc/resolv.conf
		mount --bind %[1]s/nsswitch.conf /etc/nsswitch.conf`, in.dir)
	return m
}

// Command returns a command that runs on m, and trusts [Internet.Roots].
func (m *Machine) Command(program string, args ...string) *exec.Cmd {
	c := exec.Command("nsenter", append([]string{"--target", m.pid, "--net", "--mount", program}, args...)...)
	isProxy := func(v string) bool { return strings.Contains(strings.ToLower(v), "_proxy=") }
	c.Env = append(slices.DeleteFunc(os.Environ(), isProxy), "SSL_CERT_FILE="+m.in.Roots)
	return c
}

// Shell formats a script, runs it on m, and returns its output. It ends the test if a command fails.
func (m *Machine) Shell(format string, args ...any) string {
	m.in.t.Helper()
	script := fmt.Sprintf(format, args...)
	out, err := m.Command("sh", "-ec", script).CombinedOutput()
	if err != nil {
		m.in.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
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
//
// The thread returns to its own network afterwards. It may be the main thread, by which other tests find theirs, or
// the parent of a process that would end with it.
func (m *Machine) Do(f func() error) error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	own, err := os.Open("/proc/thread-self/ns/net")
	if err != nil {
		return err
	}
	defer own.Close()
	if err := m.enter(); err != nil {
		return err
	}
	defer func() {
		if err := unix.Setns(int(own.Fd()), unix.CLONE_NEWNET); err != nil {
			panic(err)
		}
	}()
	return f()
}

func (m *Machine) enter() error {
	ns, err := os.Open(filepath.Join("/proc", m.pid, "ns/net"))
	if err != nil {
		return err
	}
	defer ns.Close()
	return unix.Setns(int(ns.Fd()), unix.CLONE_NEWNET)
}

// Move gives a server or a router another public address. The old one stops answering.
func (m *Machine) Move() { m.setAddress(m.in.nextPublicIP(), coreIP) }

func (m *Machine) setAddress(ip, gateway string) {
	m.IP = ip
	m.Shell("ip addr flush dev eth0; ip addr add %s/24 dev eth0; ip route replace default via %s", ip, gateway)
}

// addSwitch gives m a bridge with an address.
func (m *Machine) addSwitch(ip string) {
	m.Shell(`ip link add switch address 02:00:00:00:00:01 type bridge mcast_snooping 0
		ip addr add %s/24 dev switch; ip link set switch addrgenmode none up`, ip)
}

// attach returns a new machine that is plugged into m's switch.
func (m *Machine) attach(ip, gateway string) *Machine {
	other := m.in.newMachine()
	m.Shell("ip link add p%[1]s type veth peer name eth0 netns %[1]s; ip link set p%[1]s master switch up", other.pid)
	other.Shell("ip link set eth0 addrgenmode none; ip link set eth0 up")
	other.setAddress(ip, gateway)
	return other
}
