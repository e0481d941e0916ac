package computer

import (
	"context"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/internal/host"
	"coop/node/keys"
	"coop/node/store/format0"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/words"
)

func homeCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "home", Short: "Manage the co-ops on this computer"}
	var q computerapi.RemoveRequest
	remove := &cobra.Command{
		Use: "remove --yes NAME-OF-THE-CO-OP", Short: "Remove a co-op and your keys from this computer",
		Args: cli.Args(cobra.NoArgs),
		Long: `Deletes your keys and all of the co-op's data from this computer. You remain in the co-op,
and the others keep what you wrote. To get access again, you need another of your
computers, or your recovery phrase and a recovery invitation from any member. If you want
to leave the co-op, run coop member leave first.`,
		RunE: func(c *cobra.Command, _ []string) error { return removeHome(t, c.Context(), q) },
	}
	remove.Flags().StringVar(&q.Coop, "yes", "", "The name of the co-op, to confirm")
	remove.Flags().BoolVar(&q.Sure, "lose", false, "Remove it even if data exists only on this computer")
	c.AddCommand(&cobra.Command{
		Use: "list", Short: "List the co-ops and their data folders", Args: cli.Args(cobra.NoArgs),
		Annotations: cli.ListOf(),
		RunE:        func(*cobra.Command, []string) error { return listHomes(t) },
	}, remove)
	return c
}

// listedHome is a row of "coop home list".
type listedHome struct {
	Home         string `json:"home"`
	Person       string `json:"person"`
	Coop         string `json:"coop"`
	Runs         bool   `json:"runs"`
	Anew         bool   `json:"anew"` // whether the co-op is the successor of another
	NeedsUpgrade bool   `json:"needs_upgrade,omitempty"`
}

func listHomes(t *cli.Terminal) error {
	homes := []listedHome{}
	var rows [][]string
	for _, n := range t.Host().List() {
		h := listedHome{
			n.Dir, n.Window.Person, n.Window.Coop, host.IsRunning(n.Dir), n.Window.Anew, format0.IsFolder(n.Dir),
		}
		name, state := cli.Line(h.Coop), ""
		if h.Anew {
			name += t.PipedOr(" (begun anew)", t.Tr(" (successor)"))
		}
		if h.NeedsUpgrade {
			state = t.Tr("needs coop upgrade")
		} else if h.Runs {
			state = t.PipedOr("runs", t.Tr("running"))
		}
		homes, rows = append(homes, h), append(rows, []string{cli.Line(h.Person), name, state, h.Home})
	}
	out := struct {
		Homes []listedHome `json:"homes"`
	}{homes}
	return t.PrintResult(out, func() {
		t.PrintTable([]string{"NAME", "CO-OP", "", "DATA FOLDER"}, rows)
	})
}

// removeHome deletes the data folder, and waits until it is gone.
func removeHome(t *cli.Terminal, ctx context.Context, q computerapi.RemoveRequest) error {
	dir, err := t.HomeDir()
	if err != nil {
		return err
	}
	if _, err := cli.CallRoute(t, ctx, computerapi.RemoveRoute, q); err != nil {
		return err
	}
	if err := awaitDown(ctx, dir); err != nil {
		return err
	}
	if keys.Taken(dir) {
		return cli.Failure(words.Failed, "stop any program that uses it, and try again", "%s could not be removed", dir)
	}
	return t.PrintResult(api.Nothing{}, func() { t.Note("✓ removed from this computer; you are still in the co-op") })
}
