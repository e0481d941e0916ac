package main

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
)

// shellSetups says how each shell loads the completion script.
var shellSetups = map[string]string{
	"bash":       "source <(coop completion bash)",
	"zsh":        "source <(coop completion zsh)",
	"fish":       "coop completion fish | source",
	"powershell": "coop completion powershell | Out-String | Invoke-Expression",
}

// addCompletionCmd adds cobra's completion command, with help that can be translated.
func addCompletionCmd(root *cobra.Command) {
	root.InitDefaultCompletionCmd()
	c := cli.MustFind(root, "completion")
	c.Short, c.Long = cli.Msg("Print a script that completes commands in your shell"), ""
	for _, shell := range c.Commands() {
		shell.Short, shell.Example = cli.Msg("Print the completion script for this shell"), shellSetups[shell.Name()]
		shell.Long = cli.Msg("Prints the completion script. Add the example below to your shell's startup file.")
	}
}
