package people

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/node/view"
	"coop/sync/replica"
)

// The kinds of tasks about a death or a resignation.
const (
	TaskDeparting       view.TaskKind = "still-member"     // a notice that the user is said to have died or resigned
	TaskDepartureUndone view.TaskKind = "departure-undone" // start again after a departure was undone or failed
	TaskEndMembership   view.TaskKind = "end-membership"   // start the votes that follow a recorded departure
	TaskReturnDues      view.TaskKind = "return-dues"      // propose to return the dues after a departure
	TaskDepartedOrders  view.TaskKind = "departed-orders"  // check the orders of someone who has departed
	TaskFillRole        view.TaskKind = "fill-role"        // propose a holder for a role that the co-op needs
)

// DepartureSubject is the [view.Subject] of deaths and resignations by letter.
var DepartureSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskDeparting, Find: departingTasks},
		{Kind: TaskDepartureUndone, Find: undoneTasks},
		{Kind: TaskEndMembership, Find: endMembershipTasks},
		{Kind: TaskReturnDues, Find: returnDuesTasks},
		{Kind: TaskDepartedOrders, Find: departedOrderTasks},
		{Kind: TaskFillRole, Find: fillRoleTasks},
	},
	DescribeRecord: describeStay,
}

func describeStay(_ *view.View, r *record.Record) *reason.Reason {
	if r.Kind == member.KindStay {
		return reason.New("record/stays")
	}
	return nil
}

func departingTasks(v *view.View) (list view.TaskList) {
	notice, named := v.DepartureNotice()
	if !named {
		return list
	}
	what := reason.New("task/departed")
	if p, open := v.State.Proposals.Proposals.Get(notice.Vote); open {
		what = reason.New("task/hearing-end", p.Author, p.ID)
	}
	list.Add(view.Task{What: what})
	return list
}

// An Attempt is the latest proposal to record one person's death or resignation.
type Attempt struct {
	Proposal proposal.Proposal
	Effect   proposal.Effect
}

// Attempts returns the [Attempt] for each person who has one. The caller must not modify the result.
func Attempts(v *view.View) map[record.ID]Attempt {
	proposals := v.State.Proposals.Proposals
	return view.Derive(v, "departure attempts", proposals.Identity(), func() map[record.ID]Attempt {
		all := map[record.ID]Attempt{}
		for _, p := range proposals.All() {
			for _, e := range p.Effects {
				if earlier, ok := all[e.Member]; e.RecordsDeparture() && (!ok || earlier.Proposal.Since < p.Since) {
					all[e.Member] = Attempt{p, e}
				}
			}
		}
		return all
	})
}

// peopleWithAttempts returns the people who have an [Attempt], sorted by ID.
func peopleWithAttempts(v *view.View) (all []member.Member) {
	for _, id := range record.SortIDs(slices.Collect(maps.Keys(Attempts(v)))) {
		m, _ := v.State.People.Members.Get(id)
		all = append(all, m)
	}
	return all
}

// maxUndoneAge is how long Home says that a departure was undone or has failed.
const maxUndoneAge = 90 * view.Day

func undoneTasks(v *view.View) (list view.TaskList) {
	for _, m := range peopleWithAttempts(v) {
		_, hasNotice := replica.DepartureNoticeOf(&v.State.Acts, m)
		if hasNotice || m.Gone() || m.ID == v.Me.ID || v.Me.Status == member.StatusArchive {
			continue
		}
		attempt := Attempts(v)[m.ID]
		p := attempt.Proposal
		last := max(p.ClosesAt, v.RecordTime(LatestChange(v.State, m.ID).Act))
		if what := whyUndone(v, m, attempt); what != nil && v.Now.Sub(time.UnixMilli(last)) < maxUndoneAge {
			list.Add(view.Task{
				What: what, People: []record.ID{m.ID}, Dismiss: view.DismissKey(TaskDepartureUndone, p.ID),
			})
		}
	}
	return list
}

// whyUndone says why m is a member despite an attempt. It returns nil if it was withdrawn or voted down, or if they
// have left and returned since.
func whyUndone(v *view.View, m member.Member, attempt Attempt) *reason.Reason {
	p := attempt.Proposal
	contradicted := v.State.Proposals.PollOf(p.ID).End == proposal.EndStillMember
	if p.Status == proposal.StatusOpen || contradicted {
		return reason.New("task/departure-failed", m.ID)
	}
	if p.Status != proposal.StatusPassed {
		return nil
	}
	at := slices.IndexFunc(p.Effects, func(e proposal.Effect) bool { return e.Member == m.ID && e.RecordsDeparture() })
	switch failure := p.Failed[at]; {
	case failure.Code == "rest/acted":
		return reason.New("task/departure-failed", m.ID)
	case !failure.Zero():
		return reason.New("task/departure-not-applied", m.ID, &failure)
	case attempt.Effect.Kind == proposal.EffectDeparted:
		return reason.New("task/departure-undone", m.ID)
	}
	return nil
}

func endMembershipTasks(v *view.View) (list view.TaskList) {
	for _, m := range peopleWithAttempts(v) {
		notice, hasNotice := replica.DepartureNoticeOf(&v.State.Acts, m)
		if !hasNotice || notice.Vote != (record.ID{}) || !v.MayPropose() {
			continue
		}
		end := proposal.Effect{Kind: proposal.EffectEndMembership, Member: m.ID, Name: notice.Cause}
		steps, _ := departureSteps(v, end)
		if steps == nil {
			continue
		}
		what := reason.New("task/end-membership", m.ID)
		kind := steps[len(steps)-1][0].Kind
		if kind != proposal.EffectEndMembership {
			what = reason.New("task/departed-roles", m.ID)
		}
		list.Add(view.Task{
			What: what, People: []record.ID{m.ID},
			Dismiss: view.DismissKey(TaskEndMembership, LatestChange(v.State, m.ID).Act, kind),
		})
	}
	return list
}

func returnDuesTasks(v *view.View) (list view.TaskList) {
	for _, m := range peopleWithAttempts(v) {
		charges := DuesToReturn(v, m)
		if charges == nil || !v.MayPropose() || !v.SettlesAccounts() {
			continue
		}
		list.Add(view.Task{
			What: reason.New("task/return-dues", m.ID), People: []record.ID{m.ID},
			Dismiss: view.DismissKey(TaskReturnDues, charges[len(charges)-1].ID),
		})
	}
	return list
}

// departedOrderTasks tells the buyers of standing orders that are still placed, and of baskets that are not ordered
// yet.
func departedOrderTasks(v *view.View) (list view.TaskList) {
	s := v.State
	for _, m := range peopleWithAttempts(v) {
		notice, hasNotice := replica.DepartureNoticeOf(&s.Acts, m)
		if (!hasNotice && CauseOfStatus(v, m) == "") || !s.People.MayBuy(v.Me) {
			continue
		}
		var about record.ID
		for o := range s.Orders.Active() {
			if (o.Status == order.Open || o.Status == order.Closed) &&
				s.Orders.Baskets.Has(order.Key{In: o.ID, Of: m.ID}) {
				about = cmp.Or(about, o.ID)
			}
		}
		stillPlaced := hasNotice && s.People.Departed(m) == "" && view.NotEmpty(s.Orders.StandingOf(m.ID))
		if stillPlaced || about != (record.ID{}) {
			list.Add(view.Task{
				What: reason.New("task/departed-orders", m.ID), About: about, People: []record.ID{m.ID},
				Dismiss: view.DismissKey(TaskDepartedOrders, m.ID, notice.Vote, about),
			})
		}
	}
	return list
}
