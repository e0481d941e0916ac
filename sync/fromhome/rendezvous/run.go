package rendezvous

import (
	"context"
	"math/rand/v2"
	"net/netip"
	"strconv"
	"sync"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/fromhome/dht"
	"coop/sync/fromhome/reach"
)

const (
	stepEvery = 2 * time.Second  // between two looks at the co-op, the sessions and the interfaces
	saveEvery = 10 * time.Minute // for the good nodes and the relayed bytes
)

// A run is the work of a [Service] from the moment that its switch is on and it has a network. One goroutine compares
// what should happen with what does, and starts others for each note, the letters and the router.
type run struct {
	*Service
	network Network
	client  *dht.Client
	peer    record.Key // this computer's transport key
	cancel  func()
	ended   chan struct{}  // closed when the first goroutine has returned
	running sync.WaitGroup // the others
	stepDue chan struct{}
	began   time.Time

	// The following fields are guarded by Service.mu.
	ctx            context.Context // ends with [run.work]
	coop           Coop
	links          map[record.Key]Link
	local          Addrs
	seen           observation // zero until the DHT has answered at this local address
	renumbered     time.Time   // when the router last got another public address
	movedAt        time.Time   // when the local or the public address was last found to have changed
	directAt       time.Time   // when there last was a session through the routers
	dhtState       reach.State // Searching, Silent or Listed
	notes          map[secret]*note
	visits         map[record.Key]visit // by the device whose letter invited it
	offers         map[record.Key]*offer
	following      map[record.Key]*following // by transport key
	sighted        map[record.Key]sighting   // by transport key
	erasing        map[secret]time.Time      // when each trace may be tried again
	dialBudget     budget
	visitBudget    budget
	port           reach.Port
	routerAnswered bool // whether it told its outside address when it was last asked
	atHome         bool
	relayed        int64 // today, in bytes
	relayDay       int64
	relaying       bool

	invitationsNoted int // counts the writes to their notes, each of which may change a [Service.Prospect]

	// Only the first goroutine uses these.
	saidSilent bool
	shown      string // a digest of the status as last announced
	lastSaved  essentials
	progressAt time.Time // of the last [run.rememberProgress]
}

// startRun starts the work. The caller holds s.mu.
func (s *Service) startRun() *run {
	ctx, cancel := context.WithCancel(context.Background())
	r := &run{
		Service: s, network: s.network, peer: s.cfg.Transport.Public(), cancel: cancel,
		ended: make(chan struct{}), stepDue: make(chan struct{}, 1), began: time.Now(), dhtState: reach.Searching,
		notes: map[secret]*note{}, visits: map[record.Key]visit{}, offers: map[record.Key]*offer{},
		following: map[record.Key]*following{}, sighted: map[record.Key]sighting{},
		erasing:     map[secret]time.Time{},
		dialBudget:  newBudget(failedDialsAtOnce, failedDialsPerHour),
		visitBudget: newBudget(visitsAtOnce, visitsPerHour),
		relayed:     s.memory.RelayBytes, relayDay: s.memory.RelayDay,
	}
	chosen := s.memory.FirstNodes
	firstNodes := func(ctx context.Context) []netip.AddrPort {
		return dht.Resolve(ctx, dht.FirstNames(chosen, r.network.Local().V4.Addr()))
	}
	r.client = dht.NewClient(dht.Config{
		Send: r.network.Send, SendLookup: r.network.SendLookup, FirstNodes: firstNodes, Known: s.memory.GoodNodes,
	})
	go r.keepWorking(ctx)
	return r
}

// keepWorking works whenever this computer belongs to the co-op. A departure that is not committed can still be undone.
func (r *run) keepWorking(ctx context.Context) {
	defer close(r.ended)
	for ; ctx.Err() == nil; sleep(ctx, stepEvery, r.stepDue) {
		coop, err := r.readCoop(ctx)
		if err != nil {
			continue // the node is stopping
		}
		r.mu.Lock()
		r.coop = coop
		r.mu.Unlock()
		if coop.Out {
			r.announce(coop, r.network.Links())
		} else {
			r.work(ctx)
		}
	}
}

// work uses the network until ctx ends or this computer is out. Then it ends whatever came from the DHT.
func (r *run) work(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	r.mu.Lock()
	r.ctx = ctx
	r.mu.Unlock()
	r.network.Open(r.client.Deliver, func(peer record.Key, offer []byte) ([]byte, error) {
		return r.answerOffer(ctx, peer, offer)
	})
	r.running.Go(func() { r.keepCorresponding(ctx) })
	r.running.Go(func() { r.keepPortOpen(ctx) })
	for ctx.Err() == nil && r.step(ctx) {
		sleep(ctx, stepEvery, r.stepDue)
	}
	cancel()
	r.running.Wait()
	r.updateRelay(false)
	r.rememberProgress()
	r.network.Close() // only now, because a dial that was still running could leave a connection behind
	r.mu.Lock()
	defer r.mu.Unlock()
	clear(r.notes)
	clear(r.sighted)
	r.forgetPlace()
}

// wakeRun has the run take its next step now. The caller holds s.mu.
func (s *Service) wakeRun() {
	if s.run != nil {
		wake(s.run.stepDue)
	}
}

// step brings the work in line with the co-op and the network. It reports false if the work must end.
func (r *run) step(ctx context.Context) bool {
	coop, err := r.readCoop(ctx)
	if err != nil {
		return true // the node is stopping, and will close the service
	}
	links := r.network.Links()
	local := r.network.Local()
	r.mu.Lock()
	r.coop = coop
	r.links = links
	for _, link := range links {
		if link.Way == reach.Direct {
			r.directAt = time.Now()
		}
	}
	if local != r.local {
		r.moveTo(local)
	}
	r.reviewNotes(ctx)
	r.reviewTraces(ctx)
	r.offerKey(ctx)
	r.mu.Unlock()
	r.updateRelay(true)
	r.saveIfDue()
	r.announce(coop, links)
	return !coop.Out
}

// essentials is the part of the memory that is saved as soon as it changes.
type essentials struct {
	key                          noteKey
	home                         string
	holders, invitations, traces int
}

func (r *run) saveIfDue() {
	r.mu.Lock()
	m := &r.memory
	now := essentials{m.Key, m.Home, len(m.Holders), len(m.Invitations), len(m.Traces)}
	r.mu.Unlock()
	progressed := since(r.progressAt) >= saveEvery && r.rememberProgress()
	if progressed {
		r.progressAt = wallNow()
	}
	if progressed || now != r.lastSaved {
		r.lastSaved = now
		r.saveOrWarn()
	}
}

// moveTo forgets what was true only of the previous local addresses. The caller holds r.mu.
func (r *run) moveTo(local Addrs) {
	if local.V4 != r.local.V4 {
		r.movedAt = time.Now()
		r.adoptHome = r.adoptHome && !r.local.V4.IsValid()
		r.forgetPlace()
	}
	r.local = local
	r.wakeNotes()
}

// forgetPlace drops what the DHT and the router have told. The caller holds r.mu.
func (r *run) forgetPlace() {
	r.seen = observation{}
	r.port = reach.PortNotAsked
	r.atHome = false
	r.dhtState = reach.Searching
}

// isActive reports whether this computer can and may use the DHT. The caller holds r.mu.
func (r *run) isActive() bool { return r.local.V4.IsValid() && !r.coop.Out }

// place returns how this computer can be reached, as far as it knows. The caller holds r.mu.
func (r *run) place() place {
	p := place{Addrs: Addrs{V4: r.seen.addr, V6: r.local.V6}}
	switch {
	case !p.V4.IsValid():
	case r.port == reach.PortOpened || p.V4 == r.local.V4:
		p.V4 = netip.AddrPortFrom(p.V4.Addr(), r.local.V4.Port())
		p.flags = flagOpen
	case r.seen.portsVary:
		p.flags = flagPortsVary
	}
	return p
}

// noteSeenAs updates this computer's address from the claims of all of an item's nodes. The caller holds r.mu.
func (r *run) noteSeenAs(claims []netip.AddrPort) {
	o, ok := observe(claims)
	if !ok || (o.portsVary == r.seen.portsVary && r.seen.fits(o.addr)) {
		return
	}
	if o.addr.Addr() != r.seen.addr.Addr() {
		r.port = reach.PortNotAsked
		if r.seen.addr.IsValid() {
			r.renumbered = time.Now()
		}
	}
	if r.seen.addr.IsValid() {
		r.movedAt = time.Now()
	}
	r.seen = o
	r.wakeNotes()
}

// rememberProgress copies what changes too often to be saved each time. It reports false if there is nothing yet.
func (r *run) rememberProgress() bool {
	good := r.client.GoodNodes()
	r.mu.Lock()
	defer r.mu.Unlock()
	if good != nil {
		r.memory.GoodNodes = good
	}
	if r.relayed > 0 {
		r.memory.RelayDay = r.relayDay
		r.memory.RelayBytes = r.relayed
	}
	return good != nil
}

// announce tells the node if the status has changed, and tells the user once that the DHT is silent.
func (r *run) announce(coop Coop, links map[record.Key]Link) {
	status := r.status(coop, links)
	r.mu.Lock()
	digest := digestOf(status) + strconv.Itoa(r.invitationsNoted)
	r.mu.Unlock()
	if digest == r.shown {
		return
	}
	r.shown = digest
	var news *reason.Reason
	if status.State == reach.Silent && !r.saidSilent {
		r.saidSilent = true
		news = reason.New("from-home/silent")
	}
	r.cfg.Changed(news)
}

// wallNow returns the time without the monotonic clock, which stops while a laptop sleeps.
func wallNow() time.Time { return time.Now().Round(0) }

// since returns how far the wall clock is from t, so that setting it back makes work due instead of putting it off.
func since(t time.Time) time.Duration { return wallNow().Sub(t).Abs() }

// jitter returns d or up to a tenth less, so that computers that start together drift apart.
func jitter(d time.Duration) time.Duration { return d - rand.N(d/10+1) }

// sleep waits for d, or until ctx ends or early is signalled. early may be nil.
func sleep(ctx context.Context, d time.Duration, early <-chan struct{}) {
	select {
	case <-time.After(d):
	case <-early:
	case <-ctx.Done():
	}
}

// wake signals a channel of capacity one without blocking.
func wake(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// A budget is a token bucket that is charged afterwards, and may go into debt.
type budget struct {
	most, perHour, left float64
	updated             time.Time
}

func newBudget(most, perHour float64) budget { return budget{most, perHour, most, time.Now()} }

func (b *budget) spend(amount float64) {
	b.left = min(b.left+time.Since(b.updated).Hours()*b.perHour, b.most) - amount
	b.updated = time.Now()
}

func (b *budget) isSpent() bool {
	b.spend(0)
	return b.left < 1
}
