package activity

import (
	"fmt"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/member"
	"coop/crdt/proposal"
)

// beyondMeetings reports whether an effect could help a thin meeting to take over the co-op. It does not use the
// lists of the rules, so that it can catch a mistake in them.
func beyondMeetings(e effect) bool {
	guarded := []string{member.Sponsor, member.Scrutineer}
	switch e.Kind {
	case proposal.EffectFill:
		return slices.Contains(guarded, proposal.BodyOf[proposal.Fill](e).Role)
	case proposal.EffectMandate:
		return slices.Contains(guarded, proposal.BodyOf[proposal.MandateBody](e).Role)
	case proposal.EffectBylaw:
		about := strings.Fields("quorum meeting- proxy poll- proposal- notice-days hearing endorsements -tie -early")
		return slices.ContainsFunc(about, func(word string) bool { return strings.Contains(e.Name, word) })
	}
	return !slices.Contains(strings.Fields("accounts adjust board-recall board-renew budget budget-end capital "+
		"credit-limit dividend estate fund levy outside round task"), e.Kind)
}

// checkItems checks what dishonest officers of a meeting must never achieve.
func checkItems(s *coop.Acts) error {
	for id, item := range s.Proposals.Items.All() {
		p, _ := s.Proposals.Proposals.Get(id)
		if fault := (agendaItem{item, p, s.Proposals.PollOf(id)}).fault(); fault != "" {
			return fmt.Errorf("the item %s %s", id.Short(), fault)
		}
	}
	return nil
}

func (i agendaItem) fault() string {
	cast := 0
	for _, paper := range i.poll.Procedure.Papers {
		cast += paper.Copies
	}
	for n, e := range i.p.Effects[:min(len(i.p.Effects), len(i.Amounts))] {
		if i.poll.Type.Motion() && e.AmendableAmount().N > i.Amounts[n] {
			return "has a higher amount than its notice"
		}
	}
	beyond := slices.ContainsFunc(proposal.AllEffects(i.p.Effects, i.poll.Choices), beyondMeetings)
	switch passed := i.p.Status == proposal.StatusPassed; {
	case beyond && (i.inRoom() || i.poll.Procedure.Bar.Set()):
		return "has an effect that its meeting may not decide"
	case i.inRoom() && len(i.Demands) >= max(2, (i.Present.Members+9)/10):
		return "keeps the room's result despite a demand"
	case i.inRoom() && (cast > i.Present.Counted || i.Count.Signers[0] == i.Count.Signers[1]):
		return "has more votes than voters, or only one scrutineer"
	case passed && (!i.Present.Met() || i.Noticed == i.p.ID && !i.Concluded()):
		return "passed without a quorum or without being concluded"
	case passed && len(i.p.Closers) == 0 && len(i.poll.Lot) == 0:
		return "passed without the tellers"
	}
	return ""
}
