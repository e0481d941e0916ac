package decide

import (
	"fmt"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/service/decide"
	"coop/ui/api/decideapi"
)

func discussionCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "discussion", Short: "Discuss something without a proposal"}
	c.AddCommand(
		cli.SignCmd(t, &cobra.Command{
			Use: "open --title T [--text T]", SuggestFor: []string{"start"}, Short: "Start a discussion",
		}, func(cmd *decide.StartDiscussion, in *cli.Inputs) {
			in.StringVar(&cmd.Title, "title", "", "a short title")
			in.StringVar(&cmd.Text, "text", "", "the text, in Markdown (- reads standard input)")
			in.OrStdin(&cmd.Text)
		}, "discussion started"),
		cli.ListCmd(t, decideapi.DiscussionsRoute, printDiscussions, &cobra.Command{
			Use: "list", Short: "List discussions", Aliases: []string{"ls"},
		}, nil),
		cli.QueryCmd(t, decideapi.DiscussionRoute, printDiscussion, &cobra.Command{
			Use: "show ID", Short: "Show a discussion and its comments",
		}, cli.BindID),
	)
	return c
}

func printDiscussions(t *cli.Terminal, out decideapi.DiscussionsResponse) {
	var rows [][]string
	for _, d := range out.Discussions {
		rows = append(rows, []string{t.ID(d.ID.String()), cli.Line(d.Title), cli.Line(d.Opening.Author.Name)})
	}
	t.PrintTable([]string{"ID", "TITLE", "BY"}, rows)
}

func printDiscussion(t *cli.Terminal, d decideapi.Discussion) {
	fmt.Fprintln(t.Out, cli.Line(d.Title))
	t.PrintFields("by", d.Opening.Author.Name, "id", d.ID.String())
	t.PrintText(d.Text)
	shared.PrintComments(t, d.ID, d.Comments, d.MoreComments)
}
