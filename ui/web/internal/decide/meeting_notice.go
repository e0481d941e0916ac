package decide

import (
	"cmp"
	"net/url"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

// maxMailLink is the length of a mailto link that common mail programs accept.
const maxMailLink = 1800

// noticePage is the printable notice of a meeting.
type noticePage struct {
	decideapi.MeetingNotice
	Mail    string // the link that starts an email
	TooLong bool   // whether that link lacks the text
}

func showMeetingNotice(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	n, err := decideapi.MeetingNoticeRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	escape := func(s string) string { return strings.ReplaceAll(url.QueryEscape(s), "+", "%20") }
	d := noticePage{MeetingNotice: n, Mail: "mailto:?subject=" + escape(n.Heading)}
	body := "&body=" + escape(strings.ReplaceAll(n.AnnouncedText, "\n", "\r\n"))
	if d.TooLong = len(d.Mail+body) > maxMailLink; !d.TooLong {
		d.Mail += body
	}
	return kit.Page{Template: "meeting-notice", Title: "{0}", TitleArg: n.Heading, Data: d, Style: "minutes"}, err
}

// votingMeeting returns the meeting that a page's path names.
func votingMeeting(pr *api.Presenter, r *kit.Request) (decideapi.Meeting, error) {
	return decideapi.MeetingOutline(pr, api.IDRequest{ID: r.PathValue("id")})
}

func showMeetingEdit(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	m, err := votingMeeting(pr, r)
	d := meetingPage{Meeting: m, FirstDay: m.Start.Local().Format(time.DateOnly)}
	return kit.Page{Template: "meeting-edit", Title: "Change the date or agenda", Data: d}, err
}

// moveMeeting leaves out the times that were not edited, since the form shows neither seconds nor the last day.
func moveMeeting(r *kit.Request) (string, error) {
	cmd := decide.MoveMeeting{
		Meeting: r.PathValue("id"), Title: r.EditedText("title"), Place: r.Edited("place"),
		Agenda: r.EditedText("agenda"),
	}
	if cmp.Or(r.Edited("day"), r.Edited("start")) != nil {
		cmd.Start = r.Typed("day") + " " + r.Typed("start")
	}
	if cmp.Or(r.Edited("start"), r.Edited("end")) != nil {
		cmd.End = r.Typed("end")
	}
	return r.SignAndConfirm(cmd, r.Say("Meeting updated. Everyone is notified."), "/meetings/"+cmd.Meeting)
}

// meetingElectionPage is the form that puts an election on a meeting's agenda.
type meetingElectionPage struct {
	decideapi.Meeting
	Candidates []api.Who
	Roles      []string
	Role       string           // a suggestion
	Seats      map[string]int   // see [severalSeats]
	Shared     []decideapi.Role // see [sharedRoles]
}

func showMeetingElection(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	m, err := votingMeeting(pr, r)
	d := meetingElectionPage{
		m, possibleCandidates(pr, ""), decide.Roles(pr.View), "", severalSeats(pr), sharedRoles(pr),
	}
	for _, board := range pr.State.People.Boards.All() {
		d.Role = board.Seats[0].Role
		break
	}
	if m.Board != "" {
		d.Role = decide.ChairRole(pr.View, m.Board)
	}
	return kit.Page{Template: "meeting-election", Title: "Add an election", Data: d}, err
}

func addMeetingElection(r *kit.Request) (string, error) {
	seats, err := postedSeats(r)
	cmd := decide.OpenProposal{
		Meeting: r.PathValue("id"), Title: r.Typed("title"), Type: r.Typed("type"), Role: r.Typed("role"),
		Seats: seats, Until: r.Typed("until"), Stay: postedStay(r, r.Typed("role")),
	}
	cmd.Title = cmp.Or(cmd.Title, r.Language.Say("Election: {0}", r.Term(cmd.Role)))
	for _, id := range r.PostForm["candidate"] {
		cmd.Options = append(cmd.Options, decide.PollOption{Person: id})
	}
	if err != nil || cmd.Options == nil {
		return "", cmp.Or(err, error(reason.New("room/candidates")))
	}
	cmd.Secret = r.Typed("secret") != ""
	if cmd.Type == "approve" {
		cmd.Top = cmd.Seats
	}
	if r.Query("then") == "agenda" {
		_, err = r.Do(cmd)
		return "/meetings/" + url.PathEscape(cmd.Meeting), err
	}
	return r.SignAndOpen("/decisions/", cmd)
}
