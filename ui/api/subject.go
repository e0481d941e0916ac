package api

import (
	"encoding/json"

	"coop/crdt/record"
	"coop/ui/api/internal/ical"
)

// A Subject declares one part of a co-op for the operations that cover all of it: the full export, imported history,
// succession and the calendar file. A test fails if a kind of record, a document schema or an effect belongs to no
// subject.
type Subject struct {
	Kinds   []string // its kinds of record, or their prefixes such as "order/"
	Schemas []string // its document schemas
	Effects []string // its kinds of proposal effect
	Events  []EventSource
	Tables  []SubjectTable
}

// EventSource writes some of a [Subject]'s events to the calendar file.
type EventSource struct {
	Place int // lower places come first in the file
	Write func(*ical.Writer, *Presenter)
}

// SubjectTable declares one list of a subject.
type SubjectTable struct {
	Name      string // its file in an export, without the extension
	Title     string
	Like      Row // a zero row, which gives the columns
	Read      func(*Presenter, *RowPage) error
	Successor SuccessorFate

	HasSection bool // whether an imported history has a field of its own for the rows
}

// Describe returns the table's name, title and columns.
func (t SubjectTable) Describe() Table {
	out := Table{Name: t.Name, Title: t.Title, Columns: []Column{}}
	for _, c := range t.Like.Cells() {
		out.Columns = append(out.Columns, Column{Name: c.Name, Title: c.Title, Kind: c.Kind})
	}
	return out
}

// AllRows reads every page of a table.
func (t SubjectTable) AllRows(pr *Presenter) (all []Row, err error) {
	for after := ""; ; {
		page := RowPage{Page: Page{After: after, Limit: MaxPageSize}}
		if err := t.Read(pr, &page); err != nil {
			return nil, err
		}
		if all, after = append(all, page.Rows...), page.Next; after == "" {
			return all, nil
		}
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
