package api

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"coop/crdt/ledger"
	"coop/crdt/listing"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
)

type (
	// Proposal is what the co-op decides, or decided.
	Proposal struct {
		ID         record.ID  `json:"id"`
		Title      string     `json:"title"`
		Text       string     `json:"text,omitempty"`
		TextUnread *Said      `json:"text_unread,omitempty"` // why its text cannot be shown
		TextID     *record.ID `json:"text_id,omitempty"`
		Rule       string     `json:"rule"`
		Status     string     `json:"status"`
		Author     Who        `json:"author"`
		Effects    []Effect   `json:"effects"`
		Opened     time.Time  `json:"opened"`
		ClosesAt   *time.Time `json:"closes_at"`
		DecidedBy  *record.ID `json:"decided_by,omitempty"` // the record that ended it
		Decided    *time.Time `json:"decided,omitempty"`    // by the clock of who signed what decided it
		// nobody waited for its time to be over: those who had not voted could not change it any more
		Early bool `json:"early,omitempty"`
		// open, and its time is over by this computer's clock: the tellers have to close it
		Over bool `json:"over,omitempty"`
		// how many count where it passes, or would pass now, whoever could vote when it was opened
		Members    int    `json:"members"`
		YesOfThem  int    `json:"yes_of_members"` // how many of them said yes
		Electorate int    `json:"electorate"`
		Needed     int    `json:"needed"`            // yes, to pass; 0 for a poll
		Turnout    int    `json:"turnout,omitempty"` // votes that a poll needs
		Yes        int    `json:"yes"`
		YesMinuted int    `json:"yes_minuted"` // of them, how many are in the minutes
		No         int    `json:"no"`
		Abstain    int    `json:"abstain"`
		Votes      []Vote `json:"votes,omitempty"`
		Silent     []Who  `json:"silent,omitempty"` // who has not voted yet
		Minuted    bool   `json:"minuted"`          // where it stands is final
		Waits      *Said  `json:"waits,omitempty"`
		// tellers whom it would put out, although they were re-seated since it was opened
		Unseats  []Who     `json:"unseats,omitempty"`
		Comments []Comment `json:"comments,omitempty"`
		// of who wrote more than 100 the latest are among them, and these are not
		MoreComments int    `json:"more_comments,omitempty"`
		Mine         *Mine  `json:"mine,omitempty"` // none where nobody looks at it
		Result       Result `json:"result"`         // the count of its votes
	}

	// Mine is what a proposal is to this node's person.
	Mine struct {
		Vote   string `json:"vote,omitempty"` // what they voted in time
		Reason string `json:"reason,omitempty"`
		Asked  bool   `json:"asked"` // it is open, and waits for their vote
		// where one proposal is asked for: why they cannot vote, and what else they can do
		NoVote   *Said `json:"no_vote,omitempty"`
		Withdraw bool  `json:"withdraw,omitempty"`
		Close    bool  `json:"close,omitempty"` // say, as a teller, that its time is over
	}

	// Opening is what a proposal would be that is not opened yet.
	Opening struct {
		Effects  []Effect  `json:"effects"`
		Rule     string    `json:"rule"`
		Voters   []Who     `json:"voters"`
		Needed   int       `json:"needed"`            // yes of them, to pass; 0 for a poll
		Turnout  int       `json:"turnout,omitempty"` // votes that a poll needs
		ClosesAt time.Time `json:"closes_at"`
		Result   Result    `json:"result"` // the count before any vote is cast
	}

	// Effect is what a proposal does when it passes.
	Effect struct {
		Kind   string       `json:"kind"`
		Does   *Said        `json:"does"`
		Who    []Who        `json:"who,omitempty"`
		Keys   []record.Key `json:"keys,omitempty"`   // computers that are to keep the minutes, one of each of Who
		Name   string       `json:"name,omitempty"`   // of an office, or a clause of the bylaws
		On     bool         `json:"on,omitempty"`     // the office is given, not taken
		Amount string       `json:"amount,omitempty"` // of a unit, or the number of a clause
		Unit   string       `json:"unit,omitempty"`
		Parts  uint32       `json:"parts,omitempty"` // in which a budget is paid
		Days   uint32       `json:"days,omitempty"`  // between them
		Text   string       `json:"text,omitempty"`
		Of     *Decision    `json:"of,omitempty"`     // whose budget line ends
		Doc    *record.ID   `json:"doc,omitempty"`    // the listing or comment that is erased, if there is one
		Erases string       `json:"erases,omitempty"` // whose that is and how it begins, while it is here
		// of a card that somebody gets new keys by, where one proposal was asked for
		Words  string `json:"words,omitempty"`
		Failed *Said  `json:"failed,omitempty"` // why it did not take place
	}

	// Vote is one vote of a member.
	Vote struct {
		ID       record.ID `json:"id"`
		Member   Who       `json:"member"`
		Option   string    `json:"option"`
		Reason   string    `json:"reason,omitempty"`
		Time     time.Time `json:"time"`
		Late     bool      `json:"late,omitempty"`
		Replaced bool      `json:"replaced,omitempty"` // by a later vote of theirs
		Waits    *Said     `json:"waits,omitempty"`
	}

	// Draft is a text that all may write along.
	Draft struct {
		ID    record.ID `json:"id"`
		Title string    `json:"title"`
		Text  string    `json:"text,omitempty"` // where it alone is asked for
		Owner Who       `json:"owner"`
		// where it alone is asked for: the version it has now, and what was changed in it in two ways
		// at the same time. The text has both, until somebody writes there
		Version []record.ID `json:"version,omitempty"`
		Apart   []Apart     `json:"apart,omitempty"`
		// where it alone is asked for: what was opened last with it, and not withdrawn
		Proposal *Decision `json:"proposal,omitempty"`
	}
)

type (
	// ProposalsQ asks for proposals, those opened last first.
	ProposalsQ struct {
		Status string `json:"status,omitempty"` // open, passed, rejected …; "": all
		Search string `json:"search,omitempty"` // words that all stand in its title or text
		About  string `json:"about,omitempty"`  // only what does something with this person: a name, or an id
		Page
	}
	// ProposalsA is an answer.
	ProposalsA struct {
		Proposals []Proposal `json:"proposals"`
		Next      string     `json:"next,omitempty"`
	}
	// OpeningQ asks what a proposal would be.
	OpeningQ struct {
		Effects []string `json:"effects,omitempty"` // as a proposal is opened with them
		Days    int      `json:"days,omitempty"`    // 0: as the bylaws say
	}
	// DraftsQ asks for drafts.
	DraftsQ struct{ Page }
	// DraftsA is an answer.
	DraftsA struct {
		Drafts []Draft `json:"drafts"`
		Next   string  `json:"next,omitempty"`
	}
)

func (v *View) proposals(q ProposalsQ) (out ProposalsA, err error) {
	newest := func(a, b *proposal.Proposal) int {
		return cmp.Or(cmp.Compare(v.sortable(b.Opened), v.sortable(a.Opened)), a.ID.Compare(b.ID))
	}
	page, err := pageOf(q.Page, newest, func(typed string) (*proposal.Proposal, error) {
		p, err := desk.FindProposal(v.State, typed)
		return &p, err
	})
	if err != nil {
		return out, err
	}
	var about member.Member
	if q.About != "" {
		if about, err = desk.FindMember(v.State, q.About); err != nil {
			return out, err
		}
	}
	query := listing.NewQuery(q.Search, "")
	offer := func(p *proposal.Proposal) {
		text, _ := v.State.Texts.Get(p.Doc)
		if query.Finds(p.Title, text.Text) && (q.About == "" || concerns(*p, about)) {
			page.offer(p)
		}
	}
	if q.Status == string(proposal.StatusOpen) {
		for _, p := range v.Open() {
			offer(p)
		}
	} else {
		for _, p := range v.State.Proposals.Proposals.All() {
			if q.Status == "" || q.Status == string(p.Status) {
				offer(new(p))
			}
		}
	}
	show := func(p *proposal.Proposal) Proposal { return v.proposal(*p) }
	out.Proposals, out.Next = shown(page, show, func(row Proposal) record.ID { return row.ID })
	return out, nil
}

// concerns reports whether a proposal does something with a person, or one of their computers.
func concerns(p proposal.Proposal, m member.Member) bool {
	return slices.ContainsFunc(p.Effects, func(e proposal.Effect) bool {
		return e.Member == m.ID || slices.Contains(e.Members, m.ID) ||
			slices.ContainsFunc(e.Keys, func(key record.Key) bool { return slices.Contains(m.Devices, key) })
	})
}

// proposed returns for each text the proposal that was opened last with it. One that was withdrawn is none: else
// anybody could take another's draft out of the list.
func (v *View) proposed() map[record.ID]proposal.Proposal {
	last := map[record.ID]proposal.Proposal{}
	for _, p := range v.State.Proposals.Proposals.All() {
		if p.Status != proposal.StatusWithdrawn && p.Opened >= last[p.Doc].Opened {
			last[p.Doc] = p
		}
	}
	return last
}

// drafts answers with the texts that were not proposed.
func (v *View) drafts(q DraftsQ) (out DraftsA, err error) {
	byID := func(a, b proposal.Text) int { return a.ID.Compare(b.ID) }
	find := func(typed string) (proposal.Text, error) { return desk.FindText(v.State, typed) }
	page, err := pageOf(q.Page, byID, find)
	if err != nil {
		return out, err
	}
	proposed := v.proposed()
	for _, t := range v.State.Texts.All() {
		if _, gone := proposed[t.ID]; !gone {
			page.offer(t)
		}
	}
	row := func(t proposal.Text) Draft { return Draft{ID: t.ID, Title: t.Title, Owner: v.who(t.Owner)} }
	out.Drafts, out.Next = shown(page, row, func(row Draft) record.ID { return row.ID })
	return out, nil
}

// draftOf answers with a text as it now stands, also by the id of its proposal.
func (v *View) draftOf(q IDQ) (Draft, error) {
	t, err := desk.FindText(v.State, q.ID)
	if err != nil {
		return Draft{}, err
	}
	out := Draft{ID: t.ID, Title: t.Title, Owner: v.who(t.Owner), Version: v.Coop.Library().Version(t.ID)}
	out.Text, out.Apart = v.reads(t.ID)
	if p, is := v.proposed()[t.ID]; is {
		out.Proposal = v.decision(p.ID)
	}
	return out, nil
}

func (v *View) proposalOf(q IDQ) (Proposal, error) {
	p, err := desk.FindProposal(v.State, q.ID)
	if err != nil {
		return Proposal{}, err
	}
	out := v.whole(p)
	out.Comments, out.MoreComments = v.comments(p.ID)
	if out.Mine != nil && p.Status == proposal.StatusOpen {
		v.fillMine(out.Mine, p)
	}
	return out, nil
}

// fillMine says what this node's person can do about an open proposal.
func (v *View) fillMine(out *Mine, p proposal.Proposal) {
	vote := record.Marshal(proposal.CastBody{Proposal: p.ID, Option: proposal.Abstain})
	if why := v.Coop.Try(v.Device, proposal.KindCast, vote); why != nil {
		out.NoVote = v.say(reason.Of(why))
	}
	name := record.Marshal(proposal.NameBody{Proposal: p.ID})
	out.Withdraw = v.Coop.Try(v.Device, proposal.KindWithdraw, name) == nil
	out.Close = p.TimeOver(v.Now.UnixMilli()) && p.Closable(v.State.People, v.Device) == nil
}

func (v *View) opening(q OpeningQ) (Opening, error) {
	return v.Opening(wish.OpenProposal{Effects: q.Effects, Days: q.Days})
}

// Opening previews the proposal that w would open.
func (v *View) Opening(w wish.OpenProposal) (out Opening, err error) {
	d, err := w.Terms(v.Desk)
	if err == nil {
		err = checkEffectNouns(v.Desk, d.Effects)
	}
	if err != nil {
		return out, err
	}
	people := v.State.People.Clone()
	people.Wake(v.Me.ID) // opening a proposal makes an inactive author active
	voters := proposal.Electorate(people, d.Effects)
	count := d.Rule.Count(proposal.Count{}, len(voters), len(voters), people.Bylaws.Number(member.Quorum))
	out = Opening{
		Effects: []Effect{}, Rule: string(d.Rule), Voters: v.whos(voters), ClosesAt: time.UnixMilli(d.ClosesAt).UTC(),
		Needed: count.Support.Needed, Turnout: count.Turnout.Needed, Result: v.result(d.Rule.Method(), count, count),
	}
	for _, e := range d.Effects {
		shown := v.effect(e)
		shown.Words = wordsOf(e)
		out.Effects = append(out.Effects, shown)
	}
	return out, nil
}

// whole is a proposal with its text and its votes. The words of each card in it take some 10 ms.
func (v *View) whole(p proposal.Proposal) Proposal {
	out := v.proposal(p)
	text, unread := desk.TextOf(v.Coop, p)
	if out.Text = text; unread != nil {
		out.TextUnread = v.say(reason.Of(unread))
	}
	for i, e := range p.Effects {
		out.Effects[i].Words = wordsOf(e)
	}
	v.fillVotes(&out, p)
	return out
}

func wordsOf(e proposal.Effect) string {
	if e.Kind != proposal.EffectRecover {
		return ""
	}
	return desk.WordsOf(e.Card)
}

func (v *View) proposal(p proposal.Proposal) Proposal {
	out := Proposal{
		ID: p.ID, Title: p.Title, Rule: string(p.Rule), Status: string(p.Status), Author: v.who(p.Author),
		TextID: idOf(p.Doc), Effects: []Effect{}, Opened: time.UnixMilli(p.Opened).UTC(), ClosesAt: timeOf(p.ClosesAt),
		Over: p.TimeOver(v.Now.UnixMilli()), Yes: p.Count.Yes, No: p.Count.No, Abstain: p.Count.Abstain,
	}
	t, _ := v.State.Proposals.Tally(v.State.People, p.ID)
	out.Members, out.YesOfThem = t.There.Members, t.There.Count.Yes
	out.Result = v.proposalResult(p, t.There)
	out.Electorate, out.Needed = out.Result.Electorate, out.Result.Support.Needed
	out.Turnout = out.Result.Turnout.Needed
	for i, e := range p.Effects {
		shown := v.effect(e)
		if i < len(p.Failed) {
			shown.Failed = v.say(&p.Failed[i])
		}
		out.Effects = append(out.Effects, shown)
	}
	minuted, ok := v.State.Minuted.Proposals.Proposals.Get(p.ID)
	out.Minuted, out.YesMinuted = ok && minuted.Status == p.Status, min(minuted.Count.Yes, p.Count.Yes)
	if ref, held := v.Coop.History().Find(p.Decided); held {
		act := v.Coop.History().At(ref)
		out.Decided, out.DecidedBy, out.Early = timeOf(act.Time), &act.ID, act.Kind == proposal.KindCast
	}
	out.Mine = v.mineOf(p)
	if !out.Minuted {
		act := p.ID
		if ok {
			act = p.Decided
		}
		out.Waits = v.waits(act)
	}
	if who := v.Unseats(p); who != nil {
		out.Unseats = v.whos(who)
	}
	return out
}

// mineOf is what a proposal is to this node's person; nil where there is none.
func (v *View) mineOf(p proposal.Proposal) *Mine {
	if v.Me.ID == (record.ID{}) {
		return nil
	}
	vote, voted := v.State.Proposals.Voted(p.ID, v.Me.ID)
	mayVote := slices.Contains(p.Voters, v.Me.ID) && !slices.Contains(p.Gone, v.Me.ID)
	return &Mine{Vote: string(vote.Option), Reason: vote.Reason,
		Asked: !voted && p.Status == proposal.StatusOpen && mayVote}
}

func (v *View) fillVotes(out *Proposal, p proposal.Proposal) {
	for _, voter := range p.Voters {
		ballot, voted := v.State.Proposals.Ballots.Get(proposal.BallotKey{Proposal: p.ID, Voter: voter})
		if !voted && !slices.Contains(p.Gone, voter) { // nobody waits for who is out
			out.Silent = append(out.Silent, v.who(voter))
		}
		for i, vote := range ballot.Votes {
			replaced := slices.ContainsFunc(ballot.Votes[i+1:],
				func(next proposal.Vote) bool { return next.Late == vote.Late })
			out.Votes = append(out.Votes, Vote{
				ID: vote.ID, Member: v.who(voter), Option: string(vote.Option), Reason: vote.Reason,
				Time: time.UnixMilli(vote.Time).UTC(), Late: vote.Late, Replaced: replaced, Waits: v.waits(vote.ID),
			})
		}
	}
}

// effect says what a proposal changes.
func (v *View) effect(e proposal.Effect) Effect {
	out := Effect{Kind: e.Kind, Does: v.say(e.Says(v.State.Ledger)), Keys: e.Keys, Name: e.Name, On: e.On,
		Text: e.Text, Parts: e.Parts, Days: e.Days, Of: v.decision(e.Proposal)}
	if e.Member != (record.ID{}) {
		out.Who = []Who{v.who(e.Member)}
	}
	if s := v.State; s.Listings.Has(e.Doc) || s.Comments.Has(e.Doc) || s.Erased.Has(e.Doc) {
		out.Doc = &e.Doc
		if is, err := v.erasure(IDQ{ID: e.Doc.String()}); err == nil && !is.Erased {
			out.Erases = fmt.Sprintf("%s: %.60q", is.Author.Name, cmp.Or(is.Title, is.Text))
		}
	}
	if len(e.Members) > 0 {
		out.Who = v.whos(e.Members)
	}
	for _, key := range e.Keys {
		d, _ := v.State.People.Devices.Get(key)
		out.Who = append(out.Who, v.who(d.Member))
	}
	if b, ok := v.State.Ledger.Budgets.Get(ledger.BudgetKey{Proposal: e.Proposal, Line: e.Line}); ok {
		out.Who = []Who{v.who(b.Line.Payee)}
	}
	switch {
	case e.Unit != "":
		out.Amount, out.Unit = v.amount(e.Amount, e.Unit), e.Unit
	case e.Kind == proposal.EffectBylaw && e.Text == "":
		out.Amount = strconv.FormatInt(e.Amount, 10)
	}
	return out
}
