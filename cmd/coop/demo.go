package main

import (
	"bufio"
	"bytes"
	"context"
	_ "embed"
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

	"coop/cmd/coop/internal/books"
	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
	"coop/ui/words"
)

// priceList is the price list of a small food co-op: facts from the sample data
// of Foodsoft (github.com/foodcoops/foodsoft, db/seeds/small.en.seeds.rb).
//
//go:embed demo/price-list.csv
var priceList []byte

// maxDemoWait limits every wait of the demo.
const maxDemoWait = 20 * time.Second

func demoCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "demo", Short: "Watch a one-minute demo of three people running a co-op",
		Args: cli.Args(cobra.NoArgs),
		Long: `Runs four real copies of Coop on this computer, in a temporary folder. Three people create
a co-op, trade and vote. They lose their connection, keep working, reconnect, and end up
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

// A demo runs this program as several people, each with a data folder below dir. It
// reads their output through pipes, so the commands and their output are in English.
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
	c.Env = append(os.Environ(), "COOP_LOG=", "COOP_API=", "XDG_RUNTIME_DIR="+d.dir)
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

// show prints a command as it would be typed, with long arguments shortened.
func (d *demo) show(home string, args []string) {
	shown := make([]string, len(args))
	for i, a := range args {
		shown[i] = strings.TrimPrefix(a, d.dir+"/")
		if line, more, ok := strings.Cut(shown[i], "\n"); ok && more != "" {
			shown[i] = line + " …"
		}
		if len(shown[i]) > 90 {
			shown[i] = shown[i][:24] + "…"
		}
		if strings.Contains(shown[i], " ") {
			shown[i] = "'" + shown[i] + "'"
		}
	}
	fmt.Fprintf(d.out, "  %s$ coop %s\n", home, strings.Join(shown, " "))
}

// run shows a command and its confirmation, and returns its standard output.
func (d *demo) run(home string, args ...string) string {
	d.show(home, args)
	out, errs, err := d.try(home, args...)
	if err != nil {
		d.fail("%s: coop %s: %v\n%s", home, strings.Join(args, " "), err, errs)
	}
	for l := range strings.SplitSeq(errs, "\n") {
		if strings.HasPrefix(l, "✓") {
			fmt.Fprintf(d.out, "    %s\n", l)
		}
	}
	return out
}

// refused shows a command that must fail, and its error.
func (d *demo) refused(home string, args ...string) {
	d.show(home, args)
	_, errs, err := d.try(home, args...)
	if err == nil {
		d.fail("%s: coop %s should have been refused", home, strings.Join(args, " "))
	}
	for l := range strings.SplitSeq(errs, "\n") {
		if strings.HasPrefix(l, "✗") {
			fmt.Fprintf(d.out, "    %s\n", l)
		}
	}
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

func (d *demo) status(home string) (s api.Status) {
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
	c := d.command(home, "up", "--listen", freePort(), "--no-mdns")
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
		return slices.ContainsFunc(d.status(from).Peers, func(p api.Peer) bool { return p.Live })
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
	for _, h := range homes {
		d.until(h+" to receive the proposal", func() bool {
			_, _, err := d.try(h, "proposal", "show", id)
			return err == nil
		})
		d.run(h, "vote", id[:8], "yes")
	}
	d.until("the decision", func() bool {
		var p api.Proposal
		d.read(homes[0], &p, "proposal", "show", id)
		return p.Status == "passed"
	})
}

func (d *demo) ledger(home string) (b books.LedgerResult) {
	d.read(home, &b, "ledger")
	return b
}

func (d *demo) balances(home string) {
	for _, b := range d.ledger(home).Balances {
		if b.Unit == "hour" {
			fmt.Fprintf(d.out, "      %-9s %8s %s\n", b.Who.Name, b.Balance, b.Unit)
		}
	}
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

// story plays the demo.
func (d *demo) story() demoResult {
	d.found()
	d.trade()
	d.order()
	text := d.decide()
	d.partition(text)
	return d.reconnect(text)
}

func (d *demo) found() {
	d.narrate(cli.Msg("1. Ana creates a food co-op on her computer. There is no server."))
	d.run("ana", "create", "--name", "Willow Street", "--as", "Ana", "--device", "laptop",
		"--unit", "hour", "--unit", "euro")
	d.up("ana")

	d.narrate(cli.Msg("2. She invites Bo and Chi, who each have their own computer."))
	code := d.run("ana", "invite", "--uses", "2")
	d.join("bo", code, "Bo")
	d.join("chi", code, "Chi")

	d.narrate(cli.Msg("   The invitation is now used up. Someone who finds the code cannot join."))
	d.refused("mallory", "join", code, "--as", "Mallory", "--wait", "3s", "--listen", freePort(), "--no-mdns")

	d.narrate(cli.Msg("3. A vote makes Bo and Chi members. All three become tellers, who confirm payments and votes."))
	id := d.run("ana", "member", "propose", "Bo", "Chi")
	d.vote(id, "ana")
	d.equal("ana", "bo", "chi")
	id = d.run("ana", "proposal", "open", "--title", "Three tellers; pay up to 50 hours offline",
		"--effect", "tellers:Ana,Bo,Chi", "--effect", "bylaw:offline-limit/hour=50")
	d.vote(id, "ana", "bo")

	d.narrate(cli.Msg("4. Bo adds his phone as a second device, with its own key."))
	code = d.run("bo", "device", "invite")
	d.join("phone", code, "phone")
	d.equal("ana", "bo", "chi", "phone")
}

func (d *demo) trade() {
	d.narrate(cli.Msg("5. Ana imports a supplier's price list, and Bo posts a request."))
	path := filepath.Join(d.dir, "price-list.csv")
	if err := os.WriteFile(path, priceList, 0o600); err != nil {
		d.fail("%v", err)
	}
	d.run("ana", "listing", "import", path, "--unit", "euro")
	d.run("bo", "listing", "add", "--need", "--title", "A cargo bike for Saturday", "--price", "2 hour")
	d.equal("ana", "bo", "chi", "phone")
	var found api.ListingsA
	d.read("chi", &found, "listing", "list", "--search", "bread walnuts")
	fmt.Fprintf(d.out, "  chi$ coop listing list --search 'bread walnuts'\n")
	for _, l := range found.Listings {
		fmt.Fprintf(d.out, "      %-36s %-18s %s\n", l.Title, l.Price, l.Owner.Name)
	}

	d.narrate(cli.Msg("6. Chi pays Bo for two hours of work. Bo accepts, and the tellers confirm the payment."))
	id := d.run("chi", "pay", "Bo", "2", "--note", "shelves")
	d.until("Bo to receive the payment", func() bool { return len(d.status("bo").ToConfirm) == 1 })
	d.run("bo", "accept", id[:8])
	d.equal("ana", "bo", "chi", "phone")
	d.balances("ana")
}

func (d *demo) decide() (text string) {
	d.narrate(cli.Msg("8. They start a draft together."))
	text = d.run("ana", "proposal", "draft", "--title", "Delivery days",
		"--text", "We deliver bread.\nWe deliver vegetables.\nWe rest on Sunday.\n")
	d.run("ana", "accept", "--always", "100")
	d.equal("ana", "bo", "chi", "phone")
	return text
}

func (d *demo) partition(text string) {
	d.narrate(cli.Msg("9. The network goes down. Ana and Bo's laptop are in one house, Chi and Bo's phone in another."))
	for _, h := range []string{"ana", "bo", "chi", "phone"} {
		d.stop(h)
	}
	for _, h := range []string{"ana", "bo", "chi", "phone"} {
		d.up(h)
	}
	d.connect("bo", "ana")
	d.connect("phone", "chi")

	d.narrate(cli.Msg("10. Everyone keeps working. All three edit the draft, and two post offers."))
	d.run("ana", "proposal", "edit", text,
		"--text", "We deliver bread on Monday.\nWe deliver vegetables.\nWe rest on Sunday.\n")
	d.until("Bo to receive Ana's edit", func() bool {
		var t api.Draft
		d.read("bo", &t, "proposal", "show", text)
		return strings.Contains(t.Text, "Monday")
	})
	d.run("bo", "proposal", "edit", text,
		"--text", "We deliver bread on Monday.\nWe deliver vegetables on Thursday.\nWe rest on Sunday.\n")
	d.run("chi", "proposal", "edit", text,
		"--text", "We deliver bread.\nWe deliver vegetables.\nWe rest on Sunday, all of us.\n")
	d.run("ana", "listing", "add", "--offer", "--title", "Eggs from my hens", "--price", "3 euro/dozen")
	d.run("chi", "listing", "add", "--offer", "--title", "Sewing lessons", "--price", "1 hour")

	d.narrate(cli.Msg("11. Chi pays Ana. Bo spends his whole credit limit twice, once from each device."))
	d.run("chi", "pay", "Ana", "3", "--note", "eggs")
	d.run("bo", "pay", "Ana", "52", "--note", "roof, from the laptop")
	d.run("phone", "pay", "Chi", "50", "--note", "sewing machine, from the phone")
	d.equal("ana", "bo")
	d.remark(cli.Msg("Ana's house has two of the three tellers, so it can confirm. In Chi's, payments are pending:"))
	for _, p := range d.ledger("chi").Payments {
		if !p.Minuted {
			fmt.Fprintf(d.out, "      %s → %s %s: %s\n",
				p.From.Name, p.To.Name, d.t.Amount(p.Amount, p.Unit), cli.FormatMessage(p.Waits))
		}
	}
}

func (d *demo) reconnect(text string) demoResult {
	d.narrate(cli.Msg("12. The network is back."))
	d.connect("chi", "ana")
	digest := d.equal("ana", "bo", "chi", "phone")

	var t api.Draft
	d.read("chi", &t, "proposal", "show", text)
	d.remark(cli.Msg("No edit is lost:"))
	for l := range strings.SplitSeq(strings.TrimSpace(t.Text), "\n") {
		fmt.Fprintf(d.out, "      %s\n", l)
	}
	for _, word := range []string{"Monday", "Thursday", "all of us"} {
		if !strings.Contains(t.Text, word) {
			d.fail("the text lost %q", word)
		}
	}

	d.remark(cli.Msg("Bo could afford only one of his two payments. " +
		"The other has no effect, and both sides see why:"))
	for _, h := range []string{"ana", "chi"} {
		problems := d.status(h).Full.Problems
		if len(problems) != 1 || problems[0].Author.Name != "Bo" {
			d.fail("%s sees %d problems, not one of Bo's", h, len(problems))
		}
		fmt.Fprintf(d.out, "      %s: %s\n", h, cli.FormatMessage(problems[0].Reason))
	}
	d.remark(cli.Msg("The balances add up to zero:"))
	d.balances("phone")

	d.narrate(cli.Msg("13. Each computer's checksum of all its data:"))
	end := demoResult{}
	for _, h := range []string{"ana", "bo", "chi", "phone"} {
		s := d.status(h)
		if s.Full.Digest != digest {
			d.fail("%s has a different state", h)
		}
		fmt.Fprintf(d.out, "      %-6s %s  %s\n", h, s.Full.Digest, d.t.CountRecords(s.Records))
		end.Nodes = append(end.Nodes, demoNode{h, s.Full.Digest, s.Records})
	}
	d.narrate(cli.Msg("All four are identical, and no server was involved."))
	return end
}
