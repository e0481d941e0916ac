package main

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"iter"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/listing"
	"coop/crdt/text"
	"coop/ui/api"
)

func exportCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "export", Short: "Export data to files", GroupID: "node"}
	c.AddCommand(&cobra.Command{
		Use: "document ID FILE", Short: "Export a listing, a draft or the ledger as an Automerge file",
		Args: args(cobra.ExactArgs(2)),
		Long: `Exports a document and its history in the Automerge format, for use in other programs.
ID identifies a listing, a draft or a proposal. Use the word "ledger" as the ID to export
all confirmed accounts and payments; that file is identical on all synced devices.

` + newFileHelp,
		RunE: func(c *cobra.Command, a []string) error {
			d, err := callRoute(t, c.Context(), api.DocumentR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.export(a[1], d.Automerge)
		},
	}, &cobra.Command{
		Use: "listings FILE", Short: "Export your listings as a CSV file", Args: args(cobra.ExactArgs(1)),
		Long: `Exports your listings, including closed ones. Edit the file in a spreadsheet, then apply
the changes with "coop listing import". The last column, "apart", shows conflicting edits.

` + newFileHelp,
		RunE: func(c *cobra.Command, a []string) error { return exportListings(t, c.Context(), a[0]) },
	}, &cobra.Command{
		Use: "decision ID FILE", Short: "Export an audit file for a decision", Args: args(cobra.ExactArgs(2)),
		Long: auditFileHelp, ValidArgsFunction: t.completeWith(completeProposals),
		RunE: func(c *cobra.Command, a []string) error {
			return exportEvidence(t, c.Context(), api.EvidenceQ{Decision: a[0]}, a[1])
		},
	}, &cobra.Command{
		Use: "record ID FILE", Short: "Export an audit file for a record", Args: args(cobra.ExactArgs(2)),
		Long: auditFileHelp,
		RunE: func(c *cobra.Command, a []string) error {
			return exportEvidence(t, c.Context(), api.EvidenceQ{Record: a[0]}, a[1])
		},
	}, &cobra.Command{
		Use: "ledger FILE", Short: "Export an audit file for all balances", Args: args(cobra.ExactArgs(1)),
		Long: auditFileHelp,
		RunE: func(c *cobra.Command, a []string) error {
			return exportEvidence(t, c.Context(), api.EvidenceQ{Ledger: true}, a[0])
		},
	}, exportPhotoCmd(t), exportAllCmd(t))
	return c
}

// Help paragraphs that several commands share.
const (
	newFileHelp     = "FILE must not exist yet. Use - for standard output."
	privateFileHelp = "The export is not encrypted. Share it only with people allowed to see the co-op's records."
	auditFileHelp   = `Exports the co-op's signed records. Anyone can check the result with "coop verify FILE",
without joining the co-op or trusting the person who exported it.

The file shows every member's name, votes and payments, and the text of all proposals and drafts.
It leaves out profiles, applications, comments and listings, unless one is its subject.

` + privateFileHelp
)

func exportEvidence(t *terminal, ctx context.Context, q api.EvidenceQ, path string) error {
	e, err := callRoute(t, ctx, api.EvidenceR, q)
	if err != nil {
		return err
	}
	return t.export(path, e.Evidence)
}

func exportListings(t *terminal, ctx context.Context, path string) error {
	mine, err := callAllPages(t, ctx, api.ListingsR, api.ListingsQ{Mine: true, All: true, Hidden: true})
	if err != nil {
		return err
	}
	var file bytes.Buffer
	if err := writeListingsCSV(&file, mine.Listings); err != nil {
		return err
	}
	if path == "-" { // a script would take the mark for part of the first heading
		file.Next(len(byteOrderMark))
	}
	return t.export(path, file.Bytes())
}

const byteOrderMark = "\ufeff"

// writeListingsCSV writes listings with the byte order mark that Excel needs to detect UTF-8.
func writeListingsCSV(to io.Writer, all []api.Listing) error {
	if _, err := io.WriteString(to, byteOrderMark); err != nil {
		return err
	}
	return listing.WriteCSV(to, draftsOf(all))
}

func draftsOf(all []api.Listing) iter.Seq[listing.Draft] {
	return func(yield func(listing.Draft) bool) {
		for _, l := range all {
			d := draftOf(l)
			d.Text, d.Apart = text.Lines(d.Text), text.Lines(d.Apart) // the other fields have been cleaned
			if !yield(d) {
				return
			}
		}
	}
}

func draftOf(l api.Listing) listing.Draft {
	d := listing.Draft{
		Kind: listing.Kind(l.Kind), Status: listing.Status(l.Status), Title: l.Title, Text: l.Text,
		Category: l.Category, Tags: l.Tags, Price: l.Price, Quantity: l.Quantity, Place: l.Place,
		Code: l.Code, List: l.List,
	}
	if l.Expires != nil {
		d.Expires = l.Expires.UnixMilli()
	}
	var apart []string
	for _, a := range l.Apart {
		var values []string
		for _, put := range a.Values {
			if value := cmp.Or(put.Value, "—"); !slices.Contains(values, value) {
				values = append(values, value)
			}
		}
		apart = append(apart, a.Field+": "+strings.Join(values, " / "))
	}
	d.Apart = strings.Join(apart, "; ")
	return d
}

// export writes b to a new file, or to standard output if path is "-".
func (t *terminal) export(path string, b []byte) error {
	if path == "-" {
		_, err := withoutIsolates(t.out).Write(b)
		return err
	}
	if err := writeNew(path, b); err != nil {
		return err
	}
	return t.printResult(map[string]string{"file": path}, func() { t.note("✓ saved to %s", path) })
}
