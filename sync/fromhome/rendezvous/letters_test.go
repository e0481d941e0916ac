package rendezvous

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
)

// The budget allows few turns. A device that is late in the lists of all its first correspondents would stay alone.
func TestBothDevicesOfAPairTakeTheirTurnTogether(t *testing.T) {
	var all []record.Key
	for size := 1; size <= 41; size++ {
		all = append(all, sha256.Sum256(fmt.Append(nil, size)))
		order := map[record.Key][]record.Key{}
		for i, own := range all {
			order[own] = inRounds(own, slices.Concat(all[:i], all[i+1:]))
			want(t, "the number of correspondents", len(order[own]), size-1)
		}
		for own, others := range order {
			for turn, other := range others {
				if theirs := slices.Index(order[other], own); theirs < 0 || theirs > turn+1 {
					t.Fatalf("of %d devices, one has turn %d and its partner turn %d", size, turn, theirs)
				}
			}
		}
		group := []record.Key{all[0]}
		for i := 0; i < len(group); i++ {
			for _, other := range order[group[i]][:min(size-1, 2)] {
				if !slices.Contains(group, other) {
					group = append(group, other)
				}
			}
		}
		want(t, "the devices that two turns link", len(group), size)
	}
}

func TestLateAnswerIsReadAfterTheBudgetIsSpent(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		w.lossless = true
		ana := w.member("Ana", tracking)
		others := map[record.Key]*computer{}
		var devices []record.Key
		for i := range 39 {
			c := w.member(fmt.Sprint("member ", i), tracking)
			others[c.device.Public()] = c
			devices = append(devices, c.device.Public())
		}
		bo := others[inRounds(ana.device.Public(), devices)[0]]
		ana.start().turnOn()
		time.Sleep(40 * time.Second)

		// Ana adopts someone else's key, so her letter leads Bo to an empty note.
		ana.Service.mu.Lock()
		ana.setKey(drawKey(Removals{}, time.Now().Add(-time.Hour)))
		ana.Service.mu.Unlock()
		t.Log(w.awaitGroup(2*time.Minute, ana, bo.start().turnOn()))
	})
}
