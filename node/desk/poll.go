package desk

import (
	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/parse"
	"coop/node/reminder"
)

// The kinds of tasks that concern polls.
const (
	TaskAnswerAmendment TaskKind = "answer-amendment" // accept or refuse amendments to the user's motion
	TaskOpenElection    TaskKind = "open-election"    // start an election whose nominations or mandate are ready
	TaskEndOfTerm       TaskKind = "end-of-term"      // call for nominations for a role whose term is ending
	TaskSecondChange    TaskKind = "second-change"    // agree that a proposal is extended or withdrawn
)

// PollSubject is the [Subject] of polls.
var PollSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskAnswerAmendment, Find: (*View).amendmentTasks},
		{Kind: TaskOpenElection, Find: (*View).openElectionTasks},
		{Kind: TaskEndOfTerm, Find: (*View).endOfTermTasks},
		{Kind: TaskSecondChange, Find: (*View).secondTasks, BeforeUpgrade: true},
	},
	Kinds:          []itemKind{{Name: "discussion", Reminders: reminder.Other}},
	Identify:       identifyPoll,
	Searchable:     searchablePollIDs,
	ComingDates:    comingPollDates,
	DescribeRecord: describePollRecord,
	Notify:         notifyOfPoll,
}

func comingPollDates(v *View) (all []UpcomingDate) {
	for _, p := range v.AwaitingVote() {
		if p.ClosesAt > v.Now.UnixMilli() {
			all = append(all, dateOf("vote", p.ClosesAt, Item{"proposal", p.ID, p.Title}))
		}
	}
	return all
}

func describePollRecord(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case proposal.KindPoll:
		if b, ok := decodeFields[proposal.PollBody](r); ok {
			return reason.New("record/proposes", b.Title)
		}
	case proposal.KindBallot:
		if b, ok := decodeFields[proposal.BallotBody](r); ok {
			return reason.New("record/ballot", b.Poll)
		}
	case proposal.KindClosePoll:
		if b, ok := decodeFields[proposal.ClosePollBody](r); ok {
			return reason.New("record/closes", []record.ID{b.Poll}, 1)
		}
	case proposal.KindReveal:
		if b, ok := decodeFields[proposal.RevealBody](r); ok {
			return reason.New("record/reveals", b.Poll)
		}
	case proposal.KindAmend:
		if b, ok := decodeFields[proposal.AmendBody](r); ok {
			return reason.New("record/amends", b.Poll)
		}
	case proposal.KindRefuse:
		if b, ok := decodeFields[proposal.RefuseBody](r); ok {
			return reason.New("record/refuses-amendment", b.Poll)
		}
	case proposal.KindProxy:
		if b, ok := decodeFields[proposal.ProxyBody](r); ok && b.Holder == (record.ID{}) {
			return reason.New("record/revokes-proxy")
		} else if ok {
			return reason.New("record/grants-proxy", b.Holder)
		}
	}
	_, what := readPollChange(r)
	return what
}

func notifyOfPoll(r *notifier, n Notification, kind string, ref history.Ref) {
	if n.by == r.Me.ID {
		return
	}
	proposals := r.State.Proposals
	switch kind {
	case proposal.KindExtend, proposal.KindSecond, proposal.KindAddOption, proposal.KindRemind:
		r.notifyPollChange(n, r.Load(ref))
	case proposal.KindBallot:
		r.notifyObjection(n, r.Load(ref))
	case document.KindCreate:
		if c, _ := r.State.Comments.Get(n.ID); OpensDiscussion(r.State, c) && !c.Withdrawn {
			r.notify(n, WhyAll, c.ID, reason.New("news/discussion", n.by, c.ID))
		}
	case document.KindCreateText:
		doc, _ := r.State.Documents.Get(n.ID)
		p, ok := proposals.Proposals.Get(doc.About)
		if ok && doc.Schema == proposal.AmendmentSchemaName && r.mayShowAmendment(p, doc) && p.Author == r.Me.ID {
			r.notify(n, WhyYours, p.ID, reason.New("news/amendment", n.by, p.ID))
		}
	case proposal.KindAmend:
		b, _ := decodeFields[proposal.AmendBody](r.Load(ref))
		if ruling, _ := proposals.Rulings.Get(amendmentKey(b.Poll, b.Amendment)); ruling.Record == n.ID {
			r.notify(n, WhyAll, b.Poll, reason.New("news/amended", b.Poll))
		}
	case proposal.KindRefuse:
		b, _ := decodeFields[proposal.RefuseBody](r.Load(ref))
		ruling, _ := proposals.Rulings.Get(amendmentKey(b.Poll, b.Amendment))
		if doc, _ := r.State.Documents.Get(b.Amendment); ruling.Record == n.ID && r.isMe(doc.Owner) {
			r.notify(n, WhyYours, b.Poll, reason.New("news/amendment-refused", n.by, b.Poll))
		}
	case proposal.KindProxy:
		if g, _ := proposals.Grants.Get(n.by); g.Record == n.ID && g.Holder == r.Me.ID {
			r.notify(n, WhyYours, n.by, reason.New("news/proxy", n.by))
		}
	}
}

// FindMeetingID returns the ID of the meeting that has an ID prefix, if polls may still name it.
func (v *View) FindMeetingID(typed string) (record.ID, error) {
	if _, err := findRow(v.State.Proposals.Meetings, typed, reason.New("poll/meeting-none", typed)); err != nil {
		return record.ID{}, err
	}
	id, _ := findPrefix(v.State.Proposals.Meetings, parse.Prefix(typed))
	return id, nil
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
