package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/ui/words"
)

// retitledAmendment amends a motion at its meeting. If its title is automatic and was left as it is, the title
// follows the new amounts.
type retitledAmendment struct{ decide.AmendItem }

func (cmd retitledAmendment) Records(a *command.Author) ([]command.Unsigned, error) {
	all, err := cmd.AmendItem.Records(a)
	if err != nil {
		return nil, err
	}
	b := proposal.SignedBody[proposal.FloorAmendBody](all[len(all)-1].Body)
	before, _ := a.State.Proposals.Proposals.Get(b.Poll)
	pr := NewPresenter(a.View, words.Speaker{Language: words.English})
	language := pr.languageOfTitle(before)
	b.Doc, b.Version = before.Doc, before.Version // a new text is not signed yet
	trial := a.Coop.Trial(a.Device)
	if language == nil || b.Title != before.Title ||
		trial.Apply(trial.NextID(), proposal.KindFloorAmend, record.MarshalFields(b)) != nil {
		return all, nil
	}
	after, _ := trial.Acts().Proposals.Proposals.Get(b.Poll)
	cmd.Title = pr.describeEffects(language, after.Effects)
	return cmd.AmendItem.Records(a)
}
