package wish

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/desk"
)

// ProposeProbation proposes a guest as a member of a class without a vote. For someone in such a class, it proposes
// moving them to the default class.
type ProposeProbation struct {
	Who   string `json:"who"`
	Title string `json:"title"`
	Class string `json:"class,omitempty"` // defaults to the only class without a vote
	End   bool   `json:"end,omitempty"`   // propose that they get a vote
}

func (w ProposeProbation) Statements(a *Author) ([]Statement, error) {
	m, err := desk.FindMember(a.State, w.Who)
	if err != nil {
		return nil, err
	}
	classes := slices.DeleteFunc(a.Classes(), func(c member.Class) bool {
		return (w.End && !c.Default) || (!w.End && !c.NoVote)
	})
	switch {
	case w.End && !a.State.People.Voteless(m.ID):
		return nil, reason.New("class/has-vote", m.ID)
	case w.Class == "" && len(classes) != 1:
		return nil, reason.New("class/which-probation", len(classes))
	case w.Class == "":
		w.Class = classes[0].Name
	}
	effects := []string{"class-move:" + w.Class + "," + m.ID.String()} // first, so that a guest has no vote to lose
	if !w.End {
		effects = append(effects, "members:"+m.ID.String())
	}
	return OpenProposal{Title: w.Title, Effects: effects}.Statements(a)
}
