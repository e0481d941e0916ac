package main

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
)

// printComments prints the comments on a listing or a proposal, and says how many more there are.
func (t *terminal) printComments(about record.ID, cs []api.Comment, more int) {
	for _, c := range cs {
		fmt.Fprintln(t.out)
		t.printComment(c)
	}
	if more > 0 {
		t.note(oneOr(more, "%d older comment is not shown", "%d older comments are not shown"), more)
		t.note("  next: %s", "coop comment list "+t.id(about.String()))
	}
}

func (t *terminal) printComment(c api.Comment) {
	about := []string{t.id(c.ID.String())}
	if c.Withdrawn {
		about = append(about, t.tr("withdrawn by its author"))
	} else if c.Edited != nil {
		about = append(about, t.tr("edited %s", t.when(*c.Edited)))
	}
	if c.Links != nil && c.Links.ReplyTo != nil {
		about = append(about, t.tr("reply to %s", t.id(c.Links.ReplyTo.String())))
	}
	if c.Erasing {
		about = append(about, t.word("to be erased"))
	}
	if c.Hidden != nil {
		about = append(about, line(t.describeHiding(c.Hidden)))
	}
	fmt.Fprintf(t.out, "%s (%s):", line(c.Author.Name), strings.Join(about, ", "))
	t.printText(cmp.Or(c.Text, "-"))
	if c.Links != nil {
		for _, r := range c.Links.Reactions {
			fmt.Fprintf(t.out, "  %s %s\n", r.Emoji, peopleList(r.Who))
		}
	}
}

func commentCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "comment ID TEXT", Short: "Comment on a listing or a proposal",
		Long:    "You can also comment on a draft, an amendment or a meeting. Write @ and a name to notify someone.",
		Example: `coop comment k3fabcde "Is this still available?"`,
		GroupID: "trade", Args: args(cobra.ExactArgs(2)),
		RunE: func(c *cobra.Command, a []string) error {
			text, err := t.readText(a[1])
			if err != nil {
				return err
			}
			return t.make(c.Context(), wish.Comment{About: a[0], Text: text}, "comment posted")
		},
	}
	c.AddCommand(commentListCmd(t), commentShowCmd(t), commentEditCmd(t), commentWithdrawCmd(t))
	c.AddCommand(commentReplyCmd(t), commentReactCmd(t))
	return c
}

func commentReplyCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "reply ID TEXT", Short: "Reply to a comment", Args: args(cobra.ExactArgs(2)),
		RunE: func(c *cobra.Command, a []string) error {
			text, err := t.readText(a[1])
			if err != nil {
				return err
			}
			return t.make(c.Context(), wish.Reply{Comment: a[0], Text: text}, "reply posted")
		},
	}
}

func commentReactCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use:   "react ID [agree|disagree|thanks|celebrate|unsure]",
		Short: "React to a comment, or remove your reaction", Args: args(cobra.RangeArgs(1, 2)),
		RunE: func(c *cobra.Command, a []string) error {
			return t.make(c.Context(), wish.React{Comment: a[0], Emoji: strings.Join(a[1:], "")}, "reaction saved")
		},
	}
}

func commentEditCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "edit ID TEXT", Short: "Edit your comment", Args: args(cobra.ExactArgs(2)),
		RunE: func(c *cobra.Command, a []string) error {
			text, err := t.readText(a[1])
			if err != nil {
				return err
			}
			return t.make(c.Context(), wish.EditComment{ID: a[0], Text: text}, "comment updated")
		},
	}
}

func commentWithdrawCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "withdraw ID", Short: "Withdraw your comment", Args: args(cobra.ExactArgs(1)),
		Long: `Replaces your comment with a placeholder, so that replies still make sense. The text
stays on the computers that already have it. To delete it there too, use "coop erase".`,
		RunE: func(c *cobra.Command, a []string) error {
			return t.make(c.Context(), wish.WithdrawComment{ID: a[0]}, "comment withdrawn")
		},
	}
}

func commentListCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "list ID", Short: "List all comments on a listing or a proposal", Aliases: []string{"ls"},
		Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := whole(t, c.Context(), api.CommentsR, api.CommentsQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				for _, one := range out.Comments {
					t.printComment(one)
				}
			})
		},
	}
}

func commentShowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show a comment, even if it is hidden", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.CommentR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.printComment(out) })
		},
	}
}
