package main

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/node/desk"
	"coop/node/keys"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/words"
)

func clockCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "clock", Short: "Check for clock differences", GroupID: "node"}
	c.AddCommand(&cobra.Command{
		Use: "ok", Short: "Confirm that this computer's clock is correct", Args: args(cobra.NoArgs),
		Long: `Coop doubts this computer's clock if most others differ from it by an hour or more, if it
has gone backwards, or if it has jumped far ahead. It then closes no votes and sets no
deadlines, and coop status shows a warning. This lasts until the clocks agree or you run
this command.`,
		RunE: func(c *cobra.Command, _ []string) error {
			return t.callAndConfirm(c.Context(), api.ClockOKR, "this computer's clock is confirmed as correct")
		},
	})
	return c
}

func peersCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "peers", Short: "List connected computers and this computer's addresses",
		GroupID: "node", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.isRunning() {
				return errNotRunning()
			}
			return callAndPrint(t, c.Context(), api.PeersR, api.Nothing{}, func(out api.PeersA) { printPeers(t, out) })
		},
	}
}

func printPeers(t *terminal, out api.PeersA) {
	t.warn(out.OtherVersion)
	var rows [][]string
	for _, p := range out.Peers {
		rows = append(rows, []string{nameOf(p.Member), line(p.Device), peerState(t, p), t.when(p.Heard), p.Addr})
	}
	t.printTable([]string{"NAME", "DEVICE", "STATUS", "LAST SEEN", "ADDRESS"}, rows)
	for _, b := range out.Behind {
		seen, missing := t.tr("never"), t.number(strconv.Itoa(b.Lacks))
		if b.Heard != nil {
			seen = t.when(*b.Heard)
		}
		if b.Lacks == desk.LacksMost {
			missing += "+"
		}
		t.note("  %s/%s: changes not yet synced: %s; last seen: %s", nameOf(&b.Member), line(b.Device), missing, seen)
	}
	for _, a := range out.Addrs {
		t.note("  this computer can be reached at %s", a)
	}
	for _, a := range out.Relays {
		t.note("  or through the relay at %s", a)
	}
}

func peerState(t *terminal, p api.Peer) string {
	switch {
	case !p.Live:
		return t.pipedOr("at the door", t.tr("not admitted"))
	case p.Receiving > 0:
		return t.pipedOr(fmt.Sprintf("sending us %d records", p.Receiving), t.tr("syncing, %d left", p.Receiving))
	case p.Equal:
		return t.pipedOr("the same records", t.tr("up to date"))
	}
	return t.pipedOr("syncing", t.tr("syncing"))
}

func logCmd(t *terminal) *cobra.Command {
	var follow bool
	var after int
	c := &cobra.Command{
		Use: "log", Short: "List all records in order of arrival",
		GroupID: "node", Args: args(cobra.NoArgs),
		Long: `Lists all records in the order in which this computer received them. With --follow it
keeps showing new ones, and shows a pending record again when it is confirmed.`,
		RunE: func(c *cobra.Command, _ []string) error {
			if after < 0 {
				return usage("--after must be a position in the log, not %d", after)
			}
			if follow {
				return followLog(t, c.Context(), after)
			}
			return printAllPages(t, c.Context(), api.LogR, api.LogQ{After: after}, func(out api.LogA) {
				var rows [][]string
				for _, e := range out.Entries {
					rows = append(rows, logRow(t, e))
				}
				t.printTable([]string{"ID", "TIME", "NAME", "DEVICE", "KIND", "", ""}, rows)
			})
		},
	}
	c.Flags().BoolVarP(&follow, "follow", "f", false, "Keep showing new records until interrupted")
	c.Flags().IntVar(&after, "after", 0, "Show only records after this position, which --json gives for each record")
	c.AddCommand(queryCmd(t, api.RecordR, printRecord, &cobra.Command{
		Use: "show ID", Short: "Show a record and who is known to have it",
		Long: `Shows a record as it was signed, and who is known to have it. Someone is known to have a
record if they wrote a later one that depends on it, or if their computer has reported it.
Others may have it too. The signed fields come last, with their protocol names and with
amounts in minor units. Empty fields appear only with --json.`,
	}, bindID))
	return c
}

// printRecord prints a record and how far it has spread.
func printRecord(t *terminal, r api.RecordA) {
	printSignedRecord(t, r.Signed)
	held := len(r.HeldBy)
	t.printFields("held by", t.tr("%d of %d people: %s", held, held+len(r.Unknown), joinNames(r.HeldBy)),
		"unknown", joinNames(r.Unknown), "tellers", cmp.Or(joinNames(r.Tellers), t.tr("none is known to have it")),
		"archive", joinNames(r.Archives), "pending", formatMessage(r.Waits))
	var parents []string
	for _, id := range r.Parents {
		parents = append(parents, t.id(id.String()))
	}
	if r.Previous != nil {
		t.printFields("previous", t.id(r.Previous.String()))
	}
	t.printFields("parents", strings.Join(parents, " "), "depth", fmt.Sprint(r.Depth))
	fmt.Fprintln(t.out)
	for _, f := range r.Fields {
		text := f.Text
		if id, named := f.Value.(string); named && id != text && text != "" {
			text += " (" + t.id(id) + ")"
		}
		t.printFields(f.Name, text)
	}
}

func logRow(t *terminal, e api.LogEntry) []string {
	state := t.pipedOr("not in the minutes yet", t.tr("pending"))
	if e.Minuted {
		state = t.pipedOr("in the minutes", "") // nearly all are, and the table needs the room
	}
	return []string{
		t.id(e.ID.String()), t.when(e.Time), nameOf(e.Author), line(e.Device), e.Kind, state,
		line(formatMessage(e.Problem)),
	}
}

func followLog(t *terminal, ctx context.Context, after int) error {
	if !t.isRunning() {
		return errNotRunning()
	}
	return t.withClient(ctx, func(ctx context.Context, c *api.Client) error {
		return api.Follow(ctx, c, api.FollowR, api.FollowQ{After: after}, func(e api.LogEntry) error {
			return t.printResult(e, func() { fmt.Fprintln(t.out, t.pipedRow(logRow(t, e))) })
		})
	})
}

func syncCmd(t *terminal) *cobra.Command {
	var wait bool
	var timeout time.Duration
	c := &cobra.Command{
		Use: "sync [PEER|ADDR|-]", Short: "Sync with other computers now",
		GroupID: "node", Args: args(cobra.MaximumNArgs(1)),
		Long: `Coop syncs automatically; this command does it right now. It syncs with all connected
computers, or with one. Give a member's name, or an address that coop peers shows on their
computer.

With -, it asks for an invitation code of your co-op and connects to the addresses in it.`,
		RunE: func(c *cobra.Command, a []string) error {
			if !t.isRunning() {
				return errNotRunning()
			}
			q := api.SyncQ{}
			if len(a) == 1 {
				q.Peer = a[0]
			}
			if q.Peer == "-" {
				code, err := t.readInviteCode(q.Peer)
				if err == nil {
					_, err = member.ParseInvite(code)
				}
				if err != nil {
					return err
				}
				q = api.SyncQ{Code: code}
			}
			out, err := syncOnce(t, c.Context(), q, wait, timeout)
			if err != nil {
				return err
			}
			return t.printResult(out, func() { printSyncResult(t, out) })
		},
	}
	c.Flags().BoolVar(&wait, "wait", false, "Wait until at least one computer is connected and all are up to date")
	c.Flags().DurationVar(&timeout, "timeout", time.Minute, "Time limit for --wait")
	return c
}

func printSyncResult(t *terminal, out api.SyncA) {
	t.warn(out.OtherVersion)
	if out.Peers == 0 && out.OtherVersion != nil {
		return
	}
	if out.Peers == 0 {
		t.note("! no one else can be reached. Check that another member is running Coop on this network")
		t.note("  next: or connect to an address that `coop peers` shows on their computer: coop sync ADDR")
		return
	}
	t.note("✓ computers connected: %d, up to date: %d", out.Peers, out.Equal)
}

// syncOnce asks peers for changes. With wait, it repeats until all have the same records.
func syncOnce(t *terminal, ctx context.Context, q api.SyncQ, wait bool, timeout time.Duration) (api.SyncA, error) {
	end := t.now().Add(timeout)
	for {
		out, err := callRoute(t, ctx, api.SyncR, q)
		if err != nil || !wait || out.Peers > 0 && out.Equal == out.Peers {
			return out, err
		}
		if t.now().After(end) {
			return out, failure(words.Pending, "check that another member is running Coop on this network",
				"not in sync after %s (computers connected: %d, up to date: %d)", timeout, out.Peers, out.Equal)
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
		Use: "down", Aliases: []string{"stop"}, Short: "Stop Coop for this data folder",
		GroupID: "node", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.isRunning() {
				return errNotRunning()
			}
			err := t.withClient(c.Context(), func(ctx context.Context, c *api.Client) error { return c.Stop(ctx) })
			if err == nil {
				err = awaitDown(t, c.Context())
			}
			if err != nil {
				return err
			}
			return t.printResult(api.Nothing{}, func() { t.note("✓ stopped") })
		},
	}
}

// maxDownWait limits the wait for a node to stop, which includes saving the caches of a large co-op.
const maxDownWait = 2 * time.Minute

// awaitDown waits until a node that was asked to stop has released its data folder.
func awaitDown(t *terminal, ctx context.Context) error {
	dir, err := t.namedDir() // not homeDir, which refuses a folder that needs an upgrade
	end := time.Now().Add(maxDownWait)
	for dir = start.CurrentDir(dir); err == nil && keys.Busy(dir); {
		if time.Now().After(end) {
			return reason.New("node/slow-to-stop", dir, int(maxDownWait.Seconds()))
		}
		time.Sleep(20 * time.Millisecond)
		err = ctx.Err()
	}
	return err
}
