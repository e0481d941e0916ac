package clock

import (
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
)

const (
	// journeysName is the name of the small value that holds the [journeys].
	journeysName = "clock-journeys"

	// usualJourney replaces maxDowntime on a node that syncs by file. It is just short of a mistyped month.
	usualJourney = 27 * 24 * time.Hour

	// maxJourney bounds a pause that such a node learns to expect, and the time for which one file marks it as such.
	maxJourney = 100 * 24 * time.Hour
)

// journeys describes how rarely a node syncs by file. Such a node has no peer to confirm its clock after a pause.
type journeys struct {
	_        struct{} `cbor:",toarray"`
	LastFile int64    // the latest trusted reading when a sync file was last read, or 0
	Pause    int64    // the last pause longer than maxDowntime after which the clock was trusted, in milliseconds
}

// expectedPause returns how long after the trusted reading latest the clock needs no confirmation.
func (j journeys) expectedPause(latest int64) time.Duration {
	if j.LastFile == 0 || latest-j.LastFile > maxJourney.Milliseconds() {
		return maxDowntime
	}
	return max(usualJourney, time.Duration(j.Pause)*time.Millisecond+maxDowntime)
}

// notePause learns from the time between two trusted readings, in milliseconds.
func (j *journeys) notePause(pause int64) {
	if j.LastFile != 0 && maxDowntime.Milliseconds() < pause && pause <= maxJourney.Milliseconds() {
		j.Pause = pause
	}
}

// lastHeard returns the latest time up to now at which another member signed a device's last record, or 0. At least
// that much time has passed, unless both clocks are wrong in the same way.
func lastHeard(c *coop.Coop, own record.Key, now int64) (latest int64) {
	h := c.History()
	if h.Len() == 0 {
		return 0
	}
	me, _ := c.People().Author(own)
	for _, tip := range h.Tips() {
		v := h.At(tip)
		m, err := c.People().Author(v.Device)
		if err == nil && m.ID != me.ID && isFullMember(m) && v.Time < now+maxSkew.Milliseconds() {
			latest = max(latest, min(v.Time, now))
		}
	}
	return latest
}
