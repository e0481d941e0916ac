package computer

import (
	"context"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/reason"
	"coop/node/keys"
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

// protections describes each way of protecting the keys.
var protections = map[string]string{
	keys.GuardNone:       cli.Msg("your keys are not protected: anyone with this disk can sign as you"),
	keys.GuardKeyring:    cli.Msg("your keys are protected by the system keyring, and unlock when you log in"),
	keys.GuardPassphrase: cli.Msg("your keys are protected by a passphrase, and lock after 15 minutes without signing"),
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

func keysCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "keys", Short: "Protect your keys on this computer"}
	c.AddCommand(cli.QueryCmd(t, computerapi.KeysRoute, printKeys, &cobra.Command{
		Use: "show", Short: "Show how your keys are protected",
	}, nil), &cobra.Command{
		Use: "protect keyring|passphrase|none", Short: "Encrypt your keys on this disk", Long: protectLong,
		Args:      cli.Args(cobra.ExactArgs(1)),
		ValidArgs: []string{keys.GuardKeyring, keys.GuardPassphrase, keys.GuardNone},
		RunE:      func(c *cobra.Command, a []string) error { return protectKeys(t, c.Context(), a[0]) },
	}, &cobra.Command{
		Use: "lock", Short: "Lock your keys until you enter the passphrase", Args: cli.Args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.IsRunning() {
				return cli.ErrNotRunning()
			}
			return t.CallAndConfirm(c.Context(), computerapi.LockRoute, "locked")
		},
	}, &cobra.Command{
		Use: "unlock", Short: "Unlock your keys while Coop is running", Args: cli.Args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.IsRunning() {
				return cli.ErrNotRunning()
			}
			return t.WithClient(c.Context(), func(ctx context.Context, c *api.Client) error {
				if err := t.Unlock(ctx, c, true); err != nil {
					return err
				}
				return t.PrintResult(api.Nothing{}, func() { t.Note("✓ unlocked") })
			})
		},
	})
	return c
}

func printKeys(t *cli.Terminal, out computerapi.KeysResponse) {
	state, spare := "", t.Tr("no spare recovery phrase; create one with `coop words spare`")
	if out.Locked {
		state = t.Tr("locked")
	}
	if out.Spare {
		spare = t.Tr("you have a spare recovery phrase")
	}
	t.PrintFields("protection", t.Label(protections[out.Guard]), "status", state, "spare", spare)
}

func protectKeys(t *cli.Terminal, ctx context.Context, guard string) error {
	if protections[guard] == "" {
		return cli.UsageError("the protection must be keyring, passphrase or none, not %q", guard)
	}
	return t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
		now, err := api.Call(ctx, c, computerapi.KeysRoute, api.Nothing{})
		if err == nil && now.Guard == keys.GuardPassphrase {
			err = t.Unlock(ctx, c, true)
		}
		q := computerapi.ProtectRequest{Guard: guard, Before: t.KnownPassphrase}
		if err == nil && guard == keys.GuardPassphrase {
			q.Passphrase, err = newPassphrase(t)
		}
		if err == nil {
			_, err = api.Call(ctx, c, computerapi.ProtectRoute, q)
		}
		if err != nil {
			return err
		}
		return t.PrintResult(api.Nothing{}, func() {
			t.Note("✓ %s", t.Label(protections[guard]))
			if guard == keys.GuardPassphrase {
				t.Note("  Coop now needs the passphrase to start: it waits for it after login, and fails from a timer")
			}
			if guard != keys.GuardNone {
				t.Note("  next: write down your recovery phrase; it is the only way back in if you are locked out")
			}
		})
	})
}

// newPassphrase asks the user twice, or reads one line from a pipe.
func newPassphrase(t *cli.Terminal) (string, error) {
	first, err := t.ReadSecret("New passphrase: ")
	if err != nil || !t.CanPrompt() {
		return first, err
	}
	second, err := t.ReadLine("Repeat the passphrase: ", true)
	if err == nil && first != second {
		err = reason.New("keys/two-passphrases")
	}
	return first, err
}
