package rendezvous

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/sync/fromhome/dht"
	"coop/sync/fromhome/reach"
)

const (
	letterDelay        = 5 * time.Second  // lets the note and the local network go first
	letterGap          = time.Second      // between the first turns of two devices
	renewEvery         = time.Hour        // nodes keep an item for two
	firstReread        = 15 * time.Second // doubles, up to renewEvery
	maxLonePause       = 2 * time.Minute  // between two reads of a letter while no peer with the switch on is connected
	maxTellerPause     = time.Minute      // between two reads of a teller's letter
	rewriteLetterAfter = 20 * time.Second // a failure
	awaitAnswerFor     = 2 * time.Minute  // after writing a letter, even if the budget is spent
	maxVisits          = 3
	visitFor           = 150 * time.Second // for visitWrites, with a short and a long knock
	visitWrites        = 2
	firstRevisit       = 3 * time.Minute // after the start of a visit that met nobody; doubles
	visitsAtOnce       = 6               // each costs about 40 kB
	visitsPerHour      = 6
	letterBurst        = 200_000 // in bytes
	letterPerHour      = 160_000
)

// A visit is a short stay in the note of another key, whose residents then dial. The key is never adopted or passed on.
type visit struct {
	key     noteKey
	began   time.Time
	earlier int // visits because of the same letter
}

// earlierAttempts returns how often earlier visits have written to the note. The caller holds n.mu.
func (n *note) earlierAttempts() int {
	for _, v := range n.visits {
		if v.key.Secret == n.origin {
			return v.earlier * visitWrites
		}
	}
	return 0
}

// mayVisit reports whether a visit may go on. Its note must be closed to every device that this computer knows to be
// removed. The caller holds r.mu.
func (r *run) mayVisit(from record.Key, v visit) bool {
	_, authorized := r.coop.Devices[from]
	own := r.memory.Key
	return authorized && v.key.Removals.includes(own.Removals) && v.key.Secret != own.Secret &&
		since(v.began) < visitFor
}

// A correspondent is another device, with the state of the letters to and from it. One goroutine uses it.
type correspondent struct {
	device   record.Key
	to, from secret
	items    map[secret]*dht.Item // by the secret of the day

	wroteKey        noteKey
	wroteDay        int64
	wroteAt, readAt time.Time
	rereadPause     time.Duration
	firstTurn       time.Time

	offered      noteKey // in its latest letter
	offeredAt    time.Time
	visitedAt    time.Time
	revisitPause time.Duration
	visits       int // since that letter was read
}

// awaitsAnswer reports whether the device was lately sent a letter, and the nodes of its own letter are known. Reading
// that again costs little. A device that started a moment later depends on it, because the key that it was sent may
// have been replaced since.
func (c *correspondent) awaitsAnswer() bool {
	return !c.readAt.IsZero() && since(c.wroteAt) < awaitAnswerFor
}

// keepCorresponding writes the key to the devices that may lack it, and reads the letters of those that are not
// connected. In a large co-op the budget decides how far it gets.
func (r *run) keepCorresponding(ctx context.Context) {
	all := map[record.Key]*correspondent{}
	allowance := newBudget(letterBurst, letterPerHour)
	for ctx.Err() == nil {
		c, key, writes := r.nextCorrespondent(all, allowance.isSpent())
		if c == nil {
			sleep(ctx, stepEvery, nil)
			continue
		}
		// Both devices write before they read, so the later one finds the other's letter.
		if writes {
			allowance.spend(r.writeLetter(ctx, c, key))
		}
		if !writes || !allowance.isSpent() {
			allowance.spend(r.readLetter(ctx, c))
		}
	}
}

// nextCorrespondent returns the device whose turn is most overdue, or nil, and whether it needs a letter with the key.
// While the budget is spent, it returns only those whose answer is awaited.
func (r *run) nextCorrespondent(
	all map[record.Key]*correspondent, isSpent bool,
) (next *correspondent, key noteKey, writes bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	key = r.memory.Key
	if !r.isActive() || !r.coop.Joined || r.dhtState != reach.Listed || key.Removals != r.coop.Removals {
		return nil, key, false
	}
	r.reviewCorrespondents(all)
	connected := map[record.Key]bool{}
	alone := true
	for peer, link := range r.links {
		connected[r.coop.Owners[peer]] = true
		alone = alone && !link.SwitchOn
	}
	var longest time.Duration
	for device, c := range all {
		if connected[device] {
			c.rereadPause = 0 // it is most likely to have news just after a session
		}
		if connected[device] || time.Now().Before(c.firstTurn) || (isSpent && !c.awaitsAnswer()) {
			continue
		}
		pause := c.rereadPause // also in company, which may be a device whose removal is unknown here
		if alone {
			pause = min(pause, maxLonePause)
		}
		if r.coop.Devices[device].Teller {
			pause = min(pause, maxTellerPause)
		}
		days := daysAround(r.cfg.Now())
		isStale := c.wroteKey != key || c.wroteDay != days[len(days)-1] || since(c.wroteAt) >= renewEvery
		needsLetter := isStale && !r.memory.Holders[device] && !isSpent
		overdue := since(c.readAt) - pause
		if c.readAt.IsZero() {
			overdue = time.Since(c.firstTurn)
		}
		if needsLetter {
			overdue = max(overdue, 0)
		}
		if overdue >= longest {
			longest = overdue
			next, writes = c, needsLetter
		}
	}
	return next, key, writes
}

// reviewCorrespondents brings all in line with the authorized devices. Active devices get their first turn first. The
// caller holds r.mu.
func (r *run) reviewCorrespondents(all map[record.Key]*correspondent) {
	maps.DeleteFunc(all, func(device record.Key, _ *correspondent) bool {
		_, authorized := r.coop.Devices[device]
		return !authorized
	})
	if len(all) == len(r.coop.Devices) {
		return
	}
	var active, inactive []record.Key
	for key, device := range r.coop.Devices {
		if device.Active {
			active = append(active, key)
		} else {
			inactive = append(inactive, key)
		}
	}
	own := r.cfg.Device.Public()
	turn := time.Now().Add(letterDelay)
	for _, device := range slices.Concat(inRounds(own, active), inRounds(own, inactive)) {
		if all[device] == nil {
			all[device] = &correspondent{device: device, firstTurn: turn}
			turn = turn.Add(letterGap)
		}
	}
}

// inRounds orders the other devices as in a round-robin tournament: of n devices in the order of their keys, the i-th
// and the j-th are paired in round (i+j) mod n. Computers that start together thus attend to each other at the same
// time, and the first two rounds link them all.
func inRounds(own record.Key, others []record.Key) []record.Key {
	others = slices.SortedFunc(slices.Values(others), record.Key.Compare)
	i, _ := slices.BinarySearchFunc(others, own, record.Key.Compare)
	first := len(others) + 1 - i // the partner in round 0, counted with own
	if first > i {
		first--
	}
	return slices.Concat(others[first:], others[:first])
}

// letterItems returns the items of the days around now for one direction, by their secrets.
func (r *run) letterItems(c *correspondent, outgoing bool) map[secret]*dht.Item {
	if c.items == nil {
		var err error
		c.to, c.from, err = letterSecrets(r.cfg.Device, c.device)
		if err != nil {
			return nil // the state admits no such key
		}
	}
	current, asked := map[secret]*dht.Item{}, map[secret]*dht.Item{}
	for _, day := range daysAround(r.cfg.Now()) {
		for _, direction := range []secret{c.to, c.from} {
			s := direction.forDay(day)
			current[s] = cmp.Or(c.items[s], r.client.Item(s.signingSeed()))
			if (direction == c.to) == outgoing {
				asked[s] = current[s]
			}
		}
	}
	c.items = current
	return asked
}

// writeLetter leaves the key for a device, and returns the bytes that this took.
func (r *run) writeLetter(ctx context.Context, c *correspondent, key noteKey) (cost float64) {
	days := daysAround(r.cfg.Now())
	c.wroteKey = key
	c.wroteDay = days[len(days)-1]
	c.wroteAt = wallNow()
	for s, item := range r.letterItems(c, true) {
		before := item.Bytes()
		_, err := item.Read(ctx)
		if err == nil {
			item.SkipTo(uint32(r.cfg.Now().Unix() / 60))
			err = item.Write(ctx, s.seal(key.encode()))
		}
		if err != nil {
			c.wroteAt = wallNow().Add(rewriteLetterAfter - renewEvery)
		}
		cost += float64(item.Bytes() - before)
	}
	return cost
}

// readLetter looks for a new letter from a device, and visits its note. It returns the bytes that the reading took.
func (r *run) readLetter(ctx context.Context, c *correspondent) (cost float64) {
	for s, item := range r.letterItems(c, false) {
		before := item.Bytes()
		got, _ := item.Poll(ctx) // the notes report a silent DHT
		cost += float64(item.Bytes() - before)
		for _, sealed := range got.Values {
			plain, _ := s.open(sealed)
			if key, ok := parseKey(plain); ok {
				c.offered = key
				c.offeredAt = wallNow()
				c.revisitPause = 0
				c.visits = 0
			}
		}
	}
	mayBeOn := since(c.offeredAt) < renewEvery
	isDue := since(c.visitedAt) >= c.revisitPause
	if mayBeOn && isDue && r.startVisit(c.device, visit{c.offered, wallNow(), c.visits}) {
		c.visits++
		c.visitedAt = wallNow()
		c.revisitPause = max(2*c.revisitPause, firstRevisit)
	}
	c.readAt = wallNow()
	c.rereadPause = min(max(2*c.rereadPause, firstReread), renewEvery)
	return cost
}

// startVisit reports whether it has started a visit to the note of a letter's key.
func (r *run) startVisit(from record.Key, v visit) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if v.key != r.memory.Key {
		delete(r.memory.Holders, from) // it may have been restored from a backup
	}
	if !r.mayVisit(from, v) || len(r.notesOf(v.key.Secret)) > 0 || r.visitBudget.isSpent() {
		return false
	}
	r.visitBudget.spend(1)
	if len(r.visits) >= maxVisits {
		oldest := slices.MinFunc(slices.Collect(maps.Keys(r.visits)), func(a, b record.Key) int {
			return r.visits[a].began.Compare(r.visits[b].began)
		})
		delete(r.visits, oldest)
	}
	r.visits[from] = v
	wake(r.stepDue)
	return true
}
