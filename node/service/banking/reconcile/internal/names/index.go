package names

import "slices"

// Index finds names in texts. It compares a text only with the names that share a word with it. The zero value is
// empty.
type Index[ID comparable] struct {
	spellings []spelling[ID]
	byWord    map[string][]int // indexes of spellings
	searches  int
}

type spelling[ID comparable] struct {
	id     ID
	words  []string
	search int // the last one that has compared it
}

// Match is a name that a text has.
type Match[ID comparable] struct {
	ID  ID
	Fit Fit
	// Outdone says that another name explains the same place in the text better, as Anna-Lisa Berg does for Anna Berg.
	Outdone bool

	run run
}

// Add adds a name. Several IDs can have the same.
func (x *Index[ID]) Add(id ID, name string) {
	if x.byWord == nil {
		x.byWord = map[string][]int{}
	}
	for _, words := range spellings(name, Words(name)) {
		for _, word := range words {
			x.byWord[word] = append(x.byWord[word], len(x.spellings))
		}
		x.spellings = append(x.spellings, spelling[ID]{id: id, words: words})
	}
}

// Find returns the names that fit a text at least as [Partial], the best first. It is not safe for concurrent use.
func (x *Index[ID]) Find(text string) (all []Match[ID]) {
	words := Words(text)
	x.searches++
	for _, word := range words {
		for _, i := range x.byWord[word] {
			if s := &x.spellings[i]; s.search != x.searches {
				s.search = x.searches
				if r := bestRun(s.words, words); r.fit >= Partial {
					all = append(all, Match[ID]{ID: s.id, Fit: r.fit, run: r})
				}
			}
		}
	}
	if len(all) < 2 {
		return all
	}
	slices.SortStableFunc(all, func(a, b Match[ID]) int { return b.run.compare(a.run) })
	seen, runs := map[ID]bool{}, []run{}
	all = slices.DeleteFunc(all, func(m Match[ID]) (again bool) {
		again, seen[m.ID] = seen[m.ID], true
		return again
	})
	for _, m := range all {
		if !slices.Contains(runs, m.run) {
			runs = append(runs, m.run)
		}
	}
	for i := range all {
		all[i].Outdone = slices.ContainsFunc(runs, all[i].run.isOutdoneBy)
	}
	return all
}

// isOutdoneBy reports whether o has more words of its name in the same place, or has the words of r and is whole.
// Between two whole names with the same words, such as José María Gil and María José Gil, the order decides. It does
// not for two words, because banks often put the surname first.
func (r run) isOutdoneBy(o run) bool {
	if o.exact != r.exact {
		return o.exact > r.exact && r.first <= o.last && o.first <= r.last
	}
	return o.fit >= Whole && o.first <= r.first && r.last <= o.last &&
		(r.fit < Whole || (r.exact > 2 && o.inOrder > r.inOrder))
}
