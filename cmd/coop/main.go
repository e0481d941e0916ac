// Command coop runs one member's node, and is that member's command-line interface
// to it. Only this package and those below it know about flags and exit
// statuses. Package host runs the node, and commands talk to it through package api.
//
// The commands are in six areas under internal, on the kit in internal/cli.
package main

import (
	"context"
	"errors"
	"io"
	"log"
	"os"
	"os/signal"
	"runtime/debug"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/layout"
	"coop/ui/api"
	"coop/ui/words"
)

func main() { os.Exit(run()) }

func run() int {
	info, _ := debug.ReadBuildInfo()
	version = resolveVersion(version, info)
	log.SetOutput(io.Discard)    // libraries use it for peer errors, which the node reports itself
	cobra.MousetrapHelpText = "" // on Windows, a double click opens the web UI
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	t := cli.NewTerminal(os.Stdin, os.Stdout, os.Stderr, os.Getenv)
	context.AfterFunc(ctx, func() {
		stop() // a second signal ends the program at once
		if abort := t.AbortPrompt.Load(); abort != nil {
			(*abort)()
		}
	})
	return execute(ctx, t, layout.StripIsolates(os.Args[1:]))
}

// execute runs one command and returns its exit status.
func execute(ctx context.Context, t *cli.Terminal, args []string) int {
	root := newRoot(t)
	root.SetArgs(args)
	t.NoPrompt = len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd)
	err := root.ExecuteContext(ctx)
	if err == nil && t.WriteErr != nil {
		err = cli.Failure(words.Failed, "", "the output could not be written: %v", t.WriteErr)
	}
	if err == nil {
		return cli.ExitOK
	}
	// Ctrl-C also stops the command's own node, and the command may notice that first.
	if errors.Is(err, context.Canceled) || (ctx.Err() != nil && api.AsError(err).Code == "node/closed") {
		return cli.ExitInterrupted
	}
	return t.Fail(err)
}
