package main

import (
	"errors"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/cmd/coop/internal/cli"
)

// olderFlags lists the flags that a release spelled differently. Those spellings keep working, and only
// "coop help --all" shows them. An older name of a command is among its aliases.
var olderFlags = []struct{ shown, older, commands string }{
	{"day", "date", "bank enter,bank reconcile,entry add"},
	{"number", "date", "shift cancel,shift confirm,shift edit,shift join,shift leave"},
	{"from", "start", "meeting call,meeting edit,shift edit,shift open"},
	{"from", "since", "bundle write"},
	{"until", "to", "hours totals,ledger payments,ledger statement"},
	{"until", "end", "meeting call,meeting edit,shift edit,shift open"},
	{"until", "closes", "order edit,order open,order reopen,proposal extend,proposal open"},
	{"until", "expires", "invite,listing add,listing edit"},
	{"dry-run", "preview", "bundle read"},
	{"status", "state", "outcome report"},
	{"open", "active", "order list"},
	{"everyone", "all", "shelf purchases"},
	{"note", "reason", "amendment propose,entry reverse,meeting vote-for,vote"},
	{"price", "net", "order article"},
	{"tax", "tax-rate", "order open,supplier import"},
	{"output", "xlsx", "report"},
	{"spare-words", "paper", "words spare"},
}

// addOlderFlags adds a hidden flag for each of [olderFlags].
func addOlderFlags(t *cli.Terminal, root *cobra.Command) {
	for _, row := range olderFlags {
		for path := range strings.SplitSeq(row.commands, ",") {
			flags := cli.MustFind(root, path).Flags()
			older := *flags.Lookup(row.shown)
			older.Name, older.Hidden, older.Usage = row.older, true, t.Tr("same as --%s", row.shown)
			older.Value = forwardedValue{older.Value, flags, row.shown}
			flags.AddFlag(&older)
		}
	}
}

// forwardedValue sets another flag, which then counts as given.
type forwardedValue struct {
	pflag.Value
	flags *pflag.FlagSet
	name  string
}

func (v forwardedValue) Set(typed string) error { return v.flags.Set(v.name, typed) }

// explainFlagError is like [cli.ExplainFlagError]. For a spelling that only other commands have, it suggests c's own.
func explainFlagError(c *cobra.Command, err error) error {
	explained := cli.ExplainFlagError(c, err)
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		for _, row := range olderFlags {
			if row.older == unknown.GetSpecifiedName() && c.Flags().Lookup(row.shown) != nil {
				return cli.WithHint(explained, "did you mean: %s", "--"+row.shown)
			}
		}
	}
	return explained
}
