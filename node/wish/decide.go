package wish

import (
	"encoding/json"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/thread"
	"coop/node/wish/internal/input"
)

// OpenProposal opens a proposal for voting, with a new text, the current version of a
// draft, or no text.
type OpenProposal struct {
	Title string `json:"title"`           // one line; defaults to the title of the draft
	Text  string `json:"text,omitempty"`  // a new text, in Markdown
	Draft string `json:"draft,omitempty"` // the id of a draft to vote on instead of a new text
	// what it changes, each as KIND:DETAILS, such as "office:Bo,treasurer"
	Effects []string `json:"effects,omitempty"`
	// ordinary, governance or constitutional; defaults to the least that its effects need
	Rule string `json:"rule,omitempty"`
	Days int    `json:"days,omitempty"` // the voting period; 0 uses the default of the bylaws
	// further effects, each given as named fields. They follow the effects given as text
	Changes []Change `json:"changes,omitempty"`

	// simple (the default), consent, consensus, gradients, approve, score, dot, rank, elect, time, check, optin or draw
	Type    string       `json:"type,omitempty"`
	Options []PollOption `json:"options,omitempty"`
	Seats   int          `json:"seats,omitempty"` // how many options or people win; 0 means one, or no limit for optin
	// the most options to approve, the highest score or the number of dots. In a draw, 1 enters every member
	Top int `json:"top,omitempty"`
	// a role. An optin poll collects nominations for it, and an elect, approve or draw poll gives it to the winners
	Role    string `json:"role,omitempty"`
	Until   string `json:"until,omitempty"`   // the last day of the winners' term, as YYYY-MM-DD
	Follows string `json:"follows,omitempty"` // the id of an earlier poll; an election defaults to its nominations
	Meeting string `json:"meeting,omitempty"` // the id of the meeting that it belongs to
	Board   string `json:"board,omitempty"`   // the name of the board that decides it in place of the members
	// whether the members decide it, although its meeting is that of a board
	ByMembers bool `json:"by_members,omitempty"`

	// the deadline in place of days, such as "2027-01-14 18:00"; a day alone means its last minute
	Closes   string `json:"closes,omitempty"`
	Template string `json:"template,omitempty"` // the name or id of a template that fills in what is left out
	// whether the ballots are secret. Only simple, check, approve, score and time can be. The bylaws may require it
	Secret bool `json:"secret,omitempty"`
	// the names or ids of the role's holders who keep their seats; the election fills only the others
	Stay []string `json:"stay,omitempty"`
	// the id of the discussion or the earlier proposal that it continues. A comment on each links to the other
	Continues string `json:"continues,omitempty"`
}

func (cmd OpenProposal) Records(a *Author) ([]Unsigned, error) {
	cmd, err := cmd.withTemplate(a.View)
	if err != nil {
		return nil, err
	}
	if cmd.Draft != "" && cmd.Text != "" {
		return nil, reason.New("draft/has-text")
	}
	d, err := cmd.terms(a)
	if err != nil {
		return nil, err
	}
	if err := checkAgreementText(cmd, d.Effects); err != nil {
		return nil, err
	}
	all, err := a.openWithText(d, cmd.Text)
	if err != nil {
		return nil, err
	}
	return a.continueThread(all, thread.Vote, cmd.Continues)
}

// openWithText returns the statement that opens t, after one that creates its text if there is any.
func (a *Author) openWithText(t proposal.Terms, text string) ([]Unsigned, error) {
	kind, body, err := t.Record(a.State.People, a.Me.ID)
	opening := Unsigned{Kind: kind, Body: body}
	if err != nil || text == "" {
		return []Unsigned{opening}, err
	}
	draft, err := DraftProposal{Title: t.Title, Text: text}.Records(a)
	opening.Naming = func(doc record.ID) []byte {
		t.Doc, t.Version = doc, []record.ID{doc}
		_, body, _ := t.Record(a.State.People, a.Me.ID) // already validated without the text
		return body
	}
	return append(draft, opening), err
}

// Terms returns the body that w would sign now, except that a new text is left out.
func (cmd OpenProposal) Terms(a *Author) (proposal.OpenBody, error) {
	t, err := cmd.PollTerms(a)
	return t.OpenBody, err
}

// PollTerms is like [OpenProposal.Terms], and includes the type and the options.
func (cmd OpenProposal) PollTerms(a *Author) (proposal.Terms, error) {
	cmd, err := cmd.withTemplate(a.View)
	if err != nil {
		return proposal.Terms{}, err
	}
	return cmd.terms(a)
}

// terms resolves everything in w except a new text.
func (cmd OpenProposal) terms(a *Author) (d proposal.Terms, err error) {
	d.OpenBody = proposal.OpenBody{Title: text.Line(cmd.Title), Rule: proposal.Rule(cmd.Rule)}
	if cmd.Draft != "" {
		draft, err := desk.FindText(a.State, cmd.Draft)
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
	if d.Effects, err = a.readEffects(cmd.Effects, cmd.Changes); err != nil {
		return d, err
	}
	if err := a.readPoll(cmd, &d); err != nil {
		return d, err
	}
	if err := a.fitToBoard(cmd.decider(a, d), &d); err != nil {
		return d, err
	}
	if err := a.checkEffectsApply(d.Effects); err != nil {
		return d, err
	}
	d.Secret = d.Secret || d.MustBeSecret(a.State.People)
	if d.Rule == "" {
		d.Rule = proposal.RuleFor(proposal.AllEffects(d.Effects, d.Choices))
	}
	if err = a.setDeadline(&d, cmd.Days); err == nil && cmd.Closes != "" {
		d.ClosesAt, err = a.readDeadline(cmd, d)
	}
	if cmd.Days == 0 && cmd.Closes == "" {
		a.lastUntilMeeting(&d)
	}
	return d, err
}

// readEffects resolves effects that are given as text, then those given as fields.
func (a *Author) readEffects(typed []string, changes []Change) (effects []proposal.Effect, err error) {
	for _, one := range typed {
		e, err := a.parseEffect(one)
		if err != nil {
			return nil, err
		}
		effects = append(effects, e)
	}
	for _, c := range changes {
		more, err := a.readChange(c)
		if err != nil {
			return nil, err
		}
		effects = append(effects, more...)
	}
	return effects, nil
}

// setDeadline sets when t closes. See [openDays] for typed.
func (a *Author) setDeadline(t *proposal.Terms, typed int) error {
	if err := a.checkClock(); err != nil {
		return err
	}
	days, err := openDays(a.State.People, typed, t.OpenBody)
	t.ClosesAt = a.Now.UnixMilli() + days*int64(24*time.Hour/time.Millisecond)
	return err
}

// readDeadline returns the moment that w names. It refuses one that the tellers would not honour.
func (a *Author) readDeadline(cmd OpenProposal, t proposal.Terms) (int64, error) {
	at, err := input.Deadline(cmd.Closes)
	over := proposal.Proposal{Effects: t.Effects, ClosesAt: at}.Over(a.State.People, a.Now.UnixMilli())
	switch {
	case cmd.Days != 0:
		return 0, reason.New("deadline/days-or-time")
	case err != nil:
		return 0, err
	case at < over:
		return 0, reason.New("deadline/too-soon", time.UnixMilli(over).Add(time.Minute))
	case at > over:
		return 0, reason.New("manage/too-late", proposal.MaxDays)
	}
	return at, nil
}

// checkNoConflicts refuses a draft in which concurrent edits changed the same words.
func (a *Author) checkNoConflicts(text record.ID) error {
	passages, err := a.Coop.Library().Passages(text, nil, "text")
	for _, p := range passages {
		if len(p.Sides) > 0 {
			return reason.New("draft/apart", p.String())
		}
	}
	return err
}

// openDays returns the voting period in days: typed, or the bylaws' default if typed is
// 0. It refuses a period that the tellers would not honour.
func openDays(people *member.State, typed int, d proposal.OpenBody) (int64, error) {
	patience, usual := proposal.Notice(people, d.Effects), people.Bylaws.Number(member.ProposalDays)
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

// checkEffectsApply refuses effects that would fail in the current state, to spare
// members a pointless vote.
func (a *Author) checkEffectsApply(effects []proposal.Effect) error {
	for _, e := range effects {
		if e.Kind != proposal.EffectMembers {
			continue
		}
		if err := a.checkNoneAwaitsLink(e.Members...); err != nil {
			return err
		}
	}
	for i, why := range a.Coop.TryEffects(effects) {
		if why == nil {
			continue
		}
		switch e := effects[i]; {
		case e.Kind == proposal.EffectMembers && !slices.ContainsFunc(e.Members, a.State.People.MustAgree):
			return reason.New("effect/not-associates", why)
		case removes(e) && a.State.People.IsTeller(e.Member):
			return reason.New("effect/of-a-teller", why, a.ChangeTellers(e.Member))
		case e.Kind == proposal.EffectRecover && a.State.People.IsTeller(e.Member):
			request, err := member.ParseJoinRequest(e.Body)
			if err != nil {
				return err
			}
			return reason.New("effect/of-a-teller", why, a.NewKeys(request))
		}
		return why
	}
	return nil
}

func removes(e proposal.Effect) bool {
	return e.Kind == proposal.EffectExpel || e.Kind == proposal.EffectEndMembership
}

// Vote is short for a [CastBallot] with one choice, and is encoded as that command.
type Vote struct {
	Proposal string
	Option   string // yes, no or abstain, or the one choice in another type of poll
	Reason   string
	Revision int
}

// Ballot returns the command for which w is short.
func (cmd Vote) Ballot() CastBallot {
	return CastBallot{Proposal: cmd.Proposal, Choices: []string{cmd.Option}, Reason: cmd.Reason, Revision: cmd.Revision}
}

func (cmd Vote) MarshalJSON() ([]byte, error) { return json.Marshal(cmd.Ballot()) }

func (cmd Vote) Records(a *Author) ([]Unsigned, error) { return cmd.Ballot().Records(a) }

// CloseProposal records that a proposal's deadline has passed. Only a teller can give
// this command, and voting closes once more than half of the tellers have. A sole
// teller who is still waiting for voters also states that it closes early.
type CloseProposal struct {
	Proposal string `json:"proposal"`
}

func (cmd CloseProposal) Records(a *Author) ([]Unsigned, error) {
	p, err := desk.FindProposal(a.State, cmd.Proposal)
	if err != nil {
		return nil, err
	}
	if err := a.checkClock(); err != nil {
		return nil, err
	}
	poll, now := a.State.Proposals.PollOf(p.ID), a.Now.UnixMilli()
	err = p.MayClose(a.State.People, a.Device, a.Held(poll.Began), now)
	if err != nil && !reason.Is(err, "proposal/not-over") { // some polls close before their deadline
		return nil, err
	}
	held := func(id record.ID) (int64, bool) { return a.Held(id), true }
	if at, _ := a.State.Proposals.ClosingTime(a.State.People, p, held); now < at {
		return nil, reason.New("proposal/not-over")
	}
	if a.Key == nil && !poll.ClosesInBatch() {
		return nil, reason.New("keys/locked")
	}
	var records []Unsigned
	if _, waits := a.VoterWait(p); waits {
		records = append(records, Unsigned{Kind: coop.KindAck, Body: coop.EarlyCloseBody(p.ID)})
	}
	kind, body := poll.CloseRecord(a.Key)
	return append(records, Unsigned{Kind: kind, Body: body}), nil
}

// WithdrawProposal withdraws one of this member's open proposals, if nobody else has
// voted on it. Otherwise it takes [WithdrawPoll].
type WithdrawProposal struct {
	Proposal string `json:"proposal"`
}

func (cmd WithdrawProposal) Records(a *Author) ([]Unsigned, error) {
	p, err := desk.FindProposal(a.State, cmd.Proposal)
	if err != nil {
		return nil, err
	}
	return singleRecord(proposal.KindWithdraw, proposal.NameBody{Proposal: p.ID}), nil
}

// WithdrawPoll is like [WithdrawProposal], also after others have voted. If the proposal
// has effects, it then stays open until a second member agrees. See [SecondChange].
type WithdrawPoll struct {
	Proposal string `json:"proposal"`
	Note     string `json:"note,omitempty"` // an explanation that all members can read
}

func (cmd WithdrawPoll) Records(a *Author) ([]Unsigned, error) {
	p, err := desk.FindProposal(a.State, cmd.Proposal)
	if err != nil {
		return nil, err
	}
	plain, note := singleRecord(proposal.KindWithdraw, proposal.NameBody{Proposal: p.ID}), text.Line(cmd.Note)
	votedOn := reason.Is(a.Coop.Try(a.Device, plain[0].Kind, plain[0].Body), "proposal/voted-on")
	if note != "" || (votedOn && a.State.People.Has(member.ManagedPolls)) {
		return fieldRecord(proposal.KindWithdrawPoll, proposal.WithdrawBody{Poll: p.ID, Note: note}), nil
	}
	return plain, nil
}

// DraftProposal creates a draft that all members can edit before it is proposed.
type DraftProposal struct {
	Title string `json:"title"`
	Text  string `json:"text"`
	// the id of the discussion that it continues. A comment on each links to the other
	Continues string `json:"continues,omitempty"`
}

func (cmd DraftProposal) Records(a *Author) ([]Unsigned, error) {
	title := text.Line(cmd.Title)
	if err := proposal.CheckTitle(title); err != nil { // the proposal will use this title
		return nil, err
	}
	made := document.Create{Schema: proposal.TextSchemaName, Ops: proposal.NewText(title, cmd.Text)}
	creation := []Unsigned{{Kind: document.KindCreateText, Body: made.Encode()}}
	return a.continueThread(creation, thread.Draft, cmd.Continues)
}

// EditText changes the text of a draft or proposal. A vote in progress stays on the
// version that it was opened with.
type EditText struct {
	Draft string `json:"draft"`          // the id of the draft or of its proposal
	Text  string `json:"text,omitempty"` // the complete new text
	// the version that the new text was based on, as a response gave it. Other people's later edits
	// are kept, and where they changed the same words both wordings are kept. If it is empty, the new
	// text replaces the current one
	Base []record.ID `json:"base,omitempty"`
	// the id of an edit. If set, the text is restored to its state at that edit, instead of being set
	// to a new text
	Restore string `json:"restore,omitempty"`
	// for each conflict in the restored text, the number of the wording to keep, from 1. It is needed
	// unless the current text still has those conflicts
	Keep []int `json:"keep,omitempty"`
}

func (cmd EditText) Records(a *Author) (all []Unsigned, err error) {
	t, err := desk.FindText(a.State, cmd.Draft)
	if err != nil {
		return nil, err
	}
	library := a.Coop.Library()
	if cmd.Restore != "" {
		if cmd.Text, err = a.restoredText(t.ID, cmd.Restore, cmd.Base, cmd.Keep); err != nil {
			return nil, err
		}
	}
	e, err := library.Rewrite(a.Device, t.ID, cmd.Base, "text", cmd.Text)
	switch {
	case err != nil:
		return nil, err
	case len(e.Ops) == 0:
		return nil, reason.New("document/nothing-changed")
	}
	if err := a.checkConflictsKept(t.ID, cmd.Base, e.Ops); err != nil {
		return nil, err
	}
	if err := library.CheckEdit(a.Device, a.Owner(), e); err != nil { // check the whole edit before splitting it
		return nil, err
	}
	for _, part := range e.Parts() {
		all = append(all, Unsigned{Kind: document.KindEditText, Body: part.Encode()})
	}
	return all, nil
}
