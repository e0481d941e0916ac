package networks

import (
	"math"
	"slices"
	"time"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
	"coop/node/outside"
	"coop/node/reminder"
	"coop/node/service/messages"
	"coop/node/view"
)

// TaskNetwork is anything about the co-op's network that needs a person.
const TaskNetwork view.TaskKind = "network"

// NetworkSubject is the [view.Subject] of networks of co-ops.
var NetworkSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskNetwork, Find: networkTasks},
	},
	Kinds:          []view.ItemKind{{Name: "network", Reminders: reminder.Money}},
	Identify:       identifyNetwork,
	DescribeRecord: describeNetworkRecord,
	Notify:         notifyOfNetwork,
}

func identifyNetwork(s *coop.State, id record.ID) view.Item {
	if id != outside.Topic {
		return view.Item{}
	}
	if link, ok := s.Network.Link(); ok {
		return view.Item{Kind: "network", ID: id, Title: link.Terms.Name}
	}
	return view.Item{Kind: "network", ID: id, Title: s.People.Name}
}

func networkTasks(v *view.View) (list view.TaskList) {
	s := v.State
	add := func(what *reason.Reason, occasion any) {
		list.Add(view.Task{What: what, About: outside.Topic, Dismiss: view.DismissKey(TaskNetwork, what, occasion)})
	}
	addRequestTasks(v, &list)
	for _, what := range seatChores(v) {
		add(what, nil)
	}
	for _, what := range NetworkWarnings(v) {
		add(what, s.Network.Adjusted(s.Ledger)) // the same dues can be charged again after they were booked
	}
	for _, p := range returnsForOthers(v) {
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		add(reason.New("task/network-returned", p.To, sum, outside.Describe(s, p)), p.ID)
	}
	link, _ := s.Network.Link()
	for _, what := range networkChores(v) {
		add(what, link.Terms.Delegates)
	}
	return list
}

// returnsForOthers returns the recent refunds to members without a device for whom the user pays. Nobody else would
// notice that the payee is still unpaid.
func returnsForOthers(v *view.View) (all []ledger.Payment) {
	const maxScanned, maxAge = 200, 30 * view.Day
	link, linked := v.State.Network.Link()
	if !linked || v.State.People.Helped.Len() == 0 {
		return nil
	}
	for p := range view.FirstOf(v.State.Committed.Ledger.LatestOf(link.Account, math.MaxUint64), maxScanned) {
		if v.State.Network.Steps.Has(p.Reverses) && v.Now.Sub(time.UnixMilli(p.Time)) < maxAge &&
			v.State.People.WithoutDevice(p.To) && v.PaysFor(p.To) {
			all = append(all, p)
		}
	}
	return all
}

// OverseesNetwork reports whether the user is a delegate or an officer.
func OverseesNetwork(v *view.View) bool {
	link, linked := v.State.Network.Link()
	return linked && (link.IsDelegate(v.State.People, v.Me) || v.State.People.IsOfficer(v.Me))
}

// NetworkWarnings returns the late payments and the differences between the books of which the user must know.
func NetworkWarnings(v *view.View) (all []*reason.Reason) {
	s, oversees := v.State, OverseesNetwork(v)
	link, linked := s.Network.Link()
	if !linked {
		return nil
	}
	for p := range s.Network.Open(s.Ledger, link.Account) {
		if outside.IsLate(p, v.Now) && (oversees || v.PaysFor(p.From)) && len(all) < network.MaxListed {
			all = append(all, reason.New("task/network-late", p.ID.Short(), link.Terms.Delegates))
		}
	}
	for _, f := range outside.Findings(&s.Acts) {
		if oversees || (f.Party != (record.ID{}) && v.PaysFor(f.Party)) {
			all = append(all, f.What)
		}
	}
	if what := unsharedWarning(v, oversees); what != nil && !link.Closed {
		all = append(all, what)
	}
	return all
}

// LeavingWarning says what closing the outside account would leave unsettled, or returns nil.
func LeavingWarning(v *view.View) *reason.Reason {
	link, _ := v.State.Network.Link()
	unit, _ := v.State.People.Unit(link.Terms.Unit)
	switch owes := link.Balance(v.State.Ledger); {
	case outside.IsRemainder(owes, unit, uint32(unit.Scale)) || !v.SeesAll():
		return nil
	case owes > 0:
		return reason.New("caution/network-owes", reason.Amount{N: owes, Unit: link.Terms.Unit})
	default:
		return reason.New("caution/network-owed", reason.Amount{N: -owes, Unit: link.Terms.Unit})
	}
}

// seatChores returns the next steps in setting up a network.
func seatChores(v *view.View) (all []*reason.Reason) {
	link, _ := v.State.Network.Link()
	isTerms := func(e proposal.Effect) bool { return e.Kind == proposal.EffectNetwork }
	switch seat := v.Seat; {
	case seat.Waits:
		all = append(all, reason.New("task/network-waits", seat.Network))
	case seat.ID != record.ID{} && seat.ID != link.Terms.ID && !v.UnderVote(isTerms):
		all = append(all, reason.New("task/network-terms", seat.Network))
	}
	if v.Seat.Applicants > 0 {
		all = append(all, reason.New("task/network-applicants", v.Seat.Network, v.Seat.Applicants))
	}
	return all
}

// networkChores returns the routine work of officers and delegates, and of a group that books its side by hand.
func networkChores(v *view.View) (all []*reason.Reason) {
	s := v.State
	if !outside.InUse(&s.Acts) {
		return nil
	}
	for p := range view.FirstOf(s.Network.Open(s.Ledger, v.Me.ID), network.MaxListed) {
		if p.To == v.Me.ID && !s.Network.Homes.Has(v.Me.ID) {
			all = append(all, reason.New("task/network-by-hand", p.ID.Short()))
		}
	}
	if !OverseesNetwork(v) {
		return all
	}
	link, _ := s.Network.Link()
	silent := slices.Clone(link.Terms.Delegates)
	for by := range outside.Reports(&s.Acts) {
		silent = slices.DeleteFunc(silent, func(id record.ID) bool { return id == by })
	}
	for _, id := range silent {
		if !link.Closed && (id == v.Me.ID || v.Me.Holds(member.Sponsor) || v.Me.Holds(member.Treasurer)) {
			all = append(all, reason.New("task/network-add", id, link.Terms.Name))
		}
	}
	for _, id := range link.Former {
		if s.People.IsOfficer(v.Me) {
			all = append(all, reason.New("task/network-remove", id, link.Terms.Name))
		}
	}
	if !link.IsDelegate(s.People, v.Me) {
		return all
	}
	for _, title := range outside.Latest(&s.Acts).Votes {
		all = append(all, reason.New("task/network-vote", link.Terms.Name, view.Excerpt(title)))
	}
	for _, m := range NetworkQuestions(v) {
		all = append(all, reason.New("task/network-question", m.Time))
	}
	for _, m := range messages.Messages(v, record.ID{}) {
		if v.Now.Sub(m.Time) < outside.QuestionsLast && deliveredToSelf(v, m) {
			all = append(all, reason.New("task/network-asked", m.Time))
		}
	}
	return all
}

func describeNetworkRecord(_ *view.View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case network.KindOnce:
		return reason.New("record/network-once")
	case network.KindFinish:
		return reason.New("record/network-finish")
	case network.KindHome, network.KindReport:
		return reason.New("record/network-report")
	case network.KindRequest:
		return reason.New("record/network-request")
	case network.KindAnswer:
		return reason.New("record/network-answer")
	}
	return nil
}

func notifyOfNetwork(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	switch kind {
	case proposal.KindCast, proposal.KindBallot:
		readChangedVote(r, n, kind, ref)
	case network.KindOnce, network.KindFinish:
		readArrival(r, n)
	case network.KindRequest:
		readRefundRequest(r, n, ref)
	case network.KindAnswer:
		readArrival(r, n)
		readRequestAnswer(r, n, ref)
	}
}

// readArrival reports money that the user got from another co-op, or got back.
func readArrival(r *view.Notifier, n view.Notification) {
	if p, paid := r.State.Ledger.Payments.Get(n.ID); paid && p.To == r.Me.ID {
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		r.Notify(n, view.WhyAccount, p.ID, reason.New("news/network", sum, outside.Describe(r.State, p)))
	}
}

// IsDelegatesRace reports whether t shows only steps that another delegate's computer signed first, which is routine.
func IsDelegatesRace(v *view.View, t coop.Trouble) bool {
	return t.Harmless && t.Reason.Code == network.Done && !slices.ContainsFunc(t.Others, func(id record.ID) bool {
		p, _ := v.State.Problem(id)
		return p.Reason.Code != network.Done
	})
}

// MatchingUnit returns the co-op's unit that means the same as a network's, or "".
func MatchingUnit(s *coop.State, networkUnit string) string {
	if u, exact := s.People.Unit(networkUnit); exact {
		return u.Code
	}
	for _, u := range s.People.Units {
		if amount.Same(u.Code, networkUnit) {
			return u.Code
		}
	}
	return ""
}

// IsShared reports whether a listing is an open original that its owner shares with the network.
func IsShared(s *coop.State, l *listing.Listing, now time.Time) bool {
	if !slices.Contains(l.Tags, outside.SharedTag) {
		return false
	}
	owner, _ := s.People.Person(l.Owner)
	_, isCopy := outside.AddressIn(s, l)
	return !isCopy && !owner.Gone() && !s.Hidden.Has(l.ID) && !s.Erasures.Has(l.ID) && !view.ListingOver(s, l, now)
}

// unsharedWarning tells their owners, the delegates and the officers of listings beyond [outside.MaxShared]. It
// returns nil if there are none.
func unsharedWarning(v *view.View, oversees bool) *reason.Reason {
	if v.State.Listings.Len() <= outside.MaxShared {
		return nil
	}
	shared, own := 0, 0
	for _, l := range v.State.Listings.All() { // in the order in which they are copied
		if !IsShared(v.State, &l, v.Now) {
			continue
		}
		shared++
		if shared > outside.MaxShared && v.IsMe(l.Owner) {
			own++
		}
	}
	if shared <= outside.MaxShared || (own == 0 && !oversees) {
		return nil
	}
	return reason.New("task/network-unshared", outside.MaxShared, shared-outside.MaxShared, own)
}
