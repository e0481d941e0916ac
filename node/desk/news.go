package desk

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/listing"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Why says for what reason somebody is told of something.
type Why string

// The reasons, the most pressing first.
const (
	WhyDue       Why = "due"       // it waits for them, and not for ever
	WhyAccount   Why = "account"   // it is their money
	WhyYours     Why = "yours"     // it is about an offer, need or proposal of theirs
	WhyCommented Why = "commented" // they said something there
	WhyFollowed  Why = "followed"  // they want to hear all of it
	WhyTreasurer Why = "treasurer"
	WhyAll       Why = "everybody" // everybody is told
)

const (
	// newsLook is how many records are looked through for news, the latest: what is older is no news.
	newsWindow = 2000

	// Document records of one device beyond its latest maxDocumentsPerDevice are taken for a bulk import. They do
	// not count towards newsLook, so that an import cannot push out older notifications. At most maxBulkRecords of
	// them are read, and at most maxScannedRecords records are passed in all.
	maxDocumentsPerDevice = 200
	maxBulkRecords        = 1800
	maxScannedRecords     = 50_000

	// newsMost is how much one answer tells.
	maxNews = 100

	// newsOfOne is how much of one kind by one person is told singly; what is beyond is a number. So who brings a
	// price list hides nothing else.
	maxNewsPerSource = 3
)

// News is something that happened, or that waits, and that this node's person is told of.
type News struct {
	Place int       // in this node's order of admission, of the record by which it came; 0: by time alone
	ID    record.ID // of that record; of what waits, its own
	Why   Why
	What  *reason.Reason
	About record.ID // a listing, a proposal, a payment or a person
	Time  time.Time // by its author's clock
	Until time.Time // when what waits ends; zero: it does not
	More  int       // others of the kind, about the same or by the same person
	New   bool      // it came, or began to press, since this person last looked

	by record.ID // whose doing it is, for newsOfOne
}

// Seen is up to where this node's person has seen what happened.
type Seen struct {
	_     struct{} `cbor:",toarray"`
	Place int      // of the last record that was here then
	Time  int64    // unix milliseconds
}

// Thread is a listing or a proposal of which this node's person wants to hear more than others do, or nothing.
type Thread struct {
	_    struct{} `cbor:",toarray"`
	ID   record.ID
	Loud bool // all that is said there; else nothing
}

// How much somebody hears of a thread.
const (
	Loud   = "loud"   // all that is said there
	Normal = "normal" // what concerns them
	Quiet  = "quiet"  // nothing
)

// Loudness lists them.
var Loudness = []string{Loud, Normal, Quiet}

// Hears says how much this node's person hears of a thread.
func (d *Desk) Hears(id record.ID) string {
	switch at, tuned := slices.BinarySearchFunc(d.Threads, id, Thread.compare); {
	case !tuned:
		return Normal
	case d.Threads[at].Loud:
		return Loud
	}
	return Quiet
}

// Lately remembers what happened until the co-op changes: to find out takes a look at many records.
type Lately struct {
	changed   uint64
	news      []News
	ending    []listing.Listing // of this node's person, open and with an end
	unsettled []Unsettled
}

// News returns what this node's person is told, first what waits and then the latest, and how much of it is
// new to them. Of syncing there is no news.
func (d *Desk) News() (all []News, fresh int) {
	if d.Me.ID == (record.ID{}) {
		return nil, 0
	}
	all = d.reminders()
	type heap struct {
		code string
		of   record.ID
		new  bool
	}
	told := map[heap][]int{} // where in all
	for _, n := range d.cachedNews().news {
		if !d.wants(n) {
			continue
		}
		n.New = n.Place > d.Seen.Place
		h, most := heap{n.What.Code, n.by, n.New}, maxNewsPerSource
		if n.What.Code == saidCode {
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

// wants reports whether this node's person wants to hear something, and may see it.
func (d *Desk) wants(n News) bool {
	for _, id := range []record.ID{n.ID, n.About} {
		if _, here := slices.BinarySearchFunc(d.Hidden, id, record.ID.Compare); here || d.State.Hidden.Has(id) {
			return false
		}
	}
	how := d.Hears(n.About)
	return how == Loud || how == Normal && n.Why != WhyFollowed
}

func (t Thread) compare(id record.ID) int { return t.ID.Compare(id) }

// reader finds out what happened.
type newsReader struct {
	*Desk
	news      []News
	ended     map[record.ID]bool
	decided   map[record.ID][]record.ID // proposals, by the act that decided them
	commented map[record.ID]bool        // where this node's person said something; nil before it is asked
}

// recent is what happened, looked for anew where the co-op changed.
func (d *Desk) cachedNews() *Lately {
	if d.Lately.changed != d.Coop.Changed() {
		*d.Lately = d.scanNews()
	}
	return d.Lately
}

// lately looks through the latest records, back to the one with which this computer came.
func (d *Desk) scanNews() Lately {
	out := Lately{changed: d.Coop.Changed(), unsettled: d.findUnsettled()}
	for l := range d.State.Shelf(listing.Ending) {
		if d.isMe(l.Owner) {
			out.ending = append(out.ending, l)
		}
	}
	h := d.Coop.History()
	came, in := h.IntroducedBy(d.Device)
	if !in {
		return out
	}
	r := &newsReader{Desk: d, ended: map[record.ID]bool{}, decided: map[record.ID][]record.ID{}}
	for _, p := range d.State.Proposals.Proposals.All() {
		if p.Status != proposal.StatusOpen {
			r.decided[p.Decided] = append(r.decided[p.Decided], p.ID)
		}
	}
	documents, ordinary, bulk := map[record.Key]int{}, 0, 0
	for i := h.Len() - 1; i > max(int(came), h.Len()-maxScannedRecords) && ordinary < newsWindow; i-- {
		ref := history.Ref(i)
		at := h.At(ref)
		if document.Creates(at.Kind) || document.Edits(at.Kind) {
			if documents[at.Device]++; documents[at.Device] > maxDocumentsPerDevice {
				if bulk++; bulk <= maxBulkRecords {
					r.read(ref)
				}
				continue
			}
		}
		ordinary++
		r.read(ref)
	}
	out.news = r.news
	return out
}

// isMe reports whether history knows this node's person as the owner of something.
func (d *Desk) isMe(owner record.ID) bool {
	m, ok := d.State.People.Person(owner)
	return ok && m.ID == d.Me.ID
}

// read finds out what one record did, as the co-op now stands.
func (r *newsReader) read(ref history.Ref) {
	at := r.Coop.History().At(ref)
	author, _ := r.State.People.Person(at.Owner)
	n := News{Place: int(ref) + 1, ID: at.ID, Time: time.UnixMilli(at.Time), by: author.ID}
	for _, id := range r.decided[at.ID] { // whatever it was that decided it
		r.notifyOutcome(n, id)
	}
	switch at.Kind {
	case proposal.KindCast, proposal.KindClose:
		r.readVote(n, at.Kind, ref)
	case member.KindSpare, member.KindRotate:
		r.readKeyChange(n, ref)
	}
	if author.ID == r.Me.ID {
		return // they know
	}
	switch at.Kind {
	case document.KindCreate:
		r.readDocument(n)
	case proposal.KindOpen:
		if p, ok := r.State.Proposals.Proposals.Get(at.ID); ok && p.Status == proposal.StatusOpen {
			r.notify(n, WhyAll, p.ID, reason.New("news/proposes", n.by, p.ID))
		}
	case member.KindAdmit:
		r.readAdmission(n, ref)
	case member.KindLeave:
		if author.Status == member.StatusLeft {
			r.notify(n, WhyAll, author.ID, reason.New("news/left", author.ID))
		}
	case ledger.KindTransfer, ledger.KindRequest, ledger.KindInstalment:
		r.readPayment(n)
	case ledger.KindAccept, ledger.KindDecline:
		r.readAnswer(n, ref)
	}
}

func (r *newsReader) notify(n News, why Why, about record.ID, what *reason.Reason) {
	n.Why, n.About, n.What = why, about, what
	r.news = append(r.news, n)
}

// rekeyed tells what may have been a thief's doing, also to whose computer signed it.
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

// countedLate tells the end of what a vote, or a teller, helped to decide who came here after others by
// whom it was decided: in the order of acts it stands before them.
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

// end tells how a proposal ended, once.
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
	pays := func(e proposal.Effect) bool { return e.Kind == proposal.EffectBudget }
	if p.Status == proposal.StatusPassed && r.Me.Holds(member.Treasurer) && slices.ContainsFunc(p.Effects, pays) {
		why, code = WhyTreasurer, "news/may-pay"
	}
	n.by = p.Author
	r.notify(n, why, id, reason.New(code, id))
}

// saidCode is the code of a comment: those about one thing are told as one.
const saidCode = "news/said"

func (r *newsReader) readDocument(n News) {
	if l, ok := r.State.Listings.Get(n.ID); ok && !l.Over(r.Now.UnixMilli()) {
		code := "news/offers"
		if l.Kind == listing.Need {
			code = "news/needs"
		}
		r.notify(n, WhyAll, l.ID, reason.New(code, n.by, l.ID))
	}
	c, ok := r.State.Comments.Get(n.ID)
	if !ok || c.Withdrawn {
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
	r.notify(n, why, c.About, reason.New(saidCode, n.by, c.About))
}

// talked reports whether this node's person said something about a thing.
func (r *newsReader) hasCommented(about record.ID) bool {
	if r.commented == nil {
		r.commented = map[record.ID]bool{}
		mine := map[record.ID]bool{}
		for _, c := range r.State.Comments.All() {
			me, known := mine[c.Owner]
			if !known {
				me = r.isMe(c.Owner)
				mine[c.Owner] = me
			}
			if me && !c.Withdrawn {
				r.commented[c.About] = true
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

// paid tells of a payment or a request to this node's person, and treasurers of what came into the treasury.
func (r *newsReader) readPayment(n News) {
	p, ok := r.State.Ledger.Payments.Get(n.ID)
	if !ok || p.Status == ledger.StatusCancelled || p.Status == ledger.StatusDeclined {
		return
	}
	sum := reason.Amount{N: p.Amount, Unit: p.Unit}
	switch {
	case p.Asked && p.From == r.Me.ID && p.Status == ledger.StatusPending:
		r.notify(n, WhyAccount, p.ID, reason.New("news/asks", p.To, sum))
	case !p.Asked && p.To == r.Me.ID:
		r.notify(n, WhyAccount, p.ID, reason.New("news/pays", p.From, sum))
	case !p.Asked && p.To == r.State.People.Coop && r.Me.Holds(member.Treasurer):
		r.notify(n, WhyTreasurer, p.ID, reason.New("news/pays-in", p.From, sum))
	}
}

// answered tells what became of a payment or request that this node's person began.
func (r *newsReader) readAnswer(n News, ref history.Ref) {
	var b ledger.AnswerBody
	if record.Unmarshal(r.Load(ref).Body, &b) != nil {
		return
	}
	p, ok := r.State.Ledger.Payments.Get(b.ID)
	if !ok || p.By != r.Me.ID {
		return
	}
	sum := reason.Amount{N: p.Amount, Unit: p.Unit}
	switch {
	case p.Status == ledger.StatusAccepted:
		r.notify(n, WhyAccount, p.ID, reason.New("news/accepted", n.by, sum))
	case p.Status == ledger.StatusDeclined && p.Asked:
		r.notify(n, WhyAccount, p.ID, reason.New("news/declined-request", n.by, sum))
	case p.Status == ledger.StatusDeclined:
		r.notify(n, WhyAccount, p.ID, reason.New("news/declined", n.by, sum))
	}
}

// AboutWhat says what kind of thing has an id that news is about: listing, proposal, payment or member.
func AboutWhat(s *coop.State, id record.ID) string {
	switch {
	case s.Listings.Has(id):
		return "listing"
	case s.Proposals.Proposals.Has(id):
		return "proposal"
	case s.Ledger.Payments.Has(id):
		return "payment"
	}
	return "member"
}
