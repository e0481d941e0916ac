package netlab

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"coop/internal/lab/machine"
)

// A Host has its own network and mounts. It shares the test's files.
type Host struct {
	PID string // of the process that keeps its namespaces alive

	t testing.TB
}

// NewHost returns a host that has only a loopback interface, and lasts until the test ends.
func NewHost(t testing.TB) *Host {
	t.Helper()
	if os.Geteuid() != 0 {
		machine.Lacks(t, "making network namespaces takes root")
	}
	for program, debian := range map[string]string{"ip": "iproute2", "nsenter": "util-linux"} {
		if _, err := exec.LookPath(program); err != nil {
			machine.Lacks(t, "there is no %s: install %s", program, debian)
		}
	}
	h := &Host{t: t}
	holder := exec.Command("unshare", "--net", "--mount", "--propagation=private", "sh", "-c", "echo; read _")
	stdin, err := holder.StdinPipe() // it ends with the test's process at the latest
	h.must(err)
	stdout, err := holder.StdoutPipe()
	h.must(err)
	h.must(holder.Start())
	t.Cleanup(func() {
		stdin.Close()
		_ = holder.Wait()
	})
	if _, err := bufio.NewReader(stdout).ReadByte(); err != nil {
		machine.Lacks(t, "this machine makes no namespaces")
	}
	h.PID = strconv.Itoa(holder.Process.Pid)
	h.Shell("ip link set lo up")
	return h
}

// Command returns a command that runs on h, in the root folder.
func (h *Host) Command(program string, args ...string) *exec.Cmd {
	c := exec.Command("nsenter", append([]string{"--target", h.PID, "--net", "--mount", program}, args...)...)
	isProxy := func(v string) bool { return strings.Contains(strings.ToLower(v), "_proxy=") }
	c.Env = slices.DeleteFunc(os.Environ(), isProxy)
	return c
}

// Shell formats a script, runs it on h, and returns its output. It ends the test if a command fails.
func (h *Host) Shell(format string, args ...any) string {
	h.t.Helper()
	script := fmt.Sprintf(format, args...)
	out, err := h.Command("sh", "-ec", script).CombinedOutput()
	if err != nil {
		h.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
}

// Do calls f in h's network. Sockets that f opens on its own goroutine stay there. f must use IP addresses, because
// names are looked up on other goroutines.
//
// The thread returns to its own network afterwards. It may be the parent of a process that would end with it.
func (h *Host) Do(f func() error) error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	if unix.Gettid() == os.Getpid() { // tests find their own network by the main thread's, so use another
		done := make(chan error, 1)
		go func() {
			err := errors.New("netlab: the function did not return")
			defer func() { done <- err }()
			err = h.Do(f)
		}()
		return <-done
	}
	own, err := os.Open("/proc/thread-self/ns/net")
	if err != nil {
		return err
	}
	defer own.Close()
	if err := h.enter(); err != nil {
		return err
	}
	defer func() {
		if err := unix.Setns(int(own.Fd()), unix.CLONE_NEWNET); err != nil {
			panic(err)
		}
	}()
	return f()
}

func (h *Host) enter() error {
	ns, err := os.Open(filepath.Join("/proc", h.PID, "ns/net"))
	if err != nil {
		return err
	}
	defer ns.Close()
	return unix.Setns(int(ns.Fd()), unix.CLONE_NEWNET)
}

// Cable joins two hosts by Ethernet. Each gets an interface with the given name, which is up and has no IPv4 address.
func Cable(name string, a, b *Host) {
	a.t.Helper()
	a.Shell("ip link add %[1]s type veth peer name %[1]s netns %[2]s; ip link set %[1]s up", name, b.PID)
	b.Shell("ip link set %s up", name)
}

func (h *Host) must(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
}
