package model

import (
	"errors"
	"flag"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/internal/lab/tier"
)

var worlds = flag.Uint64("worlds", 200, "how many random worlds TestRandomWorldsKeepInvariants tries")

// The errors for violated invariants.
var (
	errSets    = errors.New("sets do not become equal")
	errFlood   = errors.New("a flood passes")
	errStarves = errors.New("somebody honest waits with the liar")
)

// world is a co-op with one liar, who is a member or a guest. People 0 and 1 commit a batch whenever they meet.
type world struct {
	*coop
	*rand.Rand
	honest  []*node
	camp    map[*node]int
	locked  map[*node]bool
	liar    int
	people  int
	devices int // number of devices that the liar has used
	err     error
}

func run(seed uint64, without omitted) error {
	w := &world{coop: &coop{without: without, sponsor: map[int]int{}}, Rand: rand.New(rand.NewPCG(seed, 0)),
		camp: map[*node]int{}, locked: map[*node]bool{}, people: founded, liar: members - int(seed%2)}
	for p := range founded {
		if p != w.liar {
			w.honest = append(w.honest, w.node(device{person: p}))
		}
	}
	for range 10 + w.IntN(70) {
		w.step(w.randomHonestNode())
	}
	w.heal()
	return w.err
}

func (w *world) randomHonestNode() *node { return w.honest[w.IntN(len(w.honest))] }

func (w *world) signs(n *node) bool { return !w.locked[n] && n.stands(n.device) }

func (w *world) step(n *node) {
	switch dice := w.IntN(20); {
	case dice < 6:
		if o := w.randomHonestNode(); w.camp[n] == w.camp[o] {
			w.pullFrom(n, o)
		}
	case dice < 10:
		w.lie(n)
	case dice == 10:
		w.camp[n] = w.IntN(2)
	case dice == 11:
		w.locked[n] = !w.locked[n]
	case dice == 12:
		w.minute()
	case dice == 13:
		n.day()
	case !w.signs(n):
	case dice == 14 && n.device.person < members:
		w.people++
		n.write(record{admits: w.people, invite: w.IntN(3)})
		newcomer := w.node(device{person: w.people})
		w.honest, w.camp[newcomer] = append(w.honest, newcomer), w.camp[n]
		w.pullFrom(newcomer, n)
	case dice == 15 && n.device.person == 2:
		n.write(record{expels: w.liar})
	case dice == 16 && w.IntN(8) == 0: // a year's worth of price lists
		for range (2 + 2*forOthers) * burst {
			n.write(record{})
		}
		w.honest[0].allow(n)
		w.honest[1].allow(n)
	default:
		n.write(record{})
	}
}

// pullFrom makes n pull from a peer. Committed records must be accepted at once. So must an honest record with all its
// ancestors, unless that is more than one person can vouch for.
func (w *world) pullFrom(n, from *node) {
	n.pull(from.order)
	for _, b := range w.batches {
		if from.held[b.proof] && !n.held[b.leader] {
			w.err = errStarves
		}
	}
	by, last := n.party(from.device), from.tips[from.device]
	if len(last) > 0 && !n.held[last[0]] && n.stands(from.device) && n.spent[account{by, wrote}] < burst &&
		n.spent[account{by, vouched}] < forOthers*burst && n.spent[account{by, forked}] < burst {
		w.err = errStarves
	}
	if w.signs(n) {
		n.cover()
	}
}

func (w *world) minute() {
	a, b := w.honest[0], w.honest[1]
	if w.camp[a] != w.camp[b] || !w.signs(a) || !w.signs(b) {
		return
	}
	w.pullFrom(a, b)
	if n := len(w.batches); n > 0 && !a.held[w.batches[n-1].proof] {
		return
	}
	leader := a.write(record{})
	if w.pullFrom(b, a); b.held[leader] {
		w.batches = append(w.batches, batch{leader, b.write(record{})})
		b.applyOperations()
	}
}

// lie sends one node records that the liar wrote for it alone, with a fresh device.
func (w *world) lie(n *node) {
	var stream []*record
	chain := func(by device, count int, r record, parents ...*record) (last *record) {
		for range count {
			last = w.sign(r, by, last, parents...)
			stream = append(stream, last)
		}
		return last
	}
	fresh := func() device { w.devices++; return device{w.liar, w.devices} }
	forger, most := device{person: w.liar}, burst
	switch w.IntN(6) {
	case 0:
		chain(fresh(), 2*burst, record{})
	case 1: // equivocations, vouched for by another device of the liar
		for range 1 + w.IntN(2*maxBranches) {
			chain(forger, 1, record{})
		}
		chain(fresh(), 1, record{}, stream...)
	case 2: // fake people, each with a flood
		for range maxFolded {
			w.people++
			chain(device{person: w.people}, burst, record{}, chain(fresh(), 1, record{admits: w.people, invite: w.people}))
		}
		most = 2 * burst
	case 3: // a flood that a fake person vouches for
		w.people++
		admitted := chain(fresh(), 1, record{admits: w.people, invite: w.people})
		chain(device{person: w.people}, 1, record{}, chain(fresh(), (3+forOthers)*burst, record{}, admitted))
		most = (2 + forOthers) * burst
	case 4:
		chain(fresh(), 1, record{expels: 2})
	case 5: // a member's stolen device shows each node different branches
		for range maxBranches {
			if w.without == noForkCovers {
				break // see pay
			}
			chain(device{person: 2, no: -1}, 1, record{})
		}
	}
	had, branches := len(n.order), len(n.tips[forger])
	if n.pull(stream); len(n.order)-had > most || len(n.tips[forger]) > max(branches, maxBranches)+forksAtOnce {
		w.err = errFlood
	}
}

// heal makes all nodes meet once a day. They write only acknowledgements, and nothing more is committed.
func (w *world) heal() {
	clear(w.locked)
	for range len(w.records) + 5 {
		for _, n := range w.honest {
			n.day()
			for _, o := range w.honest {
				w.pullFrom(n, o)
			}
		}
		first := w.honest[0]
		differs := func(n *node) bool {
			return first.stands(n.device) && (len(n.order) != len(first.order) ||
				slices.ContainsFunc(n.order, func(r *record) bool { return !first.held[r] }))
		}
		if !slices.ContainsFunc(w.honest, differs) {
			return
		}
	}
	w.err = errSets
}

func TestRandomWorldsKeepInvariants(t *testing.T) {
	tier.Long(t)
	for seed := range *worlds {
		if err := run(seed, ""); err != nil {
			t.Errorf("world %d: %v", seed, err)
		}
	}
}

// TestEachRuleIsNeeded checks that omitting any rule makes some random world violate an invariant.
func TestEachRuleIsNeeded(t *testing.T) {
	tier.Long(t)
	for rule, want := range map[omitted]error{
		noRate: errFlood, anyTwo: errFlood, noForkLimit: errFlood, noParties: errFlood,
		noVouching: errStarves, noMembers: errStarves,
		noRefill: errSets, noCovers: errSets, noForkCovers: errSets, noOwnForks: errSets,
	} {
		seed := uint64(0)
		for seed < 1000 && run(seed, rule) != want {
			seed++
		}
		if seed == 1000 {
			t.Errorf("without %q no world shows that %v", rule, want)
		}
	}
}
