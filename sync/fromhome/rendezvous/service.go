package rendezvous

import (
	"context"
	"encoding/json"
	"log/slog"
	"slices"
	"sync"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/fromhome/dht"
	"coop/sync/fromhome/reach"
)

const maxFirstNodes = 16

// Config holds the arguments of [New]. Its functions are never called under a lock that keeps [Service.Status] or
// [Service.Prospect] waiting, so those two may run in the node's event loop.
type Config struct {
	Device, Transport *record.Private
	Unlisted, Phone   bool // each excludes the switch

	Saved []byte             // what Save was last given, or nil
	Save  func([]byte) error // stores the service's memory durably

	// Coop returns the present state of the co-op, with that of some invitations that this computer has made.
	Coop func(ctx context.Context, invitations []Invitation) (Coop, error)
	// Changed is called when the status has changed. If there is something to tell the user, news is not nil.
	Changed func(news *reason.Reason)

	Router Router
	Now    func() time.Time
	Log    *slog.Logger
}

// A Service is one co-op's switch, and the work that it turns on. Its methods are safe for concurrent use.
type Service struct {
	cfg Config

	switching sync.Mutex // held while the run is replaced
	reading   sync.Mutex // keeps an older state of the co-op from being applied after a newer one
	saving    sync.Mutex
	saved     []byte // the memory as last stored; guarded by saving

	mu        sync.Mutex // guards the rest, and the shared state of the run
	memory    memory
	network   Network // nil until Attach and after Close
	run       *run    // nil unless the switch is on and can work
	adoptHome bool    // whether the present network is to become home once its router is known
}

// New returns a service with its remembered settings. It sends nothing before [Service.Attach].
func New(cfg Config) *Service {
	s := &Service{cfg: cfg}
	s.load()
	s.saved, _ = json.Marshal(s.memory) // so that nothing is written before a change
	return s
}

// Attach sets or replaces the network, and starts the search if the switch is on.
func (s *Service) Attach(network Network) {
	s.switching.Lock()
	defer s.switching.Unlock()
	s.stop()
	s.mu.Lock()
	s.network = network
	s.mu.Unlock()
	s.start()
}

// Close ends all work, and gives the port back to the router.
func (s *Service) Close() { s.Attach(nil) }

// Choose changes the settings and saves them. If that fails, they stay as they were, except that off is always obeyed.
func (s *Service) Choose(c reach.Choice) error {
	if err := s.checkChoice(c); err != nil {
		return err
	}
	var home string
	if c.Home != nil && *c.Home {
		home = s.cfg.Router.Identity()
	}
	s.switching.Lock()
	defer s.switching.Unlock()
	defer s.cfg.Changed(nil)
	defer s.start()

	s.mu.Lock()
	movesDHT := c.FirstNodes != nil && !slices.Equal(c.FirstNodes, s.memory.FirstNodes)
	s.mu.Unlock()
	if !c.On || movesDHT {
		s.stop()
	}

	s.mu.Lock()
	before := s.memory
	s.memory.On = c.On
	if movesDHT {
		s.memory.FirstNodes = append([]string(nil), c.FirstNodes...)
		s.memory.GoodNodes = nil
	}
	if c.Home != nil {
		s.memory.Home = home
		s.adoptHome = *c.Home && home == ""
	}
	s.mu.Unlock()
	err := s.save()
	if err != nil {
		s.undo(before)
	}
	return err
}

// undo restores the settings after a choice that could not be saved.
func (s *Service) undo(before memory) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.memory.On = s.memory.On && before.On
	s.memory.FirstNodes = before.FirstNodes
	s.memory.Home = before.Home
	s.adoptHome = false
}

func (s *Service) checkChoice(c reach.Choice) error {
	switch {
	case c.On && s.cfg.Phone:
		return reason.New("from-home/phone")
	case c.On && s.cfg.Unlisted:
		return reason.New("from-home/unlisted")
	case len(c.FirstNodes) > maxFirstNodes:
		return reason.New("from-home/first-nodes", maxFirstNodes)
	}
	for _, name := range c.FirstNodes {
		if _, _, ok := dht.SplitName(name); !ok {
			return reason.New("from-home/first-node", name)
		}
	}
	return nil
}

// start starts a run if one is wanted. The caller holds s.switching.
func (s *Service) start() {
	s.mu.Lock()
	defer s.mu.Unlock()
	excluded := s.cfg.Unlisted || s.cfg.Phone
	if s.run == nil && s.memory.On && s.network != nil && !excluded {
		s.run = s.startRun()
	}
}

// stop ends the run, if there is one, and waits for it. The caller holds s.switching.
func (s *Service) stop() {
	s.mu.Lock()
	r := s.run
	s.run = nil
	s.mu.Unlock()
	if r != nil {
		r.cancel()
		<-r.ended
		s.saveOrWarn()
	}
}

// readCoop returns the present state of the co-op, and brings the key and the invitations in line with it.
func (s *Service) readCoop(ctx context.Context) (Coop, error) {
	s.reading.Lock()
	defer s.reading.Unlock()
	s.mu.Lock()
	invitations := slices.Clone(s.memory.Invitations)
	s.mu.Unlock()
	coop, err := s.cfg.Coop(ctx, invitations)
	if err != nil {
		return coop, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	hasKey := s.memory.Key != noteKey{}
	removed := hasKey && s.memory.Key.Removals != coop.Removals
	if s.run != nil && coop.Joined && (!hasKey || removed) {
		s.setKey(drawKey(coop.Removals, s.cfg.Now()))
	}
	s.reviewInvitations(coop, removed)
	return coop, nil
}

// setKey replaces the key of the co-op's note. The caller holds s.mu.
func (s *Service) setKey(k noteKey) {
	s.memory.Key = k
	s.memory.Holders = nil
}

// noteHolder records that a device has the present key, and needs no letter. The caller holds s.mu.
func (s *Service) noteHolder(device record.Key) {
	if s.memory.Holders == nil {
		s.memory.Holders = map[record.Key]bool{}
	}
	s.memory.Holders[device] = true
}
