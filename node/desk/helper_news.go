package desk

import (
	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// Load is [View.Load], except that it returns the act inside a helper's record.
func (r *notifier) Load(ref history.Ref) *record.Record {
	act, _ := coop.Unwrap(r.View.Load(ref))
	return act
}

func notifyOfHelper(r *notifier, n Notification, kind string, ref history.Ref) {
	switch kind {
	case coop.KindOnBehalf:
		r.readOnBehalf(n, ref)
	case member.KindAuthorize, member.KindUnauthorize, member.KindDevicelessChange:
		if _, rejected := r.State.Problem(n.ID); !rejected && n.by != r.Me.ID {
			r.readAuthorization(n, r.Load(ref))
		}
	}
}

// readOnBehalf tells the owner what a helper did, and the helper if it failed. Everyone else is notified as if the
// owner had acted, with the helper's name added.
func (r *notifier) readOnBehalf(n Notification, ref history.Ref) {
	problem, rejected := r.State.Problem(n.ID)
	if rejected != (n.by == r.Me.ID) || (!rejected && !r.State.People.Acted.Has(n.ID)) {
		return
	}
	switch act, owner := coop.Unwrap(r.View.Load(ref)); {
	case problem.Reason.Code == "slip/entered-apart":
		r.notify(n, WhyAccount, owner, reason.New("helper/news-copy", n.by, r.Says(act)))
	case rejected && act.Kind == ledger.KindDated:
		r.notify(n, WhyAccount, owner, reason.New("helper/news-slip", n.by, r.Says(act), problem.Reason))
	case rejected:
		r.notify(n, WhyAccount, owner, reason.New("helper/news-rejected", owner, problem.Reason))
	case owner == r.Me.ID:
		about := owner
		if r.AboutWhat(n.ID) != "member" {
			about = n.ID
		}
		r.notify(n, WhyAccount, about, reason.New("helper/news-act", n.by, r.Says(act)))
	default:
		first := len(r.Found)
		n.by = owner
		r.ReadAs(n, act.Kind, ref)
		for i := first; i < len(r.Found); i++ {
			r.Found[i].What = r.WithHelper(r.Found[i].What, n.ID)
		}
	}
}

// readAuthorization tells owner and helper of a changed authorization, and officers too if the owner has no device.
// Everyone learns of a change to such a member.
func (r *notifier) readAuthorization(n Notification, rec *record.Record) {
	people := r.State.People
	oversees := func(owner record.ID) bool {
		return owner == r.Me.ID || (people.WithoutDevice(owner) && people.IsOfficer(r.Me))
	}
	switch rec.Kind {
	case member.KindAuthorize:
		if b, _ := decodeFields[member.AuthorizeBody](rec); b.Terms.Covers(r.Me) || oversees(b.Owner) {
			r.notify(n, WhyAccount, b.Owner, reason.New("helper/news-added", n.by, b.Owner, b.Terms.Says()))
		}
	case member.KindUnauthorize:
		if b, _ := decodeFields[member.UnauthorizeBody](rec); b.Key == r.Me.ID || oversees(b.Owner) {
			r.notify(n, WhyAccount, b.Owner, reason.New("helper/news-removed", n.by, b.Owner))
		}
	default:
		c, _ := decodeFields[member.DevicelessChange](rec)
		what := DescribeChange(c)
		if people.Linked(c.Guest) {
			what = reason.New("deviceless/linked", c.Member)
		}
		if l, ok := people.Links.Get(c.Member); ok && l.Act == rec.ID {
			what = reason.New("link/news-open", c.Member, LinkDue(people, l))
		}
		r.notify(n, WhyAll, c.Member, reason.New("deviceless/news", n.by, what))
	}
}
