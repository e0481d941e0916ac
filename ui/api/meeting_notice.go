package api

import (
	"strings"

	"coop/crdt/proposal"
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
		out.Parts = append(out.Parts, noticeOfItem(v, p, m.Status != "upcoming"))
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

// noticeOfItem announces a proposal, and never gives its result. Once the meeting has begun, it adds the wording that
// was first announced for it.
func noticeOfItem(v *View, p proposal.Proposal, begun bool) MinutesPart {
	shown := v.proposalWithoutVotes(p)
	shown.Status = string(proposal.StatusOpen)
	for i := range shown.Effects {
		shown.Effects[i].Failed = nil
	}
	part := minutesMotion(v, shown)
	poll := v.State.Proposals.PollOf(p.ID)
	addMinutesFact(v, &part, reason.New("meeting/option"), strings.Join(optionLabels(v, poll), ", "))
	if least := poll.Conduct.Least; least > 1 {
		addMinutesSentence(v, &part, reason.New("room/label-in-app"), v.localize(reason.New("room/least", least)))
	}
	if item, _ := v.State.Proposals.Items.Get(p.ID); begun && item.Noticed == p.ID {
		addMinutesFact(v, &part, reason.New("room/label-original"), v.originalWording(p))
	}
	return part
}
