package orders

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/text"
	"coop/node/command"
)

// ApproveCosts approves what buyers have cost the co-op, as a second signer. It renews their allowances, and posts
// the costs that were waiting.
type ApproveCosts struct {
	Costs []string `json:"costs,omitempty"`
	Spent bool     `json:"spent,omitempty"` // adds every posted cost that the user may approve; never a waiting one
	Note  string   `json:"note,omitempty"`
}

func (cmd ApproveCosts) Records(a *command.Author) ([]command.Unsigned, error) {
	b, err := reviewBody(a, cmd.Costs, cmd.Note)
	if err != nil {
		return nil, err
	}
	if cmd.Spent {
		for _, c := range costsToReview(a.View, allowance.Spent) {
			b.Costs = append(b.Costs, c.ID)
		}
		b.Costs = b.Costs[:min(len(b.Costs), allowance.MaxOpen)]
	}
	if len(b.Costs) == 0 {
		return nil, reason.New("allowance/nothing")
	}
	b.Costs = record.SortIDs(b.Costs)
	return command.FieldRecord(allowance.KindReview, b), nil
}

// DeclineCost declines a cost that is waiting, as a second signer or as its author.
type DeclineCost struct {
	Cost string `json:"cost"`
	Note string `json:"note,omitempty"`
}

func (cmd DeclineCost) Records(a *command.Author) ([]command.Unsigned, error) {
	b, err := reviewBody(a, []string{cmd.Cost}, cmd.Note)
	b.Decline = true
	return command.FieldRecord(allowance.KindReview, b), err
}

func reviewBody(a *command.Author, costs []string, note string) (allowance.ReviewBody, error) {
	b := allowance.ReviewBody{Note: text.Line(note)}
	for _, typed := range costs {
		c, err := FindCost(a.State, typed)
		if err != nil {
			return b, err
		}
		b.Costs = append(b.Costs, c.ID)
	}
	return b, nil
}
