package api

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/shift"
	"coop/internal/parse"
	"coop/node/desk"
	"coop/ui/api/internal/ical"
)

type (
	// ShiftsA holds dates of shifts, earliest first.
	ShiftsA struct {
		Dates []ShiftDate `json:"dates"`
		More  bool        `json:"more,omitempty"` // whether later dates are left out
	}

	// ShiftDate is one date of a work shift.
	ShiftDate struct {
		Shift     record.ID `json:"shift"`
		Date      int       `json:"date"`  // its number, from 1
		Dates     int       `json:"dates"` // how many the shift has
		Title     string    `json:"title"`
		Note      string    `json:"note,omitempty"`
		Organizer Who       `json:"organizer"`
		Points    int       `json:"points"`
		From      time.Time `json:"from"`
		Until     time.Time `json:"until"`
		Status    string    `json:"status"` // upcoming, running, over, confirmed or cancelled
		Places    int       `json:"places"`
		Free      int       `json:"free"`            // places that nobody has taken
		SignedUp  []Who     `json:"signed_up"`       // those who have a place
		Acted     []Acted   `json:"acted,omitempty"` // the sign-ups that helpers made
		Waiting   []Who     `json:"waiting"`
		Attended  []Who     `json:"attended"`
		Mine      string    `json:"mine,omitempty"` // the user's part: signed-up, waiting or attended
		Minuted   bool      `json:"minuted"`        // whether all of this is committed
		// what the user can do: join, leave, cancel, confirm, confirm-organizer, edit (the shift) or move (this date)
		Actions []string `json:"actions"`
	}

	// ParticipationQ selects a period.
	ParticipationQ struct {
		Day string `json:"day,omitempty"` // any day in it, such as 2027-01-31; today by default
	}

	// ParticipationA holds the shift points of everyone in the co-op.
	ParticipationA struct {
		From   time.Time       `json:"from"`
		Until  time.Time       `json:"until"`  // the start of the next period
		Target int64           `json:"target"` // the points that the bylaws ask of each member, or 0
		Mine   int64           `json:"mine"`   // the user's points
		People []Participation `json:"people"` // most points first
	}

	// Participation is one person's points in a period.
	Participation struct {
		Who    Who   `json:"who"`
		Points int64 `json:"points"`
	}
)

const (
	maxShiftDates        = 60   // dates in the list of upcoming shifts
	maxDatesPerOrganizer = 30   // so that one person's shifts cannot push out all others
	maxScannedDates      = 5000 // dates that are visited for that list
)

func listShifts(v *View, _ Nothing) (out ShiftsA, err error) {
	out.Dates = []ShiftDate{}
	listed, scanned := map[record.ID]int{}, 0
	for slot := range v.State.Shifts.Schedule(v.Now.AddDate(0, 0, -1).UnixMilli()) {
		scanned++
		if scanned > maxScannedDates || len(out.Dates) == maxShiftDates {
			out.More = true
			break
		}
		if slot.Until <= v.Now.UnixMilli() || slot.Cancelled {
			continue
		}
		s, _, _ := v.State.Shifts.Find(slot.Key.Shift, slot.Key.Number)
		listed[s.Organizer]++
		if listed[s.Organizer] > maxDatesPerOrganizer {
			out.More = true
			continue
		}
		out.Dates = append(out.Dates, describeShiftDate(v, s, slot))
	}
	return out, nil
}

func listShiftDates(v *View, q IDQ) (out ShiftsA, err error) {
	s, err := desk.FindShift(v.State, q.ID)
	for n := range s.Slots {
		s, slot, _ := v.State.Shifts.Find(s.ID, n+1)
		out.Dates = append(out.Dates, describeShiftDate(v, s, slot))
	}
	return out, err
}

func describeShiftDate(v *View, s shift.Shift, slot shift.Slot) ShiftDate {
	placed, waiting := slot.Split(s.Places)
	committed, known := v.State.Minuted.Shifts.Slots.Get(slot.Key)
	details, _ := v.State.Shifts.Details.Get(s.ID)
	committedDetails, _ := v.State.Minuted.Shifts.Details.Get(s.ID)
	out := ShiftDate{
		Shift: s.ID, Date: int(slot.Key.Number), Dates: int(s.Slots), Title: s.Title, Organizer: v.who(s.Organizer),
		Points: int(s.Points), From: *timeOf(slot.From), Until: *timeOf(slot.Until), Status: slotStatus(v, slot),
		Places: int(s.Places), Free: int(s.Places) - len(placed), SignedUp: v.whos(placed), Waiting: v.whos(waiting),
		Acted:    v.signUpsByHelpers(slot),
		Attended: v.whos(slot.Attended), Actions: slotActions(v, s, slot), Note: details.Note,
		Minuted: known && details == committedDetails && slices.Equal(record.Marshal(committed), record.Marshal(slot)),
	}
	switch {
	case slot.HasAttended(v.Me.ID):
		out.Mine = "attended"
	case slices.Contains(placed, v.Me.ID):
		out.Mine = "signed-up"
	case slices.Contains(waiting, v.Me.ID):
		out.Mine = "waiting"
	}
	return out
}

func slotStatus(v *View, slot shift.Slot) string {
	switch now := v.Now.UnixMilli(); {
	case slot.Cancelled:
		return "cancelled"
	case slot.Confirmed:
		return "confirmed"
	case now >= slot.Until:
		return "over"
	case now >= slot.From:
		return "running"
	}
	return "upcoming"
}

func slotActions(v *View, s shift.Shift, slot shift.Slot) []string {
	now, actions := v.Now.UnixMilli(), []string{}
	if v.Me.ID == (record.ID{}) || v.Me.MayWrite(shift.KindJoin) != nil {
		return actions
	}
	add := func(action string, allowed bool) {
		if allowed {
			actions = append(actions, action)
		}
	}
	signedUp, organizes := slices.Contains(slot.SignUps, v.Me.ID), s.MayOrganise(v.State.People, v.Me)
	add("join", slot.Open() && now < slot.Until && !signedUp)
	details, _ := v.State.Shifts.Details.Get(s.ID) // an edit may have moved the date into the past
	add("leave", slot.Open() && (now < slot.Until || details.Edits > 0) && signedUp)
	add("cancel", slot.Open() && organizes)
	add("confirm", !slot.Cancelled && now >= slot.From && organizes)
	add("confirm-organizer", v.MayVouch(s, slot))
	edits := organizes && v.State.People.Has(member.ShopEdits) // an export keeps the actions of its rules
	add("edit", edits)
	add("move", edits && slot.Open())
	return actions
}

func getParticipation(v *View, q ParticipationQ) (out ParticipationA, err error) {
	day, err := parse.Day(cmp.Or(q.Day, v.Today().String()))
	if err != nil {
		return out, parse.Or(err, reason.New("shift/day", q.Day))
	}
	out.From, out.Until = v.ShiftPeriod(day)
	out.Target, out.People = v.State.People.Bylaws.Number(member.ShiftPoints), []Participation{}
	for id, m := range v.State.People.Members.All() {
		points := v.State.Shifts.Points(id, out.From.UnixMilli(), out.Until.UnixMilli())
		if id == v.Me.ID {
			out.Mine = points
		}
		if points > 0 || m.Full() {
			out.People = append(out.People, Participation{v.who(id), points})
		}
	}
	slices.SortFunc(out.People, func(a, b Participation) int {
		return cmp.Or(cmp.Compare(b.Points, a.Points), compareNames(a.Who, b.Who))
	})
	return out, nil
}

// writeShiftEvents writes the dates of shifts that the user organizes or has a place on. An edit raises their sequence
// number, so that calendar programs replace what they imported before.
func writeShiftEvents(w *ical.Writer, v *View) {
	for slot := range v.State.Shifts.Schedule(w.Oldest().UnixMilli()) {
		s, _, _ := v.State.Shifts.Find(slot.Key.Shift, slot.Key.Number)
		placed, _ := slot.Split(s.Places)
		if s.Organizer != v.Me.ID && !slices.Contains(slot.SignUps, v.Me.ID) {
			continue
		}
		details, _ := v.State.Shifts.Details.Get(s.ID)
		status, sequence := "CONFIRMED", int(details.Edits)
		if slot.Cancelled {
			status, sequence = "CANCELLED", sequence+1
		} else if s.Organizer != v.Me.ID && !slices.Contains(placed, v.Me.ID) {
			status = "TENTATIVE" // on the waiting list
		}
		w.Event("shift-"+strconv.Itoa(int(slot.Key.Number)), s.ID, ical.Moment("DTSTART", slot.From), s.Title,
			ical.Moment("DTEND", slot.Until), "DESCRIPTION:"+ical.Text(details.Note), "STATUS:"+status,
			"SEQUENCE:"+strconv.Itoa(sequence))
	}
}
