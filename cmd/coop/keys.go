package main

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/reason"
	"coop/node/keys"
	"coop/ui/api"
)

// protections describes each way of protecting the keys.
var protections = map[string]string{
	keys.GuardNone:       msg("your keys are not protected: anyone with this disk can sign as you"),
	keys.GuardKeyring:    msg("your keys are protected by the system keyring, and unlock when you log in"),
	keys.GuardPassphrase: msg("your keys are protected by a passphrase, and lock after 15 minutes without signing"),
}

const protectLong = `Encrypts your keys and your recovery phrase on this disk. The co-op's records and photos are
not encrypted; use disk encryption for those.

keyring     The system stores the key, and gives it to any of your programs after you log in.
passphrase  You are asked when Coop starts, and after 15 minutes without signing. While
            locked, Coop keeps syncing and confirming, so the keys stay in memory. For
            unattended use, set COOP_PASSPHRASE_FILE to a file that holds the passphrase.
none        The keys are stored unencrypted.

Write down your recovery phrase first. It is the only way back in if you lose the passphrase
or the keyring.`

func keysCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "keys", Short: "Protect your keys on this computer", GroupID: "people"}
	c.AddCommand(queryCmd(t, api.KeysR, printKeys, &cobra.Command{
		Use: "show", Short: "Show how your keys are protected",
	}, nil), &cobra.Command{
		Use: "protect keyring|passphrase|none", Short: "Encrypt your keys on this disk", Long: protectLong,
		Args: args(cobra.ExactArgs(1)), ValidArgs: []string{keys.GuardKeyring, keys.GuardPassphrase, keys.GuardNone},
		RunE: func(c *cobra.Command, a []string) error { return protectKeys(t, c.Context(), a[0]) },
	}, &cobra.Command{
		Use: "lock", Short: "Lock your keys until you enter the passphrase", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.isRunning() {
				return errNotRunning()
			}
			return t.callAndConfirm(c.Context(), api.LockR, "locked")
		},
	}, &cobra.Command{
		Use: "unlock", Short: "Unlock your keys while Coop is running", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.isRunning() {
				return errNotRunning()
			}
			return t.withClient(c.Context(), func(ctx context.Context, c *api.Client) error {
				if err := t.unlock(ctx, c, true); err != nil {
					return err
				}
				return t.printResult(api.Nothing{}, func() { t.note("✓ unlocked") })
			})
		},
	})
	return c
}

func printKeys(t *terminal, out api.KeysA) {
	state, spare := "", t.tr("no spare recovery phrase; create one with `coop words spare`")
	if out.Locked {
		state = t.tr("locked")
	}
	if out.Spare {
		spare = t.tr("you have a spare recovery phrase")
	}
	t.printFields("protection", t.label(protections[out.Guard]), "status", state, "spare", spare)
}

func protectKeys(t *terminal, ctx context.Context, guard string) error {
	if protections[guard] == "" {
		return usage("the protection must be keyring, passphrase or none, not %q", guard)
	}
	return t.withClient(ctx, func(ctx context.Context, c *api.Client) error {
		now, err := api.Ask(ctx, c, api.KeysR, api.Nothing{})
		if err == nil && now.Guard == keys.GuardPassphrase {
			err = t.unlock(ctx, c, true)
		}
		q := api.ProtectQ{Guard: guard, Before: t.knownPassphrase}
		if err == nil && guard == keys.GuardPassphrase {
			q.Passphrase, err = newPassphrase(t)
		}
		if err == nil {
			_, err = api.Ask(ctx, c, api.ProtectR, q)
		}
		if err != nil {
			return err
		}
		return t.printResult(api.Nothing{}, func() {
			t.note("✓ %s", t.label(protections[guard]))
			if guard == keys.GuardPassphrase {
				t.note("  Coop now needs the passphrase to start, so it cannot start at login or from a timer")
			}
			if guard != keys.GuardNone {
				t.note("  next: write down your recovery phrase; it is the only way back in if you are locked out")
			}
		})
	})
}

// newPassphrase asks the user twice, or reads one line from a pipe.
func newPassphrase(t *terminal) (string, error) {
	first, err := t.readSecret("New passphrase: ")
	if err != nil || !t.canPrompt() {
		return first, err
	}
	second, err := t.readLine("Repeat the passphrase: ", true)
	if err == nil && first != second {
		err = reason.New("keys/two-passphrases")
	}
	return first, err
}

// passphraseFromFile returns the passphrase in COOP_PASSPHRASE_FILE. It fails with
// [keys.Locked] if the variable is not set.
func (t *terminal) passphraseFromFile() (string, error) {
	file := t.getenv("COOP_PASSPHRASE_FILE")
	if file == "" {
		return "", reason.New(keys.Locked)
	}
	b, err := readAtMost(file, maxSmallFileBytes)
	if err != nil {
		return "", usage("%s: %v", "COOP_PASSPHRASE_FILE", err)
	}
	return strings.TrimRight(string(b), "\r\n"), nil
}

// maxPassphraseTries is how often the user is asked for the passphrase.
const maxPassphraseTries = 3

// withPassphrase calls try with the folder's passphrase, which it obtains once per
// command. A user who mistypes it is asked again. Only commands about the
// passphrase set fromPipe, because the standard input of others holds their data.
func (t *terminal) withPassphrase(fromPipe bool, try func(passphrase string) error) (err error) {
	if t.knownPassphrase != "" {
		return try(t.knownPassphrase)
	}
	if t.getenv("COOP_PASSPHRASE_FILE") != "" || !fromPipe && (t.noPrompt || !t.canPrompt()) {
		if t.knownPassphrase, err = t.passphraseFromFile(); err != nil {
			return err
		}
		return try(t.knownPassphrase)
	}
	for tries := 1; ; tries++ {
		if t.knownPassphrase, err = t.readSecret("Passphrase: "); err != nil {
			return err
		}
		err = try(t.knownPassphrase)
		mistyped := err != nil && api.AsError(err).Code == keys.OtherPassphrase && t.canPrompt()
		if !mistyped || tries == maxPassphraseTries {
			return err
		}
		t.note("! %v", err)
	}
}

// unlocker is the [host.Unlocker] of the folder that the command is about.
func (t *terminal) unlocker(try func(passphrase string) error) error {
	return t.withPassphrase(false, try)
}

// unlockUnattended is the [host.Unlocker] of folders that start in the background.
func (t *terminal) unlockUnattended(try func(passphrase string) error) error {
	passphrase, err := t.passphraseFromFile()
	if err != nil {
		return err
	}
	return try(passphrase)
}

// unlock gives the passphrase to a node.
func (t *terminal) unlock(ctx context.Context, c *api.Client, fromPipe bool) error {
	return t.withPassphrase(fromPipe, func(passphrase string) error {
		_, err := api.Ask(ctx, c, api.UnlockR, api.UnlockQ{Passphrase: passphrase})
		return err
	})
}

// retryUnlocked calls do. If the keys are locked, it unlocks them and calls it again.
func (t *terminal) retryUnlocked(ctx context.Context, c *api.Client, do func() error) error {
	if err := do(); err == nil || api.AsError(err).Code != keys.Locked {
		return err
	}
	if err := t.unlock(ctx, c, false); err != nil {
		return err
	}
	return do()
}
