package shared

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
	"coop/ui/api/peopleapi"
)

// CompletePeople offers the names of members to the shell.
func CompletePeople(t *cli.Terminal, ctx context.Context) (out []cobra.Completion, err error) {
	all, err := cli.CallAllPages(t, ctx, peopleapi.MembersRoute, peopleapi.MembersRequest{})
	for _, m := range all.Members {
		out = append(out, cobra.CompletionWithDesc(cli.Line(m.Name), m.Standing))
	}
	return out, err
}

// WithActed adds both names to the note of something that a helper did, unless a program reads the output.
func WithActed(t *cli.Terminal, note string, a *api.Acted) string {
	if a == nil || !t.ForPerson() {
		return note
	}
	return strings.TrimSpace(note + " (" + a.Text + ")")
}
