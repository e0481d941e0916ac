package computer

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
)

func menuCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "menu", Short: "Add Coop to your desktop's application menu"}
	c.AddCommand(&cobra.Command{
		Use: "add", Short: "Add Coop to the menu, and let it open invitation links", Args: cli.Args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			m, err := t.Session().Menu()
			if err == nil {
				err = m.Install(c.Context())
			}
			if err == nil {
				t.Note("✓ added Coop to the menu; it now opens links that begin with coop:")
			}
			return err
		},
	}, &cobra.Command{
		Use: "remove", Short: "Remove Coop from the menu", Args: cli.Args(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error {
			m, err := t.Session().Menu()
			if err == nil {
				err = m.Remove()
			}
			if err == nil {
				t.Note("✓ removed Coop from the menu")
			}
			return err
		},
	})
	return c
}
