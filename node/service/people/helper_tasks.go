package people

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/node/view"
)

// The kinds of tasks of helpers, and of those who oversee them.
const (
	TaskHelp            view.TaskKind = "help"             // answer something for a member without a device
	TaskPrintStatements view.TaskKind = "print-statements" // print last month's statements for such members
	TaskPrintNotice     view.TaskKind = "print-notice"     // print the notice of a meeting or a proposal for them
	TaskCountersign     view.TaskKind = "countersign"      // approve a helper's payment to themselves
	TaskRenewHelper     view.TaskKind = "renew-helper"     // renew a total that is nearly used up
	TaskConfirmChange   view.TaskKind = "confirm-change"   // be the second officer for a first device or a departure
)

func helpTasks(v *view.View) (list view.TaskList) {
	if len(v.HelpedWithoutDevice()) == 0 {
		return list
	}
	sources := slices.DeleteFunc(v.TaskSources(), func(s view.TaskSource) bool { return !s.Awaited })
	for _, m := range v.HelpedWithoutDevice() {
		theirs := v.As(m)
		waits := func(s view.TaskSource) bool { return len(v.WithoutDismissed(s.Find(theirs).Tasks)) > 0 }
		if slices.ContainsFunc(sources, waits) {
			list.Add(view.Task{What: reason.New("task/help", m.ID), People: []record.ID{m.ID}})
		}
	}
	return list
}

func printStatementTasks(v *view.View) (list view.TaskList) {
	now := v.Now.Local()
	month := time.Date(now.Year(), now.Month(), 1, 0, 0, 0, 0, time.Local)
	if slices.ContainsFunc(v.HelpedWithoutDevice(), func(m member.Member) bool { return m.Since < month.UnixMilli() }) {
		list.Add(view.Task{
			What:    reason.New("task/print-statements"),
			Dismiss: view.DismissKey(TaskPrintStatements, month.Format(time.DateOnly)),
		})
	}
	return list
}

// OpenProposalsAbout returns the open proposals with an effect on a person.
func OpenProposalsAbout(v *view.View, id record.ID) (all []*proposal.Proposal) {
	for _, p := range v.OpenProposals() {
		accused, _ := p.Accused()
		if accused == id || slices.ContainsFunc(p.Effects, func(e proposal.Effect) bool { return e.Member == id }) {
			all = append(all, p)
		}
	}
	return all
}

func printNoticeTasks(v *view.View) (list view.TaskList) {
	if len(v.HelpedWithoutDevice()) == 0 {
		return list
	}
	for _, m := range decide.ComingMeetings(v) {
		list.Add(view.Task{
			What: reason.New("task/print-meeting", m.ID), About: m.ID,
			Dismiss: view.DismissKey(TaskPrintNotice, m.ID, m.Start, m.Place),
		})
	}
	for _, m := range v.HelpedWithoutDevice() {
		for _, p := range OpenProposalsAbout(v, m.ID) {
			list.Add(view.Task{
				What: reason.New("task/print-proposal", p.ID, m.ID), Proposal: p, People: []record.ID{m.ID},
				Dismiss: view.DismissKey(TaskPrintNotice, p.ID, m.ID),
			})
		}
	}
	return list
}

// ToCountersign returns the requests to an account that the user can approve as their second signer.
func ToCountersign(v *view.View, owner record.ID) []ledger.Payment {
	return slices.DeleteFunc(v.State.Ledger.Pending(owner), func(p ledger.Payment) bool {
		return p.From != owner || !v.State.Countersigns(v.Me, p)
	})
}

func countersignTasks(v *view.View) (list view.TaskList) {
	if !v.State.People.InGoodStanding(v.Me) {
		return list
	}
	for owner := range v.State.People.Helped.All() {
		for _, p := range ToCountersign(v, owner) {
			what := reason.New("task/countersign", p.To, reason.Amount{N: p.Amount, Unit: p.Unit}, owner)
			list.Add(view.Task{What: what, Payment: &p, People: []record.ID{owner}})
		}
	}
	return list
}

// nearlySpent reports whether more than four fifths of one of a's totals are used.
func nearlySpent(a member.Authorization) bool {
	for i, total := range a.Terms.Totals {
		if 5*a.Spent[i] > 4*total.Amount {
			return true
		}
	}
	return false
}

func renewHelperTasks(v *view.View) (list view.TaskList) {
	people := v.State.People
	for id, h := range people.Helped.All() { // any member renews a total that covers every officer
		add := func(what *reason.Reason, facts ...any) {
			key := view.DismissKey(TaskRenewHelper, id, facts)
			list.Add(view.Task{What: what, People: []record.ID{id}, Dismiss: key})
		}
		due := func(a member.Authorization) bool { return nearlySpent(a) || people.AwaitsRenewal(id, a.Terms) }
		if len(h.Authorizations) > 0 && !slices.ContainsFunc(h.Authorizations, due) {
			continue
		}
		owner, _ := people.Members.Get(id)
		for _, a := range h.Authorizations {
			switch {
			case !due(a) || people.CheckAuthorizes(v.Me, owner, a.Terms) != nil:
			case !nearlySpent(a):
				add(reason.New("task/renew-access", a.Terms.Who(), id), a.Act, a.Terms.Key(), "barred")
			default:
				add(reason.New("task/renew-helper", a.Terms.Who(), id), a.Act, a.Terms.Key())
			}
		}
		unhelped := len(h.Authorizations) == 0 && owner.WithoutDevice() && owner.Status == member.StatusMember
		if unhelped && people.IsOfficer(v.Me) {
			add(reason.New("task/no-helper", id))
		}
	}
	return list
}

// WaitingChanges returns the changes to members without a device that one officer has signed.
func WaitingChanges(v *view.View) (all []member.Helped) {
	for _, h := range v.State.People.Helped.All() {
		if h.ChangeBy != (record.ID{}) {
			all = append(all, h)
		}
	}
	return all
}

// unsignedLinks returns a link for each member with no device, no waiting change, and a namesake among the guests.
func unsignedLinks(v *view.View) (all []member.DevicelessChange) {
	people := v.State.People
	if people.Helped.Len() == 0 {
		return nil
	}
	for _, guest := range people.Members.All() {
		owner, ok := people.Claims(guest)
		h, _ := people.Helped.Get(owner)
		listed := slices.ContainsFunc(all, func(c member.DevicelessChange) bool { return c.Member == owner })
		if ok && h.ChangeBy == (record.ID{}) && !listed {
			all = append(all, member.DevicelessChange{Member: owner, What: member.ChangeLink, Guest: guest.ID})
		}
	}
	return all
}

func confirmChangeTasks(v *view.View) (list view.TaskList) {
	if !v.State.People.IsOfficer(v.Me) {
		return list
	}
	for _, h := range WaitingChanges(v) {
		if h.ChangeBy != v.Me.ID {
			list.Add(view.Task{
				What:   reason.New("task/confirm-change", h.ChangeBy, DescribeChange(h.Change)),
				People: []record.ID{h.Change.Member}, Dismiss: view.DismissKey(TaskConfirmChange, h.ChangeAct),
			})
		}
	}
	for _, c := range unsignedLinks(v) {
		list.Add(view.Task{
			What: reason.New("task/link-guest", c.Member), People: []record.ID{c.Member},
			Dismiss: view.DismissKey(TaskConfirmChange, c.Member, c.Guest),
		})
	}
	return list
}
