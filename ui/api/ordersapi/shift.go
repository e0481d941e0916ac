package ordersapi

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/shift"
	"coop/internal/parse"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/internal/ical"
)

type (
	// ShiftsResponse holds dates of shifts, earliest first.
	ShiftsResponse struct {
		Dates []ShiftDate `json:"dates"`
		More  bool        `json:"more,omitempty"` // whether later dates are left out
	}

	// ShiftDate is one date of a work shift.
	ShiftDate struct {
		Shift     record.ID   `json:"shift"`
		Date      int         `json:"date"`  // its number, from 1
		Dates     int         `json:"dates"` // how many the shift has
		Title     string      `json:"title"`
		Note      string      `json:"note,omitempty"`
		Organizer api.Who     `json:"organizer"`
		Points    int         `json:"points"`
		From      time.Time   `json:"from"`
		Until     time.Time   `json:"until"`
		Status    string      `json:"status"` // upcoming, running, over, confirmed or cancelled
		Places    int         `json:"places"`
		Free      int         `json:"free"`            // places that nobody has taken
		SignedUp  []api.Who   `json:"signed_up"`       // those who have a place
		Acted     []api.Acted `json:"acted,omitempty"` // the sign-ups that helpers made
		Waiting   []api.Who   `json:"waiting"`
		Attended  []api.Who   `json:"attended"`
		Mine      string      `json:"mine,omitempty"` // the user's part: signed-up, waiting or attended
		Committed bool        `json:"minuted"`        // whether all of this is committed
		// what the user can do: join, leave, cancel, confirm, confirm-organizer, remove-attendee, edit (the shift) or
		// move (this date)
		Actions []string `json:"actions"`
	}

	// ParticipationRequest selects a period.
	ParticipationRequest struct {
		Day string `json:"day,omitempty"` // any day in it, such as 2027-01-31; today by default
	}

	// ParticipationResponse holds the shift points of everyone in the co-op.
	ParticipationResponse struct {
		From   time.Time       `json:"from"`
		Until  time.Time       `json:"until"`  // the start of the next period
		Target int64           `json:"target"` // the points that the bylaws ask of each member, or 0
		Mine   int64           `json:"mine"`   // the user's points
		People []Participation `json:"people"` // most points first
	}

	// Participation is one person's points in a period.
	Participation struct {
		Who    api.Who `json:"who"`
		Points int64   `json:"points"`
	}
)

const (
	maxShiftDates        = 60   // dates in the list of upcoming shifts
	maxDatesPerOrganizer = 30   // so that one person's shifts cannot push out all others
	maxScannedDates      = 5000 // dates that are visited for that list
)

func listShifts(pr *api.Presenter, _ api.Nothing) (out ShiftsResponse, err error) {
	out.Dates = []ShiftDate{}
	listed, scanned := map[record.ID]int{}, 0
	for slot := range pr.State.Shifts.Schedule(pr.Now.AddDate(0, 0, -1).UnixMilli()) {
		scanned++
		if scanned > maxScannedDates || len(out.Dates) == maxShiftDates {
			out.More = true
			break
		}
		if slot.Until <= pr.Now.UnixMilli() || slot.Cancelled {
			continue
		}
		s, _, _ := pr.State.Shifts.Find(slot.Key.Shift, slot.Key.Number)
		listed[s.Organizer]++
		if listed[s.Organizer] > maxDatesPerOrganizer {
			out.More = true
			continue
		}
		out.Dates = append(out.Dates, describeShiftDate(pr, s, slot))
	}
	return out, nil
}

func listShiftDates(pr *api.Presenter, q api.IDRequest) (out ShiftsResponse, err error) {
	s, err := work.FindShift(pr.State, q.ID)
	for n := range s.Slots {
		s, slot, _ := pr.State.Shifts.Find(s.ID, n+1)
		out.Dates = append(out.Dates, describeShiftDate(pr, s, slot))
	}
	return out, err
}

func describeShiftDate(pr *api.Presenter, s shift.Shift, slot shift.Slot) ShiftDate {
	placed, waiting := work.SplitSignUps(pr.State, s, slot)
	committed, known := pr.State.Committed.Shifts.Slots.Get(slot.Key)
	details, _ := pr.State.Shifts.Details.Get(s.ID)
	committedDetails, _ := pr.State.Committed.Shifts.Details.Get(s.ID)
	out := ShiftDate{
		Shift: s.ID, Date: int(slot.Key.Number), Dates: int(s.Slots), Title: s.Title, Organizer: pr.Who(s.Organizer),
		Points: int(s.Points), From: *api.OptionalTime(slot.From), Until: *api.OptionalTime(slot.Until),
		Status: slotStatus(pr, slot),
		Places: int(s.Places), Free: int(s.Places) - len(placed), SignedUp: pr.Whos(placed), Waiting: pr.Whos(waiting),
		Acted:    signUpsByHelpers(pr, slot),
		Attended: pr.Whos(slot.Attended), Actions: slotActions(pr, s, slot), Note: details.Note,
		Committed: known && details == committedDetails &&
			slices.Equal(record.Marshal(committed), record.Marshal(slot)),
	}
	switch {
	case slot.HasAttended(pr.Me.ID):
		out.Mine = "attended"
	case slices.Contains(placed, pr.Me.ID):
		out.Mine = "signed-up"
	case slices.Contains(waiting, pr.Me.ID):
		out.Mine = "waiting"
	}
	return out
}

func slotStatus(pr *api.Presenter, slot shift.Slot) string {
	switch now := pr.Now.UnixMilli(); {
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

func slotActions(pr *api.Presenter, s shift.Shift, slot shift.Slot) []string {
	now, actions := pr.Now.UnixMilli(), []string{}
	if pr.Me.ID == (record.ID{}) || pr.Me.MayWrite(shift.KindJoin) != nil {
		return actions
	}
	add := func(action string, allowed bool) {
		if allowed {
			actions = append(actions, action)
		}
	}
	signedUp, organizes := slices.Contains(slot.SignUps, pr.Me.ID), s.MayOrganise(pr.State.People, pr.Me)
	add("join", slot.Open() && now < slot.Until && !signedUp)
	details, _ := pr.State.Shifts.Details.Get(s.ID) // an edit may have moved the date into the past
	add("leave", slot.Open() && (now < slot.Until || details.Edits > 0) && signedUp)
	add("cancel", slot.Open() && organizes)
	add("confirm", !slot.Cancelled && now >= slot.From && organizes)
	add("confirm-organizer", work.MayVouch(pr.View, s, slot))
	removes := s.MayRemoveAttendees(pr.State.People, pr.Me) && pr.State.People.Has(member.CorrectedAttendance)
	add("remove-attendee", removes && len(slot.Attended) > 0)
	edits := organizes && pr.State.People.Has(member.ShopEdits) // an export keeps the actions of its rules
	add("edit", edits)
	add("move", edits && slot.Open())
	return actions
}

func getParticipation(pr *api.Presenter, q ParticipationRequest) (out ParticipationResponse, err error) {
	day, err := parse.Day(cmp.Or(q.Day, pr.Today().String()))
	if err != nil {
		return out, parse.Or(err, reason.New("shift/day", q.Day))
	}
	out.From, out.Until = work.ShiftPeriod(pr.View, day)
	out.Target, out.People = pr.State.People.Bylaws.Number(member.ShiftPoints), []Participation{}
	for id := range pr.State.People.Members.All() {
		points := pr.State.Shifts.Points(id, out.From.UnixMilli(), out.Until.UnixMilli())
		if id == pr.Me.ID {
			out.Mine = points
		}
		if points > 0 || view.IsMember(pr.State.People, id) {
			out.People = append(out.People, Participation{pr.Who(id), points})
		}
	}
	slices.SortFunc(out.People, func(a, b Participation) int {
		return cmp.Or(cmp.Compare(b.Points, a.Points), api.CompareNames(a.Who, b.Who))
	})
	return out, nil
}

// writeShiftEvents writes the dates of shifts that the user organizes or has a place on. An edit raises their sequence
// number, so that calendar programs replace what they imported before.
func writeShiftEvents(w *ical.Writer, pr *api.Presenter) {
	for slot := range pr.State.Shifts.Schedule(w.Oldest().UnixMilli()) {
		s, _, _ := pr.State.Shifts.Find(slot.Key.Shift, slot.Key.Number)
		placed, _ := work.SplitSignUps(pr.State, s, slot)
		if s.Organizer != pr.Me.ID && !slices.Contains(slot.SignUps, pr.Me.ID) {
			continue
		}
		details, _ := pr.State.Shifts.Details.Get(s.ID)
		status, sequence := "CONFIRMED", int(details.Edits)
		if slot.Cancelled {
			status, sequence = "CANCELLED", sequence+1
		} else if s.Organizer != pr.Me.ID && !slices.Contains(placed, pr.Me.ID) {
			status = "TENTATIVE" // on the waiting list
		}
		w.Event("shift-"+strconv.Itoa(int(slot.Key.Number)), s.ID, ical.Moment("DTSTART", slot.From), s.Title,
			ical.Moment("DTEND", slot.Until), "DESCRIPTION:"+ical.Text(details.Note), "STATUS:"+status,
			"SEQUENCE:"+strconv.Itoa(sequence))
	}
}

// signUpsByHelpers returns the sign-ups for a slot that helpers made.
func signUpsByHelpers(pr *api.Presenter, slot shift.Slot) (all []api.Acted) {
	for _, who := range slot.SignUps {
		if acted := pr.Acted(coop.SignUpID(slot.Key, who), who); acted != nil {
			all = append(all, *acted)
		}
	}
	return all
}
