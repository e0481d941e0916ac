package api

import (
	"maps"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
)

func sealedSubject() subject {
	return subject{
		kinds:   []string{coop.KindDetails},
		schemas: []string{sealed.SchemaName, sealed.KeysSchemaName},
		tables: []subjectTable{{
			name: "private-texts", title: "Private messages and details", like: sealedCount{}, read: sealedCounts,
			successor:  func(p Predecessor) leftItems { return leftItems{count: p.Sealed.Len()} },
			hasSection: true, // an imported history lacks their bodies, and so has no table of them
		}},
	}
}

// sealedCount says how many sealed texts have one purpose. An export that may be passed on has nothing else of them.
type sealedCount struct {
	Purpose string `json:"purpose"`
	Count   int    `json:"count"`
}

func sealedCounts(pr *Presenter, p *rowPage) error {
	counts := map[string]int{}
	for _, t := range pr.State.Sealed.All() {
		counts[text.Line(t.Header.Purpose)]++
	}
	for _, purpose := range slices.Sorted(maps.Keys(counts)) {
		p.add(sealedCount{purpose, counts[purpose]})
	}
	return nil
}

func (c sealedCount) cells() []cell {
	return []cell{
		column{name: "purpose", title: "Purpose"}.with(c.Purpose),
		column{name: "count", title: "Quantity", kind: ColumnNumber}.with(c.Count),
	}
}
