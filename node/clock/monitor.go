package clock

import (
	"log/slog"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/store"
	"coop/sync/replica"
)

const (
	// stateName is the name of the small value that holds the [Clock].
	stateName = "clock"

	// pollInterval is the least time between two checks by [Monitor.Poll].
	pollInterval = time.Second
)

// Config holds the dependencies of a [Monitor].
type Config struct {
	Store   *store.Store
	Coop    *coop.Coop
	Replica *replica.Replica
	Now     func() time.Time // reads the local clock
	Log     *slog.Logger
	Warn    func(*reason.Reason) // notifies the user that the clock has become suspect

	// LastWrite returns the time of this device's latest record. It stands in
	// for the latest trusted reading when the store has none.
	LastWrite func() time.Time

	Device record.Key // the local device
	ByFile bool       // whether its last sync was by file
}

// A Monitor checks the local clock on behalf of a running node. While the clock
// appears to be wrong, it keeps the replica from making decisions that depend
// on the time, such as closing proposals. Its state survives a restart.
//
// A Monitor must only be used from the node's event loop.
type Monitor struct {
	cfg       Config
	state     Clock
	saved     Clock // the state as of the last attempt to save it
	blocked   bool  // whether the last check found the clock suspect
	checkedAt int64 // time of the last check in Unix milliseconds, or 0 if a check is due
}

// NewMonitor loads the saved state and checks the clock once.
func NewMonitor(cfg Config) (*Monitor, error) {
	m := &Monitor{cfg: cfg}
	found, err := cfg.Store.ReadSmall(stateName, &m.state)
	if err != nil {
		return nil, err
	}
	if !found {
		if at := cfg.LastWrite().UnixMilli(); at >= Floor {
			m.state.Latest = at
		}
	}
	if _, err := cfg.Store.ReadSmall(journeysName, &m.state.journeys); err != nil {
		return nil, err
	}
	m.saved = m.state
	if cfg.ByFile && m.state.journeys.LastFile == 0 {
		m.state.journeys.LastFile = m.state.Latest
	}
	if m.Check().Blocked && !found { // records written in doubt must not stand in at the next start
		m.saved = Clock{}
		m.save()
	}
	return m, nil
}

// Check compares the local clock with its earlier readings and with the clocks
// of connected peers, informs the replica, and returns the verdict.
func (m *Monitor) Check() Doubt {
	m.checkedAt = m.cfg.Now().UnixMilli()
	doubt := m.state.Look(m.checkedAt, m.peerClocks())
	if doubt.Blocked && !m.blocked {
		m.cfg.Warn(doubt.Why)
	}
	m.blocked = doubt.Blocked
	m.cfg.Replica.DoubtClock(doubt.Blocked)
	m.save()
	return doubt
}

// Poll calls [Monitor.Check] if the clock has moved by a second in either
// direction since the last check. It is cheap enough for every pass of the loop.
func (m *Monitor) Poll() {
	if abs(m.cfg.Now().UnixMilli()-m.checkedAt) >= pollInterval.Milliseconds() {
		m.Check()
	}
}

// PeersChanged makes the next [Monitor.Poll] check the clock, because a peer may
// have reported its time.
func (m *Monitor) PeersChanged() { m.checkedAt = 0 }

// FileRead checks the clock against the records that a sync file has brought.
func (m *Monitor) FileRead() {
	m.state.heard = lastHeard(m.cfg.Coop, m.cfg.Device, m.cfg.Now().UnixMilli())
	if j := &m.state.journeys; isSkewed(m.state.Latest - j.LastFile) {
		j.LastFile = m.state.Latest
	}
	m.Check()
}

// Trusted checks the clock. It returns nil if decisions may rely on the clock,
// and otherwise the reason why they may not.
func (m *Monitor) Trusted() error {
	if doubt := m.Check(); doubt.Blocked {
		return doubt.Why
	}
	return nil
}

// Confirm records the user's confirmation that the local clock is right.
func (m *Monitor) Confirm() {
	m.state.Right(m.cfg.Now().UnixMilli(), m.peerClocks())
	m.Check()
}

// peerClocks leaves out the offsets that were measured before the local clock jumped. Live peers report their time
// every few minutes, so an older report shows a jump.
func (m *Monitor) peerClocks() []Other {
	now := m.cfg.Now().UnixMilli()
	stale := func(p replica.Peer) bool { return p.Live && isSkewed(now-p.TimedAt.UnixMilli()) }
	return Others(slices.DeleteFunc(m.cfg.Replica.Peers(), stale), m.cfg.Coop)
}

// save stores the state if it has changed enough. A failed save is retried after
// the next change, not on every check.
func (m *Monitor) save() {
	if !m.state.Differs(m.saved) || m.cfg.Store.Room() != nil {
		return
	}
	err := m.cfg.Store.SetSmall(stateName, record.Marshal(m.state))
	if err == nil && m.state.journeys != m.saved.journeys {
		err = m.cfg.Store.SetSmall(journeysName, record.Marshal(m.state.journeys))
	}
	m.saved = m.state
	if err != nil {
		m.cfg.Log.Warn("cannot save the state of the clock check", "error", err)
	}
}
