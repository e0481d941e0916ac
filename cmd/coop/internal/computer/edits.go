package computer

import (
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service"
	"coop/ui/api"
	"coop/ui/api/allapi"
)

const listEdits = "coop edits list"

func listEditsCommand(allapi.Status, allapi.Task) string { return listEdits }

// editsCmd returns the commands for edits that have not taken effect.
func editsCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "edits", Short: "Settle changes that clashed with someone else's",
		Long: "When two people change the same thing before they sync, one change holds and the other waits here.",
	}
	c.AddCommand(
		cli.ListCmd(t, allapi.EditsRoute, printEdits, &cobra.Command{
			Use: "list", Short: "Show the waiting changes beside the present values",
		}, func(*api.Nothing, *cli.Inputs) {}),
		cli.SignCmd(t, &cobra.Command{Use: "apply ID", Short: "Use the waiting change"},
			func(cmd *service.ApplyEdit, in *cli.Inputs) { in.Required(&cmd.Edit) }, "change applied"),
		cli.SignCmd(t, &cobra.Command{Use: "discard ID", Short: "Keep the present values"},
			func(cmd *service.DiscardEdit, in *cli.Inputs) { in.Required(&cmd.Edit) }, "change discarded"),
	)
	return c
}

func printEdits(t *cli.Terminal, out allapi.EditsResponse) {
	if len(out.Edits) == 0 {
		t.Note("no changes are waiting")
	}
	for _, e := range out.Edits {
		t.PrintFields("change", e.ID.Short()+"  "+e.What.Text)
		for _, thing := range e.Things {
			printEditedThing(t, thing, len(e.Things) > 1)
		}
		if e.MoreThings > 0 {
			t.PrintFields("", t.Tr("and %d more", e.MoreThings))
		}
		apply, discard := cli.Msg("apply"), cli.Msg("discard")
		if e.Mine {
			apply, discard = cli.Msg("use mine"), cli.Msg("keep theirs")
		}
		if e.Refusal != nil {
			t.PrintFields(apply, e.Refusal.Text)
		} else {
			t.PrintFields(apply, "coop edits apply "+e.ID.Short())
		}
		t.PrintFields(discard, "coop edits discard "+e.ID.Short())
	}
}

func printEditedThing(t *cli.Terminal, thing allapi.EditedThing, withTitle bool) {
	value := func(lines []string) string {
		if len(lines) == 0 {
			return "-"
		}
		return cli.Line(strings.Join(lines, "; "))
	}
	if withTitle {
		t.PrintFields("", cli.Line(thing.Title))
	}
	for _, p := range thing.Parts {
		t.PrintFields("", cli.Line(p.Label))
		t.PrintFields("waiting", "  "+value(p.Edited))
		t.PrintFields("now", "  "+value(p.Present))
	}
	for _, note := range thing.Notes {
		t.PrintFields("", cli.Line(note))
	}
}
