package cli

import (
	"context"
	"reflect"

	"coop/node/command"
	"coop/ui/api"
)

// WithClient calls f with a client for the node, applying --once. If f fails because the
// keys are locked, it unlocks them and calls f again.
func (t *Terminal) WithClient(ctx context.Context, f func(context.Context, *api.Client) error) error {
	client, done, err := t.Connect(ctx)
	if err != nil {
		return err
	}
	defer done()
	if t.OnBehalfOf != "" {
		ctx = api.OnBehalfOf(ctx, t.OnBehalfOf)
	}
	if t.IdempotencyKey != "" {
		ctx = api.WithOnce(ctx, t.IdempotencyKey)
	}
	return t.retryUnlocked(ctx, client, func() error { return f(ctx, client) })
}

// CallRoute calls a route of the node. If a query takes long, it says so.
func CallRoute[Q, A any](t *Terminal, ctx context.Context, r api.Route[Q, A], q Q) (out A, err error) {
	if r.IsQuery() {
		return CallSlowRoute(t, ctx, r, q)
	}
	err = t.WithClient(ctx, func(ctx context.Context, c *api.Client) (err error) {
		out, err = api.Call(ctx, c, r, q)
		return err
	})
	return out, err
}

// CallSlowRoute is like [CallRoute] for any route whose work grows with the history. See [Terminal.NoteWhileBusy].
func CallSlowRoute[Q, A any](t *Terminal, ctx context.Context, r api.Route[Q, A], q Q) (out A, err error) {
	err = t.WithClient(ctx, func(ctx context.Context, c *api.Client) (err error) {
		defer t.NoteWhileBusy(ctx)()
		out, err = api.Call(ctx, c, r, q)
		return err
	})
	return out, err
}

// Do executes a command.
func (t *Terminal) Do(ctx context.Context, cmd command.Command) (out api.CommandResult, err error) {
	err = t.WithClient(ctx, func(ctx context.Context, c *api.Client) (err error) {
		out, err = c.Do(ctx, cmd)
		return err
	})
	return out, err
}

// Try returns the error that a command would fail with, or nil. It signs nothing.
func (t *Terminal) Try(ctx context.Context, cmd command.Command) error {
	return t.WithClient(ctx, func(ctx context.Context, c *api.Client) error { return c.Try(ctx, cmd) })
}

// CallAndConfirm calls a route that has no response, and prints a confirmation.
func (t *Terminal) CallAndConfirm(ctx context.Context, r api.Route[api.Nothing, api.Nothing], did string) error {
	out, err := CallRoute(t, ctx, r, api.Nothing{})
	if err != nil {
		return err
	}
	return t.PrintResult(out, func() { t.Note("✓ %s", t.Label(did)) })
}

// CallAllPages is like [CallRoute] for a paged list, and returns all its pages as one.
func CallAllPages[Q, A any](t *Terminal, ctx context.Context, r api.Route[Q, A], q Q) (all A, err error) {
	err = t.WithClient(ctx, func(ctx context.Context, c *api.Client) (err error) {
		defer t.NoteWhileBusy(ctx)()
		all, err = FetchAllPages(ctx, c, r, q)
		return err
	})
	return all, err
}

// CallShownPages is like [CallAllPages]. If --limit shows only a few rows, it asks for one page with those, or with
// minRows if that is more. The response must have nothing that depends on later pages.
func CallShownPages[Q, A any](t *Terminal, ctx context.Context, r api.Route[Q, A], q Q, minRows int) (A, error) {
	if t.limit.rows == 0 || t.limit.rows > api.MaxPageSize {
		return CallAllPages(t, ctx, r, q)
	}
	reflect.ValueOf(&q).Elem().FieldByName("Limit").SetInt(int64(max(t.limit.rows, minRows)))
	out, err := CallRoute(t, ctx, r, q)
	reflect.ValueOf(&out).Elem().FieldByName("Next").SetZero()
	return out, err
}

// FetchAllPages is like [CallAllPages] with a given client. See [api.Whole].
func FetchAllPages[Q, A any](ctx context.Context, c *api.Client, r api.Route[Q, A], q Q) (A, error) {
	return api.Whole(q, func(q Q) (A, error) { return api.Call(ctx, c, r, q) })
}

// CallAndPrint runs a query and prints its response, as JSON or with print.
func CallAndPrint[Q, A any](t *Terminal, ctx context.Context, r api.Route[Q, A], q Q, print func(A)) error {
	out, err := CallRoute(t, ctx, r, q)
	if err != nil {
		return err
	}
	return t.PrintResult(out, func() { print(out) })
}

// PrintAllPages is like [CallAndPrint] for a paged list.
func PrintAllPages[Q, A any](t *Terminal, ctx context.Context, r api.Route[Q, A], q Q, print func(A)) error {
	out, err := CallAllPages(t, ctx, r, q)
	if err != nil {
		return err
	}
	return t.PrintResult(out, func() { print(out) })
}
