package api

import "coop/crdt/rules/menu"

func menuSubject() subject {
	return subject{
		kinds: []string{menu.KindSet},
		tables: []subjectTable{
			{name: "parts", title: "Parts in use", like: Part{}, read: partRows, successor: carriedOver},
		},
	}
}

func partRows(pr *Presenter, p *rowPage) error {
	all, err := listParts(pr, Nothing{})
	for _, part := range all.Parts {
		if part.Used {
			p.add(part)
		}
	}
	return err
}

func (p Part) cells() []cell {
	var title string
	if p.Label != nil {
		title = p.Label.Text
	}
	return []cell{
		forPrograms("part", p.Name), nameColumn.with(title), forPrograms("main", p.Main),
	}
}
