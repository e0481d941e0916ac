package main

import (
	"cmp"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func eraseCmd(t *terminal) *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "erase ID", Short: "Erase a listing or a comment of yours, for good", GroupID: "trade",
		Args: args(cobra.ExactArgs(1)),
		Long: `Erases a listing or a comment of yours, with all its versions and photos. Each computer takes it
off its disk once it hears that this is in the minutes. Nobody can undo that. You are told first
what stays. What others wrote is erased by a decision; texts of proposals never are.`,
		Example: `coop erase k3fabcde
coop proposal open --title "Erase an address" --effect erase:k3fabcde`,
		RunE: func(c *cobra.Command, a []string) error {
			e, err := ask(t, c.Context(), api.ErasureR, api.IDQ{ID: a[0]})
			if err == nil && e.Mine && e.By == nil { // else the wish is refused, and says why
				err = t.agreeToErase(e, yes)
			}
			if err != nil {
				return err
			}
			return t.makeSaying(c.Context(), wish.Erase{ID: e.ID.String()}, func(m api.Made) string {
				if m.Waits != nil {
					return "to be erased"
				}
				return "erased"
			})
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "do not ask")
	return c
}

func (t *terminal) agreeToErase(e api.ErasureA, yes bool) error {
	if !t.json && !t.quiet {
		t.note("! of %.60q this stays:", line(cmp.Or(e.Title, e.Text, e.ID.Short())))
		for _, s := range e.Stays {
			t.note("  - %s", s.Text)
		}
	}
	if yes {
		return nil
	}
	return t.agree("Erase it for good?", "erasing cannot be undone", false)
}
