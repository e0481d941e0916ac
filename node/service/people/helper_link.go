package people

import (
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// TaskDecideLink asks an officer to settle an objection to a member's first device.
const TaskDecideLink view.TaskKind = "decide-link"

// FirstDeviceSubject is the [view.Subject] of first devices that await confirmation.
var FirstDeviceSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskDecideLink, Find: decideLinkTasks},
	},
	DescribeRecord: describeFirstDeviceRecord,
	Notify:         notifyOfFirstDevice,
}

// LinkDue returns when a link is confirmed at the earliest, if nobody objects.
func LinkDue(people *member.State, l member.Link) time.Time {
	return time.UnixMilli(l.Time).Add(time.Duration(people.Bylaws.Number(member.MeetingNotice)) * view.Day)
}

func decideLinkTasks(v *view.View) (list view.TaskList) {
	for id, l := range v.State.People.Links.All() {
		confirms := func(e proposal.Effect) bool {
			return e.Kind == proposal.EffectLinks && slices.Contains(e.Members, id)
		}
		proposed := func(p *proposal.Proposal) bool { return slices.ContainsFunc(p.Effects, confirms) }
		if len(l.Objectors) > 0 && v.State.People.IsOfficer(v.Me) && !slices.ContainsFunc(v.OpenProposals(), proposed) {
			list.Add(view.Task{
				What: reason.New("task/decide-link", id, l.Objectors), People: []record.ID{id},
				Dismiss: view.DismissKey(TaskDecideLink, l.Act, l.Objectors),
			})
		}
	}
	return list
}

func describeFirstDeviceRecord(_ *view.View, r *record.Record) *reason.Reason {
	if r.Kind != member.KindLinkLapse && r.Kind != member.KindLinkObject {
		return nil
	}
	switch b, ok := view.DecodeFields[member.LinkBody](r); {
	case !ok:
		return nil
	case r.Kind == member.KindLinkLapse:
		return reason.New("link/says-lapse", b.Member)
	case b.Withdraw:
		return reason.New("link/says-withdraw", b.Member)
	default:
		return reason.New("link/says-object", b.Member)
	}
}

// notifyOfFirstDevice tells everyone of an objection, and the member when their time has run.
func notifyOfFirstDevice(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if (kind != member.KindLinkLapse && kind != member.KindLinkObject) || r.State.Acts.Problems.Has(n.ID) {
		return
	}
	rec := r.Load(ref)
	b, _ := view.DecodeFields[member.LinkBody](rec)
	confirmed := reason.New("link/news-confirmed")
	switch told := func(earlier view.Notification) bool { return earlier.What.Code == confirmed.Code }; {
	case kind == member.KindLinkObject && n.By != r.Me.ID:
		r.Notify(n, view.WhyAll, b.Member, reason.New("link/news", n.By, r.Says(rec)))
	case kind == member.KindLinkLapse && b.Member == r.Me.ID && !r.State.People.Links.Has(b.Member):
		if !slices.ContainsFunc(r.Found, told) { // several devices state that the time is over
			r.Notify(n, view.WhyAccount, b.Member, confirmed)
		}
	}
}
