package edit_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service"
	"coop/node/view"
)

// A randomEdit is the latest edit of one part on one device.
type randomEdit struct {
	id   record.ID
	want string
}

// TestRandomEditsHoldOrAsk lets three devices edit the same things while they part, meet, sleep for a week and exchange
// drives. A device edits a part only until it first sees someone else's value there, so no edit replaces one knowingly.
func TestRandomEditsHoldOrAsk(t *testing.T) {
	tier.Long(t)
	for seed := range uint64(8) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			editAtRandom(t, rand.New(rand.NewPCG(seed, 131)))
		})
	}
}

func editAtRandom(t *testing.T, random *rand.Rand) {
	w := newEditWorld(t, 0)
	var things []*pairTest
	for _, name := range []string{"invoice-settings", "catalogue", "article", "prices", "client-details", "meeting"} {
		p := &pairTest{editWorld: w, editCase: editCases[name]}
		if p.create != nil {
			p.thing = p.create(w)
		}
		things = append(things, p)
	}
	w.sync()
	houses := []*nodetest.House{w.ana, w.cleo, w.phone}
	type place struct {
		thing *pairTest
		part  string
	}
	edits := map[place]map[*nodetest.House]randomEdit{}
	signed := 0
	for range 90 {
		h, other := houses[random.IntN(3)], houses[random.IntN(3)]
		switch step := random.IntN(20); {
		case step < 12:
			p := things[random.IntN(len(things))]
			parts := slices.DeleteFunc(slices.Sorted(maps.Keys(p.parts)), func(part string) bool {
				return slices.Contains([]string{"Letter", "Tax", "Inclusive", "Code", "Net/size", "Start"}, part) // their values can repeat, or share a part
			})
			at := place{p, parts[random.IntN(len(parts))]}
			// A device that has no connection cannot learn of another edit between the check and its own.
			w.street.Part(h)
			if hasSeenAny(h, edits[at]) {
				continue
			}
			cmd, want := p.edit(h, at.part)
			if edits[at] == nil {
				edits[at] = map[*nodetest.House]randomEdit{}
			}
			if ids, err := h.Do(t.Context(), cmd); err == nil { // it may lack the key to a private text
				edits[at][h] = randomEdit{ids[len(ids)-1], want}
				signed += len(ids)
			}
		case h == other:
		case step < 15:
			w.street.Part(h)
			w.street.Meet(h, other)
			h.Await("the same records", func(v *view.View) bool { return v.State.Frontier == other.See().State.Frontier })
		case step < 19:
			w.send(h, other)
		default:
			for _, h := range append(houses, w.bo) {
				w.street.Part(h)
			}
			for _, h := range append(houses, w.bo) {
				h.Sleep(7 * view.Day)
			}
		}
	}
	for _, h := range []*nodetest.House{w.cleo, w.phone, w.bo} {
		w.street.Part(h)
		w.street.Meet(w.ana, h)
	}
	w.sync()

	for at, byHouse := range edits {
		for h, e := range byHouse {
			if !strings.Contains(at.thing.value(h), e.want) && !isAskedAbout(h, e.want) {
				t.Errorf("%s's edit of %s to %s neither holds nor has a task: %s", h.Name, at.part, e.want, at.thing.value(h))
			}
		}
	}
	s := w.ana.See().State
	for _, h := range houses {
		if h.See().State.Digest() != s.Digest() {
			t.Errorf("%s has another state", h.Name)
		}
	}
	stale := 0
	for _, p := range s.Problems().All() {
		if p.Reason.Code == coop.Stale {
			stale++
		}
	}
	if stale == 0 || stale > 4*signed {
		t.Errorf("%d of %d edits and their redos were stale", stale, signed)
	}
}

// hasSeenAny reports whether a house holds an edit of another.
func hasSeenAny(h *nodetest.House, edits map[*nodetest.House]randomEdit) bool {
	return nodetest.Ask(h, func(v *view.View) bool {
		for by, e := range edits {
			if _, held := v.Coop.History().Find(e.id); held && by != h {
				return true
			}
		}
		return false
	})
}

// isAskedAbout reports whether one of the user's open edits shows a value.
func isAskedAbout(h *nodetest.House, want string) bool {
	return nodetest.Ask(h, func(v *view.View) bool {
		for _, o := range service.Edits.Open(v) {
			for _, c := range service.Edits.Compare(v, o) {
				for _, row := range c.Rows {
					if o.By == v.Me.ID && strings.Contains(fmt.Sprint(row.Mine), shownAs(want)) {
						return true
					}
				}
			}
		}
		return false
	})
}

// shownAs returns the part of a printed value that its message has too.
func shownAs(want string) string {
	_, number, isAmount := strings.Cut(want, ":")
	if isAmount {
		return number
	}
	return want
}
