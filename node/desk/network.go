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

// networkSubject is the [subject] of networks of co-ops.
type networkSubject struct{ noSubject }

func (networkSubject) identify(s *coop.State, id record.ID) Thing {
	if id != outside.Topic {
		return Thing{}
	}
	if link, ok := s.Network.Link(); ok {
		return Thing{Kind: "network", ID: id, Title: link.Terms.Name}
	}
	return Thing{Kind: "network", ID: id, Title: s.People.Name}
}

func (networkSubject) kinds() []thingKind { return []thingKind{{"network", "", reminder.Money}} }

func (networkSubject) taskSources() []taskSource {
	return []taskSource{{TaskNetwork, (*Desk).networkTasks}}
}

func (d *Desk) networkTasks() (list TaskList) {
	s := d.State
	add := func(what *reason.Reason, occasion any) {
		list.add(Task{What: what, About: outside.Topic, Dismiss: dismissKey(TaskNetwork, what, occasion)})
	}
	d.addRequestTasks(&list)
	for _, what := range d.seatChores() {
		add(what, nil)
	}
	for _, what := range d.NetworkWarnings() {
		add(what, s.Network.Adjusted(s.Ledger)) // the same dues can be charged again after they were booked
	}
	for _, p := range d.returnsForOthers() {
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		add(reason.New("task/network-returned", p.To, sum, outside.Describe(s, p)), p.ID)
	}
	link, _ := s.Network.Link()
	for _, what := range d.networkChores() {
		add(what, link.Terms.Delegates)
	}
	return list
}

// returnsForOthers returns the recent refunds to members without a device for whom the user pays. Nobody else would
// notice that the payee is still unpaid.
func (d *Desk) returnsForOthers() (all []ledger.Payment) {
	const maxScanned, maxAge = 200, 30 * day
	link, linked := d.State.Network.Link()
	if !linked || d.State.People.Helped.Len() == 0 {
		return nil
	}
	for p := range firstOf(d.State.Minuted.Ledger.LatestOf(link.Account, math.MaxUint64), maxScanned) {
		if d.State.Network.Steps.Has(p.Reverses) && d.Now.Sub(time.UnixMilli(p.Time)) < maxAge &&
			d.State.People.WithoutDevice(p.To) && d.PaysFor(p.To) {
			all = append(all, p)
		}
	}
	return all
}

// OverseesNetwork reports whether the user is a delegate or an officer.
func (d *Desk) OverseesNetwork() bool {
	link, linked := d.State.Network.Link()
	return linked && (link.IsDelegate(d.State.People, d.Me) || d.State.People.IsOfficer(d.Me))
}

// NetworkWarnings returns the late payments and the differences between the books of which the user must know.
func (d *Desk) NetworkWarnings() (all []*reason.Reason) {
	s, oversees := d.State, d.OverseesNetwork()
	link, linked := s.Network.Link()
	if !linked {
		return nil
	}
	for p := range s.Network.Open(s.Ledger, link.Account) {
		if outside.IsLate(p, d.Now) && (oversees || d.PaysFor(p.From)) && len(all) < network.MaxListed {
			all = append(all, reason.New("task/network-late", p.ID.Short(), link.Terms.Delegates))
		}
	}
	for _, f := range outside.Findings(&s.Acts) {
		if oversees || (f.Party != (record.ID{}) && d.PaysFor(f.Party)) {
			all = append(all, f.What)
		}
	}
	if what := d.unsharedWarning(oversees); what != nil && !link.Closed {
		all = append(all, what)
	}
	return all
}

// LeavingWarning says what closing the outside account would leave unsettled, or returns nil.
func (d *Desk) LeavingWarning() *reason.Reason {
	link, _ := d.State.Network.Link()
	unit, _ := d.State.People.Unit(link.Terms.Unit)
	switch owes := link.Balance(d.State.Ledger); {
	case outside.IsRemainder(owes, unit, uint32(unit.Scale)) || !d.SeesAll():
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
func (d *Desk) seatChores() (all []*reason.Reason) {
	link, _ := d.State.Network.Link()
	isTerms := func(e proposal.Effect) bool { return e.Kind == proposal.EffectNetwork }
	switch seat := d.Seat; {
	case seat.Waits:
		all = append(all, reason.New("task/network-waits", seat.Network))
	case seat.ID != record.ID{} && seat.ID != link.Terms.ID && !d.underVote(isTerms):
		all = append(all, reason.New("task/network-terms", seat.Network))
	}
	if d.Seat.Applicants > 0 {
		all = append(all, reason.New("task/network-applicants", d.Seat.Network, d.Seat.Applicants))
	}
	return all
}

// networkChores returns the routine work of officers and delegates, and of a group that books its side by hand.
func (d *Desk) networkChores() (all []*reason.Reason) {
	s := d.State
	if !outside.InUse(&s.Acts) {
		return nil
	}
	for p := range firstOf(s.Network.Open(s.Ledger, d.Me.ID), network.MaxListed) {
		if p.To == d.Me.ID && !s.Network.Homes.Has(d.Me.ID) {
			all = append(all, reason.New("task/network-by-hand", p.ID.Short()))
		}
	}
	if !d.OverseesNetwork() {
		return all
	}
	link, _ := s.Network.Link()
	silent := slices.Clone(link.Terms.Delegates)
	for by := range outside.Reports(&s.Acts) {
		silent = slices.DeleteFunc(silent, func(id record.ID) bool { return id == by })
	}
	for _, id := range silent {
		if !link.Closed && (id == d.Me.ID || d.Me.Holds(member.Sponsor) || d.Me.Holds(member.Treasurer)) {
			all = append(all, reason.New("task/network-add", id, link.Terms.Name))
		}
	}
	for _, id := range link.Former {
		if s.People.IsOfficer(d.Me) {
			all = append(all, reason.New("task/network-remove", id, link.Terms.Name))
		}
	}
	if !link.IsDelegate(s.People, d.Me) {
		return all
	}
	for _, title := range outside.Latest(&s.Acts).Votes {
		all = append(all, reason.New("task/network-vote", link.Terms.Name, excerpt(title)))
	}
	for _, m := range d.NetworkQuestions() {
		all = append(all, reason.New("task/network-question", m.Time))
	}
	for _, m := range d.Messages(record.ID{}) {
		if d.Now.Sub(m.Time) < outside.QuestionsLast && d.deliveredToSelf(m) {
			all = append(all, reason.New("task/network-asked", m.Time))
		}
	}
	return all
}

// deliveredToSelf reports whether m is a question from another co-op that the user must answer. Their own computer
// wrote it, so it does not count as unread.
func (d *Desk) deliveredToSelf(m *Message) bool {
	people := d.State.People
	me := d.Me.ID
	return m.From == me && (m.To == me || (people.WithoutDevice(m.To) && people.ActsFor(me, m.To))) && d.isRelayed(m)
}

// isRelayed reports whether m is a question from another co-op. Such a message is about nothing that this co-op has.
func (d *Desk) isRelayed(m *Message) bool {
	_, isRecord := d.Coop.History().Find(m.About)
	return !isRecord && m.About != record.ID{} && m.About != outside.Topic && d.State.TradeParties(m.About) == nil
}

// ReplyWarning warns that a reply to a person would not reach the member of another co-op whose question is their
// latest message. It returns nil for any other conversation.
func (d *Desk) ReplyWarning(to record.ID) *reason.Reason {
	if _, linked := d.State.Network.Link(); !linked {
		return nil
	}
	all := d.Messages(to)
	latest := slices.IndexFunc(all, func(m *Message) bool { return m.From == to })
	if latest < 0 || !d.isRelayed(all[latest]) || d.Now.Sub(all[latest].Time) >= outside.QuestionsLast {
		return nil
	}
	return reason.New("caution/network-reply", to)
}

// NetworkQuestions returns the latest questions for other co-ops that the user can pass on as a delegate.
func (d *Desk) NetworkQuestions() (all []*Message) {
	if link, _ := d.State.Network.Link(); !link.IsDelegate(d.State.People, d.Me) {
		return nil
	}
	about := d.inbox().about
	for _, m := range about[outside.Topic] {
		if about[m.ID] == nil && d.Now.Sub(m.Time) < outside.QuestionsLast {
			all = append(all, m)
		}
	}
	all = Interleave(all, func(m *Message) record.ID { return m.From })
	return all[:min(len(all), network.MaxListed)]
}

func (networkSubject) describeRecord(_ *Desk, r *record.Record) *reason.Reason {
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

func (networkSubject) readNews(r *newsReader, n News, kind string, ref history.Ref) {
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
func (r *newsReader) readArrival(n News) {
	if p, paid := r.State.Ledger.Payments.Get(n.ID); paid && p.To == r.Me.ID {
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		r.notify(n, WhyAccount, p.ID, reason.New("news/network", sum, outside.Describe(r.State, p)))
	}
}

// isDelegatesRace reports whether t shows only steps that another delegate's computer signed first, which is routine.
func (d *Desk) isDelegatesRace(t coop.Trouble) bool {
	return t.Harmless && t.Reason.Code == network.Done && !slices.ContainsFunc(t.Others, func(id record.ID) bool {
		p, _ := d.State.Problem(id)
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
