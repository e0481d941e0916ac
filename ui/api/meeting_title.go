package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/wish"
	"coop/ui/words"
)

// retitledAmendment amends a motion at its meeting. If its title is automatic and was left as it is, the title
// follows the new amounts.
type retitledAmendment struct{ wish.AmendItem }

func (w retitledAmendment) Statements(a *wish.Author) ([]wish.Statement, error) {
	all, err := w.AmendItem.Statements(a)
	if err != nil {
		return nil, err
	}
	b := proposal.SignedBody[proposal.FloorAmendBody](all[len(all)-1].Body)
	before, _ := a.State.Proposals.Proposals.Get(b.Poll)
	v := ViewOf(a.Desk, words.Speaker{Language: words.English})
	language := v.languageOfTitle(before)
	b.Doc, b.Version = before.Doc, before.Version // a new text is not signed yet
	trial := a.Coop.Trial(a.Device)
	if language == nil || b.Title != before.Title ||
		trial.Apply(trial.NextID(), proposal.KindFloorAmend, record.MarshalFields(b)) != nil {
		return all, nil
	}
	after, _ := trial.Acts().Proposals.Proposals.Get(b.Poll)
	w.Title = v.describeEffects(language, after.Effects)
	return w.AmendItem.Statements(a)
}
