package main

import (
	"cmp"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/locale"
)

// helpCmd replaces cobra's, which reports success for an unknown command.
func helpCmd(root *cobra.Command) *cobra.Command {
	return &cobra.Command{
		Use: "help [COMMAND]", Short: "Show help for a command",
		RunE: func(_ *cobra.Command, a []string) error {
			c, rest, err := root.Find(a)
			if err != nil || len(rest) > 0 {
				return cli.SeeHelp(cli.UsageError("there is no command %q", strings.Join(a, " ")), root)
			}
			return c.Help()
		},
	}
}

// helpPhrases are the English parts of cobra's usage template.
var helpPhrases = []string{
	cli.Msg("Usage:"), cli.Msg("Aliases:"), cli.Msg("Examples:"), cli.Msg("Available Commands:"),
	cli.Msg("Additional Commands:"),
	cli.Msg("Global Flags:"), cli.Msg("Flags:"), cli.Msg("Additional help topics:"),
	cli.Msg(`Use "{{.CommandPath}} [command] --help" for more information about a command.`),
}

// translateHelpOnDemand makes help appear in the command's language. The tree is
// translated only when help is shown, so other commands do not pay for it.
func translateHelpOnDemand(t *cli.Terminal, root *cobra.Command) {
	show := root.HelpFunc()
	root.SetHelpFunc(func(c *cobra.Command, a []string) {
		tag := t.LanguageTag()
		c.InitDefaultHelpFlag()
		if f := root.Flags().Lookup("version"); f != nil { // other commands may have a flag of that name
			f.Usage = cli.Msg("Show the version")
		}
		translateTree(root, tag)
		var pairs []string
		for _, english := range helpPhrases {
			pairs = append(pairs, english, locale.Translate(tag, english))
		}
		c.SetUsageTemplate(strings.NewReplacer(pairs...).Replace(c.UsageTemplate()))
		var help strings.Builder
		c.SetOut(&help)
		show(c, a)
		c.SetOut(t.Out)
		c.Print(strings.ReplaceAll(help.String(), "(default ", t.Tr("(default "))) // written by pflag
	})
}

// builtinFlags replaces the help of the flags that cobra adds.
var builtinFlags = map[string]string{
	"help": cli.Msg("Show help for this command"), "no-descriptions": cli.Msg("Complete without descriptions"),
}

// translatedRoot returns a command tree whose help is in the given language. It builds
// a new one, because some commands compute their help when they are created.
func translatedRoot(tag string) *cobra.Command {
	t := cli.NewTerminal(nil, nil, nil, func(name string) string { return map[string]string{"LC_ALL": tag}[name] })
	t.TTY = true
	root := newRoot(t)
	translateTree(root, tag)
	return root
}

// translateTree translates the help of a command and of all commands below it.
func translateTree(c *cobra.Command, tag string) {
	c.Short, c.Long = locale.Translate(tag, c.Short), locale.TranslateHelp(tag, c.Long)
	for _, group := range c.Groups() {
		group.Title = locale.Translate(tag, group.Title)
	}
	c.LocalFlags().VisitAll(func(f *pflag.Flag) {
		f.Usage = locale.Translate(tag, cmp.Or(builtinFlags[f.Name], f.Usage))
	})
	for _, sub := range c.Commands() {
		translateTree(sub, tag)
	}
}
