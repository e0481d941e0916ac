package computer

import (
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

// folderFlag adds --folder to a command that runs one data folder.
func folderFlag(c *cobra.Command) {
	c.Flags().String("folder", "",
		`Sync through this shared folder or USB drive whenever it changes (remembered; "" ends it)`)
}

// readFolder completes f from --folder. The node needs an absolute path, because it remembers it.
func (f *networkFlags) readFolder(c *cobra.Command) error {
	if !c.Flags().Changed("folder") {
		return nil
	}
	dir, err := c.Flags().GetString("folder")
	if err == nil && dir != "" && !strings.HasPrefix(dir, "~") {
		dir, err = filepath.Abs(dir)
	}
	f.Folder = &dir
	return err
}

// setFolder changes the shared folder of a running node.
func setFolder(t *cli.Terminal, c *cobra.Command, dir string) error {
	return cli.CallAndPrint(t, c.Context(), computerapi.SetFolderRoute, computerapi.SetFolderRequest{Path: dir},
		func(api.Nothing) {
			if dir == "" {
				t.Note("✓ Coop is already running, and no longer syncs through a folder")
			} else {
				t.Note("✓ Coop is already running, and now syncs through the folder %s", dir)
			}
		})
}

// noteFolder names the shared folder, which the command may not have given.
func noteFolder(t *cli.Terminal, s *runningNode) {
	folder, err := api.Call(s.Context(), s.client, computerapi.FolderRoute, api.Nothing{})
	if err == nil && folder.Path != "" {
		t.Note("  syncing through the folder %s", folder.Path)
	}
}
