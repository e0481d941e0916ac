package shared

import (
	"cmp"
	"fmt"
	"strings"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/record"
	"coop/ui/api"
)

// PrintComments prints the comments on a listing or a proposal, and says how many more there are.
func PrintComments(t *cli.Terminal, about record.ID, cs []api.Comment, more int) {
	for _, c := range cs {
		fmt.Fprintln(t.Out)
		PrintComment(t, c)
	}
	if more > 0 {
		t.Note(cli.Pluralize(more, "%d older comment is not shown", "%d older comments are not shown"), more)
		t.Note("  next: %s", "coop comment list "+t.ID(about.String()))
	}
}

// PrintComment prints one comment with its author and time.
func PrintComment(t *cli.Terminal, c api.Comment) {
	about := []string{t.ID(c.ID.String())}
	if c.Withdrawn {
		about = append(about, t.Tr("withdrawn by its author"))
	} else if c.Edited != nil {
		about = append(about, t.Tr("edited %s", t.When(*c.Edited)))
	}
	if c.Links != nil && c.Links.ReplyTo != nil {
		about = append(about, t.Tr("reply to %s", t.ID(c.Links.ReplyTo.String())))
	}
	if c.Erasing {
		about = append(about, t.Word("to be erased"))
	}
	if c.Hidden != nil {
		about = append(about, cli.Line(DescribeHiding(t, c.Hidden)))
	}
	fmt.Fprintf(t.Out, "%s (%s):", cli.Line(c.Author.Name), strings.Join(about, ", "))
	t.PrintText(cmp.Or(c.Text, "-"))
	if c.Links != nil {
		for _, r := range c.Links.Reactions {
			fmt.Fprintf(t.Out, "  %s %s\n", r.Emoji, cli.JoinNames(r.Who))
		}
	}
}

// DescribeHiding describes who hid something, when and why. It returns "" if h is nil.
func DescribeHiding(t *cli.Terminal, h *api.Hidden) string {
	switch {
	case h == nil:
		return ""
	case h.By == nil:
		return t.Tr("hidden on this computer")
	}
	return t.Tr("hidden for everyone by %s, %s: %s", h.By.Name, t.OptionalTime(h.Time), h.Why)
}
