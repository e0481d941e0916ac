package decide

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// UsualCharter returns a board of five for two years, which may decide all that a board can up to 500 at a time and
// 5,000 in total.
func UsualCharter(name string, unit member.Unit) member.Charter {
	return member.Charter{
		Name: name, Seats: []member.SeatGroup{{Role: seatRole(name), Count: 5}}, Months: 24, Powers: proposal.Powers(),
		Unit: unit.Code, Ceiling: 500 * unit.Minor(), Total: 5000 * unit.Minor(),
	}
}

// roleSpelling replaces the letters of the supported languages that a role's name cannot have.
var roleSpelling = strings.NewReplacer(
	"ä", "ae", "ö", "oe", "ü", "ue", "ß", "ss", "á", "a", "é", "e", "í", "i", "ó", "o", "ú", "u", "ñ", "n")

// RoleName returns the role that someone means by what they typed, such as "vice-chair" for "Vice chair".
func RoleName(typed string) string {
	return strings.Join(strings.Fields(roleSpelling.Replace(strings.ToLower(text.Line(typed)))), "-")
}

// ChairRole suggests a name for the post of a board's chair. Where there are several boards, each gets its own.
func ChairRole(v *view.View, board string) string {
	const chair = "chair"
	people := v.State.People
	_, _, taken := v.State.Proposals.OtherBoardsChoice(people, board, chair)
	isOwn := slices.ContainsFunc(people.Appointed(chair), func(holder record.ID) bool {
		_, byBoard := v.State.Proposals.ChoosingBoard(people, chair, holder)
		return byBoard
	})
	if !taken && (isOwn || people.Boards.Len() == 1) {
		return chair
	}
	return seatRole(board + " " + chair)
}

// seatRole returns the role for the seats that have a name, such as "board-workers" for "Board Workers". Where that
// loses letters, a hash keeps different names apart.
func seatRole(name string) string {
	role := RoleName(name)
	if member.CheckRole(role, member.Rules) == nil {
		return role
	}
	letters := strings.FieldsFunc(role, func(r rune) bool { return r < 'a' || r > 'z' })
	role, hash := cmp.Or(strings.Join(letters, "-"), "board"), "-"+member.NameID(name).Short()[:4]
	return role[:min(len(role), member.MaxRoleLen-len(hash))] + hash
}

// decider returns the name of the board that decides t, or "". A board's meeting decides whatever a board can.
func (cmd OpenProposal) decider(a *command.Author, t proposal.Terms) string {
	if cmd.Board != "" || cmd.ByMembers || (!t.Type.Motion() && !fills(t)) {
		return cmd.Board
	}
	return a.State.Proposals.BoardOfMeeting(t.Meeting)
}

func fills(t proposal.Terms) bool {
	_, ok := proposal.FillOf(t.Effects)
	return ok
}

// fitToBoard has the named board decide t, if there is a name. It also completes an election to a board.
func fitToBoard(a *command.Author, name string, t *proposal.Terms) error {
	if name == "" {
		completeBoardElection(a, t)
		return nil
	}
	b, err := a.State.People.Board(text.Line(name))
	if err != nil {
		return err
	}
	elects := fills(*t) && t.Meeting != record.ID{}
	if elects && t.Type == tally.TypeElect {
		t.Type, t.Top = tally.TypeApprove, max(1, t.Seats)
	}
	for _, e := range t.Effects {
		if !elects && !slices.Contains(b.Powers, e.Kind) {
			return reason.New("board/no-power", b.Name, a.Effects.Title(e.Kind))
		}
	}
	d := proposal.Delegation{Board: b.Name, Concerns: a.State.Concerned(t.Effects)}
	t.Effects = append(t.Effects, proposal.NewEffect(proposal.EffectByBoard, d))
	return nil
}

// completeBoardElection takes the seats and the term from the charter, unless the user gave others.
func completeBoardElection(a *command.Author, t *proposal.Terms) {
	fill, _ := proposal.FillOf(t.Effects)
	b, seats, isSeat := a.State.People.SeatsOf(fill.Role)
	if !isSeat {
		return
	}
	t.Seats = cmp.Or(t.Seats, int(seats.Count))
	start := a.Now
	if m, ok := a.State.Meetings.Meetings.Get(t.Meeting); ok {
		start = time.UnixMilli(m.Start)
	}
	fill.Until = cmp.Or(fill.Until, start.AddDate(0, int(b.Months), 0).UnixMilli())
	setFill(t, fill)
}
