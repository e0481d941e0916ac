package main

import (
	"bytes"
	"context"
	"io"
	"os"
	"strings"
	"time"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/layout"
)

// These are exported for the tests in package main_test.
var (
	Run           = run
	ExitCodesText = exitCodesText
)

func noEnv(string) string { return "" }

// Said returns how a text is printed as a note and as an error.
func Said(text string) (note, failed string) {
	var a, b bytes.Buffer
	(&cli.Terminal{Err: &a}).Note("  %s", text)
	(&cli.Terminal{Err: &b}).Fail(cli.UsageError("%s", text))
	return a.String(), b.String()
}

// OnTerminal returns a table, a labelled field and JSON as a terminal shows them.
func OnTerminal(head []string, rows [][]string) (table, fields, json string) {
	var a, b, c bytes.Buffer
	(&cli.Terminal{Out: layout.Isolator{Writer: &a}, Getenv: noEnv, TTY: true, Width: cli.DefaultWidth}).PrintTable(head, rows)
	(&cli.Terminal{Out: layout.Isolator{Writer: &b}, Getenv: noEnv, TTY: true}).PrintFields("who", rows[0][0])
	_ = (&cli.Terminal{Out: layout.Isolator{Writer: &c}, TTY: true, JSON: true}).PrintResult(struct{ Who string }{rows[0][0]}, nil)
	return a.String(), b.String(), c.String()
}

// Execute runs one command on a data folder, in this process, and returns its output.
func Execute(home string, args ...string) (out, errs string, status int) {
	return ExecuteAt(time.Now, home, args...)
}

// ExecuteAt is like Execute with a given clock.
func ExecuteAt(now func() time.Time, home string, args ...string) (out, errs string, status int) {
	var o, e bytes.Buffer
	t := cli.NewTerminal(strings.NewReader(""), &o, &e, func(name string) string {
		if name == "COOP_HOME" {
			return home
		}
		return ""
	})
	t.Now = now
	status = execute(context.Background(), t, args)
	return o.String(), e.String(), status
}

// AskSecret prompts on errs and reads a secret from in.
func AskSecret(in io.Reader, errs io.Writer) (string, error) {
	return cli.NewTerminal(in, io.Discard, errs, func(string) string { return "" }).ReadSecret("Secret: ")
}

// RunAt is like Run with a given clock.
func RunAt(now func() time.Time) int {
	t := cli.NewTerminal(os.Stdin, os.Stdout, os.Stderr, os.Getenv)
	t.Now = now
	return execute(context.Background(), t, os.Args[1:])
}
