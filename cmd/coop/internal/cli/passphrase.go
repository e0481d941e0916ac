package cli

import (
	"context"
	"strings"

	"coop/crdt/reason"
	"coop/node/keys"
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

// passphraseFromFile returns the passphrase in COOP_PASSPHRASE_FILE. It fails with
// [keys.Locked] if the variable is not set.
func (t *Terminal) passphraseFromFile() (string, error) {
	file := t.Getenv("COOP_PASSPHRASE_FILE")
	if file == "" {
		return "", reason.New(keys.Locked)
	}
	b, err := ReadAtMost(file, MaxSmallFileBytes)
	if err != nil {
		return "", UsageError("%s: %v", "COOP_PASSPHRASE_FILE", err)
	}
	return strings.TrimRight(string(b), "\r\n"), nil
}

// maxPassphraseTries is how often the user is asked for the passphrase.
const maxPassphraseTries = 3

// withPassphrase calls try with the folder's passphrase, which it obtains once per
// command. A user who mistypes it is asked again. Only commands about the
// passphrase set fromPipe, because the standard input of others holds their data.
func (t *Terminal) withPassphrase(fromPipe bool, try func(passphrase string) error) (err error) {
	if t.KnownPassphrase != "" {
		return try(t.KnownPassphrase)
	}
	if t.Getenv("COOP_PASSPHRASE_FILE") != "" || (!fromPipe && (t.NoPrompt || !t.CanPrompt())) {
		if t.KnownPassphrase, err = t.passphraseFromFile(); err != nil {
			return err
		}
		return try(t.KnownPassphrase)
	}
	for tries := 1; ; tries++ {
		if t.KnownPassphrase, err = t.ReadSecret("Passphrase: "); err != nil {
			return err
		}
		err = try(t.KnownPassphrase)
		mistyped := err != nil && api.AsError(err).Code == keys.OtherPassphrase && t.CanPrompt()
		if !mistyped || tries == maxPassphraseTries {
			return err
		}
		t.Note("! %v", err)
	}
}

// Unlocker is the [host.Unlocker] of the folder that the command is about.
func (t *Terminal) Unlocker(try func(passphrase string) error) error {
	return t.withPassphrase(false, try)
}

// UnlockUnattended is the [host.Unlocker] of folders that start in the background.
func (t *Terminal) UnlockUnattended(try func(passphrase string) error) error {
	passphrase, err := t.passphraseFromFile()
	if err != nil {
		return err
	}
	return try(passphrase)
}

// Unlock gives the passphrase to a node.
func (t *Terminal) Unlock(ctx context.Context, c *api.Client, fromPipe bool) error {
	return t.withPassphrase(fromPipe, func(passphrase string) error {
		_, err := api.Call(ctx, c, computerapi.UnlockRoute, computerapi.UnlockRequest{Passphrase: passphrase})
		return err
	})
}

// retryUnlocked calls do. If the keys are locked, it unlocks them and calls it again.
func (t *Terminal) retryUnlocked(ctx context.Context, c *api.Client, do func() error) error {
	if err := do(); err == nil || api.AsError(err).Code != keys.Locked {
		return err
	}
	if err := t.Unlock(ctx, c, false); err != nil {
		return err
	}
	return do()
}
