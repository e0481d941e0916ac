package work

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/shift"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

// shiftTerms has what a [shift.EditBody] can replace.
type shiftTerms struct {
	Title, Note    string
	Points, Places uint32
	Dates          map[string]shift.Move // by their number
}

func dateKey(slot uint32) string { return strconv.Itoa(int(slot)) }

// ShiftEdits tells of overwritten edits of a shift.
var ShiftEdits = edit.Declare(edit.Type[shiftTerms]{
	Name: "shift", Kind: shift.KindEdit, Unbased: true,
	Parts: []edit.Part[shiftTerms]{
		edit.Plain[shiftTerms]("Title", reason.New("edit/part-title")),
		edit.Plain[shiftTerms]("Note", reason.New("edit/part-note")),
		edit.Plain[shiftTerms]("Points", reason.New("edit/part-points")),
		edit.Plain[shiftTerms]("Places", reason.New("edit/part-places")),
		{
			Fields:  []string{"Dates"},
			LabelOf: func(*view.View, shiftTerms, string) *reason.Reason { return reason.New("edit/part-time") },
			Show: func(_ *view.View, _ edit.Key, t shiftTerms, slot string) []*reason.Reason {
				m := t.Dates[slot]
				return []*reason.Reason{reason.New("edit/period", time.UnixMilli(m.From), time.UnixMilli(m.Until))}
			},
		},
	},
	Writes: func(_ *view.View, act edit.Act) []edit.Write[shiftTerms] {
		b := edit.BodyOf[shift.EditBody](act)
		w := edit.Write[shiftTerms]{Key: edit.Key{In: b.Shift}}
		w.Value = shiftTerms{b.Title, b.Note, b.Points, b.Places, map[string]shift.Move{}}
		w.State("Title", b.Title != "")
		w.State("Note", b.SetNote)
		w.State("Points", b.SetPoints)
		w.State("Places", b.Places != 0)
		for _, m := range b.Moves {
			w.Value.Dates[dateKey(m.Slot)] = m
			w.State(edit.Entry("Dates", dateKey(m.Slot)), true)
		}
		return w.IfAnyStated()
	},
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (shiftTerms, bool) {
		s, ok := a.Shifts.Shifts.Get(key.In)
		details, _ := a.Shifts.Details.Get(s.ID)
		t := shiftTerms{s.Title, details.Note, s.Points, s.Places, map[string]shift.Move{}}
		for n := uint32(1); n <= s.Slots; n++ {
			_, slot, _ := a.Shifts.Find(s.ID, n)
			t.Dates[dateKey(n)] = shift.Move{Slot: n, From: slot.From, Until: slot.Until}
		}
		return t, ok
	},
	Save: func(a *command.Author, all []edit.Merged[shiftTerms]) ([]command.Unsigned, error) {
		t := all[0].Value
		var moves []shift.Move
		for key, m := range t.Dates {
			if m != all[0].Present.Dates[key] {
				moves = append(moves, m)
			}
		}
		slices.SortFunc(moves, func(a, b shift.Move) int { return cmp.Compare(a.Slot, b.Slot) })
		s, _ := a.State.Shifts.Shifts.Get(all[0].Key.In)
		return EditShift{Title: &t.Title, Note: &t.Note, Places: &t.Places, Points: &t.Points}.withMoves(a, s, moves)
	},
	MayEdit: func(v *view.View, m member.Member, key edit.Key) bool {
		s, ok := v.State.Shifts.Shifts.Get(key.In)
		return ok && s.MayOrganise(v.State.People, m)
	},
	Title: func(_ *view.View, _ edit.Key, t shiftTerms) *reason.Reason {
		return reason.New("edit/of-named", t.Title)
	},
})
