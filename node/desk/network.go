package desk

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
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
	"coop/node/outside"
	"coop/node/reminder"
)

// TaskNetwork is anything about the co-op's network that needs a person.
const TaskNetwork TaskKind = "network"

// NetworkSubject is the [Subject] of networks of co-ops.
var NetworkSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskNetwork, Find: (*View).networkTasks},
	},
	Kinds:          []itemKind{{Name: "network", Reminders: reminder.Money}},
	Identify:       identifyNetwork,
	DescribeRecord: describeNetworkRecord,
	Notify:         notifyOfNetwork,
}

func identifyNetwork(s *coop.State, id record.ID) Item {
	if id != outside.Topic {
		return Item{}
	}
	if link, ok := s.Network.Link(); ok {
		return Item{Kind: "network", ID: id, Title: link.Terms.Name}
	}
	return Item{Kind: "network", ID: id, Title: s.People.Name}
}

func (v *View) networkTasks() (list TaskList) {
	s := v.State
	add := func(what *reason.Reason, occasion any) {
		list.add(Task{What: what, About: outside.Topic, Dismiss: dismissKey(TaskNetwork, what, occasion)})
	}
	v.addRequestTasks(&list)
	for _, what := range v.seatChores() {
		add(what, nil)
	}
	for _, what := range v.NetworkWarnings() {
		add(what, s.Network.Adjusted(s.Ledger)) // the same dues can be charged again after they were booked
	}
	for _, p := range v.returnsForOthers() {
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		add(reason.New("task/network-returned", p.To, sum, outside.Describe(s, p)), p.ID)
	}
	link, _ := s.Network.Link()
	for _, what := range v.networkChores() {
		add(what, link.Terms.Delegates)
	}
	return list
}

// returnsForOthers returns the recent refunds to members without a device for whom the user pays. Nobody else would
// notice that the payee is still unpaid.
func (v *View) returnsForOthers() (all []ledger.Payment) {
	const maxScanned, maxAge = 200, 30 * day
	link, linked := v.State.Network.Link()
	if !linked || v.State.People.Helped.Len() == 0 {
		return nil
	}
	for p := range firstOf(v.State.Committed.Ledger.LatestOf(link.Account, math.MaxUint64), maxScanned) {
		if v.State.Network.Steps.Has(p.Reverses) && v.Now.Sub(time.UnixMilli(p.Time)) < maxAge &&
			v.State.People.WithoutDevice(p.To) && v.PaysFor(p.To) {
			all = append(all, p)
		}
	}
	return all
}

// OverseesNetwork reports whether the user is a delegate or an officer.
func (v *View) OverseesNetwork() bool {
	link, linked := v.State.Network.Link()
	return linked && (link.IsDelegate(v.State.People, v.Me) || v.State.People.IsOfficer(v.Me))
}

// NetworkWarnings returns the late payments and the differences between the books of which the user must know.
func (v *View) NetworkWarnings() (all []*reason.Reason) {
	s, oversees := v.State, v.OverseesNetwork()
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
	if what := v.unsharedWarning(oversees); what != nil && !link.Closed {
		all = append(all, what)
	}
	return all
}

// LeavingWarning says what closing the outside account would leave unsettled, or returns nil.
func (v *View) LeavingWarning() *reason.Reason {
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

// A Seat describes the co-op's membership of a network, according to the network's node on this computer. Pages are
// refreshed whenever a field changes.
type Seat struct {
	Network    string    // the network's name, or "" if no such node runs
	ID         record.ID // the co-op's ID there, or zero while it has no access
	Waits      bool      // whether its join request is unanswered
	IsMember   bool      // whether it is no longer a guest
	Applicants int       // how many co-ops ask that node to let them join
}

// seatChores returns the next steps in setting up a network.
func (v *View) seatChores() (all []*reason.Reason) {
	link, _ := v.State.Network.Link()
	isTerms := func(e proposal.Effect) bool { return e.Kind == proposal.EffectNetwork }
	switch seat := v.Seat; {
	case seat.Waits:
		all = append(all, reason.New("task/network-waits", seat.Network))
	case seat.ID != record.ID{} && seat.ID != link.Terms.ID && !v.underVote(isTerms):
		all = append(all, reason.New("task/network-terms", seat.Network))
	}
	if v.Seat.Applicants > 0 {
		all = append(all, reason.New("task/network-applicants", v.Seat.Network, v.Seat.Applicants))
	}
	return all
}

// networkChores returns the routine work of officers and delegates, and of a group that books its side by hand.
func (v *View) networkChores() (all []*reason.Reason) {
	s := v.State
	if !outside.InUse(&s.Acts) {
		return nil
	}
	for p := range firstOf(s.Network.Open(s.Ledger, v.Me.ID), network.MaxListed) {
		if p.To == v.Me.ID && !s.Network.Homes.Has(v.Me.ID) {
			all = append(all, reason.New("task/network-by-hand", p.ID.Short()))
		}
	}
	if !v.OverseesNetwork() {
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
		all = append(all, reason.New("task/network-vote", link.Terms.Name, excerpt(title)))
	}
	for _, m := range v.NetworkQuestions() {
		all = append(all, reason.New("task/network-question", m.Time))
	}
	for _, m := range v.Messages(record.ID{}) {
		if v.Now.Sub(m.Time) < outside.QuestionsLast && v.deliveredToSelf(m) {
			all = append(all, reason.New("task/network-asked", m.Time))
		}
	}
	return all
}

// deliveredToSelf reports whether m is a question from another co-op that the user must answer. Their own computer
// wrote it, so it does not count as unread.
func (v *View) deliveredToSelf(m *Message) bool {
	people := v.State.People
	me := v.Me.ID
	return m.From == me && (m.To == me || (people.WithoutDevice(m.To) && people.ActsFor(me, m.To))) && v.isRelayed(m)
}

// isRelayed reports whether m is a question from another co-op. Such a message is about nothing that this co-op has.
func (v *View) isRelayed(m *Message) bool {
	_, isRecord := v.Coop.History().Find(m.About)
	return !isRecord && m.About != record.ID{} && m.About != outside.Topic && v.State.TradeParties(m.About) == nil
}

// ReplyWarning warns that a reply to a person would not reach the member of another co-op whose question is their
// latest message. It returns nil for any other conversation.
func (v *View) ReplyWarning(to record.ID) *reason.Reason {
	if _, linked := v.State.Network.Link(); !linked {
		return nil
	}
	all := v.Messages(to)
	latest := slices.IndexFunc(all, func(m *Message) bool { return m.From == to })
	if latest < 0 || !v.isRelayed(all[latest]) || v.Now.Sub(all[latest].Time) >= outside.QuestionsLast {
		return nil
	}
	return reason.New("caution/network-reply", to)
}

// NetworkQuestions returns the latest questions for other co-ops that the user can pass on as a delegate.
func (v *View) NetworkQuestions() (all []*Message) {
	if link, _ := v.State.Network.Link(); !link.IsDelegate(v.State.People, v.Me) {
		return nil
	}
	about := v.inboxOf().about
	for _, m := range about[outside.Topic] {
		if about[m.ID] == nil && v.Now.Sub(m.Time) < outside.QuestionsLast {
			all = append(all, m)
		}
	}
	all = Interleave(all, func(m *Message) record.ID { return m.From })
	return all[:min(len(all), network.MaxListed)]
}

func describeNetworkRecord(_ *View, r *record.Record) *reason.Reason {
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

func notifyOfNetwork(r *notifier, n Notification, kind string, ref history.Ref) {
	switch kind {
	case proposal.KindCast, proposal.KindBallot:
		r.readChangedVote(n, kind, ref)
	case network.KindOnce, network.KindFinish:
		r.readArrival(n)
	case network.KindRequest:
		r.readRefundRequest(n, ref)
	case network.KindAnswer:
		r.readArrival(n)
		r.readRequestAnswer(n, ref)
	}
}

// readArrival reports money that the user got from another co-op, or got back.
func (r *notifier) readArrival(n Notification) {
	if p, paid := r.State.Ledger.Payments.Get(n.ID); paid && p.To == r.Me.ID {
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		r.notify(n, WhyAccount, p.ID, reason.New("news/network", sum, outside.Describe(r.State, p)))
	}
}

// isDelegatesRace reports whether t shows only steps that another delegate's computer signed first, which is routine.
func (v *View) isDelegatesRace(t coop.Trouble) bool {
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
