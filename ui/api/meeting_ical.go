package api

import (
	"strconv"
	"time"

	"coop/node/service/decide"
	"coop/ui/api/internal/ical"
)

// writeMeetingEvents writes the meetings. A new notice or a cancellation raises the sequence number.
func writeMeetingEvents(w *ical.Writer, pr *Presenter) {
	for m := range pr.State.Meetings.Newest() {
		start := time.UnixMilli(m.Start).UTC()
		if start.Before(w.Oldest()) {
			break
		}
		agenda, _ := decide.MeetingText(pr.View, m.Doc, m.Agenda) // the date is still useful without it
		more := []string{"DESCRIPTION:" + ical.Text(agenda), "LOCATION:" + ical.Text(m.Place)}
		a, _ := pr.State.Proposals.Assemblies.Get(m.ID)
		changes := max(0, len(a.Notices)-1)
		if m.Cancelled {
			more, changes = append(more, "STATUS:CANCELLED"), changes+1
		}
		more = append(more, "SEQUENCE:"+strconv.Itoa(changes), ical.Moment("DTEND", decide.MeetingEnd(pr.View, m)))
		w.Event("meeting", m.ID, "DTSTART:"+start.Format(ical.TimeFormat), m.Title, more...)
	}
}
