package computer

import (
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/internal/desktop"
	"coop/crdt/reason"
	"coop/node/keys"
	"coop/ui/words"
)

func serviceCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "service", Short: "Run Coop whenever you are logged in"}
	all := c.PersistentFlags().Bool("all", false, "Use one service for all co-ops on this computer")
	c.AddCommand(&cobra.Command{
		Use: "install [-- FLAGS-OF-UP]", Short: "Start Coop at login (on Linux, also right now)",
		Example: "coop service install -- --relay", Args: cli.Args(cobra.ArbitraryArgs),
		RunE: func(c *cobra.Command, a []string) error { return installService(t, c, *all, a) },
	}, &cobra.Command{
		Use: "remove", Short: "Stop starting Coop at login (your data is kept)", Args: cli.Args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			s, err := desktopService(t, *all)
			if err == nil && !s.Installed() {
				err = checkNoRival(t, s) // which would keep the folder running
			}
			if err == nil {
				err = s.Remove(c.Context(), true)
			}
			if err == nil {
				t.Note("✓ Coop no longer starts at login; the co-op is still on this computer")
			}
			return err
		},
	})
	return c
}

func installService(t *cli.Terminal, c *cobra.Command, all bool, flags []string) error {
	up := upCmd(t)
	if up.ParseFlags(flags) != nil || up.Flags().NArg() > 0 {
		return cli.WithHint(cli.UsageError("`coop up` does not accept %q", strings.Join(flags, " ")),
			"see: coop up --help")
	}
	if err := checkNoFromHome(up); err != nil {
		return err
	}
	s, err := desktopService(t, all || up.Flags().Changed("all"))
	if err == nil && s.Dir == desktop.AllFolders {
		err = checkFlagsForAll(t, up)
	}
	if err == nil {
		err = checkNoRival(t, s)
	}
	if err != nil {
		return err
	}
	if s.Dir != desktop.AllFolders && keys.WantsPassphrase(s.Dir) {
		return reason.New("keys/no-login") // a server has no desktop on which to ask for it
	}
	replaced, err := s.Install(c.Context(), flags...)
	if err == nil {
		err = s.Restart(c.Context())
	}
	if err != nil {
		return err
	}
	if replaced {
		t.Note("! the service was already installed with different settings, which have been replaced")
	}
	if s.StartsNow() {
		t.Note("✓ Coop is running and will start at login; open it with `coop`")
	} else {
		t.Note("✓ Coop will start at login; open it with `coop`")
	}
	for _, dir := range t.Host().Dirs() {
		if s.Dir == desktop.AllFolders && keys.WantsPassphrase(dir) {
			t.Note("! %s will wait for its passphrase after login", dir)
		}
	}
	return nil
}

// desktopService returns the login service of the data folder, or the one for all folders.
func desktopService(t *cli.Terminal, all bool) (s desktop.Service, err error) {
	if !desktop.HasServices() {
		return s, cli.Failure(words.Unavailable, "add `coop up` to your system's startup programs",
			"this computer does not have systemd")
	}
	dir := desktop.AllFolders
	if !all {
		if dir, err = t.HomeDir(); err != nil {
			return s, err
		}
	}
	return t.Session().Service(dir)
}

// checkNoRival refuses a second service for a data folder, because the two would
// race for its lock at every login.
func checkNoRival(t *cli.Terminal, s desktop.Service) error {
	rival, dir := t.Session().Rival(s, t.Host().Dirs())
	if dir == "" {
		return nil
	}
	err := cli.Failure(words.Refused, "remove that service first: coop service remove --all",
		"another service already starts %s at login", dir)
	if rival.Dir != desktop.AllFolders {
		err = cli.WithHint(err, "remove that service first: coop --home %q service remove", dir)
	}
	return err
}
