package main

import (
	"context"
	"slices"
	"strings"

	"coop/node/wish"
	"coop/ui/api"
)

// talk lets f talk to the node of this home. What f wants done counts once where --once says so.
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

// ask asks the node of this home a question.
func ask[Q, A any](t *terminal, ctx context.Context, r api.Route[Q, A], q Q) (out A, err error) {
	err = t.talk(ctx, func(ctx context.Context, c *api.Client) (err error) {
		out, err = api.Ask(ctx, c, r, q)
		return err
	})
	return out, err
}

// do has a wish done.
func (t *terminal) do(ctx context.Context, w wish.Wish) (out api.Made, err error) {
	err = t.talk(ctx, func(ctx context.Context, c *api.Client) (err error) {
		out, err = c.Do(ctx, w)
		return err
	})
	return out, err
}

// try says why a wish would be refused, or nil. Nothing is signed.
func (t *terminal) try(ctx context.Context, w wish.Wish) error {
	return t.talk(ctx, func(ctx context.Context, c *api.Client) error { return c.Try(ctx, w) })
}

// tell has the node do something that has no answer, and says that it is done.
func (t *terminal) tell(ctx context.Context, r api.Route[api.Nothing, api.Nothing], did string) error {
	out, err := ask(t, ctx, r, api.Nothing{})
	if err != nil {
		return err
	}
	return t.answer(out, func() { t.note("✓ %s", t.label(did)) })
}

// whole asks for a list that comes in pages, and returns all of it as if it were one.
func whole[Q, A any](t *terminal, ctx context.Context, r api.Route[Q, A], q Q) (all A, err error) {
	err = t.talk(ctx, func(ctx context.Context, c *api.Client) (err error) {
		all, err = pages(ctx, c, r, q)
		return err
	})
	return all, err
}

// pages goes over the pages of a list, see api.Whole.
func pages[Q, A any](ctx context.Context, c *api.Client, r api.Route[Q, A], q Q) (A, error) {
	return api.Whole(q, func(q Q) (A, error) { return api.Ask(ctx, c, r, q) })
}

// oneOf says what can be typed behind a flag, where something else was.
func oneOf(flag, typed string, all ...string) error {
	if typed == "" || slices.Contains(all, typed) {
		return nil
	}
	return usage("--%s is one of %s, not %q", flag, strings.Join(all, ", "), typed)
}
