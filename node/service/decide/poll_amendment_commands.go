package decide

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// ProposeAmendment proposes another text for an open motion. Its author can accept or refuse it.
type ProposeAmendment struct {
	Proposal string `json:"proposal"`
	Text     string `json:"text"`             // the complete new text, in Markdown
	Reason   string `json:"reason,omitempty"` // why it should change
	// the revision that the new text is based on. If it is set and the motion was amended since, the command is refused
	Revision int `json:"revision,omitempty"`
}

func (cmd ProposeAmendment) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := view.FindProposal(a.State, cmd.Proposal)
	if err != nil {
		return nil, err
	}
	revision := a.State.Proposals.PollOf(p.ID).Revision
	current, unread := view.TextOf(a.Coop, p)
	switch err := cmp.Or(a.State.Proposals.Amendable(p), unread); {
	case err != nil:
		return nil, err
	case !slices.Contains(p.Voters, a.Me.ID):
		return nil, reason.New("vote/not-asked", a.Me.ID)
	case cmd.Revision != 0 && cmd.Revision != int(revision):
		return nil, reason.New("amend/revision", cmd.Revision, revision)
	case text.Line(cmd.Text) == "" || cmd.Text == current:
		return nil, reason.New("amend/no-change")
	}
	all, _ := Amendments(a.View, p)
	mine := slices.DeleteFunc(all, func(o Amendment) bool {
		return o.Author != a.Me.ID || o.Status != AmendmentOpen
	})
	if len(mine) >= MaxShownAmendments {
		return nil, reason.New("amend/many-open", MaxShownAmendments)
	}
	proposed := proposal.Amendment{Poll: p.ID, Base: int64(revision), Text: cmd.Text, Reason: text.Line(cmd.Reason)}
	made := proposed.Create()
	return []command.Unsigned{{Kind: document.KindCreateText, Body: made.Encode()}}, nil
}

// AcceptAmendment replaces the text of this member's motion with that of an amendment, and asks all voters again.
// If the author is gone, it takes three voters to accept.
type AcceptAmendment struct {
	Amendment string `json:"amendment"` // the id of the amendment, or a prefix of it
	// the version of the amendment that the user read. If it is set and has changed, the command is refused
	Version []record.ID `json:"version,omitempty"`
	// how many days from now voting stays open at least; 0 uses the bylaws' amend-days
	Days int `json:"days,omitempty"`
}

func (cmd AcceptAmendment) Records(a *command.Author) ([]command.Unsigned, error) {
	amendment, p, err := FindAmendment(a.View, cmd.Amendment)
	if err != nil {
		return nil, err
	}
	least := a.State.People.Bylaws.Number(member.AmendDays)
	days := cmp.Or(int64(cmd.Days), least)
	switch err := a.CheckClock(); {
	case err != nil:
		return nil, err
	case len(cmd.Version) > 0 && !slices.Equal(cmd.Version, a.Coop.Library().Version(amendment.ID)):
		return nil, reason.New("amend/changed")
	case days < least || days > proposal.MaxDays:
		return nil, reason.New("proposal/days", least, proposal.MaxDays, days)
	}
	amendment = rebased(a.View, p, amendment)
	if body := seconded(a, p, amendment); body != nil {
		return []command.Unsigned{{Kind: proposal.KindAmend, Body: body}}, nil
	}
	b := proposal.AmendBody{
		Poll: p.ID, Revision: uint32(min(max(amendment.Base, 0), proposal.MaxAmendments+2)), Amendment: amendment.ID,
		ClosesAt: max(p.ClosesAt, a.Now.Add(time.Duration(days)*24*time.Hour).UnixMilli()),
	}
	naming := func(doc record.ID) []byte {
		b.Doc, b.Version = doc, []record.ID{doc}
		return record.MarshalFields(b)
	}
	draft, err := DraftProposal{Title: p.Title, Text: amendment.Text}.Records(a)
	return append(draft, command.Unsigned{Kind: proposal.KindAmend, Body: naming(amendment.ID), Naming: naming}), err
}

// seconded returns the body with which another voter has accepted exactly the amendment's text, or nil. Seconders must
// sign identical bodies.
func seconded(a *command.Author, p proposal.Proposal, amendment Amendment) []byte {
	for _, s := range a.State.Proposals.PollOf(p.ID).Seconds {
		var b proposal.AmendBody
		if s.Amendment != amendment.ID || record.UnmarshalFields(s.Body, &b, member.Rules) != nil {
			continue
		}
		p.Doc, p.Version = b.Doc, b.Version
		if signed, unread := view.TextOf(a.Coop, p); unread == nil && signed == amendment.Text {
			return s.Body
		}
	}
	return nil
}

// RefuseAmendment refuses an amendment to this member's motion. Any member can then promote it.
type RefuseAmendment struct {
	Amendment string `json:"amendment"`
	Note      string `json:"note,omitempty"` // why it is refused
}

func (cmd RefuseAmendment) Records(a *command.Author) ([]command.Unsigned, error) {
	amendment, p, err := FindAmendment(a.View, cmd.Amendment)
	b := proposal.RefuseBody{Poll: p.ID, Amendment: amendment.ID, Note: text.Line(cmd.Note)}
	return command.FieldRecord(proposal.KindRefuse, b), err
}

// PromoteAmendment opens a new motion with the text of a refused amendment, and the type and effects of the original.
// For a meeting's motion, it puts a refused or unanswered amendment to that meeting instead.
type PromoteAmendment struct {
	Amendment string `json:"amendment"`
	Title     string `json:"title,omitempty"` // defaults to the title of the original
	Days      int    `json:"days,omitempty"`  // the voting period; 0 uses the default of the bylaws
}

func (cmd PromoteAmendment) Records(a *command.Author) ([]command.Unsigned, error) {
	amendment, p, err := FindAmendment(a.View, cmd.Amendment)
	if err != nil {
		return nil, err
	}
	poll, awaits := a.State.Proposals.PollOf(p.ID), a.State.Proposals.AwaitsMeeting(p.ID)
	if awaits && poll.Declared.Applies {
		return putToMeeting(a, amendment, p, cmp.Or(text.Line(cmd.Title), p.Title))
	}
	if amendment.Status != AmendmentRefused {
		return nil, reason.New("amend/not-refused")
	}
	t := proposal.Terms{
		OpenBody: proposal.OpenBody{Title: cmp.Or(text.Line(cmd.Title), p.Title), Rule: p.Rule,
			Effects: proposal.WithoutStruck(p.Effects)},
		Type: poll.Type, Follows: p.ID, Secret: poll.Procedure.Secret,
	}
	if awaits {
		t.Meeting = poll.Meeting
	}
	if err := cmp.Or(CheckEffectsApply(a, t.Effects), SetDeadline(a, &t, cmd.Days)); err != nil {
		return nil, err
	}
	return OpenWithText(a, t, amendment.Text)
}
