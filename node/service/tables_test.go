package service_test

import (
	"bytes"
	"cmp"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"coop/crdt/reason"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/format/pricelist"
	"coop/node/format/sheet"
	"coop/node/format/statement"
	"coop/node/service"
	"coop/node/service/payments"
	"coop/node/service/years"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/api"
)

// importer is a command that reads a table with a column of amounts in euro. Its co-op has the members Ana, who
// imports, Zoë Müller and Bo.
type importer struct {
	name           string
	field, heading string    // of the amounts
	others         [3]string // the other cells of the header and of two rows, separated by |
	signed         bool      // whether it takes negative amounts
	// read returns the amounts in cents, and whether the user is told of anything that was guessed or left out.
	read func(v *view.View, file []byte, l sheet.Layout) (cents []int64, warns bool, err error)
}

var (
	peopleRows = [3]string{"Name", "Zoë Müller", "Bo"}
	importers  = []importer{
		{"statement", "amount", "Amount", [3]string{"Date|Name", "2026-03-14|Zoë Müller", "2026-03-15|Bo"}, true,
			importStatement},
		{"listings", "price", "Price", [3]string{"Name", "Müsli", "Tea"}, false, importListings},
		{"catalogue", "price", "Price", [3]string{"Name", "Müsli", "Tea"}, false, importCatalogue},
		{"opening", "balance", "Balance", peopleRows, true, importOpening},
		{"members", "balance", "Balance", [3]string{"Code|Name", "A1|Zoë Müller", "A2|Bo"}, true, importMembers},
		{"bill", "amount", "Amount", peopleRows, false, importBill},
		{"journal", "amount", "Amount", [3]string{"From|To", "Zoë Müller|Ana", "Bo|Ana"}, false, importJournal},
	}
)

func importStatement(_ *view.View, file []byte, l sheet.Layout) (cents []int64, warns bool, err error) {
	f, err := statement.Read(file, statement.Layout{Sheet: l.Sheet, Columns: l.Columns, Decimal: l.Decimals,
		Encoding: l.Encoding, HeaderRow: l.HeaderRow})
	for _, s := range f.Statements {
		for _, line := range s.Lines {
			cents = append(cents, centsOf(line.Amount.String()))
		}
		warns = warns || !s.CanBeIn("EUR")
	}
	return cents, warns || f.Doubts != nil, err
}

func centsOf(number string) int64 {
	x, _ := new(big.Rat).SetString(number + "e2")
	return x.Num().Int64()
}

func priceOptions(l sheet.Layout) pricelist.Options {
	return pricelist.Options{Sheet: l.Sheet, Columns: l.Columns, Decimals: l.Decimals, Encoding: l.Encoding,
		HeaderRow: l.HeaderRow, Unit: "euro"}
}

func importListings(v *view.View, file []byte, l sheet.Layout) (cents []int64, warns bool, err error) {
	list, err := pricelist.Read(file, view.Units(v.State), priceOptions(l))
	for _, r := range list.Rows {
		number, unit, _ := strings.Cut(r.Price, " ")
		if unit == "euro" {
			cents = append(cents, centsOf(number))
		} else {
			warns = true // a listing shows any other price as it is written
		}
	}
	return cents, warns || len(list.Unused) > 0, cmp.Or(err, list.Check())
}

func importCatalogue(_ *view.View, file []byte, l sheet.Layout) (cents []int64, warns bool, err error) {
	c, err := pricelist.ReadCatalogue(file, priceOptions(l), pricelist.Pricing{},
		pricelist.Context{Scales: map[string]int{"euro": 2}})
	for _, e := range c.Entries {
		cents = append(cents, e.Net)
	}
	return cents, len(c.Notices)+len(c.Skipped) > 0, cmp.Or(err, c.Check())
}

func importOpening(v *view.View, file []byte, l sheet.Layout) (cents []int64, warns bool, err error) {
	cmd := years.ProposeOpening{Day: "2020-12-31", Table: file, Layout: l}
	_, warnings, _ := cmd.ReadTable(v)
	b, err := cmd.Body(service.NewAuthor(v))
	for _, i := range b.Items {
		cents = append(cents, i.Amount)
	}
	return cents, len(warnings) > 0, err
}

func importMembers(v *view.View, file []byte, l sheet.Layout) (cents []int64, warns bool, err error) {
	_, out, err := service.MoveIn{From: "komunitin", File: file, Layout: l}.Plan(service.NewAuthor(v))
	for _, r := range out.Rows {
		cents = append(cents, r.Amount)
	}
	return cents, len(out.LeftOut)+len(out.Warnings) > 0, err
}

func importBill(v *view.View, file []byte, l sheet.Layout) (cents []int64, warns bool, err error) {
	cmd := payments.SendBill{Note: "Oil", BatchFile: payments.BatchFile{Table: file, Layout: l}}
	b, err := cmd.Body(v)
	for _, line := range b.Lines {
		cents = append(cents, line.Amount)
	}
	return cents, cmd.TableWarnings() != nil, err
}

func importJournal(v *view.View, file []byte, l sheet.Layout) (cents []int64, warns bool, err error) {
	cmd := payments.ProposeJournal{Note: "Oil", BatchFile: payments.BatchFile{Table: file, Layout: l}}
	b, err := cmd.Body(v)
	for _, leg := range b.Legs {
		cents = append(cents, leg.Amount)
	}
	return cents, cmd.TableWarnings() != nil, err
}

// csv returns a table with semicolons whose header and rows end with the given cells. # is the heading of the amounts.
func (im importer) csv(ends ...string) (file string) {
	for i, end := range ends {
		file += im.others[i] + "|" + end + "\n"
	}
	return strings.NewReplacer("|", ";", "#", im.heading).Replace(file)
}

// workbookOf takes pairs of a sheet's name and its rows, and stores numbers as such.
func workbookOf(t *testing.T, pairs ...string) string {
	var tabs []sheet.Tab
	for pair := range slices.Chunk(pairs, 2) {
		lines := strings.Split(strings.TrimSpace(pair[1]), "\n")
		tab := sheet.Tab{Name: pair[0], Header: strings.Split(lines[0], ";")}
		for _, line := range lines[1:] {
			cells := sheet.Texts(strings.Split(line, ";")...)
			for i, c := range cells {
				if _, err := strconv.ParseFloat(c.Text, 64); err == nil {
					cells[i].Kind = sheet.KindNumber
				}
			}
			tab.Rows = append(tab.Rows, cells)
		}
		tabs = append(tabs, tab)
	}
	var b bytes.Buffer
	if err := sheet.WriteXLSX(&b, tabs...); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestEveryImporterReadsTablesAlike(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	ana := nodetest.FoundWith(t, nodetest.NewStreet(), start.FoundAs{Name: "Willow Street", As: "Ana",
		Units: []string{"euro"}, Bylaws: []string{"credit-limit/euro=2000"}}) // for the slips
	addDeviceless(ana, "Zoë Müller", "Bo")
	for _, im := range importers {
		t.Run(im.name, func(t *testing.T) {
			c := importerCheck{t, im, ana}
			c.resavedFiles()
			c.ambiguousFiles()
			c.doubtfulFiles()
		})
	}
}

type importerCheck struct {
	*testing.T
	importer
	house *nodetest.House
}

func (c importerCheck) run(file string, l sheet.Layout) (cents []int64, warns bool, err error) {
	err = nodetest.Ask(c.house, func(v *view.View) (err error) {
		cents, warns, err = c.read(v, []byte(file), l)
		return err
	})
	return cents, warns, err
}

func (c importerCheck) expect(what, file string, l sheet.Layout, want ...int64) {
	c.Helper()
	if got, _, err := c.run(file, l); err != nil || !slices.Equal(got, want) {
		c.Errorf("%s, %+v: got %v, %v; want %v", what, l, got, err, want)
	}
}

func (c importerCheck) resavedFiles() {
	plain := c.csv("#", "1250.00", "12.40")
	header, _, _ := strings.Cut(plain, "\n")
	replaced := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(plain) }
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(replaced(";", "\t"))
	windows, _ := charmap.Windows1252.NewEncoder().String(plain)
	for what, file := range map[string]string{
		"plain":           plain,
		"commas":          replaced(";", ","),
		"mark and CRLF":   "\ufeff" + replaced("\n", "\r\n"),
		"UTF-16":          utf16,
		"empty cells":     replaced("\n", ";;\n;;;\n"),
		"spaces":          replaced(";", " ; "),
		"capitals":        replaced(header, strings.ToUpper(header)),
		"title":           "Willow Street\n\n" + plain,
		"long title":      strings.Repeat("Willow Street\n", 35) + plain,
		"repeated header": replaced("1250.00\n", "1250.00\n"+header+"\n"),
		"total":           plain + "Total" + strings.Repeat(";", strings.Count(header, ";")) + "1262.40\n",
		"decimal commas":  c.csv("#", "1.250", "12,40"),
		"thousands":       c.csv("#", "1,250.00", "12.4"),
		"symbols":         c.csv("#", "€1250.00", "12.40 €"),
		"unit in heading": c.csv("# (EUR)", "1250", "12.40"),
		"workbook":        workbookOf(c.T, "May", plain),
		"sheet of notes":  workbookOf(c.T, "Notes", "Ask Ana", "May", plain),
	} {
		c.expect(what, file, sheet.Layout{}, 125000, 1240)
	}
	if _, _, err := c.run(windows, sheet.Layout{}); !reason.Is(err, "charset/which") {
		c.Errorf("a file in Windows-1252 gets %v, want the question about its encoding", err)
	}
	c.expect("Windows-1252", windows, sheet.Layout{Encoding: "Windows-1252"}, 125000, 1240)
	for _, negative := range []string{"-12.40", "(12.40)", "12.40-", "−12.40", "€ -12.40", "'-12.40"} {
		if c.signed {
			c.expect(negative, c.csv("#", "1250", negative), sheet.Layout{}, 125000, -1240)
		}
	}
}

// ambiguousFiles checks that nothing is read without an answer, and that the second choice of each question works.
func (c importerCheck) ambiguousFiles() {
	years := c.csv("# 2024|# 2025", "1.00|1250.00", "2.00|12.00")
	sheets := workbookOf(c.T, "May", c.csv("#", "1", "2"), "June", c.csv("#", "1250", "12"))
	for option, file := range map[string]string{"map": years, "sheet": sheets, "decimals": c.csv("#", "1.250", "12")} {
		_, _, err := c.run(file, sheet.Layout{})
		if err == nil {
			c.Errorf("a file is read without --%s", option)
			continue
		}
		said := api.AsError(err).Localized
		q := api.TableQuestionIn(said)
		if q == nil || q.Option != option || len(q.Choices) < 2 || !strings.Contains(said.Text+said.Hint, "--"+option) {
			c.Errorf("%v asks %+v, want --%s", err, q, option)
			continue
		}
		answer := q.Choices[1].Value
		c.expect("answered", file, map[string]sheet.Layout{
			"map": {Columns: map[string]string{q.Field: answer}}, "sheet": {Sheet: answer},
			"decimals": {Decimals: answer},
		}[option], 125000, 1200)
	}
	c.expect("second table", c.csv("#", "1", "2")+c.csv("#", "1250", "12"), sheet.Layout{HeaderRow: 4}, 125000, 1200)
	c.expect("lower case", sheets, sheet.Layout{Sheet: "june"}, 125000, 1200)
	last := strconv.Itoa(strings.Count(c.others[0], "|") + 3)
	for _, column := range []string{last, strings.ToLower(c.heading) + " 2025"} {
		c.expect("named", "Title\n"+years, sheet.Layout{Columns: map[string]string{c.field: column}}, 125000, 1200)
	}
	for file, l := range map[string]sheet.Layout{
		sheets: {Sheet: "July"}, years: {Columns: map[string]string{c.field: "Other"}},
		c.csv("#", "1", "3"): {HeaderRow: 9},
		c.csv("#", "1", "2"): {Columns: map[string]string{"colour": "1"}},
	} {
		if _, _, err := c.run(file, l); err == nil {
			c.Errorf("%+v is accepted", l)
		}
	}
}

func (c importerCheck) doubtfulFiles() {
	for file, doubtful := range map[string]bool{
		c.csv("#", "1.00", "2.00"):                            false,
		c.csv("#|Settled", "1.00|1.10", "2.00|2.20"):          true,
		c.csv("# (USD)", "1.00", "2.00"):                      true,
		c.csv("#", "1.00 USD", "2.00 USD"):                    true,
		c.csv("#", "1.00", "n.a."):                            true,
		strings.ReplaceAll(c.csv("#", "1", "2,50"), ";", ","): true,
	} {
		if _, warns, err := c.run(file, sheet.Layout{}); (warns || err != nil) != doubtful {
			c.Errorf("warns: %t, error: %v, for\n%s", warns, err, file)
		}
	}
}
