package decide

import (
	"cmp"
	"net/url"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// maxMailLink is the length of a mailto link that common mail programs accept.
const maxMailLink = 1800

// noticePage is the printable notice of a meeting.
type noticePage struct {
	api.MeetingNotice
	Mail    string // the link that starts an email
	TooLong bool   // whether that link lacks the text
}

func showMeetingNotice(v *api.View, r *kit.Visit) (kit.Page, error) {
	n, err := api.MeetingNoticeR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	escape := func(s string) string { return strings.ReplaceAll(url.QueryEscape(s), "+", "%20") }
	d := noticePage{MeetingNotice: n, Mail: "mailto:?subject=" + escape(n.Heading)}
	body := "&body=" + escape(strings.ReplaceAll(n.AnnouncedText, "\n", "\r\n"))
	if d.TooLong = len(d.Mail+body) > maxMailLink; !d.TooLong {
		d.Mail += body
	}
	return kit.Page{Template: "meeting-notice", Title: "{0}", TitleArg: n.Heading, Data: d, Style: "minutes"}, err
}

// votingMeeting returns the meeting that a page's path names.
func votingMeeting(v *api.View, r *kit.Visit) (api.Meeting, error) {
	return v.MeetingOutline(api.IDQ{ID: r.PathValue("id")})
}

func showMeetingEdit(v *api.View, r *kit.Visit) (kit.Page, error) {
	m, err := votingMeeting(v, r)
	d := meetingPage{Meeting: m, FirstDay: m.Start.Local().Format(time.DateOnly)}
	return kit.Page{Template: "meeting-edit", Title: "Change the date or agenda", Data: d}, err
}

// moveMeeting leaves out the times that were not edited, since the form shows neither seconds nor the last day.
func moveMeeting(v *kit.Visit) (string, error) {
	w := wish.MoveMeeting{
		Meeting: v.PathValue("id"), Title: v.EditedText("title"), Place: v.Edited("place"),
		Agenda: v.EditedText("agenda"),
	}
	if cmp.Or(v.Edited("day"), v.Edited("start")) != nil {
		w.Start = v.Typed("day") + " " + v.Typed("start")
	}
	if cmp.Or(v.Edited("start"), v.Edited("end")) != nil {
		w.End = v.Typed("end")
	}
	return v.SignAndConfirm(w, v.Say("Meeting updated. Everyone is notified."), "/meetings/"+w.Meeting)
}

// meetingElectionPage is the form that puts an election on a meeting's agenda.
type meetingElectionPage struct {
	api.Meeting
	Candidates []api.Who
	Roles      []string
	Role       string         // a suggestion
	Seats      map[string]int // see [severalSeats]
	Shared     []api.Role     // see [sharedRoles]
}

func showMeetingElection(v *api.View, r *kit.Visit) (kit.Page, error) {
	m, err := votingMeeting(v, r)
	d := meetingElectionPage{m, possibleCandidates(v, ""), v.Roles(), "", severalSeats(v), sharedRoles(v)}
	for _, board := range v.State.People.Boards.All() {
		d.Role = board.Seats[0].Role
		break
	}
	if m.Board != "" {
		d.Role = wish.ChairRole(v.Desk, m.Board)
	}
	return kit.Page{Template: "meeting-election", Title: "Add an election", Data: d}, err
}

func addMeetingElection(v *kit.Visit) (string, error) {
	seats, err := postedSeats(v)
	w := wish.OpenProposal{
		Meeting: v.PathValue("id"), Title: v.Typed("title"), Type: v.Typed("type"), Role: v.Typed("role"),
		Seats: seats, Until: v.Typed("until"), Stay: postedStay(v, v.Typed("role")),
	}
	w.Title = cmp.Or(w.Title, v.Language.Say("Election: {0}", v.Term(w.Role)))
	for _, id := range v.PostForm["candidate"] {
		w.Options = append(w.Options, wish.PollOption{Person: id})
	}
	if err != nil || w.Options == nil {
		return "", cmp.Or(err, error(reason.New("room/candidates")))
	}
	w.Secret = v.Typed("secret") != ""
	if w.Type == "approve" {
		w.Top = w.Seats
	}
	if v.Query("then") == "agenda" {
		_, err = v.Do(w)
		return "/meetings/" + url.PathEscape(w.Meeting), err
	}
	return v.SignAndOpen("/decisions/", w)
}
