package replica

import (
	"slices"
	"time"

	"coop/crdt/lookalike"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/sync/wire"
)

// This file decides about devices that present a join request, and admits those that need no approval.

// handleNewcomer welcomes a device that presents a join request, or keeps it waiting.
func (r *Replica) handleNewcomer(now time.Time, s *session) error {
	in, waits, err := r.judgeCard(now, s.device, s.card)
	switch {
	case err != nil:
		return err
	case in:
		r.acceptPeer(s)
	default:
		r.keepWaiting(s, waits)
	}
	return nil
}

// judgeCard evaluates the signed request (card) that a device presents in order
// to join, to recover an account, or to become a member's additional device. It
// reports whether the device is now admitted, or else what it is waiting for.
//
// A request that uses this member's own invitation is admitted automatically,
// unless the invitation requires approval. Other requests wait for a person or
// for the node that holds the root key.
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
		// Admission would create a second person with this name, cut off from the
		// opening balance that may be theirs.
		return false, nil, reason.New(DoorAwaited, a.Name)
	}
	if r.autoAdmit(now, card) {
		return true, nil, nil
	}
	if card.Recovers != (record.ID{}) {
		if m, ok := r.coop.People().Members.Get(card.Recovers); !ok || m.Gone() {
			return false, nil, reason.New(DoorNobody)
		}
		if r.coop.People().Persons.Has(card.Member()) && !r.coop.Introduced(device) {
			return false, nil, reason.New(DoorDevice, reason.New("spare/old-words")) // a vote could not admit it either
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

// Namesakes returns the members with whom a newcomer could be confused: those
// whose current or former name looks like the newcomer's, and those with the
// same root key. If there are any, a person must approve the admission. A name
// like the treasury's yields an entry with the co-op's ID.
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

// mayAddOwnDevice reports whether this node's device still has to be added to its
// member, and its own device card allows that.
func (r *Replica) mayAddOwnDevice() bool {
	return r.ownCard != nil && !r.coop.Introduced(r.cfg.Device) && r.coop.History().TipsOf(r.cfg.Device) == nil &&
		r.coop.MayAdd(r.ownCard.Root, r.ownCard.Device)
}

// keepWaiting keeps a newcomer in the handshake and notifies this node's user.
func (r *Replica) keepWaiting(s *session, why *reason.Reason) {
	r.event(Event{Kind: EventCard, Session: s.id, Device: s.device, Card: s.card})
	r.send(s, wire.Wait{Reason: r.forPeer(why)})
}

// mayAutoAdmit reports whether this node may admit a join request without asking its user.
func (r *Replica) mayAutoAdmit(now time.Time, card member.Card) bool {
	people := r.coop.People()
	me, err := people.Author(r.cfg.Device)
	if err != nil {
		return false
	}
	inv, ok := people.Invites.Get(card.Invite)
	mayHaveExpired := inv.Expires != 0 && (r.duty.clockSuspect || now.UnixMilli() > inv.Expires)
	if !ok || inv.Asks || inv.By != me.ID || mayHaveExpired {
		return false
	}
	if Namesakes(people, card) != nil {
		return false // only a person can tell a namesake from an impostor
	}
	return r.coop.Try(r.cfg.Device, member.KindAdmit, member.Admit(card, r.cfg.Key)) == nil
}

// admitWaiting retries automatic admission for waiting newcomers. The first
// attempt may have failed because the node was locked or lacked records.
// reviewSessions then welcomes them.
func (r *Replica) admitWaiting(now time.Time) {
	for _, id := range r.sessionIDs() {
		s := r.sessions[id]
		if s.stage != stageHandshake || s.welcomed || s.card == nil {
			continue
		}
		if card, err := member.ParseCard(s.card); err == nil {
			r.autoAdmit(now, card)
		}
	}
}

// autoAdmit writes the admission or key rotation for a request that needs no
// approval, and reports whether the request's device is authorized as a result.
func (r *Replica) autoAdmit(now time.Time, card member.Card) bool {
	switch {
	case !r.canSign() || !r.joined || !r.coop.Stands(r.cfg.Device):
		return false
	case r.mayAutoAdmit(now, card):
		r.writeDuty(now, member.KindAdmit, member.Admit(card, r.cfg.Key))
	case r.mayRotate(card):
		r.writeDuty(now, member.KindRotate, card.Encode())
	default:
		return false
	}
	return r.coop.Stands(card.Device)
}

// mayRotate reports whether a recovery request is signed by the member's spare root
// key and would take effect. It verifies no signature for any other request.
func (r *Replica) mayRotate(card member.Card) bool {
	m, _ := r.coop.People().Members.Get(card.Recovers)
	return m.Spare == card.Member() && r.coop.Try(r.cfg.Device, member.KindRotate, card.Encode()) == nil
}
