package wish

import (
	"time"

	"coop/crdt/document"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/desk"
)

// OpenProposal opens a proposal, with a new text, or with a draft as it now stands.
type OpenProposal struct {
	Title   string   `json:"title"`
	Text    string   `json:"text,omitempty"`
	Draft   string   `json:"draft,omitempty"`   // begun with DraftProposal, in place of Text and, if "", Title
	Effects []string `json:"effects,omitempty"` // each as effect.go reads it
	Rule    string   `json:"rule,omitempty"`    // "": the one that asks for the fewest votes
	Days    int      `json:"days,omitempty"`    // it stays open so long; 0: as the bylaws say
	// further effects, each given as named fields; they follow those in "effects"
	Changes []Change `json:"changes,omitempty"`
}

func (w OpenProposal) Statements(a *Author) ([]Statement, error) {
	if w.Draft != "" && w.Text != "" {
		return nil, reason.New("draft/has-text")
	}
	d, err := w.terms(a)
	if err != nil {
		return nil, err
	}
	opening, err := a.openStatement(d)
	if err != nil || w.Text == "" {
		return opening, err
	}
	draft, err := DraftProposal{Title: d.Title, Text: w.Text}.Statements(a)
	opening[0].Naming = func(text record.ID) []byte {
		with := d
		with.Doc, with.Version = text, []record.ID{text}
		body, _ := proposal.Open(a.State.People, a.Me.ID, with) // it is good without the text
		return body
	}
	return append(draft, opening...), err
}

// Terms are what the proposal would say now, but for a new text.
func (w OpenProposal) Terms(d *desk.Desk) (proposal.OpenBody, error) {
	return w.terms(&Author{Desk: d})
}

// terms reads all but a new text.
func (w OpenProposal) terms(a *Author) (d proposal.OpenBody, err error) {
	d = proposal.OpenBody{Title: text.Line(w.Title), Rule: proposal.Rule(w.Rule)}
	if w.Draft != "" {
		draft, err := desk.FindText(a.State, w.Draft)
		if err != nil {
			return d, err
		}
		d.Doc, d.Version = draft.ID, a.Coop.Library().Version(draft.ID)
		if err := a.checkNoConflicts(draft.ID); err != nil {
			return d, err
		}
		if d.Title == "" {
			d.Title = text.Line(draft.Title)
		}
	}
	for _, typed := range w.Effects {
		e, err := a.parseEffect(typed)
		if err != nil {
			return d, err
		}
		d.Effects = append(d.Effects, e)
	}
	for _, c := range w.Changes {
		effects, err := a.readChange(c)
		if err != nil {
			return d, err
		}
		d.Effects = append(d.Effects, effects...)
	}
	if err := a.checkEffectsApply(d.Effects); err != nil {
		return d, err
	}
	if d.Rule == "" {
		d.Rule = proposal.RuleFor(d.Effects)
	}
	if err := a.checkClock(); err != nil {
		return d, err
	}
	days, err := openDays(a.State.People, w.Days, d)
	d.ClosesAt = a.Now.UnixMilli() + days*int64(24*time.Hour/time.Millisecond)
	return d, err
}

// settled says why nobody can vote on a text as it stands: people changed the same words of it apart.
func (a *Author) checkNoConflicts(text record.ID) error {
	passages, err := a.Coop.Library().Passages(text, nil, "text")
	for _, p := range passages {
		if p.Sides != nil {
			return reason.New("draft/apart", p.String())
		}
	}
	return err
}

func (a *Author) openStatement(d proposal.OpenBody) ([]Statement, error) {
	body, err := proposal.Open(a.State.People, a.Me.ID, d)
	return []Statement{{Kind: proposal.KindOpen, Body: body}}, err
}

// openDays is how long a proposal stays open: as its author types, or else as the bylaws say,
// and never shorter or longer than tellers leave it open.
func openDays(people *member.State, typed int, d proposal.OpenBody) (int64, error) {
	patience, usual := proposal.Patience(d.Effects), people.Bylaws.Number(member.ProposalDays)
	if d.Rule.Poll() {
		usual = people.Bylaws.Number(member.PollDays)
	}
	least := max(patience, people.Bylaws.Number(member.ShortestDays))
	switch {
	case typed == 0:
		return max(usual, least), nil
	case int64(typed) < least && least == patience:
		return 0, reason.New("proposal/patience", patience, typed)
	case int64(typed) < least || typed > proposal.MaxDays:
		return 0, reason.New("proposal/days", least, proposal.MaxDays, typed)
	}
	return int64(typed), nil
}

// inVain refuses effects that could not take place as things stand: people should not vote on
// them in vain.
func (a *Author) checkEffectsApply(effects []proposal.Effect) error {
	for i, why := range a.Coop.TryEffects(effects) {
		if why == nil {
			continue
		}
		switch e := effects[i]; {
		case e.Kind == proposal.EffectMembers:
			return reason.New("effect/not-associates", why)
		case e.Kind == proposal.EffectExpel && a.State.People.IsTeller(e.Member):
			return reason.New("effect/of-a-teller", why, a.ChangeTellers(e.Member))
		case e.Kind == proposal.EffectRecover && a.State.People.IsTeller(e.Member):
			card, err := member.ParseCard(e.Card)
			if err != nil {
				return err
			}
			return reason.New("effect/of-a-teller", why, a.NewKeys(card))
		}
		return why
	}
	return nil
}

// Vote votes on a proposal, or changes this member's vote.
type Vote struct {
	Proposal string `json:"proposal"`
	Option   string `json:"option"` // yes, no or abstain
	Reason   string `json:"reason,omitempty"`
}

func (w Vote) Statements(a *Author) ([]Statement, error) {
	o := proposal.Option(w.Option)
	if o != proposal.Yes && o != proposal.No && o != proposal.Abstain {
		return nil, reason.New("vote/option", w.Option)
	}
	p, err := desk.FindProposal(a.State, w.Proposal)
	if err == nil && o == proposal.Yes {
		err = checkRulesKnown(p.Effects...)
	}
	if err != nil {
		return nil, err
	}
	cast := proposal.CastBody{Proposal: p.ID, Option: o, Reason: text.Line(w.Reason)}
	return singleStatement(proposal.KindCast, cast), nil
}

// CloseProposal says, for a teller, that a proposal's time is over.
type CloseProposal struct {
	Proposal string `json:"proposal"`
}

func (w CloseProposal) Statements(a *Author) ([]Statement, error) {
	p, err := desk.FindProposal(a.State, w.Proposal)
	if err != nil {
		return nil, err
	}
	if err := a.checkClock(); err != nil {
		return nil, err
	}
	if err := p.MayClose(a.State.People, a.Device, a.Held(p.ID), a.Now.UnixMilli()); err != nil {
		return nil, err
	}
	return singleStatement(proposal.KindClose, proposal.CloseBody{Proposals: []record.ID{p.ID}}), nil
}

// WithdrawProposal takes back a proposal of this member that is still open.
type WithdrawProposal struct {
	Proposal string `json:"proposal"`
}

func (w WithdrawProposal) Statements(a *Author) ([]Statement, error) {
	p, err := desk.FindProposal(a.State, w.Proposal)
	if err != nil {
		return nil, err
	}
	return singleStatement(proposal.KindWithdraw, proposal.NameBody{Proposal: p.ID}), nil
}

// DraftProposal begins a text that all members may write along, to be proposed later.
type DraftProposal struct {
	Title string `json:"title"`
	Text  string `json:"text"`
}

func (w DraftProposal) Statements(*Author) ([]Statement, error) {
	title := text.Line(w.Title)
	if err := proposal.CheckTitle(title); err != nil { // it is opened under this title, and cannot be changed
		return nil, err
	}
	made := document.Create{Schema: proposal.TextSchemaName, Ops: proposal.NewText(title, w.Text)}
	return []Statement{{Kind: document.KindCreateText, Body: made.Encode()}}, nil
}

// EditText changes the text of a draft or of a proposal. What was opened for votes stays the
// version it was.
type EditText struct {
	Draft string `json:"draft"`          // its id, or the proposal's
	Text  string `json:"text,omitempty"` // what it shall say
	// the version into which Text was typed, as an answer has it: what others wrote since then stays, and
	// where they changed the same words, both do. None: Text takes the place of all that is there
	Base []record.ID `json:"base,omitempty"`
	// in place of Text: the id of an edit. The text says again what it said when that was made
	Restore string `json:"restore,omitempty"`
}

func (w EditText) Statements(a *Author) (all []Statement, err error) {
	t, err := desk.FindText(a.State, w.Draft)
	if err != nil {
		return nil, err
	}
	library := a.Coop.Library()
	if w.Restore != "" {
		if w.Text, err = a.textAtEdit(t.ID, w.Restore); err != nil {
			return nil, err
		}
	}
	e, err := library.Rewrite(a.Device, t.ID, w.Base, "text", w.Text)
	switch {
	case err != nil:
		return nil, err
	case len(e.Ops) == 0:
		return nil, reason.New("document/nothing-changed")
	}
	if err := library.CheckEdit(a.Device, a.Owner(), e); err != nil { // as a whole, before it is parted
		return nil, err
	}
	for _, part := range e.Parts() {
		all = append(all, Statement{Kind: document.KindEditText, Body: part.Encode()})
	}
	return all, nil
}

// saidAt returns what a text said when somebody made an edit of it.
func (a *Author) textAtEdit(text record.ID, edit string) (string, error) {
	id, err := a.FindRecord(edit)
	if err != nil {
		return "", err
	}
	passages, err := a.Coop.Library().Passages(text, []record.ID{id}, "text")
	return document.Flat(passages), err
}
