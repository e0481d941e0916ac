package computer

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/node/crosscheck"
	"coop/node/files"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/automerge"
	"coop/ui/automerge/engine"
)

func automergeCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: cli.AutomergeCommand, Short: "Share documents with Automerge apps"}
	c.AddCommand(&cobra.Command{
		Use: "serve", Short: "Let Automerge apps on this computer read and edit documents",
		Args: cli.Args(cobra.NoArgs),
		Long: `Prints a WebSocket address for automerge-repo and the URL of an index document, then runs
until Ctrl-C. An app with that address can read listings, drafts, proposals and payments,
and edit drafts and your listings in your name. Coop must be running.`,
		RunE: func(c *cobra.Command, _ []string) error { return serveAutomerge(t, c.Context()) },
	}, &cobra.Command{
		Use: "start", Short: "Keep the Automerge bridge on whenever Coop runs", Args: cli.Args(cobra.NoArgs),
		Long: `Like "coop automerge serve", but returns at once. The bridge stays on, also after Coop is
restarted, until "coop automerge stop". Run it again to see the address.`,
		RunE: func(c *cobra.Command, _ []string) error { return startAutomerge(t, c.Context()) },
	}, &cobra.Command{
		Use: "stop", Short: "Turn the Automerge bridge off", Args: cli.Args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error { return stopAutomerge(t, c.Context()) },
	}, &cobra.Command{
		Use: cli.EngineCommand, Short: "Run Automerge for the bridge (for internal use)", Hidden: true,
		Args: cli.Args(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error { return engine.Main() },
	})
	cli.RejectUnknownSubcommands(c, func(c *cobra.Command) error {
		if isPipe(t.In) { // a node's consistency check; one that has run since before an update starts it this way too
			return crosscheck.Main()
		}
		return c.Help()
	})
	return c
}

func isPipe(in io.Reader) bool {
	f, _ := in.(*os.File)
	info, err := f.Stat()
	return err == nil && info.Mode().Type() == fs.ModeNamedPipe
}

// checkCanServe returns why no bridge can serve apps now, or nil.
func checkCanServe(t *cli.Terminal) error {
	if !document.HasAutomerge {
		return reason.New("automerge/none")
	}
	if !t.IsRunning() {
		return cli.ErrNotRunning()
	}
	return nil
}

func serveAutomerge(t *cli.Terminal, ctx context.Context) error {
	if err := checkCanServe(t); err != nil {
		return err
	}
	err := t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
		return api.Follow(ctx, c, automerge.ServeR, api.Nothing{}, func(at automerge.Address) error {
			return t.PrintResult(at, func() {
				fmt.Fprintf(t.Out, "%s\n%s\n", at.Socket, at.Index)
				t.Note("✓ apps with this address can edit in your name. Press Ctrl-C to stop")
			})
		})
	})
	if ctx.Err() != nil {
		return nil
	}
	return err
}

func startAutomerge(t *cli.Terminal, ctx context.Context) error {
	if err := checkCanServe(t); err != nil {
		return err
	}
	return t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
		at, err := api.Send(ctx, c, automerge.StartR, api.Nothing{}, http.NoBody)
		if err != nil {
			return err
		}
		return t.PrintResult(at, func() {
			fmt.Fprintf(t.Out, "%s\n%s\n", at.Socket, at.Index)
			t.Note("✓ apps with this address can edit in your name, until you run coop automerge stop")
		})
	})
}

func stopAutomerge(t *cli.Terminal, ctx context.Context) error {
	return t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
		out, err := api.Send(ctx, c, automerge.StopR, api.Nothing{}, http.NoBody)
		if err != nil {
			return err
		}
		return t.PrintResult(out, func() { t.Note("✓ the Automerge bridge is off") })
	})
}

func exportDocument(t *cli.Terminal, ctx context.Context, id, path string) error {
	route := automerge.ExportR
	if id == "ledger" {
		route = allapi.DocumentRoute
	}
	d, err := cli.CallSlowRoute(t, ctx, route, api.IDRequest{ID: id})
	if err != nil {
		return err
	}
	return t.Export(path, d.Automerge)
}

func importCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "import", Short: "Import edits from a file"}
	c.AddCommand(&cobra.Command{
		Use: "document ID FILE", Short: "Import the edits in an exported Automerge file",
		Args: cli.Args(cobra.ExactArgs(2)),
		Long: `Saves the edits that another program made to a file from "coop export document", and keeps
what members have changed since. FILE is then replaced by a fresh export. Importing the
same edits again changes nothing. Use - for standard input.`,
		RunE: func(c *cobra.Command, a []string) error { return importDocument(t, c.Context(), a[0], a[1]) },
	})
	return c
}

func importDocument(t *cli.Terminal, ctx context.Context, id, path string) error {
	file, err := t.ReadInput(path, automerge.MaxInputBytes)
	if err != nil {
		return err
	}
	var out automerge.Imported
	err = t.WithClient(ctx, func(ctx context.Context, c *api.Client) (err error) {
		out, err = api.Send(ctx, c, automerge.ImportR, api.IDRequest{ID: id}, bytes.NewReader(file))
		return err
	})
	if err != nil {
		return err
	}
	if err := writeBack(path, out.File); err != nil {
		t.Note("! the edits were imported, but %s was not updated: %v", path, err)
	}
	out.File = nil
	return t.PrintResult(out, func() {
		if len(out.IDs) > 0 {
			t.Note("✓ edits imported")
		} else if len(out.Dropped) == 0 {
			t.Note("✓ the file has no new edits")
		}
		for _, f := range out.Dropped {
			t.Note("! Coop keeps only plain text, so this formatting was not imported: %q", f.String())
		}
		if out.Conflicts {
			t.Note("! the document has conflicting edits. Open it in Coop and choose one wording")
		}
	})
}

// writeBack replaces the content of a regular file, and keeps its permissions and the links to it.
func writeBack(path string, content []byte) error {
	if path == "-" {
		return nil
	}
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return err
	}
	if path, err = filepath.EvalSymlinks(path); err != nil {
		return err
	}
	return files.Replace(path, info.Mode().Perm(), func(to io.Writer) error {
		_, err := to.Write(content)
		return err
	})
}
