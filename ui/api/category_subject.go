package api

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/rules/bank"
)

func categorySubject() subject {
	return subject{
		kinds: []string{"category/", "entry/"},
		tables: []subjectTable{
			{name: "books/categories", title: "Categories", like: Category{}, read: categoryRows,
				successor: categoriesLeft},
			{name: "books/category-entries", title: "Entries between categories", like: BookEntry{},
				read: categoryEntryRows,
				successor: func(p Predecessor) leftItems {
					return leftItems{p.Bank.Entries.Len(), len(slices.Collect(p.Bank.OpenEntries()))}
				}},
			{name: "books/entry-corrections", title: "Corrections to entries", like: EntryCorrection{},
				read: entryCorrectionRows,
				successor: func(p Predecessor) leftItems {
					return leftItems{p.Bank.Corrections.Len(), len(slices.Collect(p.Bank.OpenCorrections()))}
				}},
		},
	}
}

// usesCategories reports whether the co-op has more than the standard categories, or any entry that can have one.
func usesCategories(s *coop.State) bool {
	return s.Categories.Changed()+s.Bank.Bookings.Len()+s.Bank.Entries.Len() > 0
}

func categoriesLeft(p Predecessor) leftItems {
	if !usesCategories(p.State) {
		return leftItems{}
	}
	return leftItems{len(p.Categories.All()), p.Categories.Changed()}
}

func categoryRows(pr *Presenter, p *rowPage) error {
	if !usesCategories(pr.State) {
		return nil
	}
	return addPage(p, pr.Categories(), "", nil)
}

func (c Category) cells() []cell {
	return []cell{
		nameColumn.with(c.Name), forPrograms("kind", c.Kind),
		column{name: "number", title: "Accountant’s number"}.with(c.Number), codeColumn.with(c.Code),
		forPrograms("hidden", c.Hidden),
	}
}

func categoryEntryRows(pr *Presenter, p *rowPage) error {
	rank := func(e bank.Entry) int64 { return int64(e.Day) }
	return addRows(p, pr.State.Bank.Entries, rank, pr.entryBetweenCategories)
}

func (e BookEntry) cells() []cell {
	var from, to Category
	if e.From != nil {
		from, to = *e.From, *e.To
	}
	return []cell{
		dayColumn.with(e.Day), amountColumn.with(e.Amount), unitColumn.with(e.Unit),
		column{name: "from", title: "From category"}.with(from.Name),
		column{name: "to", title: "To category"}.with(to.Name), noteColumn.with(e.Attached.Text()),
		statusColumn.with(e.Status), byColumn.with(e.By), idColumn.with(e.ID),
	}
}

func entryCorrectionRows(pr *Presenter, p *rowPage) error {
	rank := func(c bank.Correction) int64 { return pr.sortableTime(c.Time) }
	return addRows(p, pr.State.Bank.Corrections, rank, pr.entryCorrection)
}

func (c EntryCorrection) cells() []cell {
	return []cell{
		timeColumn.with(c.Time), amountColumn.with(c.Amount), unitColumn.with(c.Unit),
		column{name: "before", title: "Before"}.with(c.Before.texts()),
		column{name: "after", title: "After"}.with(c.After.texts()), noteColumn.with(c.After.Attached.Text()),
		statusColumn.with(c.Status), byColumn.with(c.By), forPrograms("reverse", c.Reverse),
		forPrograms("entry_id", c.Entry), idColumn.with(c.ID),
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
