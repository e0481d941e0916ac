package view

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Why is the reason for which the user gets a notification.
type Why string

// The reasons for a notification, most urgent first.
const (
	WhyDue       Why = "due"       // something needs the user's answer soon
	WhyAccount   Why = "account"   // it concerns the user's account
	WhyYours     Why = "yours"     // it concerns the user's listing or proposal
	WhyCommented Why = "commented" // the user commented on the subject
	WhyFollowed  Why = "followed"  // the user follows the subject
	WhySearch    Why = "search"    // a new listing matches a saved search
	WhyTreasurer Why = "treasurer"
	WhyAll       Why = "everybody" // everyone is notified
)

// MaxNotifications bounds the result of [coop/node/service.Notifications].
const MaxNotifications = 100

// A Notification tells the user of an event, or reminds them of something that is due.
type Notification struct {
	Place int       // position of its record in this node's order of arrival, or 0 if time alone caused it
	ID    record.ID // the ID of that record; for a reminder, that of its subject
	Why   Why
	What  *reason.Reason
	About record.ID // the listing, proposal, payment or person that it concerns
	Time  time.Time // by the author's clock
	Until time.Time // the deadline of a reminder, or zero
	More  int       // number of similar notifications that this one stands for
	New   bool      // whether it arrived or became due since the user last looked

	Pending bool // whether the tellers have yet to confirm what it says; see [MarkPending]

	By       record.ID // who caused it
	Answered bool      // whether the user has done what it asks for
	Outcome  bool      // whether it reports how a proposal ended
}

// MarkPending returns a sentence, with a note if what it says still awaits the tellers' confirmation.
func MarkPending(what *reason.Reason, pending bool) *reason.Reason {
	if !pending {
		return what
	}
	return reason.New("news/pending", what)
}

// Seen marks how far the user has read the notifications.
type Seen struct {
	_     struct{} `cbor:",toarray"`
	Place int      // position of the last record that the node held then
	Time  int64    // Unix milliseconds
}

// Thread is the user's notification setting for one listing or proposal.
type Thread struct {
	_    struct{} `cbor:",toarray"`
	ID   record.ID
	Loud bool // true to be notified of every comment, false to be notified of nothing
}

// The notification levels of a thread.
const (
	Loud   = "loud"   // every comment
	Normal = "normal" // only events that concern the user
	Quiet  = "quiet"  // nothing
)

// Loudness lists the notification levels.
var Loudness = []string{Loud, Normal, Quiet}

// Hears returns the user's notification level for a listing or a proposal.
func (v *View) Hears(id record.ID) string {
	switch at, tuned := slices.BinarySearchFunc(v.Threads, id, Thread.compare); {
	case !tuned:
		return Normal
	case v.Threads[at].Loud:
		return Loud
	}
	return Quiet
}

func (t Thread) compare(id record.ID) int { return t.ID.Compare(id) }

// CommentCode is the code of a notification about a comment. Comments on one subject are merged into one.
const CommentCode = "news/said"
