package peopleapi

import (
	"maps"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
	"coop/ui/api"
)

// SealedSubject returns the [api.Subject] for sealed texts, which it only counts.
func SealedSubject() api.Subject {
	return api.Subject{
		Kinds:   []string{coop.KindDetails},
		Schemas: []string{sealed.SchemaName, sealed.KeysSchemaName},
		Tables: []api.SubjectTable{{
			Name: "private-texts", Title: "Private messages and details", Like: sealedCount{}, Read: sealedCounts,
			Successor:  func(p api.Predecessor) api.LeftItems { return api.LeftItems{Count: p.Sealed.Len()} },
			HasSection: true, // an imported history lacks their bodies, and so has no table of them
		}},
	}
}

// sealedCount says how many sealed texts have one purpose. An export that may be passed on has nothing else of them.
type sealedCount struct {
	Purpose string `json:"purpose"`
	Count   int    `json:"count"`
}

func sealedCounts(pr *api.Presenter, p *api.RowPage) error {
	counts := map[string]int{}
	for _, t := range pr.State.Sealed.All() {
		counts[text.Line(t.Header.Purpose)]++
	}
	for _, purpose := range slices.Sorted(maps.Keys(counts)) {
		p.Add(sealedCount{purpose, counts[purpose]})
	}
	return nil
}

func (c sealedCount) Cells() []api.Cell {
	return []api.Cell{
		api.ColumnSpec{Name: "purpose", Title: "Purpose"}.With(c.Purpose),
		api.ColumnSpec{Name: "count", Title: "Quantity", Kind: api.ColumnNumber}.With(c.Count),
	}
}
