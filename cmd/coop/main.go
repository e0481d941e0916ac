// Command coop runs one member's node, and is that member's command-line interface
// to it. Only this package knows about flags, environment variables and exit
// statuses. Package host runs the node, and commands talk to it through package api.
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

	"coop/cmd/coop/internal/layout"
	"coop/ui/words"
)

func main() { os.Exit(run()) }

func run() int {
	info, _ := debug.ReadBuildInfo()
	version = resolveVersion(version, info)
	log.SetOutput(io.Discard)    // libraries use it for peer errors, which the node reports itself
	cobra.MousetrapHelpText = "" // on Windows, a double click opens the web UI
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	t := newTerminal(os.Stdin, os.Stdout, os.Stderr, os.Getenv)
	context.AfterFunc(ctx, func() {
		stop() // a second signal ends the program at once
		if abort := t.abortPrompt.Load(); abort != nil {
			(*abort)()
		}
	})
	return execute(ctx, t, layout.StripIsolates(os.Args[1:]))
}

// execute runs one command and returns its exit status.
func execute(ctx context.Context, t *terminal, args []string) int {
	root := newRoot(t)
	root.SetArgs(args)
	t.noPrompt = len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd)
	err := root.ExecuteContext(ctx)
	if err == nil && t.writeErr != nil {
		err = failure(words.Failed, "", "the output could not be written: %v", t.writeErr)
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
	var f networkFlags
	f.bind(t, root)
	t.browserFlag(root)
	root.SetOut(t.out)
	root.SetErr(t.err)
	root.SetFlagErrorFunc(explainFlagError)
	flags := root.PersistentFlags()
	flags.StringVar(&t.home, "home", "",
		"Data folder of the co-op (default: $COOP_HOME, or ~/.local/share/coop/default)")
	coopName := flags.String("coop", "", "Select a co-op by its name, or as PERSON/CO-OP, instead of --home")
	root.PersistentPreRunE = func(*cobra.Command, []string) error { return t.selectCoop(*coopName) }
	flags.BoolVar(&t.json, "json", false, "Print the result as JSON")
	flags.BoolVar(&t.quiet, "quiet", false, "Print only IDs")
	flags.StringVar(&t.idempotencyKey, "once", "", "A unique key; repeating the command with it has no effect")
	root.AddGroup(
		&cobra.Group{ID: "start", Title: "Getting started:"},
		&cobra.Group{ID: "people", Title: "People:"},
		&cobra.Group{ID: "trade", Title: "Offers and money:"},
		&cobra.Group{ID: "books", Title: "Bookkeeping:"},
		&cobra.Group{ID: "decide", Title: "Decisions:"},
		&cobra.Group{ID: "node", Title: "This computer:"},
	)
	root.AddCommand(
		foundCmd(t), upCmd(t), openCmd(t), joinCmd(t), inviteCmd(t), upgradeCmd(t),
		memberCmd(t), deviceCmd(t), phraseCmd(t), keysCmd(t),
		listingCmd(t), commentCmd(t), historyCmd(t), hideCmd(t), unhideCmd(t), eraseCmd(t),
		payCmd(t), requestCmd(t), acceptCmd(t), declineCmd(t), cancelCmd(t), ledgerCmd(t),
		proposalCmd(t), voteCmd(t), bylawsCmd(t), tellersCmd(t),
		statusCmd(t), notificationsCmd(t), clockCmd(t), logCmd(t), troubleCmd(t), doctorCmd(t), automergeCmd(),
		peersCmd(t), syncCmd(t), bundleCmd(t), exportCmd(t), verifyCmd(t), pastCmd(t), backupCmd(t), downCmd(t),
		homeCmd(t), serviceCmd(t), menuCmd(t), demoCmd(t), manCmd(t), exitCodesCmd(t),
	)
	for _, add := range []func(*terminal, *cobra.Command){
		addDealCommands, addOrderCommands, addShelfCommands, addShiftCommands, addPollCommands,
		addMeetingCommands, addJoiningCommands, addBankCommands, addFundCommands, addBooksCommands,
		addAllowanceCommands, addReportCommands, addMoveinCommands, addPhoneCommands,
		addCategoryCommands, addYearCommands, addHoursCommands, addAttachmentCommands,
		addHelperCommands, addMenuCommands, addHostingCommands, addSaleCommands,
		addReminderCommands, addRoomCommands, addBoardCommands, addClassCommands,
	} {
		add(t, root)
	}
	t.addEncodingFlags(root)
	root.SetHelpCommand(helpCmd(root))
	root.InitDefaultHelpCmd()
	addCompletionCmd(root)
	rejectUnknownSubcommands(root, func(c *cobra.Command) error { return t.runApp(c.Context(), f) })
	runAlone := root.RunE
	root.RunE = func(c *cobra.Command, a []string) (err error) {
		switch {
		case len(a) != 1:
		case strings.HasPrefix(strings.ToLower(a[0]), "coop:"): // an invitation link, passed by the desktop
			if err := hideLink(a[0]); err != nil {
				return err
			}
			t.openedInvite, a = a[0], nil
		case a[0] == "-":
			if t.openedInvite, err = t.readInviteCode(a[0]); err != nil {
				return err
			}
			a = nil
		}
		return runAlone(c, a)
	}
	for _, c := range root.Commands() {
		rejectUnknownSubcommands(c, (*cobra.Command).Help)
	}
	t.translateHelpOnDemand(root)
	t.selectAPI(root)
	return root
}

// mustFind returns the command with a path such as "member list", which must exist.
func mustFind(root *cobra.Command, path string) *cobra.Command {
	c, rest, err := root.Find(strings.Fields(path))
	if err != nil || len(rest) > 0 {
		panic("there is no command " + path)
	}
	return c
}

// seeHelp adds the hint that points to a command's help.
func seeHelp(err error, c *cobra.Command) error {
	return withHint(err, "see: %s --help", c.CommandPath())
}

// showUsage adds the hint that shows how a command is typed.
func showUsage(err error, c *cobra.Command) error { return withHint(err, "usage: %s", usageLine(c)) }

// explainFlagError rewords pflag's errors, which cannot be translated.
func explainFlagError(c *cobra.Command, err error) error {
	var unknown *pflag.NotExistError
	var invalid *pflag.InvalidValueError
	var missing *pflag.ValueRequiredError
	switch {
	case errors.As(err, &invalid):
		err = usage("%q is not a valid value for --%s", invalid.GetValue(), invalid.GetFlag().Name)
	case errors.As(err, &missing):
		err = usage("--%s needs a value", missing.GetFlag().Name)
	case !errors.As(err, &unknown):
		err = usage("%v", err)
	case unknown.GetSpecifiedShortnames() == "":
		err = usage("unknown flag: --%s", unknown.GetSpecifiedName())
	case strings.ContainsAny(unknown.GetSpecifiedName(), "0123456789"):
		err = usage("\"-%s\" looks like a flag; write amounts without a minus sign, such as 12.50",
			unknown.GetSpecifiedShortnames())
	default:
		err = usage("unknown flag: -%s", unknown.GetSpecifiedName())
	}
	return seeHelp(err, c)
}

// isGroup is the annotation of a command that only groups others.
const isGroup = "group"

// rejectUnknownSubcommands makes an unknown subcommand of a group a usage error,
// where cobra would show the help and report success. Without a subcommand, the
// group runs alone.
func rejectUnknownSubcommands(c *cobra.Command, alone func(*cobra.Command) error) {
	if c.Runnable() || !c.HasSubCommands() {
		return
	}
	c.Annotations = map[string]string{isGroup: ""}
	c.Args = cobra.ArbitraryArgs
	c.SuggestionsMinimumDistance = 2
	c.RunE = func(c *cobra.Command, a []string) error {
		if len(a) > 0 {
			err := usage("unknown command %q for %q", a[0], c.CommandPath())
			if meant := suggestCommand(c, a[0]); meant != "" {
				return withHint(err, "did you mean: %s", meant)
			}
			return seeHelp(err, c)
		}
		if asJSON, _ := c.Flags().GetBool("json"); asJSON && c.HasParent() {
			return seeHelp(usage("%q needs a subcommand", c.CommandPath()), c)
		}
		return alone(c)
	}
}

// suggestCommand returns the command that the user probably meant by name, or "".
// It prefers an exact match one level down: "leave" means "member leave".
func suggestCommand(c *cobra.Command, name string) string {
	var deeper []string
	for _, group := range c.Commands() {
		for _, sub := range group.Commands() {
			if sub.Name() == name || sub.HasAlias(name) {
				deeper = append(deeper, sub.CommandPath())
			}
		}
	}
	if len(deeper) == 1 || len(deeper) == 2 {
		return strings.Join(deeper, ", ")
	}
	if similar := c.SuggestionsFor(name); len(similar) > 0 {
		return c.CommandPath() + " " + similar[0]
	}
	return ""
}

// args turns a failed check of the number of arguments into a usage error. It also
// rejects empty arguments: an unset variable in a script must not come to mean
// "everyone" or "the latest".
func args(check cobra.PositionalArgs) cobra.PositionalArgs {
	return func(c *cobra.Command, a []string) error {
		if slices.Contains(a, "") {
			return showUsage(usage("an argument of `%s` is empty", c.CommandPath()), c)
		}
		if check(c, a) == nil {
			return nil
		}
		err := usage("an argument is missing after `%s`", strings.Join(append([]string{c.CommandPath()}, a...), " "))
		for fits := range a {
			if check(c, a[:fits]) == nil {
				err = usage("unexpected argument %q for `%s`", a[fits], c.CommandPath())
			}
		}
		return showUsage(err, c)
	}
}

// atMostOne makes it a usage error to give more than one of the flags.
func atMostOne(c *cobra.Command, flags ...string) {
	c.PreRunE = func(c *cobra.Command, _ []string) error {
		var given []string
		for _, f := range flags {
			if c.Flags().Changed(f) {
				given = append(given, "--"+f)
			}
		}
		if len(given) > 1 {
			return showUsage(errCombined(given[0], given[1]), c)
		}
		return nil
	}
}

func errCombined(flag, other string) error {
	return usage("%s and %s cannot be used together", flag, other)
}

// usageLine returns how a command is typed.
func usageLine(c *cobra.Command) string { return strings.TrimSuffix(c.UseLine(), " [flags]") }
