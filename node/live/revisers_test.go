package live_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/node/live"
	"coop/node/live/conflict"
)

// A revision is a story in which people retype, undo, cut, paste and restore words. Each word is one letter that
// occurs nowhere else, so anything longer is a word that nobody typed.
type revision struct {
	*world
	rng      *rand.Rand
	words    int
	inserted map[rune]int // how often someone has put each word in
	deleted  map[rune]int // and taken it out
}

// A reviser follows the rules of the browser's editor: it chooses a wording before it touches a clash, and does not
// undo a step in words that someone else has changed since.
type reviser struct {
	*tab
	undo      *live.Splice // takes the last step back, or nil
	clipboard string
	waits     int // the turns for which a paste still waits to be kept
}

func (s *revision) newWord() string {
	s.words++
	return string(rune(0xAC00 + s.words))
}

// count notes that someone has replaced one passage with another.
func (s *revision) count(was, is string) {
	for _, word := range was {
		s.deleted[word]++
	}
	for _, word := range is {
		s.inserted[word]++
	}
}

// wordsAround widens a range to the nearest blanks.
func wordsAround(text []rune, from, to int) (int, int) {
	for from > 0 && !unicode.IsSpace(text[from-1]) {
		from--
	}
	for to < len(text) && !unicode.IsSpace(text[to]) {
		to++
	}
	return from, to
}

// fetch syncs, and moves the step to undo over what has arrived.
func (p *reviser) fetch() {
	text := slices.Clone(p.text)
	for _, c := range p.sync().last.Changes {
		for _, theirs := range c.Splices {
			if p.undo != nil {
				from, to := wordsAround(text, p.undo.At, p.undo.At+p.undo.Del)
				if theirs.At+theirs.Del < from {
					p.undo.At += len([]rune(theirs.Text)) - theirs.Del
				} else if theirs.At <= to {
					p.undo = nil
				}
			}
			text = slices.Replace(text, theirs.At, theirs.At+theirs.Del, []rune(theirs.Text)...)
		}
	}
}

// changesClash reports whether a splice of text changes the range of a clash, or attaches letters to it.
func changesClash(text []rune, step live.Splice, c live.Clash) bool {
	end := step.At + step.Del
	if end < c.From || step.At > c.To {
		from, to := wordsAround(text, c.From, c.To)
		return step.At <= to && end >= from
	}
	before, after := string(text[:step.At])+step.Text, step.Text+string(text[end:])
	staysBefore := end == c.From && strings.HasSuffix(before, " ") && strings.HasSuffix(string(text[:end]), " ")
	staysAfter := step.At == c.To && strings.HasPrefix(after, " ") && strings.HasPrefix(string(text[c.To:]), " ")
	return c.From == c.To || (!staysBefore && !staysAfter)
}

// choosesFirst settles a clash that a step would change, and reports whether there was one.
func (s *revision) choosesFirst(p *reviser, step live.Splice) bool {
	for _, c := range p.last.Clashes {
		if !changesClash(p.text, step, c) {
			continue
		}
		wording := c.Wordings[s.rng.IntN(len(c.Wordings))].Text
		s.count(string(p.text[c.From:c.To]), wording)
		choice := live.Choice{Rev: p.last.Rev, From: c.From, To: c.To, Text: wording}
		check(s.t, p.hub.Choose(s.t.Context(), p.client.Writer, choice))
		p.fetch()
		return true
	}
	return false
}

// replace makes one step, unless a clash is in the way. It returns what it has replaced.
func (s *revision) replace(p *reviser, at, del int, text string) (was string, done bool) {
	if s.choosesFirst(p, live.Splice{At: at, Del: del, Text: text}) {
		return "", false
	}
	was = string(p.text[at : at+del])
	s.count(was, text)
	p.splice(at, del, text)
	p.undo = &live.Splice{At: at, Del: len([]rune(text)), Text: was}
	p.fetch()
	return was, true
}

// pickWord returns the position of a word that a space follows.
func (s *revision) pickWord(p *reviser) (at int, found bool) {
	var all []int
	for i, char := range p.text {
		from, to := wordsAround(p.text, i, i)
		if unicode.IsLetter(char) && to-from == 1 && to < len(p.text) && p.text[to] == ' ' {
			all = append(all, i)
		}
	}
	if all == nil {
		return 0, false
	}
	return all[s.rng.IntN(len(all))], true
}

// pasteRevisedCopy replaces the whole text with a copy in which one word differs. The paste waits for a few turns.
func (s *revision) pasteRevisedCopy(p *reviser, at int) {
	if s.choosesFirst(p, live.Splice{Del: len(p.text)}) {
		return
	}
	_, err := p.hub.Flush(s.t.Context(), s.doc)
	check(s.t, err)
	seen := string(p.text)
	p.fetch()
	if string(p.text) != seen || len(p.last.Clashes) > 0 {
		return // records were held back
	}
	word := s.newWord()
	s.count(string(p.text[at]), word)
	p.splice(0, len(p.text), string(p.text[:at])+word+string(p.text[at+1:]))
	p.undo = nil
	p.waits = 1 + s.rng.IntN(4)
}

// restore brings back a random version as the command does, with a random wording for each of its conflicts.
func (s *revision) restore(p *reviser) {
	_, err := p.hub.Flush(s.t.Context(), s.doc)
	check(s.t, err)
	edits := p.library.History(s.doc)
	earlier, err := p.library.Passages(s.doc, []record.ID{p.history.ID(edits[s.rng.IntN(len(edits))])}, "text")
	check(s.t, err)
	var keep []int
	for _, c := range conflict.In(earlier) {
		keep = append(keep, 1+s.rng.IntN(len(c.Wordings())))
	}
	text, err := conflict.Restore(earlier, nil, keep)
	check(s.t, err)
	e, err := p.library.Rewrite(p.Device(), s.doc, nil, "text", text)
	check(s.t, err)
	merged := []rune(p.merged())
	for _, op := range e.Ops {
		s.count(string(merged[op.At:op.At+op.Del]), op.Text)
		merged = slices.Replace(merged, int(op.At), int(op.At+op.Del), []rune(op.Text)...)
	}
	if len(e.Ops) > 0 {
		p.pass(func() { p.write(document.KindEditText, e.Encode()) })
	}
}

func (s *revision) takeTurn(p *reviser) {
	if p.waits > 0 {
		p.waits--
		if p.waits == 0 { // the paste is kept, and handed in on the version that it replaced
			p.client.Close(p.hub)
			p.sync()
		}
		return
	}
	p.fetch()
	at, found := s.pickWord(p)
	switch n := s.rng.IntN(12); {
	case n == 0 || !found:
		s.restore(p)
	case n < 3:
		s.pasteRevisedCopy(p, at)
	case n < 5 && p.undo != nil:
		s.replace(p, p.undo.At, p.undo.Del, p.undo.Text) // the next undo redoes it
	case n < 8 && p.clipboard == "":
		p.clipboard, _ = s.replace(p, at, 2, "")
	case n < 8:
		if _, done := s.replace(p, at, 0, p.clipboard); done {
			p.clipboard = ""
		}
	default:
		s.replace(p, at, 1, s.newWord())
	}
}

// checkWords compares what an editor shows with what everyone did. Two people can delete the same word at once.
func (s *revision) checkWords(p *reviser) {
	text := string(p.sync().text)
	for word := rune(0xAC01); word <= rune(0xAC00+s.words); word++ {
		least := s.inserted[word] - s.deleted[word]
		most := s.inserted[word] - min(1, s.deleted[word])
		if n := strings.Count(text, string(word)); n < least || n > most {
			s.t.Fatalf("%c is %d times in %q, want %d to %d", word, n, text, least, most)
		}
	}
	unmarked := slices.Clone(p.text)
	for _, c := range slices.Backward(p.last.Clashes) {
		unmarked = slices.Replace(unmarked, c.From, c.To, ' ')
	}
	for _, word := range strings.Fields(string(unmarked)) {
		if letters := []rune(word); len(letters) > 1 || !unicode.IsLetter(letters[0]) {
			s.t.Fatalf("nobody typed %q, and it is not marked in %q", word, text)
		}
	}
}

func revise(t *testing.T, seed uint64) {
	s := &revision{rng: rand.New(rand.NewPCG(seed, 4)), inserted: map[rune]int{}, deleted: map[rune]int{}}
	var first strings.Builder
	for range 3 {
		for range 5 {
			first.WriteString(s.newWord() + " ")
		}
		first.WriteString("\n")
	}
	s.count("", first.String())
	s.world = newWorld(t, 2+int(seed%2), first.String())
	var revisers []*reviser
	for _, d := range s.devices {
		revisers = append(revisers, &reviser{tab: d.open()})
	}
	for range 40 {
		s.takeTurn(revisers[s.rng.IntN(len(revisers))])
		s.wait(time.Duration(s.rng.IntN(3000)) * time.Millisecond)
		s.devices[s.rng.IntN(len(s.devices))].pull(s.devices[s.rng.IntN(len(s.devices))])
	}
	for _, p := range revisers {
		for p.waits > 0 {
			s.takeTurn(p)
		}
	}
	for range 2 {
		s.wait(11 * time.Second)
		s.sync()
	}
	for _, p := range revisers {
		p.checkText(s.devices[0].merged())
		s.checkWords(p)
	}
}

func reviseAll(t *testing.T, firstSeed, seeds uint64) {
	for seed := firstSeed; seed < firstSeed+seeds; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { revise(t, seed) })
	}
}

func TestTypistsWhoUndoCutPasteAndRestoreLeaveOnlyTypedWords(t *testing.T) { reviseAll(t, 0, 100) }

func TestManyMoreRevisers(t *testing.T) {
	tier.Repetition(t)
	reviseAll(t, 100, 3000)
}
