package computer

import (
	"path/filepath"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

func autoBackupCmd(t *cli.Terminal) *cobra.Command {
	var in computerapi.SetAutoBackupRequest
	c := &cobra.Command{
		Use: "auto [FOLDER]", Short: "Set up or show automatic backups", Args: cli.Args(cobra.MaximumNArgs(1)),
		Long: `Writes a backup to FOLDER now, then within minutes of a change while Coop runs, and when it
stops. Older backups stay for 30 days. Choose a folder on another disk, and write down your
recovery phrase first, because only it opens a backup. Without a folder, shows the current state.`,
		Example: "coop backup auto /media/usb",
		RunE: func(c *cobra.Command, a []string) (err error) {
			show := func(out computerapi.AutoBackupResponse) { printAutoBackup(t, out) }
			if len(a) == 0 && !in.Off {
				return cli.CallAndPrint(t, c.Context(), computerapi.AutoBackupRoute, api.Nothing{}, show)
			}
			if len(a) == 1 && a[0] != "" {
				if in.Folder, err = filepath.Abs(a[0]); err != nil { // the node may have another working directory
					return err
				}
			}
			return cli.CallAndPrint(t, c.Context(), computerapi.SetAutoBackupRoute, in, show)
		},
	}
	c.Flags().BoolVar(&in.Off, "off", false, "turn automatic backups off, and do not ask again")
	return c
}

func printAutoBackup(t *cli.Terminal, out computerapi.AutoBackupResponse) {
	if out.Folder == "" {
		t.Note("  automatic backups are off")
		return
	}
	t.PrintFields("folder", out.Folder, "backup", out.Latest, "created", t.OptionalTime(out.Written))
	if n := out.Unsaved; n != nil && *n > 0 {
		t.Note(cli.Pluralize(*n, "  %d change is not in a backup yet", "  %d changes are not in a backup yet"), *n)
	}
	t.Warn(out.Problem)
	t.Warn(out.Warning)
}
