package help

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"coop/ui/internal/markdown"
)

// A Hit is a section of a guide, or a word of the glossary, that matches a search.
type Hit struct {
	Title   string
	Guide   string // the title of its guide, or "" for the glossary
	Path    string
	Excerpt string // its best sentence, or the word's meaning
}

// An entry is what a search can find.
type entry struct {
	Hit
	texts   []string
	weight  float64            // how likely a member is to need its guide
	inTitle map[string]bool    // the terms of its own title
	counts  map[string]float64 // how often each term occurs, with more for one in a title
	length  int                // the number of terms in its text
}

type index struct {
	glossary, sections []*entry
	sectionsWith       map[string]int // by term
	meanLength         float64
}

// The ranking is BM25, with its usual parameters.
const (
	saturation   = 1.2
	lengthEffect = 0.75

	titleCount   = 4   // a word in a section's title counts as often as this
	titleBonus   = 0.5 // what a section gains if the question has all of its title
	synonymShare = 0.8 // the worth of a word that only means the same as the typed one
	leastShare   = 0.4 // a section is left out if it has less than this of the best score
)

// maxSections is how many sections a search returns.
const maxSections = 4

// readerWeights prefers the guides that most people need.
var readerWeights = map[string]float64{Members: 1, "": 0.8, Organizers: 0.7, Admins: 0.75}

func (m *Manual) buildIndex() *index {
	x := &index{sectionsWith: map[string]int{}}
	for _, g := range m.Guides {
		for _, a := range g.all() {
			for _, s := range a.sections {
				if g.Name == Glossary {
					x.addGlossary(a, s)
				} else {
					x.addSection(a, s)
				}
			}
		}
	}
	for _, e := range x.sections {
		x.meanLength += float64(e.length) / float64(len(x.sections))
	}
	return x
}

func newEntry(hit Hit, texts []string) *entry {
	e := &entry{Hit: hit, texts: texts, inTitle: map[string]bool{}, counts: map[string]float64{}}
	for _, term := range termsOf(hit.Title) {
		e.inTitle[term] = true
		e.counts[term] += titleCount
	}
	for _, term := range termsOf(hit.Guide) {
		e.counts[term]++
	}
	for _, term := range termsOf(strings.Join(texts, " ")) {
		e.counts[term]++
		e.length++
	}
	return e
}

// addGlossary adds each row of a section's table.
func (x *index) addGlossary(a *Article, s *markdown.Section) {
	for _, row := range s.Texts {
		if word, meaning, ok := strings.Cut(row, "\t"); ok {
			x.glossary = append(x.glossary, newEntry(Hit{Title: word, Path: a.Path, Excerpt: meaning}, nil))
		}
	}
}

func (x *index) addSection(a *Article, s *markdown.Section) {
	if len(s.Texts) == 0 {
		return
	}
	e := newEntry(Hit{Title: s.Title, Guide: a.Guide.Title, Path: a.addressOf(s)}, s.Texts)
	e.weight = readerWeights[a.Guide.Reader]
	for term := range e.counts {
		x.sectionsWith[term]++
	}
	x.sections = append(x.sections, e)
}

// Search returns the word of the glossary that a question is about, if there is one, and then the best few sections.
// The question may be a whole sentence.
func (m *Manual) Search(question string) (hits []Hit) {
	terms := slices.Compact(slices.Sorted(slices.Values(termsOf(question))))
	if len(terms) == 0 {
		return nil
	}
	x := m.index()
	if word := x.defined(terms); word != nil {
		hits = append(hits, word.Hit)
	}
	scores := map[*entry]float64{}
	var found []*entry
	for _, e := range x.sections {
		if score := x.score(e, terms); score > 0 {
			scores[e] = score
			found = append(found, e)
		}
	}
	slices.SortStableFunc(found, func(a, b *entry) int { return cmp.Compare(scores[b], scores[a]) })
	for _, e := range found[:min(len(found), maxSections)] {
		if scores[e] >= leastShare*scores[found[0]] {
			hit := e.Hit
			hit.Excerpt = x.excerpt(e, terms)
			hits = append(hits, hit)
		}
	}
	return hits
}

// defined returns the glossary's entry for exactly these terms, or nil.
func (x *index) defined(terms []string) *entry {
	for _, e := range x.glossary {
		lacks := func(term string) bool { return !e.inTitle[term] }
		if len(e.inTitle) == len(terms) && !slices.ContainsFunc(terms, lacks) {
			return e
		}
	}
	return nil
}

// score rates a section. It is 0 unless the section has at least half of the terms.
func (x *index) score(e *entry, terms []string) float64 {
	sum := 0.0
	matched := 0
	for _, term := range terms {
		best := x.termScore(e, term)
		for _, other := range synonymsOf(term) {
			best = max(best, synonymShare*x.termScore(e, other))
		}
		if best > 0 {
			sum += best
			matched++
		}
	}
	if 2*matched < len(terms) {
		return 0
	}
	return sum * e.weight * (1 + titleBonus*e.shareOfTitleIn(terms))
}

// shareOfTitleIn returns how much of the entry's title a question has, from 0 to 1.
func (e *entry) shareOfTitleIn(terms []string) float64 {
	asked := 0.0
	for word := range e.inTitle {
		means := func(term string) bool { return term == word || slices.Contains(synonymsOf(term), word) }
		if slices.ContainsFunc(terms, means) {
			asked++
		}
	}
	return asked / max(1, float64(len(e.inTitle)))
}

func (x *index) termScore(e *entry, term string) float64 {
	count := e.counts[term]
	damping := saturation * (1 - lengthEffect + lengthEffect*float64(e.length)/x.meanLength)
	return x.rarity(term) * count * (saturation + 1) / (count + damping)
}

func (x *index) rarity(term string) float64 {
	with := float64(x.sectionsWith[term])
	return math.Log(1 + (float64(len(x.sections))-with+0.5)/(with+0.5))
}

// maxExcerptLen is the most characters of a sentence that a hit shows.
const maxExcerptLen = 160

// excerpt returns the first of the section's sentences that has the most of the terms, counted by their rarity.
func (x *index) excerpt(e *entry, terms []string) (best string) {
	most := -1.0
	for _, text := range e.texts {
		for sentence := range strings.SplitAfterSeq(strings.ReplaceAll(text, "\t", ": "), ". ") {
			own := termsOf(sentence)
			worth := 0.0
			for _, term := range terms {
				if slices.Contains(own, term) {
					worth += x.rarity(term)
				}
			}
			if worth > most {
				best = strings.TrimSpace(sentence)
				most = worth
			}
		}
	}
	if utf8.RuneCountInString(best) > maxExcerptLen {
		best = string([]rune(best)[:maxExcerptLen]) + "…"
	}
	return best
}
