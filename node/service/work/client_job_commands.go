package work

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/view"
)

// PlanJob adds a job for a client, or changes one and keeps whatever it leaves out.
type PlanJob struct {
	Job      string    `json:"job,omitempty"` // the one to change: an ID prefix, or its client's name
	Client   string    `json:"client,omitempty"`
	Title    string    `json:"title,omitempty"`
	From     string    `json:"from,omitempty"`     // the first date and time; for a change, a time of day is enough
	Until    string    `json:"until,omitempty"`    // the time of day at which a visit ends
	Every    *int      `json:"every,omitempty"`    // weeks between visits; 0 for one visit
	Monthly  bool      `json:"monthly,omitempty"`  // instead of every: in the first date's week of each month
	Weekdays []string  `json:"weekdays,omitempty"` // such as mon; defaults to that of the first date
	Workers  *[]string `json:"workers,omitempty"`
	Since    string    `json:"since,omitempty"`   // the day from which a change applies; defaults to today
	Last     *string   `json:"last,omitempty"`    // its last day; empty for no end
	Booking  string    `json:"booking,omitempty"` // a sale of the co-op's own offer, which gives the title and times
}

func (cmd PlanJob) Records(a *command.Author) (all []command.Unsigned, err error) {
	var b client.JobBody
	j := client.Job{Last: bank.MaxDay}
	if cmd.Job != "" {
		j, err = FindJob(a.View, cmd.Job)
	} else if cmd.Booking != "" {
		var booked BookingToPlan
		booked, err = FindBooking(a.View, cmd.Booking)
		b.Booking, cmd.Title = booked.booking, cmp.Or(cmd.Title, booked.Job.Title)
		cmd.From, cmd.Until = cmp.Or(cmd.From, booked.Job.From), cmp.Or(cmd.Until, booked.Job.Until)
	}
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(cmd.readHead(a, j, &b), cmd.readPlan(a, j, &b)); err != nil {
		return nil, err
	}
	switch {
	case cmd.Job == "" && b.Last != 0 && b.Last < b.Plan.First:
		return nil, reason.New("job/ends-early")
	case sameFields(b, client.JobBody{}):
		return nil, reason.New("client/unchanged")
	}
	replaced := j.PlanOn(max(b.Plan.Since, a.Today()))
	b.Job, b.Told = j.ID, record.SortIDs(slices.Concat(replaced.Workers, j.PlanOn(bank.MaxDay).Workers))
	plans, follow := keepLaterPlans(j, b.Plan), followPlan(a, j, b.Plan)
	b.Slot = slotAfter(a, cmp.Or(j.Booking, b.Booking), j, plans[0])
	for _, b.Plan = range plans {
		all, b = append(all, command.FieldRecord(client.KindJob, b)...), client.JobBody{Job: j.ID}
	}
	return append(all, follow...), nil
}

// keepLaterPlans returns the plans that carry out p, which is an edit of j's last plan. If it starts before that one,
// only what was edited starts early. An edit of nothing but the day brings the whole plan forward.
func keepLaterPlans(j client.Job, p client.Plan) (all []client.Plan) {
	last := j.PlanOn(bank.MaxDay)
	isEarly := p.First != 0 && p.Every != 0 && p.Since < last.Since
	last.Since = p.Since
	if !isEarly || sameFields(p, last) {
		return []client.Plan{p}
	}
	for _, o := range j.Plans {
		if o.Since < j.PlanOn(p.Since).Since {
			continue
		}
		if p.Start != last.Start || p.Minutes != last.Minutes {
			o.Start, o.Minutes = p.Start, p.Minutes
		}
		if p.First != last.First || p.Every != last.Every || p.Weekdays != last.Weekdays || p.Monthly != last.Monthly {
			o.First = p.First
			o.Every = p.Every
			o.Weekdays = p.Weekdays
			o.Monthly = p.Monthly
		}
		if !slices.Equal(p.Workers, last.Workers) {
			o.Workers = p.Workers
		}
		o.Since = max(o.Since, p.Since)
		all = append(all, o)
	}
	return all
}

func sameFields(a, b any) bool { return bytes.Equal(record.MarshalFields(a), record.MarshalFields(b)) }

// readHead stores in b the client, title and last day that differ from j's.
func (cmd PlanJob) readHead(a *command.Author, j client.Job, b *client.JobBody) (err error) {
	if cmd.Job == "" || cmd.Client != "" {
		switch c, err := FindClient(a.View, cmd.Client); {
		case err != nil:
			return err
		case c.ID != j.Client && c.Archived:
			return reason.New("client/archived", c.Name)
		case c.ID != j.Client:
			b.Client = c.ID
		}
	}
	if title := strings.TrimSpace(text.Line(cmd.Title)); title != j.Title {
		b.Title = title
	}
	if cmd.Last != nil {
		if b.Last, err = readPlannedDay(*cmd.Last, bank.MaxDay); b.Last == j.Last {
			b.Last = 0
		}
	}
	return err
}

// readPlan stores in b the plan that cmd states, unless j has it already.
func (cmd PlanJob) readPlan(a *command.Author, j client.Job, b *client.JobBody) error {
	was := j.PlanOn(bank.MaxDay)
	p := was
	since, badSince := readPlannedDay(cmd.Since, max(a.Today(), was.Since))
	if err := cmp.Or(badSince, readVisitTimes(cmd.From, cmd.Until, &p),
		readWorkers(a, cmd.Workers, &p.Workers)); err != nil {
		return err
	}
	if err := cmd.readPattern(&p, p.First != was.First); err != nil {
		return err
	}
	switch {
	case sameFields(p, was) && since >= was.Since:
		return nil
	case was.Every != 0 && since > j.Plans[0].First: // earlier visits keep their plan
		p.Since = since
	case was.Every != 0:
		p.Since = 0
	}
	b.Plan = p
	if p.Every == 0 && p.First < p.Since {
		return reason.New("job/before-change")
	}
	return nil
}

// readPattern reads how p repeats. If its first day was moved, a single weekday moves with it.
func (cmd PlanJob) readPattern(p *client.Plan, moved bool) error {
	if len(cmd.Weekdays) > 0 {
		p.Weekdays, p.Every = 0, max(p.Every, 1)
	} else if p.Weekdays == 0 || (moved && p.Weekdays&(p.Weekdays-1) == 0) {
		p.Weekdays = 1 << client.Weekday(p.First)
	}
	for _, typed := range cmd.Weekdays {
		day, ok := readWeekday(typed)
		if !ok {
			return reason.New("job/weekday", typed)
		}
		p.Weekdays |= 1 << day
	}
	switch {
	case cmd.Monthly && cmd.Every != nil:
		return reason.New("job/monthly-weeks")
	case cmd.Monthly:
		p.Every, p.Monthly = 1, true
	case cmd.Every != nil:
		p.Every, p.Monthly = int64(*cmd.Every), false
	}
	if p.Every == 0 {
		if p.Weekdays = 0; len(cmd.Weekdays) > 0 {
			return reason.New("job/once-weekdays")
		}
	}
	return nil
}

// readWeekday reads the start of a weekday's English name, and returns its [client.Weekday].
func readWeekday(typed string) (int, bool) {
	typed = strings.ToLower(strings.TrimSpace(typed))
	for day := range 7 {
		if len(typed) >= 2 && strings.HasPrefix(strings.ToLower(time.Weekday((day+1)%7).String()), typed) {
			return day, true
		}
	}
	return 0, false
}

// readVisitTimes reads a start and an end into p. If p has them already, the start may be only a day or only a time of
// day, and without an end its length stays.
func readVisitTimes(from, until string, p *client.Plan) error {
	const dayMinutes = 24 * 60
	start, err := readShiftStart(from)
	day, badDay := readPlannedDay(from, p.First)
	switch clock, isClock := parse.Clock(from); {
	case err == nil:
		p.First, p.Start = bank.DayOf(start), view.MinuteOfDay(start)
	case p.First == 0 || (!isClock && badDay != nil):
		return err
	case isClock:
		p.Start = view.MinuteOfDay(clock)
	default:
		p.First = day
	}
	if until == "" && p.Minutes != 0 {
		return nil
	}
	end, err := readShiftEnd(until)
	p.Minutes = (view.MinuteOfDay(end) - p.Start + dayMinutes) % dayMinutes
	if err == nil && p.Minutes == 0 {
		return reason.New("job/time")
	}
	return err
}

// readWorkers replaces the workers, unless names is nil. Those who are added must be able to record hours.
func readWorkers(a *command.Author, names *[]string, workers *[]record.ID) error {
	if names == nil {
		return nil
	}
	ids, err := a.FindMembers(slices.DeleteFunc(slices.Clone(*names), func(s string) bool { return s == "" }))
	for _, id := range ids {
		if !view.IsMember(a.State.People, id) && !slices.Contains(*workers, id) {
			return cmp.Or[error](view.CheckNotDeparted(a.State.People, id), reason.New("hours/not-member", id))
		}
	}
	*workers = slices.Compact(ids)
	return err
}

// followPlan returns the act that applies a new plan to a job's only visit, whose own changes would otherwise prevail.
func followPlan(a *command.Author, j client.Job, p client.Plan) []command.Unsigned {
	was := j.PlanOn(bank.MaxDay)
	v, ok := a.State.Clients.VisitOf(j, p.First)
	if !ok || was.Every != 0 || j.Edits == 0 {
		return nil
	}
	b := client.VisitBody{Job: j.ID, Date: v.Date, Told: v.Workers}
	if p.Start != was.Start || p.Minutes != was.Minutes {
		b.Start, b.Minutes = p.Start, p.Minutes
	}
	if b.SetWorkers = !slices.Equal(p.Workers, was.Workers); b.SetWorkers {
		b.Workers = p.Workers
	}
	return command.FieldRecord(client.KindVisit, b)
}
