package computer

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

func tellersReversalsCmd(t *cli.Terminal) *cobra.Command {
	return cli.QueryCmd(t, computerapi.ReversalsRoute, printReversals, &cobra.Command{
		Use: "reversals", Short: "Show payments and decisions that lost their confirmation",
	}, nil)
}

func tellersRepeatCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "repeat ID", Short: "Propose a decision again that was undone",
	}, func(cmd *decide.RepeatProposal, in *cli.Inputs) { in.Required(&cmd.ID) }, "proposed again", "coop vote ID yes")
}

func printReversals(t *cli.Terminal, out computerapi.ReversalsResponse) {
	if len(out.Reversals) == 0 {
		t.Note("  nothing that was confirmed on this computer has been undone")
	}
	for _, r := range out.Reversals {
		fmt.Fprintf(t.Out, "%s  %s\n", t.When(r.Time), cli.Line(r.What.Text))
		for _, p := range r.Decisions {
			printReverted(t, p.RevertedRecord)
			if p.Repair != "" {
				t.Note("    to repeat it: %s", "coop tellers repeat "+p.ID.Short())
			}
		}
		for _, p := range r.Payments {
			other := map[string]api.Who{"pay": p.To, "request": p.From}[p.Repair]
			printReverted(t, p.RevertedRecord)
			if p.Repair != "" {
				t.Note("    to repeat it: %s",
					strings.Join([]string{"coop", p.Repair, t.ID(other.ID.String()), p.Amount, "--unit", p.Unit}, " "))
			}
		}
		for _, other := range r.Rejected {
			printReverted(t, other)
		}
	}
	if len(out.Restore) > 0 {
		t.Note("  to make %s the tellers again: coop tellers replace FILE WHO… --yes --force --again",
			formatTellers(out.Restore))
	}
}

func printReverted(t *cli.Terminal, r computerapi.RevertedRecord) {
	text := r.What.Text
	if r.Why != nil {
		text += " (" + r.Why.Text + ")"
	}
	fmt.Fprintf(t.Out, "  %s  %s\n", t.ID(r.ID.String()), cli.Line(text))
}
