package rendezvous

import (
	"flag"
	"slices"
	"testing"
	"time"

	"coop/internal/lab/dhttest"
	"coop/internal/lab/target"
	"coop/internal/lab/tier"
	"coop/sync/fromhome/reach"
)

var measure = flag.Bool("measure", false, "run TestMeasure, which checks the targets in a simulated DHT")

// harsh is a DHT of 16 million nodes, of which one in five stores items.
var harsh = dhttest.Population{Dead: 0.6, NoItems: 0.5, NoAddress: 0.75}

// A setting is a variant of the harsh DHT, with the share of pairs that must meet there.
type setting struct {
	name         string
	unfit, liars float64
	liarBytes    int
	percent      float64
}

var settings = []setting{
	{name: "honest", percent: 99},
	{name: "few IDs fit", unfit: 0.9, percent: 99},
	{name: "liars", liars: 0.01, liarBytes: 12, percent: 95},
	{name: "liars and few IDs fit", unfit: 0.9, liars: 0.01, liarBytes: 12, percent: 95},
	{name: "liars at a distance", liars: 0.01, liarBytes: 3, percent: 95},
}

func (s setting) newDHT(seed int) *dhttest.DHT {
	p := harsh
	p.Seed = uint64(seed)
	p.Unfit = s.unfit
	p.Liars = s.liars
	p.LiarBytes = s.liarBytes
	return dhttest.NewLarge(p)
}

// countMeetings returns how many pairs meet soon, each in a DHT of its own. They know only its entry points. Half are
// members who start up to 40 s apart, and half use an invitation.
func countMeetings(t *testing.T, s setting, pairs int) (met int) {
	var took []time.Duration
	for seed := range pairs {
		inWorldOf(t, s.newDHT(seed), func(w *world) {
			var ana, bo *computer
			if seed%2 == 0 {
				pair := w.members(strict, tracking)
				ana = pair[0].start()
				time.Sleep(time.Duration(seed%41) * time.Second)
				bo = pair[1].start()
			} else {
				i := invitationFor(time.Duration(1+seed%250) * time.Hour)
				ana = w.member("Ana", tracking).start().turnOn()
				ana.Offer(i)
				bo = w.newcomer("Bo", strict, i).turnOn()
			}
			for began := time.Now(); time.Since(began) < soon; time.Sleep(time.Second) {
				if w.areOneGroup(ana, bo) {
					took = append(took, time.Since(began))
					return
				}
			}
		})
	}
	if len(took) > 0 {
		slices.Sort(took)
		t.Logf("%d of %d met: half within %v, nine in ten within %v",
			len(took), pairs, took[len(took)/2], took[len(took)*9/10])
	}
	return len(took)
}

// TestMeasure is a benchmark of "make bench-rest". It is a test because only those can have a fake clock.
func TestMeasure(t *testing.T) {
	if !*measure {
		t.Skip("run with -measure")
	}
	const pairs = 400
	for _, s := range settings {
		t.Run(s.name, func(t *testing.T) {
			met := 100 * float64(countMeetings(t, s, pairs)) / pairs
			if err := target.Check("the percentage of pairs that meet", met, s.percent, 100); err != nil {
				t.Error(err)
			}
			for _, afterNoon := range []time.Duration{5 * time.Hour, 11*time.Hour + 10*time.Minute} {
				used := float64(idleBytes(t, s.newDHT(1), afterNoon, 2)) / 1e6
				if err := target.Check("an idle hour's traffic in MB", used, 0, 1); err != nil {
					t.Error(err)
				}
			}
		})
	}
}

func TestPairsMeetInAHarshDHT(t *testing.T) {
	tier.Long(t)
	const pairs = 8
	missed := 0
	for _, s := range settings {
		missed += pairs - countMeetings(t, s, pairs)
	}
	if missed > 3 {
		t.Errorf("%d of %d pairs did not meet", missed, pairs*len(settings))
	}
}

func TestAddressIsLearnedAndFollowedWithoutIPInGet(t *testing.T) {
	inWorldOf(t, dhttest.NewLarge(dhttest.Population{NoAddress: 1}), func(w *world) {
		all := w.members(strict, strict, symmetric)
		w.awaitGroup(soon, all[0].start(), all[1].start())
		all[2].start()
		w.await("it is listed", soon, func() bool { return all[2].status().State == reach.Listed })
		want(t, "a symmetric NAT is recognized", all[2].status().ChangesPorts, true)
		all[2].stop()
		time.Sleep(soon)
		all[0].renumber()
		all[1].renumber()
		w.awaitGroup(soon, all[0], all[1])
	})
}
