package api

import (
	"strings"

	"coop/crdt/reason"
	"coop/ui/api/internal/mdfile"
)

// MeetingNotice is the invitation to a meeting, worded in the reader's language.
type MeetingNotice struct {
	Meeting MeetingSummary `json:"meeting"`
	Heading string         `json:"heading"`
	Parts   []MinutesPart  `json:"parts"`
	Text    string         `json:"text"` // all of the above as plain text, for an email
}

func getMeetingNotice(v *View, q IDQ) (out MeetingNotice, err error) {
	m, err := v.MeetingOutline(q)
	if err != nil {
		return out, err
	}
	if m.Status == "cancelled" {
		return out, reason.New("meeting/cancelled")
	}
	out = MeetingNotice{
		Meeting: m.MeetingSummary, Heading: v.label(reason.New("room/notice")) + ": " + m.Title,
		Parts: []MinutesPart{minutesHead(v, m), {Heading: v.label(reason.New("meeting/agenda")), Text: m.Agenda}},
	}
	for _, poll := range m.Polls {
		if poll.Status == "withdrawn" || (m.Status == "upcoming" && poll.Status != "open") {
			continue
		}
		p, _ := v.State.Proposals.Proposals.Get(poll.ID)
		part := minutesMotion(v, v.proposalWithoutVotes(p))
		options := optionLabels(v, v.State.Proposals.PollOf(p.ID))
		addMinutesFact(v, &part, reason.New("meeting/option"), strings.Join(options, ", "))
		out.Parts = append(out.Parts, part)
	}
	out.Text = out.Heading + "\n"
	for _, p := range out.Parts {
		lines := []string{p.Heading, strings.TrimSpace(p.Text)}
		for _, f := range p.Facts {
			lines = append(lines, f.Label+": "+f.Value)
		}
		out.Text += "\n" + mdfile.Visible(strings.TrimSpace(strings.Join(lines, "\n"))) + "\n"
	}
	return out, nil
}
