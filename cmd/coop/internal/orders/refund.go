package orders

import (
	"context"

	"coop/cmd/coop/internal/cli"
	"coop/node/command"
	"coop/ui/api"
)

// signRefund signs a refund. It then asks held whether the refund must wait for a second signer, and says so.
func signRefund[Q, A any](
	t *cli.Terminal, ctx context.Context, cmd command.Command, done string, r api.Route[Q, A], q Q,
	held func(A) *api.Localized,
) error {
	return t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
		made, err := c.Do(ctx, cmd)
		if err != nil {
			return err
		}
		out, err := api.Call(ctx, c, r, q)
		if err != nil || held(out) == nil {
			return t.PrintSigned(made, done)
		}
		defer t.Warn(held(out))
		return t.PrintSigned(made, t.Tr("refund recorded"))
	})
}
