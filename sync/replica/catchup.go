package replica

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Baskets and votes that were signed in time may be waiting on other nodes when a teller starts or
// wakes up. If it acted on a deadline at once, its record would precede them and they would be
// late. It therefore catches up first. See [Config.CatchUp].
const (
	maxCatchUp     = time.Minute      // how long a node tries to reach others
	maxBacklogWait = time.Hour        // how much longer it waits while records are still arriving
	catchUpGrace   = 2 * time.Second  // how long it waits for more peers after the first
	fileGrace      = 10 * time.Second // how long it waits for more files of the same drive
	sleepGap       = 3 * pullEvery    // a pause between two passes that means the computer was asleep
)

// catchUp holds back a node's deadline records until it has heard from others.
type catchUp struct {
	lastPass time.Time // the wall-clock time of the previous pass, or zero before the first
	until    time.Time // when it stops waiting at the latest, or zero if it is not waiting
	heard    time.Time // when a pull from a well-informed peer was first complete, or zero
	pulled   bool      // whether such a pull has completed
	fileRead time.Time // when part of a sync file was last read, or zero
	byHand   bool      // whether the user has imported a sync file
	withheld int       // the number of due closes that wait for voters
}

// noteWakeUp starts catching up on the first pass, and after a sleep or a jump of the clock. It
// compares wall-clock times, because the monotonic clock may stand still during a sleep.
func (r *Replica) noteWakeUp(now time.Time) {
	c := &r.duty.catchUp
	asleep := now.Round(0).Sub(c.lastPass).Abs() > sleepGap
	if asleep && r.cfg.CatchUp {
		*c = catchUp{until: now.Add(maxCatchUp)}
		r.duty.planned = 0 // the timers may have stood still too
		r.duty.clockAt = time.Time{}
		r.sendTime(now)
		for _, id := range r.sessionIDs() {
			r.pull(id)
		}
	}
	c.lastPass = now.Round(0)
}

// notePulled records a complete pull from a device. An archive has what everyone has sent, so in a
// co-op with one, only that counts. Otherwise any other person's device does.
func (r *Replica) notePulled(device record.Key, now time.Time) {
	c := &r.duty.catchUp
	r.rememberPull(device, now)
	if c.until.IsZero() || c.pulled || r.coop.History().Len() == 0 {
		return
	}
	people := r.coop.People()
	peer, err := people.Author(device)
	me, _ := people.Author(r.cfg.Device)
	_, archive := r.others()
	c.pulled = err == nil && peer.ID != me.ID && (!archive || people.IsArchive(device))
	if c.pulled {
		r.duty.planned = 0
	}
}

// noteFileRead makes catching up wait for the folder's other files. If they are read by hand, it ends
// after them, since they are all that a node without a network gets.
func (r *Replica) noteFileRead(now time.Time, byHand bool) {
	r.noteWakeUp(now)
	r.duty.catchUp.fileRead = now
	r.duty.planned = 0
	if byHand {
		r.duty.catchUp.byHand = true
	}
}

// receivesBacklog reports whether a peer is in the middle of a pull response.
func (r *Replica) receivesBacklog() bool {
	for _, s := range r.sessions {
		if s.pulling && s.left > 0 {
			return true
		}
	}
	return false
}

// others reports whether the co-op has anyone besides this node's owner, and whether one is an archive.
func (r *Replica) others() (anyone, archive bool) {
	people := r.coop.People()
	me, _ := people.Author(r.cfg.Device)
	for id, m := range people.Members.All() {
		if id != me.ID && !m.Gone() {
			anyone, archive = true, archive || m.Status == member.StatusArchive
		}
	}
	return anyone, archive
}

// catchingUp reports whether deadline records must still wait, and when to ask again.
func (r *Replica) catchingUp(now time.Time) (again time.Time, wait bool) {
	c := &r.duty.catchUp
	if c.until.IsZero() {
		return again, false
	}
	if c.pulled && c.heard.IsZero() {
		c.heard = now
	}
	anyone, _ := r.others()
	switch again = c.until; {
	case !anyone || now.Sub(c.until) >= maxBacklogWait:
	case !due(c.fileRead.Add(fileGrace), now, fileGrace) || r.receivesBacklog():
		return now.Add(dueCheckInterval), true
	case c.byHand || due(c.until, now, maxCatchUp):
	case !c.pulled:
		return again, true
	case !due(c.heard.Add(catchUpGrace), now, catchUpGrace) || r.IsPulling():
		return now.Add(dueCheckInterval), true
	}
	c.until = time.Time{}
	return time.Time{}, false
}
