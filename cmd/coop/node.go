package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/node/desk"
	"coop/node/keys"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/words"
)

func clockCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "clock", Short: "This computer's clock, where others' say otherwise", GroupID: "node"}
	c.AddCommand(&cobra.Command{
		Use: "ok", Short: "Say that this computer's clock is right", Args: args(cobra.NoArgs),
		Long: `Says that this computer's clock is right although most others' differ by an hour or
more, or it showed a later time before, or nothing for long. Until then, or until the
clocks agree, the node closes no proposal and gives nothing an end: ` + "`coop status`" + `.`,
		RunE: func(c *cobra.Command, _ []string) error {
			return t.tell(c.Context(), api.ClockOKR, "this computer goes by its clock: "+t.when(t.now()))
		},
	})
	return c
}

func peersCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "peers", Short: "Whom this node is connected to, and its own addresses",
		GroupID: "node", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.running() {
				return notRunning()
			}
			out, err := ask(t, c.Context(), api.PeersR, api.Nothing{})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.peers(out) })
		},
	}
}

func (t *terminal) peers(out api.PeersA) {
	t.warn(out.OtherVersion)
	var rows [][]string
	for _, p := range out.Peers {
		rows = append(rows, []string{nameOf(p.Member), line(p.Device), peerState(p), t.when(p.Heard), p.Addr})
	}
	t.table([]string{"WHO", "COMPUTER", "STATE", "HEARD", "WHERE"}, rows)
	for _, b := range out.Behind {
		heard, lacks := "never heard", count(b.Lacks, "record")
		if b.Heard != nil {
			heard = "heard " + t.when(*b.Heard)
		}
		if b.Lacks == desk.LacksMost {
			lacks += " or more"
		}
		t.note("  %s/%s may lack %s; %s", nameOf(&b.Member), line(b.Device), lacks, heard)
	}
	for _, a := range out.Addrs {
		t.note("  reach this node at %s", a)
	}
	for _, a := range out.Relays {
		t.note("  or through the relay at %s", a)
	}
}

func peerState(p api.Peer) string {
	switch {
	case !p.Live:
		return "at the door"
	case p.Receiving > 0:
		return fmt.Sprintf("sending us %d records", p.Receiving)
	case p.Equal:
		return "the same records"
	}
	return "syncing"
}

func logCmd(t *terminal) *cobra.Command {
	var follow bool
	var after int
	c := &cobra.Command{
		Use: "log", Short: "All records, in the order in which they came here",
		GroupID: "node", Args: args(cobra.NoArgs),
		Long: `Shows all records, in the order in which they came to this computer. With --follow it goes
on with what comes; a record that was not in the minutes comes again once it is.`,
		RunE: func(c *cobra.Command, _ []string) error {
			if after < 0 {
				return usage("--after is a place in the log, not %d", after)
			}
			if follow {
				return t.follow(c.Context(), after)
			}
			out, err := whole(t, c.Context(), api.LogR, api.LogQ{After: after})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, e := range out.Entries {
					rows = append(rows, t.logRow(e))
				}
				t.table([]string{"ID", "WHEN", "WHO", "COMPUTER", "WHAT", "", ""}, rows)
			})
		},
	}
	c.Flags().BoolVarP(&follow, "follow", "f", false, "go on with what comes, until interrupted")
	c.Flags().IntVar(&after, "after", 0, "only what came behind this place, which --json shows with each record")
	c.AddCommand(&cobra.Command{
		Use: "show ID", Short: "Show one record, and who is known to hold it", Args: args(cobra.ExactArgs(1)),
		Long: `Shows one record as it was signed, and how far it has come. Somebody is known to hold it who
wrote something on top of it, or whose computer was seen to hold the same records. Others
may hold it too: they have not said so to this computer. At the end stands all that was signed in
the words of the protocol, with amounts in minor units; what is empty is left out, but in --json.`,
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.RecordR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.record(out) })
		},
	})
	return c
}

// record shows a record, and how far it has come.
func (t *terminal) record(r api.RecordA) {
	t.signedRecord(r.Signed)
	held := len(r.HeldBy)
	t.fields("held by", fmt.Sprintf("%d of %d people: %s", held, held+len(r.Unknown), names(r.HeldBy)),
		"not known", names(r.Unknown), "tellers", cmp.Or(names(r.Tellers), "none is known to hold it"),
		"archive", names(r.Archives), "minutes", said(r.Waits))
	var parents []string
	for _, id := range r.Parents {
		parents = append(parents, t.id(id.String()))
	}
	if r.Previous != nil {
		t.fields("previous", t.id(r.Previous.String()))
	}
	t.fields("parents", strings.Join(parents, " "), "depth", fmt.Sprint(r.Depth))
	fmt.Fprintln(t.out)
	for _, f := range r.Fields {
		text := f.Text
		if id, named := f.Value.(string); named && id != text && text != "" {
			text += " (" + t.id(id) + ")"
		}
		t.fields(f.Name, text)
	}
}

func (t *terminal) logRow(e api.LogEntry) []string {
	state := "not in the minutes yet"
	if e.Minuted {
		state = "in the minutes"
	}
	if e.Minuted && t.tty {
		state = "" // as nearly all are: so the table fits
	}
	return []string{
		t.id(e.ID.String()), t.when(e.Time), nameOf(e.Author), line(e.Device), e.Kind, state, line(said(e.Problem)),
	}
}

func (t *terminal) follow(ctx context.Context, after int) error {
	if !t.running() {
		return notRunning()
	}
	return t.talk(ctx, func(ctx context.Context, c *api.Client) error {
		return api.Follow(ctx, c, api.FollowR, api.FollowQ{After: after}, func(e api.LogEntry) error {
			return t.answer(e, func() { fmt.Fprintln(t.out, t.pipedRow(t.logRow(e))) })
		})
	})
}

func syncCmd(t *terminal) *cobra.Command {
	var wait bool
	var atMost time.Duration
	c := &cobra.Command{
		Use: "sync [PEER|ADDR]", Short: "Ask peers for news now", GroupID: "node", Args: args(cobra.MaximumNArgs(1)),
		Long: `Asks all connected peers for news, or one: by a member's name, or by an address as
` + "`coop peers`" + ` on that computer shows it. Nodes sync by themselves; this does it now.`,
		RunE: func(c *cobra.Command, a []string) error {
			if !t.running() {
				return notRunning()
			}
			q := api.SyncQ{}
			if len(a) == 1 {
				q.Peer = a[0]
			}
			out, err := t.syncOnce(c.Context(), q, wait, atMost)
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.synced(out) })
		},
	}
	c.Flags().BoolVar(&wait, "wait", false, "until at least one peer is there and all hold the same records")
	c.Flags().DurationVar(&atMost, "timeout", time.Minute, "how long --wait waits")
	return c
}

func (t *terminal) synced(out api.SyncA) {
	t.warn(out.OtherVersion)
	if out.Peers == 0 && out.OtherVersion != nil {
		return
	}
	if out.Peers == 0 {
		t.note("! no peer is connected: is another computer of the co-op on, and on this network?")
		t.note("  next: or by an address, as `coop peers` there shows it: coop sync ADDR")
		return
	}
	t.note("✓ %s; with the same records as this node: %d", count(out.Peers, "peer"), out.Equal)
}

// syncOnce asks for news, and with wait goes on until all are equal.
func (t *terminal) syncOnce(ctx context.Context, q api.SyncQ, wait bool, atMost time.Duration) (api.SyncA, error) {
	end := t.now().Add(atMost)
	for {
		out, err := ask(t, ctx, api.SyncR, q)
		if err != nil || !wait || out.Peers > 0 && out.Equal == out.Peers {
			return out, err
		}
		if t.now().After(end) {
			return out, failure(words.Pending, "is another computer of the co-op on, and on this network?",
				"after %s this node is with %s, and %d of them hold the same records", atMost, count(out.Peers, "peer"),
				out.Equal)
		}
		select {
		case <-ctx.Done():
			return out, ctx.Err()
		case <-time.After(100 * time.Millisecond):
		}
	}
}

func downCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "down", Short: "Stop the node of this home", GroupID: "node", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.running() {
				return notRunning()
			}
			err := t.talk(c.Context(), func(ctx context.Context, c *api.Client) error { return c.Stop(ctx) })
			if err == nil {
				err = t.awaitDown(c.Context())
			}
			if err != nil {
				return err
			}
			return t.answer(api.Nothing{}, func() { t.note("✓ stopped") })
		},
	}
}

// awaitDown waits until the node that was asked to stop has let go of its home.
func (t *terminal) awaitDown(ctx context.Context) error {
	dir, err := t.namedDir() // not homeDir, which refuses a folder that needs an upgrade
	for dir = start.CurrentDir(dir); err == nil && keys.Busy(dir); {
		time.Sleep(20 * time.Millisecond)
		err = ctx.Err()
	}
	return err
}
