package main

import (
	"context"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func pollTemplateCmd(t *terminal) *cobra.Command {
	type transfer struct{ name, path string }
	c := &cobra.Command{Use: "template", Short: "Save and share templates for polls", Aliases: []string{"templates"}}
	c.AddCommand(
		signCmd(t, &cobra.Command{
			Use: "save NAME ID", Short: "Save a poll as a template for all members",
		}, func(w *wish.SavePollTemplate, in *inputs) { in.arg(&w.Name, &w.Proposal) }, "template saved"),
		queryCmd(t, api.PollTemplatesR, printPollTemplates, &cobra.Command{
			Use: "list", Short: "List the templates for polls", Aliases: []string{"ls"},
		}, nil),
		signCmd(t, &cobra.Command{
			Use: "delete NAME", Short: "Delete one of your templates",
		}, func(w *wish.DeletePollTemplate, in *inputs) { in.arg(&w.Template) }, "template deleted"),
		declare(t, &cobra.Command{
			Use: "export NAME FILE", Short: "Write a template to a file for another co-op", Long: newFileHelp,
		}, func(q *transfer, in *inputs) { in.arg(&q.name, &q.path) }, func(ctx context.Context, q transfer) error {
			template, err := callRoute(t, ctx, api.PollTemplateR, api.IDQ{ID: q.name})
			if err != nil {
				return err
			}
			return t.export(q.path, template.File())
		}),
		declare(t, &cobra.Command{
			Use: "import FILE", Short: "Save a template from a file",
		}, func(q *transfer, in *inputs) { in.arg(&q.path) }, func(ctx context.Context, q transfer) error {
			file, err := t.readInput(q.path, api.MaxTemplateBytes)
			if err != nil {
				return err
			}
			w, err := api.ReadPollTemplate(file)
			if err != nil {
				return err
			}
			return t.sign(ctx, w, "template saved")
		}),
	)
	return c
}

func printPollTemplates(t *terminal, out api.PollTemplatesA) {
	var rows [][]string
	for _, p := range out.Templates {
		rows = append(rows, []string{t.id(p.ID.String()), line(p.Name), p.Type, line(p.Author.Name)})
	}
	t.printTable([]string{"ID", "NAME", "TYPE", "BY"}, rows)
}
