package view

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/seal"
	"coop/sync/replica"
)

// View is a snapshot of what a node knows. The node builds one in its event loop for each query or command. Coop
// belongs to that loop and must not be retained; the other fields may be.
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
	Searches []Search          // the user's saved searches, oldest first
	Requests []CustomerRequest // the customers' requests on this device, oldest first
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

// Limits returns the limits that the user has reached, each as the error that it would cause.
func (v *View) Limits() (all []*reason.Reason) {
	if v.Me.ID == (record.ID{}) {
		return nil
	}
	if err := v.Coop.Backlogged(v.Device); err != nil {
		all = append(all, reason.Of(err))
	}
	if n, _ := v.State.Proposals.Open.Get(v.Me.ID); n >= proposal.MaxOpen {
		all = append(all, reason.New("proposal/many-open", v.Me.ID, n))
	}
	if n, _ := v.State.Ledger.Begun.Get(v.Me.ID); n >= ledger.MaxWaiting {
		all = append(all, reason.New("payment/many-waiting", n, v.Me.ID))
	}
	if len(v.Me.Devices) >= member.MaxDevices {
		all = append(all, reason.New("device/too-many", v.Me.ID, member.MaxDevices))
	}
	if len(v.Me.Carries) >= member.MaxCarried && v.State.People.Carried.Has(v.Me.Carries[0]) {
		all = append(all, reason.New("card/many-carried", member.MaxCarried))
	}
	if i := slices.IndexFunc(v.Peers, func(p replica.Peer) bool { return p.Delays }); i >= 0 {
		all = append(all, reason.New("staging/yours", v.Peers[i].Device))
	}
	return all
}

// InPast reports whether the record id is an ancestor of the record act. It is false if either is not stored.
func (v *View) InPast(id, act record.ID) bool {
	h := v.Coop.History()
	a, has := h.Find(id)
	b, held := h.Find(act)
	return has && held && h.InPast(a, b)
}

// RecordTime returns a record's timestamp by its author's clock, or 0 if it is not stored.
func (v *View) RecordTime(id record.ID) int64 {
	h := v.Coop.History()
	if ref, ok := h.Find(id); ok {
		return h.At(ref).Time
	}
	return 0
}

// IsReceiving reports whether a connected peer has more records to send.
func (v *View) IsReceiving() bool {
	return slices.ContainsFunc(v.Peers, func(p replica.Peer) bool { return p.Live && p.Left > 0 })
}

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
