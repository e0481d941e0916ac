package decideapi

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/internal/mdfile"
	"coop/ui/words"
)

// PaperForm is a blank form for a meeting, in plain text and the reader's language. All copies are alike, so a ballot
// paper does not identify its voter.
type PaperForm struct {
	Meeting  MeetingSummary `json:"meeting"`
	Occasion string         `json:"occasion"` // the co-op, the meeting and its start
	Heading  string         `json:"heading"`
	Lines    []string       `json:"lines"`            // what it is about, and how to fill it in
	Boxes    []string       `json:"boxes,omitempty"`  // the labels of the boxes to mark
	Blanks   []string       `json:"blanks,omitempty"` // the labels of the lines to write on
	Text     string         `json:"text"`             // all of the above, laid out for printing
}

func newPaperForm(pr *api.Presenter, m meeting.Meeting, heading *reason.Reason) PaperForm {
	occasion := reason.New("paper/occasion", pr.State.People.Name, m.Title, dateAndTime(pr, time.UnixMilli(m.Start)))
	return PaperForm{
		Meeting: presentMeetingSummary(pr, m), Occasion: pr.Localize(occasion).Text, Heading: pr.Label(heading),
	}
}

func (f PaperForm) withText() PaperForm {
	const blankWidth = 50
	all := slices.Concat([]string{f.Occasion, f.Heading}, f.Lines)
	for _, label := range f.Boxes {
		all = append(all, "[   ] "+label)
	}
	for _, label := range f.Blanks {
		all = append(all, "\n"+strings.Repeat("_", blankWidth)+"\n"+label)
	}
	f.Text = mdfile.Visible(strings.Join(all, "\n\n")) + "\n"
	return f
}

func getBallotPaper(pr *api.Presenter, q api.IDRequest) (out PaperForm, err error) {
	p, err := view.FindProposal(pr.State, q.ID)
	if err != nil {
		return out, err
	}
	poll := pr.State.Proposals.PollOf(p.ID)
	m, atMeeting := pr.State.Meetings.Meetings.Get(poll.Meeting)
	if !atMeeting || p.Status != proposal.StatusOpen {
		return out, reason.New("paper/no-item")
	}
	if err := pr.State.Proposals.CheckCountable(pr.State.People, p); err != nil {
		return out, err
	}
	shown := proposalWithoutVotes(pr, p)
	out = newPaperForm(pr, m, reason.New("paper/ballot", shown.DisplayTitle))
	if shown.Item != nil && shown.Item.Amends != nil {
		text, _ := view.TextOf(pr.Coop, p) // one that cannot be read is left out
		out.Lines = append(out.Lines, pr.Label(reason.New("room/label-mover"))+": "+shown.Author.Name)
		out.Lines = append(out.Lines, strings.FieldsFunc(text, func(r rune) bool { return r == '\n' })...)
	}
	for _, e := range shown.Effects {
		out.Lines = append(out.Lines, words.Capitalize(e.Does.Text))
	}
	instructions := ballotInstructions(poll.Type, shown.Poll)
	out.Boxes = ballotBoxes(pr, shown)
	first := currentCount(pr, p).First
	if poll.Procedure.InRoom && poll.Type != tally.TypeElect && len(first.Tied) > 0 {
		seats := max(1, poll.Seats) - len(first.Winners)
		instructions = append([]*reason.Reason{reason.New("paper/second-round")},
			ballotInstructions(tally.TypeApprove, &Poll{Seats: seats, Top: seats})...)
		out.Boxes = api.ConvertAll(slices.Sorted(slices.Values(first.Tied)), shown.boxLabel)
	}
	for _, line := range instructions {
		out.Lines = append(out.Lines, pr.Label(line))
	}
	return out.withText(), nil
}

func ballotInstructions(t tally.Type, poll *Poll) (all []*reason.Reason) {
	if poll.Motion && poll.Revision > 1 {
		all = append(all, reason.New("paper/amended", poll.Revision))
	}
	if poll.Seats > 1 {
		all = append(all, reason.New("paper/seats", poll.Seats))
	}
	switch {
	case t.Shape() == tally.Ranks:
		return append(all, reason.New("paper/rank"))
	case poll.Motion || poll.Top == 1:
		return append(all, reason.New("paper/mark-one"))
	case poll.Top > 1:
		return append(all, reason.New("paper/mark-some", poll.Top))
	}
	return append(all, reason.New("paper/mark-any"))
}

// ballotBoxes returns a motion's answers, or else the options under the numbers by which scrutineers enter them.
func ballotBoxes(pr *api.Presenter, p Proposal) (labels []string) {
	for _, a := range p.Poll.Answers {
		labels = append(labels, words.Capitalize(a.Label.Text))
	}
	if p.Type == string(tally.TypeSimple) {
		slices.Reverse(labels[:2]) // yes before no
	}
	for i := range p.Poll.Options {
		if !p.Result.Options[i].Withdrawn {
			labels = append(labels, p.boxLabel(i))
		}
	}
	if p.Poll.Opposable {
		labels = append(labels, pr.Label(reason.New("paper/none")))
	}
	return labels
}

func (p Proposal) boxLabel(option int) string {
	o := p.Poll.Options[option]
	return fmt.Sprintf("%d. %s", o.Number, o.Label)
}

func getProxyForm(pr *api.Presenter, q api.IDRequest) (out PaperForm, err error) {
	m, err := decide.FindMeeting(pr.State, q.ID)
	if err == nil {
		_, err = pr.State.Meetings.FindOpen(m.ID)
	}
	if err != nil {
		return out, err
	}
	out = newPaperForm(pr, m, reason.New("paper/proxy"))
	most := pr.State.Proposals.ProxyLimit(pr.State.People, m.ID)
	if most == 0 || out.Meeting.Board != "" {
		return PaperForm{}, reason.New("paper/no-proxies")
	}
	out.Lines = []string{pr.Label(reason.New("paper/appoints")), pr.Label(reason.New("paper/hand-in", most))}
	out.Blanks = []string{
		pr.Label(reason.New("paper/grantor")), pr.Label(reason.New("paper/holder")),
		pr.Label(reason.New("paper/signature")),
	}
	return out.withText(), nil
}
