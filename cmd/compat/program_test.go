package compat

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"coop/cmd/internal/release"
	"coop/internal/lab/coopbin"
	"coop/node/nodetest/machine"
)

// maxWait bounds every command, and every wait for nodes to sync.
const maxWait = 90 * time.Second

// loopback keeps a node's traffic on this computer.
var loopback = []string{"--listen", "127.0.0.1:0", "--no-mdns"}

var givenProgram = flag.String("program", "", "use this build of Coop wherever its clock need not be slow")

var buildDir string

func TestMain(m *testing.M) {
	machine.ShortenTempDir()
	var err error
	if buildDir, err = os.MkdirTemp("", "compat"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(buildDir)
	m.Run()
}

var buildCurrent = sync.OnceValue(func() error { return coopbin.Build(filepath.Join(buildDir, "coop")) })

// currentProgram returns the path of the program built from the working tree.
func currentProgram(t testing.TB) string {
	t.Helper()
	if *givenProgram != "" {
		return *givenProgram
	}
	check(t, buildCurrent())
	return filepath.Join(buildDir, "coop")
}

// buildWith runs a subcommand of the Go tool, which reads other files in place of some source files.
func buildWith(t testing.TB, replace map[string]string, subcommand string, args ...string) {
	t.Helper()
	overlay := filepath.Join(t.TempDir(), "overlay.json")
	b, err := json.Marshal(map[string]any{"Replace": replace})
	check(t, err)
	check(t, os.WriteFile(overlay, b, 0o644))
	args = append([]string{subcommand, "-buildvcs=false", "-ldflags=-s -w", "-overlay", overlay}, args...)
	if out, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}

func releasedProgram(t testing.TB, commit string) string {
	t.Helper()
	program, err := release.Program(commit)
	needHistory(t, err)
	return program
}

// latestRelease returns the path of the program that was pinned last.
func latestRelease(t testing.TB) string {
	t.Helper()
	all := pinnedReleases(t)
	return releasedProgram(t, all[len(all)-1])
}

// latestRules returns the version of the rules with which a program founds a co-op.
func latestRules(t testing.TB, program string) int {
	l := newLab(t, only(program))
	l.do("ana", "found", "--name", "Garden", "--as", "Ana")
	rules, _ := strconv.Atoi(l.field("rules", "ana", "status")) // release 0.2 does not say
	return max(rules, 1)
}

func needHistory(t testing.TB, err error) {
	t.Helper()
	if errors.Is(err, release.ErrNoHistory) {
		machine.Lacks(t, "%v", err)
	}
	check(t, err)
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A lab runs programs on the data folders in one temporary directory.
type lab struct {
	t       testing.TB
	dir     string
	program func(home string) string
	running map[string]*exec.Cmd
}

func newLab(t testing.TB, program func(home string) string) *lab {
	dir, err := os.MkdirTemp("", "lab") // t.TempDir can be too long for a socket's path
	check(t, err)
	l := &lab{t, dir, program, map[string]*exec.Cmd{}}
	t.Cleanup(func() {
		for home := range l.running {
			l.down(home)
		}
		os.RemoveAll(dir)
	})
	check(t, os.Mkdir(l.path("user"), 0o700))
	return l
}

// only runs the same program on every data folder.
func only(program string) func(string) string { return func(string) string { return program } }

func (l *lab) path(name string) string { return filepath.Join(l.dir, name) }

func (l *lab) command(ctx context.Context, home string, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, l.program(home), args...)
	c.Dir = l.dir
	c.Env = []string{
		"COOP_HOME=" + home, "HOME=" + l.path("user"), "XDG_RUNTIME_DIR=" + l.path("user"), "TZ=UTC", "LC_ALL=C",
		"PATH=" + os.Getenv("PATH"),
	}
	return c
}

// A call is one run of the program, and its result.
type call struct {
	Home           string
	Args           []string
	Status         int
	Stdout, Stderr string
}

func (c call) String() string { return c.Home + ": coop " + strings.Join(c.Args, " ") }

// try runs a command, which may fail.
func (l *lab) try(home string, args ...string) call {
	l.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), maxWait)
	defer cancel()
	var stdout, stderr bytes.Buffer
	c := l.command(ctx, home, args...)
	c.Stdout, c.Stderr, c.Env = &stdout, &stderr, append(c.Env, machine.ShortLived()...)
	if err := c.Run(); c.ProcessState == nil {
		l.t.Fatal(err)
	}
	return call{home, args, c.ProcessState.ExitCode(), stdout.String(), stderr.String()}
}

// tolerate reports whether [lab.do] may go on after a command has failed.
var tolerate = func(*lab, call) bool { return false }

// do runs a command that must succeed, and returns its output.
func (l *lab) do(home string, args ...string) string {
	l.t.Helper()
	c := l.try(home, args...)
	if c.Status != 0 && !tolerate(l, c) {
		l.t.Fatalf("%s: exit status %d\n%s", c, c.Status, c.Stderr)
	}
	return strings.TrimSpace(c.Stdout)
}

// field runs a command with --json and returns one field of the answer, such
// as "addrs.0". It returns "" if the command fails or the field is missing.
func (l *lab) field(path, home string, args ...string) string {
	l.t.Helper()
	return lookup(l.try(home, append(args, "--json")...).Stdout, path)
}

func lookup(answer, path string) string {
	var v any
	_ = json.Unmarshal([]byte(answer), &v) // no JSON, no field
	for name := range strings.SplitSeq(path, ".") {
		if i, err := strconv.Atoi(name); err != nil {
			object, _ := v.(map[string]any)
			v = object[name]
		} else if list, _ := v.([]any); i < len(list) {
			v = list[i]
		} else {
			v = nil
		}
	}
	if v == nil {
		return ""
	}
	return fmt.Sprint(v)
}

// up starts a node and connects it to those that are running.
func (l *lab) up(home string, flags ...string) {
	l.t.Helper()
	l.start(home, flags...)
	for other := range l.running {
		if other != home {
			l.connect(home, other)
		}
	}
}

// connect dials a peer. It does not check the result, because a node that has
// not been admitted yet is turned away.
func (l *lab) connect(home, other string) {
	l.try(home, "sync", l.field("addrs.0", other, "status"), "--timeout", "5s")
}

func (l *lab) start(home string, flags ...string) {
	l.t.Helper()
	c := l.command(context.Background(), home, append(append([]string{"up", "--no-browser"}, loopback...), flags...)...)
	var stderr bytes.Buffer
	c.Stderr = &stderr
	out, err := c.StdoutPipe()
	check(l.t, err)
	check(l.t, c.Start())
	l.running[home] = c
	if line, _ := bufio.NewReader(out).ReadString('\n'); !strings.HasPrefix(line, "ready") {
		l.down(home)
		l.t.Fatalf("%s did not start: %q\n%s", home, line, &stderr)
	}
}

func (l *lab) down(homes ...string) {
	for _, home := range homes {
		c := l.running[home]
		delete(l.running, home)
		_ = c.Process.Signal(syscall.SIGTERM) // it may have exited
		kill := time.AfterFunc(maxWait, func() { _ = c.Process.Kill() })
		_ = c.Wait()
		if !kill.Stop() {
			l.t.Errorf("%s did not stop", home)
		}
	}
}

// beforeWait runs at the start of [lab.await].
var beforeWait = endVoterWait

func (l *lab) await(what string, done func() bool) {
	l.t.Helper()
	beforeWait(l, what, done)
	l.retryUntil(what, done)
}

func (l *lab) retryUntil(what string, done func() bool) {
	l.t.Helper()
	for end, pause := time.Now().Add(maxWait), 20*time.Millisecond; !done(); pause = min(2*pause, time.Second/2) {
		if time.Now().After(end) {
			for home := range l.running {
				l.t.Log(home, l.try(home, "status", "--full").Stdout)
			}
			l.t.Fatalf("timed out waiting until %s", what)
		}
		time.Sleep(pause)
	}
}

// settle waits until all running nodes have the same state twice in a row, with nothing pending.
func (l *lab) settle() {
	l.t.Helper()
	agreed := ""
	l.await("the nodes agree", func() bool {
		before := agreed
		agreed = l.commonDigest()
		return len(l.running) == 0 || agreed != "" && agreed == before
	})
}

// commonDigest returns the digest of all running nodes, or "" if they differ or have something pending.
func (l *lab) commonDigest() (digest string) {
	for home := range l.running {
		status := l.fullStatus(home)
		own := lookup(status, "full.digest")
		if own == "" || lookup(status, "provisional") != "0" || digest != "" && own != digest {
			return ""
		}
		digest = own
	}
	return digest
}

// fullStatus returns what "coop status --full --json" prints. Stories ask after every step, so it avoids starting a
// process if the node's socket answers.
func (l *lab) fullStatus(home string) string {
	client := l.apiClient(home)
	defer client.CloseIdleConnections()
	if resp, err := client.Get("http://coop/v2/status?full=true"); err == nil {
		defer resp.Body.Close()
		if body, err := io.ReadAll(resp.Body); err == nil && resp.StatusCode == http.StatusOK {
			return string(body)
		}
	}
	return l.try(home, "status", "--full", "--json").Stdout
}

// apiClient returns a client for the socket of a running node.
func (l *lab) apiClient(home string) *http.Client {
	return &http.Client{Timeout: maxWait, Transport: &http.Transport{
		DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "unix", l.path(home+"/node.sock"))
		},
	}}
}
