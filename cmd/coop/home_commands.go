package main

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/internal/host"
	"coop/node/format0"
	"coop/node/keys"
	"coop/ui/api"
	"coop/ui/words"
)

func homeCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "home", Short: "Manage the co-ops on this computer", GroupID: "node"}
	var q api.RemoveQ
	remove := &cobra.Command{
		Use: "remove --yes NAME-OF-THE-CO-OP", Short: "Remove a co-op and your keys from this computer",
		Args: args(cobra.NoArgs),
		Long: `Deletes your keys and all of the co-op's data from this computer. You remain in the co-op,
and the others keep what you wrote. To get access again, you need another of your
computers, or your recovery phrase and a recovery invitation from any member. If you want
to leave the co-op, run coop member leave first.`,
		RunE: func(c *cobra.Command, _ []string) error { return removeHome(t, c.Context(), q) },
	}
	remove.Flags().StringVar(&q.Coop, "yes", "", "The name of the co-op, to confirm")
	remove.Flags().BoolVar(&q.Sure, "lose", false, "Remove it even if data exists only on this computer")
	c.AddCommand(&cobra.Command{
		Use: "list", Short: "List the co-ops and their data folders", Args: args(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error { return listHomes(t) },
	}, remove)
	return c
}

// selectCoop applies --coop: it selects the data folder that has the given name in
// "coop home list". An empty name changes nothing.
func (t *terminal) selectCoop(name string) error {
	if name == "" {
		return nil
	}
	if t.home != "" {
		return errCombined("--coop", "--home")
	}
	found := slices.DeleteFunc(t.host().List(), func(h keys.Neighbour) bool {
		w := h.Window
		return !strings.EqualFold(name, w.Coop) && !strings.EqualFold(name, w.Person+"/"+w.Coop)
	})
	switch len(found) {
	case 0:
		return failure(words.NotFound, "see: coop home list", "there is no co-op called %q on this computer", name)
	case 1:
		t.home = found[0].Dir
		return nil
	}
	return failure(words.NotFound, "run `coop home list`, then use --coop PERSON/CO-OP or --home",
		"%q matches %d data folders on this computer", name, len(found))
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

func listHomes(t *terminal) error {
	homes := []listedHome{}
	var rows [][]string
	for _, n := range t.host().List() {
		h := listedHome{
			n.Dir, n.Window.Person, n.Window.Coop, host.IsRunning(n.Dir), n.Window.Anew, format0.IsFolder(n.Dir),
		}
		name, state := line(h.Coop), ""
		if h.Anew {
			name += t.pipedOr(" (begun anew)", t.tr(" (successor)"))
		}
		if h.NeedsUpgrade {
			state = t.tr("needs coop upgrade")
		} else if h.Runs {
			state = t.pipedOr("runs", t.tr("running"))
		}
		homes, rows = append(homes, h), append(rows, []string{line(h.Person), name, state, h.Home})
	}
	out := struct {
		Homes []listedHome `json:"homes"`
	}{homes}
	return t.printResult(out, func() {
		t.printTable([]string{"NAME", "CO-OP", "", "DATA FOLDER"}, rows)
	})
}

// removeHome deletes the data folder, and waits until it is gone.
func removeHome(t *terminal, ctx context.Context, q api.RemoveQ) error {
	dir, err := t.homeDir()
	if err != nil {
		return err
	}
	if _, err := callRoute(t, ctx, api.RemoveR, q); err != nil {
		return err
	}
	if err := awaitDown(t, ctx); err != nil {
		return err
	}
	if keys.Taken(dir) {
		return failure(words.Failed, "stop any program that uses it, and try again", "%s could not be removed", dir)
	}
	return t.printResult(api.Nothing{}, func() { t.note("✓ removed from this computer; you are still in the co-op") })
}
