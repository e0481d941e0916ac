// Package model is a small executable model of docs/protocol/accepting.md section 7: which records a node accepts,
// which it delays, and which it acknowledges. It shares no code with the program and has no bytes, keys or messages.
//
// Try a change to those rules here first. The tests run random worlds and check that nodes converge, that no flood
// exceeds the quotas, and that no honest member starves. They also omit each rule in turn to show that it is needed.
package model

import (
	"cmp"
	"math/big"
	"slices"
)

// The limits are small enough for every world to reach them. Every record costs 1.
const (
	burst       = 12 // size of a quota
	rate        = 4  // refill per day
	forOthers   = 4  // size of the quota for vouching for others, in bursts
	maxBranches = 2
	forksAtOnce = 1 // extra branches of their own devices that a person may vouch for per burst
	maxFolded   = 3 // pending operations of one party that are applied provisionally
	members     = 4 // people numbered below this are members; the others below founded are guests
	founded     = 6
)

// omitted names a rule that a world runs without, to show that the rule is needed.
type omitted string

const (
	noRate       omitted = "a person is taken at a rate"
	noRefill     omitted = "allowances come back"
	noVouching   omitted = "who names what others wrote has an allowance for that"
	noMembers    omitted = "what two members have is taken at once"
	anyTwo       omitted = "only members count as two"
	noCovers     omitted = "nodes cover what does not stand"
	noForkLimit  omitted = "many branches need another person"
	noForkCovers omitted = "a fork is covered by another person"
	noOwnForks   omitted = "their own person can vouch for further branches, slowly"
	noParties    omitted = "newcomers of one person share an allowance"
)

type device struct{ person, no int }

type record struct {
	id, depth int
	by        device
	prev      *record
	parents   []*record // including prev
	past      *big.Int  // bit set of the IDs of this record and its ancestors

	admits, invite int // person admitted, or 0, and the invitation used; only its first use counts
	expels         int // person expelled, or 0
}

func (r *record) has(o *record) bool { return r.past.Bit(o.id) == 1 }

// batch is a unit of the committed log. A node that holds proof knows that leader and its ancestors are committed.
type batch struct{ leader, proof *record }

// coop is the data that all nodes of a world share.
type coop struct {
	without omitted
	records []*record
	batches []batch
	sponsor map[int]int // who admitted each person
}

func (c *coop) sign(r record, by device, prev *record, parents ...*record) *record {
	r.id, r.by, r.prev, r.parents = len(c.records), by, prev, slices.Clone(parents)
	if prev != nil {
		r.parents = append(r.parents, prev)
	}
	r.past = new(big.Int).SetBit(new(big.Int), r.id, 1)
	for _, p := range r.parents {
		r.depth = max(r.depth, p.depth+1)
		r.past.Or(r.past, p.past)
	}
	if r.admits != 0 {
		c.sponsor[r.admits] = by.person
	}
	c.records = append(c.records, &r)
	return &r
}

type party struct {
	person    int
	newcomers bool
}

type account struct {
	party
	purpose
}

type purpose int

const (
	wrote purpose = iota
	vouched
	forked
)

type node struct {
	*coop
	device device
	order  []*record
	held   map[*record]bool
	acts   []*record
	tips   map[device][]*record
	spent  map[account]int

	committed, introduced, expelled map[int]bool
}

func (c *coop) node(d device) *node {
	n := &node{coop: c, device: d, held: map[*record]bool{}, tips: map[device][]*record{}, spent: map[account]int{}}
	n.applyOperations()
	return n
}

func (n *node) add(r *record) {
	n.held[r], n.order = true, append(n.order, r)
	n.tips[r.by] = append(slices.DeleteFunc(n.tips[r.by], func(t *record) bool { return t == r.prev }), r)
	if r.admits != 0 || r.expels != 0 {
		n.acts = append(n.acts, r)
	} else if !slices.ContainsFunc(n.batches, func(b batch) bool { return b.proof == r }) {
		return
	}
	n.applyOperations()
}

// applyOperations recomputes the membership from the operations held. An expulsion takes effect only once it is
// committed.
func (n *node) applyOperations() {
	n.committed = map[int]bool{}
	n.introduced = map[int]bool{}
	n.expelled = map[int]bool{}
	for p := range founded {
		n.committed[p], n.introduced[p] = true, true
	}
	place := map[*record]uint{} // index of the committing batch; the maximum uint if pending
	for _, r := range n.acts {
		place[r] = uint(slices.IndexFunc(n.batches, func(b batch) bool { return n.held[b.proof] && b.leader.has(r) }))
	}
	slices.SortFunc(n.acts, func(a, b *record) int {
		return cmp.Or(cmp.Compare(place[a], place[b]), a.depth-b.depth, a.id-b.id)
	})
	used, folded := map[int]bool{}, map[party]int{}
	for _, r := range n.acts {
		final, by := int(place[r]) >= 0, n.party(r.by)
		if !final {
			folded[by]++
		}
		switch {
		case folded[by] > maxFolded || r.by.person >= members || n.expelled[r.by.person]:
		case r.admits != 0 && !used[r.invite]:
			used[r.invite], n.introduced[r.admits], n.committed[r.admits] = true, true, final
		case r.expels != 0 && final:
			n.expelled[r.expels] = true
		}
	}
}

func (n *node) party(d device) party {
	p := party{person: d.person}
	for !n.committed[p.person] && n.without != noParties {
		p = party{n.sponsor[p.person], true}
	}
	return p
}

func (n *node) forked(d device) bool { return len(n.tips[d]) > 1 }

func (n *node) stands(d device) bool {
	return n.introduced[d.person] && !n.expelled[d.person] && !n.forked(d)
}

// pull accepts every record of a peer's stream that the rules allow now. The stream lists parents first.
func (n *node) pull(stream []*record) {
	stream = slices.DeleteFunc(slices.Clone(stream), func(r *record) bool { return n.held[r] })
	lacks := func(r *record) bool { return !n.held[r] }
	for had := -1; had != len(n.order); {
		had = len(n.order)
		for i, r := range stream {
			if lacks(r) && !slices.ContainsFunc(r.parents, lacks) && n.pay(r, n.vouchers(r, stream[i:])) {
				n.add(r)
			}
		}
	}
}

// vouchers returns the authorized parties that signed r or a descendant of r, starting with r's author.
func (n *node) vouchers(r *record, stream []*record) (all []party) {
	seen := map[device]bool{}
	for _, v := range stream {
		if v.has(r) && !seen[v.by] {
			seen[v.by] = true
			if n.stands(v.by) && !slices.Contains(all, n.party(v.by)) {
				all = append(all, n.party(v.by))
			}
		}
	}
	return all
}

// pay reports whether r is accepted, and charges the quota that pays for it.
func (n *node) pay(r *record, vouchers []party) bool {
	two := slices.DeleteFunc(slices.Clone(vouchers), func(v party) bool {
		return (v.newcomers || v.person >= members) && n.without != anyTwo
	})
	if len(two) >= 2 && n.without != noMembers {
		return true
	}
	author := n.party(r.by)
	excess := len(n.tips[r.by]) >= maxBranches && !slices.Contains(n.tips[r.by], r.prev) && n.without != noForkLimit
	for _, v := range vouchers {
		own := v == author || (v.person == author.person && !author.newcomers && !n.stands(r.by))
		a := account{v, wrote}
		most := burst
		cost := 1
		switch {
		case !own:
			a.purpose, most = vouched, forOthers*burst
		case excess:
			a.purpose, cost = forked, burst/forksAtOnce
		}
		switch {
		case a.purpose == forked && (n.without == noOwnForks || n.without == noForkCovers): // would mask the omission
		case !own && n.stands(r.by) && n.without == noVouching:
		case n.spent[a] < most || n.without == noRate:
			n.spent[a] += cost
			return true
		}
	}
	return false
}

// allow models the user overriding the quotas: it accepts all of the peer's records that someone vouches for.
func (n *node) allow(from *node) {
	for had := -1; had != len(n.order); clear(n.spent) {
		had = len(n.order)
		n.pull(from.order)
	}
}

// day refills the quotas by one day's rate.
func (n *node) day() {
	for a, spent := range n.spent {
		if n.without != noRefill {
			n.spent[a] = max(0, spent-rate)
		}
	}
}

// write signs a record that descends from all records that the node holds.
func (n *node) write(r record) *record {
	var prev *record
	if own := n.tips[n.device]; len(own) > 0 {
		prev = own[0]
	}
	n.add(n.sign(r, n.device, prev, n.frontier()...))
	return n.order[len(n.order)-1]
}

func (n *node) frontier() (all []*record) {
	for _, tips := range n.tips {
		all = append(all, tips...)
	}
	return all
}

// cover writes an acknowledgement if the node holds a record that other nodes might otherwise never accept.
func (n *node) cover() {
	tips := n.frontier()
	bare := func(t *record) bool {
		return !n.stands(t.by) && !slices.ContainsFunc(tips, func(c *record) bool {
			own := n.forked(t.by) && c.by.person == n.party(t.by).person && n.without != noForkCovers
			return c.has(t) && (c.by == n.device || (n.stands(c.by) && n.committed[c.by.person] && !own))
		})
	}
	if n.without != noCovers && slices.ContainsFunc(tips, bare) {
		n.write(record{})
	}
}
