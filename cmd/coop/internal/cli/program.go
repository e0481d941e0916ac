package cli

import (
	"github.com/spf13/cobra"

	"coop/cmd/internal/desktop"
)

// A Program holds what only package main knows.
type Program struct {
	Version string
	Desktop desktop.Session // the menu entry and the icon
	Areas   []Area
}

// agent returns the name and version by which peers and clients know a node of this program.
func (p Program) agent() string { return "coop " + p.Version }

// An Area is one of the six groups of commands.
type Area struct {
	Name    string
	Summary string // its line on the first help page
	// AddCommands adds the area's commands to root. It may also add subcommands to those of earlier areas.
	AddCommands func(t *Terminal, root *cobra.Command)
	// Words has a table for each subject. A value has the same word everywhere, so only one table may have it.
	Words []WordTable
}

// WordTables returns the common table and those of all areas.
func (p Program) WordTables() []WordTable {
	all := []WordTable{commonWords}
	for _, area := range p.Areas {
		all = append(all, area.Words...)
	}
	return all
}
