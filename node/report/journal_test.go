package report_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"maps"
	"math"
	"math/big"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/internal/lab/tier"
	"coop/internal/sim/flood"
	"coop/node/report"
)

// balances holds nonzero balances, keyed by the last word of the account's name and the unit.
type balances map[string]string

func (b balances) add(account, unit, decimal string) {
	account, unit = strings.ToLower(strings.TrimSpace(account)), strings.ToLower(strings.TrimSpace(unit))
	key := account[strings.LastIndexAny(account, ":-")+1:] + " " + strings.TrimSuffix(unit, ".unit")
	n, _ := new(big.Rat).SetString(strings.TrimSpace(decimal))
	if before, ok := new(big.Rat).SetString(b[key]); ok {
		n.Add(n, before)
	}
	b[key] = n.String()
	if n.Sign() == 0 {
		delete(b, key)
	}
}

func (b balances) addAccount(s *coop.State, k ledger.AccountKey, balance int64) {
	name := k.Owner.Short()
	if class := report.ClassOf(&s.Acts, k.Owner); class == report.Treasury || class == report.Suspense {
		name = string(class)
	}
	if s.Ledger.IsJobAccount(k.Owner) { // a journal has one account for all booked jobs
		name = ledger.DerivedID(record.ID{}, client.KindBook, record.ID{1}).Short()
	}
	unit, _ := s.People.Unit(k.Unit)
	b.add(name, k.Unit, ledger.FormatAmount(balance, unit))
}

func ledgerBalances(s *coop.State, l *ledger.State) balances {
	all := balances{}
	for k, a := range l.Accounts.All() {
		all.addAccount(s, k, a.Balance)
	}
	return all
}

// csvRows parses a tool's CSV output and drops the heading.
func csvRows(t *testing.T, out []byte) [][]string {
	t.Helper()
	r := csv.NewReader(bytes.NewReader(out))
	r.FieldsPerRecord = -1 // an income statement has headings between its rows
	rows, err := r.ReadAll()
	if err != nil || len(rows) == 0 {
		t.Fatalf("%v in\n%s", err, out)
	}
	return rows[1:]
}

// expect compares a tool's rows of account, unit and balance with want.
func expect(t *testing.T, want balances, name string, args ...string) {
	t.Helper()
	got := balances{}
	for _, row := range csvRows(t, output(t, name, args...)) {
		got.add(row[0], row[1], row[2])
	}
	if !maps.Equal(got, want) || len(want) == 0 {
		t.Errorf("%s %q reports\n%v\nwant\n%v", name, args, got, want)
	}
}

func expectHledger(t *testing.T, want balances, journal string, query ...string) {
	t.Helper()
	expect(t, want, "hledger", append([]string{"-f", journal, "balance", "-RN", "--layout=bare", "-Ocsv"}, query...)...)
}

// checkJournals has both tools check a co-op's journals and compute its balances. It returns the files' paths.
func checkJournals(t *testing.T, e report.Export) (journal, beans string) {
	t.Helper()
	journal, beans = saved(t, written(t, e, report.Hledger)), saved(t, written(t, e, report.Beancount))
	want := ledgerBalances(e.State, e.State.Ledger)
	output(t, "hledger", "-f", journal, "check", "--strict", "ordereddates")
	expectHledger(t, want, journal)
	output(t, "bean-check", beans)
	expect(t, want, "bean-query", "-f", "csv", beans,
		"SELECT account, currency, sum(number) GROUP BY account, currency")
	return journal, beans
}

// TestRandomJournalsPassHledgerAndBeancount checks the journals of random co-ops with the real hledger and beancount.
func TestRandomJournalsPassHledgerAndBeancount(t *testing.T) {
	tier.Long(t)
	for seed := range *histories {
		s := randomCoop(seed)
		journal, _ := checkJournals(t, exportOf(s))
		confirmed := ledgerBalances(s, s.Committed.Ledger)
		if maps.Equal(confirmed, ledgerBalances(s, s.Ledger)) || s.Books.Closed() == 0 {
			t.Fatalf("seed %d: the co-op needs a provisional payment and a closed period", seed)
		}
		expectHledger(t, confirmed, journal, "--cleared")

		surplus := balances{}
		for _, u := range s.People.Units {
			surplus.add("net", u.Code, ledger.FormatAmount(report.Surplus(s.Committed, u.Code, report.AllYears()), u))
		}
		got := balances{}
		for _, row := range csvRows(t, output(t, "hledger", "-f", journal, "is", "--layout=bare", "-Ocsv")) {
			if row[0] == "Net:" {
				got.add("net", row[1], row[2])
			}
		}
		if len(got) == 0 || !maps.Equal(got, surplus) {
			t.Errorf("seed %d: hledger's income statement gives %v, want %v", seed, got, surplus)
		}

		var periods []string
		closing, last := balances{}, (s.Books.Closed()+1)/2
		for n := range last {
			periods = append(periods, fmt.Sprint(n+1))
		}
		for k, f := range s.Books.FiguresOf(last) {
			closing.addAccount(s, k, f.Closing)
		}
		if len(closing) > 0 {
			expectHledger(t, closing, journal, "tag:period=^("+strings.Join(periods, "|")+")$")
		}
	}
}

// TestAssertionsAreExact checks that both tools refuse a journal in which the smallest possible payment is missing.
func TestAssertionsAreExact(t *testing.T) {
	tier.Long(t)
	e := exportOf(randomCoop(0))
	provisional := regexp.MustCompile(`(?m)^[\d-]+ ! .*\n( .*\n)+`)
	for format, check := range map[report.Format][]string{
		report.Hledger: {"hledger", "check", "-f"}, report.Beancount: {"bean-check"},
	} {
		file := written(t, e, format)
		days := regexp.MustCompile(`(?m)^[\d-]+ (\* balances|balance Equity:Coop:Treasury)`).FindAll(file, -1)
		if len(days) < 2 {
			t.Errorf("%s has assertions on %d days, but periods have closed", format, len(days))
		}
		path := saved(t, provisional.ReplaceAll(file, nil))
		out, err := tool(t, check[0], append(check[1:], path)...).CombinedOutput()
		if err == nil || !regexp.MustCompile(`(?i)balance (assertion|failed)`).Match(out) {
			t.Errorf("%s: %v\n%s", check[0], err, out)
		}
	}
}

// TestAwkwardTextGivesValidJournals checks that awkward names, notes, units and clocks yield valid journals in which
// text stays text.
func TestAwkwardTextGivesValidJournals(t *testing.T) {
	tier.Long(t)
	texts := map[string][2]string{ // what hledger and beancount read, if it differs
		`say "hi" \`: {}, "李 Жанна": {},
		"Émile:  (x) [y] = 5 @ 2": {"Émile: (x) [y] = 5 @ 2", "Émile: (x) [y] = 5 @ 2"},
		"a ; date:x, period:9":    {"a , date:x, period:9"}, "#tag ^link *": {},
		"x\n    coop:treasury  5 h\r\ninclude y": {"x coop:treasury 5 h include y", "x coop:treasury 5 h include y"},
	}
	s := flood.NewVillage(5, 0).State()
	s.People.Units = []member.Unit{{Code: "h"}, {Code: "true", Scale: 3}, {Code: "co2-", Scale: 2}}
	s.People.Name = "The \"Best\"\n; co-op"
	names, times := map[record.ID]string{}, []int64{math.MinInt64, math.MaxInt64, 0, 1_800_000_000_000}
	for i, text := range slices.Sorted(maps.Keys(texts)) {
		owner, unit := record.ID{byte(i + 1)}, s.People.Units[i%3].Code
		names[owner] = text
		s.Ledger.Accounts.Put(ledger.AccountKey{Unit: "h", Owner: owner}, ledger.Account{Balance: int64(2*i - 5)})
		err := s.Ledger.PostDerived(s.People, ledger.Derived{Cause: owner, Label: "test", From: s.People.Coop,
			To: owner, Unit: unit, Amount: 1000, Note: text, Time: times[i%len(times)], Overdraw: true})
		if err != nil {
			t.Fatal(err)
		}
	}
	e := exportOf(s)
	e.Name, e.Purpose = func(id record.ID) string { return names[id] }, func(ledger.Payment) string { return "" }
	journal, beans := checkJournals(t, e)
	notes := [2][]string{strings.Split(string(output(t, "hledger", "-f", journal, "notes")), "\n")}
	for _, row := range csvRows(t, output(t, "bean-query", "-f", "csv", beans, "SELECT DISTINCT narration")) {
		notes[1] = append(notes[1], strings.TrimSpace(row[0]))
	}
	for text, read := range texts {
		for i, want := range read {
			if want == "" {
				want = text
			}
			if !slices.Contains(notes[i], want) {
				t.Errorf("%q is not among the notes %q", want, notes[i])
			}
		}
	}
}

// TestJournalKeepsAccountsApart gives two owners the same name and the same short ID.
func TestJournalKeepsAccountsApart(t *testing.T) {
	s := flood.NewVillage(5, 0).State()
	for i, balance := range []int64{1, -1} {
		k := ledger.AccountKey{Unit: "hour", Owner: record.ID{31: byte(i)}}
		s.Ledger.Accounts.Put(k, ledger.Account{Balance: balance})
	}
	accounts := regexp.MustCompile(`(?m)^account members:.*`).FindAll(written(t, exportOf(s), report.Hledger), -1)
	if len(accounts) != 2 || bytes.Equal(accounts[0], accounts[1]) {
		t.Errorf("the accounts are %q", accounts)
	}
}
