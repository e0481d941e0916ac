package desk

import (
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
	// newsWindow is how many of the latest records are read for notifications.
	newsWindow = 2000

	// Document records of one device beyond its latest maxDocumentsPerDevice are taken for a bulk import. They do not
	// count towards newsWindow, so that an import cannot push out older notifications. At most maxBulkRecords of them
	// are read, and at most maxScannedRecords records are visited in all.
	maxDocumentsPerDevice = 200
	maxBulkRecords        = 1800
	maxScannedRecords     = 50_000

	// maxKeptActBytes bounds the bodies that [Desk.keepingActs] holds together.
	maxKeptActBytes = 4 << 20

	// maxNews bounds the result of [Desk.News].
	maxNews = 100

	// maxNewsPerSource is how many notifications of one kind from one person are listed. The rest are only counted, so
	// that a price list hides nothing else.
	maxNewsPerSource = 3
)

// News is a notification about an event or a reminder.
type News struct {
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

	by       record.ID // who caused it, see maxNewsPerSource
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
func (d *Desk) Hears(id record.ID) string {
	switch at, tuned := slices.BinarySearchFunc(d.Threads, id, Thread.compare); {
	case !tuned:
		return Normal
	case d.Threads[at].Loud:
		return Loud
	}
	return Quiet
}

// Lately caches the notifications until the co-op changes, because finding them reads many records.
type Lately struct {
	changed   uint64 // the value of [coop.Coop.Changed] for which the cache is valid
	news      []News
	ending    []listing.Listing // the user's open listings that have an expiry date
	unsettled []Unsettled
	acts      map[record.ID]*record.Record // see [Desk.keepingActs]

	inbox   *inbox     // outlasts changes that leave the messages as they are
	inboxOf record.Key // the root key of the user for whom it was read
	roster  lazyRoster // see [Desk.Labels]

	derived map[string]derived // see [Derive]
}

// News returns the user's notifications and how many of them are new. Reminders come first, then events from the
// latest back. Syncing causes no notifications.
func (d *Desk) News() (all []News, fresh int) {
	if d = d.Own(); d.Me.ID == (record.ID{}) {
		return nil, 0
	}
	all = d.reminders()
	type heap struct {
		code    string
		of      record.ID
		new     bool
		pending bool
	}
	told := map[heap][]int{} // indexes into all
	for _, n := range d.cachedNews().news {
		if !d.wants(n) {
			continue
		}
		n.New = n.Place > d.Seen.Place && !n.answered
		h, most := heap{n.What.Code, n.by, n.New, n.Pending}, maxNewsPerSource
		if n.What.Code == commentCode {
			h.of, most = n.About, 1
		}
		if at := told[h]; len(at) >= most {
			all[at[most-1]].More++
			continue
		}
		if len(all) < maxNews {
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
func (d *Desk) wants(n News) bool {
	for _, id := range []record.ID{n.ID, n.About} {
		if _, here := slices.BinarySearchFunc(d.Hidden, id, record.ID.Compare); here || d.State.Hidden.Has(id) {
			return false
		}
	}
	how := d.Hears(n.About)
	return how == Loud || (how == Normal && n.Why != WhyFollowed)
}

func (t Thread) compare(id record.ID) int { return t.ID.Compare(id) }

// newsReader turns records into notifications.
type newsReader struct {
	*Desk
	news      []News
	ended     map[record.ID]bool        // proposals whose outcome was already reported
	decided   map[record.ID][]record.ID // proposals by the record that decided them
	commented map[record.ID]bool        // by subject, the results of hasCommented
	accepted  map[record.ID]bool        // the payments that the user accepted in the records read so far

	automaticSteps map[record.ID][]News // see readAutomaticSteps; built on first use
}

// cachedNews returns the cache, after refreshing it if the co-op has changed.
func (d *Desk) cachedNews() *Lately {
	if d = d.Own(); d.Lately.changed != d.Coop.Changed() {
		*d.Lately = d.scanNews()
	}
	return d.Lately
}

// scanNews reads the latest records, but none older than the one that added this device.
func (d *Desk) scanNews() Lately {
	out := Lately{changed: d.Coop.Changed(), unsettled: d.findUnsettled()}
	out.inbox = d.Lately.inbox
	out.inboxOf = d.Lately.inboxOf
	out.roster = d.Lately.roster
	out.derived = d.Lately.derived
	for l := range d.State.Shelf(listing.Ending) {
		if d.isMe(l.Owner) && !ListingOver(d.State, &l, time.Time{}) { // whatever its expiry
			out.ending = append(out.ending, l)
		}
	}
	h := d.Coop.History()
	came, in := h.IntroducedBy(d.Device)
	if !in {
		return out
	}
	d = d.keepingActs(&out)
	r := &newsReader{Desk: d, ended: map[record.ID]bool{}, decided: map[record.ID][]record.ID{}}
	for _, p := range d.State.Proposals.Proposals.All() {
		if p.Status != proposal.StatusOpen {
			r.ended[p.ID] = PartOfFounding(d.State, p)
			r.decided[p.Decided] = append(r.decided[p.Decided], p.ID)
		}
	}
	readers := []*newsReader{r}
	for _, theirs := range d.households() {
		readers = append(readers, &newsReader{Desk: theirs, ended: maps.Clone(r.ended)})
	}
	read := func(ref history.Ref) {
		for _, r := range readers {
			r.read(ref)
		}
	}
	documents := map[record.Key]int{}
	ordinary := 0
	bulk := 0
	for i := h.Len() - 1; i > max(int(came), h.Len()-maxScannedRecords) && ordinary < newsWindow; i-- {
		ref := history.Ref(i)
		at := h.At(ref)
		if at.Kind == document.KindEditText { // these notify nobody, and an hour's typing makes hundreds
			if len(r.decided[at.ID]) > 0 {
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
		r.news = d.withHouseholds(r.news, other.news)
	}
	out.news = r.news
	return out
}

// keepingActs returns a view that loads acts from the previous scan if it can, and keeps them in next. Each scan reads
// nearly the same records, and the store is the slowest part of that. Documents can be erased, so they are not kept.
func (d *Desk) keepingActs(next *Lately) *Desk {
	view := *d
	previous := d.Lately.acts
	room := maxKeptActBytes
	next.acts = make(map[record.ID]*record.Record, len(previous))
	view.Load = func(ref history.Ref) *record.Record {
		r := previous[d.Coop.History().At(ref).ID]
		if r == nil {
			r = d.Load(ref)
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
func (d *Desk) isMe(owner record.ID) bool {
	m, ok := d.State.People.Person(owner)
	return ok && m.ID == d.Me.ID
}

// read adds the notifications for one record, judged by the current state.
func (r *newsReader) read(ref history.Ref) {
	at := r.Coop.History().At(ref)
	author, _ := r.State.People.Person(at.Owner)
	n := News{Place: int(ref) + 1, ID: at.ID, Time: time.UnixMilli(at.Time), by: author.ID}
	for _, id := range r.decided[at.ID] { // any kind of record can decide a proposal
		r.notifyOutcome(n, id)
	}
	r.readAct(n, at.Kind, ref)
}

// readAct adds the notifications for a record of a kind, which counts as an action of n.by.
func (r *newsReader) readAct(n News, kind string, ref history.Ref) {
	switch kind {
	case proposal.KindCast, proposal.KindClose:
		r.readVote(n, kind, ref)
	case member.KindSpare, member.KindRotate:
		r.readKeyChange(n, ref)
	}
	for _, t := range subjects {
		t.readNews(r, n, kind, ref)
	}
	if n.by == r.Me.ID {
		if kind == ledger.KindAccept {
			r.noteAcceptance(ref)
		}
		return // no notifications about the user's own actions
	}
	switch kind {
	case document.KindCreate:
		r.readDocument(n)
	case proposal.KindOpen, proposal.KindPoll:
		if p, ok := r.State.Proposals.Proposals.Get(n.ID); ok && p.Status == proposal.StatusOpen {
			r.notify(n, WhyAll, p.ID, reason.New("news/proposes", n.by, p.ID))
		}
	case member.KindAdmit:
		r.readAdmission(n, ref)
	case member.KindLeave:
		if author, _ := r.State.People.Members.Get(n.by); author.Status == member.StatusLeft {
			r.notify(n, WhyAll, n.by, reason.New("news/left", n.by))
		}
	case ledger.KindTransfer, ledger.KindRequest, ledger.KindInstalment, ledger.KindDated:
		r.readPayment(n)
	case ledger.KindAccept, ledger.KindDecline:
		r.readAnswer(n, ref)
	}
}

func (r *newsReader) notify(n News, why Why, about record.ID, what *reason.Reason) {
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
		n.Pending = (n.outcome && r.resultPending(about)) || (!n.outcome && !r.State.InMinutes(n.ID))
	}
	r.news = append(r.news, n)
}

// noteAcceptance remembers a payment that the user accepted. Records are read from the latest back, so it follows.
func (r *newsReader) noteAcceptance(ref history.Ref) {
	var b ledger.AnswerBody
	if record.Unmarshal(r.Load(ref).Body, &b) != nil {
		return
	}
	if r.accepted == nil {
		r.accepted = map[record.ID]bool{}
	}
	r.accepted[b.ID] = true
}

// readKeyChange reports a new spare phrase or a key rotation. It also notifies the owner of the signing device,
// because a thief may have used it.
func (r *newsReader) readKeyChange(n News, ref history.Ref) {
	if _, void := r.State.Problem(n.ID); void {
		return
	}
	if card, err := member.ParseCard(r.Load(ref).Body); err == nil {
		r.notify(n, WhyAll, card.Recovers, reason.New("news/rotated", card.Recovers))
	} else if n.by == r.Me.ID {
		r.notify(n, WhyYours, r.Me.ID, reason.New("news/spare"))
	}
}

// readVote reports the outcome of a proposal at a vote or a closing that helped to decide it. Such a record can arrive
// after the deciding record although it is ordered before it.
func (r *newsReader) readVote(n News, kind string, ref history.Ref) {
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
func (r *newsReader) notifyOutcome(n News, id record.ID) {
	p, ok := r.State.Proposals.Proposals.Get(id)
	if !ok || p.Status == proposal.StatusOpen || r.ended[id] {
		return
	}
	r.ended[id] = true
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

func (r *newsReader) readDocument(n News) {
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
func (r *newsReader) newComment(n News) (listing.Comment, bool) {
	c, ok := r.State.Comments.Get(n.ID)
	return c, ok && !c.Withdrawn && !thread.IsLinkText(c.Text)
}

// hasCommented reports whether the user has commented on a listing or a proposal.
func (r *newsReader) hasCommented(about record.ID) bool {
	if r.commented == nil {
		r.commented = map[record.ID]bool{}
	}
	if _, known := r.commented[about]; !known {
		for c := range r.State.CommentsAbout(about) {
			if r.commented[about] = !c.Withdrawn && r.isMe(c.Owner); r.commented[about] {
				break
			}
		}
	}
	return r.commented[about]
}

func (r *newsReader) readAdmission(n News, ref history.Ref) {
	a, err := member.ParseAdmission(r.Load(ref))
	if err != nil {
		return
	}
	if m, ok := r.State.People.Person(a.Card.Member()); ok && m.Admitted == n.ID {
		r.notify(n, WhyAll, m.ID, reason.New("news/came", m.ID, n.by))
	}
}

// readPayment reports a payment or request to the user and, to a treasurer, a payment into the treasury.
func (r *newsReader) readPayment(n News) {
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

// readAnswer reports the answer to a payment or request that the user made, and the refusal of one that they entered
// as a helper.
func (r *newsReader) readAnswer(n News, ref history.Ref) {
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
// a [Thing].
func AboutWhat(s *coop.State, id record.ID) string {
	switch {
	case s.Listings.Has(id):
		return "listing"
	case s.Proposals.Proposals.Has(id):
		return "proposal"
	case s.Ledger.Payments.Has(id):
		return "payment"
	}
	if thing, ok := Identify(s, id); ok {
		return thing.Kind
	}
	return "member"
}
