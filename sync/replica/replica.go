package replica

import (
	"cmp"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/sync/wire"
)

// SessionID identifies a session. The driver assigns it and never reuses it.
type SessionID uint64

// Config holds the arguments of [New].
type Config struct {
	Coop *coop.Coop
	// CoopID is the co-op that this node belongs to or wants to join. It is known even while the
	// node holds no records.
	CoopID    record.ID
	Load      func(history.Ref) (*record.Record, error) // reads a stored record with its body
	Key       *record.Private                           // the device key, or nil while it is locked
	Forked    bool                                      // whether the device equivocated and must not sign
	Transport []byte                                    // this node's transport identity, as peers see it
	Secret    [32]byte                                  // the network secret
	// JoinRequest is a newcomer's credential in the handshake: a join or recovery request, a device
	// request, or its own device grant. It is nil on other nodes.
	JoinRequest []byte
	Agent       string     // the program's name for peers, such as "coop 0.1.0"
	Device      record.Key // the public half of Key, known even while Key is nil
	// ShowSig is the device's signature over Transport. See [wire.TransportClaim].
	ShowSig record.Sig
	// Joined reports whether a newcomer has received everything that its invite names. It is nil on
	// other nodes.
	Joined func(*coop.Coop) bool
	// Refused reports whether this node's user has refused a join or recovery request. Such a
	// request ends the session with [HandshakeRefused] and causes no [EventJoinRequest]. It may be nil.
	Refused func(member.JoinRequest) bool
	// Announce makes acknowledgements carry [coop.Coop.AckBody].
	Announce bool
	// CatchUp makes the node sync with others after a start or a sleep, or try for a minute, before
	// it writes that a deadline has passed. A sole teller also has a [VoterWait].
	CatchUp bool
	// Heard is the latest [Output.Heard] of this device, or zero.
	Heard Heard
	// Doubts is the latest [Output.Doubts] of this device, or nil.
	Doubts *Doubts
	// LeaderWait is the latest [Output.LeaderWait] of this device, or zero.
	LeaderWait LeaderWait
	// Phone makes the device announce that it is a phone. See [coop.Coop.IsPhone].
	Phone bool
	// Trustee returns the next record that the device owes as a trustee of secret ballots, and whether
	// there is one. It may be nil.
	Trustee func(now time.Time) (coop.Automatic, bool)
	// SealedKeys returns the deliveries of keys to sealed texts that are due, and when to ask again. If urgent is set,
	// none may wait. It may be nil.
	SealedKeys func(now time.Time, urgent bool) (due []coop.Automatic, next time.Time)
	// Random supplies nonces and jitter. The driver seeds it from the system or from a simulation.
	Random *rand.Rand

	Stage      func() (Area, error) // opens an empty staging area; nil stages in memory
	StagedMost int64                // staging limit per person, in bytes; 0 means [StagedMost]
	Burst      int64                // size of a person's quota, in bytes; 0 means [Burst]
	Refill     time.Duration        // time to refill an empty quota; 0 means [Refill]

	// TransportKey is the private key behind Transport. If it is nil, the node neither publishes
	// nor forwards address lists.
	TransportKey *record.Private
}

// Output is the work that [Replica.Take] hands to the driver, which must do it in the order of the
// fields.
type Output struct {
	Doubts *Doubts            // a new value to save, or nil
	Store  []*record.Record   // records to store durably before sending anything, in order of admission
	Gossip [][]*record.Record // this node's own records, to publish
	Ready  []SessionID        // sessions for which [Replica.Next] has a message
	Close  []SessionID        // sessions to close once [Replica.Next] has no more messages
	Events []Event            // things to report to the user or the log
	Addrs  bool               // whether [Replica.Addrs] has changed
	Blobs  []Blob             // received blobs; the driver calls [Replica.Kept] after handling each

	LeaderWait *LeaderWait // a new value to save, or nil
	Heard      *Heard      // a new value to save, or nil; it is true only once the records are stored
}

// EventKind is the type of an [Event].
type EventKind int

// The kinds of events.
const (
	EventHandshakeRefused EventKind = iota + 1 // this node or the peer ended the session with a reason
	EventWaiting                               // a peer told this node, a newcomer, to wait
	EventWelcome                               // a peer accepted this node
	EventJoinRequest                           // a join request needs the user's decision
	EventPulled                                // a pull is complete
	EventDropped                               // records of unauthorized devices were dropped
	EventTooNew                                // a peer sent records of a newer version
	EventDuty                                  // an automatic record could not be written
	EventGap                                   // a peer sent records without their ancestors
	EventGarbage                               // a peer sent a malformed message or an invalid record
	// EventForked means that a peer proved that this device signed two records with one sequence
	// number. The device signs nothing more.
	EventForked
	EventCopied  // a peer had a record of this device that was signed elsewhere; the key is now locked
	EventDelayed // a person's records exceed their quota; see [Replica.Delays]
)

// Event is something to report to the user or the log.
type Event struct {
	Kind        EventKind
	Session     SessionID
	Device      record.Key
	Count       int               // the number of records concerned, if any
	JoinRequest []byte            // for EventJoinRequest, the encoded request
	Theirs      bool              // for EventHandshakeRefused, whether the peer ended the session
	Proof       [2]*record.Record // for EventForked, the two conflicting records, header-only
	Reason      reason.Reason     // details, if Kind does not say everything
}

// Replica is the sync state machine of one node. It is not safe for concurrent use.
type Replica struct {
	cfg          Config
	coop         *coop.Coop
	sessions     map[SessionID]*session
	sortedIDs    []SessionID // the cache of sessionIDs, or nil
	orphans      *history.Orphans
	out          Output
	unstored     []*record.Record // records admitted since the last Take
	stored       int              // number of records that the driver has stored or was told to store
	duty         duty
	doubts       Doubts
	addrs        addrs
	blobs        blobs
	floods       map[record.ID]*flood        // recent floods, by the person who owns the peer
	stagingUsage map[record.ID]*stagingUsage // staging in use, by the person who owns the peer
	joined       bool
	ownGrant     *member.DeviceGrant // the grant with which this device adds itself, or nil

	admissions admissions
	quotas     quotas
	repairs    repairs
	leftInFile leftInFile
	nextRound  map[record.ID]time.Time // by person, the earliest time to ask their nodes for bodies again
}

// New returns a replica for the records in cfg.Coop. If there are none, the node is a newcomer, and
// cfg.JoinRequest and cfg.Joined say how it joins.
func New(cfg Config) *Replica {
	r := &Replica{}
	r.init(cfg)
	return r
}

func (r *Replica) init(cfg Config) {
	if cfg.Stage == nil {
		cfg.Stage = func() (Area, error) { return &memoryArea{}, nil }
	}
	if cfg.StagedMost == 0 {
		cfg.StagedMost = StagedMost
	}
	*r = Replica{
		cfg: cfg, coop: cfg.Coop, sessions: map[SessionID]*session{}, orphans: history.NewOrphans(),
		floods: map[record.ID]*flood{}, stagingUsage: map[record.ID]*stagingUsage{}, stored: cfg.Coop.History().Len(),
		joined: cfg.Joined == nil, addrs: addrs{known: map[record.Key]addrList{}, perPerson: map[record.ID]int{}},
		quotas: quotas{burst: cmp.Or(cfg.Burst, Burst), refill: cmp.Or(cfg.Refill, Refill),
			spent: map[account]int64{}},
		nextRound: map[record.ID]time.Time{},
	}
	if grant, err := member.ParseDeviceGrant(cfg.JoinRequest); err == nil {
		r.ownGrant = &grant
	}
	if cfg.Doubts != nil {
		r.doubts = *cfg.Doubts
	}
	r.coop.CorrectTimes(cfg.Device, r.doubts.timeOf)
	r.checkJoined()
}

// Coop returns this node's records and state.
func (r *Replica) Coop() *coop.Coop { return r.coop }

// Joined reports whether this node may display and serve its records. It is false only for a
// newcomer that has not yet received everything that its invite names.
func (r *Replica) Joined() bool { return r.joined }

// Unlock gives the replica the device key. A nil key locks it again.
func (r *Replica) Unlock(key *record.Private) { r.cfg.Key = key }

// canSign reports whether this node may sign records now.
func (r *Replica) canSign() bool { return r.cfg.Key != nil && !r.cfg.Forked }

// Load returns an admitted record with its body, whether or not it has been stored yet.
func (r *Replica) Load(ref history.Ref) (*record.Record, error) {
	if i := int(ref) - r.stored; i >= 0 {
		return r.unstored[i], nil
	}
	return r.cfg.Load(ref)
}

// Take returns the work that has accumulated since the last call. Before that, it applies new
// records to the state and writes any automatic records that are due.
func (r *Replica) Take(now time.Time) Output {
	r.settleDuties(now)
	if r.admitChosen(now) {
		r.settleDuties(now)
	}
	r.updateApplicants()
	r.askForBlobs(now)
	r.askForBodies(now)
	out := r.out
	out.Store = r.unstored
	r.stored += len(r.unstored)
	r.unstored = nil
	r.out = Output{}
	return out
}

// Found admits the founding record of a new co-op.
func (r *Replica) Found(founding *record.Record) error {
	_, err := r.admit(founding)
	return err
}

// admit adds a record to the history and reports whether it is new. The state machine may read the
// record back during Add, so it is made visible to [Replica.Load] first.
func (r *Replica) admit(rec *record.Record) (fresh bool, err error) {
	if id := r.coopID(); id != (record.ID{}) && rec.CoopID() != id {
		return false, &history.Refused{Rule: "A3", Why: reason.New("record/other-coop", rec.CoopID(), id)}
	}
	r.unstored = append(r.unstored, rec)
	_, fresh, err = r.coop.Add(rec)
	if !fresh {
		r.unstored = r.unstored[:len(r.unstored)-1]
	}
	return fresh, err
}

// Gossip handles records that a welcomed peer published, and accepts those that it may. A non-nil
// error means that the message breaks the protocol and must not be forwarded. pass is false if the
// message has nothing new or should not be forwarded yet.
func (r *Replica) Gossip(now time.Time, from SessionID, rs []*record.Record) (pass bool, err error) {
	pass = true
	had := r.coop.History().Len()
	for _, rec := range rs {
		if err := r.gossiped(now, from, rec); err != nil {
			switch err.(type) {
			case *history.Refused:
				return false, err
			case *history.Missing:
				r.pullAncestors(now, from, rec.ID)
			}
			pass = false
		}
	}
	fresh := r.coop.History().Len() > had
	if fresh {
		r.duty.hints.lastGossip = now
	}
	return pass && fresh && r.joined, nil // a newcomer has not judged its peers yet
}

var errNotAccepted = errors.New("it may not be taken for itself now")

func (r *Replica) gossiped(now time.Time, from SessionID, rec *record.Record) error {
	if _, ok := r.coop.History().Find(rec.ID); ok {
		return nil
	}
	if r.coop.History().Len() == 0 || !r.joined {
		r.pull(from)
		return errNotAccepted
	}
	return r.takeGossiped(rec)
}

// Tick advances the time. It ends sessions that have timed out and does the periodic work that is
// due.
func (r *Replica) Tick(now time.Time) {
	for _, id := range r.sessionIDs() {
		if s := r.sessions[id]; !s.deadline.IsZero() && !now.Before(s.deadline) {
			r.bye(s, reason.New(HandshakeLate))
		}
	}
	r.quotas.replenish(now)
	r.endPauses(now)
	r.sendTime(now)
	r.forwardAddrs(now)
	r.seekAgain(now)
	r.askForRepairsAgain(now)
	r.hintIfDue(now)
	r.startQueuedPulls(now)
	if due(r.duty.nextPull, now, pullEvery) {
		r.duty.nextPull = now.Add(pullEvery)
		r.takeDelayed()
		r.pullFromRandomPeer(now)
	}
}

// sessionIDs returns the session ids in ascending order, which keeps simulations deterministic.
func (r *Replica) sessionIDs() []SessionID {
	if r.sortedIDs != nil {
		return r.sortedIDs
	}
	ids := make([]SessionID, 0, len(r.sessions))
	for id := range r.sessions {
		ids = append(ids, id)
	}
	slices.Sort(ids)
	r.sortedIDs = ids
	return ids
}

// hasLivePeer reports whether any session has finished its handshake.
func (r *Replica) hasLivePeer() bool {
	return slices.ContainsFunc(r.sessionIDs(), func(id SessionID) bool { return r.sessions[id].stage == stageLive })
}

// pullFromRandomPeer pulls from one live peer, chosen at random. A peer that reported the same
// digest sends a hint when it has more, so it is eligible only once per quietPullInterval. That
// pull finds bodies that reached the peer late.
func (r *Replica) pullFromRandomPeer(now time.Time) {
	var live []SessionID
	for _, id := range r.sessionIDs() {
		s := r.sessions[id]
		quiet := s.digest == r.coop.History().Digest() &&
			!due(s.pullStarted.Add(quietPullInterval), now, quietPullInterval)
		if s.stage == stageLive && !quiet {
			live = append(live, id)
		}
	}
	if len(live) > 0 {
		r.pull(live[r.cfg.Random.IntN(len(live))])
	}
}

// Peers describes the current sessions, oldest first.
func (r *Replica) Peers() []Peer {
	var peers []Peer
	for _, id := range r.sessionIDs() {
		s := r.sessions[id]
		peers = append(peers, Peer{
			Session: id, Transport: s.transport, Device: s.device, Live: s.stage == stageLive, Heard: s.lastReceived,
			Ahead: s.ahead, Timed: !s.timedAt.IsZero(), TimedAt: s.timedAt,
			Agent: s.agent, Equal: s.digest == r.coop.History().Digest(), Left: s.left,
			Waits: s.waitReason, Delays: s.delays && s.digest != r.coop.History().Digest(), Accepted: s.accepted,
		})
	}
	return peers
}

// Peer describes one session.
type Peer struct {
	Session   SessionID
	Transport []byte
	Device    record.Key // zero until the peer has identified its device
	Agent     string
	Live      bool          // whether both sides have said welcome
	Heard     time.Time     // when the peer's last message arrived
	Equal     bool          // whether the peer's last digest equals this node's
	Delays    bool          // whether its last pull shows that it is delaying records from this node
	Left      uint64        // number of records that the peer has yet to send in the current pull
	Accepted  int           // number of records that this node has accepted in the current or last pull
	Waits     reason.Reason // why the peer is making this node wait, if it is
	Timed     bool          // whether the peer has reported its time
	TimedAt   time.Time     // when it last did, by this node's clock
	Ahead     int64         // how far the peer's clock is ahead of this node's, in milliseconds
}

// Welcome reports whether this node has accepted the session's peer. The driver must ignore gossip
// from other peers.
func (r *Replica) Welcome(id SessionID) bool {
	s, ok := r.sessions[id]
	return ok && s.welcomed && s.stage >= stageHandshake
}

// send queues a message for a session's peer.
func (r *Replica) send(s *session, m wire.Message) {
	s.outbox = append(s.outbox, m)
	r.out.Ready = append(r.out.Ready, s.id)
}
