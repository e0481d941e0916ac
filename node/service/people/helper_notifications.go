package people

import (
	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/view"
)

func notifyOfHelper(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	switch kind {
	case coop.KindOnBehalf:
		readOnBehalf(r, n, ref)
	case member.KindAuthorize, member.KindUnauthorize, member.KindDevicelessChange:
		if _, rejected := r.State.Problem(n.ID); !rejected && n.By != r.Me.ID {
			readAuthorization(r, n, r.Load(ref))
		}
	}
}

// readOnBehalf tells the owner what a helper did, and the helper if it failed. Everyone else is notified as if the
// owner had acted, with the helper's name added.
func readOnBehalf(r *view.Notifier, n view.Notification, ref history.Ref) {
	problem, rejected := r.State.Problem(n.ID)
	if rejected != (n.By == r.Me.ID) || (!rejected && !r.State.People.Acted.Has(n.ID)) {
		return
	}
	switch act, owner := coop.Unwrap(r.View.Load(ref)); {
	case problem.Reason.Code == "slip/entered-apart":
		r.Notify(n, view.WhyAccount, owner, reason.New("helper/news-copy", n.By, r.Says(act)))
	case rejected && act.Kind == ledger.KindDated:
		r.Notify(n, view.WhyAccount, owner, reason.New("helper/news-slip", n.By, r.Says(act), problem.Reason))
	case rejected:
		r.Notify(n, view.WhyAccount, owner, reason.New("helper/news-rejected", owner, problem.Reason))
	case owner == r.Me.ID:
		about := owner
		if r.AboutWhat(n.ID) != "member" {
			about = n.ID
		}
		r.Notify(n, view.WhyAccount, about, reason.New("helper/news-act", n.By, r.Says(act)))
	default:
		first := len(r.Found)
		n.By = owner
		r.ReadAs(n, act.Kind, ref)
		for i := first; i < len(r.Found); i++ {
			r.Found[i].What = r.WithHelper(r.Found[i].What, n.ID)
		}
	}
}

// readAuthorization tells owner and helper of a changed authorization, and officers too if the owner has no device.
// Everyone learns of a change to such a member.
func readAuthorization(r *view.Notifier, n view.Notification, rec *record.Record) {
	people := r.State.People
	oversees := func(owner record.ID) bool {
		return owner == r.Me.ID || (people.WithoutDevice(owner) && people.IsOfficer(r.Me))
	}
	switch rec.Kind {
	case member.KindAuthorize:
		if b, _ := view.DecodeFields[member.AuthorizeBody](rec); b.Terms.Covers(r.Me) || oversees(b.Owner) {
			r.Notify(n, view.WhyAccount, b.Owner, reason.New("helper/news-added", n.By, b.Owner, b.Terms.Says()))
		}
	case member.KindUnauthorize:
		if b, _ := view.DecodeFields[member.UnauthorizeBody](rec); b.Key == r.Me.ID || oversees(b.Owner) {
			r.Notify(n, view.WhyAccount, b.Owner, reason.New("helper/news-removed", n.By, b.Owner))
		}
	default:
		c, _ := view.DecodeFields[member.DevicelessChange](rec)
		what := DescribeChange(c)
		if people.Linked(c.Guest) {
			what = reason.New("deviceless/linked", c.Member)
		}
		if l, ok := people.Links.Get(c.Member); ok && l.Act == rec.ID {
			what = reason.New("link/news-open", c.Member, LinkDue(people, l))
		}
		r.Notify(n, view.WhyAll, c.Member, reason.New("deviceless/news", n.By, what))
	}
}
