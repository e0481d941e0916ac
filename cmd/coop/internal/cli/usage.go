package cli

import (
	"errors"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// MustFind returns the command with a path such as "member list", which must exist.
func MustFind(root *cobra.Command, path string) *cobra.Command {
	c, rest, err := root.Find(strings.Fields(path))
	if err != nil || len(rest) > 0 {
		panic("there is no command " + path)
	}
	return c
}

// seeHelp adds the hint that points to a command's help.
func seeHelp(err error, c *cobra.Command) error {
	return WithHint(err, "see: %s --help", c.CommandPath())
}

// showUsage adds the hint that shows how a command is typed.
func showUsage(err error, c *cobra.Command) error { return WithHint(err, "usage: %s", UsageLine(c)) }

// ExplainFlagError rewords pflag's errors, which cannot be translated.
func ExplainFlagError(c *cobra.Command, err error) error {
	var unknown *pflag.NotExistError
	var invalid *pflag.InvalidValueError
	var missing *pflag.ValueRequiredError
	switch {
	case errors.As(err, &invalid):
		err = UsageError("%q is not a valid value for --%s", invalid.GetValue(), invalid.GetFlag().Name)
	case errors.As(err, &missing):
		err = UsageError("--%s needs a value", missing.GetFlag().Name)
	case !errors.As(err, &unknown):
		err = UsageError("%v", err)
	case unknown.GetSpecifiedShortnames() == "":
		err = UsageError("unknown flag: --%s", unknown.GetSpecifiedName())
	case strings.ContainsAny(unknown.GetSpecifiedName(), "0123456789"):
		err = UsageError("\"-%s\" looks like a flag; write amounts without a minus sign, such as 12.50",
			unknown.GetSpecifiedShortnames())
	default:
		err = UsageError("unknown flag: -%s", unknown.GetSpecifiedName())
	}
	return seeHelp(err, c)
}

// IsGroup is the annotation of a command that only groups others.
const IsGroup = "group"

// RejectUnknownSubcommands makes an unknown subcommand of a group a usage error,
// where cobra would show the help and report success. Without a subcommand, the
// group runs alone.
func RejectUnknownSubcommands(c *cobra.Command, alone func(*cobra.Command) error) {
	if c.Runnable() || !c.HasSubCommands() {
		return
	}
	c.Annotations = map[string]string{IsGroup: ""}
	c.Args = cobra.ArbitraryArgs
	c.RunE = func(c *cobra.Command, a []string) error {
		if len(a) > 0 {
			return errUnknownCommand(c, a[0])
		}
		if asJSON, _ := c.Flags().GetBool("json"); asJSON && c.HasParent() {
			return seeHelp(UsageError("%q needs a subcommand", c.CommandPath()), c)
		}
		return alone(c)
	}
}

func errUnknownCommand(c *cobra.Command, name string) error {
	return WithSuggestion(UsageError("unknown command %q for %q", name, c.CommandPath()), c, name)
}

// CheckSubcommand returns a usage error if the first of c's arguments was meant as a subcommand. That is so if c is a
// group, or if a subcommand is suggested for that word.
func CheckSubcommand(c *cobra.Command, a []string) error {
	if len(a) == 0 {
		return nil
	}
	isSuggested := func(sub *cobra.Command) bool { return slices.Contains(sub.SuggestFor, a[0]) }
	_, isGroup := c.Annotations[IsGroup]
	if (isGroup && c.HasParent()) || slices.ContainsFunc(c.Commands(), isSuggested) {
		return errUnknownCommand(c, a[0])
	}
	return nil
}

// RejectSynonyms applies [CheckSubcommand] to c and the commands below it. One that has both arguments and subcommands
// would otherwise take the word for an argument, as in "coop comment delete ID".
func RejectSynonyms(c *cobra.Command) {
	if c.Args != nil && c.HasSubCommands() {
		c.Args = cobra.MatchAll(CheckSubcommand, c.Args)
	}
	for _, sub := range c.Commands() {
		RejectSynonyms(sub)
	}
}

// Args turns a failed check of the number of arguments into a usage error. It also
// rejects empty arguments: an unset variable in a script must not come to mean
// "everyone" or "the latest".
func Args(check cobra.PositionalArgs) cobra.PositionalArgs {
	return func(c *cobra.Command, a []string) error {
		if slices.Contains(a, "") {
			return showUsage(UsageError("an argument of `%s` is empty", c.CommandPath()), c)
		}
		if check(c, a) == nil {
			return nil
		}
		err := UsageError("an argument is missing after `%s`",
			strings.Join(append([]string{c.CommandPath()}, a...), " "))
		for fits := range a {
			if check(c, a[:fits]) == nil {
				err = UsageError("unexpected argument %q for `%s`", a[fits], c.CommandPath())
			}
		}
		return showUsage(err, c)
	}
}

// AtMostOne makes it a usage error to give more than one of the flags.
func AtMostOne(c *cobra.Command, flags ...string) {
	c.PreRunE = func(c *cobra.Command, _ []string) error {
		var given []string
		for _, f := range flags {
			if c.Flags().Changed(f) {
				given = append(given, "--"+f)
			}
		}
		if len(given) > 1 {
			return showUsage(ErrCombined(given[0], given[1]), c)
		}
		return nil
	}
}

// ErrCombined returns the error for two flags that exclude each other.
func ErrCombined(flag, other string) error {
	return UsageError("%s and %s cannot be used together", flag, other)
}

// UsageLine returns how a command is typed.
func UsageLine(c *cobra.Command) string { return strings.TrimSuffix(c.UseLine(), " [flags]") }
