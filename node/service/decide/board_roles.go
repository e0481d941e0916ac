package decide

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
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
