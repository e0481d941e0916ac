package declared

import (
	"slices"

	"coop/crdt/record"
)

// maxRepeated is how many earlier items one item can be the repeat of.
const maxRepeated = 20

// Item is the state that this rule keeps for a meeting's poll. It numbers options as the poll does. Its slices are
// shared and must not be modified.
type Item struct {
	_       struct{} `cbor:",toarray"`
	Applies bool     // whether the poll was opened under this rule

	Noticed int         // how many options it had at its opening; no rule reads it
	Amends  uint32      // the revision of the motion that it proposes to amend, or 0; no rule reads it
	Repeats []record.ID // the items that it takes up again, oldest first

	NoticeDays, AmendDays int64 // those bylaws at its opening

	Directors int // the quorum of a board that decides it by the votes cast, or 0

	ChairCasts bool   // whether it is a yes/no motion, and the bylaws at its opening gave the chair a casting vote
	Casting    string // that vote as a board's officers recorded it: "yes", "no" or ""

	Declined []int // the candidates who withdrew themselves, and take no seat
	Quorum   int   // the ballots that made a quorum at the latest nomination or result
	Fixed    bool  // whether a conclusion has fixed Out
	Out      []int // the candidates who are left out of the count

	Unseated []record.ID // the winners who could not serve when it passed; a run-off inherits who declined

	Room    Room
	Lapsing []record.Key // the tellers who have stated that it is too late for a result
}

// Room holds the facts about the [Result] in force. It is zero without one.
type Room struct {
	_          struct{}    `cbor:",toarray"`
	Declared   bool        // whether there is one
	Carried    bool        // as declared
	Early      bool        // as declared
	Casting    string      // as declared
	Heard      []int       // the options that were put to the room
	AppVoters  []record.ID // those whose open ballots it includes, sorted
	Start      int64       // the start of the meeting as its scrutineers knew it, in Unix milliseconds
	Members    int         // the electorate by the register, whatever was declared
	Unrecorded bool        // whether it brought a wording or a candidate that the item lacked
	Absentees  []Absentee  // the ballots that are added to an early result
}

// Absentee is the ballot that counts for someone who had no part in an early result.
type Absentee struct {
	_       struct{} `cbor:",toarray"`
	Voter   record.ID
	Ballot  record.ID
	Marks   []int
	ByProxy bool
}

// Repeat notes that the item takes up an earlier one, and so all that this one repeated.
func (i *Item) Repeat(id record.ID, earlier Item) {
	all := append(slices.Clone(earlier.Repeats), id)
	i.Repeats = all[max(0, len(all)-maxRepeated):]
}

// Withdraw notes that a nomination was withdrawn. Only a candidate's own withdrawal keeps them from winning. Whoever
// nominated a rival could otherwise choose the winner.
func (i *Item) Withdraw(option int, own bool) {
	if own {
		i.Declined = append(slices.Clip(i.Declined), option)
	}
}

// Restore undoes [Item.Withdraw].
func (i *Item) Restore(option int) {
	i.Declined = slices.DeleteFunc(slices.Clone(i.Declined), func(o int) bool { return o == option })
}

// LeftOut returns the candidates whom a count leaves out, given those who are no longer members. A conclusion fixes
// them: whoever declines or leaves afterwards is still counted, and leaves a vacancy if they win.
func (i Item) LeftOut(gone []int) []int {
	if i.Fixed {
		return i.Out
	}
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(i.Declined, gone))))
}
