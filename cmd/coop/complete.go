package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/ui/api"
)

// completions lists the commands whose arguments the shell can complete, with the
// function that returns the candidates.
var completions = []struct {
	commands string
	all      func(*terminal, context.Context) ([]cobra.Completion, error)
}{
	{"pay, request, ledger show, ledger statement, member show, member propose, member recover", people},
	{"listing show, listing edit, listing close, listing reopen, comment, hide, history", listings},
	{"vote, proposal show, proposal edit, proposal withdraw, proposal close, export decision", decisions},
	{"accept, decline, cancel, ledger reverse", payments},
	{"device revoke, device seat", computers},
}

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
	c := mustFind(root, "completion")
	c.Short, c.Long = msg("Print a script that completes commands in your shell"), ""
	for _, shell := range c.Commands() {
		shell.Short, shell.Example = msg("Print the completion script for this shell"), shellSetups[shell.Name()]
		shell.Long = msg("Prints the completion script. Add the example below to your shell's startup file.")
	}
}

// addCompletions makes commands complete names, and IDs with a description.
func (t *terminal) addCompletions(root *cobra.Command) {
	for _, of := range completions {
		for name := range strings.SplitSeq(of.commands, ", ") {
			mustFind(root, name).ValidArgsFunction = func(
				c *cobra.Command, before []string, _ string,
			) (all []cobra.Completion, _ cobra.ShellCompDirective) {
				if len(before) == 0 || strings.Contains(c.Use, "…") {
					all, _ = of.all(t, c.Context()) // a shell has no place to show an error
				}
				return all, cobra.ShellCompDirectiveNoFileComp
			}
		}
	}
}

func people(t *terminal, ctx context.Context) (out []cobra.Completion, err error) {
	all, err := whole(t, ctx, api.MembersR, api.MembersQ{})
	for _, m := range all.Members {
		out = append(out, cobra.CompletionWithDesc(line(m.Name), m.Standing))
	}
	return out, err
}

func listings(t *terminal, ctx context.Context) (out []cobra.Completion, err error) {
	all, err := ask(t, ctx, api.ListingsR, api.ListingsQ{})
	for _, l := range all.Listings {
		out = append(out, cobra.CompletionWithDesc(l.ID.Short(), line(l.Title)))
	}
	return out, err
}

func decisions(t *terminal, ctx context.Context) (out []cobra.Completion, err error) {
	all, err := ask(t, ctx, api.ProposalsR, api.ProposalsQ{})
	for _, p := range all.Proposals {
		out = append(out, cobra.CompletionWithDesc(p.ID.Short(), line(p.Title)))
	}
	return out, err
}

func payments(t *terminal, ctx context.Context) (out []cobra.Completion, err error) {
	all, err := ask(t, ctx, api.PaymentsR, api.PaymentsQ{})
	for _, p := range all.Payments {
		what := fmt.Sprintf("%s → %s %s %s", p.From.Name, p.To.Name, p.Amount, p.Unit)
		out = append(out, cobra.CompletionWithDesc(p.ID.Short(), line(what)))
	}
	return out, err
}

func computers(t *terminal, ctx context.Context) (out []cobra.Completion, err error) {
	all, err := ask(t, ctx, api.DevicesR, api.Nothing{})
	for _, d := range all.Devices {
		out = append(out, line(d.Name))
	}
	return out, err
}
