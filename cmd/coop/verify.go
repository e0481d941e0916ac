package main

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/files"
	"coop/ui/api"
	"coop/ui/words"
)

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
			file, err := readAuditFile(a[0])
			if err != nil {
				return usage("%v", err)
			}
			defer files.Unmap(file)
			out, err := api.Examine(file)
			if reason.Is(err, "evidence/other-version") || reason.Is(err, "evidence/unreadable") {
				return err
			}
			if err != nil {
				return failure(words.Refused, "", "this file could not be verified: %s",
					formatMessage(&t.localize(err).Said))
			}
			return cmp.Or(t.printResult(out, func() { printVerification(t, out) }), out.Failure())
		},
	}
}

// readAuditFile returns the contents of an audit file, which may be of any size. Of any other file it returns only
// the start, which is enough to refuse it. The caller must pass the result to [files.Unmap].
func readAuditFile(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	head, err := io.ReadAll(io.LimitReader(f, 4096))
	if err != nil {
		return nil, err
	}
	if _, err := api.Examine(head); reason.Is(err, "evidence/none") || reason.Is(err, "evidence/other-version") {
		return head, nil
	}
	if info, err := f.Stat(); err == nil && info.Mode().IsRegular() {
		if mapped, err := files.Map(f, int(info.Size())); err == nil {
			return mapped, nil
		}
	}
	return io.ReadAll(io.MultiReader(bytes.NewReader(head), f))
}

// describeTellers names the tellers and says how many of them must be honest for an audit to hold.
func (t *terminal) describeTellers(tellers []api.Who, mayLie int) string {
	switch {
	case len(tellers) == 1:
		return t.tr("only %s, who could create another valid file with different balances. "+
			"Compare it with another member's export", tellers[0].Name)
	case mayLie == 0:
		return t.tr("%s. The result holds if all of them are honest", joinNames(tellers))
	}
	return t.tr("%s. The result holds if at most %d of them are dishonest", joinNames(tellers), mayLie)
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

func printAudit(t *terminal, a api.Audited) {
	fmt.Fprintf(t.out, "%s\n", line(a.Name))
	t.printFields("co-op", a.Coop.String(),
		"records", t.tr("%d with valid signatures, %d confirmed", a.Records, a.Minuted),
		"as of", t.tr("%s, by the tellers' clocks", t.when(a.Latest)),
		"ends with", t.tr("%s by %s. Later records are not in this file", a.Leader.String(), a.LeaderBy.Name),
		"tellers", t.describeTellers(a.Tellers, a.MayLie))
	t.printFields("discloses", formatMessage(a.Discloses))
	if len(a.Forked) > 0 {
		t.printFields("warning", t.tr("these devices signed conflicting records: %s", t.forkedDevices(a.Forked)))
	}
	for _, r := range a.Reseatings {
		fmt.Fprintf(t.out, "! %s\n", describeReplacement(t, r))
	}
	fmt.Fprintln(t.out)
	switch {
	case a.Proposal != nil:
		printProposal(t, *a.Proposal)
		t.printFields("entitled", joinNames(a.Entitled))
		printSecretAudit(t, a.Secret)
	case a.Minutes != nil:
		printMinutes(t, *a.Minutes)
	case a.Record != nil:
		printSignedRecord(t, *a.Record)
	default:
		printLedger(t, ledgerResult{*a.Accounts, a.Budgets, a.Payments})
		fmt.Fprintf(t.out, "\n%s\n", t.tr("The balances in each currency add up to zero."))
	}
}

func printVerification(t *terminal, a api.Audited) {
	if printAudit(t, a); a.Incomplete != nil {
		return
	}
	if a.Format0 {
		t.note("  this file is from Coop 0.1, and was checked by that release's rules")
	}
	t.note("✓ all signatures are valid, and these results were calculated from the file alone")
	t.note("  next: compare the co-op ID with `coop status --full`, and check that the file is recent enough")
}
