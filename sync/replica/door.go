package replica

import (
	"errors"
	"strings"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/wire"
)

// The codes of what a node says when it closes its door, see PROTOCOL.md 17.3. Both sides
// read the same, so no code says who is meant by "this".
const (
	DoorLate        = "door/late"         // nothing was said in time
	DoorAnew        = "door/anew"         // the device came back by a newer session
	DoorBroken      = "door/broken"       // why: what was said breaks the protocol
	DoorTooNew      = "door/too-new"      // a record of a newer version came
	DoorUnsigned    = "door/unsigned"     // the device did not sign for the connection
	DoorUnknown     = "door/unknown"      // nobody known vouches for the device
	DoorUnknownCode = "door/unknown-code" // nobody here knows what the newcomer's card is about
	DoorOtherCode   = "door/other-code"   // who was to let a newcomer in does not know that either
	DoorNotIn       = "door/not-in"       // who is asked how it came to the co-op has been put out
	// why: the device or its person was put out; of a fork both records come along
	DoorOut       = "door/out"
	DoorDevice    = "door/device"     // why: the person may not add this device
	DoorCard      = "door/card"       // why: the card cannot be read
	DoorOtherCard = "door/other-card" // the card is another device's, or for another co-op
	DoorInvite    = "door/invite"     // why: the invite, or who has it, cannot be let in
	DoorAwaited   = "door/awaited"    // a name: it is that of somebody who is awaited with other keys
	DoorNobody    = "door/nobody"     // whose keys are lost is not in the co-op
	DoorFlood     = "door/flood"      // MiB: more came of what may not be taken
	DoorRefused   = "door/refused"    // the user refused the join request
	DoorUnread    = "door/unread"     // this node cannot read its own records
)

// The codes of why a stranger is sent away, who is told nothing.
const (
	PeerVersion = "peer/version" // that of the peer, that of this node
	PeerOlder   = "peer/older"   // the peer's protocol is older: its version, this node's version
	PeerSecret  = "peer/secret"  // the peer does not know the network secret
)

// The codes of what a newcomer waits for.
const (
	WaitGiver    = "wait/giver"    // for the node that made the code
	WaitSponsor  = "wait/sponsor"  // for a sponsor
	WaitByHand   = "wait/by-hand"  // a name: for a sponsor, who is to say whether it is another of that name
	WaitDecision = "wait/decision" // for the members, who give new keys
)

// saidAtDoor is the reason for which a door is closed. What is none breaks the protocol.
func saidAtDoor(why error) *reason.Reason {
	if r := (*reason.Reason)(nil); errors.As(why, &r) {
		return r
	}
	return reason.New(DoorBroken, why)
}

// openly is a reason as it is said to a peer, who may have no state to look anything up in,
// or may be a stranger: for people and devices it has their names, and no ids.
func (r *Replica) openly(why *reason.Reason) reason.Reason {
	out := reason.Reason{Code: why.Code, Args: r.named(why.Args)}
	if wire.Sayable(out) {
		return out
	}
	const around = 16 // bytes of the encoding
	text := out.Error()
	return *reason.New(reason.CodeOther, strings.ToValidUTF8(text[:min(len(text), wire.MaxReasonLen-around)], ""))
}

func (r *Replica) named(args []reason.Arg) []reason.Arg {
	out := make([]reason.Arg, len(args))
	for i, a := range args {
		switch a.Kind {
		case reason.KindID:
			a = reason.Arg{Kind: reason.KindText, Value: []byte(r.nameOf(a.ID()))}
		case reason.KindKey:
			a = reason.Arg{Kind: reason.KindText, Value: []byte(r.nameOfDevice(a.Key()))}
		case reason.KindReason:
			in := a.Reason()
			a.Value = record.Marshal(reason.Reason{Code: in.Code, Args: r.named(in.Args)})
		case reason.KindList:
			a.Value = record.Marshal(r.named(a.List()))
		}
		out[i] = a
	}
	return out
}

func (r *Replica) nameOf(id record.ID) string {
	if m, ok := r.person(id); ok {
		return m.Name
	}
	return id.Short()
}

func (r *Replica) nameOfDevice(key record.Key) string {
	if m, ok := r.person(r.personOf(key)); ok {
		d, _ := r.coop.People().Devices.Get(key)
		return m.Name + "/" + d.Name
	}
	return key.Short()
}

func (r *Replica) person(id record.ID) (member.Member, bool) {
	if r.coop.History().Len() == 0 {
		return member.Member{}, false
	}
	return r.coop.People().Person(id)
}
