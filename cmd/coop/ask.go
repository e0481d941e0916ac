package main

import (
	"context"
	"slices"
	"strings"

	"coop/node/wish"
	"coop/ui/api"
)

// talk calls f with a client for the node, applying --once. If f fails because the
// keys are locked, it unlocks them and calls f again.
func (t *terminal) talk(ctx context.Context, f func(context.Context, *api.Client) error) error {
	client, done, err := t.connect(ctx)
	if err != nil {
		return err
	}
	defer done()
	if t.once != "" {
		ctx = api.WithOnce(ctx, t.once)
	}
	err = t.retryUnlocked(ctx, client, func() error { return f(ctx, client) })
	if err != nil && api.AsError(err).Code == "node/older-version" {
		return hinted(err, "stop it with `coop down`, then run `coop upgrade`")
	}
	return err
}

// ask calls a route of the node.
func ask[Q, A any](t *terminal, ctx context.Context, r api.Route[Q, A], q Q) (out A, err error) {
	err = t.talk(ctx, func(ctx context.Context, c *api.Client) (err error) {
		out, err = api.Ask(ctx, c, r, q)
		return err
	})
	return out, err
}

// do executes a command.
func (t *terminal) do(ctx context.Context, w wish.Wish) (out api.Made, err error) {
	err = t.talk(ctx, func(ctx context.Context, c *api.Client) (err error) {
		out, err = c.Do(ctx, w)
		return err
	})
	return out, err
}

// try returns the error that a command would fail with, or nil. It signs nothing.
func (t *terminal) try(ctx context.Context, w wish.Wish) error {
	return t.talk(ctx, func(ctx context.Context, c *api.Client) error { return c.Try(ctx, w) })
}

// tell calls a route that has no response, and prints a confirmation.
func (t *terminal) tell(ctx context.Context, r api.Route[api.Nothing, api.Nothing], did string) error {
	out, err := ask(t, ctx, r, api.Nothing{})
	if err != nil {
		return err
	}
	return t.answer(out, func() { t.note("✓ %s", t.label(did)) })
}

// whole is like [ask] for a paged list, and returns all its pages as one.
func whole[Q, A any](t *terminal, ctx context.Context, r api.Route[Q, A], q Q) (all A, err error) {
	err = t.talk(ctx, func(ctx context.Context, c *api.Client) (err error) {
		all, err = pages(ctx, c, r, q)
		return err
	})
	return all, err
}

// pages is like [whole] with a given client. See [api.Whole].
func pages[Q, A any](ctx context.Context, c *api.Client, r api.Route[Q, A], q Q) (A, error) {
	return api.Whole(q, func(q Q) (A, error) { return api.Ask(ctx, c, r, q) })
}

// oneOf returns a usage error unless a flag's value is empty or among all.
func oneOf(flag, typed string, all ...string) error {
	if typed == "" || slices.Contains(all, typed) {
		return nil
	}
	return usage("--%s must be one of %s, not %q", flag, strings.Join(all, ", "), typed)
}
