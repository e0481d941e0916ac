package homes

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/internet"
	"coop/internal/lab/target"
	"coop/sync/fromhome/reach"
)

const dhtNodes = 32

// A pair is two members' computers, and the time that they took to connect.
type pair struct {
	name      string
	traits    [2][]internet.Trait
	gap       time.Duration // between their starts
	computers []*computer
	took      time.Duration
}

func newPairs(b *testing.B, dht *internet.DHT) (pairs []*pair) {
	strict, tracking := []internet.Trait{}, []internet.Trait{internet.Tracking}
	changing := []internet.Trait{internet.ChangesPort}
	for name, traits := range map[string][2][]internet.Trait{
		"dropping":       {strict, strict},
		"tracking":       {tracking, tracking},
		"changing ports": {changing, changing},
		"mixed":          {tracking, {internet.Tracking, internet.ChangesPort}},
		"IPv6 firewalls": {{internet.Symmetric, internet.IPv6}, {internet.Symmetric, internet.Tracking, internet.IPv6}},
	} {
		for _, gap := range []time.Duration{0, 17 * time.Second, 41 * time.Second, 55 * time.Second} {
			pairs = append(pairs, &pair{fmt.Sprint(name, " ", gap), traits, gap, foundCoop(b, dht, 2, 2), 0})
		}
	}
	return pairs
}

// meetBehindNewRouters starts the pairs, and returns the ninth decile of the time from the later start to a session.
func meetBehindNewRouters(b *testing.B, in *internet.Internet, pairs []*pair) time.Duration {
	const giveUp = 150 * time.Second
	machines := map[*computer]*internet.Machine{}
	for _, p := range pairs {
		p.took = 0
		for i, c := range p.computers {
			machines[c] = in.Router(p.traits[i]...).Computer()
		}
	}
	for _, p := range pairs {
		p.computers[0].startOn(machines[p.computers[0]])
	}
	began, started := time.Now(), map[*pair]time.Time{}
	for slices.ContainsFunc(pairs, func(p *pair) bool { return p.took == 0 }) {
		time.Sleep(500 * time.Millisecond)
		for _, p := range pairs {
			switch later := p.computers[1]; {
			case p.took > 0 || time.Since(began) < p.gap:
			case started[p].IsZero():
				started[p] = time.Now()
				later.startOn(machines[later])
			case later.wayTo(p.computers[0]) == reach.Direct || time.Since(started[p]) > giveUp:
				p.took = time.Since(started[p])
			}
		}
	}
	time.Sleep(6 * time.Second) // they agree on a key
	slices.SortFunc(pairs, func(p, q *pair) int { return int(p.took - q.took) })
	var summary string
	for _, p := range pairs {
		summary += fmt.Sprintf("%s: %.0f s; ", p.name, p.took.Seconds())
		p.computers[0].stop()
		p.computers[1].stop()
	}
	b.Log(summary)
	return pairs[len(pairs)*9/10-1].took
}

// BenchmarkTargetPairsFromHome measures how long nine in ten pairs take to connect: first through letters, and then with
// a shared key after all their addresses have changed.
func BenchmarkTargetPairsFromHome(b *testing.B) {
	in := internet.NewBare(b)
	pairs := newPairs(b, in.DHT(dhtNodes))
	target.AtMost(b, meetBehindNewRouters(b, in, pairs).Seconds(), "s-by-letter", 60)
	target.AtMost(b, meetBehindNewRouters(b, in, pairs).Seconds(), "s-by-note", 60)
}

func areOneGroup(all []*computer) bool {
	peers := map[record.Key][]reach.Peer{}
	for _, c := range all {
		peers[c.device] = c.ask("").Peers
	}
	group := []record.Key{all[0].device}
	for i := 0; i < len(group); i++ {
		for _, p := range peers[group[i]] {
			if p.Way.Connected() && !slices.Contains(group, p.Device) {
				group = append(group, p.Device)
			}
		}
	}
	return len(group) == len(all)
}

// gatherBehindNewRouters starts all computers at once, and returns how long they take to form one group.
func gatherBehindNewRouters(b *testing.B, in *internet.Internet, all []*computer) time.Duration {
	var machines []*internet.Machine
	for i := range all {
		traits := [][]internet.Trait{{}, {internet.Tracking}, {internet.ChangesPort}}[i%3]
		machines = append(machines, in.Router(traits...).Computer())
	}
	began := time.Now()
	for i, c := range all {
		c.startOn(machines[i])
	}
	defer func() {
		for i, c := range all {
			if b.Failed() {
				b.Logf("computer %d: %+v", i, c.ask(""))
			}
		}
	}()
	until(b, "they form one group", func() bool {
		time.Sleep(time.Second)
		return areOneGroup(all)
	})
	took := time.Since(began)
	time.Sleep(30 * time.Second) // they agree on a key
	for _, c := range all {
		c.stop()
	}
	return took
}

// BenchmarkTargetCrowdFromHome is like [BenchmarkTargetPairsFromHome] for forty computers of one co-op.
func BenchmarkTargetCrowdFromHome(b *testing.B) {
	const size = 40
	in := internet.NewBare(b)
	all := foundCoop(b, in.DHT(dhtNodes), size, size)
	target.AtMost(b, gatherBehindNewRouters(b, in, all).Seconds(), "s-by-letter", 90)
	target.AtMost(b, gatherBehindNewRouters(b, in, all).Seconds(), "s-by-note", 90)
}

// BenchmarkTargetIdleFromHome captures the DHT's packets of a computer whose nine fellow members are all off, for five
// minutes after its first five, and scales that to an hour. Package rendezvous tests whole hours under a fake clock.
func BenchmarkTargetIdleFromHome(b *testing.B) {
	const period = 5 * time.Minute
	in := internet.NewBare(b)
	idle, machine := foundCoop(b, in.DHT(dhtNodes), 10, 1)[0], in.Router().Computer()
	idle.startOn(machine)
	time.Sleep(period)
	capture := machine.Capture()
	time.Sleep(period)
	var bytes int
	for _, p := range capture.Packets() {
		if p.From.Port() == 6881 || p.To.Port() == 6881 {
			bytes += p.Size
		}
	}
	target.AtMost(b, float64(bytes)/1e6/period.Hours(), "MB/h", 1)
	if state := idle.ask("").State; state != reach.Listed {
		b.Errorf("it is in the state %q", state)
	}
}
