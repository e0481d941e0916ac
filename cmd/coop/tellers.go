package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/words"
)

func tellersCmd(t *terminal) *cobra.Command {
	c := queryCmd(t, api.TellersR, printTellers, &cobra.Command{
		Use: "tellers", Short: "Show or replace the members who confirm payments and votes", GroupID: "decide",
		Long: `Tellers are the members whose computers confirm payments and votes. This command shows
when each was last active, and any past replacements.

Change the tellers with a proposal. If too many are permanently unavailable to confirm one,
two thirds of the members can use "coop tellers replace".`,
		Example: `coop proposal open --title "Choose tellers" --effect tellers:Ana,Bo,Chi`,
	}, nil)
	c.AddCommand(tellersReplaceCmd(t), tellersSignCmd(t))
	return c
}

// tellerReachability returns a teller's reachability as a released cell value, or "" if the teller is offline.
func tellerReachability(s api.Teller) string {
	switch {
	case s.Here || s.Connected:
		return "here now"
	case s.Reached:
		return "reached through others"
	}
	return ""
}

// lastActive returns the time of a teller's latest record. If there is none, it says so through [terminal.cell] or
// [terminal.word].
func lastActive(t *terminal, s api.Teller, word func(string) string) string {
	if s.Wrote == nil {
		return word("nothing of theirs is here")
	}
	return t.when(*s.Wrote)
}

func printTellers(t *terminal, out api.TellersA) {
	var rows [][]string
	for _, s := range out.Tellers {
		rows = append(rows, []string{
			line(s.Member.Name), line(s.Device), lastActive(t, s, t.cell), t.cell(tellerReachability(s)),
		})
	}
	t.printTable([]string{"NAME", "DEVICE", "LAST ACTIVE", ""}, rows)
	if out.Needs > 1 {
		t.note("  %d tellers must be online together to confirm changes", out.Needs)
	} else {
		t.note("  changes are confirmed only while this teller is online")
	}
	t.note("  pending changes: %d", out.Provisional)
	if out.Advice != nil {
		t.note("  advice: %s", formatMessage(out.Advice))
	}
	for _, r := range out.Reseatings {
		t.note("! %s", describeReplacement(t, r))
		for _, id := range r.Took {
			t.note("    %s", t.id(id.String()))
		}
	}
}

// describeReplacement describes a teller replacement.
func describeReplacement(t *terminal, r api.Reseating) string {
	text := t.tr("the tellers were replaced with %s, signed by %s", formatTellers(r.Tellers), joinNames(r.Signed))
	if n := len(r.Took); n > 0 {
		text += ". " + t.tr(pluralize(n, "%d confirmed change had to be confirmed again",
			"%d confirmed changes had to be confirmed again"), n)
	}
	return text
}

// formatTellers lists tellers with their devices.
func formatTellers(ts []api.Seat) string {
	var out []string
	for _, s := range ts {
		out = append(out, fmt.Sprintf("%s (%s)", line(s.Member.Name), line(s.Device)))
	}
	return strings.Join(out, ", ")
}

const replacementHelp = `A replacement needs two thirds of the members, and only another replacement can undo it.
Try to reach the current tellers first: anything they confirmed that has not reached you
becomes pending again, and its outcome may change. If more than a third of the members are
unavailable, continue in a new co-op with "coop found --from".`

func tellersReplaceCmd(t *terminal) *cobra.Command {
	var yes bool
	var in wish.ReplaceTellers
	c := &cobra.Command{
		Use: "replace FILE WHO… --yes", Short: "Start replacing tellers who are permanently unavailable",
		Args: args(cobra.MinimumNArgs(2)),
		Long: `Creates and signs a file that names the new tellers. WHO is NAME or NAME/DEVICE. Pass the
file from member to member, and have each run "coop tellers sign FILE". The replacement
takes effect as soon as enough have signed.

` + replacementHelp,
		RunE: func(c *cobra.Command, a []string) error {
			in.Tellers = a[1:]
			if !yes {
				return withHint(usage("this signs a request to replace the tellers with %s", t.list(in.Tellers)),
					"to continue, run the command again with --yes")
			}
			if _, err := os.Lstat(a[0]); err == nil {
				return errExists(a[0])
			}
			if !in.Force && !t.isRunning() { // only a running node can test reachability
				return failure(words.Unavailable,
					"run `coop up`, wait a minute and try again. If you are sure they are gone, add --force",
					"Coop is not running, so it cannot check whether the tellers are reachable")
			}
			return signReplacement(t, c.Context(), a[0], api.ReplaceTellersR, in)
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "sign the replacement")
	c.Flags().BoolVar(&in.Force, "force", false, "do not check that the tellers are unreachable, as after a theft")
	againFlag(c, &in.Again)
	return c
}

func tellersSignCmd(t *terminal) *cobra.Command {
	var yes bool
	var in wish.SignReseat
	c := &cobra.Command{
		Use: "sign FILE [--yes]", Short: "Review or sign a teller replacement", Args: args(cobra.ExactArgs(1)),
		Long: `Shows the replacement in FILE. With --yes, adds your signature to the file. The replacement
takes effect as soon as enough members have signed.

` + replacementHelp,
		RunE: func(c *cobra.Command, a []string) (err error) {
			if in.File, err = readAtMost(a[0], maxSmallFileBytes); err != nil {
				return err
			}
			if yes {
				return signReplacement(t, c.Context(), a[0], api.SignReseatR, in)
			}
			in.Look = true
			return callAndPrint(t, c.Context(), api.SignReseatR, in, func(out api.ReseatA) {
				t.printFields("tellers", formatTellers(out.Tellers), "signed", joinNames(out.Signed),
					"not yet", joinNames(out.Missing),
					"needs", t.tr(pluralize(out.Needs, "%d signature", "%d signatures"), out.Needs))
				t.note("  a signature cannot be withdrawn. To sign: coop tellers sign %s --yes", a[0])
			})
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "sign the replacement")
	againFlag(c, &in.Again)
	return c
}

func againFlag(c *cobra.Command, again *bool) {
	c.Flags().BoolVar(again, "again", false, "sign even though you signed another replacement, which was abandoned")
}

// signReplacement has the node sign a teller replacement, and writes the result to path atomically. It signs nothing if
// the file cannot be created, because that signature could not be passed on.
func signReplacement[Q any](t *terminal, ctx context.Context, path string, r api.Route[Q, api.ReseatA], q Q) error {
	var out api.ReseatA
	err := replaceAtomically(path, func(to io.Writer) (err error) {
		if out, err = callRoute(t, ctx, r, q); err == nil {
			_, err = to.Write(out.File)
		}
		return err
	})
	if err != nil {
		return err
	}
	return t.printResult(out, func() {
		reportSignatures(t, path, out)
		t.warnIfRejected(out.ShutOut)
	})
}

// reportSignatures reports how many signatures a teller replacement has, or that it is complete.
func reportSignatures(t *terminal, path string, out api.ReseatA) {
	if out.ID != nil {
		t.note("✓ enough members have signed. The tellers are now %s", formatTellers(out.Tellers))
		return
	}
	t.note("✓ signed. Signatures so far: %d of %d (%s)", len(out.Signed), out.Needs, joinNames(out.Signed))
	t.note("  next: pass %s to someone who has not signed (%s). They run: coop tellers sign %[1]s",
		path, joinNames(out.Missing))
}

// tellerWords are the [screenWords] for whether a teller can be reached.
var tellerWords = wordTable{
	"here now":                  msg("online"),
	"reached through others":    msg("reachable through others"),
	"nothing of theirs is here": msg("no activity yet"),
}
