package booksapi

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/rules/bank"
	"coop/ui/api"
)

// CategorySubject returns the [api.Subject] for categories, entries and corrections.
func CategorySubject() api.Subject {
	return api.Subject{
		Kinds: []string{"category/", "entry/"},
		Tables: []api.SubjectTable{
			{Name: "books/categories", Title: "Categories", Like: Category{}, Read: categoryRows,
				Successor: categoriesLeft},
			{Name: "books/category-entries", Title: "Entries between categories", Like: BookEntry{},
				Read: categoryEntryRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.LeftItems{Count: p.Bank.Entries.Len(), Open: len(slices.Collect(p.Bank.OpenEntries()))}
				}},
			{Name: "books/entry-corrections", Title: "Corrections to entries", Like: EntryCorrection{},
				Read: entryCorrectionRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.LeftItems{
						Count: p.Bank.Corrections.Len(), Open: len(slices.Collect(p.Bank.OpenCorrections())),
					}
				}},
		},
	}
}

// usesCategories reports whether the co-op has more than the standard categories, or any entry that can have one.
func usesCategories(s *coop.State) bool {
	return s.Categories.Changed()+s.Bank.Bookings.Len()+s.Bank.Entries.Len() > 0
}

func categoriesLeft(p api.Predecessor) api.LeftItems {
	if !usesCategories(p.State) {
		return api.LeftItems{}
	}
	return api.LeftItems{Count: len(p.Categories.All()), Open: p.Categories.Changed()}
}

func categoryRows(pr *api.Presenter, p *api.RowPage) error {
	if !usesCategories(pr.State) {
		return nil
	}
	return api.AddPage(p, Categories(pr), "", nil)
}

func (c Category) Cells() []api.Cell {
	return []api.Cell{
		api.NameColumn.With(c.Name), api.ForPrograms("kind", c.Kind),
		api.ColumnSpec{Name: "number", Title: "Accountant’s number"}.With(c.Number), api.CodeColumn.With(c.Code),
		api.ForPrograms("hidden", c.Hidden),
	}
}

func categoryEntryRows(pr *api.Presenter, p *api.RowPage) error {
	rank := func(e bank.Entry) int64 { return int64(e.Day) }
	return api.AddRows(p, pr.State.Bank.Entries, rank, func(e bank.Entry) BookEntry {
		return entryBetweenCategories(pr, e)
	})
}

func (e BookEntry) Cells() []api.Cell {
	var from, to Category
	if e.From != nil {
		from, to = *e.From, *e.To
	}
	return []api.Cell{
		api.DayColumn.With(e.Day), api.AmountColumn.With(e.Amount), api.UnitColumn.With(e.Unit),
		api.ColumnSpec{Name: "from", Title: "From category"}.With(from.Name),
		api.ColumnSpec{Name: "to", Title: "To category"}.With(to.Name), api.NoteColumn.With(e.Attached.Text()),
		api.StatusColumn.With(e.Status), api.ByColumn.With(e.By), api.IDColumn.With(e.ID),
	}
}

func entryCorrectionRows(pr *api.Presenter, p *api.RowPage) error {
	rank := func(c bank.Correction) int64 { return pr.SortableTime(c.Time) }
	return api.AddRows(p, pr.State.Bank.Corrections, rank, func(c bank.Correction) EntryCorrection {
		return presentEntryCorrection(pr, c)
	})
}

func (c EntryCorrection) Cells() []api.Cell {
	return []api.Cell{
		api.TimeColumn.With(c.Time), api.AmountColumn.With(c.Amount), api.UnitColumn.With(c.Unit),
		api.ColumnSpec{Name: "before", Title: "Before"}.With(c.Before.texts()),
		api.ColumnSpec{Name: "after", Title: "After"}.With(c.After.texts()),
		api.NoteColumn.With(c.After.Attached.Text()),
		api.StatusColumn.With(c.Status), api.ByColumn.With(c.By), api.ForPrograms("reverse", c.Reverse),
		api.ForPrograms("entry_id", c.Entry), api.IDColumn.With(c.ID),
	}
}

func (s EntrySide) texts() []string {
	if s.Other == nil {
		return s.categoryTexts()
	}
	return append([]string{s.Other.Name}, s.categoryTexts()...)
}

func (p EntryPurpose) categoryTexts() (all []string) {
	for _, part := range p.Categories {
		all = append(all, part.Category.Name+": "+part.Amount)
	}
	return all
}
