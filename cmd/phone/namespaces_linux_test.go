package main_test

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"coop/internal/lab/machine"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/release"
	"coop/internal/lab/tier"
)

// The tests run in a network namespace of their own, which holds the shop's computer and the app's host. Each phone
// has another, with two links to the first: the shop's Wi-Fi and the internet.
const (
	shopIP   = "192.168.77.1"
	routerIP = "192.168.77.254" // accepts packets and forwards none
	hostIP   = "198.51.100.1"

	// namespaceVariable is set in the process that runs in the namespace.
	namespaceVariable = "COOP_PHONE_TEST_NAMESPACE"
)

// TestMain runs the tests again in a new network namespace. If it cannot, the tests that need one are skipped.
func TestMain(m *testing.M) {
	if os.Getenv(namespaceVariable) == "" && os.Geteuid() == 0 {
		// The namespace has no way out, so modules that only the app imports must be fetched first.
		fetch := exec.Command("go", "list", "-deps", ".")
		fetch.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
		_ = fetch.Run() // the build reports what is missing
		flag.Parse()
		if tier.Repeats() {
			_ = release.DownloadLast() // for [releasedApp]
		}

		again := exec.Command("/proc/self/exe", os.Args[1:]...)
		again.Stdout, again.Stderr, again.Env = os.Stdout, os.Stderr, append(os.Environ(), namespaceVariable+"=1")
		again.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET, Pdeathsig: syscall.SIGKILL}
		if again.Start() == nil {
			_ = again.Wait()
			os.Exit(again.ProcessState.ExitCode())
		}
	}
	exit := nodetest.RunDir()
	exit(m.Run())
}

var createWiFi = sync.OnceValue(func() error {
	if os.Getenv(namespaceVariable) == "" {
		return errors.New("making network namespaces takes root")
	}
	return ip(os.Getpid(), "link set lo up", "addr add "+hostIP+"/32 dev lo",
		"link add wifi address 02:00:00:00:00:01 type bridge", "addr add "+shopIP+"/24 dev wifi", "link set wifi up")
})

// needNetwork skips the test unless it runs in the namespace.
func needNetwork(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("short")
	}
	if err := createWiFi(); err != nil {
		machine.Lacks(t, "%v", err)
	}
}

// ip runs commands of iproute2 in the namespace of a process.
func ip(pid int, commands ...string) error {
	cmd := exec.Command("nsenter", "-n", "-t", strconv.Itoa(pid), "ip", "-batch", "-")
	cmd.Stdin = strings.NewReader(strings.Join(commands, "\n") + "\n")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("ip %q: %w: %s", commands, err, out)
	}
	return nil
}

// A radio is the network namespace of one phone.
type radio struct {
	t      testing.TB
	number int32
	pid    int // a process that keeps the namespace alive
}

var radios atomic.Int32

// newRadio returns a namespace that is on the Wi-Fi and has internet.
func newRadio(t testing.TB) *radio {
	t.Helper()
	needNetwork(t)
	holder := exec.Command("cat")
	holder.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET}
	input, err := holder.StdinPipe()
	check(t, err)
	check(t, holder.Start())
	t.Cleanup(func() {
		input.Close()
		holder.Wait()
	})
	r := &radio{t, radios.Add(1) + 1, holder.Process.Pid}
	n := r.number
	check(t, ip(os.Getpid(),
		fmt.Sprintf("link add wifi%d type veth peer name wlan0 netns %d", n, r.pid),
		fmt.Sprintf("link set wifi%d master wifi up", n),
		fmt.Sprintf("link add uplink%d type veth peer name mobile0 netns %d", n, r.pid),
		fmt.Sprintf("addr add 10.99.%d.1/24 dev uplink%[1]d", n), fmt.Sprintf("link set uplink%d up", n)))
	check(t, ip(r.pid, "link set lo up", "link set wlan0 addrgenmode none", "link set mobile0 addrgenmode none",
		fmt.Sprintf("addr add 192.168.77.%d/24 dev wlan0", n), fmt.Sprintf("addr add 10.99.%d.2/24 dev mobile0", n)))
	r.setWiFi(true)
	r.setInternet(true)
	return r
}

// setWiFi joins or leaves the shop's Wi-Fi. Its router has no internet, so connections through it hang.
func (r *radio) setWiFi(on bool) {
	r.t.Helper()
	if !on {
		check(r.t, ip(r.pid, "link set wlan0 down"))
		return
	}
	check(r.t, ip(r.pid, "link set wlan0 up", "neigh replace "+routerIP+" lladdr 02:00:00:00:00:fe dev wlan0",
		"route replace default via "+routerIP+" metric 200"))
}

// setInternet turns the way to the app's host on or off.
func (r *radio) setInternet(on bool) {
	r.t.Helper()
	if !on {
		check(r.t, ip(r.pid, "link set mobile0 down"))
		return
	}
	check(r.t, ip(r.pid, "link set mobile0 up", fmt.Sprintf("route replace default via 10.99.%d.1 metric 100", r.number)))
}

// enter makes a command run in the namespace, in a process group of its own.
func (r *radio) enter(cmd *exec.Cmd) {
	cmd.Args = append([]string{"nsenter", "-n", "-t", strconv.Itoa(r.pid), cmd.Path}, cmd.Args[1:]...)
	cmd.Path, cmd.Err = exec.LookPath("nsenter")
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
