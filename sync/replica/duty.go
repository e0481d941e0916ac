package replica

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/lookalike"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/wire"
)

// coverMax is the longest a node waits before it covers: with many nodes
// waiting at random, the first cover usually spares the others theirs.
const coverMax = 2 * time.Second

// closePause is the least between two records that close proposals: whoever lets a
// thousand end one by one costs tellers a few records.
const closePause = 10 * time.Minute

// closeLook is the least between two looks for proposals that are over, where nothing but news gives a reason. Each
// costs all that are open, and they end by days.
const closeLook = time.Second

// hintAfter is how long after news peers are told the digest of what this node
// holds: gossip and pulls have settled by then, so that few pull in vain.
const hintAfter = time.Second

// duty is what this node owes the co-op, and since when.
type duty struct {
	seen        uint64    // the fold as it was when settle last looked
	planned     uint64    // the fold as it was when covers were last planned
	coverAt     time.Time // when a cover is due; zero: none is
	ackAt       time.Time // when an ack is due; zero: none is
	epoch, wave int       // in which an ack could last be written
	since       time.Time // when it first could be, there
	closeAt     time.Time // when the next proposal is over by this clock
	looked      time.Time // when this node last looked for such
	closed      time.Time // when this node last closed some
	nextPull    time.Time
	clockAt     time.Time // when peers are told the time again
	doubt       bool      // this node's clock may be wrong
	hintAt      time.Time // when peers are told what this node holds now; zero: they know
	owesReceipt bool      // see planReceipt
	nextReceipt time.Time // none before
}

// heard is told of every record taken from a peer. It takes what waited for it,
// and what waited for that. A record of this very device that comes from outside was
// signed by a copy of its key: this node signs nothing more, or both were out.
func (r *Replica) heard(rec *record.Record) {
	if rec.Device == r.cfg.Device && r.signs() {
		r.cfg.Key = nil
		r.event(Event{Kind: EventCopied, Device: rec.Device})
	}
	for _, next := range r.orphans.Ready(rec.ID) {
		_ = r.takeAlone(next) // else a pull brings it
	}
}

// settle sees to what an honest node does by itself: it lets in newcomers who
// were admitted meanwhile and sends away who was put out, covers, acks, and
// closes proposals that are over.
func (r *Replica) settle(now time.Time) {
	r.limitAnswers(now)
	if r.coop.History().Len() == 0 {
		return
	}
	if changed := r.coop.Changed(); changed != r.duty.seen {
		r.duty.seen = changed
		if r.duty.hintAt.IsZero() {
			r.duty.hintAt = now.Add(hintAfter)
		}
		r.reviewDoors()
		r.reviewAddrs(now)
	}
	if r.signs() && r.joined && r.addsItself() {
		r.writeDuty(now, member.KindDeviceAdd, r.cfg.Card)
	}
	if !r.signs() || !r.joined || !r.coop.Stands(r.cfg.Device) || r.coop.Outdated() != nil {
		// Nothing can be written now, so nothing is due: a time left standing
		// would have the driver tick for ever.
		r.duty.planned, r.duty.coverAt, r.duty.ackAt, r.duty.closeAt = 0, time.Time{}, time.Time{}, time.Time{}
		r.duty.owesReceipt = false
		return
	}
	if r.duty.planned != r.duty.seen {
		r.duty.planned = r.duty.seen
		r.planCover(now)
		r.planReceipt()
		r.admitWaiting(now)
		r.planClose(now)
	}
	r.cover(now)
	r.receipt(now)
	if r.duty.doubt {
		r.duty.closeAt = time.Time{}
	} else {
		r.closeOver(now)
	}
	r.ack(now)
}

// NextTick returns when Tick is wanted at the latest.
func (r *Replica) NextTick(now time.Time) time.Time {
	next := now.Add(pullEvery)
	earlier := func(t time.Time) {
		if !t.IsZero() && t.Before(next) {
			next = t
		}
	}
	for _, id := range r.sessionIDs() {
		earlier(r.sessions[id].deadline)
	}
	earlier(r.duty.coverAt)
	for _, f := range r.floods {
		earlier(f.until)
	}
	if r.duty.owesReceipt {
		earlier(r.duty.nextReceipt)
	}
	earlier(r.duty.ackAt)
	earlier(r.duty.closeAt)
	if due(r.duty.nextPull, now, pullEvery) || due(r.duty.clockAt, now, clockEvery) {
		next = now
	}
	earlier(r.duty.nextPull)
	earlier(r.duty.clockAt)
	earlier(r.duty.hintAt)
	earlier(r.addrs.at)
	earlier(r.nextSeek(now))
	return next
}

// planCover picks a time to cover what nobody has yet. Until then it does not look again: there can be much of it.
func (r *Replica) planCover(now time.Time) {
	if r.duty.coverAt.IsZero() && len(r.coop.Uncovered(r.cfg.Device)) > 0 {
		r.duty.coverAt = now.Add(time.Duration(r.cfg.Random.Int64N(int64(coverMax))))
	}
}

// cover writes one ack when it is due, unless another cover came first: it has all this node holds in its past.
func (r *Replica) cover(now time.Time) {
	if r.duty.coverAt.IsZero() || !due(r.duty.coverAt, now, coverMax) {
		return
	}
	if r.duty.coverAt = (time.Time{}); len(r.coop.Uncovered(r.cfg.Device)) > 0 {
		r.writeDuty(now, coop.KindAck, nil)
	}
}

// ack writes the teller's ack that brings acts into the minutes, when it is
// due.
func (r *Replica) ack(now time.Time) {
	r.duty.ackAt = time.Time{}
	turn, ok := r.coop.Minutes().Due(r.cfg.Device)
	if !ok || r.coop.Provisional() == 0 {
		return
	}
	if r.duty.epoch != turn.Epoch || r.duty.wave != turn.Wave || r.duty.since.IsZero() {
		r.duty.epoch, r.duty.wave, r.duty.since = turn.Epoch, turn.Wave, now
	}
	if r.duty.ackAt = r.duty.since.Add(turn.Wait); !now.Before(r.duty.ackAt) {
		r.duty.ackAt = time.Time{}
		r.writeDuty(now, coop.KindAck, nil)
	}
}

// planClose has whatever may be over by now looked for soon.
func (r *Replica) planClose(now time.Time) {
	at := r.duty.looked.Add(closeLook)
	if due(at, now, closeLook) {
		at = now
	}
	if r.duty.closeAt.IsZero() || at.Before(r.duty.closeAt) {
		r.duty.closeAt = at
	}
}

// closeOver writes the records that [coop.Coop.Due] reports, at most once per
// closePause, and schedules the next check.
func (r *Replica) closeOver(now time.Time) {
	if r.duty.closeAt.IsZero() || now.Before(r.duty.closeAt) {
		return
	}
	over, next := r.coop.Due(r.cfg.Device, now)
	if again := r.duty.closed.Add(closePause); len(over) > 0 && !due(again, now, closePause) {
		over, next = nil, again
	}
	r.duty.closeAt, r.duty.looked = next, now
	for _, automatic := range over {
		r.duty.closed = now
		r.writeDuty(now, automatic.Kind, automatic.Body)
	}
}

// HeldSince returns since when this device has held a record, as its own chain
// tells: the time of the first own record that has it in its past; now, if none has.
func (r *Replica) HeldSince(id record.ID, now time.Time) time.Time {
	if since, ok := r.coop.HeldSince(r.cfg.Device, id); ok {
		return since
	}
	return now
}

// writeDuty writes a record nobody asked for. If it cannot, the duty is left
// to others, and the next change of the fold brings it up again.
func (r *Replica) writeDuty(now time.Time, kind string, body []byte) {
	if _, err := r.Write(now, kind, body); err != nil {
		r.event(Event{Kind: EventDuty, Reason: *reason.Of(err)})
	}
}

// newcomer lets in a device that shows a card, or has it wait.
func (r *Replica) newcomer(now time.Time, s *session) error {
	in, waits, err := r.judgeCard(now, s.device, s.card)
	switch {
	case err != nil:
		return err
	case in:
		r.letIn(s)
	default:
		r.wait(s, waits)
	}
	return nil
}

// judgeCard decides about a card that a device shows: of somebody who wants to
// join or to be recovered, or of a further computer of a member. A card of an invite that this
// person issued is admitted by itself, unless the invite asks; for the rest the person, or the node that
// has the root key, is asked. It returns whether the device is in by now, or what it waits for.
func (r *Replica) judgeCard(now time.Time, device record.Key, shown []byte) (in bool, waits *reason.Reason, err error) {
	card, err := member.ParseCard(shown)
	if err != nil {
		if req, notRequest := member.ParseDeviceRequest(shown); notRequest == nil && req.Device == device {
			return false, reason.New(WaitGiver), nil
		}
		return false, nil, reason.New(DoorCard, err)
	}
	if card.Coop != r.coop.History().Coop() || card.Device != device {
		return false, nil, reason.New(DoorOtherCard)
	}
	if a, ok := r.coop.People().Namesake(card); ok && card.Recovers == (record.ID{}) {
		// Let in, they would be a second person of this name, without the account that may be theirs.
		return false, nil, reason.New(DoorAwaited, a.Name)
	}
	if r.admitByItself(now, card) {
		return true, nil, nil
	}
	if card.Recovers != (record.ID{}) {
		if m, ok := r.coop.People().Members.Get(card.Recovers); !ok || m.Gone() {
			return false, nil, reason.New(DoorNobody)
		}
		if r.coop.People().Persons.Has(card.Member()) && !r.coop.Introduced(device) {
			return false, nil, reason.New(DoorDevice, reason.New("spare/old-words")) // no decision could help
		}
		return false, reason.New(WaitDecision), nil
	}
	if err := r.coop.People().CheckInvite(card); err != nil {
		return false, nil, reason.New(DoorInvite, err)
	}
	if Namesakes(r.coop.People(), card) != nil {
		return false, reason.New(WaitByHand, card.Name), nil
	}
	return false, reason.New(WaitSponsor), nil
}

// Namesakes returns whom a newcomer could be taken for, by a name that they have or had or one
// that looks like it, and who they were themselves: with any of them it takes a person to let
// the newcomer in. The co-op itself stands for its account.
func Namesakes(people *member.State, card member.Card) (all []member.Member) {
	like := lookalike.Names[bool]{}
	like.Add(card.Name, true)
	alike := func(name string) bool { return like.Like(name) != nil }
	for _, m := range people.Members.All() {
		if m.Root == card.Root || slices.ContainsFunc(m.Names(), alike) {
			all = append(all, m)
		}
	}
	if lookalike.Contains(card.Name, member.Treasury) {
		all = append(all, member.Member{ID: people.Coop, Name: member.Treasury})
	}
	return all
}

// addsItself reports whether this node's device is nobody's yet and its own card
// makes it somebody's.
func (r *Replica) addsItself() bool {
	return r.ownCard != nil && !r.coop.Introduced(r.cfg.Device) && r.coop.History().TipsOf(r.cfg.Device) == nil &&
		r.coop.MayAdd(r.ownCard.Root, r.ownCard.Device)
}

// wait keeps a newcomer at the door and tells this node's person.
func (r *Replica) wait(s *session, why *reason.Reason) {
	r.event(Event{Kind: EventCard, Session: s.id, Device: s.device, Card: s.card})
	r.send(s, wire.Wait{Reason: r.openly(why)})
}

// admits reports whether this node admits a card without asking its person.
func (r *Replica) admits(now time.Time, card member.Card) bool {
	people := r.coop.People()
	me, err := people.Author(r.cfg.Device)
	if err != nil {
		return false
	}
	inv, ok := people.Invites.Get(card.Invite)
	if !ok || inv.Asks || inv.By != me.ID || inv.Expires != 0 && (r.duty.doubt || now.UnixMilli() > inv.Expires) {
		return false
	}
	if Namesakes(people, card) != nil {
		return false // its person knows whether it is another of that name, or somebody who pretends
	}
	return r.coop.Try(r.cfg.Device, member.KindAdmit, member.Admit(card, r.cfg.Key)) == nil
}

// admitWaiting admits who waits at the door with a card that this node may admit
// by itself by now: it was locked when they came, or lacked something. Once they
// stand they are let in.
func (r *Replica) admitWaiting(now time.Time) {
	for _, id := range r.sessionIDs() {
		s := r.sessions[id]
		if s.stage != stageDoor || s.welcomed || s.card == nil {
			continue
		}
		if card, err := member.ParseCard(s.card); err == nil {
			r.admitByItself(now, card)
		}
	}
}

// admitByItself admits a card without asking this node's person, if it may, and
// reports whether its device stands by that.
func (r *Replica) admitByItself(now time.Time, card member.Card) bool {
	switch {
	case !r.signs() || !r.joined || !r.coop.Stands(r.cfg.Device):
		return false
	case r.admits(now, card):
		r.writeDuty(now, member.KindAdmit, member.Admit(card, r.cfg.Key))
	case r.rotates(card):
		r.writeDuty(now, member.KindRotate, card.Encode())
	default:
		return false
	}
	return r.coop.Stands(card.Device)
}

// rotates reports whether a card has the spare root of whom it recovers. Other cards cost no signature.
func (r *Replica) rotates(card member.Card) bool {
	m, _ := r.coop.People().Members.Get(card.Recovers)
	return m.Spare == card.Member() && r.coop.Try(r.cfg.Device, member.KindRotate, card.Encode()) == nil
}

// reviewDoors lets in the newcomers who were admitted since they came, and
// closes the door on devices that were put out since they were let in.
func (r *Replica) reviewDoors() {
	for _, id := range r.sessionIDs() {
		s := r.sessions[id]
		r.answerAsk(s) // who was let in elsewhere stands by now
		switch {
		case s.stage == stageDoor && !s.welcomed && r.coop.Stands(s.device):
			r.letIn(s)
		case s.stage >= stageDoor && s.welcomed && r.IsOut(s.device):
			r.putOut(s)
		}
	}
}
