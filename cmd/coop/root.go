package main

import (
	"cmp"
	_ "embed"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/books"
	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/computer"
	"coop/cmd/coop/internal/decide"
	"coop/cmd/coop/internal/market"
	"coop/cmd/coop/internal/network"
	"coop/cmd/coop/internal/orders"
	"coop/cmd/coop/internal/people"
	"coop/cmd/internal/desktop"
	"coop/ui/web"
)

// newRoot returns the tree of all commands, bound to t.
func newRoot(t *cli.Terminal) *cobra.Command {
	t.Program = thisProgram()
	root := &cobra.Command{
		Use:   "coop",
		Short: "Listings, decisions and money for a co-op, on its members' own computers",
		Long: `Coop runs your co-op on its members' own computers, with no server.

With no command, it opens Coop in your browser, where you can create or join a co-op and
do everything else. You can also do it all in the terminal:

Create a co-op:  coop create --name "Willow Street" --as Ana
Run it:          coop up
Invite someone:  coop invite
Join a co-op:    coop join - --as Bo`,
		SilenceUsage:  true,
		SilenceErrors: true,
		Version:       version,
	}
	root.SetVersionTemplate("coop version {{.Version}} (release " + releaseName + ")\n")
	root.SetOut(t.Out)
	root.SetErr(t.Err)
	root.SetFlagErrorFunc(explainFlagError)
	flags := root.PersistentFlags()
	flags.StringVar(&t.Home, "home", "",
		"Data folder of the co-op (default: $COOP_HOME, or ~/.local/share/coop/default)")
	coopName := flags.String("coop", "", "Select a co-op by its name, or as PERSON/CO-OP, instead of --home")
	root.PersistentPreRunE = func(*cobra.Command, []string) error { return t.SelectCoop(*coopName) }
	flags.BoolVar(&t.JSON, "json", false, "Print the result as JSON")
	flags.BoolVar(&t.Quiet, "quiet", false, "Print only IDs")
	flags.StringVar(&t.IdempotencyKey, "once", "", "A unique key; repeating the command with it has no effect")
	root.AddCommand(demoCmd(t), manCmd(t), exitCodesCmd(t)) // listed in the first area, with help and completion
	root.SetHelpCommand(helpCmd(t, root))
	root.InitDefaultHelpCmd()
	addCompletionCmd(root)
	for _, area := range t.Program.Areas {
		root.AddGroup(&cobra.Group{ID: area.Name, Title: area.Summary})
		area.AddCommands(t, root)
		for _, c := range root.Commands() {
			c.GroupID = cmp.Or(c.GroupID, area.Name)
		}
	}
	network.AddCommands(t, root)
	t.AddLimitFlags(root)
	people.AddBehalfFlags(t, root)
	t.AddEncodingFlags(root)
	t.AskAboutTables(root)
	computer.RunAppAlone(t, root)
	rejectUnknownBelow(root)
	cli.RejectSynonyms(root)
	cli.ReadNumbersAlike(root)
	root.SetHelpFunc(func(c *cobra.Command, _ []string) { printHelp(t, c) })
	return root
}

// rejectUnknownBelow makes an unknown subcommand an error in every group below c, however deep.
func rejectUnknownBelow(c *cobra.Command) {
	for _, sub := range c.Commands() {
		cli.RejectUnknownSubcommands(sub, (*cobra.Command).Help)
		rejectUnknownBelow(sub)
	}
}

// desktopEntry is also what packages install.
//
//go:embed coop.desktop
var desktopEntry string

// stamp tells other programs this one's [desktop.Release]. A packaged build sets a more exact one at link time.
var stamp = desktop.StampStart + releaseName + desktop.StampEnd

// thisProgram describes this build. An area comes after those whose commands it extends.
func thisProgram() cli.Program {
	return cli.Program{
		Version: version,
		Desktop: desktop.Session{Entry: desktopEntry, Icon: web.Icon, Release: desktop.FindRelease([]byte(stamp))},
		Areas:   []cli.Area{computer.Area(), people.Area(), market.Area(), orders.Area(), decide.Area(), books.Area()},
	}
}
