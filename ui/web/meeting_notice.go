package web

import (
	"cmp"
	"net/url"
	"strings"
	"time"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

// maxMailLink is the length of a mailto link that common mail programs accept.
const maxMailLink = 1800

// noticePage is the printable notice of a meeting.
type noticePage struct {
	api.MeetingNotice
	Mail    string // the link that starts an email
	TooLong bool   // whether that link lacks the text
}

func showMeetingNotice(v *api.View, r *visit) (pageResult, error) {
	n, err := api.MeetingNoticeR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	escape := func(s string) string { return strings.ReplaceAll(url.QueryEscape(s), "+", "%20") }
	d := noticePage{MeetingNotice: n, Mail: "mailto:?subject=" + escape(n.Heading)}
	body := "&body=" + escape(strings.ReplaceAll(n.Text, "\n", "\r\n"))
	if d.TooLong = len(d.Mail+body) > maxMailLink; !d.TooLong {
		d.Mail += body
	}
	return pageResult{file: "meeting-notice", title: "{0}", titleArg: n.Heading, data: d, style: "minutes"}, err
}

// votingMeeting returns the meeting of a page that needs [member.MeetingVotes].
func votingMeeting(v *api.View, r *visit) (api.Meeting, error) {
	m, err := v.MeetingOutline(api.IDQ{ID: r.PathValue("id")})
	return m, cmp.Or(err, v.State.People.Need(member.MeetingVotes))
}

func showMeetingEdit(v *api.View, r *visit) (pageResult, error) {
	m, err := votingMeeting(v, r)
	d := meetingPage{Meeting: m, FirstDay: m.Start.Local().Format(time.DateOnly)}
	return pageResult{file: "meeting-edit", title: "Change the date or agenda", data: d}, err
}

// moveMeeting leaves out the times that were not edited, since the form shows neither seconds nor the last day.
func moveMeeting(v *visit) (string, error) {
	w := wish.MoveMeeting{
		Meeting: v.PathValue("id"), Title: v.typed("title"), Place: new(v.typed("place")), Agenda: v.typed("agenda"),
	}
	if start := v.typed("day") + " " + v.typed("start"); start != v.typed("shown-start") {
		w.Start = start
	}
	if v.typed("end") != v.typed("shown-end") || !strings.HasSuffix(v.typed("shown-start"), v.typed("start")) {
		w.End = v.typed("end")
	}
	return v.signAndConfirm(w, v.say("Meeting updated. Everyone is notified."), "/meetings/"+w.Meeting)
}

// meetingElectionPage is the form that puts an election on a meeting's agenda.
type meetingElectionPage struct {
	api.Meeting
	Candidates []api.Who
	Roles      []string
	Seats      member.SeatGroup // those of the first board, as a suggestion
}

func showMeetingElection(v *api.View, r *visit) (pageResult, error) {
	m, err := votingMeeting(v, r)
	d := meetingElectionPage{m, possibleCandidates(v), v.Roles(), member.SeatGroup{Count: 1}}
	for _, board := range v.State.People.Boards.All() {
		d.Seats = board.Seats[0]
		break
	}
	return pageResult{file: "meeting-election", title: "Add an election", data: d}, err
}

func addMeetingElection(v *visit) (string, error) {
	seats, err := v.optionalNumber("seats")
	w := wish.OpenProposal{
		Meeting: v.PathValue("id"), Title: v.typed("title"), Type: v.typed("type"), Role: v.typed("role"),
		Seats: seats, Until: v.typed("until"),
	}
	for _, id := range v.PostForm["candidate"] {
		w.Options = append(w.Options, wish.PollOption{Person: id})
	}
	if err != nil || w.Options == nil {
		return "", cmp.Or(err, error(reason.New("room/candidates")))
	}
	if w.Secret = v.typed("secret") != ""; w.Type == "approve" {
		w.Top = w.Seats
	}
	return v.signAndOpen("/decisions/", w)
}
