package wish

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/hours"
)

// readHoursPurpose applies a typed client and kind to p. A nil client and an empty kind change nothing.
func (a *Author) readHoursPurpose(p hours.Purpose, name *string, kind string) (hours.Purpose, error) {
	if kind = strings.ToLower(strings.TrimSpace(kind)); kind == "work" {
		p.Kind = hours.Work
	} else if kind != "" {
		p.Kind = hours.Kind(kind)
	}
	if name != nil && *name != "" {
		c, err := a.FindClient(*name)
		p.Client = c.ID
		return p, err
	}
	if name != nil || p.Kind.Absent() {
		p.Client = record.ID{}
	}
	return p, nil
}

// readBilledAs returns the name of the client's price that bills work on a day, or "" for their hourly rate.
func (a *Author) readBilledAs(typed string, p hours.Purpose, day bank.Day) (string, error) {
	if typed = strings.TrimSpace(typed); typed == "" {
		return "", nil
	}
	if p.Kind != hours.Work || p.Client == (record.ID{}) {
		return "", reason.New("hours/not-billed")
	}
	if price := a.PriceForHours(p.Client, typed, day); price.Text != "" {
		return price.Text, nil
	}
	return "", reason.New("hours/no-price", typed, day.String())
}

// readHoursDay reads the day of an entry. Only an absence can be known in advance, by up to a year.
func (a *Author) readHoursDay(typed string, kind hours.Kind) (bank.Day, error) {
	if day, err := readPlannedDay(typed, 0); kind.Absent() && err == nil && day > a.Today() && day <= a.Today()+366 {
		return day, nil
	}
	return a.readEntryDay(typed)
}

// repeatOnWeekdays returns l and, if a last day is typed, a copy for each later Monday to Friday until then.
func (a *Author) repeatOnWeekdays(l hours.Line, until string) ([]hours.Line, error) {
	lines := []hours.Line{l}
	if until == "" {
		return lines, nil
	}
	last, err := a.readHoursDay(until, l.Purpose.Kind)
	if err != nil || !l.Purpose.Kind.Absent() || last < l.Day || last-l.Day >= hours.MaxLines {
		return nil, cmp.Or[error](err, reason.New("hours/until", hours.MaxLines))
	}
	const saturday = 5
	for l.Day++; l.Day <= last; l.Day++ {
		if client.Weekday(l.Day) < saturday {
			lines = append(lines, l)
		}
	}
	return lines, nil
}

// priceOfVisit returns the name of the price of the visit that typed hours stand for, or "". Of several visits that
// lack a worker's hours, all must have that price.
func (a *Author) priceOfVisit(worker, client record.ID, day bank.Day) string {
	if client == (record.ID{}) {
		return ""
	}
	var names []string
	for _, v := range a.WithoutHours(a.Visits(worker, day, day)) {
		if v.Job.Client == client && slices.Contains(v.Workers, worker) {
			names = append(names, a.PriceForHours(client, v.Job.Title, day).Text)
		}
	}
	if names = slices.Compact(names); len(names) != 1 {
		return ""
	}
	return names[0]
}
