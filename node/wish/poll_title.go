package wish

import (
	"cmp"
	"slices"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/desk"
)

// CorrectTitle corrects the title of this member's draft or proposal. A vote counts only for the wording that its
// voter saw, so a proposal is withdrawn and opened again, with a new id and otherwise the same terms.
type CorrectTitle struct {
	Proposal string `json:"proposal"` // the id of an open or withdrawn proposal, or of a draft
	Title    string `json:"title"`
	// confirms that others must vote again, or that its meeting gets it at short notice
	Restart bool `json:"restart,omitempty"`
}

func (cmd CorrectTitle) Records(a *Author) ([]Unsigned, error) {
	title := text.Line(cmd.Title)
	if err := proposal.CheckTitle(title); err != nil {
		return nil, err
	}
	p, err := desk.FindProposal(a.State, cmd.Proposal)
	if draft, noDraft := desk.FindText(a.State, cmd.Proposal); err != nil && noDraft == nil {
		return retitleDraft(draft, title)
	}
	if err = cmp.Or(err, a.CheckRetitle(p)); err != nil {
		return nil, err
	}
	if title == p.Title {
		return nil, reason.New("title/same")
	}
	if err := a.checkRestart(p, cmd.Restart); err != nil {
		return nil, err
	}
	t, err := a.repeatTerms(p)
	t.Title = title
	if err != nil {
		return nil, err
	}
	opening, err := a.openWithText(t, "")
	if p.Status == proposal.StatusWithdrawn {
		return opening, err
	}
	withdrawal := proposal.WithdrawBody{Poll: p.ID, Note: "→ " + title}
	return append(fieldRecord(proposal.KindWithdrawPoll, withdrawal), opening...), err
}

func retitleDraft(draft proposal.Text, title string) ([]Unsigned, error) {
	if title == draft.Title {
		return nil, reason.New("title/same")
	}
	e := document.Edit{Doc: draft.ID, Ops: []document.Op{document.Put("title", title)}}
	return []Unsigned{{Kind: document.KindEditText, Body: e.Encode()}}, nil
}

// checkRestart refuses to open p again if that needs a second member, or has a cost that the user has not confirmed.
func (a *Author) checkRestart(p proposal.Proposal, confirmed bool) error {
	s, open := a.State.Proposals, p.Status == proposal.StatusOpen
	hasVoted := func(voter record.ID) bool {
		return voter != a.Me.ID && s.Ballots.Has(proposal.BallotKey{Proposal: p.ID, Voter: voter})
	}
	m, atMeeting := a.State.Meetings.Meetings.Get(s.PollOf(p.ID).Meeting)
	days := int(a.State.People.Bylaws.Number(member.MeetingNotice))
	switch {
	case open && s.NeedsSecond(p):
		return reason.New("title/needs-second")
	case confirmed:
	case atMeeting && !s.PollOf(p.ID).BoardItem(p) && m.Start < a.Now.AddDate(0, 0, days).UnixMilli():
		return reason.New("title/short-notice", days)
	case open && slices.ContainsFunc(p.Voters, hasVoted):
		return reason.New("title/voted-on")
	}
	return nil
}

// repeatTerms returns the terms that open p again as it is now.
func (a *Author) repeatTerms(p proposal.Proposal) (proposal.Terms, error) {
	s, people := a.State.Proposals, a.State.People
	poll := s.PollOf(p.ID)
	t := proposal.Terms{
		OpenBody: proposal.OpenBody{Doc: p.Doc, Version: p.Version, Title: p.Title, Rule: p.Rule,
			Effects: proposal.WithoutStruck(p.Effects)},
		Type: poll.Type, Seats: poll.Seats, Top: poll.Top, Follows: p.ID, Meeting: poll.Meeting, Role: poll.Role,
		Mandate: a.MandateUsedBy(p.ID), Offset: poll.Procedure.Offset, Secret: poll.Procedure.Secret,
	}
	if _, fills := proposal.FillOf(p.Effects); fills && s.Calls.Has(poll.Follows) {
		t.Follows = poll.Follows // an election must follow its nominations
	}
	t.Choices = a.remainingChoices(poll)
	t.ClosesAt = proposal.Proposal{Effects: p.Effects, ClosesAt: p.ClosesAt}.Over(people, a.Now.UnixMilli())
	return t, cmp.Or(a.checkClock(), a.checkEffectsApply(t.Effects))
}

// remainingChoices returns a poll's options without the candidates who have withdrawn or are no longer full members.
func (a *Author) remainingChoices(poll proposal.Poll) (all []proposal.Choice) {
	for i, c := range poll.Choices {
		m, isPerson := a.State.People.Members.Get(c.Person)
		if !slices.Contains(poll.Procedure.StoodDown, i) && (!isPerson || m.Full()) {
			all = append(all, c)
		}
	}
	return all
}
