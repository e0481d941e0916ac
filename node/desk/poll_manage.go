package desk

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
)

// readPollChange returns the poll that a record manages and what the record does, or nil for other records.
func readPollChange(r *record.Record) (poll record.ID, what *reason.Reason) {
	var ok bool
	switch r.Kind {
	case proposal.KindExtend:
		b, valid := decodeFields[proposal.ExtendBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/extends", b.Poll, time.UnixMilli(b.ClosesAt))
	case proposal.KindWithdrawPoll:
		b, valid := decodeFields[proposal.WithdrawBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/withdraws-poll", b.Poll)
	case proposal.KindAddOption:
		b, valid := decodeFields[proposal.OptionBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/adds-option", b.Poll)
	case proposal.KindRemind:
		b, valid := decodeFields[proposal.RemindBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/reminds-voters", b.Poll)
	case proposal.KindSecond:
		b, valid := decodeFields[proposal.SecondBody](r)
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
func (r *notifier) notifyPollChange(n Notification, signed *record.Record) {
	id, _ := readPollChange(signed)
	p, _ := r.State.Proposals.Proposals.Get(id)
	changes := r.State.Proposals.PollOf(id).Procedure.Changes
	switch i := slices.IndexFunc(changes, func(c proposal.Change) bool { return c.Record == n.ID }); {
	case i < 0:
	case changes[i].Kind == proposal.KindExtend:
		r.notify(n, WhyAll, id, reason.New("news/extended", id, time.UnixMilli(changes[i].ClosesAt)))
	case changes[i].Kind == proposal.KindAddOption:
		r.notify(n, WhyAll, id, reason.New("news/option-added", n.by, id))
	case changes[i].Kind == proposal.KindRemind && r.State.Proposals.Asked(p, r.Me.ID):
		r.notify(n, WhyDue, id, reason.New("news/reminded", n.by, id))
	}
}

// PendingChange returns the change of p that waits for a second member, and whether the user could be that member.
// The change is zero if there is none.
func (v *View) PendingChange(p proposal.Proposal) (c proposal.Change, maySecond bool) {
	people, proposals := v.State.People, v.State.Proposals
	c = proposals.PollOf(p.ID).Procedure.Request
	if c.Kind == "" || proposals.Manageable(people, p, p.Author, c.Kind) != nil {
		return proposal.Change{}, false
	}
	return c, proposals.CheckSeconder(people, p, v.Me) == nil
}

func (v *View) secondTasks() (list TaskList) {
	for _, p := range v.OpenProposals() {
		if c, maySecond := v.PendingChange(*p); maySecond {
			what := reason.New("task/second-withdrawal", p.Author, p.ID)
			if c.Kind == proposal.KindExtend {
				what = reason.New("task/second-extension", p.Author, p.ID)
			}
			key := dismissKey(TaskSecondChange, c.Record)
			list.add(Task{What: what, Proposal: p, Dismiss: key})
		}
	}
	return list
}

// describeRevote words the task of someone who voted on an earlier revision of a poll.
func (v *View) describeRevote(id record.ID) *reason.Reason {
	if v.State.Proposals.PollOf(id).Type.Motion() {
		return reason.New("task/vote-again", id)
	}
	return reason.New("task/vote-on-option", id)
}
