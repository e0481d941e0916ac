package mesh

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"coop/internal/lab/machine"
	"coop/internal/lab/netlab"
)

const (
	day = 24 * time.Hour

	// maxWait bounds every command, and every wait for something that must happen.
	maxWait = 4 * time.Minute
)

// within reports whether done becomes true before the limit.
func within(limit time.Duration, done func() bool) bool {
	for end, pause := time.Now().Add(limit), 50*time.Millisecond; !done(); pause = min(2*pause, time.Second) {
		if time.Now().After(end) {
			return false
		}
		time.Sleep(pause)
	}
	return true
}

// A computer runs one program for one person, with its own network, files and clock.
type computer struct {
	*netlab.Host
	t                  testing.TB
	name, program, dir string
	upFlags            []string  // for up
	node               *exec.Cmd // what up started
	down               func()    // stops it
}

func newComputer(t testing.TB, program, name string) *computer {
	dir, err := os.MkdirTemp("", "mesh") // t.TempDir can be too long for a socket's path
	check(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	return &computer{Host: netlab.NewHost(t), t: t, name: name, program: program, dir: dir}
}

func (c *computer) path(name string) string { return filepath.Join(c.dir, name) }

func (c *computer) command(args ...string) *exec.Cmd {
	cmd := c.Command(c.program, args...)
	cmd.Env = []string{"HOME=" + c.dir, "XDG_RUNTIME_DIR=" + c.dir, "COOP_HOME=" + c.path("data"), "TZ=UTC", "LC_ALL=C",
		netlab.ClockEnv + "=" + c.path("clock"), "PATH=" + os.Getenv("PATH")}
	return cmd
}

// setClock puts the clock ahead of the real one, also for a running node.
func (c *computer) setClock(offset time.Duration) {
	check(c.t, netlab.SetClock(c.path("clock"), offset))
}

func (c *computer) setClockTo1970() { c.setClock(time.Until(time.Unix(60, 0))) }

func wait(cmd *exec.Cmd) error {
	defer time.AfterFunc(maxWait, func() { _ = cmd.Process.Kill() }).Stop()
	return cmd.Wait()
}

// try runs a command, which may fail.
func (c *computer) try(args ...string) (out string, err error) {
	var stdout, stderr bytes.Buffer
	cmd := c.command(args...)
	cmd.Stdout, cmd.Stderr, cmd.Env = &stdout, &stderr, append(cmd.Env, machine.ShortLived()...)
	check(c.t, cmd.Start())
	if err = wait(cmd); err != nil {
		err = fmt.Errorf("%s: %q: %w\n%s", c.name, args, err, &stderr)
	}
	return strings.TrimSpace(stdout.String()), err
}

func (c *computer) do(args ...string) string {
	c.t.Helper()
	out, err := c.try(args...)
	check(c.t, err)
	return out
}

func (c *computer) query(answer any, args ...string) {
	c.t.Helper()
	check(c.t, json.Unmarshal([]byte(c.do(append(args, "--json")...)), answer))
}

// spawn runs cmd until stop is called or the test ends. It returns once the output contains ready.
func (c *computer) spawn(cmd *exec.Cmd, ready string) (output func() string, stop func()) {
	c.t.Helper()
	log, err := os.CreateTemp(c.dir, "log")
	check(c.t, err)
	defer log.Close()
	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
	check(c.t, cmd.Start())
	stop = sync.OnceFunc(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM) // it may have exited
		_ = wait(cmd)
	})
	c.t.Cleanup(stop)
	output = func() string {
		text, err := os.ReadFile(log.Name())
		check(c.t, err)
		return string(text)
	}
	for end := time.Now().Add(maxWait); !strings.Contains(output(), ready); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			c.t.Fatalf("%s: %s did not start:\n%s", c.name, cmd, output())
		}
	}
	return output, stop
}

// The addresses at the two ends of a link.
const nearIP, farIP = "10.77.1.1", "10.77.2.1"

// cable joins two computers as 192.168.subnet.1 and .2.
func cable(subnet int, a, b *computer) {
	netlab.Cable(fmt.Sprint("eth", subnet), a.Host, b.Host)
	for i, c := range []*computer{a, b} {
		c.Shell("ip addr add 192.168.%[1]d.%[2]d/24 brd + dev eth%[1]d", subnet, i+1)
	}
}
