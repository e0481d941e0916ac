package computer

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/books"
	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/decide"
	"coop/cmd/internal/host"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/files"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/words"
)

// printoutStart begins the printable text of a decision, a record or a meeting, in every language.
const printoutStart = "# "

// usualRecordBytes is about the mean size of a record in an audit file.
const usualRecordBytes = 600

func verifyCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "verify FILE", Short: "Check an audit file",
		Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Checks every signature in an audit file and recalculates the votes and balances from its
records. You do not need to be in the co-op.

Compare the co-op ID with one you trust, because anyone can create a valid file for another
co-op. The check cannot detect newer records that were left out, or a different history
signed by more dishonest tellers than the report allows for.`,
		RunE: func(c *cobra.Command, a []string) error {
			file, err := readAuditFile(a[0])
			if err != nil {
				return cli.UsageError("%v", err)
			}
			defer files.Unmap(file)
			if bytes.HasPrefix(file, []byte(printoutStart)) {
				return reason.New("printout/not-verifiable")
			}
			stop := t.NoteWhileBusy(c.Context())
			var out allapi.Audited
			host.Replay(len(file)/usualRecordBytes, func() { out, err = allapi.Examine(file) })
			stop()
			if reason.Is(err, "evidence/other-version") || reason.Is(err, "evidence/unreadable") {
				return err
			}
			if err != nil {
				return cli.Failure(words.Refused, "", "this file could not be verified: %s",
					cli.FormatMessage(&t.Localize(err).Localized))
			}
			return cmp.Or(t.PrintResult(out, func() { printVerification(t, out) }), out.Failure())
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
	if _, err := allapi.Examine(head); reason.Is(err, "evidence/none") || reason.Is(err, "evidence/other-version") {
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
func describeTellers(t *cli.Terminal, tellers []api.Who, mayLie int) string {
	switch {
	case len(tellers) == 1:
		return t.Tr("only %s, who could create another valid file with different balances. "+
			"Compare it with another member's export", tellers[0].Name)
	case mayLie == 0:
		return t.Tr("%s. The result holds if all of them are honest", cli.JoinNames(tellers))
	}
	return t.Tr("%s. The result holds if at most %d of them are dishonest", cli.JoinNames(tellers), mayLie)
}

// forkedDevices lists devices that equivocated. Several devices of one person are given as a count, so that no one
// can flood the output.
func forkedDevices(t *cli.Terminal, all []api.Seat) string {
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
			out = append(out, t.Tr("%s (%d devices)", one.Member.Name, n))
		}
		of[one.Member.ID] = 0
	}
	return strings.Join(out, ", ")
}

func printAudit(t *cli.Terminal, a allapi.Audited) {
	fmt.Fprintf(t.Out, "%s\n", cli.Line(a.Name))
	t.PrintFields("co-op", a.Coop.String(),
		"records", t.Tr("%d with valid signatures, %d confirmed", a.Records, a.Committed),
		"as of", t.Tr("%s, by the tellers' clocks", t.When(a.Latest)),
		"ends with", t.Tr("%s by %s. Later records are not in this file", a.Leader.String(), a.LeaderBy.Name),
		"tellers", describeTellers(t, a.Tellers, a.MayLie))
	t.PrintFields("discloses", cli.FormatMessage(a.Discloses))
	if len(a.Forked) > 0 {
		t.PrintFields("warning", t.Tr("these devices signed conflicting records: %s", forkedDevices(t, a.Forked)))
	}
	for _, r := range a.ForcedChanges {
		fmt.Fprintf(t.Out, "! %s\n", describeReplacement(t, r))
	}
	fmt.Fprintln(t.Out)
	switch {
	case a.Proposal != nil:
		decide.PrintProposal(t, *a.Proposal)
		t.PrintFields("entitled", cli.JoinNames(a.Entitled))
		decide.PrintSecretAudit(t, a.Secret)
	case a.Log != nil:
		decide.PrintMinutes(t, *a.Log)
	case a.Record != nil:
		printSignedRecord(t, *a.Record)
	default:
		books.PrintLedger(t,
			books.LedgerResult{AccountsResponse: *a.Accounts, Budgets: a.Budgets, Payments: a.Payments})
		fmt.Fprintf(t.Out, "\n%s\n", t.Tr("The balances in each currency add up to zero."))
	}
}

func printVerification(t *cli.Terminal, a allapi.Audited) {
	printAudit(t, a)
	if a.Incomplete != nil {
		return
	}
	if a.Format0 {
		t.Note("  this file is from Coop 0.1, and was checked by that release's rules")
	}
	t.Note("✓ all signatures are valid, and these results were calculated from the file alone")
	t.Note("  next: compare the co-op ID with `coop status --full`, and check that the file is recent enough")
}
