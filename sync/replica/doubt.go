package replica

import (
	"math"
	"slices"
	"sort"
	"time"
)

// A teller counts a period from the time of its own first record that acknowledges the period's start. That time is
// signed for ever, so the replica keeps private corrections for the records that it wrote by a doubted clock. Each
// counts as written at the next trusted time, which can lengthen a period but never shorten it.

const (
	// ClockSkew is the difference between two clocks that is tolerated silently. Closing a vote that much early or
	// late does no harm.
	ClockSkew = time.Hour

	// ClockFloor is the start of 2026, before any co-op existed, in Unix milliseconds.
	ClockFloor = 1_767_225_600_000

	// maxDoubts bounds the size of [Doubts]. Beyond it, the oldest two are merged.
	maxDoubts = 1024

	// maxUnsavedChecks is the number of this device's records that a start may have to check again.
	maxUnsavedChecks = 1024
)

// Doubts says which of a device's records carry a doubted time. The driver saves [Output.Doubts], and passes the
// latest value to the next replica in [Config.Doubts]. Without it, only times that are evidently wrong are corrected.
type Doubts struct {
	_           struct{}     `cbor:",toarray"`
	Since       uint64       // the first sequence number of the current doubt, or 0 if the clock is trusted
	Checked     uint64       // the last sequence number that has been checked
	Corrections []correction // sorted and disjoint
}

// correction gives a time to a run of this device's records.
type correction struct {
	_           struct{} `cbor:",toarray"`
	First, Last uint64   // sequence numbers
	Time        int64    // Unix milliseconds
}

// find returns the index of the first correction that ends at or after seq.
func (d *Doubts) find(seq uint64) int {
	return sort.Search(len(d.Corrections), func(i int) bool { return d.Corrections[i].Last >= seq })
}

// timeOf returns the time that counts for a record that was signed with the given time. It returns false while that
// time is in doubt.
func (d *Doubts) timeOf(seq uint64, signed int64) (int64, bool) {
	if i := d.find(seq); i < len(d.Corrections) && d.Corrections[i].First <= seq {
		signed = d.Corrections[i].Time
	}
	return signed, d.Since == 0 || seq < d.Since
}

// add replaces the corrections that c covers. It leaves the old list intact for the driver.
func (d *Doubts) add(c correction) {
	d.Corrections = slices.Concat(d.Corrections[:d.find(c.First)], []correction{c}, d.Corrections[d.find(c.Last+1):])
	if all := d.Corrections; len(all) > maxDoubts {
		all[1].First = all[0].First
		d.Corrections = all[1:]
	}
}

// DoubtClock sets whether the local clock appears to be wrong. While it does, the replica starts and ends no period,
// and does not automatically admit newcomers whose invite has an expiry.
func (r *Replica) DoubtClock(doubt bool) {
	if r.duty.clockSuspect == doubt {
		return
	}
	r.duty.clockSuspect = doubt
	r.duty.planned = 0
	if d := &r.doubts; doubt && d.Since == 0 {
		d.Since = 1
		for _, tip := range r.coop.History().TipsOf(r.cfg.Device) {
			d.Since = r.coop.History().At(tip).Seq + 1
		}
		r.publishDoubts()
	}
}

// publishDoubts passes a change of the doubts to the driver and to the search for due records.
func (r *Replica) publishDoubts() {
	r.out.Doubts = new(r.doubts)
	r.duty.planned = 0
	r.coop.CorrectTimes(r.cfg.Device, r.doubts.timeOf)
}

// correctTimes checks this device's new records while the clock is trusted. After a doubt it checks all of them,
// because the clock may have been wrong before anyone noticed. A time is wrong if it was doubted, precedes all co-ops
// or an earlier record, or lies in the future. The last three need no saved state, so they cover records of any age.
func (r *Replica) correctTimes(now time.Time) {
	h := r.coop.History()
	d := &r.doubts
	if r.duty.clockSuspect {
		return
	}
	tips := h.TipsOf(r.cfg.Device)
	var last uint64
	if len(tips) == 1 {
		last = h.At(tips[0]).Seq
	}
	changed := d.Since != 0
	if changed || d.Checked > last {
		d.Checked = 0
	} else if d.Checked == last {
		return
	}
	skew := ClockSkew.Milliseconds()
	earliest, latest := int64(ClockFloor), wireTime(now)+skew
	if wireTime(now) < ClockFloor { // the user insists on this clock
		earliest = math.MinInt64
	}
	first := max(d.Checked, 1) // of the current run of wrong times
	endRun := func(seq uint64, at int64) {
		if first < seq {
			d.add(correction{First: first, Last: seq - 1, Time: at})
			changed = true
		}
		first = seq + 1
	}
	for seq := first; seq <= last; seq++ {
		if at, ok := d.timeOf(seq, h.At(h.Back(tips[0], last-seq)).Time); ok && earliest <= at && at <= latest {
			endRun(seq, at)
			earliest = max(earliest, at-skew)
		}
	}
	endRun(last+1, wireTime(now))
	changed = changed || last/maxUnsavedChecks != d.Checked/maxUnsavedChecks
	d.Since = 0
	d.Checked = last
	if changed {
		r.publishDoubts()
	}
}
