package main_test

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	coop "coop/cmd/coop"
	"coop/crdt/record"
	"coop/internal/lab/machine"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/view"
)

// TestOtherProgramsParsePipedTables checks that other programs, such as hledger, can parse piped tables whatever
// members write in notes and titles.
func TestOtherProgramsParsePipedTables(t *testing.T) {
	tier.Long(t)
	notes := []string{
		`one " inch`, `"quoted"`, `"`, `""`, `he said "yes"`, "a\ttab", "a\t\"both\"", "=1+1", `="x"`, "-2", "+3", "@SUM(A1)", "plain; with, marks",
	}
	want := slices.Clone(notes) // a tab is shown as a space
	for i, note := range want {
		want[i] = strings.ReplaceAll(note, "\t", " ")
	}
	slices.Sort(want)

	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "hour", "euro")
	for _, note := range notes {
		offer := "offer"
		for _, cmd := range []command.Command{
			payments.Pay{Who: "treasury", Amount: "1 euro", Note: note},
			market.AddListing{ListingFields: market.ListingFields{Kind: &offer, Title: &note}},
		} {
			if _, err := ana.Do(t.Context(), cmd); err != nil {
				t.Fatal(err)
			}
		}
	}
	home := filepath.Dir(ana.DataDir.StoreDir())
	ana.Close()
	ledger, listings := pipedOutput(t, home, "ledger"), pipedOutput(t, home, "listing", "list")

	if got := column(t, ledger, 12, 6); !slices.Equal(got, want) {
		t.Errorf("a reader of tab-separated files reads the notes\n%q\nwant\n%q\nof\n%s", got, want, ledger)
	}
	if got := column(t, listings, 0, 2); !slices.Equal(got, want) {
		t.Errorf("a reader of tab-separated files reads the titles\n%q\nwant\n%q\nof\n%s", got, want, listings)
	}
	got, total := hledger(t, ledger)
	if !slices.Equal(got, want) {
		t.Errorf("hledger reads the notes\n%q\nwant\n%q\nof\n%s", got, want, ledger)
	}
	if want := `"members:treasury","13.00 euro"`; !strings.Contains(total, want) {
		t.Errorf("hledger reads the balances\n%s\nwant %s among them", total, want)
	}
}

// pipedOutput returns a command's piped output.
func pipedOutput(t *testing.T, home string, args ...string) string {
	t.Helper()
	out, errs, status := coop.Execute(home, args...)
	if status != 0 {
		t.Fatalf("coop %s exits %d: %s", strings.Join(args, " "), status, errs)
	}
	return out
}

// column returns one column of the rows that have a given number of cells, or of all rows for 0.
func column(t *testing.T, table string, width, at int) (cells []string) {
	t.Helper()
	r := csv.NewReader(strings.NewReader(table))
	r.Comma, r.FieldsPerRecord = '\t', -1
	rows, err := r.ReadAll()
	if err != nil {
		t.Fatalf("%v in\n%s", err, table)
	}
	for _, row := range rows {
		if width == 0 || len(row) == width {
			cells = append(cells, row[at])
		}
	}
	slices.Sort(cells)
	return cells
}

// hledgerRules returns the import rules that docs/reference/import-export.md gives for hledger.
func hledgerRules(t *testing.T) string {
	t.Helper()
	found := regexp.MustCompile("(?s)```hledger\n(.+?)```").FindStringSubmatch(readTextFile(t, "docs/reference/import-export.md"))
	if found == nil {
		t.Fatal("docs/reference/import-export.md has no rules for hledger")
	}
	return found[1]
}

// TestHledgerComputesSameBalances checks that hledger, with the rules in docs/reference/import-export.md, computes the
// balances of "coop ledger" for payments and requests in every state.
func TestHledgerComputesSameBalances(t *testing.T) {
	tier.Long(t)
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana", "hour", "euro")
	code, err := ana.Invite(t.Context(), 1, 0, false)
	if err != nil {
		t.Fatal(err)
	}
	bo := nodetest.Join(t, street, code.Code, "Bo")
	street.Meet(ana, bo)
	bo.Await("admitted", func(v *view.View) bool { return v.Joined && v.Me.ID != (record.ID{}) })
	do := func(h *nodetest.House, cmd command.Command) string {
		t.Helper()
		ids, err := h.Do(t.Context(), cmd)
		if err != nil {
			t.Fatal(err)
		}
		nodetest.AwaitSame(ana, bo)
		return ids[len(ids)-1].String()
	}
	pay := func(who, amount string) string { return do(ana, payments.Pay{Who: who, Amount: amount}) }
	ask := func(amount string) string { return do(bo, payments.Request{Who: "Ana", Amount: amount}) }
	taken := pay("Bo", "8 euro")
	do(bo, payments.Accept{Payment: taken})
	do(bo, payments.Reverse{Payment: taken, Amount: "1.50 euro"})
	do(ana, payments.Accept{Payment: ask("2 hour")})
	do(ana, payments.Decline{Payment: ask("16 euro")})
	ask("4 euro")
	do(bo, payments.Decline{Payment: pay("Bo", "32 hour")})
	do(ana, payments.Cancel{Payment: pay("Bo", "0.25 euro")})
	pay("Bo", "0.50 euro")
	pay("treasury", "16 euro")
	mill := do(ana, decide.OpenProposal{Title: "Mill", Effects: []string{"budget:Bo,6 euro,mill,2,30"}})
	do(ana, decide.Vote{Proposal: mill, Option: "yes"})
	do(ana, payments.PayInstalment{Proposal: mill})

	home := filepath.Dir(ana.DataDir.StoreDir())
	ana.Close()
	ledger := pipedOutput(t, home, "ledger")
	_, books := hledger(t, ledger)
	want := map[string]bool{}
	for row := range strings.Lines(ledger) {
		if cells := strings.Split(strings.TrimSuffix(row, "\n"), "\t"); len(cells) == 7 {
			want[fmt.Sprintf("members:%s %s %s", cells[0], cells[1], cells[2])] = cells[1] != "0.00"
		}
	}
	got := map[string]bool{}
	rows, err := csv.NewReader(strings.NewReader(books)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range rows[1 : len(rows)-1] {
		for sum := range strings.SplitSeq(row[1], ", ") {
			got[row[0]+" "+sum] = true
		}
	}
	maps.DeleteFunc(want, func(_ string, is bool) bool { return !is })
	if len(want) != 5 || !maps.Equal(got, want) {
		t.Errorf("hledger finds %q, and `coop ledger` shows %q:\n%s", slices.Sorted(maps.Keys(got)), slices.Sorted(maps.Keys(want)), ledger)
	}
}

// hledger returns the notes and the balances that hledger reads.
func hledger(t *testing.T, ledger string) (notes []string, balances string) {
	t.Helper()
	if _, err := exec.LookPath("hledger"); err != nil {
		machine.Lacks(t, "hledger is not installed: apt-get install hledger")
	}
	dir := t.TempDir()
	file, rules := filepath.Join(dir, "ledger.tsv"), filepath.Join(dir, "rules")
	for name, text := range map[string]string{file: ledger, rules: hledgerRules(t)} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run := func(args ...string) string {
		c := exec.Command("hledger", append([]string{"-f", file, "--rules-file", rules}, args...)...)
		c.Env = append(os.Environ(), "LANG=C.UTF-8", "LC_ALL=C.UTF-8")
		out, err := c.CombinedOutput()
		if err != nil {
			t.Fatalf("hledger %s: %v\n%s", strings.Join(args, " "), err, out)
		}
		return string(out)
	}
	var payments []struct{ Tdescription string }
	if err := json.Unmarshal([]byte(run("print", "-O", "json")), &payments); err != nil {
		t.Fatal(err)
	}
	for _, p := range payments {
		notes = append(notes, p.Tdescription)
	}
	slices.Sort(notes)
	return notes, run("balance", "-O", "csv")
}

// TestBooksUseTheLocalDay checks the day in piped tables and in hledger's books, with a unit that hledger must quote.
func TestBooksUseTheLocalDay(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "kg-rice")
	ana.Does(payments.Pay{Who: "treasury", Amount: "1 kg-rice", Note: "dues"})
	home := filepath.Dir(ana.DataDir.StoreDir())
	ana.Close()
	ledger := pipedOutput(t, home, "ledger")
	at, err := time.Parse(time.RFC3339, column(t, ledger, 12, 5)[0])
	day := at.Local().Format(time.DateOnly)
	if statement := pipedOutput(t, home, "ledger", "statement"); err != nil || column(t, ledger, 12, 8)[0] != day ||
		column(t, statement, 11, 8)[1] != day {
		t.Errorf("want the day %s in\n%s%s%v", day, ledger, statement, err)
	}
	if _, balances := hledger(t, ledger); !strings.Contains(balances, `"members:treasury","1.00 ""kg-rice"""`) {
		t.Errorf("hledger reads the balances\n%s", balances)
	}
}
