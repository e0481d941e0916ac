package view

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
)

// OpenProposals returns the undecided proposals, sorted by ID. The result is cached and must not be modified.
func (v *View) OpenProposals() []*proposal.Proposal {
	if v.open == nil {
		for id := range v.State.Proposals.Undecided.All() {
			p, _ := v.State.Proposals.Proposals.Get(id)
			v.open = append(v.open, &p)
		}
	}
	return v.open
}

// UnderVote reports whether an open proposal has an effect that matches.
func (v *View) UnderVote(matches func(proposal.Effect) bool) bool {
	return slices.ContainsFunc(v.OpenProposals(), func(p *proposal.Proposal) bool {
		return slices.ContainsFunc(p.Effects, matches)
	})
}

// TextOf returns the version of the text with which a proposal was opened. It returns an error if that version cannot
// be read, because no rule stops a member from naming a text that does not exist.
func TextOf(c *coop.Coop, p proposal.Proposal) (text string, unread error) {
	if p.Doc == (record.ID{}) {
		return "", nil
	}
	if len(p.Version) == 0 {
		return "", reason.New("version/empty")
	}
	if made, held := c.History().Find(p.Doc); held && document.Erasable(c.History().At(made).Kind) {
		return "", reason.New("document/unknown", p.Doc) // a text that is voted on must not be erasable
	}
	passages, err := c.Library().Passages(p.Doc, p.Version, "text")
	return document.Flat(passages), err
}

// PartOfFounding reports whether p is one of the proposals by which a new co-op adopts the latest rules and sets their
// clauses. The founder's node writes and passes them together with the founding record, so lists leave them out.
func PartOfFounding(s *coop.State, p proposal.Proposal) bool {
	if len(p.Voters) != 1 || p.Status != proposal.StatusPassed || len(p.Effects) == 0 {
		return false
	}
	founder, _ := s.People.Members.Get(p.Author)
	other := func(e proposal.Effect) bool {
		return e.Kind != proposal.EffectRules && e.Kind != proposal.EffectBylaw && e.Kind != proposal.EffectClass
	}
	return founder.Admitted == s.People.Coop && p.Opened == founder.Since && !slices.ContainsFunc(p.Effects, other)
}

// resultPending reports whether a proposal has ended only in the provisional state.
func (v *View) resultPending(id record.ID) bool {
	p, ok := v.State.Proposals.Proposals.Get(id)
	committed, _ := v.State.Committed.Proposals.Proposals.Get(id)
	return ok && p.Status != proposal.StatusOpen && p.Status != committed.Status
}

// BudgetPurpose returns what a budget line is for: the text of the effect that created it, or else the title of
// its proposal.
func (v *View) BudgetPurpose(key ledger.BudgetKey) string {
	p, _ := v.State.Proposals.Proposals.Get(key.Proposal)
	return LinePurpose(p, key.Line)
}

// LinePurpose is like [View.BudgetPurpose] for the budget line n of a proposal.
func LinePurpose(p proposal.Proposal, n uint32) string {
	line := uint32(0)
	for i, e := range p.Effects {
		if e.Kind != proposal.EffectBudget || e.Struck() || (i < len(p.Failed) && !p.Failed[i].Zero()) {
			continue // only an effect that succeeded has a line
		}
		if line == n {
			return cmp.Or(e.Text, p.Title)
		}
		line++
	}
	return p.Title
}
