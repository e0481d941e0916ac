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

func showMeetings(v *api.View, r *visit) (pageResult, error) {
	all, err := api.MeetingsR.Answer(v, api.MeetingsQ{Page: api.Page{After: r.query("after")}})
	d := meetingsPage{Next: all.Next}
	for _, m := range all.Meetings {
		if m.Status == "upcoming" {
			d.Upcoming = append(d.Upcoming, m)
		} else {
			d.Earlier = append(d.Earlier, m)
		}
	}
	slices.Reverse(d.Upcoming)
	return pageResult{file: "meetings", title: "Meetings", data: d, live: "meetings"}, err
}

func downloadCalendar(v *api.View, _ *visit) (pageResult, error) {
	out, err := api.ICalR.Answer(v, api.Nothing{})
	return pageResult{attachment: &attachment{"coop.ics", []byte(out.Calendar)}}, err
}

// meetingPage shows one meeting, or the form that calls one.
type meetingPage struct {
	api.Meeting
	Officers []api.Who // those who can be chair or secretary
	Everyone []api.Who // those who can be listed as present
	FirstDay string    // the first day that gives full notice of a new meeting
	HasDraft bool      // whether its minutes are a draft here. The rules accept any ID, and a draft can be erased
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
func (p meetingPage) Base() string { return formatVersion(p.Version) }

// Open reports whether the meeting is neither cancelled nor signed.
func (p meetingPage) Open() bool { return p.Status == "upcoming" || p.Status == "unsigned" }

func newMeetingPage(v *api.View, m api.Meeting) (meetingPage, error) {
	d := meetingPage{Meeting: m}
	people, err := api.MembersR.Whole(v, api.MembersQ{})
	for _, p := range people.Members {
		if p.Standing == member.StatusMember.String() && !v.State.People.WithoutDevice(p.ID) {
			d.Officers = append(d.Officers, displayName(p))
		}
		if !d.IsPresent(displayName(p)) && p.Standing != member.StatusArchive.String() {
			d.Everyone = append(d.Everyone, displayName(p))
		}
	}
	d.Everyone = slices.Concat(m.Present, d.Everyone)
	return d, err
}

func showMeetingForm(v *api.View, _ *visit) (pageResult, error) {
	d, err := newMeetingPage(v, api.Meeting{NoticeDays: int(v.State.People.Bylaws.Number(member.MeetingNotice))})
	d.Chair.ID, d.FirstDay = v.Me.ID, v.Now.Local().AddDate(0, 0, d.NoticeDays+1).Format(time.DateOnly)
	return pageResult{file: "meeting-new", title: "Call a meeting", data: d}, err
}

func showMeeting(v *api.View, r *visit) (pageResult, error) {
	m, err := v.MeetingOutline(api.IDQ{ID: r.PathValue("id")})
	if err != nil {
		return pageResult{}, err
	}
	d, err := newMeetingPage(v, m)
	d.HasDraft = v.State.Texts.Has(m.Draft)
	return pageResult{file: "meeting", title: "{0}", titleArg: m.Title, data: d,
		live: "head papers attendance polls comments"}, err
}

func callMeeting(v *visit) (string, error) {
	return v.signAndOpen("/meetings/", wish.CallMeeting{
		Title: v.typed("title"), Start: v.typed("day") + " " + v.typed("start"), Place: v.typed("place"),
		Agenda: v.typed("agenda"), Chair: v.typed("chair"), Secretary: v.typed("secretary"), End: v.typed("end"),
	})
}

func attendMeeting(v *visit) (string, error) {
	return v.sign(wish.AttendMeeting{Meeting: v.PathValue("id"), Absent: v.typed("do") == "absent"})
}

func signMinutes(v *visit) (string, error) {
	version, err := postedVersion(v)
	if err != nil {
		return "", err
	}
	if len(v.PostForm["present"]) == 0 { // the command would fill in a list that the user has just cleared
		return "", reason.New("meeting/nobody-ticked")
	}
	return v.sign(wish.SignMinutes{Meeting: v.PathValue("id"), Version: version, Present: v.PostForm["present"]})
}

// minutesPage is the printable record of a meeting.
type minutesPage struct {
	api.MeetingMinutes
	Code template.HTML // the hash of the evidence as a QR code
}

func showMinutes(v *api.View, r *visit) (pageResult, error) {
	m, err := api.MeetingMinutesR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if err != nil {
		return pageResult{}, err
	}
	if r.query("format") == "markdown" {
		return pageResult{attachment: &attachment{"minutes-" + m.Meeting.ID.Short() + ".md", []byte(m.Markdown)}}, nil
	}
	code, err := drawCode(m.SHA256, r.say("QR code"))
	d := minutesPage{m, code}
	return pageResult{file: "meeting-minutes", title: "{0}", titleArg: m.Heading, data: d, style: "minutes"}, err
}

func downloadMeetingProof(v *api.View, r *visit) (pageResult, error) {
	typed := r.query("records")
	n, err := strconv.Atoi(cmp.Or(typed, "0"))
	if err != nil {
		return pageResult{}, reason.New("request/number", "records", typed)
	}
	q := api.MeetingEvidenceQ{ID: r.PathValue("id"), Records: n, Whole: r.URL.Query().Has("whole")}
	e, err := api.MeetingEvidenceR.Answer(v, q)
	return pageResult{attachment: &attachment{"minutes.evidence", e.Evidence}}, err
}

// Status words the status of a meeting that is no longer upcoming.
func (f meetingHelpers) Status(status string) template.HTML {
	return map[string]template.HTML{
		"unsigned": f.say("Minutes not signed yet"), "signed": f.say("Minutes signed"),
		"cancelled": f.say("Meeting cancelled"),
	}[status]
}

// meetingHelpers has the template helpers for meetings and outcomes.
type meetingHelpers struct{ frame }

// Meetings returns the template helpers for meetings and outcomes.
func (f frame) Meetings() meetingHelpers { return meetingHelpers{f} }
