//go:build cgo

package engine

import (
	"math/rand/v2"
	"os"
	"runtime/debug"
	"slices"
	"testing"

	"github.com/automerge/automerge-go"

	"coop/crdt/record"
)

func TestMain(m *testing.M) {
	debug.SetGCPercent(-1) // see workPerCollection
	os.Exit(m.Run())
}

func textOf(am *automerge.Doc) *automerge.Text { return must(am.RootMap().Get(textField)).Text() }

func edit(am *automerge.Doc, at, del int, typed string) {
	check(textOf(am).Splice(at, del, typed))
	must(am.Commit(""))
}

// story is a copy, whose text Coop has too.
type story struct {
	*doc
	text    string
	version []record.ID
	settled []string
}

func newStory(text string) *story {
	s := &story{doc: load(nil, false)}
	s.arrive(Splice{Text: text})
	return s
}

func (s *story) apply(splices []Splice) {
	s.text = view{chars: unwritten(s.text)}.spliced(splices).String()
}

// arrive shows a record of another member's.
func (s *story) arrive(splices ...Splice) {
	s.version = []record.ID{{byte(len(s.changes)), 1}}
	s.apply(splices)
	s.show(s.settled, Fields{}, &Text{Value: s.text, Splices: splices}, Label{Version: s.version})
}

// receive types an app's new changes, one run at a time, and shows the result.
func (s *story) receive(app *automerge.Doc, version []record.ID) (all []Typing) {
	must(s.am.Merge(app))
	s.index()
	runs, _ := s.runs(s.settled)
	for _, r := range runs {
		typing := s.typeRuns(s.settled, []Span{r.Span}, &Text{Value: s.text, Version: version})
		if typing.Base != nil {
			s.text = typing.Base.Value
		}
		s.apply(typing.Splices)
		s.settled = append(s.settled, r.Head)
		all = append(all, typing)
	}
	s.show(s.settled, Fields{}, &Text{Value: s.text}, Label{Version: s.version})
	return all
}

func TestTextsAgreeWithAutomerge(t *testing.T) {
	for seed := range uint64(30) {
		random := rand.New(rand.NewPCG(seed, 0))
		d := newStory("a🌾c")
		apps := []*automerge.Doc{must(d.am.Fork()), must(d.am.Fork()), must(d.am.Fork())}
		for range 60 {
			app := apps[random.IntN(len(apps))]
			at := random.IntN(textOf(app).Len() + 1)
			edit(app, at, random.IntN(min(3, textOf(app).Len()-at+1)), []string{"x", "yz", "🐝é"}[random.IntN(3)])
			if other := apps[random.IntN(len(apps))]; other != app && random.IntN(3) == 0 {
				must(app.Merge(other))
			}
			must(d.am.Merge(app))
			d.index()
			var heads []int
			for _, h := range app.Heads() {
				heads = append(heads, d.byHash[h])
			}
			if got, want := d.texts.at(d.ancestors(heads...)).String(), must(textOf(app).Get()); got != want {
				t.Fatalf("seed %d: the text is %q, want %q", seed, got, want)
			}
		}
	}
}

// Automerge would put the arriving line first, in the middle of the sentence.
func TestKeysInFlightStayWithTheirSentence(t *testing.T) {
	s := newStory("Notes. We or")
	app := must(s.am.Fork())
	s.arrive(Splice{At: 0, Text: "All "}, Splice{At: 16, Text: "\nBo asks."})
	for i, key := range "der" {
		edit(app, 12+i, 0, string(key))
		if typing := s.receive(app, s.version)[0]; typing.Base != nil {
			t.Fatalf("%q is signed on an older version", key)
		}
	}
	edit(app, 14, 1, "") // the app's own characters are still the ones that count
	s.receive(app, nil)
	must(app.Merge(s.am))
	if want := "All Notes. We orde\nBo asks."; s.text != want || must(textOf(app).Get()) != want {
		t.Errorf("Coop has %q and the app %q, want %q", s.text, must(textOf(app).Get()), want)
	}
}

func TestBackspaceCountsAfterUnknownTypingOnBothSides(t *testing.T) {
	s := newStory("Notes. ")
	app := must(s.am.Fork())
	edit(app, 7, 0, "b")
	s.receive(app, nil)
	s.text = "Notes. abc" // a crash has lost the splices
	edit(app, 7, 1, "")
	s.receive(app, nil)
	if want := "Notes. ac"; s.text != want {
		t.Errorf("Coop has %q, want %q", s.text, want)
	}
}

func TestOnlyEditsThatCouldConflictGoBackToTheirVersion(t *testing.T) {
	const text = "Pay 12 euro.\nAsk Bo."
	for _, test := range []struct {
		name         string
		theirs, mine Splice
		goesBack     bool
	}{
		{"one digit", Splice{5, 1, "8"}, Splice{5, 1, "5"}, true},
		{"one word", Splice{6, 0, "0"}, Splice{4, 0, "3"}, true},
		{"a number and its unit", Splice{7, 4, "hours"}, Splice{5, 1, "5"}, true},
		{"into a deleted line", Splice{0, 13, ""}, Splice{7, 0, "more "}, true},
		{"two words of a line", Splice{3, 0, " him"}, Splice{11, 0, " now"}, false},
		{"two lines", Splice{17, 2, "Ana"}, Splice{5, 1, "5"}, false},
	} {
		s := newStory(text)
		app, seen := must(s.am.Fork()), s.version
		s.arrive(test.theirs)
		edit(app, test.mine.At, test.mine.Del, test.mine.Text)
		typing := s.receive(app, s.version)[0]
		if (typing.Base != nil) != test.goesBack {
			t.Errorf("%s: the base is %v", test.name, typing.Base)
		} else if test.goesBack {
			isSeen := typing.Base.Value == text && slices.Equal(typing.Base.Version, seen)
			if !isSeen || !slices.Equal(typing.Splices, []Splice{test.mine}) {
				t.Errorf("%s: %v is typed on %v", test.name, typing.Splices, typing.Base)
			}
		}
	}
}

func FuzzOperations(f *testing.F) {
	s := newStory("We 🌾")
	s.arrive(Splice{At: 1, Del: 2, Text: "x"})
	for _, c := range must(s.am.Changes()) {
		f.Add(c.Save())
	}
	f.Fuzz(func(t *testing.T, change []byte) {
		defer func() {
			if p := recover(); p != nil && p != errMalformed {
				t.Error(p)
			}
		}()
		n := 0
		for range operationsOf(change) {
			n++
			if n > 1000 { // a few bytes can stand for any number
				break
			}
		}
	})
}
