package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/reason"
	"coop/node/backup"
	"coop/node/keys"
	"coop/node/start"
	"coop/ui/api"
)

func backupCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "backup", Short: "Keep all of this home in one file, and put it back", GroupID: "node"}
	create := &cobra.Command{
		Use: "create FILE", Short: "Write a backup into a new file", Args: args(cobra.ExactArgs(1)),
		Long: `Writes all that this home holds into FILE, which must not exist: the records of the co-op,
photos, and what you set on this computer. Nothing opens it but your 24 words, so it asks
for nothing, and can be made by a timer. No key is in it. Keep it on another disk.`,
		RunE: func(c *cobra.Command, a []string) error { return t.createBackup(c.Context(), a[0]) },
	}
	c.AddCommand(create, verifyBackupCmd(t), restoreBackupCmd(t))
	return c
}

func (t *terminal) createBackup(ctx context.Context, file string) error {
	path, err := filepath.Abs(file) // the node may run in another folder
	if err != nil {
		return err
	}
	out, err := ask(t, ctx, api.BackupR, api.BackupQ{File: path})
	if err != nil {
		return err
	}
	return t.answer(out, func() {
		t.note("✓ written to %s: %s", file, holds(out))
		t.note("  your 24 words open it, and nothing else")
	})
}

// holds counts what is in a backup.
func holds(b api.BackupA) string { return count(b.Records, "record") + ", " + count(b.Photos, "photo") }

func verifyBackupCmd(t *terminal) *cobra.Command {
	var words string
	c := &cobra.Command{
		Use: "verify FILE", Short: "Read a backup to its end, and say what is in it", Args: args(cobra.ExactArgs(1)),
		Long: `Reads a backup to its end, as putting it back would, and says whose it is, from when, and
what is in it. Nothing is changed. It takes your 24 words, if they are not in this home.`,
		RunE: func(c *cobra.Command, a []string) error {
			return t.openBackup(a[0], func(f *os.File) error {
				phrase, here, err := t.backupWords(c.Context(), words)
				if err != nil {
					return err
				}
				held, err := backup.Read(f, phrase.Root(), backup.Into{})
				if here && reason.Is(err, backup.OtherWords) {
					return hinted(err, "if it is of another co-op of yours, type the words of that one: --words -")
				}
				if err != nil {
					return err
				}
				out := api.BackupOf(held)
				return t.answer(out, func() { t.backup(out) })
			})
		},
	}
	wordsFlag(c, &words, "words")
	return c
}

// openBackup opens a file that somebody says is a backup.
func (t *terminal) openBackup(path string, read func(*os.File) error) error {
	f, err := os.Open(path)
	if err != nil {
		return usage("%v", err)
	}
	defer f.Close()
	return read(f)
}

// backupWords returns the words that are typed, or those of this home, if it has them.
func (t *terminal) backupWords(ctx context.Context, file string) (phrase keys.Phrase, here bool, err error) {
	if file == "" {
		if out, err := ask(t, ctx, api.WordsR, api.Nothing{}); err == nil {
			phrase, err = keys.ParsePhrase(out.Words)
			return phrase, true, err
		} else if api.AsError(err).Code == keys.Locked {
			return phrase, false, hinted(err, "type the 24 words instead: --words -")
		}
		file = "-"
	}
	typed, err := t.wordsFrom(file)
	if err != nil {
		return phrase, false, err
	}
	phrase, err = keys.ParsePhrase(typed)
	return phrase, false, err
}

// backup says what is in one.
func (t *terminal) backup(b api.BackupA) {
	fmt.Fprintln(t.out, line(b.Name))
	t.fields("of", b.Person, "made", t.when(b.Time)+" on "+b.Computer, "holds", holds(b), "co-op", b.ID.String())
}

func restoreBackupCmd(t *terminal) *cobra.Command {
	var words, device string
	c := &cobra.Command{
		Use: "restore FILE", Short: "Put a backup back, as another computer of yours", Args: args(cobra.ExactArgs(1)),
		Long: `Fills a home that has no co-op with a backup, by your 24 words. This computer comes to your
co-op as another one of yours, and fetches what is newer as soon as it meets somebody. The
one of which the backup was made may go on beside it. If that is lost, take it out:
coop device revoke.`,
		Example: "coop backup restore /media/stick/willow.backup",
		RunE: func(c *cobra.Command, a []string) error {
			return t.openBackup(a[0], func(f *os.File) error { return t.restoreBackup(c.Context(), f, words, device) })
		},
	}
	wordsFlag(c, &words, "words")
	c.Flags().StringVar(&device, "device", "", "name of this computer (default: its host name)")
	return c
}

func (t *terminal) restoreBackup(ctx context.Context, f *os.File, words, device string) error {
	held, err := t.refill(ctx, f, words, device)
	if err != nil {
		return err
	}
	// With this it is in the co-op: the node writes by itself that it is another computer of its person.
	people, err := ask(t, ctx, api.MembersR, api.MembersQ{})
	if err != nil {
		return err
	}
	out := api.BackupOf(held)
	lost, do := "if your computer "+line(out.Computer)+" is lost: ", "coop device revoke "+line(out.Computer)
	if len(people.Members) == 1 { // nobody is left who could have this computer keep the minutes
		dir, err := t.homeDir()
		if err != nil {
			return err
		}
		do = "the co-op goes on anew, with coop found --from " + dir
	}
	return t.answer(out, func() {
		t.note("✓ %s is back as it was %s: %s", out.Name, t.when(out.Time), holds(out))
		t.next(strings.NewReplacer(), []string{"coop up", lost + do})
	})
}

// refill puts a backup into this home.
func (t *terminal) refill(ctx context.Context, f *os.File, words, device string) (held backup.Held, err error) {
	dir, err := t.homeDir()
	if err != nil {
		return held, err
	}
	home, err := t.openInTurn(ctx, dir)
	if err != nil {
		return held, err
	}
	defer home.Close()
	if !home.Empty() {
		return held, home.Taken() // before somebody types 24 words
	}
	if words == "" {
		words = "-"
	}
	typed, err := t.wordsFrom(words)
	if err != nil {
		return held, err
	}
	return start.Restore(home, f, typed, device)
}
