package api

import (
	"encoding/json"
	"slices"
	"sync"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// A subject declares one part of a co-op for the operations that cover all of it: the full export, imported history,
// succession and the calendar file. A test fails if a kind of record, a document schema or an effect belongs to no
// subject.
type subject struct {
	kinds   []string // its kinds of record, or their prefixes such as "order/"
	schemas []string // its document schemas
	effects []string // its kinds of proposal effect
	events  []eventSource
	tables  []subjectTable
}

// subjectTable declares one list of a subject.
type subjectTable struct {
	name      string // its file in an export, without the extension
	title     string
	like      row // a zero row, which gives the columns
	read      func(*Presenter, *rowPage) error
	successor fate

	hasSection bool // whether [PastResponse] has a field of its own for the rows
}

// allTables returns the tables of all subjects, in the order in which they are shown.
var allTables = sync.OnceValue(func() (all []subjectTable) {
	for _, s := range allSubjects() {
		all = append(all, s.tables...)
	}
	return all
})

func allSubjects() []subject {
	return []subject{
		memberSubject(), joiningSubject(), listingSubject(), dealSubject(), orderSubject(), shelfSubject(),
		sealedSubject(),
		shiftSubject(), pollSubject(), meetingSubject(), ledgerSubject(), bankSubject(), fundSubject(), booksSubject(),
		allowanceSubject(), invoiceSubject(), billingSubject(), correctionSubject(), wageSubject(),
		categorySubject(), yearSubject(), hoursSubject(), attachmentSubject(),
		helperSubject(), menuSubject(), saleSubject(),
		boardSubject(), classSubject(), clientSubject(), networkSubject(),
	}
}

type (
	// Table describes one list of a co-op's data, such as its orders or their baskets.
	Table struct {
		Name    string   `json:"name"`    // its file in a full export, without the extension
		Title   string   `json:"title"`   // in English; it is also the key of its translations
		Columns []Column `json:"columns"` // empty if its rows have no cells
	}

	// TableRequest requests a page of a table. Tables with long items return fewer rows than the limit, and tables that
	// list the parts of items may return more.
	TableRequest struct {
		Name string `json:"name"` // such as orders or books/bills
		Page
	}
	// TableResponse is a page of a table.
	TableResponse struct {
		Table Table      `json:"table"`
		Rows  []TableRow `json:"rows"`
		Next  string     `json:"next,omitempty"`
	}
	// TableRow is one item of a table.
	TableRow struct {
		Value       json.RawMessage `json:"value"`           // the item in full, as an object
		Cells       []string        `json:"cells,omitempty"` // one for each column; absent if a spreadsheet omits it
		Attachments Attachments     `json:"attachments,omitzero"`
	}
	// Attachments names the files that belong to an item.
	Attachments struct {
		Documents []record.ID `json:"documents,omitempty"`
		Photos    []record.ID `json:"photos,omitempty"`
		Minutes   []record.ID `json:"minutes,omitempty"` // meetings whose minutes can be requested
		Files     []record.ID `json:"files,omitempty"`   // attachments whose files can be requested
	}

	// PastTable is a table of an imported history, with only the columns that people read.
	PastTable struct {
		Table
		Rows [][]string `json:"rows"`
	}
)

// Tables describes the tables that together hold all of a co-op's data. [TableRoute] returns their rows.
func Tables() (all []Table) {
	for _, t := range allTables() {
		all = append(all, t.describe())
	}
	return all
}

func (t subjectTable) describe() Table {
	out := Table{Name: t.name, Title: t.title, Columns: []Column{}}
	for _, c := range t.like.cells() {
		out.Columns = append(out.Columns, Column{Name: c.name, Title: c.title, Kind: c.kind})
	}
	return out
}

func getTable(pr *Presenter, q TableRequest) (out TableResponse, err error) {
	i := slices.IndexFunc(allTables(), func(t subjectTable) bool { return t.name == q.Name })
	if i < 0 {
		var names []string
		for _, t := range allTables() {
			names = append(names, t.name)
		}
		return out, reason.New("export/no-table", q.Name, names)
	}
	t, page := allTables()[i], rowPage{Page: q.Page}
	if err := t.read(pr, &page); err != nil {
		return out, err
	}
	out = TableResponse{Table: t.describe(), Rows: make([]TableRow, len(page.rows)), Next: page.next}
	for i, r := range page.rows {
		if out.Rows[i].Value, err = json.Marshal(r); err != nil {
			return out, err
		}
		for _, c := range r.cells() {
			out.Rows[i].Cells = append(out.Rows[i].Cells, c.text)
		}
		if r, ok := r.(rowWithFiles); ok {
			out.Rows[i].Attachments = r.attachments()
		}
	}
	return out, nil
}

// allRows reads every page of a table.
func (t subjectTable) allRows(pr *Presenter) (all []row, err error) {
	for after := ""; ; {
		page := rowPage{Page: Page{After: after, Limit: PageMost}}
		if err := t.read(pr, &page); err != nil {
			return nil, err
		}
		if all, after = append(all, page.rows...), page.next; after == "" {
			return all, nil
		}
	}
}

// pastTables returns the rows that no other field of [PastResponse] shows. It leaves out empty tables.
func (pr *Presenter) pastTables() ([]PastTable, error) {
	all := []PastTable{}
	for _, t := range allTables() {
		if t.hasSection {
			continue
		}
		rows, err := t.allRows(pr)
		if err != nil {
			return nil, err
		}
		out := PastTable{Table: t.describe()}
		out.Columns = slices.DeleteFunc(out.Columns, func(c Column) bool { return c.Title == "" })
		for _, r := range rows {
			if c, ok := r.(commentRow); !ok || !c.hasSection {
				out.Rows = append(out.Rows, titledTexts(r))
			}
		}
		if len(out.Rows) > 0 {
			all = append(all, out)
		}
	}
	return all, nil
}

func titledTexts(r row) (texts []string) {
	for _, c := range r.cells() {
		if c.title != "" {
			texts = append(texts, c.text)
		}
	}
	return texts
}
