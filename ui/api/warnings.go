package api

import (
	"coop/crdt/books"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// addWarnings says what is doubtful or unfinished about a command that succeeded.
func (v *View) addWarnings(out *Made) {
	if p, ok := v.State.Proposals.Proposals.Get(out.ID); ok {
		if excess := describeExcess(v, p); excess != nil {
			out.Warnings = append(out.Warnings, excess)
		}
		for _, e := range p.Effects {
			if upgrade := describeUpgrade(v, e); upgrade != nil {
				out.Warnings = append(out.Warnings, upgrade.Warnings...)
			}
		}
	}
	if period, waits := v.periodAwaitingWitness(out.ID); waits {
		out.NeedsWitness = true
		out.Warnings = append(out.Warnings, v.localize(reason.New("period/needs-witness", uint32(period))))
	}
}

// periodAwaitingWitness returns the period that a record ends, and whether it stays open for lack of a witness.
func (v *View) periodAwaitingWitness(act record.ID) (books.PeriodNumber, bool) {
	ref, held := v.Coop.History().Find(act)
	if !held || v.Coop.History().At(ref).Kind != books.KindEnd {
		return 0, false
	}
	var end books.EndBody
	if record.UnmarshalFields(v.Load(ref).Body, &end, member.Rules) != nil {
		return 0, false
	}
	open, ok := v.State.Books.Open(v.State.People)
	return end.Period, ok && open.Number == end.Period && v.State.BooksEnv().NeedsWitness(open)
}
