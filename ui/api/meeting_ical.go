package api

import (
	"strconv"
	"time"
)

// meetingEvents writes the meetings. A new notice or a cancellation raises the sequence number.
func (w *iCalWriter) meetingEvents(v *View) {
	for m := range v.State.Meetings.Newest() {
		start := time.UnixMilli(m.Start).UTC()
		if start.Before(w.oldest()) {
			break
		}
		agenda, _ := v.MeetingText(m.Doc, m.Agenda) // the date is still useful without it
		more := []string{"DESCRIPTION:" + iCalText(agenda), "LOCATION:" + iCalText(m.Place)}
		a, _ := v.State.Proposals.Assemblies.Get(m.ID)
		changes := max(0, len(a.Notices)-1)
		if m.Cancelled {
			more, changes = append(more, "STATUS:CANCELLED"), changes+1
		}
		more = append(more, "SEQUENCE:"+strconv.Itoa(changes), iCalMoment("DTEND", v.MeetingEnd(m)))
		w.event("meeting", m.ID, "DTSTART:"+start.Format(iCalTime), m.Title, more...)
	}
}
