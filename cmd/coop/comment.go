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

// comments prints those on a listing or a proposal.
func (t *terminal) comments(about record.ID, cs []api.Comment, more int) {
	for _, c := range cs {
		fmt.Fprintln(t.out)
		t.comment(c)
	}
	if more > 0 {
		t.note("%s not shown, of who wrote very many: the latest of each are here", count(more, "comment"))
		t.note("  next: all of them: coop comment list %s", t.id(about.String()))
	}
}

func (t *terminal) comment(c api.Comment) {
	about := []string{t.id(c.ID.String())}
	if c.Withdrawn {
		about = append(about, "withdrawn by its author")
	} else if c.Edited != nil {
		about = append(about, "edited "+t.when(*c.Edited))
	}
	if c.Erasing {
		about = append(about, "to be erased")
	}
	if c.Hidden != nil {
		about = append(about, "hidden "+line(t.hidden(c.Hidden)))
	}
	fmt.Fprintf(t.out, "%s (%s):", line(c.Author.Name), strings.Join(about, ", "))
	t.text(cmp.Or(c.Text, "-"))
}

func commentCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "comment ID TEXT", Short: "Say something about a listing or a proposal",
		GroupID: "trade", Args: args(cobra.ExactArgs(2)),
		RunE: func(c *cobra.Command, a []string) error {
			text, err := t.textFrom(a[1])
			if err != nil {
				return err
			}
			return t.make(c.Context(), wish.Comment{About: a[0], Text: text}, "said")
		},
	}
	c.AddCommand(commentListCmd(t), commentShowCmd(t), commentEditCmd(t), commentWithdrawCmd(t))
	return c
}

func commentEditCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "edit ID TEXT", Short: "Change a comment of yours", Args: args(cobra.ExactArgs(2)),
		RunE: func(c *cobra.Command, a []string) error {
			text, err := t.textFrom(a[1])
			if err != nil {
				return err
			}
			return t.make(c.Context(), wish.EditComment{ID: a[0], Text: text}, "changed")
		},
	}
}

func commentWithdrawCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "withdraw ID", Short: "Take back a comment of yours", Args: args(cobra.ExactArgs(1)),
		Long: `Takes back a comment of yours. Its place stays, for what others wrote below may answer it; the
text is shown no more. Who has it on their computer already has it still: see coop erase.`,
		RunE: func(c *cobra.Command, a []string) error {
			return t.make(c.Context(), wish.WithdrawComment{ID: a[0]}, "withdrawn")
		},
	}
}

func commentListCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "list ID", Short: "Show all comments on a listing or a proposal", Aliases: []string{"ls"},
		Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := whole(t, c.Context(), api.CommentsR, api.CommentsQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				for _, one := range out.Comments {
					t.comment(one)
				}
			})
		},
	}
}

func commentShowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show one comment, also a hidden one", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.CommentR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.comment(out) })
		},
	}
}

// hidden says who hid something, when and why; "" where nobody did.
func (t *terminal) hidden(h *api.Hidden) string {
	switch {
	case h == nil:
		return ""
	case h.By == nil:
		return "on this computer"
	}
	return fmt.Sprintf("from all by %s, %s: %s", h.By.Name, t.whenSet(h.Time), h.Why)
}

func hideCmd(t *terminal) *cobra.Command {
	var w wish.Hide
	c := &cobra.Command{
		Use: "hide ID", Short: "Hide a listing or a comment", GroupID: "trade", Args: args(cobra.ExactArgs(1)),
		Long: `Hides a listing or a comment on this computer alone, and tells nobody. A moderator hides it from
all with --from-all and the reason, which all can read. Nothing is deleted: what is hidden is left
out of lists, and coop listing list --hidden, coop listing show and coop comment show have it.`,
		Example: `coop hide k3fabcde --from-all "sells what is stolen"`,
		RunE: func(c *cobra.Command, a []string) error {
			if w.ID = a[0]; c.Flags().Changed("from-all") {
				return t.make(c.Context(), w, "hidden from all", "coop unhide --for-all "+w.ID)
			}
			return t.hideHere(c, api.HideQ{ID: w.ID}, "hidden on this computer")
		},
	}
	c.Flags().StringVar(&w.Why, "from-all", "", "as a moderator, and why")
	return c
}

func unhideCmd(t *terminal) *cobra.Command {
	var all bool
	c := &cobra.Command{
		Use: "unhide ID", Short: "Show again what was hidden", GroupID: "trade", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			if all {
				return t.make(c.Context(), wish.Show{ID: a[0]}, "shown to all again")
			}
			return t.hideHere(c, api.HideQ{ID: a[0], Show: true}, "shown on this computer again")
		},
	}
	c.Flags().BoolVar(&all, "for-all", false, "as a moderator, what was hidden from all")
	return c
}

func (t *terminal) hideHere(c *cobra.Command, q api.HideQ, did string) error {
	out, err := ask(t, c.Context(), api.HideR, q)
	if err != nil {
		return err
	}
	return t.answer(out, func() { t.note("✓ %s", did) })
}
