package api

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
	"coop/ui/api/internal/facts"
)

// longVisit is the length in minutes above which a visit's start and end may have been swapped.
const longVisit = 14 * 60

// workWarnings says what is doubtful about acts that record hours, change a rate, plan work or propose a dividend.
func (v *View) workWarnings(acts []record.ID) []*Said {
	var all []*reason.Reason
	for _, act := range acts {
		ref, held := v.Coop.History().Find(act)
		if !held {
			continue
		}
		switch v.Coop.History().At(ref).Kind {
		case hours.KindCorrect:
			b := proposal.SignedBody[hours.CorrectBody](v.Load(ref).Body)
			all = append(append(all, v.HoursTwins(v.Load(ref))...), v.RepricingWarning(b.Seen.Entry))
		case hours.KindAdd, hours.KindReview:
			all = append(all, v.HoursTwins(v.Load(ref))...)
		case client.KindJob:
			j, known := v.State.Clients.Jobs.Get(cmp.Or(proposal.SignedBody[client.JobBody](v.Load(ref).Body).Job, act))
			if known {
				first, last := v.daysShown(j)
				all = append(all, v.visitWarnings(j.ID, max(first, v.Today()), last)...)
			}
		case client.KindVisit:
			b := proposal.SignedBody[client.VisitBody](v.Load(ref).Body)
			j, _ := v.State.Clients.Jobs.Get(b.Job)
			if x, err := v.Visit(j, b.Date); err == nil {
				all = append(all, v.visitWarnings(j.ID, x.Day, x.Day)...)
			}
		case client.KindEdit:
			b := proposal.SignedBody[client.EditBody](v.Load(ref).Body)
			all = append(all, facts.RateWarnings(v.Desk, b)...)
			if b.SetArchived {
				all = append(all, v.FeeWarning(b.Client))
			}
		}
	}
	all = slices.DeleteFunc(all, func(why *reason.Reason) bool { return why == nil })
	return append(appendEach(nil, all, v.localize), v.dividendWarnings(acts[len(acts)-1])...)
}

func (v *View) dividendWarnings(id record.ID) (all []*Said) {
	p, _ := v.State.Proposals.Proposals.Get(id)
	for _, e := range p.Effects {
		if e.Kind != proposal.EffectDividend {
			continue
		}
		if said := v.leftOutOf(proposal.BodyOf[period.DividendBody](e), p.Since); said != nil {
			all = append(all, said)
		}
	}
	return all
}

// visitWarnings describes the first of a job's visits between two days that clashes or is very long.
func (v *View) visitWarnings(job record.ID, first, last bank.Day) []*reason.Reason {
	all := v.Visits(record.ID{}, first-1, last+1)
	for i, clashes := range v.Clashes(all) {
		switch from, _ := desk.VisitTimes(all[i]); {
		case all[i].Job.ID != job || all[i].Day < first || all[i].Day > last || all[i].Cancelled:
		case all[i].Minutes > longVisit:
			return []*reason.Reason{reason.New("job/long", desk.FormatMinutes(all[i].Minutes))}
		case len(clashes) > 0:
			return []*reason.Reason{reason.New("job/clash-on", from, clashes[0])}
		}
	}
	return nil
}

// leftOutOf names the people who have left, and get no part of a dividend although they worked in its periods.
func (v *View) leftOutOf(b period.DividendBody, asOf uint64) *Said {
	env := v.State.BooksEnv()
	env.Opened = asOf
	var leavers []record.ID
	for id, m := range v.State.People.Members.All() {
		for n := b.From; b.Hours && !b.Leavers && m.Gone() && n <= min(b.To, v.State.Books.Closed()); n++ {
			if env.WeightIn(b, n, id) > 0 {
				leavers = append(leavers, id)
				break
			}
		}
	}
	if leavers == nil {
		return nil
	}
	return v.localize(reason.New("dividend/left-out", leavers))
}
