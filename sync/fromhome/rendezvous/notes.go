package rendezvous

import (
	"context"
	"maps"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/sync/fromhome/dht"
)

// A role says why a computer is in a note.
type role int

const (
	resident role = iota // the co-op's note, under this computer's key
	visitor              // the co-op's note under the key of a letter
	inviter
	newcomer // writes only once the inviter has
)

// A note is one day's item of one secret, with the goroutine that tends it.
type note struct {
	*run
	role    role
	origin  secret // the key or the invitation
	day     int64
	secret  secret // of the day
	item    *dht.Item
	retire  func()
	stepDue chan struct{}
	schedule

	// The following fields are guarded by Service.mu.
	entries map[record.Key]entry // the latest writers
	own     entry                // as last written; its turn is zero if others cannot have knocked at the right place
	wasRead bool
	stored  bool // whether most nodes took the last write
	erases  bool // whether to empty the item when the note is retired
}

// purpose is why a note is wanted.
type purpose struct {
	role   role
	origin secret
}

// days returns the days whose notes serve the purpose. Those who look for others also look ahead.
func (p purpose) days(now time.Time) []int64 {
	days := daysAround(now)
	if p.role == resident || p.role == newcomer {
		days = append(days, dayOf(now.Add(maxClockLead)))
	}
	return slices.Compact(days)
}

// wantedNotes returns the secrets whose notes this computer should be in. The caller holds r.mu.
func (r *run) wantedNotes() (wanted []purpose) {
	if !r.isActive() {
		return nil
	}
	if r.coop.Joined {
		wanted = append(wanted, purpose{resident, r.memory.Key.Secret})
	}
	maps.DeleteFunc(r.visits, func(from record.Key, v visit) bool { return !r.mayVisit(from, v) })
	for _, v := range r.visits {
		wanted = append(wanted, purpose{visitor, v.key.Secret})
	}
	for _, i := range r.memory.Invitations {
		if i.Received {
			wanted = append(wanted, purpose{newcomer, i.Secret})
		} else {
			wanted = append(wanted, purpose{inviter, i.Secret})
		}
	}
	return wanted
}

// reviewNotes starts the notes that are wanted, and retires the others. The caller holds r.mu.
func (r *run) reviewNotes(ctx context.Context) {
	wanted := map[secret]purpose{}
	days := map[secret]int64{}
	for _, p := range r.wantedNotes() {
		for _, day := range p.days(r.cfg.Now()) {
			s := p.origin.forDay(day)
			wanted[s] = p
			days[s] = day
		}
	}
	for s, n := range r.notes {
		if wanted[s] != (purpose{n.role, n.origin}) {
			n.leave()
			delete(r.notes, s)
		}
	}
	for s, p := range wanted {
		if r.notes[s] == nil {
			r.notes[s] = r.startNote(ctx, p, days[s])
		}
	}
}

func (r *run) startNote(ctx context.Context, p purpose, day int64) *note {
	tending, retire := context.WithCancel(ctx)
	s := p.origin.forDay(day)
	n := &note{
		run: r, role: p.role, origin: p.origin, day: day, secret: s, item: r.client.Item(s.signingSeed()),
		retire: retire, stepDue: make(chan struct{}, 1), entries: map[record.Key]entry{},
		schedule: schedule{joinedAt: time.Now(), moves: newBudget(movesAtOnce, movesPerHour), stopKnocking: func() {}},
	}
	r.running.Go(func() {
		n.keepTending(tending)
		r.mu.Lock()
		erases := n.erases
		r.mu.Unlock()
		if erases {
			r.erase(ctx, s, n.item)
		}
	})
	return n
}

// isEarly reports whether the note's day is still some hours away. Only a computer whose clock is ahead can have
// written there.
func (n *note) isEarly() bool { return n.day > dayOf(n.cfg.Now().Add(dayMargin)) }

// isSpare reports whether the note is for another day than this computer's, and nobody is known to depend on it. Around
// midnight, computers with right clocks are in both notes. The caller holds n.mu.
func (n *note) isSpare() bool {
	if n.isEarly() {
		return len(n.counterparts()) == 0
	}
	return n.day != dayOf(n.cfg.Now())
}

// onlyReads reports whether this computer waits for someone else to write first. The caller holds n.mu.
func (n *note) onlyReads() bool {
	return (n.role == newcomer || n.isEarly()) && len(n.counterparts()) == 0
}

// wakeNotes has each note check whether its entry is still right. The caller holds r.mu.
func (r *run) wakeNotes() {
	for _, n := range r.notes {
		wake(n.stepDue)
	}
}

// notesOf returns the notes of a key or an invitation. The caller holds r.mu.
func (r *run) notesOf(origin secret) (notes []*note) {
	for _, n := range r.notes {
		if n.origin == origin {
			notes = append(notes, n)
		}
	}
	return notes
}

// listed returns the entries, the latest first. The caller holds n.mu.
func (n *note) listed() []entry { return slices.SortedFunc(maps.Values(n.entries), latestFirst) }

// counterparts returns the entries of those whom this computer wants to meet. Newcomers have no business with one
// another. The caller holds n.mu.
func (n *note) counterparts() []entry {
	return slices.DeleteFunc(n.listed(), func(e entry) bool {
		return e.peer == n.peer || (n.role == newcomer && !e.has(flagInviter))
	})
}

// wantedPlace returns what this computer's entry should say. The caller holds n.mu.
func (n *note) wantedPlace() place {
	p := n.place()
	switch n.role {
	case inviter:
		p.flags |= flagInviter
	case visitor:
		p.flags |= flagVisitor
	}
	return p
}

// merge adds the entries of some versions, and returns the new ones of counterparts. The caller holds n.mu.
func (n *note) merge(values [][]byte) (fresh []entry) {
	before := maps.Clone(n.entries)
	for _, sealed := range values {
		plain, _ := n.secret.open(sealed) // only a holder of the key can have signed a bad one
		for _, e := range parseEntries(plain) {
			// A turn from the future would hold its place permanently, and keep its writer from being heard.
			if e.turn > n.entries[e.peer].turn && e.turn < n.item.NextSeq() {
				n.entries[e.peer] = e
			}
		}
	}
	n.trim()
	return slices.DeleteFunc(n.counterparts(), func(e entry) bool { return before[e.peer] == e })
}

// trim drops the entries for which the item has no room. The caller holds n.mu.
func (n *note) trim() {
	listed := n.listed()
	for _, e := range listed[min(len(listed), maxEntries):] {
		delete(n.entries, e.peer)
	}
}
