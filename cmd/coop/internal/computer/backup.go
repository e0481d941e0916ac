package computer

import (
	"context"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/reason"
	"coop/node/backup"
	"coop/node/keys"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/computerapi"
)

func backupCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "backup", Short: "Back up or restore your data"}
	create := &cobra.Command{
		Use: "create FILE", Short: "Create a backup", Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Saves the co-op's records, photos and this computer's settings in a new encrypted file.
Only your recovery phrase opens it, and it contains no keys. The command asks no questions,
so you can run it on a schedule. Keep the file on another disk.`,
		Example: "coop backup create /media/usb/willow.backup",
		RunE:    func(c *cobra.Command, a []string) error { return createBackup(t, c.Context(), a[0]) },
	}
	c.AddCommand(create, autoBackupCmd(t), verifyBackupCmd(t), restoreBackupCmd(t))
	return c
}

func createBackup(t *cli.Terminal, ctx context.Context, file string) error {
	path, err := filepath.Abs(file) // the node may have a different working directory
	if err != nil {
		return err
	}
	out, err := cli.CallSlowRoute(t, ctx, computerapi.BackupRoute, computerapi.BackupRequest{File: path})
	if err != nil {
		return err
	}
	return t.PrintResult(out, func() {
		t.Note("✓ backup saved to %s: %s", file, describeBackup(t, out))
		t.Note("  you need your recovery phrase to restore it")
	})
}

// describeBackup counts the records and photos in a backup.
func describeBackup(t *cli.Terminal, b computerapi.BackupResponse) string {
	return t.CountRecords(b.Records) + ", " + t.CountPhotos(b.Photos)
}

func verifyBackupCmd(t *cli.Terminal) *cobra.Command {
	var words string
	c := &cobra.Command{
		Use: "verify FILE", Short: "Check a backup and show what it contains", Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Reads the whole backup and shows its owner, date and contents. Nothing is changed.
Asks for your recovery phrase if it is not stored on this computer.`,
		RunE: func(c *cobra.Command, a []string) error {
			return openBackup(a[0], func(f *backup.File) error {
				phrase, here, err := backupPhrase(t, c.Context(), words)
				if err != nil {
					return err
				}
				stop := t.NoteWhileBusy(c.Context())
				held, err := backup.Read(f, phrase.Root(), backup.Into{})
				stop()
				if here && reason.Is(err, backup.OtherWords) {
					return cli.WithHint(err,
						"if the backup is from another of your co-ops, enter that phrase with --words -")
				}
				if err != nil {
					return err
				}
				if held.Incomplete {
					return reason.New("backup/incomplete")
				}
				out := computerapi.BackupOf(held)
				return t.PrintResult(out, func() { printBackup(t, out) })
			})
		},
	}
	phraseFlag(c, &words)
	return c
}

// openBackup calls read with the backup at path, or with the latest in that folder.
func openBackup(path string, read func(*backup.File) error) error {
	f, err := backup.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	return read(f)
}

// backupPhrase returns the recovery phrase for opening a backup. Without a file it uses the phrase in the data folder,
// which it reports in here, and prompts only if there is none.
func backupPhrase(t *cli.Terminal, ctx context.Context, file string) (phrase keys.Phrase, here bool, err error) {
	if file == "" {
		if out, err := cli.CallRoute(t, ctx, computerapi.WordsRoute, api.Nothing{}); err == nil {
			phrase, err = keys.ParsePhrase(out.Words)
			return phrase, true, err
		} else if api.AsError(err).Code == keys.Locked {
			return phrase, false, cli.WithHint(err, "enter your recovery phrase instead, with --words -")
		}
		file = "-"
	}
	typed, err := readRecoveryPhrase(t, file)
	if err != nil {
		return phrase, false, err
	}
	phrase, err = keys.ParsePhrase(typed)
	return phrase, false, err
}

// printBackup prints a backup's owner, date and contents.
func printBackup(t *cli.Terminal, b computerapi.BackupResponse) {
	fmt.Fprintln(t.Out, cli.Line(b.Name))
	t.PrintFields("owner", b.Person, "created", t.When(b.Time), "device", b.Computer, "contents", describeBackup(t, b),
		"co-op", b.ID.String())
}

func restoreBackupCmd(t *cli.Terminal) *cobra.Command {
	var words, device string
	c := &cobra.Command{
		Use: "restore FILE", Short: "Restore a backup", Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Restores a backup into an empty data folder, using your recovery phrase. This computer
becomes a new device of yours and gets newer changes when it next syncs. The original
device keeps working. If it is lost, remove it with "coop device remove".

FILE can also be a folder of automatic backups, of which the latest is restored.`,
		Example: "coop backup restore /media/usb/willow.backup",
		RunE: func(c *cobra.Command, a []string) error {
			return openBackup(a[0], func(f *backup.File) error {
				return restoreBackup(t, c.Context(), f, words, device)
			})
		},
	}
	phraseFlag(c, &words)
	deviceNameFlag(c, &device)
	return c
}

func restoreBackup(t *cli.Terminal, ctx context.Context, f *backup.File, words, device string) error {
	held, err := restoreIntoHome(t, ctx, f, words, device)
	if err != nil {
		return err
	}
	// Opening the node makes it write the record that adds this device. Only the next call is sure to see that.
	if _, err := cli.CallRoute(t, ctx, allapi.StatusRoute, allapi.StatusRequest{}); err != nil {
		return err
	}
	status, err := cli.CallRoute(t, ctx, allapi.StatusRoute, allapi.StatusRequest{})
	if err != nil {
		return err
	}
	plan, err := cli.CallRoute(t, ctx, computerapi.TakeOverPlanRoute, api.Nothing{})
	if err != nil {
		return err
	}
	dir, err := t.HomeDir()
	if err != nil {
		return err
	}
	out := computerapi.BackupOf(held)
	return t.PrintResult(out, func() {
		t.Note("✓ restored %s (backed up %s): %s", out.Name, t.When(out.Time), describeBackup(t, out))
		if days := out.DaysOld(t.Now()); days > 0 {
			t.Note(cli.Pluralize(days, "! the backup is %d day old", "! the backup is %d days old"), days)
		}
		if out.Incomplete {
			t.Warn(&t.Localize(reason.New("backup/incomplete")).Localized)
		}
		switch {
		case plan.Old != nil:
			offerTakeOver(t, ctx, *plan.Old)
		case plan.Obstacle.Code == "take-over/old-rules":
			t.Note("  next: if your device %s is lost, continue in a new co-op: coop create --from %s",
				out.Computer, dir)
		default:
			offerDeviceRemoval(t, status)
		}
		t.Note("  next: %s", "coop up")
	})
}

// restoreIntoHome restores a backup into the data folder, which must be empty.
func restoreIntoHome(
	t *cli.Terminal, ctx context.Context, f *backup.File, words, device string,
) (held backup.Held, err error) {
	dir, err := t.HomeDir()
	if err != nil {
		return held, err
	}
	dataDir, err := t.OpenKeys(ctx, dir)
	if err != nil {
		return held, err
	}
	defer dataDir.Close()
	if !dataDir.Empty() {
		return held, dataDir.Taken() // fail before the user types the recovery phrase
	}
	if words == "" {
		words = "-"
	}
	typed, err := readRecoveryPhrase(t, words)
	if err != nil {
		return held, err
	}
	defer t.NoteWhileBusy(ctx)()
	return start.Restore(dataDir, f, typed, device)
}
