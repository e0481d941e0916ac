package decide

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
)

// MoveMeeting changes the notice of a meeting, as its caller or chair. Fields that are left out stay as they are.
type MoveMeeting struct {
	Meeting string  `json:"meeting"`
	Start   string  `json:"start,omitempty"` // the date and time; the meeting keeps its length
	End     string  `json:"end,omitempty"`   // a time such as "21:00", or a date and time
	Title   string  `json:"title,omitempty"`
	Place   *string `json:"place,omitempty"`
	Agenda  string  `json:"agenda,omitempty"` // in Markdown
}

func (cmd MoveMeeting) Records(a *command.Author) ([]command.Unsigned, error) {
	m, err := FindMeeting(a.State, cmd.Meeting)
	if err != nil {
		return nil, err
	}
	b := meeting.MoveBody{
		Meeting: m.ID, Title: cmp.Or(text.Line(cmd.Title), m.Title), Version: m.Agenda, Start: m.Start,
		Place: text.Line(*cmp.Or(cmd.Place, &m.Place)),
	}
	if cmd.Start != "" {
		b.Start, err = readMeetingTime(cmd.Start)
	}
	end, noEnd := readMeetingEnd(cmd.End, b.Start)
	if err := cmp.Or(err, noEnd); err != nil {
		return nil, err
	}
	b.End = cmp.Or(end, b.Start+MeetingEnd(a.View, m)-m.Start)
	agenda, _ := MeetingText(a.View, m.Doc, m.Agenda) // one that cannot be read differs from any new one
	if typed := strings.TrimSpace(cmd.Agenda); typed != "" && typed != strings.TrimSpace(agenda) {
		return moveWithAgenda(a, m, b, cmd.Agenda)
	}
	if b.Title == m.Title && b.Place == m.Place && b.Start == m.Start && b.End == MeetingEnd(a.View, m) {
		return nil, reason.New("document/nothing-changed")
	}
	return command.FieldRecord(meeting.KindMove, b), nil
}

func moveWithAgenda(
	a *command.Author, m meeting.Meeting, b meeting.MoveBody, agenda string,
) ([]command.Unsigned, error) {
	naming := func(edit record.ID) []byte {
		b.Version = []record.ID{edit}
		return record.MarshalFields(b)
	}
	edits, err := EditText{Draft: m.Doc.String(), Text: agenda, Base: m.Agenda}.Records(a)
	// Until the edit is signed, any version that differs from the present one stands in for it.
	move := command.Unsigned{Kind: meeting.KindMove, Body: naming(m.ID), Naming: naming, Text: agenda}
	return append(edits, move), err
}

func readMeetingTime(typed string) (int64, error) {
	at, err := parse.DayAndTime(typed)
	if err != nil {
		return 0, parse.Or(err, reason.New("meeting/start", typed))
	}
	return at.UnixMilli(), nil
}

// MaxOvernight is the longest meeting whose end can be given without a date although it is on the next day. For a
// longer one, an end before the start is more likely a slip.
const MaxOvernight = 12 * time.Hour

// readMeetingEnd returns 0 for "". A time without a date is the next such time after the start; see [MaxOvernight].
func readMeetingEnd(typed string, start int64) (int64, error) {
	if typed = strings.TrimSpace(typed); typed == "" {
		return 0, nil
	}
	clock, ok := parse.Clock(typed)
	if !ok {
		return readMeetingTime(typed)
	}
	end := parse.At(time.UnixMilli(start), clock)
	if end.UnixMilli() <= start {
		end = end.AddDate(0, 0, 1)
		if end.Sub(time.UnixMilli(start)) > MaxOvernight {
			return 0, reason.New("room/end")
		}
	}
	return end.UnixMilli(), nil
}

// lastUntilMeeting keeps a poll open until the end of its meeting, also where the rules do not see to that. A sign-up
// keeps its deadline, since a meeting may need its result.
func lastUntilMeeting(a *command.Author, t *proposal.Terms) {
	if m, ok := a.State.Meetings.Meetings.Get(t.Meeting); ok && t.Type != tally.TypeOptIn {
		t.ClosesAt = max(t.ClosesAt, MeetingEnd(a.View, m))
	}
}

// PostponeItem takes a proposal off its meeting's agenda, as the chair or the secretary, and can put it on that of
// another meeting. Any member can do the latter once it has lapsed. Its votes start afresh. A motion and its undecided
// amendments move together.
type PostponeItem struct {
	Proposal string `json:"proposal"`
	Meeting  string `json:"meeting,omitempty"` // the other meeting
}

func (cmd PostponeItem) Records(a *command.Author) (all []command.Unsigned, err error) {
	p, poll, err := findItem(a, cmd.Proposal, 0)
	if motion := a.State.Proposals.AmendedBy(p.ID); motion != (record.ID{}) && cmd.Meeting != "" {
		return PostponeItem{Proposal: motion.String(), Meeting: cmd.Meeting}.Records(a)
	}
	if !poll.LeftUndecided() || cmd.Meeting == "" {
		all = command.FieldRecord(proposal.KindDrop, proposal.ItemBody{Poll: p.ID})
	}
	if err != nil || cmd.Meeting == "" {
		return all, err
	}
	if next, ok := a.State.Proposals.Proposals.Get(poll.Next); ok && next.Status != proposal.StatusWithdrawn {
		return nil, reason.New("room/postponed", next.ID)
	}
	t := proposal.Terms{
		OpenBody: proposal.OpenBody{Doc: p.Doc, Version: p.Version, Title: p.Title, Rule: p.Rule,
			Effects: proposal.WithoutStruck(p.Effects)},
		Type: poll.Type, Seats: poll.Seats, Top: poll.Top, Follows: p.ID,
		Secret: poll.Procedure.Secret, Repeat: poll.Declared.Applies,
	}
	t.Choices = remainingChoices(a, poll)
	for key, m := range a.State.Proposals.Mandates.All() {
		fill, _ := proposal.FillOf(p.Effects)
		fits := m.Convener == a.Me.ID && int(m.Seats) == max(1, t.Seats) && m.TypeFor(a.State.People, t) == t.Type
		if key.Role == fill.Role && fits && (m.Election == p.ID || a.State.Proposals.Unused(m)) {
			t.Mandate = key.Decision
		}
	}
	if t.Meeting, err = FindMeetingID(a.View, cmd.Meeting); err != nil {
		return nil, err
	}
	lastUntilMeeting(a, &t)
	carried := carriedText(a.View, &a.State.Acts, p) // amendments that nobody has recorded yet
	if carried.Conflict && FloorTextOf(a.View, &a.State.Acts, p).Conflict {
		return nil, reason.New("room/amendment-conflict")
	}
	opening, err := OpenWithText(a, t, carried.Text)
	drops, amendments, unmoved := moveAmendments(a, p, t, carried.Text)
	return slices.Concat(drops, all, opening, amendments), cmp.Or(err, unmoved)
}

// moveAmendments returns the records that end the votes on a motion's undecided amendments, and those that open
// them again. The latter must follow the opening of the moved motion, which has the given terms and text.
func moveAmendments(
	a *command.Author, p proposal.Proposal, moved proposal.Terms, text string,
) (drops, openings []command.Unsigned, err error) {
	var motion record.ID
	for id, proposed := range undecidedAmendments(a.View, p, text) {
		if a.State.Proposals.AwaitsMeeting(id) {
			drops = append(drops, command.FieldRecord(proposal.KindDrop, proposal.ItemBody{Poll: id})...)
		}
		vote, _ := a.State.Proposals.Proposals.Get(id)
		t := proposal.Terms{Type: tally.TypeSimple, Follows: p.ID, Meeting: moved.Meeting, Secret: moved.Secret}
		t.Title = vote.Title
		t.Rule = vote.Rule
		t.Effects = vote.Effects
		t.ClosesAt = moved.ClosesAt
		t.Amends = 1
		next, err := OpenWithText(a, t, proposed)
		if err != nil {
			return nil, nil, err
		}
		next[len(next)-1].Naming = func(doc record.ID) []byte {
			t.Follows = motion
			t.Doc = doc
			t.Version = []record.ID{doc}
			_, body, _ := t.Record(a.State.People, a.Me.ID) // validated above
			return body
		}
		openings = append(openings, next...)
	}
	if len(openings) > 0 {
		draft := openings[0].Body
		openings[0].Naming = func(before record.ID) []byte {
			motion = before
			return draft
		}
	}
	return drops, openings, nil
}
