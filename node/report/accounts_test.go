package report_test

import (
	"bytes"
	"encoding/csv"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/year"
	"coop/internal/lab/tier"
	"coop/node/report"
)

// accountsOf returns an export that names each account by its key, in hexadecimal.
func accountsOf(s *coop.State, unit string, during year.Year) report.Accounts {
	title := func(x report.Account) (string, string) { return "", hex.EncodeToString([]byte(x.Key())) }
	return report.Accounts{Export: exportOf(s), Unit: unit, During: during, Title: title}
}

// checkedAccounts saves an export, has hledger check it, and returns its path.
func checkedAccounts(t *testing.T, x report.Accounts) string {
	t.Helper()
	var file bytes.Buffer
	if err := x.WriteHledger(&file); err != nil {
		t.Fatal(err)
	}
	path := saved(t, file.Bytes())
	output(t, "hledger", "-f", path, "check", "--strict", "ordereddates")
	return path
}

// jobsKey follows a section in the key of the one account that an export has for all booked jobs.
const jobsKey = "/jobs"

// hledgerFigures runs "hledger bs" or "hledger is" for a year, and returns the nonzero figures by Coop's keys.
func hledgerFigures(t *testing.T, journal, command string, y year.Year, net report.Section) map[string]int64 {
	t.Helper()
	out := output(t, "hledger", "-f", journal, command, "-Ocsv", "-b", y.FirstDay().String(), "-e", (y.LastDay() + 1).String())
	reader := csv.NewReader(bytes.NewReader(out))
	reader.FieldsPerRecord = -1
	rows, err := reader.ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	sections := map[string]string{"Assets": "assets", "Liabilities": "liabilities", "Revenues": "income", "Expenses": "spending"}
	figures, section := map[string]int64{}, ""
	for _, row := range rows[2:] {
		key, _ := hex.DecodeString(row[0][strings.LastIndex(row[0], ":")+1:])
		switch {
		case sections[row[0]] != "":
			section = sections[row[0]]
			continue
		case strings.HasPrefix(strings.ToLower(row[0]), "total"):
			key = []byte(section)
		case row[0] == "Net:":
			key = []byte(net)
		case strings.Contains(row[0], ":Booked"):
			key = []byte(section + jobsKey)
		}
		if n := parseMinorUnits(row[len(row)-1]); n != 0 {
			figures[string(key)] = n
		}
	}
	return figures
}

// compareWithHledger compares every line and total of some years with hledger's. It returns the number of figures.
func compareWithHledger(t *testing.T, x report.Accounts, years ...year.Year) (compared int) {
	t.Helper()
	journal := checkedAccounts(t, x)
	for _, y := range years {
		got, want := hledgerFigures(t, journal, "bs", y, report.Equity), map[string]int64{}
		maps.Copy(got, hledgerFigures(t, journal, "is", y, report.Result))
		r := report.BooksOf(x.State.Committed, x.Unit).Annual(y)
		r.Equity.Parts, r.Moved, r.Late = nil, report.Figure{}, report.Figure{} // hledger's reports lack these
		for _, f := range r.Figures() {
			switch isClass := f.IsSum() && f.Class != ""; {
			case f.Amount == 0 || isClass:
			case x.State.Ledger.IsJobAccount(f.Owner):
				want[string(f.Section)+jobsKey] += f.Amount
			default:
				want[f.Key()] = f.Amount
			}
		}
		if !maps.Equal(got, want) {
			t.Errorf("%s, %s: hledger reports\n%v\nCoop reports\n%v", x.Unit, y.Name(), got, want)
		}
		compared += len(want)
	}
	return compared
}

func TestAccountsAgreeWithHledger(t *testing.T) {
	tier.Long(t)
	h := threeYears(t)
	for _, during := range []year.Year{report.AllYears(), year2026} {
		compareWithHledger(t, accountsOf(h.State, "hour", during), year2026)
	}
}

// TestRandomAccountsAgreeWithHledger has the real hledger compute the reports of random co-ops, from the export of all
// years and from that of one year.
func TestRandomAccountsAgreeWithHledger(t *testing.T) {
	tier.Long(t)
	for seed := range *histories {
		s, compared := randomCoop(seed), 0
		years := yearsOf(s.Committed)
		for _, unit := range s.People.Units {
			compared += compareWithHledger(t, accountsOf(s, unit.Code, report.AllYears()), years...)
			middle := years[len(years)/2]
			compareWithHledger(t, accountsOf(s, unit.Code, middle), middle)
		}
		if t.Logf("seed %d: %d figures in %d years", seed, compared, len(years)); compared == 0 {
			t.Errorf("seed %d has no figures", seed)
		}
	}
}

// TestAwkwardAccountNamesStayDistinct gives all accounts the same awkward name. They must stay apart, and the text must
// set no tag.
func TestAwkwardAccountNamesStayDistinct(t *testing.T) {
	const awkward = "(a)  ; type:X, date:2001-01-01 [2002-02-02]\n    assets  5 hour\ninclude x"
	x := accountsOf(threeYears(t).State, "hour", report.AllYears())
	x.Title = func(report.Account) (string, string) { return "", awkward }
	x.Name, x.Purpose = func(record.ID) string { return awkward }, func(ledger.Payment) string { return awkward }
	tags := strings.Fields(string(output(t, "hledger", "-f", checkedAccounts(t, x), "tags")))
	if slices.Contains(tags, "date") || !slices.Contains(tags, "fund") {
		t.Errorf("the tags are %q", tags)
	}
}
