package books

import (
	"bytes"
	"cmp"
	"context"
	"os"
	"path/filepath"
	"strconv"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

// addAttachmentCommands adds the commands for attachments.
func addAttachmentCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{Use: "attachment", Short: "Attach, list and save receipts and other files"}
	c.AddCommand(
		attachmentAddCmd(t),
		cli.ListCmd(t, booksapi.AttachmentsRoute, printAttachments, &cobra.Command{
			Use: "list [ID]", Short: "List all attached files, or those of a proposal or meeting",
		}, func(q *booksapi.AttachmentsRequest, in *cli.Inputs) {
			in.Optional(&q.Of)
			in.StringVar(&q.Search, "search", "", "words in the description or the file name")
			in.BoolVar(&q.Missing, "missing", false, "only attachments with a file that is not on this computer")
		}),
		attachmentSaveCmd(t),
	)
	root.AddCommand(c)
}

func attachmentAddCmd(t *cli.Terminal) *cobra.Command {
	var f attachmentFlags
	c := &cobra.Command{
		Use: "add ID FILE...", Short: "Attach pictures, PDF or XML files to a proposal or meeting",
		Args:    cli.Args(cobra.MinimumNArgs(2)),
		Example: `coop attachment add 3f2a quote.pdf roof.jpg --description "The roofer's quote"`,
		RunE: func(c *cobra.Command, a []string) error {
			f.attach = a[1:]
			attached, err := f.read(t, c, nil)
			if err != nil {
				return err
			}
			return t.Sign(c.Context(), payments.Attach{To: a[0], Attached: attached}, "files attached")
		},
	}
	f.addDescription(c)
	return c
}

func attachmentSaveCmd(t *cli.Terminal) *cobra.Command {
	type request struct{ id, folder string }
	c := &cobra.Command{Use: "save ID [FOLDER]", Short: "Save the files of an attachment, without overwriting any"}
	return cli.Declare(t, c, func(r *request, in *cli.Inputs) {
		in.Required(&r.id)
		in.Optional(&r.folder)
	}, func(ctx context.Context, r request) error {
		return t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
			paths, err := saveAttachment(ctx, c, r.id, filepath.Clean(r.folder))
			if err != nil {
				return err
			}
			return t.PrintResult(map[string][]string{"files": paths}, func() {
				for _, path := range paths {
					t.Note("✓ saved to %s", path)
				}
			})
		})
	})
}

// saveAttachment writes nothing unless all files are here and their names are free, so that it can be repeated.
func saveAttachment(ctx context.Context, c *api.Client, id, folder string) (paths []string, err error) {
	a, err := api.Call(ctx, c, booksapi.AttachmentRoute, api.IDRequest{ID: id})
	if err != nil {
		return nil, err
	} else if len(a.Files) == 0 {
		return nil, reason.New("attachment/number", 1, 0)
	}
	var contents [][]byte
	for i, name := range a.FileNames() {
		path := filepath.Join(folder, name)
		if _, err := os.Lstat(path); err == nil {
			return nil, cli.ErrExists(path)
		}
		data, missing := FetchAttachedFile(ctx, c, a.ID, i) // carries on, so that the node fetches them all
		paths, contents, err = append(paths, path), append(contents, data), cmp.Or(err, missing)
	}
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return nil, cli.UsageError("%v", err)
	}
	for i := 0; i < len(paths) && err == nil; i++ {
		err = cli.WriteNew(paths[i], contents[i])
	}
	return paths, err
}

// FetchAttachedFile returns the content of one file of an attachment.
func FetchAttachedFile(ctx context.Context, c *api.Client, id record.ID, index int) ([]byte, error) {
	var data bytes.Buffer
	_, err := api.Fetch(ctx, c, booksapi.AttachedFileRoute,
		booksapi.AttachedFileRequest{ID: id.String(), Number: index + 1},
		&data)
	return data.Bytes(), err
}

func printAttachments(t *cli.Terminal, out booksapi.AttachmentsResponse) {
	var rows [][]string
	for _, a := range out.Attachments {
		for _, f := range a.Files {
			status := t.Cell("stored")
			if !f.Here {
				status = t.Cell("not-stored")
			}
			rows = append(rows, []string{
				t.ID(a.ID.String()), t.When(a.Time), cli.Line(a.By.Name), cli.Line(f.Name),
				t.Number(strconv.Itoa(f.Size)),
				status, cli.Line(a.Description),
			})
		}
	}
	if len(rows) == 0 {
		t.Note("No attachments.")
		return
	}
	t.PrintTable([]string{"ID", "WHEN", "BY", "NAME", "BYTES", "STATUS", "DESCRIPTION"}, rows)
}

// attachmentWords are the words on screen for attached files.
var attachmentWords = cli.WordTable{"stored": cli.Msg("stored"), "not-stored": cli.Msg("not stored")}
