package market

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/ui/api/marketapi"
)

func commentCmd(t *cli.Terminal) *cobra.Command {
	c := cli.SignCmd(t, &cobra.Command{
		Use: "comment ID TEXT", Short: "Comment on a listing or a proposal",
		Long:    "You can also comment on a draft, an amendment or a meeting. Write @ and a name to notify someone.",
		Example: `coop comment k3fabcde "Is this still available?"`,

		ValidArgsFunction: t.CompleteWith(completeListings),
	}, func(cmd *market.Comment, in *cli.Inputs) {
		in.Required(&cmd.About, &cmd.Text)
		in.OrStdin(&cmd.Text)
	}, "comment posted")
	c.AddCommand(
		cli.ListCmd(t, marketapi.CommentsRoute, printAllComments, &cobra.Command{
			Use: "list ID", Short: "List all comments on a listing or a proposal", Aliases: []string{"ls"},
		}, func(q *marketapi.CommentsRequest, in *cli.Inputs) { in.Required(&q.ID) }),
		cli.QueryCmd(t, marketapi.CommentRoute, shared.PrintComment, &cobra.Command{
			Use: "show ID", Short: "Show a comment, even if it is hidden",
		}, cli.BindID),
		commentEditCmd(t), commentWithdrawCmd(t), commentReplyCmd(t), commentReactCmd(t),
	)
	return c
}

func commentReplyCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "reply ID TEXT", Short: "Reply to a comment",
	}, func(cmd *decide.Reply, in *cli.Inputs) {
		in.Required(&cmd.Comment, &cmd.Text)
		in.OrStdin(&cmd.Text)
	}, "reply posted")
}

func commentReactCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "react ID [agree|disagree|thanks|celebrate|unsure]", Short: "React to a comment, or remove your reaction",
	}, func(cmd *decide.React, in *cli.Inputs) {
		in.Required(&cmd.Comment)
		in.Optional(&cmd.Emoji)
	}, "reaction saved")
}

func commentEditCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "edit ID TEXT", Short: "Edit your comment",
	}, func(cmd *market.EditComment, in *cli.Inputs) {
		in.Required(&cmd.ID, &cmd.Text)
		in.OrStdin(&cmd.Text)
	}, "comment updated")
}

func commentWithdrawCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "withdraw ID", Short: "Withdraw your comment", SuggestFor: []string{"delete"},
		Long: `Replaces your comment with a placeholder, so that replies still make sense. The text
stays on the computers that already have it. To delete it there too, use "coop erase".`,
	}, func(cmd *market.WithdrawComment, in *cli.Inputs) { in.Required(&cmd.ID) }, "comment withdrawn")
}

func printAllComments(t *cli.Terminal, out marketapi.CommentsResponse) {
	for _, one := range cli.Limited(t, out).Comments {
		shared.PrintComment(t, one)
	}
}
