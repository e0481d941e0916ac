package main

import (
	"context"

	"coop/node/wish"
	"coop/ui/api"
)

// withClient calls f with a client for the node, applying --once. If f fails because the
// keys are locked, it unlocks them and calls f again.
func (t *terminal) withClient(ctx context.Context, f func(context.Context, *api.Client) error) error {
	client, done, err := t.connect(ctx)
	if err != nil {
		return err
	}
	defer done()
	if ctx, err = t.behalfContext(ctx, client); err != nil {
		return err
	}
	if t.idempotencyKey != "" {
		ctx = api.WithOnce(ctx, t.idempotencyKey)
	}
	err = t.retryUnlocked(ctx, client, func() error { return f(ctx, client) })
	if err != nil && api.AsError(err).Code == "node/older-version" {
		return withHint(err, "stop it with `coop down`, then run `coop upgrade`")
	}
	return err
}

// callRoute calls a route of the node.
func callRoute[Q, A any](t *terminal, ctx context.Context, r api.Route[Q, A], q Q) (out A, err error) {
	err = t.withClient(ctx, func(ctx context.Context, c *api.Client) (err error) {
		out, err = api.Ask(ctx, c, r, q)
		return err
	})
	return out, err
}

// do executes a command.
func (t *terminal) do(ctx context.Context, w wish.Wish) (out api.Made, err error) {
	err = t.withClient(ctx, func(ctx context.Context, c *api.Client) (err error) {
		out, err = c.Do(ctx, w)
		return err
	})
	return out, err
}

// try returns the error that a command would fail with, or nil. It signs nothing.
func (t *terminal) try(ctx context.Context, w wish.Wish) error {
	return t.withClient(ctx, func(ctx context.Context, c *api.Client) error { return c.Try(ctx, w) })
}

// callAndConfirm calls a route that has no response, and prints a confirmation.
func (t *terminal) callAndConfirm(ctx context.Context, r api.Route[api.Nothing, api.Nothing], did string) error {
	out, err := callRoute(t, ctx, r, api.Nothing{})
	if err != nil {
		return err
	}
	return t.printResult(out, func() { t.note("✓ %s", t.label(did)) })
}

// callAllPages is like [callRoute] for a paged list, and returns all its pages as one.
func callAllPages[Q, A any](t *terminal, ctx context.Context, r api.Route[Q, A], q Q) (all A, err error) {
	err = t.withClient(ctx, func(ctx context.Context, c *api.Client) (err error) {
		all, err = fetchAllPages(ctx, c, r, q)
		return err
	})
	return all, err
}

// fetchAllPages is like [callAllPages] with a given client. See [api.Whole].
func fetchAllPages[Q, A any](ctx context.Context, c *api.Client, r api.Route[Q, A], q Q) (A, error) {
	return api.Whole(q, func(q Q) (A, error) { return api.Ask(ctx, c, r, q) })
}

// callAndPrint runs a query and prints its response, as JSON or with print.
func callAndPrint[Q, A any](t *terminal, ctx context.Context, r api.Route[Q, A], q Q, print func(A)) error {
	out, err := callRoute(t, ctx, r, q)
	if err != nil {
		return err
	}
	return t.printResult(out, func() { print(out) })
}

// printAllPages is like [callAndPrint] for a paged list.
func printAllPages[Q, A any](t *terminal, ctx context.Context, r api.Route[Q, A], q Q, print func(A)) error {
	out, err := callAllPages(t, ctx, r, q)
	if err != nil {
		return err
	}
	return t.printResult(out, func() { print(out) })
}
