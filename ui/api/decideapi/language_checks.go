package decideapi

import (
	"context"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/words"
)

// withLanguageChecks adds to a command the checks that need the translations, which no service can import.
// See [CheckUnitNouns].
func withLanguageChecks(_ context.Context, _ *api.Server, cmd command.Command) (command.Command, error) {
	if open, ok := cmd.(decide.OpenProposal); ok {
		return checkedProposal{open}, nil
	}
	if amendment, ok := cmd.(decide.AmendItem); ok {
		return retitledAmendment{amendment}, nil
	}
	return cmd, nil
}

// checkedProposal opens a proposal unless its unit nouns clash with a translation.
type checkedProposal struct{ decide.OpenProposal }

func (cmd checkedProposal) Records(a *command.Author) ([]command.Unsigned, error) {
	records, err := cmd.OpenProposal.Records(a)
	if err != nil {
		return nil, err
	}
	terms, err := cmd.PollTerms(a)
	if err != nil {
		return nil, err
	}
	return records, checkEffectNouns(a.View, proposal.AllEffects(terms.Effects, terms.Choices))
}

// checkEffectNouns applies [CheckUnitNouns] to the effects of a proposal.
func checkEffectNouns(v *view.View, effects []proposal.Effect) error {
	for _, e := range effects {
		if e.Kind != proposal.EffectBylaw {
			continue
		}
		if err := CheckUnitNouns(e.Name, e.Text, view.Units(v.State)); err != nil {
			return err
		}
	}
	return nil
}

// CheckUnitNouns returns an error if clause names one of the co-op's units with
// a noun that any supported language uses for another of them. Members who read
// that language could not tell which unit a payment is in. The argument nouns is
// the clause's value, and other clauses are always accepted.
//
// The state machine checks the co-op's own nouns only. It cannot make this check,
// because translations change between releases.
func CheckUnitNouns(clause, nouns string, units []string) error {
	unit, ok := strings.CutPrefix(clause, member.UnitNouns+"/")
	if !ok {
		return nil
	}
	for noun := range strings.SplitSeq(nouns, ",") {
		noun = text.Line(noun)
		same := func(name string) bool { return text.Same(name, noun) }
		for _, other := range units {
			uses := func(l *words.Language) bool { return slices.ContainsFunc(l.Called(other), same) }
			if other != unit && slices.ContainsFunc(words.Languages(), uses) {
				return reason.New("nouns/taken", noun, other)
			}
		}
	}
	return nil
}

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
	pr := api.NewPresenter(a.View, words.Speaker{Language: words.English})
	language := pr.LanguageOfTitle(before)
	b.Doc, b.Version = before.Doc, before.Version // a new text is not signed yet
	trial := a.Coop.Trial(a.Device)
	if language == nil || b.Title != before.Title ||
		trial.Apply(trial.NextID(), proposal.KindFloorAmend, record.MarshalFields(b)) != nil {
		return all, nil
	}
	after, _ := trial.Acts().Proposals.Proposals.Get(b.Poll)
	cmd.Title = pr.DescribeEffects(language, after.Effects)
	return cmd.AmendItem.Records(a)
}
