package payments

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/fund"
	"coop/crdt/text"
	"coop/node/command"
)

// ProposeProject adds a project to an open budget round.
type ProposeProject struct {
	Round  string `json:"round"` // a title or an ID prefix
	Title  string `json:"title"`
	Target string `json:"target"` // the amount that the project needs
	Note   string `json:"note,omitempty"`
}

func (cmd ProposeProject) Records(a *command.Author) ([]command.Unsigned, error) {
	r, err := FindRound(a.State, cmd.Round)
	if err != nil {
		return nil, err
	}
	_, target, err := command.ReadPositiveAmount(a.State, cmd.Target, r.Unit)
	b := fund.ProjectBody{Round: r.ID, Title: text.Line(cmd.Title), Target: target, Text: text.Line(cmd.Note)}
	return command.FieldRecord(fund.KindProject, b), err
}

// PledgeInRound replaces all of the user's pledges in an open budget round.
type PledgeInRound struct {
	Round   string          `json:"round"` // a title or an ID prefix
	Pledges []ProjectPledge `json:"pledges"`
}

// ProjectPledge is one of the pledges of a [PledgeInRound].
type ProjectPledge struct {
	Project string `json:"project"` // a title or an ID prefix
	Amount  string `json:"amount"`  // nothing is pledged if it is empty or zero
}

func (cmd PledgeInRound) Records(a *command.Author) ([]command.Unsigned, error) {
	r, err := FindRound(a.State, cmd.Round)
	if err != nil {
		return nil, err
	}
	b := fund.PledgeBody{Round: r.ID}
	for _, typed := range cmd.Pledges {
		p, unknown := findProject(a.State, r.ID, typed.Project)
		_, n, err := command.ReadAmount(a.State, cmp.Or(strings.TrimSpace(typed.Amount), "0"), r.Unit)
		if err := cmp.Or(unknown, err); err != nil {
			return nil, err
		}
		if n > 0 {
			b.Pledges = append(b.Pledges, fund.Pledge{Project: p.ID, Amount: n})
		}
	}
	return command.FieldRecord(fund.KindPledge, b), nil
}

// CloseRound states, as a teller, that a budget round is over. A running node does that by itself when the time
// comes.
type CloseRound struct {
	Round string `json:"round"`           // a title or an ID prefix
	Early bool   `json:"early,omitempty"` // whether to do so before its last day has ended
}

func (cmd CloseRound) Records(a *command.Author) ([]command.Unsigned, error) {
	r, err := FindRound(a.State, cmd.Round)
	if err == nil && !cmd.Early && !r.Closed {
		if err = a.CheckClock(); err == nil && r.ClosesAt > a.Now.UnixMilli() {
			err = reason.New("round/not-over")
		}
	}
	return command.FieldRecord(fund.KindRoundClose, fund.NameBody{ID: r.ID}), err
}
