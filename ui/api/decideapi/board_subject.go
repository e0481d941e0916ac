package decideapi

import (
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/ui/api"
)

// BoardSubject returns the [api.Subject] for boards and committees.
func BoardSubject() api.Subject {
	return api.Subject{
		Effects: []string{
			proposal.EffectBoard, proposal.EffectBoardLimit, proposal.EffectBoardRenew, proposal.EffectBoardRecall,
			proposal.EffectBoardEnd, proposal.EffectByBoard,
		},
		Tables: []api.SubjectTable{{Name: "boards", Title: "Boards and committees", Like: Board{}, Read: boardRows,
			Successor: func(p api.Predecessor) api.LeftItems { return api.AllInForce(p.People.Boards.Len()) }}},
	}
}

func boardRows(pr *api.Presenter, p *api.RowPage) error {
	return api.AddPage(p,
		api.ConvertAll(decide.Boards(pr.View), func(b member.Board) Board { return PresentBoard(pr, b) }), "", nil)
}

func (b Board) Cells() []api.Cell {
	return []api.Cell{
		api.NameColumn.With(b.Name), api.ColumnSpec{Name: "members", Title: "Members"}.With(b.Members()),
		api.ForPrograms("seats", b.Seats), api.ForPrograms("months", b.Months), api.ForPrograms("powers",
			b.PowerKinds()),
		api.ColumnSpec{Name: "ceiling", Title: "Limit per decision", Kind: api.ColumnNumber}.With(b.Ceiling),
		api.ColumnSpec{Name: "total", Title: "Total", Kind: api.ColumnNumber}.With(b.Total),
		api.ForPrograms("left", b.Left),
		api.UnitColumn.With(b.Unit), api.DecisionColumn.With(b.Decision),
	}
}
