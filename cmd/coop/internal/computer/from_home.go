package computer

import (
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

// fromHomeFlag adds --from-home to a command that runs one data folder.
func fromHomeFlag(c *cobra.Command) {
	c.Flags().Bool("from-home", false,
		"Find members across the internet, and ask this network's router for a port (remembered; =false ends it)")
}

// read completes f from the flags whose absence differs from their zero value.
func (f *networkFlags) read(t *cli.Terminal, c *cobra.Command) error {
	f.EndRelay = c.Flags().Changed("relay") && !f.Relay
	if c.Flags().Changed("dht") {
		f.DHT = slices.DeleteFunc(f.DHT, func(node string) bool { return node == "" })
		f.DHT = append([]string{}, f.DHT...) // an empty list restores the built-in nodes
	}
	if err := f.readFolder(c); err != nil {
		return err
	}
	if !c.Flags().Changed("from-home") {
		return nil
	}
	on, err := c.Flags().GetBool("from-home")
	if on && t.Unlisted {
		return cli.UsageError("--from-home shares this computer's address, so it cannot be combined with --unlisted")
	}
	f.FromHome = &on
	return err
}

// checkNoFromHome refuses --from-home for several co-ops, and for a service, which would take every network for home.
func checkNoFromHome(up *cobra.Command) error {
	if !up.Flags().Changed("from-home") {
		return nil
	}
	return cli.WithHint(cli.UsageError("--from-home is chosen once for each co-op, and then remembered"),
		"leave it out here, and run this for the co-op: coop up --from-home")
}

// onlySets reports whether the named flag is the only one of the command's own flags that matters.
func onlySets(c *cobra.Command, name string) bool {
	only := c.Flags().Changed(name)
	c.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && f.Name != name && f.Name != "no-browser" {
			only = false
		}
	})
	return only
}

// setFromHome changes the setting of a running node, which may be a service that has no terminal to restart it from.
func setFromHome(t *cli.Terminal, c *cobra.Command, on bool) error {
	q := computerapi.SetFromHomeRequest{On: on, AtHome: &on}
	return cli.CallAndPrint(t, c.Context(), computerapi.SetFromHomeRoute, q, func(api.Nothing) {
		if on {
			t.Note("✓ Coop is already running, and now syncs from home")
			noteWhoSees(t)
		} else {
			t.Note("✓ Coop is already running, and no longer syncs from home")
		}
	})
}

func noteWhoSees(t *cli.Terminal) {
	t.Note(
		"  sync from home is on: members, guests and some strangers' computers see where and when you are online")
}

// noteRememberedSettings names the settings that apply although the command may not have given them.
func noteRememberedSettings(t *cli.Terminal, s *runningNode) {
	fromHome, err := api.Call(s.Context(), s.client, computerapi.FromHomeRoute, api.Nothing{})
	switch {
	case err != nil || !fromHome.On:
	case fromHome.Sync.State == api.CheckIll:
		t.Warn(fromHome.Sync.Says)
	default:
		noteWhoSees(t)
	}
	if s.Net.Relaying() && s.Public == nil {
		t.Note("  this computer is set to be a relay, until you run: %s", "coop up --relay=false")
	}
}

// nearbyJoinTime is how long "coop join" looks on the local network before it speaks of the internet.
const nearbyJoinTime = 2 * time.Second

// afarReporter tells a newcomer of each change in what their invitation can do.
type afarReporter struct {
	t    *cli.Terminal
	from time.Time // when it starts to report
	last string    // the code of the last message
}

func (r *afarReporter) report(says *api.Localized) {
	if says == nil || says.Code == r.last || time.Now().Before(r.from) {
		return
	}
	r.last = says.Code
	if says.Hint == "" {
		r.t.Note("  %s", says.Text)
	} else {
		r.t.Warn(says)
	}
}
