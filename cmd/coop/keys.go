package main

import (
	"context"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/reason"
	"coop/node/keys"
	"coop/ui/api"
)

// guards says what each guard means.
var guards = map[string]string{
	keys.GuardNone:       "nothing guards your keys: whoever has this disk can sign as you",
	keys.GuardKeyring:    "the keyring of this system guards your keys: they open when you log in",
	keys.GuardPassphrase: "a passphrase guards your keys: they lock when you signed nothing for 15 minutes",
}

const protectLong = `Encrypts your keys, and the 24 words, on this disk. The co-op's records and photos stay as
they are: for those, encrypt the disk.

keyring     the system keeps the key, and gives it to any program of yours once you log in
passphrase  you are asked when the node starts, and when you signed nothing for 15 minutes.
            A locked node goes on syncing and keeping the minutes, so its keys stay in its
            memory. Where nobody can be asked, COOP_PASSPHRASE_FILE names a file with it
none        they lie on the disk as they are

Write your 24 words on paper first: without the passphrase or the keyring, only they help.`

func keysCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "keys", Short: "How your keys are kept on this computer", GroupID: "people"}
	c.AddCommand(&cobra.Command{
		Use: "show", Short: "Say what guards them", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error { return t.showKeys(c.Context()) },
	}, &cobra.Command{
		Use: "protect keyring|passphrase|none", Short: "Encrypt them on this disk", Long: protectLong,
		Args: args(cobra.ExactArgs(1)), ValidArgs: []string{keys.GuardKeyring, keys.GuardPassphrase, keys.GuardNone},
		RunE: func(c *cobra.Command, a []string) error { return t.protect(c.Context(), a[0]) },
	}, &cobra.Command{
		Use: "lock", Short: "Sign nothing for you until the passphrase is said", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.running() {
				return notRunning()
			}
			return t.tell(c.Context(), api.LockR, "locked")
		},
	}, &cobra.Command{
		Use: "unlock", Short: "Say the passphrase to the node that runs", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.running() {
				return notRunning()
			}
			return t.talk(c.Context(), func(ctx context.Context, c *api.Client) error {
				if err := t.unlock(ctx, c, true); err != nil {
					return err
				}
				return t.answer(api.Nothing{}, func() { t.note("✓ unlocked") })
			})
		},
	})
	return c
}

func (t *terminal) showKeys(ctx context.Context) error {
	out, err := ask(t, ctx, api.KeysR, api.Nothing{})
	if err != nil {
		return err
	}
	return t.answer(out, func() {
		t.fields("guard", guards[out.Guard], "now", map[bool]string{true: "locked"}[out.Locked],
			"spare", map[bool]string{true: "you have spare words", false: "none: coop words spare"}[out.Spare])
	})
}

func (t *terminal) protect(ctx context.Context, guard string) error {
	if guards[guard] == "" {
		return usage("keys are guarded by keyring, passphrase or none, not by %q", guard)
	}
	return t.talk(ctx, func(ctx context.Context, c *api.Client) error {
		now, err := api.Ask(ctx, c, api.KeysR, api.Nothing{})
		if err == nil && now.Guard == keys.GuardPassphrase {
			err = t.unlock(ctx, c, true)
		}
		q := api.ProtectQ{Guard: guard, Before: t.guardedBy}
		if err == nil && guard == keys.GuardPassphrase {
			q.Passphrase, err = t.newPassphrase()
		}
		if err == nil {
			_, err = api.Ask(ctx, c, api.ProtectR, q)
		}
		if err != nil {
			return err
		}
		return t.answer(api.Nothing{}, func() {
			t.note("✓ %s", guards[guard])
			if guard == keys.GuardPassphrase {
				t.note("  without it nothing opens this home while no node runs: no start at login, no timer")
			}
			if guard != keys.GuardNone {
				t.note("  next: see that your 24 words are on paper, for only they help if that is lost")
			}
		})
	})
}

// newPassphrase asks a person twice, or reads a line.
func (t *terminal) newPassphrase() (string, error) {
	first, err := t.secretLine("New passphrase: ")
	if err != nil || !t.asksPerson() {
		return first, err
	}
	second, err := t.hear("Once more: ", true)
	if err == nil && first != second {
		err = reason.New("keys/two-passphrases")
	}
	return first, err
}

// hearPassphrase gets the passphrase of the home, once for a command. Only a command that is about it reads it from a
// pipe: that of others has something else in it.
func (t *terminal) hearPassphrase(fromPipe bool) (err error) {
	switch file := t.getenv("COOP_PASSPHRASE_FILE"); {
	case t.guardedBy != "":
	case file != "":
		b, err := os.ReadFile(file)
		if err != nil {
			return usage("COOP_PASSPHRASE_FILE: %v", err)
		}
		t.guardedBy = strings.TrimRight(string(b), "\r\n")
	case fromPipe || t.asksPerson() && !t.unasked:
		t.guardedBy, err = t.secretLine("Passphrase: ")
	default:
		return reason.New(keys.Locked)
	}
	return err
}

// passphraseTries is how often a person is asked for it.
const passphraseTries = 3

// withPassphrase gets the passphrase and tries it. A person who mistyped it is asked again.
func (t *terminal) withPassphrase(fromPipe bool, try func() error) error {
	typed := t.guardedBy == "" && t.getenv("COOP_PASSPHRASE_FILE") == "" && t.asksPerson()
	for tries := 1; ; tries++ {
		if err := t.hearPassphrase(fromPipe); err != nil {
			return err
		}
		err := try()
		if err == nil || !typed || tries == passphraseTries || api.AsError(err).Code != keys.OtherPassphrase {
			return err
		}
		t.guardedBy = ""
		t.note("! %s", api.AsError(err).Text)
	}
}

// openHome opens a home, with its passphrase if it wants one.
func (t *terminal) openHome(dir string) (*keys.Home, error) {
	home, err := keys.Open(dir)
	if !reason.Is(err, keys.Locked) {
		return home, err
	}
	err = t.withPassphrase(false, func() (err error) {
		home, err = keys.OpenWith(dir, t.guardedBy)
		return err
	})
	return home, err
}

func (t *terminal) unlock(ctx context.Context, c *api.Client, fromPipe bool) error {
	return t.withPassphrase(fromPipe, func() error {
		_, err := api.Ask(ctx, c, api.UnlockR, api.UnlockQ{Passphrase: t.guardedBy})
		return err
	})
}

// unlocked does something, and once more with the passphrase where a lock refused it.
func (t *terminal) unlocked(ctx context.Context, c *api.Client, do func() error) error {
	if err := do(); err == nil || api.AsError(err).Code != keys.Locked {
		return err
	}
	if err := t.unlock(ctx, c, false); err != nil {
		return err
	}
	return do()
}
