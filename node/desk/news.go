package desk

import (
	"maps"
	"slices"
	"time"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/thread"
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

const (
	// notificationWindow is how many of the latest records are read for notifications.
	notificationWindow = 2000

	// Document records of one device beyond its latest maxDocumentsPerDevice are taken for a bulk import. They do not
	// count towards notificationWindow, so that an import cannot push out older notifications. At most maxBulkRecords
	// of them are read, and at most maxScannedRecords records are visited in all.
	maxDocumentsPerDevice = 200
	maxBulkRecords        = 1800
	maxScannedRecords     = 50_000

	// maxKeptActBytes bounds the bodies that [View.keepingActs] holds together.
	maxKeptActBytes = 4 << 20

	// maxNotifications bounds the result of [View.Notifications].
	maxNotifications = 100

	// maxPerSource is how many notifications of one kind from one person are listed. The rest are only counted, so
	// that a price list hides nothing else.
	maxPerSource = 3
)

// Notification is a notification about an event or a reminder.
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

	by       record.ID // who caused it, see maxPerSource
	answered bool      // whether the user has done what it asks for
	outcome  bool      // whether it reports how a proposal ended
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

// NotificationCache caches the notifications until the co-op changes, because finding them reads many records.
type NotificationCache struct {
	changed       uint64 // the value of [coop.Coop.Changed] for which the cache is valid
	notifications []Notification
	acts          map[record.ID]*record.Record // see [View.keepingActs]
}

// Notifications returns the user's notifications and how many of them are new. Reminders come first, then events from
// the latest back. Syncing causes no notifications.
func (v *View) Notifications() (all []Notification, fresh int) {
	if v = v.Own(); v.Me.ID == (record.ID{}) {
		return nil, 0
	}
	all = v.reminders()
	type heap struct {
		code    string
		of      record.ID
		new     bool
		pending bool
	}
	told := map[heap][]int{} // indexes into all
	for _, n := range v.RecentNotifications() {
		if !v.wants(n) {
			continue
		}
		n.New = n.Place > v.Seen.Place && !n.answered
		h, most := heap{n.What.Code, n.by, n.New, n.Pending}, maxPerSource
		if n.What.Code == commentCode {
			h.of, most = n.About, 1
		}
		if at := told[h]; len(at) >= most {
			all[at[most-1]].More++
			continue
		}
		if len(all) < maxNotifications {
			told[h] = append(told[h], len(all))
			all = append(all, n)
		}
	}
	for _, n := range all {
		if n.New {
			fresh++
		}
	}
	return all, fresh
}

// wants reports whether the subject of a notification is neither hidden nor muted.
func (v *View) wants(n Notification) bool {
	for _, id := range []record.ID{n.ID, n.About} {
		if _, here := slices.BinarySearchFunc(v.Hidden, id, record.ID.Compare); here || v.State.Hidden.Has(id) {
			return false
		}
	}
	how := v.Hears(n.About)
	return how == Loud || (how == Normal && n.Why != WhyFollowed)
}

func (t Thread) compare(id record.ID) int { return t.ID.Compare(id) }

// notifier turns records into notifications, from the latest record back. See [Subject.Notify].
type notifier struct {
	*View
	Found    []Notification            // the notifications so far
	Decided  map[record.ID][]record.ID // proposals by the record that decided them
	Reported map[record.ID]bool        // what a later record has covered: proposals' outcomes, and subjects' own keys

	accepted map[record.ID]bool // the payments that the user accepted in the records read so far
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
	r := &notifier{View: v, Reported: map[record.ID]bool{}, Decided: map[record.ID][]record.ID{}}
	for _, p := range v.State.Proposals.Proposals.All() {
		if p.Status != proposal.StatusOpen {
			r.Reported[p.ID] = PartOfFounding(v.State, p)
			r.Decided[p.Decided] = append(r.Decided[p.Decided], p.ID)
		}
	}
	readers := []*notifier{r}
	for _, theirs := range v.households() {
		readers = append(readers, &notifier{View: theirs, Reported: maps.Clone(r.Reported)})
	}
	read := func(ref history.Ref) {
		for _, r := range readers {
			r.read(ref)
		}
	}
	documents := map[record.Key]int{}
	ordinary := 0
	bulk := 0
	for i := h.Len() - 1; i > max(int(came), h.Len()-maxScannedRecords) && ordinary < notificationWindow; i-- {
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

// keepingActs returns a view that loads acts from the previous scan if it can, and keeps them in next. Each scan reads
// nearly the same records, and the store is the slowest part of that. Documents can be erased, so they are not kept.
func (v *View) keepingActs(next *NotificationCache) *View {
	view := *v
	previous := v.Cache.notifications.acts
	room := maxKeptActBytes
	next.acts = make(map[record.ID]*record.Record, len(previous))
	view.Load = func(ref history.Ref) *record.Record {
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
	return &view
}

// isMe reports whether an owner ID from the history is the user's.
func (v *View) isMe(owner record.ID) bool {
	m, ok := v.State.People.Person(owner)
	return ok && m.ID == v.Me.ID
}

// read adds the notifications for one record, judged by the current state.
func (r *notifier) read(ref history.Ref) {
	at := r.Coop.History().At(ref)
	author, _ := r.State.People.Person(at.Owner)
	n := Notification{Place: int(ref) + 1, ID: at.ID, Time: time.UnixMilli(at.Time), by: author.ID}
	r.ReadAs(n, at.Kind, ref)
}

// ReadAs adds the notifications for a record of a kind, which counts as an action of n.by.
func (r *notifier) ReadAs(n Notification, kind string, ref history.Ref) {
	for _, t := range r.Subjects {
		if t.Notify != nil {
			t.Notify(r, n, kind, ref)
		}
	}
	if n.by == r.Me.ID {
		if kind == ledger.KindAccept {
			r.noteAcceptance(ref)
		}
		return
	}
	for _, t := range r.Subjects {
		if t.NotifyOfOthers != nil {
			t.NotifyOfOthers(r, n, kind, ref)
		}
	}
}

// notifyOfOutcomes reports the proposals that a record decided. Any kind of record can do that.
func notifyOfOutcomes(r *notifier, n Notification, kind string, ref history.Ref) {
	for _, id := range r.Decided[n.ID] {
		r.notifyOutcome(n, id)
	}
	if kind == proposal.KindCast || kind == proposal.KindClose {
		r.readVote(n, kind, ref)
	}
}

func notifyOfProposal(r *notifier, n Notification, kind string, _ history.Ref) {
	if kind != proposal.KindOpen && kind != proposal.KindPoll {
		return
	}
	if p, ok := r.State.Proposals.Proposals.Get(n.ID); ok && p.Status == proposal.StatusOpen {
		r.notify(n, WhyAll, p.ID, reason.New("news/proposes", n.by, p.ID))
	}
}

func notifyOfMembership(r *notifier, n Notification, kind string, ref history.Ref) {
	switch kind {
	case member.KindAdmit:
		r.readAdmission(n, ref)
	case member.KindLeave:
		if author, _ := r.State.People.Members.Get(n.by); author.Status == member.StatusLeft {
			r.notify(n, WhyAll, n.by, reason.New("news/left", n.by))
		}
	}
}

func notifyOfPayment(r *notifier, n Notification, kind string, ref history.Ref) {
	switch kind {
	case ledger.KindTransfer, ledger.KindRequest, ledger.KindInstalment, ledger.KindDated:
		r.notifyOfTransfer(n)
	case ledger.KindAccept, ledger.KindDecline:
		r.notifyOfAnswer(n, ref)
	}
}

// notify adds a notification like n, which says what about the item about.
func (r *notifier) notify(n Notification, why Why, about record.ID, what *reason.Reason) {
	n.Why = why
	n.About = about
	n.What = what
	switch what.Code {
	case "news/proposes", "news/reminded", "news/amended", "news/option-added": // these only ask for a vote
		p, _ := r.State.Proposals.Proposals.Get(about)
		_, voted := r.State.Proposals.LastVote(about, r.Me.ID)
		n.answered = voted && !r.State.Proposals.Asked(p, r.Me.ID)
	default:
		n.answered = r.accepted[n.ID]
		n.Pending = (n.outcome && r.resultPending(about)) || (!n.outcome && !r.State.InLog(n.ID))
	}
	r.Found = append(r.Found, n)
}

// noteAcceptance remembers a payment that the user accepted. Records are read from the latest back, so it follows.
func (r *notifier) noteAcceptance(ref history.Ref) {
	var b ledger.AnswerBody
	if record.Unmarshal(r.Load(ref).Body, &b) != nil {
		return
	}
	if r.accepted == nil {
		r.accepted = map[record.ID]bool{}
	}
	r.accepted[b.ID] = true
}

// notifyOfKeyChange reports a new spare phrase or a key rotation. It also notifies the owner of the signing device,
// because a thief may have used it.
func notifyOfKeyChange(r *notifier, n Notification, kind string, ref history.Ref) {
	if kind != member.KindSpare && kind != member.KindRotate {
		return
	}
	if _, void := r.State.Problem(n.ID); void {
		return
	}
	if request, err := member.ParseJoinRequest(r.Load(ref).Body); err == nil {
		r.notify(n, WhyAll, request.Recovers, reason.New("news/rotated", request.Recovers))
	} else if n.by == r.Me.ID {
		r.notify(n, WhyYours, r.Me.ID, reason.New("news/spare"))
	}
}

// readVote reports the outcome of a proposal at a vote or a closing that helped to decide it. Such a record can arrive
// after the deciding record although it is ordered before it.
func (r *notifier) readVote(n Notification, kind string, ref history.Ref) {
	var cast proposal.CastBody
	var over proposal.CloseBody
	body := r.Load(ref).Body
	if kind == proposal.KindClose && record.Unmarshal(body, &over) == nil {
		for _, id := range over.Proposals {
			r.notifyOutcome(n, id)
		}
		return
	}
	if record.Unmarshal(body, &cast) != nil {
		return
	}
	b, _ := r.State.Proposals.Ballots.Get(proposal.BallotKey{Proposal: cast.Proposal, Voter: n.by})
	if slices.ContainsFunc(b.Votes, func(v proposal.Vote) bool { return v.ID == n.ID && !v.Late }) {
		r.notifyOutcome(n, cast.Proposal)
	}
}

// notifyOutcome reports how a proposal ended, at most once.
func (r *notifier) notifyOutcome(n Notification, id record.ID) {
	p, ok := r.State.Proposals.Proposals.Get(id)
	if !ok || p.Status == proposal.StatusOpen || r.Reported[id] {
		return
	}
	r.Reported[id] = true
	why, code := WhyAll, "news/"+string(p.Status)
	if p.Author == r.Me.ID {
		why = WhyYours
	}
	pays := func(e proposal.Effect) bool { return e.Kind == proposal.EffectBudget && !e.Struck() }
	if p.Status == proposal.StatusPassed && r.Me.Holds(member.Treasurer) && slices.ContainsFunc(p.Effects, pays) {
		why, code = WhyTreasurer, "news/may-pay"
	}
	n.by, n.outcome = p.Author, true
	if r.VotedLate(p) {
		if vote, added := r.addedVote(p, r.Me.ID); !added || !r.settledEarly(p) {
			r.notify(n, WhyYours, id, reason.New("news/vote-late", id))
		} else if !r.inPast(p.Decided, vote.ID) { // otherwise the ballot said so
			r.notify(n, WhyYours, id, reason.New("news/vote-added", id))
		}
	}
	if what := pollOutcome(r.State, p); what != nil && why != WhyTreasurer {
		r.notify(n, why, id, what)
		return
	}
	r.notify(n, why, id, reason.New(code, id))
}

// commentCode is the code of a notification about a comment. Comments on one subject are merged into one.
const commentCode = "news/said"

// notifyOfDocument reports a new listing or comment.
func notifyOfDocument(r *notifier, n Notification, kind string, _ history.Ref) {
	if kind != document.KindCreate {
		return
	}
	if l, ok := r.State.Listings.Get(n.ID); ok && !ListingOver(r.State, &l, r.Now) {
		code := "news/offers"
		if l.Kind == listing.Need {
			code = "news/needs"
		}
		who := n.by
		if person, ok := ListedFor(r.State, &l); ok {
			who = person
		}
		why, what := WhyAll, reason.New(code, who, l.ID)
		if s, found := r.searchFor(l); found {
			why, what = WhySearch, reason.New("news/search", who, l.ID, s.Words)
		}
		r.notify(n, why, l.ID, what)
	}
	c, ok := r.newComment(n)
	if !ok {
		return
	}
	l, isListing := r.State.Listings.Get(c.About)
	p, isProposal := r.State.Proposals.Proposals.Get(c.About)
	why := WhyFollowed
	switch {
	case !isListing && !isProposal:
		return
	case isListing && r.isMe(l.Owner), isProposal && p.Author == r.Me.ID:
		why = WhyYours
	case r.hasCommented(c.About):
		why = WhyCommented
	}
	r.notify(n, why, c.About, reason.New(commentCode, n.by, c.About))
}

// newComment returns the comment that a record created, unless it is withdrawn or only links two parts of a thread.
func (r *notifier) newComment(n Notification) (listing.Comment, bool) {
	c, ok := r.State.Comments.Get(n.ID)
	return c, ok && !c.Withdrawn && !thread.IsLinkText(c.Text)
}

// hasCommented reports whether the user has commented on a listing or a proposal.
func (r *notifier) hasCommented(about record.ID) bool {
	type subjects map[record.ID]bool
	commented := Memo(r.View, func() subjects { return subjects{} })
	if _, known := commented[about]; !known {
		for c := range r.State.CommentsAbout(about) {
			if commented[about] = !c.Withdrawn && r.isMe(c.Owner); commented[about] {
				break
			}
		}
	}
	return commented[about]
}

func (r *notifier) readAdmission(n Notification, ref history.Ref) {
	a, err := member.ParseAdmission(r.Load(ref))
	if err != nil {
		return
	}
	if m, ok := r.State.People.Person(a.Request.Member()); ok && m.Admitted == n.ID {
		r.notify(n, WhyAll, m.ID, reason.New("news/came", m.ID, n.by))
	}
}

// notifyOfTransfer reports a payment or request to the user and, to a treasurer, a payment into the treasury.
func (r *notifier) notifyOfTransfer(n Notification) {
	p, ok := r.State.Ledger.Payments.Get(n.ID)
	if !ok || p.Status == ledger.StatusCancelled || p.Status == ledger.StatusDeclined {
		return
	}
	sum := reason.Amount{N: p.Amount, Unit: p.Unit}
	switch {
	case p.Asked && p.From == r.Me.ID && p.Status == ledger.StatusPending:
		what := reason.New("news/asks", p.To, sum)
		if p.By != p.To { // someone else entered it from a slip
			what = r.WithHelper(what, p.ID)
		}
		r.notify(n, WhyAccount, p.ID, what)
	case !p.Asked && p.To == r.Me.ID:
		r.notify(n, WhyAccount, p.ID, reason.New("news/pays", p.From, sum))
	case !p.Asked && p.To == r.State.People.Coop && r.Me.Holds(member.Treasurer):
		r.notify(n, WhyTreasurer, p.ID, reason.New("news/pays-in", p.From, sum))
	}
}

// notifyOfAnswer reports the answer to a payment or request that the user made, and the refusal of one that they
// entered as a helper.
func (r *notifier) notifyOfAnswer(n Notification, ref history.Ref) {
	var b ledger.AnswerBody
	if record.Unmarshal(r.Load(ref).Body, &b) != nil {
		return
	}
	p, ok := r.State.Ledger.Payments.Get(b.ID)
	helper, _ := r.State.People.Acted.Get(b.ID)
	if !ok || (p.By != r.Me.ID && (helper != r.Me.ID || p.Status != ledger.StatusDeclined)) {
		return
	}
	sum := reason.Amount{N: p.Amount, Unit: p.Unit}
	switch {
	case p.Status == ledger.StatusAccepted:
		r.notify(n, WhyAccount, p.ID, reason.New("news/accepted", n.by, sum))
	case p.Status == ledger.StatusDeclined && p.Asked && p.To != r.Me.ID && r.State.Ledger.StatedDay(p) != 0:
		r.notify(n, WhyAccount, p.ID, reason.New("news/declined-slip", n.by, sum, p.To))
	case p.Status == ledger.StatusDeclined && p.Asked:
		r.notify(n, WhyAccount, p.ID, reason.New("news/declined-request", n.by, sum))
	case p.Status == ledger.StatusDeclined:
		r.notify(n, WhyAccount, p.ID, reason.New("news/declined", n.by, sum))
	}
}

// AboutWhat returns the type of a notification's subject: "listing", "proposal", "payment", "member", or the kind of
// an [Item].
func (v *View) AboutWhat(id record.ID) string {
	s := v.State
	switch {
	case s.Listings.Has(id):
		return "listing"
	case s.Proposals.Proposals.Has(id):
		return "proposal"
	case s.Ledger.Payments.Has(id):
		return "payment"
	}
	if item, ok := v.Identify(id); ok {
		return item.Kind
	}
	return "member"
}
