// Package desk is what one member's node knows at one moment, and what follows from it:
// whom a name means, who can be reached, what an act waits for, what should be done about
// the tellers. It does no input and output, so all of it is tested without a node. What it
// says it says in reasons.
package desk

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/replica"
)

// Desk is what a node knows at one moment. The node makes one for whoever asks or wants
// something, in its loop; nothing of Coop may be kept for later, all else may.
type Desk struct {
	Coop   *coop.Coop
	State  *coop.State   // of the same moment
	Me     member.Member // zero while this computer is nobody's
	Device record.Key    // of this computer
	Now    time.Time

	Peers  []replica.Peer
	Delays []replica.Delay
	Where  map[replica.SessionID]string // at what address each is
	Since  time.Time                    // when this node got its network; zero: it has none
	Cards  []Card                       // at this node's door, see AtDoor

	Others
	Here
	Lately *Lately                          // see News; the node keeps it from one desk to the next
	Load   func(history.Ref) *record.Record // a record that is held, with its body

	open []*proposal.Proposal // see Open; nil: nobody asked yet
}

// Open returns the proposals that are not decided, by id. They are looked up once for a desk, and must not be changed.
func (d *Desk) Open() []*proposal.Proposal {
	if d.open == nil {
		for id := range d.State.Proposals.Undecided.All() {
			p, _ := d.State.Proposals.Proposals.Get(id)
			d.open = append(d.open, &p)
		}
	}
	return d.open
}

// Owner is under which id the history knows the person of this device: that of the member,
// but for a device that came with a recovery.
func (d *Desk) Owner() record.ID {
	h := d.Coop.History()
	if tips := h.TipsOf(d.Device); len(tips) > 0 {
		return h.At(tips[0]).Owner
	}
	return d.State.People.OwnerOf(d.Device)
}

// Todo is what waits for this member.
type Todo struct {
	Vote    []*proposal.Proposal // open, and they have not voted
	Confirm []ledger.Payment     // to accept or to pay
	Admit   []Card               // newcomers whom they may admit, and members to be recovered
	Hidden  int                  // cards for recoveries that are not shown, since too many are for one person
}

// Todo returns what waits for this member. It costs the proposals that are open, and what
// this member has not answered.
func (d *Desk) Todo() (t Todo) {
	if d.Me.ID == (record.ID{}) {
		return t
	}
	t.Vote, t.Confirm = d.awaitingVote(), d.awaitingAnswer()
	t.Admit, t.Hidden = d.awaitingAdmission()
	return t
}

// FormerMember returns the owner of this device if they have left the co-op or were expelled. [Desk.Me] is zero
// then, but they can still read their account.
func (d *Desk) FormerMember() (member.Member, bool) {
	device, _ := d.State.People.Devices.Get(d.Device)
	m, ok := d.State.People.Members.Get(device.Member)
	return m, ok && m.Gone()
}

// Incomplete returns a warning if this node is known to lack records that are on their way, so that a search may
// miss results. It returns nil otherwise.
func (d *Desk) Incomplete() *reason.Reason {
	receiving := slices.ContainsFunc(d.Peers, func(p replica.Peer) bool {
		neverCaughtUp := len(d.Shared) == 0 && !p.Equal && d.Me.SponsoredBy != (record.ID{})
		return p.Live && (p.Left > 0 || neverCaughtUp)
	})
	if receiving || len(d.Delays) > 0 {
		return reason.New("search/incomplete")
	}
	return nil
}

// Wrote is the time of the latest record of a device, as its own clock said; zero if there is
// none.
func (d *Desk) Wrote(device record.Key) (at time.Time) {
	h := d.Coop.History()
	for _, tip := range h.TipsOf(device) {
		if t := time.UnixMilli(h.At(tip).Time); t.After(at) {
			at = t
		}
	}
	return at
}

// inPast reports whether an act has a record in its past; false where either is not held.
func (d *Desk) inPast(id, act record.ID) bool {
	h := d.Coop.History()
	a, has := h.Find(id)
	b, held := h.Find(act)
	return has && held && h.InPast(a, b)
}

// TextOf returns the exact text that a proposal was opened with, or why that cannot be
// read: no rule keeps a member from opening one with a text that is not there.
func TextOf(c *coop.Coop, p proposal.Proposal) (text string, unread error) {
	if p.Doc == (record.ID{}) {
		return "", nil
	}
	if len(p.Version) == 0 {
		return "", reason.New("version/empty")
	}
	if made, held := c.History().Find(p.Doc); held && document.Erasable(c.History().At(made).Kind) {
		return "", reason.New("document/unknown", p.Doc) // nobody votes on what can be erased afterwards
	}
	passages, err := c.Library().Passages(p.Doc, p.Version, "text")
	return document.Flat(passages), err
}

// AddedItself reports whether this computer came to its member by the 24 words, which somebody typed on it.
func (d *Desk) AddedItself() bool {
	h := d.Coop.History()
	ref, held := h.IntroducedBy(d.Device)
	return held && h.At(ref).Kind == member.KindDeviceAdd && h.At(ref).Device == d.Device
}
