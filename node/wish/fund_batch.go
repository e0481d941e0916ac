package wish

import (
	"cmp"
	"crypto/sha256"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/member"
	"coop/node/desk"
	"coop/node/format/sheet"
	"coop/node/format/tabular"
)

// BatchFile is a table with the lines of a bill or the legs of a journal entry. The same file with the same note is
// accepted only once, on any computer.
type BatchFile struct {
	Table []byte `json:"table,omitempty"` // CSV, xlsx or ods; a header row is optional
	Again bool   `json:"again,omitempty"` // whether to accept a file that was used before

	Layout sheet.Layout `json:"layout,omitzero"` // its fields are from, to, amount, unit and note
}

// source returns the value with which the rules recognize the file, or zero.
func (f BatchFile) source(note string) record.ID {
	if f.Table == nil || f.Again {
		return record.ID{}
	}
	return sha256.Sum256(record.Marshal([]any{note, f.Table}))
}

// batchColumn is the meaning of a column of a [BatchFile].
type batchColumn string

const (
	columnPayer  batchColumn = "from"
	columnPayee  batchColumn = "to"
	columnAmount batchColumn = "amount"
	columnUnit   batchColumn = "unit"
	columnNote   batchColumn = "note"
)

// batchHeadings lists the headings of each column in the supported languages.
var batchHeadings = map[batchColumn]string{
	columnPayer:  "from payer name member who von zahler mitglied de pagador nombre miembro",
	columnPayee:  "to payee recipient an empfanger a para destinatario",
	columnAmount: "amount sum betrag summe importe monto",
	columnUnit:   "unit currency einheit wahrung unidad moneda",
	columnNote:   "note purpose notiz verwendungszweck nota concepto",
}

// The columns of bills and journal entries, in the order of a file without a header. All but the last are required.
var (
	billColumns    = []batchColumn{columnPayer, columnAmount, columnNote}
	journalColumns = []batchColumn{columnPayer, columnPayee, columnAmount, columnUnit}
)

// batchRow is a row of a file, or a line that the user typed.
type batchRow struct {
	number  int // in the file, from 1; 0 for a typed line
	cells   map[batchColumn]sheet.Cell
	isTotal bool // whether it begins with a label such as "Total"
}

func typedRow(texts map[batchColumn]string) batchRow {
	r := batchRow{cells: map[batchColumn]sheet.Cell{}}
	for c, typed := range texts {
		r.cells[c] = sheet.Text(typed)
	}
	return r
}

func (r batchRow) text(c batchColumn) string { return strings.TrimSpace(r.cells[c].Text) }

// unit returns the unit that a row states in its own column, in the format of its amount or beside it, or "".
func (r batchRow) unit(s *coop.State) string {
	if word := cmp.Or(r.text(columnUnit), r.cells[columnAmount].Unit); word != "" {
		return cmp.Or(desk.UnitCalled(s, word), word)
	}
	return namedUnit(s, r.text(columnAmount))
}

// amount parses a row's amount, which is in the unit fallback unless the row states one.
func (r batchRow) amount(s *coop.State, fallback string) (u member.Unit, n int64, err error) {
	u, n, err = readFineAmount(s, r.text(columnAmount), cmp.Or(r.unit(s), fallback))
	if r.number > 0 {
		err = tabular.Explain(err)
	}
	return u, n, err
}

// read reads the file, if there is one.
func (f BatchFile) read(order []batchColumn) (t tabular.Table, err error) {
	if f.Table == nil {
		return t, nil
	}
	tooManyRows := reason.New("batch/rows", fund.MaxBillLines, fund.MaxLegs)
	spec := tabular.Spec{Positional: len(order), Limits: sheet.Options{TooManyRows: tooManyRows}}
	for i, c := range order {
		field := tabular.Field{Name: string(c), Headings: batchHeadings[c], Required: i < len(order)-1}
		if c == columnAmount {
			field.Kind = tabular.Amount
		}
		spec.Fields = append(spec.Fields, field)
	}
	if !slices.Contains(order, columnUnit) {
		spec.Fields = append(spec.Fields,
			tabular.Field{Name: string(columnUnit), Headings: batchHeadings[columnUnit]})
	}
	switch t, err = tabular.Read(f.Table, f.Layout, spec); {
	case reason.Is(err, "table/which-sheet"), reason.Is(err, "table/which-sheets"):
		err = reason.New("batch/sheets", err)
	case reason.Is(err, "table/which-column"):
		err = reason.New("batch/column-twice", reason.Of(err).Args[0].String(), err)
	case reason.Is(err, "table/no-column"):
		err = reason.New("batch/no-column", reason.Of(err).Args[0].String(), err)
	case len(t.Rows) > fund.MaxBillLines:
		return tabular.Table{}, tooManyRows
	}
	return t, err
}

// rows returns the rows of the file, if there is one.
func (f BatchFile) rows(order ...batchColumn) (all []batchRow, err error) {
	t, err := f.read(order)
	for _, row := range t.Rows {
		r := batchRow{number: row.Number, cells: map[batchColumn]sheet.Cell{}, isTotal: row.IsTotal()}
		for c := range batchHeadings {
			r.cells[c] = row.Value(string(c))
		}
		all = append(all, r)
	}
	return all, err
}

// withoutTotal drops a last row with a label such as "Total", unless it has a payer.
func withoutTotal(s *coop.State, rows []batchRow) []batchRow {
	if last := len(rows) - 1; last > 0 && rows[last].isTotal {
		if _, err := desk.FindAccount(s, rows[last].text(columnPayer)); reason.Is(err, "member/none") ||
			rows[last].text(columnPayer) == "" {
			return rows[:last]
		}
	}
	return rows
}

// TableWarnings returns what was guessed about the bill's file.
func (cmd SendBill) TableWarnings() []*reason.Reason {
	t, _ := cmd.read(billColumns) // Body reports the error
	return t.Warnings
}

// TableWarnings returns what was guessed about the entry's file.
func (cmd ProposeJournal) TableWarnings() []*reason.Reason {
	t, _ := cmd.read(journalColumns) // Body reports the error
	return t.Warnings
}

// TableWarnings returns what was guessed about the table of people.
func (cmd AssignBankEntry) TableWarnings() []*reason.Reason {
	if cmd.Among == nil {
		return nil
	}
	return SendBill{BatchFile: *cmd.Among}.TableWarnings()
}

// eachRow calls read for every row, and returns the errors together, each with its row's number.
func eachRow(rows []batchRow, read func(batchRow) error) error {
	var wrong []error
	for _, r := range rows {
		if err := read(r); err != nil && r.number > 0 {
			wrong = append(wrong, reason.New("import/row", r.number, err))
		} else if err != nil {
			wrong = append(wrong, err)
		}
	}
	return sheet.JoinErrors(wrong)
}
