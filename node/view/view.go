package view

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/seal"
	"coop/sync/replica"
)

// View is a snapshot of what a node knows. The node builds one in its event loop for each query or command. Coop
// belongs to that loop and must not be retained; the other fields may be.
//
// A method belongs here if it derives facts that commands, tasks or several responses need, and returns them as values
// or [reason.Reason] codes. One that builds a response or needs the reader's language belongs to the View of ui/api,
// one that prepares records to node/wish, and a rule on which all nodes must agree to a package in crdt.
type View struct {
	Coop   *coop.Coop
	State  *coop.State   // the state of Coop at this moment; nil if the node holds no records
	Me     member.Member // the user, or zero if this device may not act for anyone
	Device record.Key    // this node's device key
	Now    time.Time

	Peers  []replica.Peer
	Delays []replica.Delay
	Where  map[replica.SessionID]string // the network address of each session
	Links  func() Links                 // asks the network about its connections; may be nil
	Since  time.Time                    // when the node was attached to a network, or zero if it has none
	Joins  []PendingJoin                // the join and recovery requests made at this node, see [View.PendingJoins]

	Others
	Local
	Searches []Search  // the user's saved searches, oldest first
	Requests []Request // the customers' requests on this device, oldest first
	// in display order; a view without them knows no tasks, notifications or items
	Subjects []Subject
	Cache    *Cache                           // the results that the node keeps between views, or nil
	Keyring  *seal.Keyring                    // opens sealed texts, or is nil; like Coop, it belongs to the loop
	Load     func(history.Ref) *record.Record // reads a stored record with its body
	Panics   func(do func()) bool             // calls do and reports whether it panicked; see [View.Section]

	open     []*proposal.Proposal // the cache of [View.OpenProposals]
	memos    *memo                // see [Memo]
	usable   []record.ID          // the only accounts to show, or nil for all; see [View.ForPages]
	discreet discretion           // what the bylaw privacy hides; see [View.ForPages]
	onPages  bool                 // whether it is from [View.ForPages], which merges some tasks and defers others
	own      *View                // the user's own view, if this one is from [View.OnBehalfOf]
}

// OpenProposals returns the undecided proposals, sorted by ID. The result is cached and must not be modified.
func (v *View) OpenProposals() []*proposal.Proposal {
	if v.open == nil {
		for id := range v.State.Proposals.Undecided.All() {
			p, _ := v.State.Proposals.Proposals.Get(id)
			v.open = append(v.open, &p)
		}
	}
	return v.open
}

// UnderVote reports whether an open proposal has an effect that matches.
func (v *View) UnderVote(matches func(proposal.Effect) bool) bool {
	return slices.ContainsFunc(v.OpenProposals(), func(p *proposal.Proposal) bool {
		return slices.ContainsFunc(p.Effects, matches)
	})
}

// Owner returns the ID under which the history records this device's owner. It is the member ID, unless the device was
// added by a recovery.
func (v *View) Owner() record.ID {
	h := v.Coop.History()
	if tips := h.TipsOf(v.Device); len(tips) > 0 {
		return h.At(tips[0]).Owner
	}
	return v.State.People.OwnerOf(v.Device)
}

// FormerMember returns the owner of this device if they have left the co-op or were expelled. [View.Me] is zero
// then, but they can still read their account.
func (v *View) FormerMember() (member.Member, bool) {
	device, _ := v.State.People.Devices.Get(v.Device)
	m, ok := v.State.People.Members.Get(device.Member)
	return m, ok && m.Gone()
}

// Incomplete returns a warning if this node is known to lack records that are on their way, so that a search may
// miss results. It returns nil otherwise.
func (v *View) Incomplete() *reason.Reason {
	receiving := slices.ContainsFunc(v.Peers, func(p replica.Peer) bool {
		neverCaughtUp := len(v.Shared) == 0 && !p.Equal && v.Me.SponsoredBy != (record.ID{})
		return p.Live && (p.Left > 0 || neverCaughtUp)
	})
	if receiving || len(v.Delays) > 0 {
		return reason.New("search/incomplete")
	}
	return nil
}

// Wrote returns the timestamp of a device's latest record by the device's own clock, or zero if there is none.
func (v *View) Wrote(device record.Key) (at time.Time) {
	h := v.Coop.History()
	for _, tip := range h.TipsOf(device) {
		if t := time.UnixMilli(h.At(tip).Time); t.After(at) {
			at = t
		}
	}
	return at
}

// InPast reports whether the record id is an ancestor of the record act. It is false if either is not stored.
func (v *View) InPast(id, act record.ID) bool {
	h := v.Coop.History()
	a, has := h.Find(id)
	b, held := h.Find(act)
	return has && held && h.InPast(a, b)
}

// TextOf returns the version of the text with which a proposal was opened. It returns an error if that version cannot
// be read, because no rule stops a member from naming a text that does not exist.
func TextOf(c *coop.Coop, p proposal.Proposal) (text string, unread error) {
	if p.Doc == (record.ID{}) {
		return "", nil
	}
	if len(p.Version) == 0 {
		return "", reason.New("version/empty")
	}
	if made, held := c.History().Find(p.Doc); held && document.Erasable(c.History().At(made).Kind) {
		return "", reason.New("document/unknown", p.Doc) // a text that is voted on must not be erasable
	}
	passages, err := c.Library().Passages(p.Doc, p.Version, "text")
	return document.Flat(passages), err
}

// AddedItself reports whether this device was set up with the recovery phrase, alone or with a backup, instead of
// being approved from another device.
func (v *View) AddedItself() bool { return v.IsSelfAdded(v.Device) }

// Section calls build, which computes one part of a view. If that panics, the rest of the view
// can still be shown: Section adds a warning to [Local.Bugs].
func (v *View) Section(build func()) {
	if v.Panics == nil {
		build()
	} else if v.Panics(build) {
		warning := reason.New("bug/section")
		if !slices.ContainsFunc(v.Bugs, func(w *reason.Reason) bool { return w.Code == warning.Code }) {
			v.Bugs = append(v.Bugs, warning)
		}
	}
}

// Restored reports whether this device was set up from the recovery phrase or a backup in place of another, which is
// probably lost. It is false for a device that the user chose to add.
func (v *View) Restored() bool { return v.AddedItself() && !v.Origin.Added }

// IsSelfAdded reports whether a device has signed the record that added it.
func (v *View) IsSelfAdded(device record.Key) bool {
	h := v.Coop.History()
	ref, held := h.IntroducedBy(device)
	return held && h.At(ref).Kind == member.KindDeviceAdd && h.At(ref).Device == device
}

// IsMe reports whether an owner ID from the history is the user's.
func (v *View) IsMe(owner record.ID) bool {
	m, ok := v.State.People.Person(owner)
	return ok && m.ID == v.Me.ID
}
