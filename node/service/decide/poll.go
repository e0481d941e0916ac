package decide

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/node/reminder"
	"coop/node/view"
)

// The kinds of tasks that concern polls.
const (
	TaskAnswerAmendment view.TaskKind = "answer-amendment" // accept or refuse amendments to the user's motion
	TaskOpenElection    view.TaskKind = "open-election"    // start an election whose nominations or mandate are ready
	TaskEndOfTerm       view.TaskKind = "end-of-term"      // call for nominations for a role whose term is ending
	TaskSecondChange    view.TaskKind = "second-change"    // agree that a proposal is extended or withdrawn
)

// PollSubject is the [view.Subject] of polls.
var PollSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskAnswerAmendment, Find: amendmentTasks},
		{Kind: TaskOpenElection, Find: openElectionTasks},
		{Kind: TaskEndOfTerm, Find: endOfTermTasks},
		{Kind: TaskSecondChange, Find: secondTasks, BeforeUpgrade: true},
	},
	Kinds:          []view.ItemKind{{Name: "discussion", Reminders: reminder.Other}},
	Identify:       identifyPoll,
	Search:         searchDiscussions,
	ComingDates:    comingPollDates,
	DescribeRecord: describePollRecord,
	Notify:         notifyOfPoll,
}

func comingPollDates(v *view.View) (all []view.UpcomingDate) {
	for _, p := range AwaitingVote(v) {
		if p.ClosesAt > v.Now.UnixMilli() {
			all = append(all,
				view.NewUpcomingDate("vote", p.ClosesAt, view.Item{Kind: "proposal", ID: p.ID, Title: p.Title}))
		}
	}
	return all
}

func describePollRecord(_ *view.View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case proposal.KindPoll:
		if b, ok := view.DecodeFields[proposal.PollBody](r); ok {
			return reason.New("record/proposes", b.Title)
		}
	case proposal.KindBallot:
		if b, ok := view.DecodeFields[proposal.BallotBody](r); ok {
			return reason.New("record/ballot", b.Poll)
		}
	case proposal.KindClosePoll:
		if b, ok := view.DecodeFields[proposal.ClosePollBody](r); ok {
			return reason.New("record/closes", []record.ID{b.Poll}, 1)
		}
	case proposal.KindReveal:
		if b, ok := view.DecodeFields[proposal.RevealBody](r); ok {
			return reason.New("record/reveals", b.Poll)
		}
	case proposal.KindAmend:
		if b, ok := view.DecodeFields[proposal.AmendBody](r); ok {
			return reason.New("record/amends", b.Poll)
		}
	case proposal.KindRefuse:
		if b, ok := view.DecodeFields[proposal.RefuseBody](r); ok {
			return reason.New("record/refuses-amendment", b.Poll)
		}
	case proposal.KindProxy:
		if b, ok := view.DecodeFields[proposal.ProxyBody](r); ok && b.Holder == (record.ID{}) {
			return reason.New("record/revokes-proxy")
		} else if ok {
			return reason.New("record/grants-proxy", b.Holder)
		}
	}
	_, what := readPollChange(r)
	return what
}

func notifyOfPoll(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if n.By == r.Me.ID {
		return
	}
	proposals := r.State.Proposals
	switch kind {
	case proposal.KindExtend, proposal.KindSecond, proposal.KindAddOption, proposal.KindRemind:
		notifyPollChange(r, n, r.Load(ref))
	case proposal.KindBallot:
		notifyObjection(r, n, r.Load(ref))
	case document.KindCreate:
		if c, _ := r.State.Comments.Get(n.ID); OpensDiscussion(r.State, c) && !c.Withdrawn {
			r.Notify(n, view.WhyAll, c.ID, reason.New("news/discussion", n.By, c.ID))
		}
	case document.KindCreateText:
		doc, _ := r.State.Documents.Get(n.ID)
		p, ok := proposals.Proposals.Get(doc.About)
		if ok && doc.Schema == proposal.AmendmentSchemaName && mayShowAmendment(r.View, p, doc) && p.Author == r.Me.ID {
			r.Notify(n, view.WhyYours, p.ID, reason.New("news/amendment", n.By, p.ID))
		}
	case proposal.KindAmend:
		b, _ := view.DecodeFields[proposal.AmendBody](r.Load(ref))
		if ruling, _ := proposals.Rulings.Get(amendmentKey(b.Poll, b.Amendment)); ruling.Record == n.ID {
			r.Notify(n, view.WhyAll, b.Poll, reason.New("news/amended", b.Poll))
		}
	case proposal.KindRefuse:
		b, _ := view.DecodeFields[proposal.RefuseBody](r.Load(ref))
		ruling, _ := proposals.Rulings.Get(amendmentKey(b.Poll, b.Amendment))
		if doc, _ := r.State.Documents.Get(b.Amendment); ruling.Record == n.ID && r.IsMe(doc.Owner) {
			r.Notify(n, view.WhyYours, b.Poll, reason.New("news/amendment-refused", n.By, b.Poll))
		}
	case proposal.KindProxy:
		if g, _ := proposals.Grants.Get(n.By); g.Record == n.ID && g.Holder == r.Me.ID {
			r.Notify(n, view.WhyYours, n.By, reason.New("news/proxy", n.By))
		}
	}
}

// pollOutcome words the end of a poll that neither passes nor fails a question. It returns nil for other proposals.
func pollOutcome(s *coop.State, p proposal.Proposal) *reason.Reason {
	switch poll := s.Proposals.PollOf(p.ID); {
	case poll.End == proposal.EndRunOff:
		return reason.New("news/run-off", p.ID)
	case poll.End == proposal.EndNoKey || poll.End == proposal.EndTooFew || poll.End == proposal.EndUnopened:
		return reason.New("news/uncounted", p.ID)
	case poll.Conduct.Applies && poll.LeftUndecided():
		return reason.New("news/undecided", p.ID)
	case !poll.Type.Motion() && p.Status != proposal.StatusWithdrawn:
		return reason.New("news/poll-ended", p.ID)
	}
	return nil
}

// ProposalsByText returns the latest proposal that uses each text. It ignores withdrawn
// proposals, because anyone could otherwise remove someone else's draft from the list.
// The result must not be modified.
func ProposalsByText(v *view.View) map[record.ID]proposal.Proposal {
	s := v.State.Proposals
	version := [2]any{s.Proposals.Identity(), s.Polls.Identity()}
	return view.Derive(v, "proposals by text", version, func() map[record.ID]proposal.Proposal {
		return indexProposalsByText(v)
	})
}

func indexProposalsByText(v *view.View) map[record.ID]proposal.Proposal {
	last := map[record.ID]proposal.Proposal{}
	for _, p := range v.State.Proposals.Proposals.All() {
		if p.Status != proposal.StatusWithdrawn && p.Opened >= last[p.Doc].Opened {
			last[p.Doc] = p
			for _, earlier := range v.State.Proposals.PollOf(p.ID).Revisions {
				last[earlier.Doc] = p
			}
		}
	}
	return last
}

// LossesOf names the items that a signature under minutes lets lapse, and the withdrawn candidates on a ballot.
func LossesOf(v *view.View, act record.ID) (all []*reason.Reason) {
	s := v.State.Proposals
	ref, held := v.Coop.History().Find(act)
	if !held {
		return nil
	}
	switch v.Coop.History().At(ref).Kind {
	case meeting.KindSign:
		for _, id := range s.PollsOfMeeting(proposal.SignedBody[meeting.SignBody](v.Load(ref).Body).Meeting) {
			if p, _ := s.Proposals.Get(id); s.Lapses(v.State.People, p) {
				all = append(all, reason.New("meeting/would-lapse", id))
			} else if p.Decided == act && s.PollOf(id).End == proposal.EndLapsed {
				all = append(all, reason.New("meeting/has-lapsed", id))
			}
		}
	case proposal.KindBallot:
		b := proposal.SignedBody[proposal.BallotBody](v.Load(ref).Body)
		poll := s.PollOf(b.Poll)
		for _, option := range poll.Retired() {
			if slices.Contains(b.Marks, uint16(option)) {
				all = append(all, reason.New("vote/stood-down", []record.ID{poll.Choices[option].Person}))
			}
		}
	}
	return all
}
