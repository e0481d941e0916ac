package main

import (
	"context"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/computer"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/apiv1"
)

// This file implements COOP_API=1, which makes commands behave as they did in
// version 1 of the API. selectAPI adapts the finished command tree, and sets
// the [cli.Format] of the terminal.

// v1Commands are the commands that exist in version 1. Other commands print
// current responses whatever COOP_API says.
const v1Commands = "create,up,down,join,invite,status,log,peers,sync,verify,demo,comment,vote," +
	"pay,request,accept,decline,cancel,ledger,ledger show,ledger refund,ledger instalment," +
	"member list,member show,member propose,member waiting,member approve,member recover,member leave," +
	"device invite,device list,device remove,device seat,device trust,words forget," +
	"listing add,listing list,listing show,listing edit,listing import,listing close,listing reopen," +
	"proposal open,proposal list,proposal show,proposal draft,proposal edit,proposal close," +
	"tellers,tellers replace,tellers sign,trouble,trouble show,export document,export decision,export ledger"

// v1Mode is the state of a command that runs with COOP_API=1.
type v1Mode struct {
	t       *cli.Terminal
	command string // the running command, or "" if version 1 does not have it
	cursor  apiv1.LogCursor
}

// A runFunc is the body of a command.
type runFunc = func(*cobra.Command, []string) error

// selectAPI applies COOP_API to a command tree.
func selectAPI(t *cli.Terminal, root *cobra.Command) {
	switch version := t.Getenv("COOP_API"); version {
	case "", "2":
	case "1":
		m := &v1Mode{t: t}
		t.Format = m
		for path := range strings.SplitSeq(v1Commands, ",") {
			c, _, _ := root.Find(strings.Fields(path))
			run := m.unlessFlag("limit", m.adapt(path, c.RunE), c.RunE)
			c.RunE = func(c *cobra.Command, a []string) error {
				m.command = path
				return run(c, a)
			}
		}
	default:
		root.PersistentPreRunE = func(*cobra.Command, []string) error {
			return cli.WithHint(cli.UsageError("COOP_API is %q, which is not an API version", version),
				"set it to 1 or 2, or unset it")
		}
	}
}

// adapt returns the version 1 body of a command, given its current one.
func (m *v1Mode) adapt(path string, current runFunc) runFunc {
	switch path {
	case "status":
		return m.query(apiv1.Status, false, withFlags(current, "full"))
	case "ledger", "ledger show":
		return m.query(apiv1.Ledger, true, current)
	case "member list":
		return m.query(apiv1.Members, true, current)
	case "member waiting":
		return m.query(apiv1.Newcomers, true, current)
	case "listing show":
		return m.query(apiv1.Listing, false, current)
	case "proposal list":
		return m.unlessFlag("status", m.query(apiv1.Proposals, true, current), current)
	case "proposal show":
		return m.query(v1ProposalOrDraft, false, current)
	case "proposal close":
		return m.closeProposal
	case "accept":
		return m.unlessFlag("rules", m.accept(current), current)
	case "pay", "listing import":
		return m.unlessFlag("dry-run", current, current)
	case "words forget":
		return withFlags(current, "yes")
	case "ledger instalment":
		return withFlags(current, "overdraw", "early")
	}
	return current
}

// withFlags turns on Boolean flags that the user did not set, then calls run.
func withFlags(run runFunc, flags ...string) runFunc {
	return func(c *cobra.Command, a []string) error {
		for _, name := range flags {
			if c.Flags().Changed(name) {
				continue
			}
			if err := c.Flags().Set(name, "true"); err != nil {
				return err
			}
		}
		return run(c, a)
	}
}

// unlessFlag runs v1, unless the user set a flag whose response version 1 cannot
// express. Then the command behaves like one that version 1 does not have.
func (m *v1Mode) unlessFlag(flag string, v1, current runFunc) runFunc {
	return func(c *cobra.Command, a []string) error {
		if c.Flags().Changed(flag) {
			m.command = ""
			return current(c, a)
		}
		return v1(c, a)
	}
}

// query prints the response to q as JSON or, if it is tabular, as piped tables.
// Output for people is left to current.
func (m *v1Mode) query(q apiv1.Query, tabular bool, current runFunc) runFunc {
	t := m.t
	return func(c *cobra.Command, a []string) error {
		if piped := t.Quiet || !t.TTY; !t.JSON && !(tabular && piped) {
			return current(c, a)
		}
		return t.WithClient(c.Context(), func(ctx context.Context, client *api.Client) error {
			out, err := q(ctx, client, strings.Join(a, ""))
			switch {
			case err != nil:
				return err
			case t.JSON:
				return writeV1(t.Out, out)
			}
			m.printTables(out.(apiv1.Tabular).Tables())
			return nil
		})
	}
}

// JoinRow formats a table row for a pipe. Version 1 does not quote cells.
func (m *v1Mode) JoinRow(cells []string) string {
	if m.command != "" {
		return strings.Join(cells, "\t")
	}
	return cli.JoinTabSeparated(cells)
}

func (m *v1Mode) printTables(tables []apiv1.Table) {
	if m.t.Quiet {
		tables = tables[len(tables)-1:]
	}
	for i, rows := range tables {
		if i > 0 && len(rows) > 0 {
			_, _ = io.WriteString(m.t.Out, "\n") // t.out records write errors
		}
		for _, row := range rows {
			for at, cell := range row {
				row[at] = cli.Line(cell)
			}
		}
		m.t.PrintTable(nil, rows)
	}
}

func v1ProposalOrDraft(ctx context.Context, c *api.Client, id string) (any, error) {
	p, err := apiv1.Proposal(ctx, c, id)
	if err != nil {
		if d, draftErr := apiv1.Draft(ctx, c, id); draftErr == nil {
			return d, nil
		}
	}
	return p, err
}

func (m *v1Mode) closeProposal(c *cobra.Command, a []string) error {
	return m.t.WithClient(c.Context(), func(ctx context.Context, client *api.Client) error {
		made, err := apiv1.CloseProposal(ctx, client, a[0])
		if err != nil {
			return err
		}
		return m.t.PrintSigned(made, "closed")
	})
}

// accept adapts "accept ID --json" and "accept --always MAX".
func (m *v1Mode) accept(current runFunc) runFunc {
	return func(c *cobra.Command, a []string) error {
		always, _ := c.Flags().GetBool("always")
		byHand, _ := c.Flags().GetBool("by-hand")
		if len(a) != 1 || byHand || (!always && !m.t.JSON) {
			return current(c, a)
		}
		unit, _ := c.Flags().GetString("unit")
		from, _ := c.Flags().GetStringArray("from")
		note, _ := c.Flags().GetString("note")
		return m.t.WithClient(c.Context(), func(ctx context.Context, client *api.Client) error {
			if always {
				made, err := apiv1.ReplaceAutoAccept(ctx, client, wish.AcceptAlways{Max: a[0], Unit: unit, From: from})
				if err != nil {
					return err
				}
				return m.t.PrintSigned(made, m.t.Tr("payments up to %s are now accepted automatically", a[0]))
			}
			out, err := apiv1.Accept(ctx, client, wish.Accept{Payment: a[0], Note: note})
			if err != nil {
				return err
			}
			return writeV1(m.t.Out, out)
		})
	}
}

// PrintResult prints the running command's response as JSON.
func (m *v1Mode) PrintResult(response any) error {
	if m.command == "" {
		return m.t.Encode(m.t.Out, response)
	}
	switch r := response.(type) {
	case api.LogEntry:
		if !m.cursor.Advance(r) {
			return nil
		}
	case api.Made:
		if m.command == "listing import" {
			response = apiv1.Imported(r)
		}
	case computer.ReadyResult:
		response = map[string]any{"ready": r.Ready, "home": r.Home, "addrs": r.Addrs}
	case computer.Succession:
		response = v1Succession(r)
	}
	if converted, ok := apiv1.Convert(response); ok {
		response = converted
	}
	return writeV1(m.t.Out, response) // the remaining responses have the same fields in both versions
}

// v1Succession converts the preview of "found --from".
func v1Succession(s computer.Succession) any {
	convert := func(people ...computer.Successor) []any {
		out := []any{}
		for _, p := range people {
			balances := []map[string]string{}
			for _, b := range p.Balances {
				balances = append(balances, map[string]string{"balance": b.Amount, "unit": b.Unit})
			}
			out = append(out, map[string]any{"name": p.Name, "standing": p.Standing, "balances": balances})
		}
		return out
	}
	return map[string]any{
		"name": s.Name, "succeeds": s.Succeeds, "records": s.Records, "provisional": s.Provisional,
		"people": convert(s.People...), "treasury": convert(s.Treasury)[0], "gone": convert(s.Gone...),
		"left_out": s.LeftOut,
	}
}

// PrintError prints an error as JSON, with the exit status that the command ends with.
func (m *v1Mode) PrintError(e *api.Error, status int) {
	fields := map[string]any{"status": status, "message": strings.TrimSpace(e.Text), "hint": e.Hint}
	_ = writeV1(m.t.Err, map[string]any{"error": fields}) // there is nowhere left to report a failure
}

func writeV1(w io.Writer, response any) error {
	b, err := apiv1.Marshal(response)
	if err == nil {
		_, err = cli.WithoutIsolates(w).Write(b)
	}
	return err
}
