package simnet_test

import (
	"flag"
	"fmt"
	"testing"
	"time"

	"coop/internal/lab/tier"
	"coop/internal/sim/simnet"
)

var remotes = flag.Uint64("remotes", 4, "how many simulated co-ops sync by drive and radio")

func remote(seed uint64) simnet.Config {
	return simnet.Config{Seed: seed, Nodes: 4 + int(seed%3), Active: time.Minute, Days: max(*days, 10), Remote: true}
}

func TestRemoteCoopsKeepInvariants(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	var sum simnet.Stats
	all := make([]simnet.Stats, *remotes)
	t.Run("seed", func(t *testing.T) {
		for seed := *first; seed < *first+*remotes; seed++ {
			t.Run(fmt.Sprint(seed), func(t *testing.T) {
				t.Parallel()
				w := simnet.New(remote(seed))
				if err := w.Run(); err != nil {
					t.Errorf("-first %d -remotes 1: %v", seed, err)
				}
				all[seed-*first] = w.Stats
			})
		}
	})
	for _, stats := range all {
		sum = sum.Add(stats)
	}
	t.Logf("%+v", sum.Remote)
	if s := sum.Remote; *remotes >= 4 && min(s.Behind, s.Ahead, s.Files, s.CutContacts, s.Closes) == 0 {
		t.Errorf("the simulation is too tame: %+v", s)
	}
}
