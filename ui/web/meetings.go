package web

import (
	"cmp"
	"html/template"
	"slices"
	"strconv"
	"time"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

// meetingsPage lists the meetings.
type meetingsPage struct {
	Upcoming []api.MeetingSummary // earliest first
	Earlier  []api.MeetingSummary // latest first, with the cancelled ones
	Next     string
}

func meetings(v *api.View, r *visit) (shown, error) {
	all, err := api.MeetingsR.Answer(v, api.MeetingsQ{Page: api.Page{After: r.URL.Query().Get("after")}})
	d := meetingsPage{Next: all.Next}
	for _, m := range all.Meetings {
		if m.Status == "upcoming" {
			d.Upcoming = append(d.Upcoming, m)
		} else {
			d.Earlier = append(d.Earlier, m)
		}
	}
	slices.Reverse(d.Upcoming)
	return shown{file: "meetings", title: "Meetings", data: d, live: "meetings"}, err
}

func meetingCalendar(v *api.View, _ *visit) (shown, error) {
	out, err := api.ICalR.Answer(v, api.Nothing{})
	return shown{save: &saved{"coop.ics", []byte(out.Calendar)}}, err
}

// meetingPage shows one meeting, or the form that calls one.
type meetingPage struct {
	api.Meeting
	Officers []api.Who // those who can be chair or secretary
	Everyone []api.Who // those who can be listed as present
	FirstDay string    // the first day that gives full notice of a new meeting
}

// IsPresent reports whether the list of those present has someone.
func (p meetingPage) IsPresent(who api.Who) bool {
	return slices.ContainsFunc(p.Present, func(w api.Who) bool { return w.ID == who.ID })
}

// Signed reports whether someone's signature is on the current text and list.
func (p meetingPage) Signed(who *api.Who) bool {
	return slices.ContainsFunc(p.Signatures, func(s api.MeetingSignature) bool {
		return s.By.ID == who.ID && !s.Outdated
	})
}

// Base returns the version of the minutes that the page shows.
func (p meetingPage) Base() string { return ids(p.Version) }

// Open reports whether the meeting is neither cancelled nor signed.
func (p meetingPage) Open() bool { return p.Status == "upcoming" || p.Status == "unsigned" }

func newMeetingPage(v *api.View, m api.Meeting) (meetingPage, error) {
	d := meetingPage{Meeting: m}
	for q := (api.MembersQ{Page: api.Page{Limit: api.PageMost}}); ; {
		people, err := api.MembersR.Answer(v, q)
		for _, p := range people.Members {
			if p.Standing == member.StatusMember.String() {
				d.Officers = append(d.Officers, named(p))
			}
			if !d.IsPresent(named(p)) && p.Standing != member.StatusArchive.String() {
				d.Everyone = append(d.Everyone, named(p))
			}
		}
		if q.After = people.Next; err != nil || people.Next == "" {
			d.Everyone = slices.Concat(m.Present, d.Everyone)
			return d, err
		}
	}
}

func newMeeting(v *api.View, _ *visit) (shown, error) {
	d, err := newMeetingPage(v, api.Meeting{NoticeDays: int(v.State.People.Bylaws.Number(member.MeetingNotice))})
	d.Chair.ID, d.FirstDay = v.Me.ID, v.Now.Local().AddDate(0, 0, d.NoticeDays+1).Format(time.DateOnly)
	return shown{file: "meeting-new", title: "Call a meeting", data: d}, err
}

func showMeeting(v *api.View, r *visit) (shown, error) {
	m, err := api.MeetingR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if err != nil {
		return shown{}, err
	}
	d, err := newMeetingPage(v, m)
	return shown{file: "meeting", title: "{0}", of: m.Title, data: d, live: "head attendance polls comments"}, err
}

func callMeeting(v *visit) (string, error) {
	made, err := v.do(wish.CallMeeting{
		Title: v.typed("title"), Start: v.typed("day") + " " + v.typed("start"), Place: v.typed("place"),
		Agenda: v.typed("agenda"), Chair: v.typed("chair"), Secretary: v.typed("secretary"),
	})
	return "/meetings/" + made.ID.String(), err
}

func attendMeeting(v *visit) (string, error) {
	_, err := v.do(wish.AttendMeeting{Meeting: v.PathValue("id"), Absent: v.typed("do") == "absent"})
	return "", err
}

func appointOfficers(v *visit) (string, error) {
	w := wish.AppointOfficers{Meeting: v.PathValue("id"), Chair: v.typed("chair"), Secretary: v.typed("secretary")}
	_, err := v.do(w)
	return "", err
}

func cancelMeeting(v *visit) (string, error) {
	_, err := v.do(wish.CancelMeeting{Meeting: v.PathValue("id")})
	return "", err
}

func signMinutes(v *visit) (string, error) {
	version, err := baseOf(v)
	if err != nil {
		return "", err
	}
	if len(v.PostForm["present"]) == 0 { // the command would fill in a list that the user has just cleared
		return "", reason.New("meeting/nobody-ticked")
	}
	_, err = v.do(wish.SignMinutes{Meeting: v.PathValue("id"), Version: version, Present: v.PostForm["present"]})
	return "", err
}

// minutesPage is the printable record of a meeting.
type minutesPage struct {
	api.MeetingMinutes
	Code template.HTML // the hash of the evidence as a QR code
}

func meetingMinutes(v *api.View, r *visit) (shown, error) {
	m, err := api.MeetingMinutesR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if err != nil {
		return shown{}, err
	}
	if r.URL.Query().Get("format") == "markdown" {
		return shown{save: &saved{"minutes-" + m.Meeting.ID.Short() + ".md", []byte(m.Markdown)}}, nil
	}
	code, err := drawCode(m.SHA256, r.say("QR code"))
	d := minutesPage{m, code}
	return shown{file: "meeting-minutes", title: "{0}", of: m.Heading, data: d, style: "minutes"}, err
}

func meetingProof(v *api.View, r *visit) (shown, error) {
	typed := r.URL.Query().Get("records")
	n, err := strconv.Atoi(cmp.Or(typed, "0"))
	if err != nil {
		return shown{}, reason.New("request/number", "records", typed)
	}
	e, err := api.MeetingEvidenceR.Answer(v, api.MeetingEvidenceQ{ID: r.PathValue("id"), Records: n})
	return shown{save: &saved{"minutes.evidence", e.Evidence}}, err
}

// MeetingStatus words the status of a meeting that is no longer upcoming.
func (f frame) MeetingStatus(status string) template.HTML {
	return map[string]template.HTML{
		"unsigned": f.say("Minutes not signed yet"), "signed": f.say("Minutes signed"),
		"cancelled": f.say("Meeting cancelled"),
	}[status]
}
