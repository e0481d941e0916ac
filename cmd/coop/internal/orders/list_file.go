package orders

import (
	"path/filepath"
	"strings"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
)

// listFormat returns the format of a list that goes to path, or to standard output if path is empty or "-". Without a
// chosen format, the path's extension decides. A terminal cannot show xlsx, so that fails with the given usage.
func listFormat(t *cli.Terminal, chosen, path, usage string) (string, error) {
	switch {
	case chosen == "" && strings.EqualFold(filepath.Ext(path), ".xlsx"):
		return "xlsx", nil
	case chosen == "xlsx" && isStandardOutput(path) && t.TTY:
		return "", cli.UsageError("usage: %s", usage)
	}
	return chosen, nil
}

// saveList writes a list to a new file, or to standard output.
func saveList(t *cli.Terminal, list ordersapi.OrderFileResponse, path string) error {
	if isStandardOutput(path) {
		return t.PrintResult(list, func() { _, _ = t.Out.Write(list.File) })
	}
	if err := cli.WriteNew(path, list.File); err != nil {
		return err
	}
	return t.PrintResult(api.Nothing{}, func() { t.Note("✓ list saved to %s", path) })
}

func isStandardOutput(path string) bool { return path == "" || path == "-" }
