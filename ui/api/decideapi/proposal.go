package decideapi

import (
	"cmp"
	"math"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/service"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/peers"
	"coop/node/service/tellers"
	"coop/node/view"
	"coop/sync/replica"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

type (
	// Proposal is a proposal with the state of its vote.
	Proposal struct {
		ID    record.ID `json:"id"`
		Title string    `json:"title"`
		// the version being voted on; only when one proposal is requested
		Text       string         `json:"text,omitempty"`
		TextUnread *api.Localized `json:"text_unread,omitempty"` // why its text cannot be shown
		TextID     *record.ID     `json:"text_id,omitempty"`
		Rule       string         `json:"rule"`   // ordinary, governance or constitutional
		Status     string         `json:"status"` // open, passed, rejected or withdrawn
		Author     api.Who        `json:"author"`
		Effects    []Effect       `json:"effects"`
		Opened     time.Time      `json:"opened"`
		ClosesAt   *time.Time     `json:"closes_at"`
		DecidedBy  *record.ID     `json:"decided_by,omitempty"` // the record that ended the vote
		// when it ended, by the clock of that record's author
		Decided *time.Time `json:"decided,omitempty"`
		// whether it ended before the deadline, because everyone had voted or the remaining votes could
		// not change the outcome
		Early bool `json:"early,omitempty"`
		// whether it is past its deadline by this computer's clock and waiting for the tellers to
		// close it
		Over bool `json:"over,omitempty"`
		// whether it is over, and its sole teller first waits to hear from voters. Votes count meanwhile
		AwaitsVoters bool `json:"awaits_voters,omitempty"`
		// whether everyone has voted, and the tellers have yet to close it; only when one proposal is requested
		AwaitsClose bool `json:"awaits_close,omitempty"`
		// for whom a sole teller waits, once any grace period is over too; only when one proposal is requested
		VoterWait *VoterWait `json:"voter_wait,omitempty"`
		// the sole teller who closed it while it was still waiting for voters
		ClosedEarlyBy *api.Who `json:"closed_early_by,omitempty"`
		// whether a voter's first ballot cannot be replaced, as in a board's secret vote on money
		BallotIsFinal bool `json:"ballot_is_final,omitempty"`
		// the number of members in the second count: at the decision, or now if it is open
		Members      int            `json:"members"`
		YesOfThem    int            `json:"yes_of_members"`    // how many of those members voted yes
		Electorate   int            `json:"electorate"`        // how many could vote, with any late voters
		Needed       int            `json:"needed"`            // the yes votes required, or 0 for a poll
		Turnout      int            `json:"turnout,omitempty"` // the votes required for a poll's quorum
		Yes          int            `json:"yes"`
		YesCommitted int            `json:"yes_minuted"` // how many yes votes are confirmed
		No           int            `json:"no"`
		Abstain      int            `json:"abstain"`
		Votes        []Vote         `json:"votes,omitempty"`
		Silent       []api.Who      `json:"silent,omitempty"` // the people who have not voted, except those who left
		Committed    bool           `json:"minuted"`          // whether its status is confirmed
		Waits        *api.Localized `json:"waits,omitempty"`  // what confirmation is waiting for
		// what it would let an always-on node do
		Powers []*api.Localized `json:"powers,omitempty"`
		// a warning that it is open and would pay a dividend above the surplus
		Excess *api.Localized `json:"excess,omitempty"`
		// consequences for people's money that its effects do not state, while it is open
		Cautions []*api.Localized `json:"cautions,omitempty"`
		// tellers whom it would remove although a forced change appointed them after it was opened
		Unseats  []api.Who     `json:"unseats,omitempty"`
		Comments []api.Comment `json:"comments,omitempty"`
		// how many comments are left out; only each author's latest 100 are included
		MoreComments int    `json:"more_comments,omitempty"`
		Mine         *Mine  `json:"mine,omitempty"` // absent if the node has no member
		Result       Result `json:"result"`         // the count of its votes

		DisplayTitle string `json:"display_title"` // Title, translated if it is automatic

		Attachments []booksapi.Attachment `json:"attachments,omitempty"` // only when one proposal is requested
		MayAttach   bool                  `json:"may_attach,omitempty"`  // whether the user can attach files

		// its type, such as simple, consent or elect. Yes, no and abstain count only the votes of a simple poll
		Type string `json:"type,omitempty"`
		Poll *Poll  `json:"poll,omitempty"` // absent if it was opened under rules version 1

		// set for a proposal against someone; only in a single-proposal response
		Hearing *Hearing `json:"hearing,omitempty"`

		Decider *Decider      `json:"decider,omitempty"`  // absent in a co-op without boards or classes
		ByClass []ClassResult `json:"by_class,omitempty"` // only in a single-proposal response

		Item *AgendaItem `json:"item,omitempty"` // set if a meeting must conclude it

		Secret *SecretPoll `json:"secret,omitempty"` // set if its ballots are encrypted

		Delivery api.Delivery `json:"delivery,omitzero"` // how far it has come, if the user opened it
	}

	// Mine is the relation of this node's member to a proposal.
	Mine struct {
		Vote   string `json:"vote,omitempty"` // their vote, if they cast one in time
		Reason string `json:"reason,omitempty"`
		Asked  bool   `json:"asked"` // whether it is open and waiting for their vote
		// why they cannot vote. This field and the following are set only when one proposal is
		// requested
		NoVote   *api.Localized `json:"no_vote,omitempty"`
		Withdraw bool           `json:"withdraw,omitempty"` // whether they can withdraw it
		Close    bool           `json:"close,omitempty"`    // whether they can close voting as a teller
		Amend    bool           `json:"amend,omitempty"`    // whether they can propose an amendment
		Proxy    *api.Who       `json:"proxy,omitempty"`    // whose ballot counts for them if they do not vote

		Extend      bool `json:"extend,omitempty"`       // whether they can move its deadline
		AddOption   bool `json:"add_option,omitempty"`   // whether they can add an option
		Remind      bool `json:"remind,omitempty"`       // whether they can remind those who have not voted
		NeedsSecond bool `json:"needs_second,omitempty"` // whether extending or withdrawing takes a second member
		Second      bool `json:"second,omitempty"`       // whether they can agree to the author's request

		Late *api.Localized `json:"late,omitempty"` // set if their last vote arrived too late to count
		// set if their vote does not count, because a meeting has counted the room instead
		LeftOut *api.Localized `json:"left_out,omitempty"`

		Delivery api.Delivery `json:"delivery,omitzero"` // how far their last vote has come

		// their last ballot in time, if the poll is not simple or was amended. It is set in lists too
		Ballot *Ballot `json:"ballot,omitempty"`
	}

	// Opening is the preview of a proposal that has not been opened.
	Opening struct {
		Effects  []Effect  `json:"effects"`
		Rule     string    `json:"rule"`
		Voters   []api.Who `json:"voters"`
		Needed   int       `json:"needed"`            // the yes votes required, or 0 for a poll
		Turnout  int       `json:"turnout,omitempty"` // the votes required for a poll's quorum
		ClosesAt time.Time `json:"closes_at"`
		Result   Result    `json:"result"` // the count before any vote is cast

		Duplicate *api.Decision `json:"duplicate,omitempty"` // an identical open proposal

		SlowVoters *api.Localized `json:"slow_voters,omitempty"` // a warning that some votes may arrive too late
		LeftOut    *api.Localized `json:"left_out,omitempty"`    // a warning that most members cannot vote

		Cautions []*api.Localized `json:"cautions,omitempty"` // consequences that its effects do not state

		Type string `json:"type"`
		Poll *Poll  `json:"poll,omitempty"` // absent under rules version 1
	}

	// Vote is one vote by a member.
	Vote struct {
		ID       record.ID      `json:"id"`
		Member   api.Who        `json:"member"`
		Option   string         `json:"option"`
		Reason   string         `json:"reason,omitempty"`
		Time     time.Time      `json:"time"`
		Late     bool           `json:"late,omitempty"`     // whether it came after the decision and does not count
		Replaced bool           `json:"replaced,omitempty"` // whether the member voted again afterwards
		Waits    *api.Localized `json:"waits,omitempty"`
		// its content, if the poll is not simple or was amended. Option is "ballot" if it marks options, and
		// "secret" if it is encrypted; it then has no marks or choices
		Ballot *Ballot `json:"ballot,omitempty"`
		// whether a board's chair and secretary recorded it from the room. Its ID is then that of their signature
		Recorded bool `json:"recorded,omitempty"`
	}
)

type (
	// ProposalsRequest requests a page of proposals, newest first.
	ProposalsRequest struct {
		Status string `json:"status,omitempty"` // open, passed, rejected or withdrawn; empty means all
		Search string `json:"search,omitempty"` // words that must all occur in the title or text
		About  string `json:"about,omitempty"`  // a name or id of a person whom an effect must concern
		Brief  bool   `json:"brief,omitempty"`  // whether to shorten long lists of new members; see more_who
		api.Page
	}
	// ProposalsResponse is a page of proposals.
	ProposalsResponse struct {
		Proposals []Proposal `json:"proposals"`
		Next      string     `json:"next,omitempty"`

		// set if a search may miss records that are still arriving
		Incomplete *api.Localized `json:"incomplete,omitempty"`
	}
	// OpeningRequest requests the preview of a proposal.
	OpeningRequest struct {
		Effects []string `json:"effects,omitempty"` // each as KIND:DETAILS, as when opening a proposal
		Days    int      `json:"days,omitempty"`    // the voting period; 0 uses the default of the bylaws
	}
)

// ListProposals returns a page of proposals. It is the handler of [ProposalsRoute].
func ListProposals(pr *api.Presenter, q ProposalsRequest) (ProposalsResponse, error) {
	effect := PresentEffect
	if q.Brief {
		effect = briefEffect
	}
	return listProposals(pr, q, func(p proposal.Proposal) Proposal { return describeProposal(pr, p, effect) })
}

// ListProposalTitles is like [ListProposals], but fills in only the ID and the display title. It counts no votes.
func ListProposalTitles(pr *api.Presenter, q ProposalsRequest) (ProposalsResponse, error) {
	return listProposals(pr, q, func(p proposal.Proposal) Proposal {
		return Proposal{ID: p.ID, DisplayTitle: pr.DisplayTitle(p)}
	})
}

func listProposals(
	pr *api.Presenter, q ProposalsRequest, present func(proposal.Proposal) Proposal,
) (out ProposalsResponse, err error) {
	page, err := api.NewPager(q.Page, api.RankedID.Compare, func(typed string) (api.RankedID, error) {
		p, err := view.FindProposal(pr.State, typed)
		return api.RankedID{Rank: pr.SortableTime(p.Opened), ID: p.ID}, err
	})
	if err != nil {
		return out, err
	}
	var about member.Member
	if q.About != "" {
		if about, err = view.FindMember(pr.State, q.About); err != nil {
			return out, err
		}
	}
	hasWords := proposalMatcher(pr, q.Search)
	out.Incomplete = pr.SearchWarning(q.Search)
	wanted := func(id record.ID) bool {
		if !hasWords(id) {
			return false
		}
		p, _ := pr.State.Proposals.Proposals.Get(id)
		return (q.About == "" || targetsMember(p, about)) && !view.PartOfFounding(pr.State, p)
	}
	rows := proposalsWithStatus(pr, proposal.Status(q.Status))
	for ; len(rows) > 0 && pr.SortableTime(rows[0].Rank) != rows[0].Rank; rows = rows[1:] { // dated in the future
		if wanted(rows[0].ID) {
			page.Offer(api.RankedID{Rank: pr.SortableTime(rows[0].Rank), ID: rows[0].ID})
		}
	}
	api.OfferRanked(page, rows, wanted)
	show := func(row api.RankedID) Proposal {
		p, _ := pr.State.Proposals.Proposals.Get(row.ID)
		return present(p)
	}
	out.Proposals, out.Next = api.ConvertPage(page, show, func(row Proposal) record.ID { return row.ID })
	return out, nil
}

// targetsMember reports whether an effect of p targets m or one of m's computers.
func targetsMember(p proposal.Proposal, m member.Member) bool {
	return slices.ContainsFunc(p.Effects, func(e proposal.Effect) bool {
		return e.Member == m.ID || slices.Contains(e.Members, m.ID) ||
			slices.ContainsFunc(e.Keys, func(key record.Key) bool { return slices.Contains(m.Devices, key) })
	})
}

// GetProposal returns one proposal with all its votes. It is the handler of [ProposalRoute].
func GetProposal(pr *api.Presenter, q api.IDRequest) (Proposal, error) {
	out, _, err := AbridgedProposal(pr, q, math.MaxInt)
	return out, err
}

// AbridgedProposal is like [ProposalRoute], but if a poll with options counts more than maxBallots ballots, it leaves
// out the counted ones that give no reason. It reports whether it did.
func AbridgedProposal(pr *api.Presenter, q api.IDRequest, maxBallots int) (out Proposal, abridged bool, err error) {
	p, err := view.FindProposal(pr.State, q.ID)
	if err != nil {
		return out, false, err
	}
	out = proposalWithoutVotes(pr, p)
	abridged = out.Result.Shape != string(tally.One) && out.Result.Cast > maxBallots &&
		(out.Item == nil || !out.Item.InRoom) && out.Secret == nil
	fillVotes(pr, &out, p, abridged)
	out.Attachments, out.MayAttach = booksapi.Papers(pr, p.ID), pr.State.CheckAttach(pr.Me, p.ID) == nil
	out.Comments, out.MoreComments = pr.Comments(p.ID)
	out.Hearing, out.ByClass = describeHearing(pr, p, out.Comments), resultsByClass(pr, p, out.Result)
	out.VoterWait = describeVoterWait(pr, p)
	s := pr.State.Proposals
	out.AwaitsClose = s.Unclosed(p.ID) && s.AllVoted(p, s.PollOf(p.ID))
	if out.Mine != nil && p.Status == proposal.StatusOpen {
		fillMine(pr, out.Mine, p)
		out.Mine.Close = out.Mine.Close || (out.VoterWait != nil && out.VoterWait.Here)
	}
	if out.Mine != nil && out.Secret != nil {
		fillOwnSecrecy(pr, out.Secret, p)
	}
	return out, abridged, nil
}

// ProposalTotals is like [ProposalRoute] without the list of votes and the discussion.
func ProposalTotals(pr *api.Presenter, q api.IDRequest) (Proposal, error) {
	p, err := view.FindProposal(pr.State, q.ID)
	if err != nil {
		return Proposal{}, err
	}
	return proposalWithoutVotes(pr, p), nil
}

// fillMine sets what this node's member can do about an open proposal.
func fillMine(pr *api.Presenter, out *Mine, p proposal.Proposal) {
	proposals := pr.State.Proposals
	poll := proposals.PollOf(p.ID)
	if why := tryVoting(pr, p, poll); why != nil {
		out.NoVote = pr.Localize(reason.Of(why))
	} else if proposals.AfterConclusion(p, poll, pr.Me.ID) {
		out.NoVote = pr.Localize(reason.New("room/concluded"))
	} else if !proposals.AcceptsVotes(p.ID) &&
		(!proposals.JoinsRoom(poll, pr.Me.ID) || decide.VotingStopped(pr.View, p)) {
		out.NoVote = pr.Localize(reason.New("vote/closed"))
		if poll.Procedure.InRoom {
			out.NoVote = pr.Localize(reason.New("room/concluded"))
		}
	}
	out.Amend = out.NoVote == nil && proposals.Amendable(p) == nil
	if g, ok := proposals.Grants.Get(pr.Me.ID); ok && g.Covers(poll) && slices.Contains(p.Voters, g.Holder) {
		out.Proxy = new(pr.Who(g.Holder))
	}
	name := record.Marshal(proposal.NameBody{Proposal: p.ID})
	out.Withdraw = pr.Coop.Try(pr.Device, proposal.KindWithdraw, name) == nil
	due := (p.TimeOver(pr.Now.UnixMilli()) && !proposals.Items.Has(p.ID)) || proposals.AllVoted(p, poll)
	if poll.Encrypted() && decide.VotingStopped(pr.View, p) { // the meeting has no result until the close
		_, closing, _ := decide.ItemTimes(pr.View, p)
		due = !pr.Now.Before(closing)
	}
	out.Close = due && p.Closable(pr.State.People, pr.Device) == nil && proposals.Unclosed(p.ID) &&
		decide.WhyItemStaysOpen(pr.View, p) == nil
	fillOwnManagement(pr, out, p)
}

// tryVoting returns why the user cannot vote on p, or nil.
func tryVoting(pr *api.Presenter, p proposal.Proposal, poll proposal.Poll) error {
	if poll.Procedure.Secret {
		return decide.CheckSecretBallot(pr.View, p, pr.Me.ID)
	}
	kind, vote := poll.BallotRecord(poll.Revision, anyMarks(poll), "-")
	return cmp.Or(decide.CheckEntitled(pr.View, p), pr.Coop.Try(pr.Device, kind, vote),
		decide.CheckBallotOffered(pr.View, p))
}

// anyMarks returns a valid ballot, with which to try whether someone may vote.
func anyMarks(poll proposal.Poll) []int {
	switch {
	case poll.Simple():
		return []int{tally.MarkAbstain}
	case poll.Type == tally.TypeRank:
		return slices.Repeat([]int{1}, len(poll.Choices))
	case poll.Type.Shape() == tally.Numbers:
		return make([]int, len(poll.Choices))
	}
	return []int{0}
}

func previewProposal(pr *api.Presenter, q OpeningRequest) (Opening, error) {
	return PresentOpening(pr, decide.OpenProposal{Effects: q.Effects, Days: q.Days})
}

// PresentOpening previews the proposal that cmd would open.
func PresentOpening(pr *api.Presenter, cmd decide.OpenProposal) (out Opening, err error) {
	d, err := cmd.PollTerms(service.NewAuthor(pr.View))
	if err == nil {
		err = checkEffectNouns(pr.View, proposal.AllEffects(d.Effects, d.Choices))
	}
	if err == nil && d.Type != tally.TypeSimple {
		untitled := d
		untitled.Title = cmp.Or(d.Title, "-") // a preview needs no title
		err = untitled.Check()
	}
	if err != nil {
		return out, err
	}
	people := pr.State.People.Clone()
	people.Wake(pr.Me.ID) // opening a proposal makes an inactive author active
	p, poll, err := pr.State.Proposals.Preview(people, d)
	if err != nil {
		return out, err
	}
	voters := p.Voters
	count := poll.Result(p)
	out = Opening{
		Effects: []Effect{}, Rule: string(d.Rule), Voters: pr.Whos(voters), ClosesAt: time.UnixMilli(p.ClosesAt).UTC(),
		Needed: count.Support.Needed, Turnout: count.Turnout.Needed,
		Result: PresentResult(pr, methodOf(p, poll), count, count),
	}
	nameElectorate(pr, &out.Result, p, poll)
	if says, most := DescribeLeftOut(pr, p, poll); most {
		out.LeftOut = says
	}
	out.Type = string(d.Type)
	if people.Has(member.Polls) {
		out.Poll = describePoll(pr, p, poll)
	}
	if !poll.Simple() {
		out.Result = describePollCount(pr, p, poll, poll.CountNothing(p))
		out.Needed, out.Turnout = out.Result.Support.Needed, out.Result.Turnout.Needed
	}
	p.Status = proposal.StatusOpen
	out.Cautions = api.AppendEach(nil, service.Cautions(pr.View, p), pr.Localize)
	out.SlowVoters = pr.Localize(peers.SlowVoters(pr.View, p, poll))
	if same := decide.DuplicateProposal(pr.View, d.Title, d.Effects); same != nil {
		out.Duplicate = &api.Decision{ID: same.ID, Title: pr.DisplayTitle(*same)}
	}
	for _, e := range d.Effects {
		shown := PresentEffect(pr, e)
		shown.Words = verificationCode(e)
		out.Effects = append(out.Effects, shown)
	}
	return out, nil
}

// FullProposal returns p with its text and votes. Each verification code in it takes about 10
// ms to derive.
func FullProposal(pr *api.Presenter, p proposal.Proposal) Proposal {
	out := proposalWithoutVotes(pr, p)
	fillVotes(pr, &out, p, false)
	return out
}

// proposalWithoutVotes is like [FullProposal], but does not list the votes.
func proposalWithoutVotes(pr *api.Presenter, p proposal.Proposal) Proposal {
	out := PresentProposal(pr, p)
	text, unread := view.TextOf(pr.Coop, p)
	out.Text = text
	if unread != nil {
		out.TextUnread = pr.Localize(reason.Of(unread))
	}
	for i, e := range p.Effects {
		out.Effects[i].Words = verificationCode(e)
		out.Effects[i].Applicants = describeApplicants(pr, p, e)
	}
	if out.Poll != nil {
		fillManagement(pr, out.Poll, p)
		out.Poll.Amendments, out.Poll.MoreAmendments = describeAmendments(pr, p)
		for _, proxy := range pr.State.Proposals.PollOf(p.ID).Proxies {
			counted := ProxyVote{Voter: pr.Who(proxy.Voter), Holder: pr.Who(proxy.Holder)}
			out.Poll.Proxies = append(out.Poll.Proxies, counted)
		}
	}
	return out
}

// PresentProposal converts p for a list. [FullProposal] adds its text and votes.
func PresentProposal(pr *api.Presenter, p proposal.Proposal) Proposal {
	return describeProposal(pr, p, PresentEffect)
}

// describeProposal converts p for a list, and its effects with the given function.
func describeProposal(
	pr *api.Presenter, p proposal.Proposal, effect func(*api.Presenter, proposal.Effect) Effect,
) Proposal {
	out := Proposal{
		ID: p.ID, Title: p.Title, Rule: string(p.Rule), Status: string(p.Status), Author: pr.Who(p.Author),
		TextID: api.OptionalID(p.Doc), Effects: []Effect{}, Opened: time.UnixMilli(p.Opened).UTC(),
		ClosesAt: api.OptionalTime(p.ClosesAt),
		Over:     p.TimeOver(pr.Now.UnixMilli()), Yes: p.Count.Yes, No: p.Count.No, Abstain: p.Count.Abstain,
		DisplayTitle: pr.DisplayTitle(p),
	}
	fillCount(pr, &out, p)
	out.AwaitsVoters = out.Over && len(replica.AwaitedVoters(pr.State, p)) > 0
	if teller, early := decide.ClosedEarly(pr.View, p); early {
		out.ClosedEarlyBy = new(pr.Who(teller))
	}
	poll := pr.State.Proposals.PollOf(p.ID)
	if poll.Encrypted() {
		fillSecrecy(pr, &out, p, poll)
		out.BallotIsFinal = decide.BallotIsFinal(pr.View, p)
	}
	explainEnding(pr, &out.Result, p, poll)
	if poll.Conduct.Applies && poll.Type.Motion() && !poll.Procedure.InRoom {
		out.Result.OwnVotesNeeded = poll.Conduct.Least
	}
	out.Decider = describeDecider(pr, p)
	out.Electorate, out.Needed = out.Result.Electorate, out.Result.Support.Needed
	out.Turnout = out.Result.Turnout.Needed
	for i, e := range p.Effects {
		shown := effect(pr, e)
		if i < len(p.Failed) {
			shown.Failed = pr.Localize(&p.Failed[i])
		}
		out.Effects = append(out.Effects, shown)
	}
	committed, ok := pr.State.Committed.Proposals.Proposals.Get(p.ID)
	out.Committed, out.YesCommitted = ok && committed.Status == p.Status, min(committed.Count.Yes, p.Count.Yes)
	if ref, held := pr.Coop.History().Find(p.Decided); held {
		act := pr.Coop.History().At(ref)
		out.Decided, out.DecidedBy = api.OptionalTime(act.Time), &act.ID
		closed := len(p.Closers)+len(poll.Lot) > 0 || act.Kind == proposal.KindShare
		byBallot := act.Kind == proposal.KindCast || act.Kind == proposal.KindBallot
		out.Early = act.Time < p.ClosesAt && (byBallot || (closed && pr.State.Proposals.AllVoted(p, poll)))
	}
	out.Mine = ownRelation(pr, p)
	out.Delivery = pr.OwnActDelivery(p.ID)
	out.Item = describeItem(pr, &out, p)
	if !out.Committed {
		act := poll.Began
		if ok {
			act = p.Decided
		}
		out.Waits = pr.PendingReason(act)
	}
	for _, power := range computer.HostPowers(pr.View,
		proposal.AllEffects(p.Effects, pr.State.Proposals.PollOf(p.ID).Choices)) {
		out.Powers = append(out.Powers, pr.Localize(power))
	}
	out.Excess = booksapi.DescribeExcess(pr, p)
	out.Cautions = api.AppendEach(nil, service.Cautions(pr.View, p), pr.Localize)
	if who := tellers.Unseats(pr.View, p); who != nil {
		out.Unseats = pr.Whos(who)
	}
	return out
}

// fillCount sets the type of p and the count of its votes.
func fillCount(pr *api.Presenter, out *Proposal, p proposal.Proposal) {
	poll := pr.State.Proposals.PollOf(p.ID)
	out.Type = string(poll.Type)
	if pr.State.Proposals.Polls.Has(p.ID) {
		out.Poll = describePoll(pr, p, poll)
	}
	if poll.Simple() {
		there := pr.State.Proposals.Membership(pr.State.People, p)
		out.Members, out.YesOfThem = there.Members, there.Count.Yes
		out.Result = proposalResult(pr, p, there)
		return
	}
	out.Result, out.Members = pollResult(pr, p, poll), len(p.Voters)
	if out.Result.Current != nil {
		out.Members = out.Result.Current.Members
	}
	out.Over = out.Over && !out.Poll.AwaitsLot
}

// ownRelation returns the relation of this node's member to p, or nil if the node has no
// member.
func ownRelation(pr *api.Presenter, p proposal.Proposal) *Mine {
	if pr.Me.ID == (record.ID{}) {
		return nil
	}
	vote, _ := pr.State.Proposals.Voted(p.ID, pr.Me.ID)
	out := &Mine{Vote: string(vote.Option), Reason: vote.Reason, Asked: decide.AwaitsVote(pr.View, p)}
	if decide.VotedLate(pr.View, p) {
		out.Late = pr.Localize(reason.New("journey/vote-late"))
	}
	if decide.VoteLeftOut(pr.View, p) {
		out.LeftOut = pr.Localize(reason.New("room/vote-left-out"))
	}
	if last, voted := pr.State.Proposals.LastVote(p.ID, pr.Me.ID); voted {
		out.Ballot = newBallotWriter(pr, p.ID).ballot(last)
	}
	if b, _ := pr.State.Proposals.Ballots.Get(proposal.BallotKey{Proposal: p.ID, Voter: pr.Me.ID}); len(b.Votes) > 0 {
		last := b.Votes[len(b.Votes)-1].ID
		out.Delivery = pr.ActDelivery(last, pr.State.InLog(last))
	}
	return out
}

// fillVotes lists the votes and the silent voters. If abridged, a counted vote is listed only if it gives a reason.
func fillVotes(pr *api.Presenter, out *Proposal, p proposal.Proposal, abridged bool) {
	writer := newBallotWriter(pr, p.ID)
	confirms := func(voter record.ID, vote proposal.Vote) bool { // see [AgendaItem.Witnesses]
		return vote.Late && len(p.Effects) > 1 && decide.ConfirmsForBoard(pr.View, p, voter, vote)
	}
	if s := pr.State.Proposals; writer.poll.Encrypted() && s.Unclosed(p.ID) && s.Grants.Len() > 0 { // as in its turnout
		_, writer.poll.Proxies = s.Forecast(pr.State.People, p)
	}
	for _, voter := range p.Voters {
		if c := writer.poll.Conduct; writer.poll.Procedure.InRoom && !(c.Reopened && writer.poll.WasAbsent(voter)) {
			continue // papers have no names, and replace the signed ballots
		}
		ballot, voted := pr.State.Proposals.Ballots.Get(proposal.BallotKey{Proposal: p.ID, Voter: voter})
		if voted && writer.poll.Revision > 1 {
			_, voted = pr.State.Proposals.Voted(p.ID, voter)
		}
		if vote, ok := pr.State.Proposals.RecordedVote(writer.poll, voter); ok {
			item, _ := pr.State.Proposals.Items.Get(p.ID)
			_, signed := pr.State.Proposals.Voted(p.ID, voter)
			out.Votes, voted = append(out.Votes, Vote{
				ID: item.Close.Record, Member: pr.Who(voter), Option: string(vote.Option), Reason: vote.Reason,
				Time: time.UnixMilli(vote.Time).UTC(), Replaced: signed, Ballot: writer.ballot(vote), Recorded: true,
			}), true
		}
		if _, proxied := writer.poll.HolderFor(voter); !voted && !proxied && !slices.Contains(p.Gone, voter) {
			out.Silent = append(out.Silent, pr.Who(voter))
		}
		for i, vote := range ballot.Votes {
			replaced := slices.ContainsFunc(ballot.Votes[i+1:],
				func(next proposal.Vote) bool { return next.Late == vote.Late })
			if confirms(voter, vote) || (abridged && !replaced && !vote.Late && vote.Reason == "") {
				continue
			}
			out.Votes = append(out.Votes, Vote{
				ID: vote.ID, Member: pr.Who(voter), Option: string(vote.Option), Reason: vote.Reason,
				Time: time.UnixMilli(vote.Time).UTC(), Late: vote.Late, Replaced: replaced,
				Waits: pr.PendingReason(vote.ID), Ballot: writer.ballot(vote),
			})
		}
	}
}
