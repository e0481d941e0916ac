package decide

import (
	"encoding/hex"
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/rules/tally"
	"coop/ui/api/decideapi"
	"coop/ui/words"
)

// tallyMethods maps the values of --method to the type of poll that is counted that way.
var tallyMethods = map[string]tally.Type{"stv": tally.TypeElect, "schulze": tally.TypeRank}

func tallyCmd(t *cli.Terminal) *cobra.Command {
	var method, seedHex, encoding string
	c := &cobra.Command{
		Use: "tally FILE", Short: "Count the ranked ballots in a BLT file",
		Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Counts a BLT file and shows each stage of the count. You do not need a co-op.

Use stv (the Scottish single transferable vote) to elect people, and schulze to rank options.
Ties are broken by lot. A file from "coop export ballots" has the seed of its poll. For other
files the seed comes from the names and ballots, however the file is laid out.`,
		Example: "  coop tally --method stv board.blt",
		RunE: func(_ *cobra.Command, a []string) error {
			pollType, ok := tallyMethods[method]
			if !ok {
				return cli.UsageError("--%s must be one of %s, not %q", "method", "stv, schulze", method)
			}
			data, err := t.ReadInput(a[0], decideapi.MaxRecountBytes)
			if err != nil {
				return err
			}
			seed, err := parseSeed(seedHex)
			if err != nil {
				return err
			}
			out, err := decideapi.RecountFile(data, encoding, pollType, seed, words.Speaker{Language: t.Language()})
			if err != nil {
				return err
			}
			return t.PrintResult(out, func() { printRecount(t, out) })
		},
	}
	c.Flags().StringVar(&method, "method", "stv", "Counting method: stv or schulze")
	c.Flags().StringVar(&seedHex, "seed", "", "Seed for lots, as 64 hexadecimal digits")
	cli.EncodingFlag(c, &encoding)
	return c
}

// parseSeed returns the seed that was typed, or nil.
func parseSeed(typed string) (*tally.Seed, error) {
	if typed == "" {
		return nil, nil
	}
	b, err := hex.DecodeString(typed)
	if err != nil || len(b) != len(tally.Seed{}) {
		return nil, cli.UsageError("--seed must be 64 hexadecimal digits")
	}
	return new(tally.Seed(b)), nil
}

func printRecount(t *cli.Terminal, r decideapi.Recount) {
	if t.Quiet {
		for _, candidate := range r.Elected {
			fmt.Fprintln(t.Out, candidate)
		}
		return
	}
	fmt.Fprintln(t.Out, cli.Line(r.Title))
	t.PrintFields("seats", strconv.Itoa(r.Seats), "ballots", t.Number(strconv.Itoa(r.Ballots)))
	if r.Blank > 0 {
		t.PrintFields("blank", t.Number(strconv.Itoa(r.Blank)))
	}
	t.PrintFields("withdrawn", nameOptions(t, r.Candidates, r.Withdrawn))
	printCount(t, r.Candidates, r.CountDetails, true)
	fmt.Fprintf(t.Out, "\n%s\n", cli.Line(r.Sentence))
}
