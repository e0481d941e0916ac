// Package computer has the commands for starting Coop, keys, sync, backups, exports and hosting.
// Its status, audits and exports cover every subject, so it is the only area that may import the others.
package computer

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
)

// Area returns the commands of this package and their words.
func Area() cli.Area {
	return cli.Area{
		Name:        "computer",
		Summary:     cli.Msg("Starting, keys, sync, backups, exports and hosting"),
		AddCommands: addCommands,
		Words:       []cli.WordTable{deviceWords, doctorWords, menuWords, notificationWords, tellerWords},
	}
}

func addCommands(t *cli.Terminal, root *cobra.Command) {
	root.AddCommand(
		foundCmd(t), joinCmd(t), upCmd(t), downCmd(t), openCmd(t), upgradeCmd(t),
		deviceCmd(t), phraseCmd(t), keysCmd(t), tellersCmd(t),
		statusCmd(t), notificationsCmd(t), clockCmd(t), logCmd(t), troubleCmd(t), doctorCmd(t), automergeCmd(t),
		peersCmd(t), syncCmd(t), bundleCmd(t), exportCmd(t), importCmd(t), verifyCmd(t), pastCmd(t), backupCmd(t),
		homeCmd(t), serviceCmd(t), menuCmd(t), editsCmd(t),
	)
	addPhoneCommands(t, root)
	addMenuCommands(t, root)
	addHostingCommands(t, root)
	addReminderCommands(t, root)
}
