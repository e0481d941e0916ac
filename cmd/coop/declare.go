package main

import (
	"context"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/node/wish"
	"coop/ui/api"
)

// A plain command fills one request from its arguments and flags, sends it and prints the result. It is declared with
// [signCmd], [queryCmd] or [listCmd]. A command that prompts, reads files or sends several requests has its own RunE.

// inputs binds the arguments and flags of a command to the fields of its request.
type inputs struct {
	*pflag.FlagSet
	cmd *cobra.Command

	required []*string
	rest     func([]string) // receives the arguments after the required ones
	count    cobra.PositionalArgs
	checks   []func(*terminal) error // run in order, once all fields are set
}

// arg binds the next arguments, which are required.
func (in *inputs) arg(fields ...*string) {
	in.required = append(in.required, fields...)
	in.count = cobra.ExactArgs(len(in.required))
}

// optional binds a last argument that may be left out.
func (in *inputs) optional(field *string) {
	in.words(field, 0)
	in.count = cobra.RangeArgs(len(in.required), len(in.required)+1)
}

// remaining binds all further arguments, of which there must be at least least.
func (in *inputs) remaining(field *[]string, least int) {
	in.rest = func(a []string) { *field = a }
	in.count = cobra.MinimumNArgs(len(in.required) + least)
}

// words is like remaining, and joins the arguments with spaces.
func (in *inputs) words(field *string, least int) {
	in.rest = func(a []string) { *field = strings.Join(a, " ") }
	in.count = cobra.MinimumNArgs(len(in.required) + least)
}

// orStdin makes the value "-" of a bound field stand for the text on standard input.
func (in *inputs) orStdin(field *string) {
	in.checks = append(in.checks, func(t *terminal) (err error) {
		*field, err = t.readText(*field)
		return err
	})
}

// oneOf limits the values of the flag with the given name.
func (in *inputs) oneOf(flag string, values ...string) {
	in.checks = append(in.checks, func(*terminal) error {
		return oneOf(flag, in.Lookup(flag).Value.String(), values...)
	})
}

// flagOrNil binds a flag to a field that stays nil unless the flag is given. It returns the result of define, which is
// a method such as in.String.
func flagOrNil[T any](in *inputs, define func(string, T, string) *T, field **T, name, help string) *T {
	var zero T
	value := define(name, zero, help)
	in.checks = append(in.checks, func(*terminal) error {
		*field = ifGiven(in.cmd, name, value)
		return nil
	})
	return value
}

// declare completes c as a command that fills a request and passes it to run. If bind is nil, the command takes no
// arguments and the request is the zero value.
func declare[R any](
	t *terminal, c *cobra.Command, bind func(*R, *inputs), run func(context.Context, R) error,
) *cobra.Command {
	var request R
	in := &inputs{FlagSet: c.Flags(), cmd: c, count: cobra.NoArgs}
	if bind != nil {
		bind(&request, in)
	}
	in.runFilled(t, func(ctx context.Context) error { return run(ctx, request) })
	return c
}

// runFilled makes the command fill its fields and then call run. Inlined, it would be compiled for every command.
//
//go:noinline
func (in *inputs) runFilled(t *terminal, run func(context.Context) error) {
	in.cmd.Args = args(in.count)
	in.cmd.RunE = func(c *cobra.Command, a []string) error {
		if err := in.fill(t, a); err != nil {
			return err
		}
		return run(c.Context())
	}
}

func (in *inputs) fill(t *terminal, a []string) error {
	for i, field := range in.required {
		*field = a[i]
	}
	if in.rest != nil {
		in.rest(a[len(in.required):])
	}
	for _, check := range in.checks {
		if err := check(t); err != nil {
			return err
		}
	}
	return nil
}

// signCmd completes c as a command that signs a W, and then prints the confirmation done and the next steps.
func signCmd[W wish.Wish](
	t *terminal, c *cobra.Command, bind func(*W, *inputs), done string, next ...string,
) *cobra.Command {
	return declare(t, c, bind, func(ctx context.Context, w W) error { return t.sign(ctx, w, done, next...) })
}

// queryCmd completes c as a command that calls a route and prints the response, as JSON or with print.
func queryCmd[Q, A any](
	t *terminal, r api.Route[Q, A], print func(*terminal, A), c *cobra.Command, bind func(*Q, *inputs),
) *cobra.Command {
	return declare(t, c, bind, func(ctx context.Context, q Q) error {
		return callAndPrint(t, ctx, r, q, func(out A) { print(t, out) })
	})
}

// listCmd is like [queryCmd] for a paged list, and prints all its pages as one.
func listCmd[Q, A any](
	t *terminal, r api.Route[Q, A], print func(*terminal, A), c *cobra.Command, bind func(*Q, *inputs),
) *cobra.Command {
	return declare(t, c, bind, func(ctx context.Context, q Q) error {
		return printAllPages(t, ctx, r, q, func(out A) { print(t, out) })
	})
}

// bindID binds the only argument of a command that shows one thing.
func bindID(q *api.IDQ, in *inputs) { in.arg(&q.ID) }

// bindWho binds the optional argument of a command about one person, who is the user by default.
func bindWho(q *api.WhoQ, in *inputs) { in.optional(&q.Who) }
