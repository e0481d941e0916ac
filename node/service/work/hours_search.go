package work

import (
	"iter"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
	"coop/node/search"
	"coop/node/view"
)

// sealedNoteKey marks the absences that may have a sealed note, which no index may hold.
var sealedNoteKey = search.KeyOf("sealed note")

// HoursThatMayHave yields the entries of some workers whose note has a folded text, and those whose note may be sealed.
// They come newest first. The caller must check the note as the user can read it.
func HoursThatMayHave(v *view.View, folded string, isWanted func(worker record.ID) bool) iter.Seq[hours.Entry] {
	s := v.State
	workers := map[search.Key]bool{}
	for id := range s.People.Members.All() {
		workers[search.KeyOf(id)] = isWanted(id)
	}
	source := search.Source[hours.Entry]{
		Name: "hours", Table: s.Hours.Entries,
		Related:  []search.Related{search.ByParent(s.Sealed, func(t sealed.Text) record.ID { return t.Header.About })},
		Describe: func(_ record.ID, e hours.Entry) search.Entry { return indexedHours(s, e) },
	}
	hasText := search.Containing(folded)
	matches := func(e *search.Entry) bool {
		return (hasText(e) || slices.Contains(e.Keys, sealedNoteKey)) && e.Has(workers)
	}
	return func(yield func(hours.Entry) bool) {
		for found := range search.Find(v, source, matches) {
			if e, _ := s.Hours.Entries.Get(found.ID); !yield(e) {
				return
			}
		}
	}
}

func indexedHours(s *coop.State, e hours.Entry) search.Entry {
	if e.Note != "" { // then it has no sealed one; see sealedNoteOf
		return search.Entry{Rank: e.Rank, Text: []byte(text.Fold(e.Note)), Keys: search.KeysOf(e.Worker)}
	}
	if !s.Hours.PurposeOf(e).Kind.Absent() {
		return search.Entry{}
	}
	keys := search.KeysOf(e.Worker)
	for state := range s.Hours.History(e) {
		keys = append(keys, search.KeyOf(state.Record)) // a note about that act may still arrive
		if view.NotEmpty(s.SealedAbout(AbsencePurpose, state.Record)) {
			keys = append(keys, sealedNoteKey)
		}
	}
	return search.Entry{Rank: e.Rank, Keys: keys}
}
