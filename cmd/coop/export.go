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
	c := &cobra.Command{Use: "export", Short: "Take things out of the co-op, in files", GroupID: "node"}
	c.AddCommand(&cobra.Command{
		Use: "document ID FILE", Short: "Write a listing, a text or the ledger as a standard Automerge file",
		Args: args(cobra.ExactArgs(2)),
		Long: `Writes the document with its whole history in Automerge's own format, which other
programs open. ID is that of a listing, a draft or a proposal; or it is the word ledger,
for all accounts and payments that are in the minutes: everybody with the same minutes
writes the same file. FILE must not exist; - is standard output.`,
		RunE: func(c *cobra.Command, a []string) error {
			d, err := ask(t, c.Context(), api.DocumentR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.export(a[1], d.Automerge)
		},
	}, &cobra.Command{
		Use: "listings FILE", Short: "Write your listings as a table for spreadsheets", Args: args(cobra.ExactArgs(1)),
		Long: `Writes your listings as a CSV file, those that are closed too. Change it in a spreadsheet,
and "coop listing import FILE" changes them here. What two of your computers changed in two
ways stands in the last column, apart. FILE must not exist; - is standard output.`,
		RunE: func(c *cobra.Command, a []string) error { return t.exportListings(c.Context(), a[0]) },
	}, &cobra.Command{
		Use: "decision ID FILE", Short: "Write what anybody needs to check a decision", Args: args(cobra.ExactArgs(2)),
		Long: exportEvidence,
		RunE: func(c *cobra.Command, a []string) error {
			return t.exportEvidence(c.Context(), api.EvidenceQ{Decision: a[0]}, a[1])
		},
	}, &cobra.Command{
		Use: "record ID FILE", Short: "Write what anybody needs to check a record", Args: args(cobra.ExactArgs(2)),
		Long: exportEvidence,
		RunE: func(c *cobra.Command, a []string) error {
			return t.exportEvidence(c.Context(), api.EvidenceQ{Record: a[0]}, a[1])
		},
	}, &cobra.Command{
		Use: "ledger FILE", Short: "Write what anybody needs to check the balances", Args: args(cobra.ExactArgs(1)),
		Long: exportEvidence,
		RunE: func(c *cobra.Command, a []string) error {
			return t.exportEvidence(c.Context(), api.EvidenceQ{}, a[0])
		},
	}, exportPhotoCmd(t), exportAllCmd(t))
	return c
}

const exportEvidence = `Writes the signed records of the co-op into FILE. With it "coop verify FILE" comes to the
same result on any computer, without a node and without trusting whoever wrote it. The
file holds all that members see: give it to nobody who may not see that.`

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

// export writes what was asked for to a new file, or to standard output.
func (t *terminal) export(path string, b []byte) error {
	if path == "-" {
		_, err := plain(t.out).Write(b)
		return err
	}
	if err := writeNew(path, b); err != nil {
		return err
	}
	return t.answer(map[string]string{"file": path}, func() { t.note("✓ written to %s", path) })
}

// writeNew writes a file that must not exist: what a person has is never
// replaced.
func writeNew(path string, b []byte) error {
	return makeNew(path, func(to io.Writer) error {
		_, err := to.Write(b)
		return err
	})
}

// makeNew is writeNew for what is written piece by piece.
func makeNew(path string, write func(io.Writer) error) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return usage("%s exists: choose another name", path)
	}
	if err != nil {
		return err
	}
	if err = write(f); err == nil {
		err = f.Sync() // it may be on a stick that is pulled out as soon as this is said to be done
	}
	if closed := f.Close(); err == nil {
		err = closed
	}
	if err != nil {
		os.Remove(path)
	}
	return err
}

func verifyCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "verify FILE", Short: "Check an exported decision, record or ledger, without a node",
		GroupID: "node", Args: args(cobra.ExactArgs(1)),
		Long: `Checks every signature in FILE, and works out anew from the records what is final, who
could vote, how they voted and what everybody has. Compare the id of the co-op with one
you know: a file about another co-op is as sound. Records that were left out cannot be
seen: what is final then ends earlier. Nor can be seen what the tellers minuted elsewhere,
if more of them lied than the answer says may have.`,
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
				return failure(words.Refused, "", "this file proves nothing: %s", said(&api.AsError(err).Said))
			}
			return cmp.Or(t.answer(out, func() { t.verified(out) }), out.Failure())
		},
	}
}

// keptBy says whose word it is that there are no other minutes than these.
func keptBy(tellers []api.Who, mayLie int) string {
	switch {
	case len(tellers) == 1:
		return tellers[0].Name + " alone, who could make another file as sound, with other balances: " +
			"compare with what another member has"
	case mayLie == 0:
		return names(tellers) + ": this is so if none of them lied"
	}
	return fmt.Sprintf("%s: this is so if no more than %d of them lied", names(tellers), mayLie)
}

// forkedBy names computers, and of who has several how many they are: so nobody fills a screen.
func forkedBy(all []api.Seat) string {
	var out []string
	of := map[record.ID]int{}
	for _, one := range all {
		of[one.Member.ID]++
	}
	for _, one := range all {
		switch n := of[one.Member.ID]; n {
		case 0: // said before
		case 1:
			out = append(out, one.Member.Name+"/"+one.Device)
		default:
			out = append(out, fmt.Sprintf("%s (%s)", one.Member.Name, count(n, "computer")))
		}
		of[one.Member.ID] = 0
	}
	return strings.Join(out, ", ")
}

func (t *terminal) audited(a api.Audited) {
	fmt.Fprintf(t.out, "%s\n", line(a.Name))
	t.fields("co-op", a.Coop.String(),
		"records", fmt.Sprintf("%d, each signed by who it says; %d of them are in the minutes, so they are final",
			a.Records, a.Minuted),
		"latest", t.when(a.Latest)+", when those who keep the minutes last wrote: by the clock in the middle of theirs",
		"ends with", a.Leader.String()+" of "+a.LeaderBy.Name+", the last record of a teller that is in the minutes. "+
			"What was left out after it cannot be seen here",
		"minutes kept by", keptBy(a.Tellers, a.MayLie))
	if len(a.Forked) > 0 {
		t.fields("not to be believed", forkedBy(a.Forked)+": signed two different records under the same number")
	}
	for _, r := range a.Reseatings {
		fmt.Fprintf(t.out, "! %s\n", reseated(r))
	}
	fmt.Fprintln(t.out)
	switch {
	case a.Proposal != nil:
		t.proposal(*a.Proposal)
	case a.Record != nil:
		t.signedRecord(*a.Record)
	default:
		t.books(books{*a.Accounts, a.Budgets, a.Payments})
		fmt.Fprintln(t.out, "\nThe balances of each unit add up to zero.")
	}
}

func (t *terminal) verified(a api.Audited) {
	if t.audited(a); a.Incomplete != nil {
		return
	}
	if a.Format0 {
		t.note("  this file is from the first release of Coop, and was checked by that release's rules")
	}
	t.note("✓ the records in this file are signed as they say, and all of this was computed from them alone")
	t.note("  next: is it your co-op? Its id must be the co-op in: coop status --full. " +
		"It may be an old file: what came after it is not in it")
}
