package view

import (
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/crdt/text"
)

// Backup describes the last backup made on this device. It is zero if there was none.
type Backup struct {
	_       struct{} `cbor:",toarray"`
	Time    int64    // Unix milliseconds
	Records uint64   // number of records in it, which are the first in this node's order of arrival
}

// RevertedInvoice is an invoice as it was numbered before a [Reversal].
type RevertedInvoice struct {
	_          struct{} `cbor:",toarray"`
	ID, Client record.ID
	Number     string
}

// Search is a saved search. The user is notified of each new listing that matches it.
type Search struct {
	_     struct{} `cbor:",toarray"`
	Words string
	Kind  listing.Kind // empty for both offers and needs
}

// Finds reports whether a listing matches the search.
func (s Search) Finds(l listing.Listing) bool {
	return (s.Kind == "" || s.Kind == l.Kind) && listing.NewQuery(s.Words, "").Match(l)
}

// IsFor reports whether the search is for words, ignoring case and accents.
func (s Search) IsFor(words string) bool {
	return listing.Fold(s.Words) == listing.Fold(text.Line(words))
}

// Folder is the state of the shared folder through which a running node syncs. It is zero if there is none.
type Folder struct {
	Path    string // as the user chose it
	FoundAt string // where its drive is mounted instead, or ""
	Drive   bool   // whether the system says that it is on a removable drive

	Absent  bool           // whether it is not there, as when its drive is unplugged
	Failure *reason.Reason // why it cannot be used at present, or nil; set if it is absent

	Busy          bool      // whether it is being read for the first time, or a write is due
	Records       int       // how many of this node's records, in order of arrival, are known to be in the folder
	Saved         time.Time // when this device's file was written, or zero
	PhotosLeftOut bool      // whether that file lacks photos or attachments for want of space

	Files    []FolderFile // the other files, sorted by name
	CopiedAt time.Time    // when another device's file last changed while the folder stayed in place, or zero
}

// FolderFile is a sync file that another device has left in the shared folder.
type FolderFile struct {
	Name     string
	Device   record.Key // the device after which it is named, or zero if this node knows none
	Modified time.Time

	Problem   *reason.Reason // why it could not be used in full, or nil
	ForOthers bool           // whether the problem is that it is not encrypted for this device
	Lasting   bool           // whether the problem is neither that nor likely to be a copy in progress
}

// HostDeviceName is the name of the device in the join request of a computer that is to become the always-on node.
const HostDeviceName = "always-on node"

// ReadMark says how far the user has read one conversation on this device.
type ReadMark struct {
	_     struct{} `cbor:",toarray"`
	With  record.ID
	Place int       // that of the last message to have arrived
	Last  record.ID // that message
}

// A Seat describes the co-op's membership of a network, according to the network's node on this computer. Pages are
// refreshed whenever a field changes.
type Seat struct {
	Network    string    // the network's name, or "" if no such node runs
	ID         record.ID // the co-op's ID there, or zero while it has no access
	Waits      bool      // whether its join request is unanswered
	IsMember   bool      // whether it is no longer a guest
	Applicants int       // how many co-ops ask that node to let them join
}

// Reversal is a node's stored note of what it had shown as confirmed before a [coop.Reversal]. No record has this, and
// the state knows only the new outcomes.
type Reversal struct {
	_       struct{} `cbor:",toarray"`
	Log     coop.LogPosition
	Time    int64        // when this node learned of it, in Unix milliseconds
	Records int          // the number of records that it held then
	Count   int          // the number of operations that lost their confirmation
	Undone  []record.Key // the tellers of the abandoned log, if a replacement that led to it was undone

	Payments  []RevertedPayment
	Decisions []RevertedDecision
	Invoices  []RevertedInvoice
	Others    []record.ID // the remaining operations
}

// RevertedPayment is a payment as it was confirmed before a [Reversal].
type RevertedPayment struct {
	_            struct{} `cbor:",toarray"`
	ID, From, To record.ID
	Unit         string
	Amount       int64
	Accepted     bool // whether it was posted, and not only reserved
}

// RevertedDecision is a proposal as it was decided before a [Reversal], with what it takes to propose it again.
type RevertedDecision struct {
	_          struct{} `cbor:",toarray"`
	ID         record.ID
	Status     proposal.Status
	Outcome    []byte // see outcomeOf
	Body       proposal.OpenBody
	Type       tally.Type
	Choices    []proposal.Choice
	Seats, Top int
	Role       string
	Secret     bool
}

// HoldsIn reports whether a state has the payment, and has not gone back on posting it.
func (p RevertedPayment) HoldsIn(s *coop.Acts) bool {
	now, ok := s.Ledger.Payments.Get(p.ID)
	return ok && p.Equals(now) && (!p.Accepted || now.Status == ledger.StatusAccepted)
}

func (p RevertedPayment) Equals(o ledger.Payment) bool {
	return !o.Asked && o.From == p.From && o.To == p.To && o.Unit == p.Unit && o.Amount == p.Amount
}

// Summary says in one sentence what happened.
func (r Reversal) Summary() *reason.Reason {
	if len(r.Undone) > 0 {
		return reason.New("reversal/undone", r.Undone, r.Count)
	}
	return reason.New("reversal/reordered", r.Count)
}
