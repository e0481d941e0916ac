package compat

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"coop/internal/lab/machine"
)

// maxWait bounds every command, and every wait for nodes to sync.
const maxWait = 90 * time.Second

const day = 24 * time.Hour

// days says how slow a clock is.
type days int

func (n days) duration() time.Duration { return time.Duration(n) * day }

// longAgo is so long ago that the deadlines of that time have passed.
const longAgo days = 40

// carriedTitle is the title of the listing that only a fixture's sync file has.
const carriedTitle = "Carried by hand"

// loopback keeps a node's traffic on this computer.
var loopback = []string{"--listen", "127.0.0.1:0", "--no-mdns"}

// A lab runs programs on the data folders in one temporary directory.
type lab struct {
	t        testing.TB
	dir      string
	program  func(home string) program
	lag      time.Duration // of the clocks of the programs that start next
	rules    string        // of new co-ops, or "" for each program's latest
	running  map[string]*exec.Cmd
	oldRules map[string]bool // by data folder, whether its co-op had to upgrade when a test first asked

	isBefore010 bool // whether it has the fixture of a release before 0.10
}

func newLab(t testing.TB, program func(home string) program) *lab {
	dir, err := os.MkdirTemp("", "lab") // t.TempDir can be too long for a socket's path
	check(t, err)
	l := &lab{t: t, dir: dir, program: program, running: map[string]*exec.Cmd{}, oldRules: map[string]bool{}}
	t.Cleanup(func() {
		l.downAll()
		os.RemoveAll(dir)
	})
	check(t, os.Mkdir(l.path("user"), 0o700))
	return l
}

// only runs the same program on every data folder.
func only(p program) func(string) program { return func(string) program { return p } }

func (l *lab) path(name string) string { return filepath.Join(l.dir, name) }

func (l *lab) command(ctx context.Context, home string, args ...string) *exec.Cmd {
	path := l.program(home)(l.t, l.lag)
	c := exec.CommandContext(ctx, path, l.withRules(args)...)
	c.Dir = l.dir
	c.Env = []string{
		"COOP_HOME=" + home, "HOME=" + l.path("user"), "XDG_RUNTIME_DIR=" + l.path("user"), "TZ=UTC", "LC_ALL=C",
		"PATH=" + os.Getenv("PATH"),
	}
	return c
}

// withRules has a command that creates a co-op use the lab's rules.
func (l *lab) withRules(args []string) []string {
	if l.rules == "" || len(args) == 0 || args[0] != "create" {
		return args
	}
	return append(slices.Clip(args), "--rules", l.rules)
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
	l.program(home)(l.t, l.lag) // which may have to be built, so before the time starts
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

// do runs a command that must succeed, and returns its output.
func (l *lab) do(home string, args ...string) string {
	l.t.Helper()
	c := l.try(home, args...)
	if c.Status != 0 {
		l.t.Fatalf("%s: exit status %d\n%s", c, c.Status, c.Stderr)
	}
	return strings.TrimSpace(c.Stdout)
}

// closeOverdue has a sole teller close the votes whose time is over.
func (l *lab) closeOverdue(home string) {
	for id := range strings.FieldsSeq(l.try(home, "proposal", "list", "--quiet").Stdout) {
		l.try(home, "proposal", "close", id) // refused for all others
	}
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

func (l *lab) downAll() { l.down(slices.Collect(maps.Keys(l.running))...) }

func (l *lab) await(what string, done func() bool) {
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
		return len(l.running) == 0 || (agreed != "" && agreed == before)
	})
}

// commonDigest returns the digest of all running nodes, or "" if they differ or have something pending.
func (l *lab) commonDigest() (digest string) {
	for home := range l.running {
		status := l.fullStatus(home)
		own := lookup(status, "full.digest")
		if own == "" || lookup(status, "provisional") != "0" || (digest != "" && own != digest) {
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

// want checks one field of a command's answer.
func (l *lab) want(value, path, home string, args ...string) {
	l.t.Helper()
	if got := l.field(path, home, args...); got != value {
		l.t.Errorf("%s: %s is %q, want %q", call{Home: home, Args: args}, path, got, value)
	}
}

// join has a new data folder join with an invitation code, and starts its node.
func (l *lab) join(home, code, name string, flags ...string) {
	l.t.Helper()
	l.do(home, slices.Concat([]string{"join", code, "--as", name, "--wait", "80s"}, flags, loopback)...)
	l.up(home)
	l.settle()
}

// propose opens a proposal and returns its ID.
func (l *lab) propose(home, title string, effects ...string) string {
	l.t.Helper()
	args := []string{"proposal", "open", "--title", title, "--text", "As discussed on Sunday."}
	for _, effect := range effects {
		args = append(args, "--effect", effect)
	}
	return l.do(home, args...)
}

// passDeadline runs a teller's node with a fast clock, which its user confirms, until it has acted on a deadline.
func (l *lab) passDeadline(teller, what string, done func() bool) {
	l.t.Helper()
	usual := l.lag
	restart := func(lag time.Duration) {
		l.settle()
		l.down(teller)
		l.lag = lag
		l.up(teller)
		l.lag = usual
		l.do(teller, "clock", "ok")
	}
	restart(usual - longAgo.duration())
	l.await(what, done)
	restart(usual)
	l.settle()
}

// firstOfEachKind returns, by kind, the ID of the first record in a log.
func (l *lab) firstOfEachKind(home string) map[string]string {
	ids := map[string]string{}
	for entry := range strings.Lines(l.do(home, "log")) {
		if columns := strings.Split(entry, "\t"); ids[columns[4]] == "" {
			ids[columns[4]] = columns[0]
		}
	}
	return ids
}

// file writes a file, and returns its name.
func (l *lab) file(name string, content []byte) string {
	check(l.t, os.WriteFile(l.path(name), content, 0o600))
	return name
}

func (l *lab) save(name, text string) { l.file(name, []byte(text+"\n")) }

// picture returns a PNG file of one colour.
func picture(c color.Color) []byte {
	img := image.NewRGBA(image.Rect(0, 0, 64, 48))
	draw.Draw(img, img.Bounds(), image.NewUniform(c), image.Point{}, draw.Src)
	var b bytes.Buffer
	_ = png.Encode(&b, img) // a buffer takes everything
	return b.Bytes()
}
