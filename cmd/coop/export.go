package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/listing"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/ui/api"
	"coop/ui/words"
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
			d, err := ask(t, c.Context(), api.DocumentR, api.IDQ{ID: a[0]})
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
		RunE: func(c *cobra.Command, a []string) error { return t.exportListings(c.Context(), a[0]) },
	}, &cobra.Command{
		Use: "decision ID FILE", Short: "Export an audit file for a decision", Args: args(cobra.ExactArgs(2)),
		Long: auditFileHelp,
		RunE: func(c *cobra.Command, a []string) error {
			return t.exportEvidence(c.Context(), api.EvidenceQ{Decision: a[0]}, a[1])
		},
	}, &cobra.Command{
		Use: "record ID FILE", Short: "Export an audit file for a record", Args: args(cobra.ExactArgs(2)),
		Long: auditFileHelp,
		RunE: func(c *cobra.Command, a []string) error {
			return t.exportEvidence(c.Context(), api.EvidenceQ{Record: a[0]}, a[1])
		},
	}, &cobra.Command{
		Use: "ledger FILE", Short: "Export an audit file for all balances", Args: args(cobra.ExactArgs(1)),
		Long: auditFileHelp,
		RunE: func(c *cobra.Command, a []string) error {
			return t.exportEvidence(c.Context(), api.EvidenceQ{}, a[0])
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

` + privateFileHelp
)

func (t *terminal) exportEvidence(ctx context.Context, q api.EvidenceQ, path string) error {
	e, err := ask(t, ctx, api.EvidenceR, q)
	if err != nil {
		return err
	}
	return t.export(path, e.Evidence)
}

func (t *terminal) exportListings(ctx context.Context, path string) error {
	mine, err := whole(t, ctx, api.ListingsR, api.ListingsQ{Mine: true, All: true, Hidden: true})
	if err != nil {
		return err
	}
	var file bytes.Buffer
	if err := listing.WriteCSV(&file, draftsOf(mine.Listings)); err != nil {
		return err
	}
	return t.export(path, file.Bytes())
}

func draftsOf(all []api.Listing) iter.Seq[listing.Draft] {
	return func(yield func(listing.Draft) bool) {
		for _, l := range all {
			if !yield(draftOf(l)) {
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
		_, err := plain(t.out).Write(b)
		return err
	}
	if err := writeNew(path, b); err != nil {
		return err
	}
	return t.answer(map[string]string{"file": path}, func() { t.note("✓ saved to %s", path) })
}

// writeNew writes b to a new file. It never overwrites an existing one.
func writeNew(path string, b []byte) error {
	return streamNew(path, func(to io.Writer) error {
		_, err := to.Write(b)
		return err
	})
}

// streamNew is like [writeNew] for streamed content. It removes the file if writing fails.
func streamNew(path string, write func(io.Writer) error) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return errExists(path)
	}
	if err != nil {
		return err
	}
	if err = write(f); err == nil {
		err = f.Sync() // the user may unplug the drive as soon as the command ends
	}
	if closed := f.Close(); err == nil {
		err = closed
	}
	if err != nil {
		os.Remove(path)
	}
	return err
}

// errExists returns the error for a path that would be overwritten.
func errExists(path string) error { return usage("%s already exists. Choose another name", path) }

func verifyCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "verify FILE", Short: "Check an audit file",
		GroupID: "node", Args: args(cobra.ExactArgs(1)),
		Long: `Checks every signature in an audit file and recalculates the votes and balances from its
records. You do not need to be in the co-op.

Compare the co-op ID with one you trust, because anyone can create a valid file for another
co-op. The check cannot detect newer records that were left out, or a different history
signed by more dishonest tellers than the report allows for.`,
		RunE: func(_ *cobra.Command, a []string) error {
			file, err := os.ReadFile(a[0])
			if err != nil {
				return usage("%v", err)
			}
			out, err := api.Examine(file)
			if reason.Is(err, "evidence/other-version") || reason.Is(err, "evidence/unreadable") {
				return err
			}
			if err != nil {
				return failure(words.Refused, "", "this file could not be verified: %s", said(&t.localize(err).Said))
			}
			return cmp.Or(t.answer(out, func() { t.printVerification(out) }), out.Failure())
		},
	}
}

// describeTellers names the tellers and says how many of them must be honest for an audit to hold.
func (t *terminal) describeTellers(tellers []api.Who, mayLie int) string {
	switch {
	case len(tellers) == 1:
		return t.tr("only %s, who could create another valid file with different balances. "+
			"Compare it with another member's export", tellers[0].Name)
	case mayLie == 0:
		return t.tr("%s. The result holds if all of them are honest", names(tellers))
	}
	return t.tr("%s. The result holds if at most %d of them are dishonest", names(tellers), mayLie)
}

// forkedDevices lists devices that equivocated. Several devices of one person are given as a count, so that no one
// can flood the output.
func (t *terminal) forkedDevices(all []api.Seat) string {
	var out []string
	of := map[record.ID]int{}
	for _, one := range all {
		of[one.Member.ID]++
	}
	for _, one := range all {
		switch n := of[one.Member.ID]; n {
		case 0: // already listed
		case 1:
			out = append(out, one.Member.Name+"/"+one.Device)
		default:
			out = append(out, t.tr("%s (%d devices)", one.Member.Name, n))
		}
		of[one.Member.ID] = 0
	}
	return strings.Join(out, ", ")
}

func (t *terminal) printAudit(a api.Audited) {
	fmt.Fprintf(t.out, "%s\n", line(a.Name))
	t.fields("co-op", a.Coop.String(),
		"records", t.tr("%d with valid signatures, %d confirmed", a.Records, a.Minuted),
		"as of", t.tr("%s, by the tellers' clocks", t.when(a.Latest)),
		"ends with", t.tr("%s by %s. Later records are not in this file", a.Leader.String(), a.LeaderBy.Name),
		"tellers", t.describeTellers(a.Tellers, a.MayLie))
	if len(a.Forked) > 0 {
		t.fields("warning", t.tr("these devices signed conflicting records: %s", t.forkedDevices(a.Forked)))
	}
	for _, r := range a.Reseatings {
		fmt.Fprintf(t.out, "! %s\n", t.describeReplacement(r))
	}
	fmt.Fprintln(t.out)
	switch {
	case a.Proposal != nil:
		t.printProposal(*a.Proposal)
	case a.Record != nil:
		t.signedRecord(*a.Record)
	default:
		t.printBooks(books{*a.Accounts, a.Budgets, a.Payments})
		fmt.Fprintf(t.out, "\n%s\n", t.tr("The balances in each currency add up to zero."))
	}
}

func (t *terminal) printVerification(a api.Audited) {
	if t.printAudit(a); a.Incomplete != nil {
		return
	}
	if a.Format0 {
		t.note("  this file is from the first release of Coop, and was checked by that release's rules")
	}
	t.note("✓ all signatures are valid, and these results were calculated from the file alone")
	t.note("  next: compare the co-op ID with `coop status --full`, and check that the file is recent enough")
}
