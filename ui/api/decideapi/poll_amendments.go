package decideapi

import (
	"slices"
	"time"
	"unicode/utf8"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/ui/api"
)

type (
	// Amendment is another text that a voter proposes for a motion.
	Amendment struct {
		ID       record.ID    `json:"id"`
		Proposal api.Decision `json:"proposal"`
		Author   api.Who      `json:"author"`
		Time     time.Time    `json:"time"`
		Status   string       `json:"status"` // open, accepted, refused, or outdated if it can no longer be accepted
		Base     int          `json:"base"`   // the revision of the motion that it changes
		Reason   string       `json:"reason,omitempty"`
		Note     string       `json:"note,omitempty"`     // why it was refused
		Seconded []api.Who    `json:"seconded,omitempty"` // who has accepted it in place of an author who is gone
		Version  []record.ID  `json:"version,omitempty"`  // the records that identify its current version
		MayRule  bool         `json:"may_rule,omitempty"` // whether it is open and this node's member can accept it
		Text     string       `json:"text"`               // the complete new text
		Changes  []TextPart   `json:"changes,omitempty"`  // the base text and the new text, word by word

		ForMeeting bool `json:"for_meeting,omitempty"` // whether a member can put it to the motion's meeting
		// waiting, carried or defeated, if it was put to that meeting. The status is then only the author's answer
		AtMeeting string `json:"at_meeting,omitempty"`
	}

	// TextPart is a piece of a comparison of two texts.
	TextPart struct {
		Kind string `json:"kind"` // same, removed or added
		Text string `json:"text"`
	}
)

// maxComparedAmendments is how many of a motion's amendments come with their changes. Comparing long texts is slow,
// and the others can be requested one by one.
const maxComparedAmendments = 20

func getAmendment(pr *api.Presenter, q api.IDRequest) (Amendment, error) {
	a, p, err := decide.FindAmendment(pr.View, q.ID)
	if err != nil {
		return Amendment{}, err
	}
	return describeAmendment(pr, p, a, true), nil
}

func describeAmendments(pr *api.Presenter, p proposal.Proposal) (shown []Amendment, more int) {
	all, more := decide.Amendments(pr.View, p)
	for i, a := range all {
		shown = append(shown, describeAmendment(pr, p, a, i < maxComparedAmendments))
	}
	return shown, more
}

func describeAmendment(pr *api.Presenter, p proposal.Proposal, a decide.Amendment, compare bool) Amendment {
	out := Amendment{
		ID: a.ID, Proposal: api.Decision{ID: p.ID, Title: p.Title}, Author: pr.Who(a.Author), Time: a.Created.UTC(),
		Status: string(a.Status), Base: int(a.Base), Reason: a.Reason, Note: a.Ruling.Note, Text: a.Text,
		Version: pr.Coop.Library().Version(a.ID), AtMeeting: decide.AmendmentAtMeeting(pr.View, p, a),
	}
	out.ForMeeting = a.Status != decide.AmendmentAccepted && pr.State.Proposals.AwaitsMeeting(p.ID) &&
		pr.State.Proposals.PollOf(p.ID).Declared.Applies && out.AtMeeting == ""
	votes := slices.Contains(p.Voters, pr.Me.ID)
	out.MayRule = a.Status == decide.AmendmentOpen && votes && (p.Author == pr.Me.ID || p.AuthorGone(pr.State.People))
	for _, s := range pr.State.Proposals.PollOf(p.ID).Seconds {
		if s.Amendment == a.ID {
			out.Seconded = append(out.Seconded, pr.Who(s.By))
		}
	}
	if compare {
		base, _ := decide.TextOfRevision(pr.View, p, a.Base) // a text that cannot be read is compared as empty
		out.Changes = compareTexts(base, a.Text)
	}
	return out
}

// compareTexts returns parts whose same and removed texts make up from, and whose same and added texts make up to.
func compareTexts(from, to string) (parts []TextPart) {
	add := func(kind, text string) {
		if text != "" {
			parts = append(parts, TextPart{Kind: kind, Text: text})
		}
	}
	rest, written := []rune(from), 0
	for _, op := range document.Diff("text", from, to) {
		same, removed := int(op.At)-written, int(op.Del)
		add("same", string(rest[:same]))
		add("removed", string(rest[same:same+removed]))
		add("added", op.Text)
		rest, written = rest[same+removed:], int(op.At)+utf8.RuneCountInString(op.Text)
	}
	add("same", string(rest))
	return parts
}
