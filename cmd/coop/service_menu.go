package main

import (
	_ "embed"

	"github.com/spf13/cobra"

	"coop/cmd/internal/desktop"
	"coop/ui/web"
)

// desktopEntry is also what packages install.
//
//go:embed coop.desktop
var desktopEntry string

// session returns the user's login session.
func (t *terminal) session() desktop.Session {
	return desktop.Session{Getenv: t.getenv, Entry: desktopEntry, Icon: web.Icon}
}

func menuCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "menu", Short: "Add Coop to your desktop's application menu", GroupID: "node"}
	c.AddCommand(&cobra.Command{
		Use: "add", Short: "Add Coop to the menu, and let it open invitation links", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			m, err := t.session().Menu()
			if err == nil {
				err = m.Install(c.Context())
			}
			if err == nil {
				t.note("✓ added Coop to the menu; it now opens links that begin with coop:")
			}
			return err
		},
	}, &cobra.Command{
		Use: "remove", Short: "Remove Coop from the menu", Args: args(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error {
			m, err := t.session().Menu()
			if err == nil {
				err = m.Remove()
			}
			if err == nil {
				t.note("✓ removed Coop from the menu")
			}
			return err
		},
	})
	return c
}
