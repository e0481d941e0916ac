// Package decide has the commands for proposals, polls, meetings, boards, bylaws and secret ballots.
package decide

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
)

// Area returns the commands of this package and their words.
func Area() cli.Area {
	return cli.Area{
		Name:        "decide",
		Summary:     cli.Msg("Proposals, elections, meetings, boards and bylaws"),
		AddCommands: addCommands,
	}
}

func addCommands(t *cli.Terminal, root *cobra.Command) {
	root.AddCommand(proposalCmd(t), voteCmd(t), bylawsCmd(t))
	addPollCommands(t, root)
	addMeetingCommands(t, root)
	addRoomCommands(t, root)
	addBoardCommands(t, root)
}
