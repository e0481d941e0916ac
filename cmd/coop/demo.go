package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api/allapi"
	"coop/ui/api/computerapi"
	"coop/ui/api/decideapi"
	"coop/ui/words"
)

// maxDemoWait limits every wait of the demo.
const maxDemoWait = 20 * time.Second

func demoCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "demo", Short: "Watch a one-minute demo of three people running a co-op",
		Args: cli.Args(cobra.NoArgs),
		Long: `Runs four real copies of Coop on this computer, in a temporary folder. Three people create
a co-op, trade and vote. One goes offline and keeps working, and all end up
with exactly the same data.`,
		RunE: func(c *cobra.Command, _ []string) (err error) {
			out := t.Out
			if t.JSON {
				out = t.Err
			}
			d, err := newDemo(c.Context(), t, out)
			if err != nil {
				return err
			}
			defer d.end()
			defer func() {
				if p := recover(); p != nil {
					failure, ok := p.(demoFailure)
					if !ok {
						panic(p)
					}
					err = failure.error
				}
			}()
			return t.PrintResult(d.story(), func() {})
		},
	}
}

// demoFailure is the panic value that ends the story when a step fails.
type demoFailure struct{ error }

// A demo runs this program as several people, each with a data folder below dir.
type demo struct {
	ctx     context.Context
	t       *cli.Terminal // translates the story
	out     io.Writer
	dir     string
	program string
	running map[string]*exec.Cmd
}

func newDemo(ctx context.Context, t *cli.Terminal, out io.Writer) (*demo, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "coop-demo-")
	if err != nil {
		return nil, err
	}
	return &demo{ctx, t, out, dir, program, map[string]*exec.Cmd{}}, nil
}

// end stops all nodes and deletes the data folders.
func (d *demo) end() {
	for home := range d.running {
		d.stop(home)
	}
	os.RemoveAll(d.dir)
}

func (d *demo) fail(format string, args ...any) {
	if d.ctx.Err() != nil {
		panic(demoFailure{d.ctx.Err()})
	}
	panic(demoFailure{cli.Failure(words.Failed, "", "the demo failed: %s", fmt.Sprintf(format, args...))})
}

// narrate prints the next step of the story, after a blank line.
func (d *demo) narrate(english string) { fmt.Fprintf(d.out, "\n%s\n", d.t.Label(english)) }

// remark prints a sentence within a step.
func (d *demo) remark(english string) { fmt.Fprintf(d.out, "   %s\n", d.t.Label(english)) }

func (d *demo) command(home string, args ...string) *exec.Cmd {
	c := exec.CommandContext(d.ctx, d.program, append([]string{"--home", filepath.Join(d.dir, home)}, args...)...)
	// Runtime files go into d.dir too, and the demo reads current JSON.
	c.Env = append(os.Environ(), "COOP_LOG=", "XDG_RUNTIME_DIR="+d.dir)
	return c
}

// try runs a person's command, and returns its standard output and standard error.
func (d *demo) try(home string, args ...string) (out, errs string, err error) {
	c := d.command(home, args...)
	var o, e bytes.Buffer
	c.Stdout, c.Stderr = &o, &e
	err = c.Run()
	return strings.TrimSpace(o.String()), strings.TrimSpace(e.String()), err
}

// run runs a command that must succeed, and returns its standard output.
func (d *demo) run(home string, args ...string) string {
	out, errs, err := d.try(home, args...)
	if err != nil {
		d.fail("%s: coop %s: %v\n%s", home, strings.Join(args, " "), err, errs)
	}
	return out
}

// read runs a command with --json, and decodes its result into v.
func (d *demo) read(home string, v any, args ...string) {
	out, errs, err := d.try(home, append(args, "--json")...)
	if err == nil {
		err = json.Unmarshal([]byte(out), v)
	}
	if err != nil {
		d.fail("%s: coop %s: %v %s", home, strings.Join(args, " "), err, errs)
	}
}

func (d *demo) status(home string) (s allapi.Status) {
	d.read(home, &s, "status", "--full")
	return s
}

// until polls done until it reports true.
func (d *demo) until(what string, done func() bool) {
	for end := time.Now().Add(maxDemoWait); !done(); {
		if time.Now().After(end) || d.ctx.Err() != nil {
			d.fail("timed out after %s waiting for %s", maxDemoWait, what)
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// up starts a person's node on loopback, and waits until it is ready. It uses a new
// port each time, so partitioned nodes cannot reconnect to remembered addresses.
func (d *demo) up(home string) {
	c := d.command(home, "up", "--listen", freePort(), "--no-mdns", "--no-browser")
	c.Stderr = &bytes.Buffer{}
	c.Cancel = func() error { return terminate(c.Process) }
	out, err := c.StdoutPipe()
	if err != nil {
		d.fail("%v", err)
	}
	if err := c.Start(); err != nil {
		d.fail("%v", err)
	}
	d.running[home] = c
	if l, err := bufio.NewReader(out).ReadString('\n'); err != nil || !strings.HasPrefix(l, "ready") {
		d.fail("%s's node did not start: %v %s", home, err, c.Stderr)
	}
}

// freePort returns an unused loopback address. Its port is below the range that systems give to
// outgoing connections, because one of those could take it before the node has started.
func freePort() string {
	const first, count, tries = 20_000, 12_000, 100
	for range tries {
		if l, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", first+rand.IntN(count))); err == nil {
			l.Close()
			return l.Addr().String()
		}
	}
	return "127.0.0.1:0"
}

// stop shuts down a person's node, and waits for it.
func (d *demo) stop(home string) {
	c, ok := d.running[home]
	if !ok {
		return
	}
	delete(d.running, home)
	_ = terminate(c.Process) // fails only if it has exited
	_ = c.Wait()
}

// terminate asks a process to exit. On Windows, which has no SIGTERM, it kills it.
func terminate(p *os.Process) error {
	if p.Signal(syscall.SIGTERM) == nil {
		return nil
	}
	return p.Kill()
}

// connect makes one node dial another.
func (d *demo) connect(from, to string) {
	d.run(from, "sync", d.status(to).Addrs[0])
	d.until(from+" and "+to+" to connect", func() bool {
		return slices.ContainsFunc(d.status(from).Peers, func(p computerapi.Peer) bool { return p.Live })
	})
}

// equal waits until the nodes show the same state, and returns its digest.
func (d *demo) equal(homes ...string) string {
	digest := ""
	d.until("the same state on "+strings.Join(homes, ", "), func() bool {
		first := d.status(homes[0])
		digest = first.Full.Digest
		return !slices.ContainsFunc(homes, func(h string) bool {
			s := d.status(h)
			return s.Full.Digest != digest || s.Provisional > 0
		})
	})
	return digest
}

// join admits a person with an invitation code, and starts their node.
func (d *demo) join(home, code, as string) {
	d.run(home, "join", code, "--as", as, "--wait", maxDemoWait.String(), "--listen", freePort(), "--no-mdns")
	d.up(home)
}

// vote has people vote yes, and waits until the proposal has passed.
func (d *demo) vote(id string, homes ...string) {
	d.equal(homes...)
	for _, h := range homes {
		d.run(h, "vote", id, "yes")
	}
	d.awaitPassed(homes[0], id)
}

func (d *demo) awaitPassed(home, id string) {
	d.until("the decision", func() bool {
		var p decideapi.Proposal
		d.read(home, &p, "proposal", "show", id)
		return p.Status == "passed"
	})
}

// demoResult is the demo's JSON result: the final state of each node.
type demoResult struct {
	Nodes []demoNode `json:"nodes"`
}

type demoNode struct {
	Name    string `json:"name"`
	Digest  string `json:"digest"`
	Records int    `json:"records"`
}
