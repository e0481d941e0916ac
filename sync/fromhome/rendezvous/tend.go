package rendezvous

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"coop/sync/fromhome/dht"
	"coop/sync/fromhome/reach"
)

const (
	firstPoll     = 3 * time.Second // after a write, when others that started together are writing too; doubles
	pollEvery     = 20 * time.Second
	eagerFor      = 2 * time.Minute // after joining a note, pollEvery is halved: people agree on a time to open Coop
	otherDayEvery = 3 * time.Minute // replaces pollEvery in a note that only wrong clocks need
	watchEvery    = 5 * time.Minute // replaces pollEvery while a connected peer is listed instead

	firstRewrite   = time.Minute // while alone; doubles
	maxAlonePause  = 10 * time.Minute
	rewriteEvery   = 30 * time.Minute
	mayExpireAfter = time.Hour
	firstRetry     = 5 * time.Second // after a failure; doubles
	maxRetryPause  = 5 * time.Minute
	silentAfter    = 2 // failures in a row
	maxWriteTries  = 8
	conflictPause  = 2 * time.Second // times the number of tries, at most
	scheduleChecks = 5 * time.Second // longest sleep, because sessions end and laptops wake without notice

	// A router with several addresses, or lying nodes, can make the address seem to change with every read.
	movesAtOnce  = 6
	movesPerHour = 6
)

// schedule says when a note is next read or written. Only the note's goroutine uses it.
type schedule struct {
	joinedAt                    time.Time
	polledAt, wroteAt, failedAt time.Time
	pollPause, alonePause       time.Duration
	retryPause                  time.Duration
	failures                    int    // in a row
	failedFrom                  Addrs  // the local addresses at the last failure
	writes                      int    // since the entry last changed
	moves                       budget // for writes because the entry has changed
	stopKnocking                func()
}

// keepTending reads and writes the note until ctx ends.
func (n *note) keepTending(ctx context.Context) {
	for ctx.Err() == nil {
		task, wait := n.nextTask()
		if wait > 0 {
			sleep(ctx, min(wait, scheduleChecks), n.stepDue)
			continue
		}
		err := task(ctx)
		if ctx.Err() == nil {
			n.noteResult(err)
		}
	}
}

// nextTask returns what to do next, and how long to wait for it.
func (n *note) nextTask() (task func(context.Context) error, wait time.Duration) {
	n.mu.Lock()
	defer n.mu.Unlock()
	_, isListed := n.entries[n.peer]
	others := n.counterparts()
	hasCompany := slices.ContainsFunc(others, func(e entry) bool { return n.links[e.peer].Way.Connected() })
	onlyReads := n.onlyReads()

	if n.failures > 0 || (onlyReads && !n.wasRead) {
		if n.failedFrom != n.local {
			n.retryPause = 0
		}
		return n.write, n.retryPause - since(n.failedAt)
	}
	pause := n.pollPause
	if !isListed && hasCompany {
		pause = watchEvery
	}
	if n.isSpare() {
		pause = max(pause, otherDayEvery)
	}
	untilPoll := pause - since(n.polledAt)
	if onlyReads {
		return n.poll, untilPoll
	}
	untilWrite := rewriteEvery - since(n.wroteAt)
	switch {
	case !n.stored || (n.own.place != n.wantedPlace() && !n.moves.isSpent()):
		untilWrite = 0
	case hasCompany:
		n.alonePause = jitter(firstRewrite)
	case n.isSpare():
	case len(others) > 0 && (n.role != inviter || !isListed): // a newcomer that still waits writes again itself
		untilWrite = n.alonePause - since(n.wroteAt)
	}
	untilWrite = max(untilWrite, n.untilRoutersForget())
	if untilWrite <= max(untilPoll, 0) {
		return n.write, untilWrite
	}
	return n.poll, untilPoll
}

func (n *note) noteResult(err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if err == nil {
		n.failures = 0
		n.retryPause = 0
		if !n.isEarly() {
			n.dhtState = reach.Listed
		}
		return
	}
	n.cfg.Log.Debug("note", "error", err)
	n.failures++
	n.failedAt = wallNow()
	n.failedFrom = n.local
	n.retryPause = jitter(min(max(2*n.retryPause, firstRetry), maxRetryPause))
	n.stored = false
	if n.failures >= silentAfter && !n.isEarly() {
		n.dhtState = reach.Silent
	}
}

func (n *note) notePolled(pause time.Duration) {
	n.polledAt = wallNow()
	longest := pollEvery
	if time.Since(n.joinedAt) < eagerFor {
		longest /= 2
	}
	n.pollPause = jitter(min(pause, longest))
}

// poll looks for new entries. If its nodes see another address, it asks all of them, because two may lie.
func (n *note) poll(ctx context.Context) error {
	got, err := n.item.Poll(ctx)
	n.notePolled(max(2*n.pollPause, firstPoll))
	if err != nil {
		return err
	}
	if len(got.SeenAs) == 0 && !n.isEarly() {
		got.SeenAs = n.item.AskAddress(ctx, 1)
	}
	n.mu.Lock()
	seemsMoved := len(got.SeenAs) > 0 && !slices.ContainsFunc(got.SeenAs, n.seen.fits)
	n.mu.Unlock()
	if seemsMoved {
		err = n.readAll(ctx)
	}
	n.take(got.Values)
	return err
}

var errUnseen = errors.New("the nodes do not agree on this computer's address")

// readAll reads the item from all its nodes, and learns this computer's address from them.
func (n *note) readAll(ctx context.Context) error {
	got, err := n.item.Read(ctx)
	if err == nil && len(got.SeenAs) < dht.MinClaims {
		if claims := n.item.AskAddress(ctx, dht.MinClaims); len(claims) > len(got.SeenAs) {
			got.SeenAs = claims
		}
	}
	n.mu.Lock()
	if err == nil {
		n.noteSeenAs(got.SeenAs)
	}
	if err == nil && !n.seen.addr.IsValid() {
		err = errUnseen
	}
	n.mu.Unlock()
	n.take(got.Values)
	return err
}

// take merges versions of the item, and follows up their new entries.
func (n *note) take(values [][]byte) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.own.V4 != n.place().V4 {
		n.own.turn = 0 // later writers have knocked at the wrong address, and a dial would spoil their routers
	}
	for _, e := range n.merge(values) {
		n.follow(e)
	}
}

// write puts this computer's entry first in the note.
func (n *note) write(ctx context.Context) (err error) {
	n.forgetIfExpired()
	for try := 1; try <= maxWriteTries && ctx.Err() == nil; try++ {
		if err := n.readAll(ctx); err != nil {
			return err
		}
		if err := n.checkKeyIsCurrent(ctx); err != nil {
			return err
		}
		n.notePolled(firstPoll)
		value, ok := n.compose(ctx)
		if !ok {
			return nil
		}
		err = n.item.Write(ctx, value)
		if !errors.Is(err, dht.ErrOutdated) {
			break
		}
		sleep(ctx, rand.N(time.Duration(try)*conflictPause), nil)
	}
	if err == nil {
		n.noteWritten()
	}
	return err
}

// forgetIfExpired starts afresh after a long sleep. The item may have expired, and its turns may have begun again.
func (n *note) forgetIfExpired() {
	if n.wroteAt.IsZero() || since(n.wroteAt) < mayExpireAfter {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.item = n.client.Item(n.secret.signingSeed())
	n.own = entry{}
	n.wroteAt = time.Time{}
	clear(n.entries)
}

// checkKeyIsCurrent retires the note if a removal has been committed since the last step. Otherwise the removed member
// could read one more address.
func (n *note) checkKeyIsCurrent(ctx context.Context) error {
	coop, err := n.readCoop(ctx)
	if err != nil {
		return err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.coop = coop
	n.reviewNotes(n.ctx)
	return ctx.Err()
}

// compose adds this computer's entry, knocks at the others before they can see it, and returns the note's next value.
// It reports false if nobody is there to write for, or if a new address must wait.
func (n *note) compose(ctx context.Context) (value []byte, ok bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.wasRead = true
	if n.onlyReads() || n.untilRoutersForget() > 0 {
		return nil, false
	}
	if n.own.place != n.wantedPlace() {
		n.moves.spend(1)
		n.writes = 0
		n.alonePause = 0
		n.own = entry{place: n.wantedPlace()}
	}
	n.entries[n.peer] = entry{peer: n.peer, turn: n.item.NextSeq(), minute: minuteOf(n.cfg.Now()), place: n.own.place}
	n.trim()
	n.noteTrace()
	n.startKnocking(ctx)
	return n.secret.seal(encodeEntries(n.listed())), true
}

// noteWritten records a successful write. Only now does its turn count: later writers may never see a write that lost
// to another, and a dial without their knock would spoil their routers.
func (n *note) noteWritten() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.own = n.entries[n.peer]
	n.cfg.Log.Debug("wrote a note", "role", n.role, "turn", n.own.turn, "entries", len(n.entries))
	n.stored = true
	if n.role == inviter {
		n.invitationsNoted++
	}
	n.wroteAt = wallNow()
	n.alonePause = jitter(min(max(2*n.alonePause, firstRewrite), maxAlonePause))
	n.writes++
	if n.writes > 1 {
		n.redialOpen()
	}
}
