package service

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// pastPeriodCautions warns that periods which are over would charge today's members for all of that time. Each charges
// the dues that are in force when it closes, so another open vote can bring that about.
func pastPeriodCautions(v *view.View, effects []proposal.Effect) []*reason.Reason {
	var underVote []proposal.Effect
	for _, p := range v.OpenProposals() {
		underVote = append(underVote, p.Effects...)
	}
	first, backdates := backdatedStart(v, effects)
	setsDues := slices.ContainsFunc(effects, setsDuesAtOnce)
	switch {
	case backdates && (setsDues || chargesDues(v)):
		return []*reason.Reason{reason.New("caution/past-periods", first.Start().Format("2006-01"))}
	case backdates && slices.ContainsFunc(underVote, setsDuesAtOnce):
		return pastDuesCaution(first)
	case !setsDues:
		return nil
	}
	if open, ok := v.State.Books.Open(v.State.People); ok && open.Until.Start().Before(v.Now) {
		return pastDuesCaution(open.First)
	}
	if first, backdates := backdatedStart(v, underVote); backdates {
		return pastDuesCaution(first)
	}
	return nil
}

func pastDuesCaution(since period.Month) []*reason.Reason {
	return []*reason.Reason{reason.New("caution/past-dues", since.Start().Format("2006-01"))}
}

// backdatedStart returns the month in which effects start the periods, if that month is over.
func backdatedStart(v *view.View, effects []proposal.Effect) (first period.Month, ok bool) {
	for _, e := range effects {
		first = period.MonthOf(e.Amount)
		startsPeriods := e.Kind == proposal.EffectBylaw && e.Name == member.PeriodFirst && e.Amount > 0
		if startsPeriods && v.State.Books.Closed() == 0 && (first + 1).Start().Before(v.Now) {
			return first, true
		}
	}
	return 0, false
}

// setsDuesAtOnce reports whether an effect sets dues that have no first month.
func setsDuesAtOnce(e proposal.Effect) bool {
	if e.Kind != proposal.EffectLevy {
		return false
	}
	l := proposal.BodyOf[period.LevyBody](e)
	return l.Kind == ledger.LevyDues && l.From == 0
}
