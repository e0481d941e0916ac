// Command coop is a co-op in a box: it runs one member's node and is how that
// member talks to it from a terminal. This package is the only place where the
// parts are wired together, and where flags, the environment and exit statuses
// are known.
package main

import (
	"context"
	"errors"
	"io"
	"log"
	"os"
	"os/signal"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/ui/words"
)

func main() { os.Exit(run()) }

func run() int {
	info, _ := debug.ReadBuildInfo()
	version = resolveVersion(version, info)
	log.SetOutput(io.Discard)    // libraries that still use it speak of peers, of whom the node reports
	cobra.MousetrapHelpText = "" // on Windows a double click opens the window
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	t := newTerminal(os.Stdin, os.Stdout, os.Stderr, os.Getenv)
	context.AfterFunc(ctx, func() {
		stop() // a second signal ends the program at once
		if leave := t.abortPrompt.Load(); leave != nil {
			(*leave)()
		}
	})
	return execute(ctx, t, typed(os.Args[1:]))
}

// execute runs one command and returns its exit status.
func execute(ctx context.Context, t *terminal, args []string) int {
	root := newRoot(t)
	root.SetArgs(args)
	t.noPrompt = len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd)
	err := root.ExecuteContext(ctx)
	if err == nil && t.writeErr != nil {
		err = failure(words.Failed, "", "the answer was not written whole: %v", t.writeErr)
	}
	if err == nil {
		return exitOK
	}
	if errors.Is(err, context.Canceled) {
		return exitInterrupted
	}
	return t.fail(err)
}

func newRoot(t *terminal) *cobra.Command {
	root := &cobra.Command{
		Use:   "coop",
		Short: "A co-op in a box: listings, decisions and money on its members' own computers",
		Long: `coop runs your co-op on its members' own computers, with no server.

Without a command it opens the window: pages in your browser, on which you start a co-op
or join one, and do everything from then on. All of it can be done in the terminal too:

Start one:  coop found --name "Willow Street" --as Ana
Run it:     coop up
Invite:     coop invite
Join one:   coop join - --as Bo`,
		SilenceUsage:  true,
		SilenceErrors: true,
		Version:       version,
	}
	var f network
	f.bind(t, root)
	t.browserFlag(root)
	root.SetOut(t.out)
	root.SetErr(t.err)
	root.SetFlagErrorFunc(func(c *cobra.Command, err error) error {
		var unknown *pflag.NotExistError
		if errors.As(err, &unknown) && strings.ContainsAny(unknown.GetSpecifiedName(), "0123456789") {
			if typed := unknown.GetSpecifiedShortnames(); typed != "" {
				err = usage("\"-%s\" is read as a flag: an amount is written without a minus, such as 12.50", typed)
			}
		}
		var unread *pflag.InvalidValueError
		if errors.As(err, &unread) {
			err = usage("--%s cannot be %q", unread.GetFlag().Name, unread.GetValue())
		}
		return hinted(usage("%v", err), "see: "+c.CommandPath()+" --help")
	})
	flags := root.PersistentFlags()
	flags.StringVar(&t.home, "home", "",
		"folder of this co-op on this computer (default: $COOP_HOME, else ~/.local/share/coop/default)")
	called := flags.String("coop", "", "in place of --home: the name of a co-op on this computer, or PERSON/CO-OP")
	root.PersistentPreRunE = func(*cobra.Command, []string) error { return t.selectCoop(*called) }
	flags.BoolVar(&t.json, "json", false, "answer in JSON, versioned")
	flags.BoolVar(&t.quiet, "quiet", false, "answer with ids only")
	flags.StringVar(&t.once, "once", "", "any word: said again with the same word, a command is not done again")
	root.AddGroup(
		&cobra.Group{ID: "start", Title: "Begin:"},
		&cobra.Group{ID: "people", Title: "People:"},
		&cobra.Group{ID: "trade", Title: "Offers and money:"},
		&cobra.Group{ID: "decide", Title: "Decisions:"},
		&cobra.Group{ID: "node", Title: "This node:"},
	)
	root.AddCommand(
		foundCmd(t), upCmd(t), openCmd(t), joinCmd(t), inviteCmd(t), upgradeCmd(t),
		memberCmd(t), deviceCmd(t), wordsCmd(t), keysCmd(t),
		listingCmd(t), commentCmd(t), historyCmd(t), hideCmd(t), unhideCmd(t), eraseCmd(t),
		payCmd(t), requestCmd(t), acceptCmd(t), declineCmd(t), cancelCmd(t), ledgerCmd(t),
		proposalCmd(t), voteCmd(t), bylawsCmd(t), tellersCmd(t),
		statusCmd(t), newsCmd(t), clockCmd(t), logCmd(t), troubleCmd(t), doctorCmd(t), automergeCmd(),
		peersCmd(t), syncCmd(t), bundleCmd(t), exportCmd(t), verifyCmd(t), pastCmd(t), backupCmd(t), downCmd(t),
		homeCmd(t), serviceCmd(t), menuCmd(t), demoCmd(t), manCmd(root), exitCodesCmd(),
	)
	root.SetHelpCommand(helpCmd(root))
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	knowsItsVerbs(root, func(c *cobra.Command) error { return t.runApp(c.Context(), f) })
	verb := root.RunE
	root.RunE = func(c *cobra.Command, a []string) (err error) {
		switch {
		case len(a) != 1:
		case strings.HasPrefix(strings.ToLower(a[0]), "coop:"): // a link that somebody opened
			if err := hideLink(a[0]); err != nil {
				return err
			}
			t.openedInvite, a = a[0], nil
		case a[0] == "-":
			if t.openedInvite, err = t.codeFrom(a[0]); err != nil {
				return err
			}
			a = nil
		}
		return verb(c, a)
	}
	for _, c := range root.Commands() {
		knowsItsVerbs(c, (*cobra.Command).Help)
	}
	addAliases(root)
	t.completes(root)
	t.translateHelpOnDemand(root)
	t.selectAPI(root)
	return root
}

// isGroup marks a command that does nothing but gather others.
const isGroup = "group"

// knowsItsVerbs makes an unknown verb of a command wrong usage; cobra would show
// the help and report success. Without a verb it does what it does alone.
func knowsItsVerbs(c *cobra.Command, alone func(*cobra.Command) error) {
	if c.Runnable() || !c.HasSubCommands() {
		return
	}
	c.Annotations = map[string]string{isGroup: ""}
	c.Args = cobra.ArbitraryArgs
	c.SuggestionsMinimumDistance = 2
	c.RunE = func(c *cobra.Command, a []string) error {
		if len(a) > 0 {
			hint := "see: " + c.CommandPath() + " --help"
			if like := c.SuggestionsFor(a[0]); len(like) > 0 {
				hint = "did you mean: " + c.CommandPath() + " " + like[0]
			}
			if deeper := verbs(c, a[0]); len(deeper) == 1 {
				hint = "did you mean: " + deeper[0].CommandPath()
			}
			return hinted(usage("unknown command %q for %q", a[0], c.CommandPath()), hint)
		}
		if asJSON, _ := c.Flags().GetBool("json"); asJSON && c.HasParent() {
			return hinted(usage("%q alone answers nothing", c.CommandPath()), "see: "+c.CommandPath()+" --help")
		}
		return alone(c)
	}
}

// verbs are the commands of that name below others: who types "leave" means "member leave".
func verbs(c *cobra.Command, name string) (all []*cobra.Command) {
	for _, group := range c.Commands() {
		for _, verb := range group.Commands() {
			if verb.Name() == name {
				all = append(all, verb)
			}
		}
	}
	return all
}

// helpCmd replaces cobra's, which reports success for what there is not.
func helpCmd(root *cobra.Command) *cobra.Command {
	return &cobra.Command{
		Use: "help [COMMAND]", Short: "What a command does",
		RunE: func(_ *cobra.Command, a []string) error {
			c, rest, err := root.Find(a)
			if err != nil || len(rest) > 0 {
				return hinted(usage("there is no command %q", strings.Join(a, " ")), "see: coop --help")
			}
			return c.Help()
		},
	}
}

// args wraps cobra's check of arguments so that a wrong number is wrong usage, and
// says in plain words what is wrong with it.
func args(check cobra.PositionalArgs) cobra.PositionalArgs {
	return func(c *cobra.Command, a []string) error {
		if slices.Contains(a, "") { // a script's variable that is not set must not mean everybody, or the latest
			return hinted(usage("something behind `%s` is empty", c.CommandPath()), "usage: "+usageLine(c))
		}
		if check(c, a) == nil {
			return nil
		}
		wrong := usage("something is missing after `%s`", strings.Join(append([]string{c.CommandPath()}, a...), " "))
		for fits := range a {
			if check(c, a[:fits]) == nil {
				wrong = usage("`%s` takes no %q here", c.CommandPath(), a[fits])
			}
		}
		return hinted(wrong, "usage: "+usageLine(c))
	}
}

// atMostOne makes it wrong usage to give several of these flags.
func atMostOne(c *cobra.Command, flags ...string) {
	c.PreRunE = func(c *cobra.Command, _ []string) error {
		var given []string
		for _, f := range flags {
			if c.Flags().Changed(f) {
				given = append(given, "--"+f)
			}
		}
		if len(given) > 1 {
			return hinted(usage("%s do not go together: say one of them", strings.Join(given, " and ")),
				"usage: "+usageLine(c))
		}
		return nil
	}
}

// usageLine is how a command is typed.
func usageLine(c *cobra.Command) string { return strings.TrimSuffix(c.UseLine(), " [flags]") }
