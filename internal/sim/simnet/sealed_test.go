package simnet

import (
	"slices"
	"testing"
	"testing/cryptotest"
	"time"

	"coop/internal/lab/tier"
)

// runSealing runs the seeds, and up to ten more until each way of getting or lacking a key has occurred.
func runSealing(t *testing.T, first, last uint64) {
	var sum [4]int
	isTame := func() bool { return slices.Contains(sum[:], 0) }
	for seed := first; seed <= last || (isTame() && seed <= last+10); seed++ {
		cryptotest.SetGlobalRandom(t, seed) // the IDs of records depend on their ciphertexts
		w := New(Config{Seed: seed, Nodes: 6, Active: 2 * time.Minute, Days: 5, Sealing: true, Idle: seed%4 == 0})
		if err := w.Run(); err != nil {
			t.Errorf("seed %d: %v", seed, err)
		}
		s := w.sealing
		saw := [...]int{s.passed, s.passedToAdmins, s.keptFromRemoved, s.keptFromOthers}
		t.Logf("seed %d: %d texts; passed to devices and admins, kept from removed and others: %v", seed, len(s.secrets), saw)
		for i, n := range saw {
			sum[i] += n
		}
	}
	if isTame() {
		t.Errorf("the simulation is too tame: %v", sum)
	}
}

func TestKeysReachExactlyTheReaders(t *testing.T) {
	tier.Long(t)
	runSealing(t, 1, 4)
}

func TestKeysReachTheReadersOfMoreCoops(t *testing.T) {
	tier.Repetition(t)
	runSealing(t, 5, 24)
}
