package people

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/view"
)

// ConsentToClass lets the members move this member to a class that has no vote.
type ConsentToClass struct {
	Class string `json:"class"` // its name
}

func (cmd ConsentToClass) Records(a *command.Author) ([]command.Unsigned, error) {
	c, err := a.State.People.Class(text.Line(cmd.Class))
	return command.FieldRecord(member.KindClassConsent, member.ClassConsentBody{Class: c.Name}), err
}

// WithdrawClassConsent takes back a [ConsentToClass] that has not been used.
type WithdrawClassConsent struct{}

func (WithdrawClassConsent) Records(*command.Author) ([]command.Unsigned, error) {
	return command.FieldRecord(member.KindClassConsent, member.ClassConsentBody{}), nil
}

// ProposeProbation proposes a guest as a member of a class without a vote. For someone in such a class, it proposes
// moving them to the default class.
type ProposeProbation struct {
	Who   string `json:"who"`
	Title string `json:"title"`
	Class string `json:"class,omitempty"` // defaults to the only class without a vote
	End   bool   `json:"end,omitempty"`   // propose that they get a vote
}

func (cmd ProposeProbation) Records(a *command.Author) ([]command.Unsigned, error) {
	m, err := view.FindMember(a.State, cmd.Who)
	if err != nil {
		return nil, err
	}
	classes := slices.DeleteFunc(a.Classes(), func(c member.Class) bool {
		return (cmd.End && !c.Default) || (!cmd.End && !c.NoVote)
	})
	switch {
	case cmd.End && !a.State.People.Voteless(m.ID):
		return nil, reason.New("class/has-vote", m.ID)
	case cmd.Class == "" && len(classes) != 1:
		return nil, reason.New("class/which-probation", len(classes))
	case cmd.Class == "":
		cmd.Class = classes[0].Name
	}
	effects := []string{"class-move:" + cmd.Class + "," + m.ID.String()} // first, so that a guest has no vote to lose
	if !cmd.End {
		effects = append(effects, "members:"+m.ID.String())
	}
	return decide.OpenProposal{Title: cmd.Title, Effects: effects}.Records(a)
}
