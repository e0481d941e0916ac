// Package clock detects that the local clock is probably wrong, by comparing it
// with its earlier readings and with the clocks of connected peers.
//
// [Clock] holds the rules, and neither reads a clock nor stores anything.
// [Monitor] applies them for a running node.
package clock

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/sync/replica"
)

const (
	maxSkew = replica.ClockSkew

	// minMembers is the number of members needed to overrule the local clock.
	// Among three with one liar, the median is honest or lies between honest
	// clocks. Guests do not count, because one sponsor can admit any number of
	// them.
	minMembers = 3

	// maxDowntime is the longest pause after which the clock is trusted without
	// a peer's confirmation. A longer jump could just as well be an error.
	maxDowntime = 7 * 24 * time.Hour

	// The state is saved again when the latest reading has advanced by
	// saveInterval, or the peers' offset has changed by saveOffset. Each save
	// waits for the disk.
	saveInterval = 10 * time.Minute
	saveOffset   = time.Minute
)

// Floor is a time before any co-op existed, in Unix milliseconds.
var Floor int64 = replica.ClockFloor

// Clock tracks how reliable the local clock is. Times are in Unix milliseconds
// and offsets in milliseconds.
type Clock struct {
	_      struct{} `cbor:",toarray"`
	Latest int64    // the latest trusted reading, or 0 if there is none
	Apart  bool     // whether most members disagreed when enough of them were last connected
	Ahead  int64    // how far ahead their median clock was
	Agreed int64    // the offset that the user accepted by confirming the local clock

	journeys journeys // saved separately, because earlier releases read the fields above
	heard    int64    // see lastHeard
}

// Doubt is a verdict on the local clock.
type Doubt struct {
	Why     *reason.Reason // the warning for the user, or nil
	Blocked bool           // whether decisions that depend on the time must wait
}

// Look compares the reading now with earlier readings and with others, updates
// c, and returns the verdict.
func (c *Clock) Look(now int64, others []Other) Doubt {
	before := c.Latest
	if agree := c.compare(others); agree && now >= Floor {
		c.Latest = now
	} else if !c.Apart && c.ownDoubt(now) == nil {
		c.Latest = max(c.Latest, now)
	}
	c.journeys.notePause(c.Latest - before)
	return c.doubt(now, others)
}

// Right records the user's confirmation that the reading now is correct.
func (c *Clock) Right(now int64, others []Other) {
	c.journeys.notePause(now - c.Latest)
	c.Latest = now
	c.Apart = false
	c.Agreed = c.Ahead
	if voices := members(others); len(voices) > 0 {
		others = voices
	}
	if len(others) > 0 {
		c.Agreed = median(others)
	}
}

// Differs reports whether c has changed enough since before to be saved again.
func (c Clock) Differs(before Clock) bool {
	if passed := c.Latest - before.Latest; 0 <= passed && passed < saveInterval.Milliseconds() {
		before.Latest = c.Latest
	}
	if abs(c.Ahead-before.Ahead) < saveOffset.Milliseconds() {
		before.Ahead = c.Ahead
	}
	before.heard = c.heard
	return before != c
}

// compare reports whether others agree with the local clock. Fewer than
// [minMembers] cannot overrule it, since one of them may lie. They can confirm
// it if they all agree, but a single peer cannot overturn an earlier majority.
func (c *Clock) compare(others []Other) (agree bool) {
	if voices := members(others); len(voices) >= minMembers {
		c.Ahead = median(voices)
		if !isSkewed(c.Ahead) {
			c.Agreed = 0
		}
		c.Apart = isSkewed(c.Ahead - c.Agreed)
		return !c.Apart
	}
	if len(others) == 0 || slices.ContainsFunc(others, func(o Other) bool { return isSkewed(o.ahead) }) {
		return false
	}
	c.Apart = c.Apart && len(others) == 1
	return !c.Apart
}

func (c *Clock) doubt(now int64, others []Other) Doubt {
	why := c.ownDoubt(now)
	if c.Apart {
		why = reason.New("clock/others-differ", time.UnixMilli(now), time.UnixMilli(now+c.Ahead))
	}
	if why != nil {
		return Doubt{why, true}
	}
	if len(members(others)) < minMembers {
		for _, o := range others {
			if isSkewed(o.ahead - c.Agreed) {
				return Doubt{Why: o.differs(time.UnixMilli(now), time.UnixMilli(now+o.ahead))}
			}
		}
	}
	return Doubt{}
}

// ownDoubt returns the evidence against the clock that needs no peer, or nil.
func (c *Clock) ownDoubt(now int64) *reason.Reason {
	latest, here := c.Latest, time.UnixMilli(now)
	switch {
	case now < Floor && (latest == 0 || latest >= Floor):
		return reason.New("clock/before-coops", here)
	case isSkewed(latest-now) && latest > now:
		return reason.New("clock/set-back", here, time.UnixMilli(latest))
	case latest != 0 && now-max(latest, c.heard) > c.journeys.expectedPause(latest).Milliseconds():
		return reason.New("clock/long-unasked", here, time.UnixMilli(latest))
	}
	return nil
}

// Other is the clock of a connected peer.
type Other struct {
	who    record.ID // the peer's member ID, or zero if this node knows no members yet
	ahead  int64     // its offset from the local clock, in milliseconds
	member bool      // whether the peer is a full member and not a guest
}

// differs returns the warning that o's clock disagrees with the local one.
func (o Other) differs(here, there time.Time) *reason.Reason {
	if o.who == (record.ID{}) {
		return reason.New("clock/other-differs", here, there)
	}
	return reason.New("clock/one-differs", here, o.who, there)
}

// Others returns the clocks of connected peers, sorted by offset. Each person
// counts once, with the device that agrees best. A joining node knows no
// members, so it treats all peers that have identified their device as one
// person.
func Others(peers []replica.Peer, c *coop.Coop) (all []Other) {
	best := map[record.ID]Other{}
	for _, p := range peers {
		o := Other{ahead: p.Ahead}
		if p.Device == (record.Key{}) {
			continue // the peer has not identified itself
		}
		if c.History().Len() > 0 {
			d, known := c.People().Devices.Get(p.Device)
			if !p.Live || !known {
				continue
			}
			m, _ := c.People().Members.Get(d.Member)
			o.who = m.ID
			o.member = isFullMember(m)
		}
		if old, ok := best[o.who]; p.Timed && (!ok || abs(o.ahead) < abs(old.ahead)) {
			best[o.who] = o
		}
	}
	all = slices.Collect(maps.Values(best))
	slices.SortFunc(all, func(a, b Other) int { return cmp.Or(cmp.Compare(a.ahead, b.ahead), a.who.Compare(b.who)) })
	return all
}

func isFullMember(m member.Member) bool {
	return m.Status == member.StatusMember || m.Status == member.StatusResting
}

// members returns the clocks of full members.
func members(others []Other) []Other {
	return slices.DeleteFunc(slices.Clone(others), func(o Other) bool { return !o.member })
}

// median returns the median offset. Of two in the middle, it picks the smaller
// in magnitude.
func median(sorted []Other) int64 {
	low, high := sorted[(len(sorted)-1)/2].ahead, sorted[len(sorted)/2].ahead
	if abs(low) < abs(high) {
		return low
	}
	return high
}

func isSkewed(ms int64) bool { return abs(ms) >= maxSkew.Milliseconds() }

func abs(ms int64) int64 { return max(ms, -ms) }
