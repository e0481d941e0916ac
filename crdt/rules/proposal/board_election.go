package proposal

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// ElectingClass returns the class whose seats the effects fill, and whether there is one.
func ElectingClass(people *member.State, effects []Effect) (member.Class, bool) {
	fill, fills := FillOf(effects)
	if !fills {
		return member.Class{}, false
	}
	_, seats, _ := people.SeatsOf(fill.Role)
	return people.Classes.Get(member.NameID(seats.Class))
}

// BoardNeedsMandate reports whether an election to a board needs a mandate. An election has no "no", so one that
// unseats people needs either a meeting's notice or the members' decision to hold it. So does a draw.
func BoardNeedsMandate(people *member.State, t Terms, role string) bool {
	_, _, isSeat := people.SeatsOf(role)
	return isSeat && (t.Type == tally.TypeDraw || (isZero(t.Meeting) && len(people.Appointed(role)) > 0))
}

// checkBoardElection checks that an election to a board is for all seats of its group, or says whose it fills.
func checkBoardElection(people *member.State, t Terms) error {
	fill, _ := FillOf(t.Effects)
	b, g, isSeat := people.SeatsOf(fill.Role)
	switch {
	case !isSeat:
		return nil
	case g.Class != "" && len(AllEffects(t.Effects, t.Choices)) > 1:
		return reason.New("proposal/not-alone", EffectFill) // or one class would decide for all
	case !fill.Partial && cmp.Or(t.Seats, 1) != int(g.Count):
		return reason.New("board/election-seats", b.Name, g.Count)
	case isZero(t.Mandate) && BoardNeedsMandate(people, t, g.Role):
		return reason.New("board/needs-mandate", b.Name)
	case fill.Partial:
		return fill.checkPartOfBoard(people, b, cmp.Or(t.Seats, 1))
	}
	return nil
}

// checkSeats fails if a role stands for seats on a board, and that many holders would exceed them.
func checkSeats(people *member.State, role string, holders int) error {
	if _, g, isSeat := people.SeatsOf(role); isSeat && holders > int(g.Count) {
		return reason.New("board/overfull", role, holders, g.Count)
	}
	return nil
}

// checkAppointment fails if an [EffectOffice] would fill a seat that is not vacant, or that only a class may fill.
func checkAppointment(people *member.State, e Effect) error {
	switch _, g, isSeat := people.SeatsOf(e.Name); {
	case !isSeat || !e.On:
		return nil
	case g.Class != "":
		return reason.New("board/class-elects", g.Class)
	}
	return checkSeats(people, e.Name, len(people.Appointed(e.Name))+1)
}
