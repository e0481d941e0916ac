package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

func amendmentCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "amendment", Short: "Propose and answer changes to a proposal's text", GroupID: "decide"}
	c.AddCommand(amendmentProposeCmd(t), amendmentShowCmd(t), amendmentAcceptCmd(t), amendmentRefuseCmd(t),
		amendmentPromoteCmd(t))
	return c
}

func amendmentProposeCmd(t *terminal) *cobra.Command {
	var w wish.ProposeAmendment
	c := &cobra.Command{
		Use: "propose PROPOSAL --text T", Short: "Propose another text for an open proposal",
		Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) (err error) {
			if w.Text, err = t.readText(w.Text); err != nil {
				return err
			}
			w.Proposal = a[0]
			return t.make(c.Context(), w, "amendment proposed", "coop amendment show ID")
		},
	}
	c.Flags().StringVar(&w.Text, "text", "", "the complete new text (- reads standard input)")
	c.Flags().StringVar(&w.Reason, "reason", "", "why the text should change")
	return c
}

func amendmentShowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show what an amendment would change", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.AmendmentR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.printAmendment(out) })
		},
	}
}

func (t *terminal) printAmendment(a api.Amendment) {
	fmt.Fprintln(t.out, line(t.tr("Amendment to %s", t.describeLink(&a.Proposal))))
	t.fields("status", t.amendmentStatus(a), "by", a.Author.Name, "reason", a.Reason, "answer", a.Note,
		"seconded", names(a.Seconded), "id", a.ID.String())
	var marked strings.Builder
	for _, part := range a.Changes {
		format := map[string]string{"same": "%s", "removed": "[-%s-]", "added": "{+%s+}"}[part.Kind]
		fmt.Fprintf(&marked, format, part.Text)
	}
	t.printText(marked.String())
	if a.MayRule {
		t.note("  next: coop amendment accept %[1]s, or coop amendment refuse %[1]s", a.ID.Short())
	}
}

func (t *terminal) amendmentStatus(a api.Amendment) string {
	switch desk.AmendmentStatus(a.Status) {
	case desk.AmendmentAccepted:
		return t.tr("accepted as revision %d", a.Base+1)
	case desk.AmendmentRefused:
		return t.tr("refused by the author")
	case desk.AmendmentOutdated:
		return t.tr("can no longer be accepted")
	}
	return t.tr("waiting for an answer")
}

func amendmentAcceptCmd(t *terminal) *cobra.Command {
	var w wish.AcceptAmendment
	c := &cobra.Command{
		Use: "accept ID", Short: "Accept an amendment to your proposal", Args: args(cobra.ExactArgs(1)),
		Long: `Replaces the text of your proposal and asks everyone to vote again. Votes against it keep
counting until they are changed. If the author has left, three voters can accept instead.`,
		RunE: func(c *cobra.Command, a []string) error {
			w.Amendment = a[0]
			return t.make(c.Context(), w, "you accepted the amendment")
		},
	}
	c.Flags().IntVar(&w.Days, "days", 0, "how many days voting stays open (default: set by the bylaws)")
	return c
}

func amendmentRefuseCmd(t *terminal) *cobra.Command {
	var w wish.RefuseAmendment
	c := &cobra.Command{
		Use: "refuse ID", Short: "Refuse an amendment to your proposal", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			w.Amendment = a[0]
			return t.make(c.Context(), w, "amendment refused")
		},
	}
	c.Flags().StringVar(&w.Note, "note", "", "why you refuse it")
	return c
}

func amendmentPromoteCmd(t *terminal) *cobra.Command {
	var w wish.PromoteAmendment
	c := &cobra.Command{
		Use: "promote ID", Short: "Start a separate vote on a refused amendment", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			w.Amendment = a[0]
			return t.make(c.Context(), w, "proposal opened", "coop proposal show ID")
		},
	}
	c.Flags().StringVar(&w.Title, "title", "", "a short title")
	c.Flags().IntVar(&w.Days, "days", 0, "how many days voting stays open (default: set by the bylaws)")
	return c
}
