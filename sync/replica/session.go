package replica

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"time"

	"coop/crdt/history"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/wire"
)

const (
	handshakeTimeout = time.Minute // for hello, proof and show together, and again for vouch
	pullTimeout      = time.Minute // for each message of a pull response, on a fast link
	pullEvery        = time.Minute // between pulls from a random peer
	// between pulls from a peer that has the same digest
	quietPullInterval = 10 * time.Minute
)

// stage is the progress of a session's handshake. The value -1 marks a closed session whose last
// messages have yet to be sent.
type stage int

const (
	stageHello     stage = iota // waiting for the peer's hello
	stageProof                  // waiting for the peer's proof
	stageShow                   // waiting for the peer's show
	stageHandshake              // at least one side has not yet said welcome
	stageLive                   // both sides may pull
)

// session is the protocol state for one connected peer.
type session struct {
	id           SessionID
	dialer       bool
	transport    []byte
	stage        stage
	nonce        [32]byte
	peerNonce    [32]byte
	deadline     time.Time // when the session times out, or zero if nothing is awaited
	lastReceived time.Time
	pace         pace

	ahead   int64     // how far the peer's clock was ahead at its last report, in milliseconds
	timedAt time.Time // when that report arrived, or zero

	responded bool            // whether a complete pull response has been sent to the peer
	addrs     uint64          // serial number of the last address list sent to the peer
	lists     int             // number of address lists received since the last forwarding round
	early     []wire.AddrList // received lists of devices that are not authorized here yet

	device       record.Key
	agent        string
	code         [8]byte // prefix of the key that a newcomer's card refers to
	awaitsVouch  bool    // whether this node awaits the peer's vouch
	peerAsked    bool    // whether the peer has asked for this node's credentials
	vouched      bool    // whether this node has sent its certificates
	card         []byte  // the peer's join request, if it is a newcomer
	waitReason   reason.Reason
	welcomed     bool // whether this node has accepted the peer
	peerWelcomed bool // whether the peer has accepted this node

	outbox        []wire.Message
	bye           *wire.Bye     // the final message, once the session is closed
	serving       []history.Ref // records of the pull response that have yet to be sent
	responding    bool          // whether a pull response is being sent
	pendingPull   *wire.Pull    // the peer's pull, while this node awaits its have
	probed        []record.ID   // the ids in this node's outstanding probe
	pulling       bool          // whether this node's pull is outstanding
	pullStarted   time.Time     // when this node sent its last pull
	probeAnswered bool          // whether this node has answered a probe for its current pull
	pullAgain     bool          // whether to pull again after the current pull or pause
	queued        queuedPull    // a pull that waits for those from other peers
	accepted      int           // number of records accepted in the current pull
	left          uint64        // number of records still to come, according to the peer
	staging       *staging      // received records that are not yet acceptable or are delayed
	digest        [32]byte      // the frontier digest that the peer last reported
	ownDigest     [32]byte      // the frontier digest that this node last reported

	delays bool // see [Peer.Delays]

	fetching blobTransfer
	filling  bodyTransfer

	// settled holds this node's digest and the peer's at the end of the last pull. While neither
	// changes, another pull is useless: any records that only the peer has are not acceptable here.
	settled [2][32]byte
}

// Connected starts a session. transport is the peer's identity as authenticated by the connection,
// and dialer says whether this node opened the stream.
func (r *Replica) Connected(now time.Time, id SessionID, transport []byte, dialer bool) {
	s := &session{id: id, dialer: dialer, transport: transport, deadline: now.Add(handshakeTimeout), lastReceived: now}
	s.pace.connected = now
	for i := 0; i < len(s.nonce); i += 8 {
		binary.LittleEndian.PutUint64(s.nonce[i:], r.cfg.Random.Uint64())
	}
	r.sessions[id] = s
	r.sortedIDs = nil
	r.send(s, wire.Hello{Version: wire.Version, Nonce: s.nonce, Time: wireTime(now)})
}

// Disconnected removes a session whose stream has ended.
func (r *Replica) Disconnected(id SessionID) {
	if s, ok := r.sessions[id]; ok {
		r.forget(s)
	}
}

func (r *Replica) forget(s *session) {
	r.endPull(s)
	delete(r.sessions, s.id)
	r.sortedIDs = nil
}

// bye ends a session and abandons any pull response in progress.
func (r *Replica) bye(s *session, why error) {
	s.responding, s.serving = false, nil
	r.byeAfterResponse(s, why)
}

// byeAfterResponse ends a session once the pull response in progress has been sent. A peer that has
// not reached the end of the show step is not told why.
func (r *Replica) byeAfterResponse(s *session, why error) {
	r.endPull(s)
	said := byeReason(why)
	if s.stage > stageShow || (s.stage == stageShow && s.welcomed) {
		s.bye = &wire.Bye{Reason: r.forPeer(said), Evidence: evidence(why)}
	}
	r.event(Event{Kind: EventDoorClosed, Session: s.id, Device: s.device, Reason: *said})
	r.out.Ready = append(r.out.Ready, s.id)
	r.out.Close = append(r.out.Close, s.id)
	s.stage = -1
	s.deadline = time.Time{}
}

func (r *Replica) event(e Event) { r.out.Events = append(r.out.Events, e) }

// Next returns the next message for a session's peer, if there is one. The driver calls it after
// the previous message has been sent, so a slow peer delays no other.
func (r *Replica) Next(id SessionID) (wire.Message, bool) {
	s, ok := r.sessions[id]
	if !ok {
		return nil, false
	}
	if len(s.outbox) > 0 {
		m := s.outbox[0]
		s.outbox = s.outbox[1:]
		return m, true
	}
	if m, ok := r.nextAddrs(s); ok {
		return m, true
	}
	m, err := r.nextRecords(s)
	if m == nil && err == nil {
		m = r.nextBodies(s)
	}
	if err != nil {
		r.bye(s, reason.New(DoorUnread))
		return r.Next(s.id)
	}
	if m == nil && s.stage == -1 {
		r.forget(s)
		if s.bye != nil {
			return *s.bye, true
		}
	}
	return m, m != nil
}

// nextRecords returns the next message of a pull response, or nil if none is in progress.
func (r *Replica) nextRecords(s *session) (wire.Message, error) {
	if !s.responding {
		return nil, nil
	}
	var rs []*record.Record
	lenBytes, full := 0, s.pace.frameBytes(r.duty.catchUp.lastPass)
	for len(s.serving) > 0 && lenBytes < full {
		rec, err := r.Load(s.serving[0])
		if err != nil {
			return nil, err
		}
		rs = append(rs, rec)
		lenBytes += sentLen(rec)
		s.serving = s.serving[1:]
	}
	s.pace.sent += lenBytes
	if len(rs) == 0 {
		s.pace.sent = 0
		s.responding = false
		s.serving = nil
		s.responded = true
		// The digest is the one from the start, because later records are not in this response.
		return wire.End{Digest: s.ownDigest, Hollow: r.coop.HollowDigest()}, nil
	}
	return wire.Records{Records: rs, Left: uint64(len(s.serving))}, nil
}

// Message handles a message from a peer. If the message breaks the protocol, the session ends.
func (r *Replica) Message(now time.Time, id SessionID, m wire.Message) {
	s, ok := r.sessions[id]
	if !ok || s.stage == -1 {
		return
	}
	s.lastReceived = now
	if s.expects()&wire.Expect(m) == 0 {
		r.bye(s, wire.ErrUnexpected)
		return
	}
	r.noteClock(now, s, m)
	if err := r.handle(now, s, m); err != nil {
		r.bye(s, err)
	}
}

// Expects returns the kinds of message that a session's peer may send now. The driver checks this
// before it reads a frame, so that a peer cannot make it decode or verify unwanted data.
func (r *Replica) Expects(id SessionID) wire.Expected {
	if s, ok := r.sessions[id]; ok && s.stage != -1 {
		return s.expects()
	}
	// Messages that cross our bye must not cause a read error, which could cut off the bye.
	return wire.Expect(wire.Welcome{}, wire.Wait{}, wire.Bye{})
}

func (s *session) expects() wire.Expected {
	switch s.stage {
	case stageHello:
		return wire.Expect(wire.Hello{})
	case stageProof:
		return wire.Expect(wire.Proof{})
	case stageShow:
		return wire.Expect(wire.Show{})
	case stageHandshake, stageLive:
		return s.expectsAfterShow()
	}
	return 0
}

// expectsAfterShow returns the messages that are valid after the show step. A response is valid
// only while its request is outstanding.
func (s *session) expectsAfterShow() wire.Expected {
	e := wire.Expect(wire.Welcome{}, wire.Wait{}, wire.Bye{})
	if !s.peerAsked {
		e |= wire.Expect(wire.Ask{})
	}
	if s.awaitsVouch {
		e |= wire.Expect(wire.Vouch{})
	}
	if s.welcomed {
		e |= wire.Expect(wire.Hint{}, wire.Clock{})
	}
	if s.welcomed && s.lists < maxListsPerRound {
		e |= wire.Expect(wire.Addrs{})
	}
	if s.welcomed && !s.responding && s.pendingPull == nil {
		e |= wire.Expect(wire.Pull{})
	}
	if len(s.probed) > 0 {
		e |= wire.Expect(wire.Have{})
	}
	if s.pulling {
		e |= wire.Expect(wire.Records{}, wire.End{})
	}
	if s.stage == stageLive && s.fetching.request == nil {
		e |= wire.Expect(wire.Want{})
	}
	if s.fetching.asked != nil {
		e |= wire.Expect(wire.Piece{})
	}
	if s.pulling && !s.probeAnswered {
		e |= wire.Expect(wire.Probe{}) // only one per pull, or unread responses would pile up
	}
	return e | s.expectsOfBodies()
}

// dismiss ends the session of a welcomed peer whose device is no longer authorized. The peer still
// gets the response to its current pull, because those records explain more to its user than a
// short reason can.
func (r *Replica) dismiss(s *session) {
	if s.pendingPull != nil {
		known, _ := r.known(s.pendingPull.Tips)
		r.serve(s, r.coop.History().Beyond(known))
	}
	r.byeAfterResponse(s, r.exclusionReason(s.device))
}

// Garbage reports that a frame from a session's peer could not be decoded, and ends the session. A
// hello or a record of another version is reported as such and not as misbehaviour.
func (r *Replica) Garbage(id SessionID, err error) {
	s, ok := r.sessions[id]
	if !ok || s.stage == -1 {
		return
	}
	if other, ok := errors.AsType[*wire.VersionError](err); ok && s.stage == stageHello {
		r.bye(s, CheckVersion(other.Version))
		return
	}
	e := Event{Kind: EventGarbage, Session: id, Device: s.device, Reason: *reason.Of(err)}
	if errors.Is(err, record.ErrTooNew) {
		e.Kind, err = EventTooNew, reason.New(DoorTooNew)
	}
	r.event(e)
	r.bye(s, err)
}

func (r *Replica) handle(now time.Time, s *session, m wire.Message) error {
	switch m := m.(type) {
	case wire.Hello:
		return r.handleHello(s, m)
	case wire.Proof:
		return r.handleProof(s, m)
	case wire.Show:
		s.stage, s.deadline = stageHandshake, time.Time{}
		s.pace.handshake = max(0, now.Sub(s.pace.connected))
		return r.handleShow(now, s, m)
	case wire.Welcome:
		s.peerWelcomed, s.waitReason = true, reason.Reason{}
		r.event(Event{Kind: EventWelcome, Session: s.id, Device: s.device})
		r.goLive(s)
		return nil
	case wire.Ask:
		return r.handleAsk(s, m)
	case wire.Vouch:
		return r.handleVouch(now, s, m)
	case wire.Wait:
		s.waitReason = m.Reason
		r.event(Event{Kind: EventWaiting, Session: s.id, Device: s.device, Reason: m.Reason})
		return nil
	case wire.Bye:
		r.endPull(s)
		r.event(Event{Kind: EventDoorClosed, Session: s.id, Device: s.device, Theirs: true, Reason: m.Reason})
		r.checkForkEvidence(s, m.Evidence)
		s.stage, s.responding = -1, false
		r.out.Close = append(r.out.Close, s.id)
		return nil
	case wire.Pull:
		return r.handlePull(s, m)
	case wire.Have:
		return r.handleHave(s, m)
	case wire.Probe:
		return r.handleProbe(s, m)
	case wire.Records:
		return r.handleRecords(now, s, m)
	case wire.End:
		s.filling.ended(m)
		return r.handleEnd(now, s, m)
	case wire.Lack:
		r.handleLack(s, m)
		return nil
	case wire.Bodies:
		return r.handleBodies(now, s, m)
	case wire.Clock:
		return nil
	case wire.Addrs:
		r.handleAddrs(now, s, m)
		return nil
	case wire.Want:
		r.handleWant(s, m)
		return nil
	case wire.Piece:
		return r.handlePiece(now, s, m)
	case wire.Hint:
		r.handleHint(now, s, m)
		return nil
	}
	return wire.ErrUnexpected
}

func (r *Replica) handleHello(s *session, m wire.Hello) error {
	if err := CheckVersion(m.Version); err != nil {
		return err
	}
	s.peerNonce, s.stage = m.Nonce, stageProof
	r.send(s, wire.Proof{MAC: r.mac(s, r.cfg.Secret, s.dialer)})
	return nil
}

func (r *Replica) handleProof(s *session, m wire.Proof) error {
	if mac := r.mac(s, r.cfg.Secret, !s.dialer); !hmac.Equal(m.MAC[:], mac[:]) {
		return reason.New(PeerSecret)
	}
	s.stage = stageShow
	r.send(s, r.show())
	return nil
}

// mac returns the proof that one side knows key, which is the network secret or the key of a
// newcomer's card. byDialer selects the side. The proof is valid for this session only.
func (r *Replica) mac(s *session, key [32]byte, byDialer bool) (mac [32]byte) {
	own, peer := sha256.Sum256(r.cfg.Transport), sha256.Sum256(s.transport)
	parts := [][]byte{s.nonce[:], own[:], s.peerNonce[:], peer[:]}
	if byDialer != s.dialer {
		parts = [][]byte{s.peerNonce[:], peer[:], s.nonce[:], own[:]}
	}
	h := hmac.New(sha256.New, key[:])
	h.Write([]byte(record.DomainHello))
	h.Write([]byte{map[bool]byte{true: 1, false: 2}[byDialer]})
	h.Write(bytes.Join(parts, nil))
	return [32]byte(h.Sum(nil))
}

// show returns the message that identifies this node's device. It reveals nothing else, because the
// peer may have been expelled or may hold a used-up invite.
func (r *Replica) show() wire.Show {
	show := wire.Show{Device: r.cfg.Device, Sig: r.cfg.ShowSig, Agent: r.cfg.Agent}
	if !r.coop.Stands(r.cfg.Device) {
		key := cardKey(r.cfg.Card)
		copy(show.Code[:], key[:])
	}
	return show
}

// cardKey returns the key that a newcomer's card refers to, which is known to everyone who could
// admit the device. That is the invite key, the member id for a recovery, or the root key for an
// additional device. It returns zeros if card is none of these.
func cardKey(card []byte) [32]byte {
	if c, err := member.ParseCard(card); err == nil {
		if c.Recovers != (record.ID{}) {
			return c.Recovers
		}
		return c.Invite
	}
	if req, err := member.ParseDeviceRequest(card); err == nil {
		return req.Root
	}
	return [32]byte{}
}

// ask requests credentials from a peer whose device is unknown. If the peer is a newcomer, the
// request proves that this node knows the key that its card refers to.
func (r *Replica) ask(now time.Time, s *session) error {
	var ask wire.Ask
	if s.code != ([8]byte{}) {
		key, ok := r.coop.People().KeyBeginning(s.code)
		if !ok {
			return reason.New(DoorUnknownCode)
		}
		ask.MAC = r.mac(s, key, s.dialer)
	}
	s.awaitsVouch, s.deadline = true, now.Add(handshakeTimeout)
	r.send(s, ask)
	return nil
}

// handleAsk answers a peer that does not know this node's device. A card contains names, so a
// newcomer sends it only to a peer that has proved that it knows the card's key.
func (r *Replica) handleAsk(s *session, m wire.Ask) error {
	s.peerAsked = true
	r.answerAsk(s)
	if s.vouched {
		return nil
	}
	if m.MAC == ([32]byte{}) { // our show had no code, as the device was authorized then; the next will
		return reason.New(DoorNotIn)
	}
	mac := r.mac(s, cardKey(r.cfg.Card), !s.dialer)
	if len(r.cfg.Card) == 0 || !hmac.Equal(m.MAC[:], mac[:]) {
		return reason.New(DoorOtherCode)
	}
	r.send(s, wire.Vouch{Card: r.cfg.Card})
	return nil
}

// answerAsk sends this device's certificates if the peer has asked for them and they exist by now.
func (r *Replica) answerAsk(s *session) {
	if s.peerAsked && !s.vouched && (r.ownCard != nil || r.coop.Stands(r.cfg.Device)) {
		s.vouched = true
		r.send(s, wire.Vouch{Certificates: r.certificates()})
	}
}

// certificates returns the certificate chain of this device: its own certificate, that of its
// signer, and so on. The chain ends at a founder, whom every node knows, or after [wire.MaxVouch]
// certificates.
func (r *Replica) certificates() (all []record.Certificate) {
	h := r.coop.History()
	ref, ok := h.IntroducedBy(r.cfg.Device)
	if !ok && r.ownCard != nil {
		all = append(all, r.ownCard.Certificate())
		ref, ok = h.RootIntroducedBy(r.ownCard.Root)
	}
	for ok && len(all) < wire.MaxVouch {
		rec, err := r.Load(ref)
		if err != nil {
			break
		}
		c, certified := member.Certificate(rec)
		if !certified {
			break
		}
		all = append(all, c)
		if ref, ok = h.IntroducedBy(c.By); !ok {
			ref, ok = h.RootIntroducedBy(c.By)
		}
	}
	return all
}

// forkedError is a reason for ending a session that carries proof of equivocation.
type forkedError struct {
	*reason.Reason
	evidence [][]byte
}

func (e *forkedError) Unwrap() error { return e.Reason }

func evidence(why error) [][]byte {
	var forked *forkedError
	if errors.As(why, &forked) {
		return forked.evidence
	}
	return nil
}

// checkForkEvidence examines the evidence in a peer's bye. If it proves that this device
// equivocated, here or on a copy of its key, the node stops signing, because its records would have
// no effect.
func (r *Replica) checkForkEvidence(s *session, evidence [][]byte) {
	if len(evidence) != 2 || r.cfg.Forked {
		return
	}
	var proof [2]*record.Record
	for i, b := range evidence {
		rec, err := record.Decode(b)
		if err != nil || rec.Device != r.cfg.Device || rec.CoopID() != r.coopID() || rec.Verify() != nil {
			return
		}
		proof[i] = rec.Erase()
	}
	if proof[0].Seq != proof[1].Seq || proof[0].ID == proof[1].ID {
		return
	}
	r.cfg.Forked = true
	r.event(Event{Kind: EventForked, Session: s.id, Device: s.device, Proof: proof})
}

// handleShow accepts the peer, rejects it, or asks it for credentials.
func (r *Replica) handleShow(now time.Time, s *session, m wire.Show) error {
	claim := wire.TransportClaim(r.coopID(), s.transport)
	if m.Device.Check() != nil || !m.Device.Verify(record.DomainTransport, claim, m.Sig) {
		return reason.New(DoorUnsigned)
	}
	s.device = m.Device
	s.agent = m.Agent
	s.code = m.Code
	if r.coop.History().Len() == 0 {
		// A newcomer has no records by which to judge, so it accepts anyone who knows the network
		// secret.
		r.acceptPeer(s)
		return nil
	}
	if r.coop.Stands(m.Device) {
		r.acceptPeer(s)
		return nil
	}
	if why := r.exclusionReason(m.Device); why != nil {
		return why
	}
	return r.ask(now, s)
}

// handleVouch decides whether to accept an unknown device, given its certificates or its card.
func (r *Replica) handleVouch(now time.Time, s *session, m wire.Vouch) error {
	first := s.card == nil && len(m.Card) > 0
	s.awaitsVouch, s.deadline = first, time.Time{} // a newcomer that is admitted elsewhere sends a second vouch
	if s.welcomed {
		return nil // the device became authorized in the meantime
	}
	err := r.checkCertificates(s.device, m.Certificates)
	if err == nil {
		r.acceptPeer(s)
		return nil
	}
	if !first || r.coop.Introduced(s.device) {
		return err
	}
	if r.refused(m.Card) {
		return reason.New(DoorRefused)
	}
	s.card = m.Card
	return r.handleNewcomer(now, s)
}

// Check verifies the signatures in m ahead of [Replica.Message]. Valid signatures are cached, so
// calling Check outside the driver's loop keeps that work off the loop.
func Check(m wire.Message) {
	vouch, ok := m.(wire.Vouch)
	if !ok {
		return
	}
	cardKey(vouch.Card)
	for _, c := range vouch.Certificates {
		if !c.Good() {
			return
		}
	}
}

// coopID returns the co-op that this node belongs to or wants to join, or zero before one is
// founded.
func (r *Replica) coopID() record.ID {
	if id := r.coop.History().Coop(); id != (record.ID{}) {
		return id
	}
	return r.cfg.CoopID
}

// checkCertificates returns nil if a certificate chain links device to an authorized device or to a
// root key that may add it. Otherwise it returns the reason for rejecting the device. Each
// certificate must be about the signer of the one before it.
func (r *Replica) checkCertificates(device record.Key, vouch []record.Certificate) error {
	var unknown error = reason.New(DoorUnknown)
	by, root := device, record.ID{}
	for _, c := range vouch {
		if c.Coop != r.coopID() || (by != c.Device && root != c.Owner) || !c.Good() {
			break
		}
		by, root = c.By, member.MemberID(c.Coop, c.By)
		if root == c.Owner { // signed by the owner's root key
			known, why := r.checkRootCertified(by, c.Device)
			if known {
				return why
			}
			unknown = why
			continue
		}
		if r.coop.Stands(by) {
			return nil
		}
		if why := r.exclusionReason(by); why != nil {
			return why
		}
	}
	return unknown
}

// checkRootCertified returns nil if a device that was certified by root may connect, and otherwise
// the reason. known reports whether this node knows the owner of root.
func (r *Replica) checkRootCertified(root, device record.Key) (known bool, why error) {
	if r.coop.MayAdd(root, device) {
		return true, nil
	}
	m, known := r.person(member.MemberID(r.coopID(), root))
	if _, why = r.coop.People().CheckDevice(root, device); why == nil {
		why = reason.New("device/new-keys")
	}
	if m.Gone() {
		return known, reason.New(DoorOut, why)
	}
	return known, reason.New(DoorDevice, why)
}

// exclusionReason returns the reason why an unauthorized device can never become authorized, or nil if the
// device is merely unknown.
func (r *Replica) exclusionReason(device record.Key) error {
	if a, b, ok := r.coop.History().Fork(device); ok {
		return r.forked(device, a, b)
	}
	if r.coop.Introduced(device) {
		return reason.New(DoorOut, r.coop.WhyNot(device))
	}
	return nil
}

func (r *Replica) forked(device record.Key, a, b history.Ref) error {
	e := &forkedError{Reason: reason.New(DoorOut, r.coop.WhyNot(device))}
	for _, ref := range []history.Ref{a, b} {
		if rec, err := r.Load(ref); err == nil {
			e.evidence = append(e.evidence, rec.Erase().Encode())
		}
	}
	return e
}

// acceptPeer says welcome and ends any other session of the same device. The newest session wins,
// because an older one may be dead without this node knowing.
func (r *Replica) acceptPeer(s *session) {
	for _, id := range r.sessionIDs() {
		if old := r.sessions[id]; old != s && old.welcomed && old.stage != -1 && old.device == s.device {
			r.bye(old, reason.New(DoorAnew))
		}
	}
	s.welcomed = true
	r.send(s, wire.Welcome{})
	r.goLive(s)
}

// goLive starts the first pull once both sides have said welcome.
func (r *Replica) goLive(s *session) {
	if s.welcomed && s.peerWelcomed && s.stage == stageHandshake {
		s.stage = stageLive
		r.pull(s.id)
	}
}
