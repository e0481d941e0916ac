package decideapi

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/ui/api"
	"coop/ui/api/internal/mdfile"
)

// MeetingNotice is the invitation to a meeting, worded in the reader's language.
type MeetingNotice struct {
	Meeting MeetingSummary `json:"meeting"`
	Heading string         `json:"heading"`
	Parts   []MinutesPart  `json:"parts"`
	Text    string         `json:"text"` // all of the above as plain text, for an email

	// Announced is like Parts, but gives no results, and says how many must vote in the app. Once the meeting has
	// begun, it adds the first wording of each amended proposal.
	Announced     []MinutesPart `json:"announced"`
	AnnouncedText string        `json:"announced_text"` // like Text, for Announced
}

func getMeetingNotice(pr *api.Presenter, q api.IDRequest) (out MeetingNotice, err error) {
	m, err := MeetingOutline(pr, q)
	if err != nil {
		return out, err
	}
	if m.Status == "cancelled" {
		return out, reason.New("meeting/cancelled")
	}
	out = MeetingNotice{
		Meeting: m.MeetingSummary, Heading: pr.Label(reason.New("room/notice")) + ": " + m.Title,
		Parts: []MinutesPart{minutesHead(pr, m), {Heading: pr.Label(reason.New("meeting/agenda")), Text: m.Agenda}},
	}
	out.Announced = slices.Clone(out.Parts)
	for _, poll := range m.Polls {
		if poll.Status == "withdrawn" || (m.Status == "upcoming" && poll.Status != "open") {
			continue
		}
		p, _ := pr.State.Proposals.Proposals.Get(poll.ID)
		out.Parts = append(out.Parts, noticeOfItem(pr, p, proposalWithoutVotes(pr, p)))
		out.Announced = append(out.Announced, announcedItem(pr, p, m))
	}
	out.Text = noticeText(out.Heading, out.Parts)
	out.AnnouncedText = noticeText(out.Heading, out.Announced)
	return out, nil
}

func noticeText(heading string, parts []MinutesPart) string {
	text := heading + "\n"
	for _, p := range parts {
		lines := []string{p.Heading, strings.TrimSpace(p.Text)}
		for _, f := range p.Facts {
			lines = append(lines, f.Label+": "+f.Value)
		}
		text += "\n" + mdfile.Visible(strings.TrimSpace(strings.Join(lines, "\n"))) + "\n"
	}
	return text
}

func noticeOfItem(pr *api.Presenter, p proposal.Proposal, shown Proposal) MinutesPart {
	part := minutesMotion(pr, shown)
	options := optionLabels(pr, pr.State.Proposals.PollOf(p.ID))
	addMinutesFact(pr, &part, reason.New("meeting/option"), strings.Join(options, ", "))
	return part
}

func announcedItem(pr *api.Presenter, p proposal.Proposal, m Meeting) MinutesPart {
	shown := proposalWithoutVotes(pr, p)
	shown.Status = string(proposal.StatusOpen)
	for i := range shown.Effects {
		shown.Effects[i].Failed = nil
	}
	part := noticeOfItem(pr, p, shown)
	if least := pr.State.Proposals.PollOf(p.ID).Conduct.Least; least > 1 {
		addMinutesSentence(pr, &part, reason.New("room/label-in-app"), pr.Localize(reason.New("room/least", least)))
	}
	if item, _ := pr.State.Proposals.Items.Get(p.ID); m.Status != "upcoming" && item.Noticed == p.ID {
		addMinutesFact(pr, &part, reason.New("room/label-original"), originalWording(pr, p))
	}
	return part
}
