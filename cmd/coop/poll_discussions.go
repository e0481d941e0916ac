package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func discussionCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "discussion", Short: "Discuss something without a proposal", GroupID: "decide"}
	c.AddCommand(
		signCmd(t, &cobra.Command{
			Use: "start --title T [--text T]", Short: "Start a discussion",
		}, func(w *wish.StartDiscussion, in *inputs) {
			in.StringVar(&w.Title, "title", "", "a short title")
			in.StringVar(&w.Text, "text", "", "the text, in Markdown (- reads standard input)")
			in.orStdin(&w.Text)
		}, "discussion started"),
		listCmd(t, api.DiscussionsR, printDiscussions, &cobra.Command{
			Use: "list", Short: "List discussions", Aliases: []string{"ls"},
		}, nil),
		queryCmd(t, api.DiscussionR, printDiscussion, &cobra.Command{
			Use: "show ID", Short: "Show a discussion and its comments",
		}, bindID),
	)
	return c
}

func printDiscussions(t *terminal, out api.DiscussionsA) {
	var rows [][]string
	for _, d := range out.Discussions {
		rows = append(rows, []string{t.id(d.ID.String()), line(d.Title), line(d.Opening.Author.Name)})
	}
	t.printTable([]string{"ID", "TITLE", "BY"}, rows)
}

func printDiscussion(t *terminal, d api.Discussion) {
	fmt.Fprintln(t.out, line(d.Title))
	t.printFields("by", d.Opening.Author.Name, "id", d.ID.String())
	t.printText(d.Text)
	printComments(t, d.ID, d.Comments, d.MoreComments)
}
