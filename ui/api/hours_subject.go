package api

import (
	"cmp"

	"coop/crdt/rules/hours"
)

func hoursSubject() subject {
	return subject{
		kinds: []string{"hours/"},
		tables: []subjectTable{
			{name: "books/hours", title: "Hours worked", like: HoursEntry{}, read: hoursRows,
				successor: func(p Predecessor) leftItems { return leftItems{count: p.Hours.Entries.Len()} }},
		},
	}
}

func hoursRows(pr *Presenter, p *rowPage) error {
	rank := func(e hours.Entry) int64 { return e.Rank }
	return addRows(p, pr.State.Hours.Entries, rank, pr.hoursEntry)
}

func (e HoursEntry) cells() []cell {
	return []cell{
		personColumn.with(e.Who), dayColumn.with(e.Day),
		column{name: "hours", title: "Hours worked"}.with(e.Hours), forPrograms("minutes", e.Minutes),
		noteColumn.with(e.Note), statusColumn.with(e.Status), forPrograms("by", e.By), idColumn.with(e.ID),
		forPrograms("client", cmp.Or(e.Client, &Item{}).Title), forPrograms("kind", e.Kind),
	}
}
