package replica

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
)

// What one party brings is taken at a rate. That delays, and is never a verdict. Package model has this in small.
const (
	// Burst is how much of one party is taken at once, in bytes. A record counts 1 KiB at least, and some more: see
	// coop.Toll. A price list of 10,000 rows passes, with 2 KiB of text in each.
	Burst = 24 << 20

	// Refill is how long it takes until a whole burst has come back: a small record every 11 seconds.
	Refill = 3 * 24 * time.Hour

	// forOthers is how many bursts a party has for what others wrote: who met four liars is not held with them.
	forOthers = 4

	// forksAtOnce is how many records in excess a party can vouch for by itself in a Refill. With none, a thief could
	// show the owner of a device one branch and all others four, and nobody would take the owner's records again.
	forksAtOnce = 4

	// allowedFor is how long it lasts that more is allowed.
	allowedFor = 24 * time.Hour
)

// account is an allowance of a party.
type account struct {
	coop.Party
	purpose purpose
}

type purpose uint8

const (
	wrote   purpose = iota
	vouched         // for what others wrote
	forked          // for what its own forks have in excess, see coop.Toll
)

// allowances are token buckets.
type allowances struct {
	burst   int64
	refill  time.Duration
	spent   map[account]int64 // bytes; below zero where more was allowed
	at      time.Time         // up to when they were refilled
	allowed time.Time         // when more was last allowed
}

func (as *allowances) most(a account) int64 {
	if a.purpose == vouched {
		return forOthers * as.burst
	}
	return as.burst
}

// pass gives back what time has earned. A clock that goes back earns nothing.
func (as *allowances) pass(now time.Time) {
	passed := min(now.Sub(as.at), as.refill)
	if passed.Abs() < pullEvery {
		return
	}
	as.at = now
	for a, spent := range as.spent {
		if spent > 0 && passed > 0 {
			as.spent[a] = max(0, spent-int64(float64(as.most(a))*passed.Seconds()/as.refill.Seconds()))
		} else if spent == 0 || spent < 0 && now.Sub(as.allowed) > allowedFor {
			delete(as.spent, a)
		}
	}
}

// voucher is a device that stands, and has a record in the past of one of its own.
type voucher struct {
	claim coop.Claim
	party coop.Party
	trust int
}

// voucherOf returns nil where a record may not be taken for itself.
func (r *Replica) voucherOf(claim coop.Claim) *voucher {
	if !r.coop.Takes(claim) {
		return nil
	}
	party := r.coop.Party(claim)
	v := &voucher{claim, party, r.coop.Trust(party, claim.Device)}
	if claim.Device == r.cfg.Device { // the store was lost
		v.trust = coop.Trusted
	}
	return v
}

// vouchers are the most trusted of different parties; of equals, those that were added last. Nil: no more.
type vouchers [3]*voucher

func (vs *vouchers) add(v *voucher) {
	if v == nil {
		return
	}
	drop := slices.IndexFunc(vs[:], func(o *voucher) bool { return o == nil || o.party == v.party })
	if drop < 0 {
		drop = len(vs) - 1
	}
	if at := slices.IndexFunc(vs[:drop+1], func(o *voucher) bool { return o == nil || o.trust <= v.trust }); at >= 0 {
		copy(vs[at+1:], vs[at:drop])
		vs[at] = v
	}
}

// verdict says whether a record is taken now, and at whose cost.
type verdict struct {
	vouched bool // somebody stands for it: it is taken sooner or later
	now     bool
	payer   account // zero: nobody
}

// weigh finds who pays for a record: nobody where enough trust it, else its author, else who vouches for it.
func (r *Replica) weigh(claim coop.Claim, by vouchers, excess bool) (out verdict) {
	self := r.voucherOf(claim)
	var all vouchers
	for _, v := range slices.Backward(by[:]) {
		if v != nil && v.claim.Device != claim.Device && r.coop.Takes(v.claim) { // what came since may have put it out
			all.add(v)
		}
	}
	all.add(self)
	if all[0] == nil {
		return out
	}
	if all[0].trust >= coop.Trusted || all[1] != nil && all[0].trust+all[1].trust >= coop.Trusted {
		return verdict{vouched: true, now: true}
	}
	author := r.coop.Party(claim)
	if allowed := (account{Party: author}); r.allowances.spent[allowed] < 0 {
		return verdict{true, true, allowed}
	}
	for _, v := range append([]*voucher{self}, all[:]...) {
		if v == nil {
			continue
		}
		a := account{v.party, vouched}
		// A sponsor is somebody else than a newcomer, though both are one person's party.
		if v.party == author || self == nil && v.party.Person == author.Person && !author.Newcomers {
			if a.purpose = wrote; excess {
				a.purpose = forked
			}
		}
		if r.allowances.spent[a] < r.allowances.most(a) {
			return verdict{true, true, a}
		}
	}
	return verdict{vouched: true}
}

// charge admits a record at somebody's cost.
func (r *Replica) charge(payer account, rec *record.Record, toll coop.Toll) (fresh bool, err error) {
	h := r.coop.History()
	before := h.ClockBytes()
	switch fresh, err = r.admit(rec); {
	case !fresh || payer == (account{}):
	case payer.purpose == forked:
		r.allowances.spent[payer] += (r.allowances.burst + forksAtOnce - 1) / forksAtOnce
	default:
		r.allowances.spent[payer] += cost(rec) + toll.Weight + h.ClockBytes() - before
	}
	return fresh, err
}

// takeAlone takes a record that came by gossip, if it may be taken for itself now. A pull brings the others.
func (r *Replica) takeAlone(rec *record.Record) error {
	toll := r.coop.Toll(rec)
	v := r.weigh(coop.ClaimOf(rec), vouchers{}, toll.Excess)
	if !v.now {
		return errNotTaken
	}
	fresh, err := r.charge(v.payer, rec, toll)
	if missing, ok := err.(*history.Missing); ok {
		r.orphans.Put(rec, missing.IDs[0])
	}
	if fresh {
		r.heard(rec)
	}
	return err
}

// Delay is how many records wait because somebody brought more than their allowance.
type Delay struct {
	Person  record.ID
	Records int
	InFile  bool // and at no peer
}

// leftInFile is what was delayed of the last bundle of which anything was.
type leftInFile struct {
	Delays []Delay
	Heads  []record.ID
}

// Delays returns whose records wait now.
func (r *Replica) Delays() []Delay {
	most := map[record.ID]int{}
	note := func(delayed map[record.ID]int) {
		for person, n := range delayed {
			most[person] = max(most[person], n) // peers bring the same
		}
	}
	for _, s := range r.sessions {
		if s.staging != nil {
			note(s.staging.delayed)
		}
	}
	for _, f := range r.floods {
		note(f.delayed)
	}
	all := delays(most)
	if _, came := r.known(r.leftInFile.Heads); !came {
		all = append(all, slices.DeleteFunc(slices.Clone(r.leftInFile.Delays),
			func(d Delay) bool { return most[d.Person] > 0 })...)
	}
	return all
}

func delays(of map[record.ID]int) (all []Delay) {
	for person, n := range of {
		all = append(all, Delay{Person: person, Records: n})
	}
	slices.SortFunc(all, func(a, b Delay) int { return cmp.Or(b.Records-a.Records, a.Person.Compare(b.Person)) })
	return all
}

// Allow lets a person bring as much more as may wait of them, within a day, and more branches with it.
func (r *Replica) Allow(person record.ID) {
	r.allowances.allowed = r.allowances.at
	for _, newcomers := range []bool{false, true} {
		r.allowances.spent[account{Party: coop.Party{Person: person, Newcomers: newcomers}}] = -r.cfg.StagedMost
	}
	maps.DeleteFunc(r.floods, func(of record.ID, f *flood) bool { return of == person || f.delayed[person] > 0 })
	r.takeDelayed()
	for _, id := range r.sessionIDs() {
		r.pull(id)
	}
}

// takeDelayed takes of what waits as much as is allowed by now.
func (r *Replica) takeDelayed() {
	for _, id := range r.sessionIDs() {
		if s := r.sessions[id]; s.staging != nil && !s.pulling {
			if err := r.sweep(s, 0); err != nil {
				r.bye(s, err)
			} else {
				r.keepDelayed(s)
			}
		}
	}
}

// keptAllowances is what outlasts a start of the node. Else each start, and each command without a node, gave a burst.
type keptAllowances struct {
	At, Allowed int64 // unix milliseconds
	Spent       []keptAccount
	Left        leftInFile
}

type keptAccount struct {
	Party   coop.Party
	Purpose purpose
	Bytes   int64
}

// Allowances returns them as bytes, for ResumeAllowances.
func (r *Replica) Allowances() []byte {
	k := keptAllowances{At: r.allowances.at.UnixMilli(), Allowed: r.allowances.allowed.UnixMilli(), Left: r.leftInFile}
	for a, spent := range r.allowances.spent {
		k.Spent = append(k.Spent, keptAccount{a.Party, a.purpose, spent})
	}
	return record.Marshal(k)
}

// ResumeAllowances goes on with those of an earlier run. Without any that can be read, all are full.
func (r *Replica) ResumeAllowances(now time.Time, b []byte) {
	var k keptAllowances
	if record.Unmarshal(b, &k) == nil {
		r.allowances.at, r.allowances.allowed, r.leftInFile = time.UnixMilli(k.At), time.UnixMilli(k.Allowed), k.Left
		for _, a := range k.Spent {
			r.allowances.spent[account{a.Party, a.Purpose}] = a.Bytes
		}
	}
	r.allowances.pass(now)
}
