package decide

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/view"
)

// readPollChange returns the poll that a record manages and what the record does, or nil for other records.
func readPollChange(r *record.Record) (poll record.ID, what *reason.Reason) {
	var ok bool
	switch r.Kind {
	case proposal.KindExtend:
		b, valid := view.DecodeFields[proposal.ExtendBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/extends", b.Poll, time.UnixMilli(b.ClosesAt))
	case proposal.KindWithdrawPoll:
		b, valid := view.DecodeFields[proposal.WithdrawBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/withdraws-poll", b.Poll)
	case proposal.KindAddOption:
		b, valid := view.DecodeFields[proposal.OptionBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/adds-option", b.Poll)
	case proposal.KindRemind:
		b, valid := view.DecodeFields[proposal.RemindBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/reminds-voters", b.Poll)
	case proposal.KindSecond:
		b, valid := view.DecodeFields[proposal.SecondBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/seconds", b.Poll)
		if b.Cancel {
			what = reason.New("record/cancels-change", b.Poll)
		}
	}
	if !ok {
		return record.ID{}, nil
	}
	return poll, what
}

// notifyPollChange reports a change that took effect. A withdrawal is reported as the poll's outcome instead.
func notifyPollChange(r *view.Notifier, n view.Notification, signed *record.Record) {
	id, _ := readPollChange(signed)
	p, _ := r.State.Proposals.Proposals.Get(id)
	changes := r.State.Proposals.PollOf(id).Procedure.Changes
	switch i := slices.IndexFunc(changes, func(c proposal.Change) bool { return c.Record == n.ID }); {
	case i < 0:
	case changes[i].Kind == proposal.KindExtend:
		r.Notify(n, view.WhyAll, id, reason.New("news/extended", id, time.UnixMilli(changes[i].ClosesAt)))
	case changes[i].Kind == proposal.KindAddOption:
		r.Notify(n, view.WhyAll, id, reason.New("news/option-added", n.By, id))
	case changes[i].Kind == proposal.KindRemind && r.State.Proposals.Asked(p, r.Me.ID):
		r.Notify(n, view.WhyDue, id, reason.New("news/reminded", n.By, id))
	}
}

// PendingChange returns the change of p that waits for a second member, and whether the user could be that member.
// The change is zero if there is none.
func PendingChange(v *view.View, p proposal.Proposal) (c proposal.Change, maySecond bool) {
	people, proposals := v.State.People, v.State.Proposals
	c = proposals.PollOf(p.ID).Procedure.Request
	if c.Kind == "" || proposals.Manageable(people, p, p.Author, c.Kind) != nil {
		return proposal.Change{}, false
	}
	return c, proposals.CheckSeconder(people, p, v.Me) == nil
}

func secondTasks(v *view.View) (list view.TaskList) {
	for _, p := range v.OpenProposals() {
		if c, maySecond := PendingChange(v, *p); maySecond {
			what := reason.New("task/second-withdrawal", p.Author, p.ID)
			if c.Kind == proposal.KindExtend {
				what = reason.New("task/second-extension", p.Author, p.ID)
			}
			key := view.DismissKey(TaskSecondChange, c.Record)
			list.Add(view.Task{What: what, Proposal: p, Dismiss: key})
		}
	}
	return list
}

// notifyObjection tells the author of a motion about a ballot that objects to it, blocks it or vetoes it. The
// notification goes when the voter replaces the ballot.
func notifyObjection(r *view.Notifier, n view.Notification, ballot *record.Record) {
	b, _ := view.DecodeFields[proposal.BallotBody](ballot)
	s := r.State.Proposals
	p, ok := s.Proposals.Get(b.Poll)
	if !ok || p.Author != r.Me.ID {
		return
	}
	vote, voted := s.LastVote(p.ID, n.By)
	if voted && vote.ID == n.ID && s.PollOf(p.ID).Type.Stance(s.MarkingOf(vote).Marks) == tally.Blocking {
		r.Notify(n, view.WhyYours, p.ID, reason.New("news/objected", n.By, p.ID))
	}
}
