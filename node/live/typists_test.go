package live_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"coop/internal/lab/tier"
)

const agenda = "Agenda. Keys are lost.\nRoof.\nBins.\n"

// A scene says where everyone types.
type scene struct {
	name          string
	before, after string // each sentence
	click         func(text []rune, rng *rand.Rand) int
	keepsWhole    bool // whether no sentence may be torn apart in a story without crashes
	roams         bool // whether typists also click and delete anywhere
}

func atEnd(text []rune, _ *rand.Rand) int { return len(text) - 1 }

var scenes = []scene{
	{name: "one gap", before: " ", click: func([]rune, *rand.Rand) int { return len("Agenda.") }, keepsWhole: true},
	{name: "new lines at the end", before: "\n", click: atEnd, keepsWhole: true},
	{name: "the last line", before: " ", click: atEnd},
	{name: "anywhere", after: "\n", roams: true,
		click: func(text []rune, rng *rand.Rand) int { return rng.IntN(len(text) + 1) }},
}

// A story has typists whose letters are all different, so that each can be found in the result.
type story struct {
	*world
	scene
	rng     *rand.Rand
	crashes bool
	letters int
	blanks  int           // that the text should have
	alive   map[rune]bool // the typed letters that nobody has deleted
}

type typist struct {
	*tab
	shares   bool   // whether its device has another tab
	keys     []rune // those still to press; '\b' deletes, and '\t' clicks
	due      time.Time
	sentence []rune // its letters
}

func (s *story) newLetter() rune {
	s.letters++
	if s.rng.IntN(20) == 0 {
		return rune(0x1F400 + s.letters) // outside the 16-bit range
	}
	return rune(0xAC00 + s.letters) // Hangul has enough letters, and spaces between its words
}

func (s *story) newKeys() []rune {
	keys := []rune("\t" + s.before)
	for word := range 4 + s.rng.IntN(8) {
		if word > 0 {
			keys = append(keys, ' ')
		}
		for range 1 + s.rng.IntN(7) {
			keys = append(keys, s.newLetter())
			if s.rng.IntN(15) == 0 {
				keys = append(keys, s.newLetter(), '\b')
			}
		}
		if s.roams && s.rng.IntN(3) == 0 {
			keys = append(keys, '\t', '\b')
		}
	}
	return append(keys, []rune(s.after)...)
}

func (s *story) press(p *typist) {
	key := p.keys[0]
	p.keys = p.keys[1:]
	p.due = s.now.Add(time.Duration(120+s.rng.IntN(180)) * time.Millisecond)
	if key == ' ' && s.rng.IntN(10) == 0 {
		p.due = p.due.Add(time.Duration(1000+s.rng.IntN(5000)) * time.Millisecond)
	}
	switch {
	case key == '\t':
		p.caret = s.click(p.text, s.rng)
	case key == '\b':
		if p.caret == 0 {
			return
		}
		// A crash may undo the deletion of what another tab had not saved yet.
		if letter := p.text[p.caret-1]; s.alive[letter] && (!p.shares || slices.Contains(p.sentence, letter)) {
			delete(s.alive, letter)
			p.splice(p.caret-1, 1, "")
		}
	case unicode.IsSpace(key):
		s.blanks++
		p.splice(p.caret, 0, string(key))
	default:
		s.alive[key] = true
		p.sentence = append(p.sentence, key)
		p.splice(p.caret, 0, string(key))
	}
}

func countBlanks(text string) int { return strings.Count(text, " ") + strings.Count(text, "\n") }

// play has two to four people type at once, while one is cut off for a time. With crashes, one device has two tabs,
// tabs answer late and reload, and nodes are killed.
func play(t *testing.T, sc scene, seed uint64, crashes bool) (*story, []*typist) {
	rng := rand.New(rand.NewPCG(seed, 1))
	s := &story{
		world: newWorld(t, 2+int(seed%3), agenda), scene: sc, rng: rng, crashes: crashes, alive: map[rune]bool{},
		blanks: countBlanks(agenda),
	}
	seats := s.devices
	if crashes {
		seats = append(slices.Clone(seats), seats[0])
	}
	var typists []*typist
	for _, d := range seats {
		begins := s.now.Add(time.Duration(rng.IntN(9000)) * time.Millisecond)
		typists = append(typists, &typist{tab: d.open(), shares: crashes && d.no == 0, keys: s.newKeys(), due: begins})
	}
	cutOff := s.devices[rng.IntN(len(s.devices))]
	cutFrom := s.now.Add(time.Duration(rng.IntN(20)) * time.Second)
	cutUntil := cutFrom.Add(time.Duration(rng.IntN(30)) * time.Second)
	for slices.ContainsFunc(typists, func(p *typist) bool { return len(p.keys) > 0 }) {
		s.wait(100 * time.Millisecond)
		for _, p := range typists {
			s.act(p)
		}
		to, from := s.devices[rng.IntN(len(s.devices))], s.devices[rng.IntN(len(s.devices))]
		if isCut := s.now.After(cutFrom) && s.now.Before(cutUntil); !isCut || (to != cutOff && from != cutOff) {
			to.pull(from)
		}
	}
	for range 3 {
		for _, p := range typists {
			p.sync()
		}
		s.wait(10 * time.Second)
		s.sync()
	}
	return s, typists
}

func (s *story) act(p *typist) {
	if len(p.keys) > 0 && !s.now.Before(p.due) {
		s.press(p)
	}
	if !s.crashes {
		p.sync()
		return
	}
	switch n := s.rng.IntN(200); {
	case n < 2:
		p.kill()
	case n < 4:
		p.reload()
	case n < 60:
		p.sync()
	}
}

func (s *story) checkEachCharacterOnce(typists []*typist) {
	text := s.devices[0].merged()
	for _, p := range typists {
		p.checkText(text)
		if !p.client.Saved() || p.merged() != text {
			s.t.Fatalf("device %d has %q, saved %v, want %q", p.no, p.merged(), p.client.Saved(), text)
		}
		for _, letter := range p.sentence {
			if n := strings.Count(text, string(letter)); n > 1 || (n == 1) != s.alive[letter] {
				s.t.Fatalf("%c is %d times in %q; deleted: %v", letter, n, text, !s.alive[letter])
			}
		}
	}
	if n := countBlanks(text); n != s.blanks {
		s.t.Fatalf("%q has %d blanks, want %d", text, n, s.blanks)
	}
}

func (s *story) checkSentencesWhole(typists []*typist) {
	letters := strings.ReplaceAll(s.devices[0].merged(), " ", "")
	for _, p := range typists {
		sentence := string(slices.DeleteFunc(p.sentence, func(letter rune) bool { return !s.alive[letter] }))
		if s.before == "\n" {
			sentence = "\n" + sentence + "\n"
		}
		if !strings.Contains(letters, sentence) {
			s.t.Fatalf("%q is torn in %q", sentence, s.devices[0].merged())
		}
	}
}

func playAll(t *testing.T, firstSeed, seeds uint64) {
	for _, sc := range scenes {
		for seed := firstSeed; seed < firstSeed+seeds; seed++ {
			t.Run(fmt.Sprint(sc.name, "/", seed), func(t *testing.T) {
				crashes := seed%2 == 1
				s, typists := play(t, sc, seed, crashes)
				s.checkEachCharacterOnce(typists)
				if sc.keepsWhole && !crashes {
					s.checkSentencesWhole(typists)
				}
			})
		}
	}
}

func TestTypistsInTheSamePlacesKeepEachCharacterOnce(t *testing.T) { playAll(t, 0, 24) }

func TestManyMoreTypists(t *testing.T) {
	tier.Repetition(t)
	playAll(t, 24, 500)
}
