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

// The records of each party are rate-limited by a token bucket, its allowance. The limit only
// delays records and never rejects them. Package model has a small model of these rules.
const (
	// Burst is the default size of a party's quota, in bytes. A record costs at least 1 KiB, and
	// some cost extra (see [coop.Toll]). The quota admits a price list of 10,000 rows with 2 KiB of
	// text each.
	Burst = 24 << 20

	// Refill is the default time in which an empty quota fills again. It allows one small record
	// every 11 seconds.
	Refill = 3 * 24 * time.Hour

	// burstsForOthers is the size, in bursts, of a party's quota for records that it vouches for.
	// An honest node that has met four flooders is not delayed along with them.
	burstsForOthers = 4

	// forksAtOnce is how many excess fork records a party may vouch for by itself per [Refill]. If
	// it were zero, a thief could show one branch to a device's owner and four to everyone else,
	// and nobody would accept the owner's records again.
	forksAtOnce = 4

	// allowedFor is how long the extra quota from [Replica.Allow] lasts.
	allowedFor = 24 * time.Hour
)

// account identifies one token bucket of a party.
type account struct {
	coop.Party
	purpose purpose
}

// purpose says which records a bucket pays for.
type purpose uint8

const (
	// the party's own records
	wrote   purpose = iota
	vouched         // records of others that the party vouches for
	forked          // excess records in the party's own forks; see [coop.Toll]
)

// quotas holds the token buckets of all parties.
type quotas struct {
	burst   int64
	refill  time.Duration
	spent   map[account]int64 // bytes used; negative after [Replica.Allow]
	at      time.Time         // time of the last refill
	allowed time.Time         // time of the last [Replica.Allow]
}

func (as *quotas) capacity(a account) int64 {
	if a.purpose == vouched {
		return burstsForOthers * as.burst
	}
	return as.burst
}

// replenish refills the buckets for the time that has passed. A clock that moves back adds nothing.
func (as *quotas) replenish(now time.Time) {
	passed := min(now.Sub(as.at), as.refill)
	if passed.Abs() < pullEvery {
		return
	}
	as.at = now
	for a, spent := range as.spent {
		if spent > 0 && passed > 0 {
			as.spent[a] = max(0, spent-int64(float64(as.capacity(a))*passed.Seconds()/as.refill.Seconds()))
		} else if spent == 0 || (spent < 0 && now.Sub(as.allowed) > allowedFor) {
			delete(as.spent, a)
		}
	}
}

// voucher is an authorized device that wrote a record or one of its descendants.
type voucher struct {
	claim coop.Claim
	party coop.Party
	trust int
}

// voucherOf returns the author of a record as its voucher, or nil if the record is not acceptable
// by itself.
func (r *Replica) voucherOf(claim coop.Claim) *voucher {
	if !r.coop.Takes(claim) {
		return nil
	}
	party := r.coop.Party(claim)
	v := &voucher{claim, party, r.coop.Trust(party, claim.Device)}
	if claim.Device == r.cfg.Device { // an own record from a peer: the store was lost
		v.trust = coop.Trusted
	}
	return v
}

// vouchers holds the most trusted vouchers of distinct parties, in descending order of trust. Among
// equals, the one added last comes first. Unused entries are nil.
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

// verdict says whether a record is accepted now, and which bucket pays for it.
type verdict struct {
	vouched bool // whether someone vouches for it, so that it will be accepted eventually
	now     bool
	payer   account // zero if the record is free
}

// choosePayer decides who pays for a record. It is free if its vouchers are trusted enough.
// Otherwise its author pays, and failing that one of its vouchers.
func (r *Replica) choosePayer(claim coop.Claim, by vouchers, excess bool) (out verdict) {
	self := r.voucherOf(claim)
	var all vouchers
	for _, v := range slices.Backward(by[:]) {
		if v != nil && v.claim.Device != claim.Device && r.coop.Takes(v.claim) { // newer records may have revoked it
			all.add(v)
		}
	}
	all.add(self)
	if all[0] == nil {
		return out
	}
	trustedTogether := all[1] != nil && all[0].trust+all[1].trust >= coop.Trusted
	if all[0].trust >= coop.Trusted || trustedTogether {
		return verdict{vouched: true, now: true}
	}
	author := r.coop.Party(claim)
	if allowed := (account{Party: author}); r.quotas.spent[allowed] < 0 {
		return verdict{true, true, allowed}
	}
	for _, v := range append([]*voucher{self}, all[:]...) {
		if v == nil {
			continue
		}
		a := account{v.party, vouched}
		// A sponsor and their newcomers share a person, but count as different authors.
		samePerson := v.party.Person == author.Person && !author.Newcomers
		if v.party == author || (self == nil && samePerson) {
			a.purpose = wrote
			if excess {
				a.purpose = forked
			}
		}
		if r.quotas.spent[a] < r.quotas.capacity(a) {
			return verdict{true, true, a}
		}
	}
	return verdict{vouched: true}
}

// charge admits a record and debits payer for it.
func (r *Replica) charge(payer account, rec *record.Record, toll coop.Toll) (fresh bool, err error) {
	h := r.coop.History()
	before := h.ClockBytes()
	fresh, err = r.admit(rec)
	switch {
	case !fresh || payer == (account{}):
	case payer.purpose == forked:
		r.quotas.spent[payer] += (r.quotas.burst + forksAtOnce - 1) / forksAtOnce
	default:
		r.quotas.spent[payer] += cost(rec) + toll.Weight + h.ClockBytes() - before
	}
	return fresh, err
}

// takeGossiped accepts a gossiped record if it is acceptable by itself and within quota. Other
// records arrive later in a pull.
func (r *Replica) takeGossiped(rec *record.Record) error {
	toll := r.coop.Toll(rec)
	v := r.choosePayer(coop.ClaimOf(rec), vouchers{}, toll.Excess)
	if !v.now {
		return errNotAccepted
	}
	fresh, err := r.charge(v.payer, rec, toll)
	if missing, ok := err.(*history.Missing); ok {
		r.orphans.Put(rec, missing.IDs[0])
	}
	if fresh {
		r.noteReceived(rec)
	}
	return err
}

// Delay describes records that are waiting because a person has exceeded their quota.
type Delay struct {
	Person  record.ID
	Records int
	InFile  bool // whether the records are only in a sync file, and not staged from a peer
}

// leftInFile describes the delayed records of the last sync file that had any.
type leftInFile struct {
	Delays []Delay
	Heads  []record.ID
}

// Delays returns the people whose records are being delayed.
func (r *Replica) Delays() []Delay {
	most := map[record.ID]int{}
	note := func(delayed map[record.ID]int) {
		for person, n := range delayed {
			most[person] = max(most[person], n) // several peers may offer the same records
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

// Allow grants a person extra quota for one day, as large as the staging limit. It also covers
// excess fork records. Their delayed records are accepted at once.
func (r *Replica) Allow(person record.ID) {
	r.quotas.allowed = r.quotas.at
	for _, newcomers := range []bool{false, true} {
		r.quotas.spent[account{Party: coop.Party{Person: person, Newcomers: newcomers}}] = -r.cfg.StagedMost
	}
	maps.DeleteFunc(r.floods, func(of record.ID, f *flood) bool { return of == person || f.delayed[person] > 0 })
	r.takeDelayed()
	for _, id := range r.sessionIDs() {
		r.pull(id)
	}
}

// takeDelayed accepts as many delayed records as the quotas now allow.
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

// storedQuotas is the stored form of the quotas. Without it, every restart and every command that
// runs without a node would grant a new burst.
type storedQuotas struct {
	At, Allowed int64 // Unix milliseconds
	Spent       []storedAccount
	Left        leftInFile
}

type storedAccount struct {
	Party   coop.Party
	Purpose purpose
	Bytes   int64
}

// Allowances encodes the quotas for [Replica.ResumeAllowances].
func (r *Replica) Allowances() []byte {
	k := storedQuotas{At: r.quotas.at.UnixMilli(), Allowed: r.quotas.allowed.UnixMilli(), Left: r.leftInFile}
	for a, spent := range r.quotas.spent {
		k.Spent = append(k.Spent, storedAccount{a.Party, a.purpose, spent})
	}
	return record.Marshal(k)
}

// ResumeAllowances restores the quotas of an earlier run. If b cannot be decoded, all quotas start
// full.
func (r *Replica) ResumeAllowances(now time.Time, b []byte) {
	var k storedQuotas
	if record.Unmarshal(b, &k) == nil {
		r.quotas.at = time.UnixMilli(k.At)
		r.quotas.allowed = time.UnixMilli(k.Allowed)
		r.leftInFile = k.Left
		for _, a := range k.Spent {
			r.quotas.spent[account{a.Party, a.Purpose}] = a.Bytes
		}
	}
	r.quotas.replenish(now)
}
