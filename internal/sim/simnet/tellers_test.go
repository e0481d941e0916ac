package simnet_test

import (
	"errors"
	"testing"
	"time"

	"coop/internal/lab/tier"
	"coop/internal/sim/simnet"
)

// contest returns a world with returning tellers, a rival replacement, or both.
func contest(seed uint64) simnet.Config {
	return simnet.Config{Seed: seed, Nodes: 5 + int(seed%4), Active: 30 * time.Second, Days: *days,
		Returning: seed%3 != 2, Rival: seed%3 != 1}
}

// rotation returns a world of two to six tellers who exchange files. Three and four stall most easily.
func rotation(seed uint64) simnet.Config {
	tellers := []int{3, 4, 3, 2, 3, 4, 3, 5, 3, 6}[seed%10]
	return simnet.Config{Seed: seed, Nodes: tellers + 1, Rotating: true, Idle: seed%7 == 0}
}

// runWorlds runs n seeds from -first on.
func runWorlds(t *testing.T, n int, world func(seed uint64) simnet.Config) (sum simnet.Stats) {
	for seed := *first; seed < *first+uint64(n); seed++ {
		w := simnet.New(world(seed))
		if err := w.Run(); err != nil {
			t.Errorf("seed %d: %v", seed, err)
		}
		sum = sum.Add(w.Stats)
	}
	return sum
}

func TestContestedReplacementsKeepInvariants(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	n := (*seeds + 7) / 8
	if sum := runWorlds(t, n, contest); n >= 3 && (sum.Forced <= n || sum.Payments == 0) {
		t.Errorf("the simulation is too tame: %+v", sum)
	}
}

func TestRotationsOfFilesKeepInvariants(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	sum := runWorlds(t, *seeds, rotation)
	t.Logf("at most %d laps; %d files left without an acknowledgement", sum.Laps, sum.Withheld)
	if *seeds >= 75 && sum.Withheld == 0 {
		t.Error("no teller had to wait for a leader: the simulation is too tame")
	}
}

func TestPlantedTellerBugIsDetected(t *testing.T) {
	tier.Long(t)
	for name, c := range map[string]struct {
		world       func(uint64) simnet.Config
		first, step uint64
		fault       simnet.Fault
		rule        simnet.Rule
	}{
		"returning tellers": {contest, 1, 3, simnet.IgnoreSupport, simnet.RuleLasting},
		"rival":             {contest, 2, 3, simnet.IgnoreSupport, simnet.RuleLasting},
		"rotation":          {rotation, 2, 2, simnet.ExportAtOnce, simnet.RuleCommitted},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for seed := c.first; seed <= 75; seed += c.step {
				cfg := c.world(seed)
				cfg.Fault, cfg.Days = c.fault, 0
				if broken, ok := errors.AsType[*simnet.Broken](simnet.New(cfg).Run()); ok {
					if t.Logf("found with seed %d: %v", seed, broken); broken.Rule != c.rule {
						t.Errorf("found by %q", broken.Rule)
					}
					return
				}
			}
			t.Error("no seed found it")
		})
	}
}

// TestMonthLongRunsPass runs a share of what "make sim" runs. Deadlines of weeks pass only in worlds of this length.
func TestMonthLongRunsPass(t *testing.T) {
	tier.Repetition(t)
	for name, c := range map[string]struct {
		seeds int
		world func(uint64) simnet.Config
	}{"general": {10, config}, "trading": {20, trading}, "remote": {4, remote}, "contested": {6, contest}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			runWorlds(t, c.seeds, func(seed uint64) simnet.Config {
				cfg := c.world(seed)
				cfg.Days = 30
				return cfg
			})
		})
	}
}

func TestTravellingTellerLosesNoVotes(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	runWorlds(t, 6, func(seed uint64) simnet.Config {
		return simnet.Config{Seed: seed, Nodes: 3 + int(seed%3), Travelling: true, Idle: true}
	})
}
