package main

import (
	"errors"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/cmd/coop/internal/cli"
)

// flagSynonyms maps names that no command has for a meaning to the flags that have it. The first of these that a
// command has is suggested.
var flagSynonyms = map[string][]string{
	"active":   {"open"},
	"all":      {"everyone"},
	"closes":   {"until"},
	"date":     {"day", "number"},
	"end":      {"until"},
	"expires":  {"until"},
	"net":      {"price"},
	"newest":   {"sort"},
	"paper":    {"spare-words"},
	"preview":  {"dry-run"},
	"reason":   {"note"},
	"since":    {"from"},
	"start":    {"from"},
	"state":    {"status"},
	"tax-rate": {"tax"},
	"to":       {"until"},
	"xlsx":     {"output"},
}

// explainFlagError is like [cli.ExplainFlagError], and suggests the command or the flag that was meant.
func explainFlagError(c *cobra.Command, err error) error {
	explained := cli.ExplainFlagError(c, err)
	unknown, ok := errors.AsType[*pflag.NotExistError](err)
	if !ok {
		return explained
	}
	// The flags of a misnamed subcommand are unknown to its parent.
	if err := cli.CheckSubcommand(c, c.Flags().Args()); err != nil {
		return err
	}
	for _, name := range flagSynonyms[unknown.GetSpecifiedName()] {
		if c.Flags().Lookup(name) != nil {
			return cli.WithHint(explained, "did you mean: %s", "--"+name)
		}
	}
	return explained
}
