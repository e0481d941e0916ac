// Package vigil keeps a device from signing where it may have signed more than its home holds: to
// sign again in a slot that was used would look like a lie, and part the device from the co-op.
// PROTOCOL.md, section 18, says what can be told, and what not.
package vigil

import (
	"cmp"
	"errors"
	"log/slog"
	"math"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/keys"
)

// AskMax is how long a node that merely was not asked yet looks for somebody to ask.
const AskMax = 15 * time.Second

// until is what lets a device sign again, beside its person who insists.
type until int

const (
	untilBrought until = iota // a peer has told all it knows, and that has what the marker names and nothing beyond
	untilAsked                // the same, or no peer can be reached
	untilSaid                 // nothing else
)

// Vigil is what a node knows of what its device signed. One goroutine uses it.
type Vigil struct {
	Home *keys.Home
	Coop *coop.Coop
	Log  *slog.Logger
	Sign func(*record.Private) // gives the replica the device's key; nil takes it away
	Say  func(*reason.Reason)

	why     *reason.Reason // why nothing is signed; nil: nothing speaks against it
	until   until
	lastSeq uint64 // while why is there: up to which seq this home knows that it signed

	// Fork is the proof that this device signed two records in one slot, hollow; nil: there is none.
	//
	// Deprecated: Use [Vigil.Proof].
	Fork []*record.Record
}

// Why says why this device does not sign although its key is there; nil: it does.
func (v *Vigil) Why() *reason.Reason { return v.why }

// Proof returns the two header-only records that prove that this device
// equivocated, or nil if there is no such proof.
func (v *Vigil) Proof() []*record.Record { return v.Fork }

// Blocked returns the reason why the device must not sign, either permanently
// ([Vigil.Never]) or for now ([Vigil.Why]). It returns nil if the device may sign.
func (v *Vigil) Blocked() *reason.Reason { return cmp.Or(v.Never(), v.why) }

// Excluded returns the reason why the co-op no longer authorizes this device,
// together with the user's way back in. It returns nil if the device is
// authorized or has not joined yet.
func (v *Vigil) Excluded() *reason.Reason {
	if v.Coop.History().Len() == 0 {
		return nil
	}
	people, device := v.Coop.People(), v.Home.Device().Public()
	if _, err := people.Author(device); err != nil && people.Devices.Has(device) {
		return v.Out(err)
	}
	return nil
}

// Never says why this device never signs again, or nil.
func (v *Vigil) Never() *reason.Reason {
	if v.Fork == nil {
		return nil
	}
	return v.Out(member.Forked(v.Home.Device().Public()))
}

// Out adds to why this device may not sign how its person goes on.
//
// Deprecated: Use [Vigil.Excluded] or [Vigil.Never].
func (v *Vigil) Out(why error) *reason.Reason {
	if v.Coop.History().Len() == 0 {
		return reason.Of(why)
	}
	people := v.Coop.People()
	d, ok := people.Devices.Get(v.Home.Device().Public())
	m, _ := people.Members.Get(d.Member)
	switch {
	case ok && m.Status == member.StatusLeft:
		return reason.New("device/out-left", why)
	case ok && m.Status == member.StatusExpelled:
		return reason.New("device/out-expelled", why)
	case ok:
		return reason.New("device/out", why, m.ID)
	}
	return reason.Of(why)
}

// ReadFork reads the proof that the home keeps, if there is one.
func (v *Vigil) ReadFork() error {
	for _, b := range v.Home.Secrets().Kept.Fork {
		r, err := record.Decode(b)
		if err != nil {
			return err
		}
		v.Fork = append(v.Fork, r)
	}
	return nil
}

// Forked keeps the proof: a peer that closed the door for that showed it, and the replica has
// checked it. The two may never come here as records, for nobody gives a forked device any; what
// it signs has no effect all the same, so it signs nothing more.
func (v *Vigil) Forked(proof [2]*record.Record) {
	v.Fork, v.why = proof[:], nil
	err := v.Home.Keep(func(k *keys.Kept) { k.Fork = [][]byte{proof[0].Encode(), proof[1].Encode()} })
	v.noted("the proof that this device forked", err)
}

// Begin compares what this device last signed with what the store holds. If there may be more,
// nothing is signed until peers have told all they know. Whole says whether what is held reaches
// as far as this node had come.
func (v *Vigil) Begin(whole bool) {
	if v.Fork != nil {
		return // the device never signs again
	}
	kept := v.Home.Secrets().Kept
	if kept.Copied {
		v.othersSigned()
		return
	}
	verdict, last := v.Home.CheckMarker(func(id record.ID) bool {
		_, held := v.Coop.History().Find(id)
		return held
	})
	v.lastSeq = max(last, v.ownSeq())
	switch {
	case verdict == keys.MarkerMoved:
		v.distrust(untilSaid, "home/moved")
	case kept.Joined && !whole:
		v.distrust(untilBrought, "home/records-gone")
	case verdict == keys.MarkerBehind:
		v.distrust(untilBrought, "home/put-back")
	case verdict == keys.MarkerUnasked:
		v.distrust(untilAsked, "home/unasked")
	default:
		// A power cut may have taken the last marks and left what they were of.
		v.noted("the marker", v.markTip())
	}
}

// Trust lets this device sign although its marker speaks against it: the person knows that there
// is no other copy of this home, and that this device signed nothing that is not in it.
func (v *Vigil) Trust() error {
	if v.why == nil {
		return nil
	}
	// The marker may be ahead of what is here; it counts from here on.
	if err := errors.Join(v.Home.Unmark(), v.keepCopied(false)); err != nil {
		return err
	}
	return v.signAgain()
}

// Mark notes the own records that are now durable.
func (v *Vigil) Mark(stored []*record.Record) {
	own := v.Home.Device().Public()
	for _, r := range slices.Backward(stored) {
		if r.Device == own && v.why == nil {
			v.noted("the marker", v.Home.Mark(r.Seq, r.ID))
			return
		}
	}
}

// Pulled has a device that waited for it sign again once a peer has told all it knows, if that
// brought what was missing and nothing beyond. If it did, another copy of this home has signed
// since, and may do so again.
func (v *Vigil) Pulled() {
	seq := v.ownSeq()
	switch {
	case v.why == nil || seq < v.lastSeq:
	case seq > v.lastSeq:
		v.Copied()
	case v.until != untilSaid:
		v.noted("the marker", v.signAgain())
	case v.why.Code != "home/asked":
		v.why = reason.New("home/asked", v.why)
	}
}

// Asks reports whether this device only waits until somebody was asked what it signed. Where
// nobody can be reached for AskMax, Alone lets it sign: a member who is alone must be able to work.
// Disks that are put back are rare, and most people meet somebody first.
func (v *Vigil) Asks() bool { return v.why != nil && v.until == untilAsked }

// Alone has such a device sign.
func (v *Vigil) Alone() { v.noted("the marker", v.signAgain()) }

// Copied stops all signing, for good: a record of this device came that it did not sign. Its
// person may insist.
func (v *Vigil) Copied() {
	v.othersSigned()
	v.noted("that this home was copied", v.keepCopied(true))
}

func (v *Vigil) othersSigned() {
	v.lastSeq = math.MaxUint64
	v.distrust(untilSaid, "home/copy-signed")
}

func (v *Vigil) keepCopied(copied bool) error {
	if v.Home.Secrets().Kept.Copied == copied {
		return nil
	}
	return v.Home.Keep(func(k *keys.Kept) { k.Copied = copied })
}

// distrust has this device sign nothing, and says why.
func (v *Vigil) distrust(until until, code string) {
	v.why, v.until = reason.New(code), until
	v.Say(v.why)
	v.Sign(nil)
}

// signAgain lets a device sign whose own records are all here.
func (v *Vigil) signAgain() error {
	if err := v.markTip(); err != nil {
		return err
	}
	v.why = nil
	v.Sign(v.Home.Device())
	v.Say(reason.New("home/signs-again"))
	return nil
}

// markTip notes the last of this device's records that is held.
func (v *Vigil) markTip() error {
	tips := v.ownTips()
	switch len(tips) {
	case 0:
		return v.Home.Mark(0, record.ID{})
	case 1:
		at := v.Coop.History().At(tips[0])
		return v.Home.Mark(at.Seq, at.ID)
	}
	return nil
}

// ownSeq returns the seq of the last record of this device that is held.
func (v *Vigil) ownSeq() (seq uint64) {
	for _, tip := range v.ownTips() {
		seq = max(seq, v.Coop.History().At(tip).Seq)
	}
	return seq
}

func (v *Vigil) ownTips() []history.Ref { return v.Coop.History().TipsOf(v.Home.Device().Public()) }

func (v *Vigil) noted(what string, err error) {
	if err != nil {
		v.Log.Warn(what+" is not kept", "error", err)
	}
}
