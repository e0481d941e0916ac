//go:build cgo

package automerge

import (
	"flag"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
)

var stories = flag.Int("stories", 2, "the number of seeds with which typists write together")

// typist is a stock client with a cursor.
type typist struct {
	*script
	rig       *rig
	url       string
	last      string // the key that it would delete next, or ""
	isOffline bool
}

func (y *typist) setOffline(offline bool) {
	if offline && !y.isOffline {
		y.do("disconnect")
	} else if !offline && y.isOffline {
		y.do("connect", y.rig.at.Socket)
	}
	y.isOffline = offline
}

func sortedChars(text string) string { return string(slices.Sorted(slices.Values([]rune(text)))) }

// Two apps of Ana's and one of Bo's type in one gap and at the end. Meanwhile they go offline, the members lose touch,
// and Ana's bridge crashes. Each key but the blanks is a different character.
func TestTypistsInTheSamePlacesKeepEveryCharacterOnce(t *testing.T) {
	tier.Long(t)
	street, ana, rest := nodetest.Willow(t, true, "Bo")
	rigs := []*rig{newRig(t, ana).serve(), newRig(t, rest[0]).serve()}
	var typists []*typist
	for _, r := range []*rig{rigs[0], rigs[0], rigs[1]} {
		r.step.Store(0)
		typists = append(typists, &typist{script: r.stockClient(), rig: r})
	}
	for seed := range uint64(*stories) {
		t.Log("seed", seed)
		const start = "Present: Ana and Bo."
		id := ana.Does(decide.DraftProposal{Title: "Minutes", Text: start})
		for _, y := range typists {
			y.url = y.rig.urlOf(drafts, id)
			y.do("click", y.url, "")
		}
		want := sortedChars(start + typeAtRandom(rand.New(rand.NewPCG(seed, 1)), street, typists, id))
		street.Meet(ana, rest[0])
		for _, y := range typists {
			y.setOffline(false)
		}
		for _, r := range rigs {
			eventually(t, func() any {
				must(r.Node.Writing.Flush(t.Context(), id))
				return []string{sortedChars(mergedText(r.House, id)), mergedText(r.House, id)}
			}, jsonOf(want))
		}
		for _, y := range typists {
			y.await(y.url, textIs(mergedText(ana, id)), `"problems":[]`)
		}
		if here, there := mergedText(ana, id), mergedText(rest[0], id); here != there || sortedChars(here) != want {
			t.Errorf("Ana has %q and Bo %q, want the characters %q", here, there, want)
		}
	}
}

// typeAtRandom returns the characters that were typed and not deleted again.
func typeAtRandom(random *rand.Rand, street *nodetest.Street, typists []*typist, id record.ID) (typed string) {
	first, last := typists[0].rig, typists[len(typists)-1].rig
	for step := range 300 {
		y := typists[random.IntN(len(typists))]
		key := ""
		switch n := random.IntN(100); {
		case step == 200:
			first.crash(func(*Bridge) {})
			street.Meet(first.House, last.House)
		case n < 45:
			key = string(rune('一' + step))
		case n < 52:
			key = string(rune('🌰' + step))
		case n < 66:
			key = " "
		case n < 70:
			key = "\n"
		case n < 77:
			if y.last != "" && y.do("backspace", y.last).(bool) {
				typed = strings.Replace(typed, y.last, "", 1)
			}
		case n < 81:
			y.do("click", y.url, []string{"", ":"}[random.IntN(2)])
		case n < 87:
			y.setOffline(n < 83)
		case n < 97: // the session's pace would take minutes for so many records
			must(y.rig.Node.Writing.Flush(y.t.Context(), id))
		case n < 98:
			street.Part(last.House)
		default:
			street.Meet(first.House, last.House)
		}
		if key != "" {
			y.do("type", key)
			typed += key
			y.last = strings.TrimSpace(key)
		}
		time.Sleep(15 * time.Millisecond) // the client sends ten times a second
	}
	return typed
}
