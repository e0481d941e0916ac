package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// The effects by which the members govern a board or a committee.
const (
	EffectBoard       = "board"        // creates or changes it; the body is a [member.Charter]
	EffectBoardLimit  = "board-limit"  // narrows its powers; the body is a [member.Charter] without seats or a term
	EffectBoardRenew  = "board-renew"  // lets the board Name grant its total again
	EffectBoardRecall = "board-recall" // vacates all seats of the board Name
	EffectBoardEnd    = "board-end"    // dissolves the board Name
)

// boardEffects are the effects that concern boards and committees.
var boardEffects = addedBy(member.Boards, map[string]effectSpec{
	EffectByBoard: byBoardEffect,
	EffectBoard: withBody(effectSpec{
		rule:     Constitutional,
		apply:    setCharter,
		describe: describeCharter,
	}, func(c member.Charter) error { return cmp.Or(c.Check(), checkPowers(c)) }),
	EffectBoardLimit: withBody(effectSpec{
		rule:  Governance,
		apply: func(on Subjects, _ Proposal, e Effect) error { return on.People.Narrow(charterOf(e)) },
		describe: func(_ *ledger.State, e Effect) *reason.Reason {
			return reason.New("does/board-limit", charterOf(e).Name, describePowers(charterOf(e)))
		},
	}, checkNarrowing),
	EffectBoardRenew: groupEffect(Governance, (*member.State).Renew,
		func(name string) *reason.Reason { return reason.New("does/board-renew", name) }),
	EffectBoardRecall: groupEffect(Governance, (*member.State).Recall,
		func(name string) *reason.Reason { return reason.New("does/board-recall", name) }),
	EffectBoardEnd: groupEffect(Constitutional, (*member.State).Dissolve,
		func(name string) *reason.Reason { return reason.New("does/board-end", name) }),
})

// groupEffect defines an effect that has only the name of a board or a class.
func groupEffect(rule Rule, apply func(*member.State, string) error, says func(string) *reason.Reason) effectSpec {
	return effectSpec{
		rule:       rule,
		usedFields: func(e Effect) Effect { return Effect{Name: e.Name} },
		checkForm:  func(e Effect) error { return member.CheckGroupName(e.Name) },
		apply:      func(on Subjects, _ Proposal, e Effect) error { return apply(on.People, e.Name) },
		describe:   func(_ *ledger.State, e Effect) *reason.Reason { return says(e.Name) },
	}
}

func charterOf(e Effect) member.Charter { return BodyOf[member.Charter](e) }

func checkNarrowing(c member.Charter) error {
	if len(c.Seats) > 0 || c.Months != 0 {
		return reason.New("effect/says-more")
	}
	return cmp.Or(member.CheckGroupName(c.Name), checkPowers(c))
}

func checkPowers(c member.Charter) error {
	for i, kind := range c.Powers {
		if !slices.Contains(Powers(), kind) || (i > 0 && kind <= c.Powers[i-1]) {
			return reason.New("board/power", kind, Powers())
		}
	}
	if c.Ceiling > c.Total {
		return reason.New("board/ceiling-above-total")
	}
	return cmp.Or(checkAmount(c.Ceiling), checkAmount(c.Total))
}

func checkAmount(n int64) error { return checkNumber("amount/out-of-range", n, 0, MaxAmount) }

func describeCharter(_ *ledger.State, e Effect) *reason.Reason {
	c := charterOf(e)
	var seats []*reason.Reason
	for _, g := range c.Seats {
		if g.Class == "" {
			seats = append(seats, reason.New("does/board-seats", g.Count, g.Role))
		} else {
			seats = append(seats, reason.New("does/board-class-seats", g.Count, g.Role, g.Class))
		}
	}
	return reason.New("does/board", c.Name, seats, c.Months, describePowers(c))
}

func describePowers(c member.Charter) *reason.Reason {
	if len(c.Powers) == 0 {
		return reason.New("does/board-no-powers")
	}
	var names []*reason.Reason
	for _, kind := range c.Powers {
		names = append(names, PowerName(kind))
	}
	return reason.New("does/board-powers", names, reason.Amount{N: c.Ceiling, Unit: c.Unit},
		reason.Amount{N: c.Total, Unit: c.Unit})
}
