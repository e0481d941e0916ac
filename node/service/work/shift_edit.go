package work

import (
	"cmp"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/shift"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
)

// EditShift changes a shift that the user organizes. Fields that are left out stay as they are, and dates that are
// confirmed or cancelled do not change.
type EditShift struct {
	Shift  string  `json:"shift"` // its ID or a prefix of it
	Title  *string `json:"title,omitempty"`
	Note   *string `json:"note,omitempty"`
	Places *uint32 `json:"places,omitempty"`
	Points *uint32 `json:"points,omitempty"`

	Date  uint32 `json:"date,omitempty"`  // the number of the date to move; may be left out if there is only one
	Start string `json:"start,omitempty"` // its new start, such as "2027-01-05 16:00", or "16:00" on the same day
	End   string `json:"end,omitempty"`   // the time of day at which it ends; by default it keeps its length
	Later bool   `json:"later,omitempty"` // whether later dates move by as many days, and get the same hours

	Add   uint32 `json:"add,omitempty"`   // the number of dates to add after the last one
	Every uint32 `json:"every,omitempty"` // days from one added date to the next; 0 means 7
}

func (cmd EditShift) Records(a *command.Author) ([]command.Unsigned, error) {
	s, err := FindShift(a.State, cmd.Shift)
	if err != nil {
		return nil, err
	}
	moves, err := cmd.moves(a)
	if err != nil {
		return nil, err
	}
	return cmd.withMoves(a, s, moves)
}

// withMoves returns the record of cmd, given the new times of its dates.
func (cmd EditShift) withMoves(a *command.Author, s shift.Shift, moves []shift.Move) (_ []command.Unsigned, err error) {
	details, _ := a.State.Shifts.Details.Get(s.ID)
	b := shift.EditBody{Shift: s.ID, Moves: moves}
	if cmd.Title != nil && text.Line(*cmd.Title) != s.Title {
		if b.Title = text.Line(*cmd.Title); b.Title == "" {
			return nil, reason.New("shift/title", shift.MaxTitleLen)
		}
	}
	if cmd.Places != nil && *cmd.Places != s.Places {
		if b.Places = *cmd.Places; b.Places == 0 {
			return nil, reason.New("shift/places", shift.MaxPlaces)
		}
	}
	if cmd.Note != nil && text.Line(*cmd.Note) != details.Note {
		b.SetNote, b.Note = true, text.Line(*cmd.Note)
	}
	if cmd.Points != nil && *cmd.Points != s.Points {
		b.SetPoints, b.Points = true, *cmd.Points
	}
	if err := checkDateOrder(a, s, b.Moves); err != nil {
		return nil, err
	}
	if b.Added, err = cmd.added(a, s, b.Moves); err != nil {
		return nil, err
	}
	if b.Title == "" && b.Places == 0 && !b.SetNote && !b.SetPoints && len(b.Moves)+len(b.Added) == 0 {
		return nil, reason.New("document/nothing-changed")
	}
	return command.FieldRecord(shift.KindEdit, b), nil
}

// moves returns the new times of the dates whose time changes.
func (cmd EditShift) moves(a *command.Author) (all []shift.Move, err error) {
	if cmd.Start == "" && cmd.End == "" {
		return nil, nil
	}
	s, first, err := ShiftDate{cmd.Shift, cmd.Date}.find(a)
	if err != nil {
		return nil, err
	}
	if !first.Open() {
		return nil, reason.New("shift/final", first.Key.Number)
	}
	start, end, err := cmd.readTimes(first)
	if err != nil {
		return nil, err
	}
	days := int(bank.DayOf(start)) - int(bank.DayOf(time.UnixMilli(first.From)))
	for n := first.Key.Number; n == first.Key.Number || (cmd.Later && n <= s.Slots); n++ {
		_, slot, _ := a.State.Shifts.Find(s.ID, n)
		span := shiftSpan(parse.At(time.UnixMilli(slot.From).AddDate(0, 0, days), start), end)
		if cmd.End == "" {
			span.Until = span.From + slot.Until - slot.From
		}
		if slot.Open() && (span.From != slot.From || span.Until != slot.Until) {
			all = append(all, shift.Move{Slot: n, From: span.From, Until: span.Until})
		}
	}
	return all, nil
}

// checkDateOrder names the date that a move would overtake.
func checkDateOrder(a *command.Author, s shift.Shift, moves []shift.Move) error {
	starts := make([]int64, s.Slots)
	for i := range starts {
		_, slot, _ := a.State.Shifts.Find(s.ID, uint32(i+1))
		starts[i] = slot.From
	}
	for _, m := range moves {
		starts[m.Slot-1] = m.From
	}
	for i := 1; i < len(starts); i++ {
		if starts[i] <= starts[i-1] {
			return reason.New("shift/order", time.UnixMilli(starts[i-1]), time.UnixMilli(starts[i]))
		}
	}
	return nil
}

// readTimes returns the new start of a slot, and the time of day of its end if that was typed.
func (cmd EditShift) readTimes(slot shift.Slot) (start, end time.Time, err error) {
	start = time.UnixMilli(slot.From)
	if clock, ok := parse.Clock(cmd.Start); ok {
		start = parse.At(start, clock)
	} else if cmd.Start != "" {
		start, err = readShiftStart(cmd.Start)
	}
	if err == nil && cmd.End != "" {
		end, err = readShiftEnd(cmd.End)
	}
	return start, end, err
}

// added returns the dates that follow the last one, which may just have been moved.
func (cmd EditShift) added(a *command.Author, s shift.Shift, moves []shift.Move) (all []shift.Span, err error) {
	if cmd.Add > shift.MaxSlots {
		return nil, reason.New("shift/slots", shift.MaxSlots)
	}
	_, last, _ := a.State.Shifts.Find(s.ID, s.Slots)
	if n := len(moves); n > 0 && moves[n-1].Slot == s.Slots {
		last.From, last.Until = moves[n-1].From, moves[n-1].Until
	}
	for i := range int(cmd.Add) {
		from := time.UnixMilli(last.From).AddDate(0, 0, (i+1)*int(cmp.Or(cmd.Every, 7)))
		all = append(all, shiftSpan(from, time.UnixMilli(last.Until)))
	}
	return all, nil
}
