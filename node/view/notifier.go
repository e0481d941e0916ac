package view

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/node/thread"
)

const (
	// notificationWindow is how many of the latest records are read for notifications.
	notificationWindow = 2000

	// Document records of one device beyond its latest maxDocumentsPerDevice are taken for a bulk import. They do not
	// count towards notificationWindow, so that an import cannot push out older notifications. At most maxBulkRecords
	// of them are read, and at most MaxScannedRecords records are visited in all.
	maxDocumentsPerDevice = 200
	maxBulkRecords        = 1800
	MaxScannedRecords     = 50_000

	// maxKeptActBytes bounds the bodies that [View.keepingActs] holds together.
	maxKeptActBytes = 4 << 20
)

// NotificationCache caches the notifications until the co-op changes, because finding them reads many records.
type NotificationCache struct {
	changed       uint64 // the value of [coop.Coop.Changed] for which the cache is valid
	notifications []Notification
	acts          map[record.ID]*record.Record // see [View.keepingActs]
}

// Notifier turns records into notifications, from the latest record back. See [Subject.Notify].
type Notifier struct {
	*View
	Found    []Notification            // the notifications so far
	Decided  map[record.ID][]record.ID // proposals by the record that decided them
	Reported map[record.ID]bool        // what a later record has covered: proposals' outcomes, and subjects' own keys

	accepted map[record.ID]bool // the payments that the user accepted in the records read so far
}

// Load is [View.Load], except that it returns the act inside a helper's record.
func (r *Notifier) Load(ref history.Ref) *record.Record {
	act, _ := coop.Unwrap(r.View.Load(ref))
	return act
}

// RecentNotifications returns what the latest records mean for the user, whether or not they have muted it. The result
// is cached and must not be modified.
func (v *View) RecentNotifications() []Notification {
	v = v.Own()
	if v.Cache.notifications.changed != v.Coop.Changed() {
		v.Cache.notifications = v.scanNotifications()
	}
	return v.Cache.notifications.notifications
}

// scanNotifications reads the latest records, but none older than the one that added this device.
func (v *View) scanNotifications() NotificationCache {
	out := NotificationCache{changed: v.Coop.Changed()}
	h := v.Coop.History()
	came, in := h.IntroducedBy(v.Device)
	if !in {
		return out
	}
	v = v.keepingActs(&out)
	r := &Notifier{View: v, Reported: map[record.ID]bool{}, Decided: map[record.ID][]record.ID{}}
	for _, p := range v.State.Proposals.Proposals.All() {
		if p.Status != proposal.StatusOpen {
			r.Reported[p.ID] = PartOfFounding(v.State, p)
			r.Decided[p.Decided] = append(r.Decided[p.Decided], p.ID)
		}
	}
	readers := []*Notifier{r}
	for _, theirs := range v.Households() {
		readers = append(readers, &Notifier{View: theirs, Reported: maps.Clone(r.Reported)})
	}
	read := func(ref history.Ref) {
		for _, r := range readers {
			r.read(ref)
		}
	}
	documents := map[record.Key]int{}
	ordinary := 0
	bulk := 0
	for i := h.Len() - 1; i > max(int(came), h.Len()-MaxScannedRecords) && ordinary < notificationWindow; i-- {
		ref := history.Ref(i)
		at := h.At(ref)
		if at.Kind == document.KindEditText { // these notify nobody, and an hour's typing makes hundreds
			if len(r.Decided[at.ID]) > 0 {
				read(ref)
			}
			continue
		}
		if document.Creates(at.Kind) || document.Edits(at.Kind) {
			documents[at.Device]++
			if documents[at.Device] > maxDocumentsPerDevice {
				bulk++
				if bulk <= maxBulkRecords {
					read(ref)
				}
				continue
			}
		}
		ordinary++
		read(ref)
	}
	for _, other := range readers[1:] {
		r.Found = v.withHouseholds(r.Found, other.Found)
	}
	out.notifications = r.Found
	return out
}

// withHouseholds adds to the user's notifications those about the accounts that they share, which others has. It
// leaves out what the user did, and what they are told anyway.
func (v *View) withHouseholds(own, others []Notification) []Notification {
	type event struct {
		id   record.ID
		code string
	}
	told := map[event]bool{}
	for _, n := range own {
		told[event{n.ID, n.What.Code}] = true
	}
	for _, n := range others {
		helper, _ := v.State.People.Acted.Get(n.ID)
		if e := (event{n.ID, n.What.Code}); n.Why == WhyAccount && n.By != v.Me.ID && helper != v.Me.ID && !told[e] {
			own, told[e] = append(own, n), true
		}
	}
	slices.SortStableFunc(own, func(a, b Notification) int { return cmp.Compare(b.Place, a.Place) })
	return own
}

// keepingActs returns a view that loads acts from the previous scan if it can, and keeps them in next. Each scan reads
// nearly the same records, and the store is the slowest part of that. Documents can be erased, so they are not kept.
func (v *View) keepingActs(next *NotificationCache) *View {
	keeping := *v
	previous := v.Cache.notifications.acts
	room := maxKeptActBytes
	next.acts = make(map[record.ID]*record.Record, len(previous))
	keeping.Load = func(ref history.Ref) *record.Record {
		r := previous[v.Coop.History().At(ref).ID]
		if r == nil {
			r = v.Load(ref)
		}
		isAct := !document.Creates(r.Kind) && !document.Edits(r.Kind)
		if isAct && len(r.Body) > 0 && len(r.Body) <= room && next.acts[r.ID] == nil {
			next.acts[r.ID], room = r, room-len(r.Body)
		}
		return r
	}
	return &keeping
}

// read adds the notifications for one record, judged by the current state.
func (r *Notifier) read(ref history.Ref) {
	at := r.Coop.History().At(ref)
	author, _ := r.State.People.Person(at.Owner)
	n := Notification{Place: int(ref) + 1, ID: at.ID, Time: time.UnixMilli(at.Time), By: author.ID}
	r.ReadAs(n, at.Kind, ref)
}

// ReadAs adds the notifications for a record of a kind, which counts as an action of n.By.
func (r *Notifier) ReadAs(n Notification, kind string, ref history.Ref) {
	for _, subject := range r.Subjects {
		if subject.Notify != nil {
			subject.Notify(r, n, kind, ref)
		}
	}
	if n.By == r.Me.ID {
		if kind == ledger.KindAccept {
			r.noteAcceptance(ref)
		}
		return
	}
	for _, subject := range r.Subjects {
		if subject.NotifyOfOthers != nil {
			subject.NotifyOfOthers(r, n, kind, ref)
		}
	}
}

// Notify adds a notification like n, which says what about the item about.
func (r *Notifier) Notify(n Notification, why Why, about record.ID, what *reason.Reason) {
	n.Why = why
	n.About = about
	n.What = what
	switch what.Code {
	case "news/proposes", "news/reminded", "news/amended", "news/option-added": // these only ask for a vote
		p, _ := r.State.Proposals.Proposals.Get(about)
		_, voted := r.State.Proposals.LastVote(about, r.Me.ID)
		n.Answered = voted && !r.State.Proposals.Asked(p, r.Me.ID)
	default:
		n.Answered = r.accepted[n.ID]
		n.Pending = (n.Outcome && r.resultPending(about)) || (!n.Outcome && !r.State.InLog(n.ID))
	}
	r.Found = append(r.Found, n)
}

// noteAcceptance remembers a payment that the user accepted. Records are read from the latest back, so it follows.
func (r *Notifier) noteAcceptance(ref history.Ref) {
	var b ledger.AnswerBody
	if record.Unmarshal(r.Load(ref).Body, &b) != nil {
		return
	}
	if r.accepted == nil {
		r.accepted = map[record.ID]bool{}
	}
	r.accepted[b.ID] = true
}

// NewComment returns the comment that a record created, unless it is withdrawn or only links two parts of a thread.
func (r *Notifier) NewComment(n Notification) (listing.Comment, bool) {
	c, ok := r.State.Comments.Get(n.ID)
	return c, ok && !c.Withdrawn && !thread.IsLinkText(c.Text)
}

// HasCommented reports whether the user has commented on a listing or a proposal.
func (r *Notifier) HasCommented(about record.ID) bool {
	type subjects map[record.ID]bool
	commented := Memo(r.View, func() subjects { return subjects{} })
	if _, known := commented[about]; !known {
		for c := range r.State.CommentsAbout(about) {
			if commented[about] = !c.Withdrawn && r.IsMe(c.Owner); commented[about] {
				break
			}
		}
	}
	return commented[about]
}
