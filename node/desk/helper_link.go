package desk

import (
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// TaskDecideLink asks an officer to settle an objection to a member's first device.
const TaskDecideLink TaskKind = "decide-link"

// FirstDeviceSubject is the [Subject] of first devices that await confirmation.
var FirstDeviceSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskDecideLink, Find: (*View).decideLinkTasks},
	},
	DescribeRecord: describeFirstDeviceRecord,
	Notify:         notifyOfFirstDevice,
}

// LinkDue returns when a link is confirmed at the earliest, if nobody objects.
func LinkDue(people *member.State, l member.Link) time.Time {
	return time.UnixMilli(l.Time).Add(time.Duration(people.Bylaws.Number(member.MeetingNotice)) * day)
}

func (v *View) decideLinkTasks() (list TaskList) {
	for id, l := range v.State.People.Links.All() {
		confirms := func(e proposal.Effect) bool {
			return e.Kind == proposal.EffectLinks && slices.Contains(e.Members, id)
		}
		proposed := func(p *proposal.Proposal) bool { return slices.ContainsFunc(p.Effects, confirms) }
		if len(l.Objectors) > 0 && v.State.People.IsOfficer(v.Me) && !slices.ContainsFunc(v.OpenProposals(), proposed) {
			list.add(Task{
				What: reason.New("task/decide-link", id, l.Objectors), People: []record.ID{id},
				Dismiss: dismissKey(TaskDecideLink, l.Act, l.Objectors),
			})
		}
	}
	return list
}

func describeFirstDeviceRecord(_ *View, r *record.Record) *reason.Reason {
	if r.Kind != member.KindLinkLapse && r.Kind != member.KindLinkObject {
		return nil
	}
	switch b, ok := decodeFields[member.LinkBody](r); {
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
func notifyOfFirstDevice(r *notifier, n Notification, kind string, ref history.Ref) {
	if (kind != member.KindLinkLapse && kind != member.KindLinkObject) || r.State.Acts.Problems.Has(n.ID) {
		return
	}
	rec := r.Load(ref)
	b, _ := decodeFields[member.LinkBody](rec)
	confirmed := reason.New("link/news-confirmed")
	switch told := func(earlier Notification) bool { return earlier.What.Code == confirmed.Code }; {
	case kind == member.KindLinkObject && n.by != r.Me.ID:
		r.notify(n, WhyAll, b.Member, reason.New("link/news", n.by, r.Says(rec)))
	case kind == member.KindLinkLapse && b.Member == r.Me.ID && !r.State.People.Links.Has(b.Member):
		if !slices.ContainsFunc(r.Found, told) { // several devices state that the time is over
			r.notify(n, WhyAccount, b.Member, confirmed)
		}
	}
}
