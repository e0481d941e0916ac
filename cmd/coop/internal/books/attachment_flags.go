package books

import (
	"bytes"
	"context"
	"io"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/reason"
	"coop/crdt/rules/attachment"
	"coop/node"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

// attachmentFlags are the flags with which a command describes something and attaches files to it.
type attachmentFlags struct {
	description    *string // nil if the command has no such flag
	attach, detach []string
}

// add declares all the flags.
func (f *attachmentFlags) add(c *cobra.Command) {
	f.addDescription(c)
	f.addFiles(c)
}

func (f *attachmentFlags) addDescription(c *cobra.Command) {
	f.description = c.Flags().String("description", "", "a description that every member can read")
}

// addFiles declares only the flags for files.
func (f *attachmentFlags) addFiles(c *cobra.Command) {
	c.Flags().StringArrayVar(&f.attach, "attach", nil, "a picture, PDF or XML file to attach; can be repeated")
	c.Flags().StringArrayVar(&f.detach, "detach", nil, "in a correction, the name of an attached file to leave out")
}

// read stores the new files on the node and returns what the flags change. was is what is being corrected, or nil.
func (f *attachmentFlags) read(
	t *cli.Terminal, c *cobra.Command, was *booksapi.Attached,
) (cmd payments.Attached, err error) {
	cmd.Description = cli.IfGiven(c, "description", f.description)
	if len(f.attach)+len(f.detach) == 0 {
		return cmd, nil
	}
	references, err := f.kept(was)
	if err != nil {
		return cmd, err
	}
	if len(references)+len(f.attach) > attachment.MaxFiles {
		return cmd, reason.New("attachment/many-files", attachment.MaxFiles)
	}
	for _, path := range f.attach {
		file, err := addAttachment(t, c.Context(), path)
		if err != nil {
			return cmd, err
		}
		references = append(references, file.Reference)
	}
	cmd.Attachments = &references
	return cmd, nil
}

// kept returns the references of the files of was that --detach does not name.
func (f *attachmentFlags) kept(was *booksapi.Attached) ([]string, error) {
	var names []string
	if was != nil {
		names = was.FileNames()
	}
	for _, name := range f.detach {
		if !slices.Contains(names, name) {
			return nil, cli.UsageError("--detach: no attached file is named %q", name)
		}
	}
	references := []string{}
	for i, name := range names {
		if !slices.Contains(f.detach, name) {
			references = append(references, was.Files[i].Reference)
		}
	}
	return references, nil
}

func addAttachment(t *cli.Terminal, ctx context.Context, path string) (file booksapi.AttachedFile, err error) {
	data, err := t.ReadInputWith(path, func(in io.Reader) ([]byte, error) {
		return node.ReadFileToAttach(filepath.Base(path), in)
	})
	if err != nil {
		return file, err
	}
	err = t.WithClient(ctx, func(ctx context.Context, c *api.Client) (err error) {
		q := booksapi.AddAttachmentRequest{Name: filepath.Base(path)}
		file, err = api.Send(ctx, c, booksapi.AddAttachmentRoute, q, bytes.NewReader(data))
		return err
	})
	return file, err
}
