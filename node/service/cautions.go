package service

import (
	"maps"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
	"coop/node/service/books"
	"coop/node/service/debts"
	"coop/node/service/payments"
	"coop/node/service/payroll"
	"coop/node/service/years"
	"coop/node/view"
)

// Cautions returns the consequences of an open proposal that its effects do not state.
func Cautions(v *view.View, p proposal.Proposal) (all []*reason.Reason) {
	if p.Status != proposal.StatusOpen {
		return nil
	}
	for _, e := range p.Effects {
		switch e.Kind {
		case proposal.EffectEstate:
			all = append(all, estateCautions(v, proposal.BodyOf[period.EstateBody](e))...)
		case proposal.EffectClassMove:
			all = append(all, moveCautions(v, e)...)
		case proposal.EffectAdjust:
			all = append(all, correctionCautions(v, proposal.BodyOf[period.AdjustBody](e))...)
		case proposal.EffectAccounts:
			all = append(all, adoptionCautions(v, proposal.BodyOf[year.AdoptBody](e).Year())...)
		case proposal.EffectDividend:
			all = append(all, dividendCautions(v, proposal.BodyOf[period.DividendBody](e))...)
		}
	}
	return slices.Concat(all, duesCautions(v, p.Effects), buyerCautions(v, p.Effects), rivalCautions(v, p),
		runningPeriodCautions(v, p.Effects), pastPeriodCautions(v, p.Effects), namesakeCautions(v, p.Effects),
		noPeriodCautions(v, p.Effects), networkCautions(v, p))
}

// namesakeCautions warns of a new member without a device who may be a known person, spelled differently.
func namesakeCautions(v *view.View, effects []proposal.Effect) (all []*reason.Reason) {
	for _, e := range effects {
		if e.Kind != proposal.EffectDeviceless {
			continue
		}
		known := map[string]record.ID{}
		for id, m := range v.State.People.Members.All() {
			known[view.PlainName(m.Name)] = id
		}
		for _, name := range proposal.BodyOf[member.DevicelessBody](e).Names {
			if id, ok := known[view.PlainName(name)]; ok {
				all = append(all, reason.New("caution/namesake", name, id))
			}
		}
	}
	return all
}

// rivalCautions names another open proposal that sets one of the same values. A meeting's result waits a week for
// challenges, and so can replace what the members have decided since.
func rivalCautions(v *view.View, p proposal.Proposal) []*reason.Reason {
	if !proposal.ShareSetting(p.Effects, p.Effects) { // it sets nothing
		return nil
	}
	for id := range v.State.Proposals.Undecided.All() {
		o, _ := v.State.Proposals.Proposals.Get(id)
		if id != p.ID && proposal.ShareSetting(p.Effects, o.Effects) {
			return []*reason.Reason{reason.New("caution/rival", o.Title)}
		}
	}
	return nil
}

// buyerCautions names the treasurers who run the orders until the effects appoint the first buyer.
func buyerCautions(v *view.View, effects []proposal.Effect) []*reason.Reason {
	var appointed []record.ID
	for _, e := range effects {
		if e.Kind == proposal.EffectOffice && e.Name == member.Buyer && e.On {
			appointed = append(appointed, e.Member)
		}
	}
	people := v.State.People
	unused := v.State.Orders.Orders.Len()+v.State.Orders.Suppliers.Len() == 0
	if appointed == nil || unused || people.Holders(member.Buyer) != nil {
		return nil
	}
	replaced := slices.DeleteFunc(slices.Clone(people.Holders(member.Treasurer)), func(id record.ID) bool {
		return slices.Contains(appointed, id)
	})
	if len(replaced) == 0 {
		return nil
	}
	return []*reason.Reason{reason.New("caution/first-buyer", replaced)}
}

// duesCautions says who would pay other dues than the effects suggest.
func duesCautions(v *view.View, effects []proposal.Effect) (all []*reason.Reason) {
	classes, levies, changed := map[string]bool{}, map[string]bool{}, false // true for those that are or have dues
	for _, c := range v.State.People.Classes.All() {
		classes[c.Name] = c.OwnDues
	}
	for name, l := range v.State.Ledger.Levies.All() {
		levies[string(name)] = l.Kind == ledger.LevyDues
	}
	for l := range v.State.BooksEnv().ScheduledLevies() {
		levies[l.Name] = levies[l.Name] || (l.Kind == ledger.LevyDues && !l.Class)
	}
	for _, e := range effects {
		switch e.Kind {
		case proposal.EffectClass:
			c := proposal.BodyOf[member.Class](e)
			if len(classes) == 0 && (c.OwnDues || c.OwnLimit) {
				all = append(all, reason.New("caution/first-class", c.Name))
			}
			classes[c.Name], changed = c.OwnDues, changed || c.OwnDues
		case proposal.EffectLevy:
			l := proposal.BodyOf[period.LevyBody](e)
			if !l.Class {
				levies[l.Name], changed = l.Kind == ledger.LevyDues, changed || l.Kind == ledger.LevyDues
			}
		}
	}
	for _, names := range []map[string]bool{classes, levies} {
		maps.DeleteFunc(names, func(_ string, dues bool) bool { return !dues })
	}
	if changed && len(classes) > 0 && len(levies) > 0 {
		exempt, from := slices.Sorted(maps.Keys(classes)), slices.Sorted(maps.Keys(levies))
		all = append(all, reason.New("caution/class-dues", exempt, from))
	}
	return all
}

// runningPeriodCautions warns that changed dues are charged for a period that has begun.
func runningPeriodCautions(v *view.View, effects []proposal.Effect) []*reason.Reason {
	open, ok := v.State.Books.Open(v.State.People)
	changesDues := func(e proposal.Effect) bool {
		switch e.Kind {
		case proposal.EffectClass:
			c := proposal.BodyOf[member.Class](e)
			was, unknown := v.State.People.Class(c.Name)
			return unknown == nil && was.Dues != c.Dues
		case proposal.EffectLevy:
			l := proposal.BodyOf[period.LevyBody](e)
			exists := l.Class || v.State.Ledger.Levies.Has(ledger.LevyName(l.Name))
			return l.Kind == ledger.LevyDues && l.From == 0 && exists
		}
		return false
	}
	if !ok || open.First.Start().After(v.Now) || !slices.ContainsFunc(effects, changesDues) {
		return nil
	}
	return []*reason.Reason{reason.New("caution/running-period")}
}

// moveCautions warns that members who change class pay its dues for all of the period that has begun.
func moveCautions(v *view.View, e proposal.Effect) []*reason.Reason {
	people := v.State.People
	open, ok := v.State.Books.Open(people)
	to, _ := people.Class(e.Name)
	changes := func(id record.ID) bool {
		m, _ := people.Members.Get(id)
		return m.Full() && people.ClassOf(id).Dues != to.Dues
	}
	if !ok || open.First.Start().After(v.Now) || open.Until.Start().Before(v.Now) ||
		!slices.ContainsFunc(e.Members, changes) {
		return nil
	}
	return []*reason.Reason{reason.New("caution/class-move", e.Name, bank.DayOf(open.Until.Start()).String())}
}

func chargesDues(v *view.View) bool {
	return slices.ContainsFunc(v.State.People.Voters(), func(who record.ID) bool {
		return debts.PaysDues(v.State, who)
	})
}

func estateCautions(v *view.View, b period.EstateBody) (all []*reason.Reason) {
	k := ledger.AccountKey{Unit: b.Unit, Owner: b.Member}
	if why := debts.WriteOffWarning(v.State, k); why != nil && b.PayTo != (record.ID{}) &&
		!v.State.Ledger.IsFund(v.State.People, b.PayTo) {
		all = append(all, why)
	}
	if n := books.OwedForOrders(v, k); n > 0 {
		all = append(all, reason.New("caution/owed", b.Member, reason.Amount{N: n, Unit: b.Unit}))
	}
	if n, _ := years.MissedDues(v, k); n > 0 {
		all = append(all, reason.New("caution/missed-dues", b.Member, reason.Amount{N: n, Unit: b.Unit}))
	}
	for _, p := range books.UnpaidSlips(v, b.Member) {
		all = append(all, reason.New("caution/unpaid-slip", reason.Amount{N: p.Amount, Unit: p.Unit}, p.To))
	}
	for _, p := range v.State.Ledger.Pending(b.Member) {
		if p.Unit == b.Unit && p.From == b.Member && v.SeesTrade(p.From, p.To) {
			all = append(all, reason.New("caution/cancels", reason.Amount{N: p.Amount, Unit: p.Unit}, p.To))
		} else if p.Unit == b.Unit && v.SeesTrade(p.From, p.To) {
			all = append(all, reason.New("caution/open-slip", reason.Amount{N: p.Amount, Unit: p.Unit}, p.From))
		}
	}
	return all
}

// dividendCautions names the workers whose unconfirmed hours a dividend would leave out, and the leavers whose
// later leave it would count.
func dividendCautions(v *view.View, b period.DividendBody) (all []*reason.Reason) {
	first, _ := v.State.Books.Periods.Get(b.From)
	last, _ := v.State.Books.Periods.Get(b.To)
	var workers []record.ID
	for e := range v.State.Hours.Unconfirmed() {
		m := year.MonthOf(e.Day)
		if b.Hours && first.First <= m && m < last.Until && !slices.Contains(workers, e.Worker) {
			workers = append(workers, e.Worker)
		}
	}
	if late := books.SettledAfter(v, last, b.Unit); late != nil && !b.Hours {
		all = append(all, reason.New("caution/settled-later", late))
	}
	if workers != nil {
		all = append(all, reason.New("caution/unconfirmed-hours", workers))
	}
	for id, m := range v.State.People.Members.All() {
		if m.Gone() && b.Leavers && (b.Leave || b.Sick) &&
			payroll.AbsentAfterLeaving(v, id, bank.DayOf(first.First.Start()), bank.DayOf(last.Until.Start())-1) {
			all = append(all, reason.New("caution/absent-leaver", id))
		}
	}
	return append(all, reserveCautions(v, b)...)
}

// correctionCautions warns of a day in an audited year, and of a payment that would be returned twice or at the
// co-op's cost.
func correctionCautions(v *view.View, b period.AdjustBody) (all []*reason.Reason) {
	if doubt := payments.DayWarning(v, bank.Day(b.Day)); b.Day != 0 && doubt != nil {
		all = append(all, doubt)
	}
	p, _ := v.State.Ledger.Payments.Get(b.Corrects)
	back, _ := v.State.Ledger.Returned.Get(p.ID)
	if back += v.State.Ledger.Reversible(p) - v.State.Ledger.Unreturned(p); back > 0 && b.To == p.From {
		all = append(all, reason.New("caution/returned", reason.Amount{N: back, Unit: p.Unit}))
	} else if v.State.Network.Steps.Has(p.ID) {
		all = append(all, reason.New("caution/network"))
	}
	return all
}

// adoptionCautions warns that a year has entries which wait for a second person, and would count in a later one.
func adoptionCautions(v *view.View, y year.Year) []*reason.Reason {
	if !years.HasWaitingEntries(v, y) {
		return nil
	}
	return []*reason.Reason{reason.New("caution/waiting-entries", y.Name())}
}

// noPeriodCautions warns of dues and levies that nothing would charge.
func noPeriodCautions(v *view.View, effects []proposal.Effect) []*reason.Reason {
	_, hasPeriods := v.State.Books.Open(v.State.People)
	needsThem := false
	for _, e := range effects {
		switch e.Kind {
		case proposal.EffectBylaw:
			hasPeriods = hasPeriods || e.Name == member.PeriodFirst
		case proposal.EffectClass:
			needsThem = needsThem || proposal.BodyOf[member.Class](e).Dues > 0
		case proposal.EffectLevy:
			l := proposal.BodyOf[period.LevyBody](e)
			needsThem = needsThem || (!l.Ends() && (l.Kind != ledger.LevyTrade || l.From != 0))
		}
	}
	if hasPeriods || !needsThem {
		return nil
	}
	return []*reason.Reason{reason.New("caution/no-periods")}
}
