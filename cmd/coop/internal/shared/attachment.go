package shared

import (
	"strings"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api/booksapi"
)

// DescribeAttachment names the files of a in one line, with the command that saves them. a may be nil.
func DescribeAttachment(t *cli.Terminal, a *booksapi.Attached) string {
	switch {
	case a == nil:
		return ""
	case a.Erased:
		return t.Tr("the description and files were erased")
	case a.Missing:
		return t.Tr("the description and files have not arrived yet")
	case len(a.Files) > 0 && a.Signed():
		return strings.Join(a.FileNames(), ", ") + " (coop attachment save " + a.ID.Short() + ")"
	}
	return strings.Join(a.FileNames(), ", ")
}
