package computer

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/keys"
	"coop/node/service/peers"
	"coop/sync/fromhome/reach"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/words"
)

func clockCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "clock", Short: "Check for clock differences"}
	c.AddCommand(&cobra.Command{
		Use: "ok", Short: "Confirm that this computer's clock is correct", Args: cli.Args(cobra.NoArgs),
		Long: `Coop doubts this computer's clock if most others differ from it by an hour or more, if it
has gone backwards, or if it has jumped far ahead. It then closes no votes and sets no
deadlines, and coop status shows a warning. This lasts until the clocks agree or you run
this command.`,
		RunE: func(c *cobra.Command, _ []string) error {
			return t.CallAndConfirm(c.Context(), computerapi.ClockOKRoute,
				"this computer's clock is confirmed as correct")
		},
	})
	return c
}

func peersCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "peers", Short: "List connected computers and this computer's addresses",
		Annotations: cli.ListOf("Peers"),
		Args:        cli.Args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.IsRunning() {
				return cli.ErrNotRunning()
			}
			return cli.CallAndPrint(t, c.Context(), computerapi.PeersRoute, api.Nothing{},
				func(out computerapi.PeersResponse) {
					printPeers(t, out)
				})
		},
	}
}

func printPeers(t *cli.Terminal, out computerapi.PeersResponse) {
	t.Warn(out.OtherVersion)
	var rows [][]string
	for _, p := range out.Peers {
		rows = append(rows, []string{cli.NameOf(p.Member), cli.Line(p.Device), peerState(t, p), t.When(p.Heard),
			p.Addr})
	}
	t.PrintTable([]string{"NAME", "DEVICE", "STATUS", "LAST SEEN", "ADDRESS"}, rows)
	for _, c := range out.Carried {
		t.Note("  %s/%s: %s", cli.NameOf(&c.Member), cli.Line(c.Device), t.Tr("reachable through others"))
	}
	for _, b := range out.Behind {
		seen, missing := t.Tr("never"), t.Number(strconv.Itoa(b.Lacks))
		if b.Heard != nil {
			seen = t.When(*b.Heard)
		}
		if b.Lacks == peers.MaxLacking {
			missing += "+"
		}
		t.Note("  %s/%s: changes it may lack: %s; last seen: %s", cli.NameOf(&b.Member), cli.Line(b.Device),
			missing, seen)
	}
	for _, a := range out.Addrs {
		if reach.IsPublic(a) {
			t.Note("  this computer's public address, if its router and firewall allow it: %s", a)
		} else {
			t.Note("  this computer's address on this network only: %s", a)
		}
	}
	for _, a := range out.Relays {
		t.Note("  or through the relay at %s", a)
	}
}

func peerState(t *cli.Terminal, p computerapi.Peer) string {
	switch {
	case p.Connecting:
		return t.PipedOr("at the door", t.Tr("still connecting"))
	case !p.Live:
		return t.PipedOr("at the door", t.Tr("not admitted"))
	case p.Receiving > 0:
		return t.PipedOr(fmt.Sprintf("sending us %d records", p.Receiving), t.Tr("syncing, %d left", p.Receiving))
	case p.Equal:
		return t.PipedOr("the same records", t.Tr("up to date"))
	}
	return t.PipedOr("syncing", t.Tr("syncing"))
}

func logCmd(t *cli.Terminal) *cobra.Command {
	var follow bool
	var after int
	c := &cobra.Command{
		Use: "log", Short: "List all records in order of arrival",
		Annotations: cli.ListOf(),
		Args:        cli.Args(cobra.NoArgs),
		Long: `Lists all records in the order in which this computer received them. With --follow it
keeps showing new ones, and shows a pending record again when it is confirmed.`,
		RunE: func(c *cobra.Command, _ []string) error {
			if after < 0 {
				return cli.UsageError("--after must be a position in the log, not %d", after)
			}
			if follow {
				return followLog(t, c.Context(), after)
			}
			return cli.PrintAllPages(t, c.Context(), computerapi.LogRoute, computerapi.LogRequest{After: after},
				func(out computerapi.LogResponse) {
					var rows [][]string
					for _, e := range out.Entries {
						rows = append(rows, logRow(t, e))
					}
					t.PrintTable([]string{"ID", "TIME", "NAME", "DEVICE", "KIND", "", ""}, rows)
				})
		},
	}
	c.Flags().BoolVarP(&follow, "follow", "f", false, "Keep showing new records until interrupted")
	cli.AtMostOne(c, "follow", "limit")
	c.Flags().IntVar(&after, "after", 0, "Show only records after this position, which --json gives for each record")
	c.AddCommand(cli.QueryCmd(t, computerapi.RecordRoute, printRecord, &cobra.Command{
		Use: "show ID", Short: "Show a record and who is known to have it",
		Long: `Shows a record as it was signed, and who is known to have it. Someone is known to have a
record if they wrote a later one that depends on it, or if their computer has reported it.
Others may have it too. The signed fields come last, with their protocol names and with
amounts in minor units. Empty fields appear only with --json.`,
	}, cli.BindID))
	return c
}

// printRecord prints a record and how far it has spread.
func printRecord(t *cli.Terminal, r computerapi.RecordResponse) {
	printSignedRecord(t, r.Signed)
	held := len(r.HeldBy)
	t.PrintFields("held by", t.Tr("%d of %d people: %s", held, held+len(r.Unknown), cli.JoinNames(r.HeldBy)),
		"unknown", cli.JoinNames(r.Unknown), "tellers",
		cmp.Or(cli.JoinNames(r.Tellers), t.Tr("none is known to have it")),
		"archive", cli.JoinNames(r.Archives), "pending", cli.FormatMessage(r.Waits))
	var parents []string
	for _, id := range r.Parents {
		parents = append(parents, t.ID(id.String()))
	}
	if r.Previous != nil {
		t.PrintFields("previous", t.ID(r.Previous.String()))
	}
	t.PrintFields("parents", strings.Join(parents, " "), "depth", fmt.Sprint(r.Depth))
	fmt.Fprintln(t.Out)
	for _, f := range r.Fields {
		text := f.Text
		if id, named := f.Value.(string); named && id != text && text != "" {
			text += " (" + t.ID(id) + ")"
		}
		t.PrintFields(f.Name, text)
	}
}

func logRow(t *cli.Terminal, e computerapi.LogEntry) []string {
	state := t.PipedOr("not in the minutes yet", t.Tr("pending"))
	if e.Committed {
		state = t.PipedOr("in the minutes", "") // nearly all are, and the table needs the room
	}
	return []string{
		t.ID(e.ID.String()), t.When(e.Time), cli.NameOf(e.Author), cli.Line(e.Device), e.Kind, state,
		cli.Line(cli.FormatMessage(e.Problem)),
	}
}

func followLog(t *cli.Terminal, ctx context.Context, after int) error {
	if !t.IsRunning() {
		return cli.ErrNotRunning()
	}
	return t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
		return api.Follow(ctx, c, computerapi.FollowRoute, computerapi.FollowRequest{After: after},
			func(e computerapi.LogEntry) error {
				return t.PrintResult(e, func() { fmt.Fprintln(t.Out, cli.JoinTabSeparated(logRow(t, e))) })
			})
	})
}

func syncCmd(t *cli.Terminal) *cobra.Command {
	var wait bool
	var timeout time.Duration
	c := &cobra.Command{
		Use: "sync [PEER|ADDR|-]", Short: "Sync with other computers now",
		Args: cli.Args(cobra.MaximumNArgs(1)),
		Long: `Coop syncs automatically; this command does it right now. It syncs with all connected
computers, or with one. Give a member's name, or an address that coop peers shows on their
computer. A host and port also work, such as 10.0.0.5:4001.

With -, it asks for an invitation code of your co-op and connects to the addresses in it.`,
		RunE: func(c *cobra.Command, a []string) error {
			if !t.IsRunning() {
				return cli.ErrNotRunning()
			}
			q := computerapi.SyncRequest{}
			if len(a) == 1 {
				q.Peer = a[0]
			}
			if q.Peer == "-" {
				code, err := readInviteCode(t, q.Peer)
				if err == nil {
					_, err = member.ParseInvite(code)
				}
				if err != nil {
					return err
				}
				q = computerapi.SyncRequest{Code: code}
			}
			out, err := syncOnce(t, c.Context(), q, wait, timeout)
			if err != nil {
				return err
			}
			return t.PrintResult(out, func() { printSyncResult(t, out) })
		},
	}
	c.Flags().BoolVar(&wait, "wait", false, "Wait until at least one computer is connected and all are up to date")
	c.Flags().DurationVar(&timeout, "timeout", time.Minute, "Time limit for --wait")
	return c
}

func printSyncResult(t *cli.Terminal, out computerapi.SyncResponse) {
	t.Warn(out.OtherVersion)
	if out.Peers == 0 && out.OtherVersion != nil {
		return
	}
	if out.Peers == 0 {
		t.Note("! no one else can be reached. Check that another member is running Coop on this network")
		t.Note("  next: or connect to an address that `coop peers` shows on their computer: coop sync ADDR")
		return
	}
	t.Note("✓ computers connected: %d, up to date: %d", out.Peers, out.Equal)
}

// syncOnce asks peers for changes. With wait, it repeats until all have the same records.
func syncOnce(
	t *cli.Terminal, ctx context.Context, q computerapi.SyncRequest, wait bool, timeout time.Duration,
) (computerapi.SyncResponse, error) {
	end := t.Now().Add(timeout)
	for {
		out, err := cli.CallRoute(t, ctx, computerapi.SyncRoute, q)
		if err != nil || !wait || (out.Peers > 0 && out.Equal == out.Peers) {
			return out, err
		}
		if t.Now().After(end) {
			return out, cli.Failure(words.Pending, "check that another member is running Coop on this network",
				"not in sync after %s (computers connected: %d, up to date: %d)", timeout, out.Peers, out.Equal)
		}
		select {
		case <-ctx.Done():
			return out, ctx.Err()
		case <-time.After(100 * time.Millisecond):
		}
	}
}

func downCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "down", Aliases: []string{"stop"}, Short: "Stop Coop for this data folder",
		Args: cli.Args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.IsRunning() {
				return cli.ErrNotRunning()
			}
			dir, err := t.HomeDir()
			if err != nil {
				return err
			}
			// Unlike Terminal.Connect, this reaches a node of any version.
			if err := api.Dial(keys.Socket(dir)).Stop(c.Context()); err != nil {
				return err
			}
			if err := awaitDown(c.Context(), dir); err != nil {
				return err
			}
			return t.PrintResult(api.Nothing{}, func() { t.Note("✓ stopped") })
		},
	}
}

// maxDownWait limits the wait for a node to stop, which includes saving the caches of a large co-op.
const maxDownWait = 2 * time.Minute

// awaitDown waits until a node that was asked to stop has released its data folder.
func awaitDown(ctx context.Context, dir string) error {
	end := time.Now().Add(maxDownWait)
	for ctx.Err() == nil && keys.Busy(dir) {
		if time.Now().After(end) {
			return reason.New("node/slow-to-stop", dir, int(maxDownWait.Seconds()))
		}
		time.Sleep(20 * time.Millisecond)
	}
	return ctx.Err()
}
