package api

import (
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
)

func boardSubject() subject {
	return subject{
		effects: []string{
			proposal.EffectBoard, proposal.EffectBoardLimit, proposal.EffectBoardRenew, proposal.EffectBoardRecall,
			proposal.EffectBoardEnd, proposal.EffectByBoard,
		},
		tables: []subjectTable{{name: "boards", title: "Boards and committees", like: Board{}, read: boardRows,
			successor: func(p Predecessor) leftItems { return allInForce(p.People.Boards.Len()) }}},
	}
}

func boardRows(pr *Presenter, p *rowPage) error {
	return addPage(p, convertAll(decide.Boards(pr.View), pr.Board), "", nil)
}

func (b Board) cells() []cell {
	return []cell{
		nameColumn.with(b.Name), column{name: "members", title: "Members"}.with(b.Members()),
		forPrograms("seats", b.Seats), forPrograms("months", b.Months), forPrograms("powers", b.PowerKinds()),
		column{name: "ceiling", title: "Limit per decision", kind: ColumnNumber}.with(b.Ceiling),
		column{name: "total", title: "Total", kind: ColumnNumber}.with(b.Total), forPrograms("left", b.Left),
		unitColumn.with(b.Unit), decisionColumn.with(b.Decision),
	}
}
