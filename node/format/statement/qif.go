package statement

import (
	"slices"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/node/format/sheet"
)

var (
	qifStart = lazy.Regexp(`(?i)^!(type:|account|option:|clear:)`)
	qifMoney = lazy.Regexp(`(?i)^!type: *(bank|cash|ccard|oth [al])$`)
	// Quicken writes 2 January 2006 as "1/ 2' 6".
	qifYear  = lazy.Regexp(`' ?(\d)$`)
	lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")
)

// readQIF reads the Quicken Interchange Format. It specifies neither dates nor numbers, so its records are read as
// the rows of a table. The splits of a record are categories, and are ignored.
func readQIF(text string, layout Layout) (File, error) {
	f := File{Format: FormatQIF}
	rows, err := qifRows(text)
	if err != nil {
		return f, err
	}
	header := sheet.Row{Cells: sheet.Texts("Date", "Amount", "Name", "Memo", "Account no")}
	layout.Columns = nil
	err = f.addSheet(sheet.Sheet{Rows: slices.Insert(rows, 0, header)}, layout)
	f.Header, f.Columns = []string{FormatQIF}, nil
	return f, err
}

// qifRows returns a row for each record of a money account, numbered by its first line.
func qifRows(text string) (rows []sheet.Row, err error) {
	var section, account string
	fields := map[byte]string{}
	number := 0
	start := 0
	for line := range strings.Lines(lineEnds.Replace(text)) {
		number++
		switch line = strings.TrimSpace(line); {
		case line == "":
		case len(line) > maxFieldBytes:
			return nil, errTooComplex()
		case line[0] == '!':
			section = line
		case strings.EqualFold(section, "!Account") && line[0] == 'N':
			account = line[1:]
		case !qifMoney().MatchString(section):
		case (line[0] == 'D' || line[0] == 'T') && fields[line[0]] != "": // two records have run together
			return nil, reason.New("statement/line", number)
		case line[0] != '^':
			fields[line[0]] = line[1:]
			if start == 0 {
				start = number
			}
		case len(rows) == maxEntries:
			return nil, errManyEntries()
		case start != 0:
			day := strings.ReplaceAll(qifYear().ReplaceAllString(fields['D'], "/0$1"), "'", "/")
			rows = append(rows, sheet.Row{Number: start, Cells: sheet.Texts(day, first(fields['T'], fields['U']),
				fields['P'], joinText(fields['M'], fields['N']), account)})
			fields, start = map[byte]string{}, 0
		}
	}
	if start != 0 {
		return nil, reason.New("statement/cut-off")
	}
	return rows, nil
}
