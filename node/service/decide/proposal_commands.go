package decide

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/internal/input"
	"coop/node/service/tellers"
	"coop/node/thread"
	"coop/node/view"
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
	Changes []command.Change `json:"changes,omitempty"`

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

func (cmd OpenProposal) Records(a *command.Author) ([]command.Unsigned, error) {
	cmd, err := cmd.withTemplate(a.View)
	if err != nil {
		return nil, err
	}
	if cmd.Draft != "" && cmd.Text != "" {
		return nil, reason.New("draft/has-text")
	}
	d, err := cmd.Resolve(a)
	if err != nil {
		return nil, err
	}
	if err := checkAgreementText(cmd, d.Effects); err != nil {
		return nil, err
	}
	all, err := OpenWithText(a, d, cmd.Text)
	if err != nil {
		return nil, err
	}
	return continueThread(a, all, thread.Vote, cmd.Continues)
}

// OpenWithText returns the statement that opens t, after one that creates its text if there is any.
func OpenWithText(a *command.Author, t proposal.Terms, text string) ([]command.Unsigned, error) {
	kind, body, err := t.Record(a.State.People, a.Me.ID)
	opening := command.Unsigned{Kind: kind, Body: body}
	if err != nil || text == "" {
		return []command.Unsigned{opening}, err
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
func (cmd OpenProposal) Terms(a *command.Author) (proposal.OpenBody, error) {
	t, err := cmd.PollTerms(a)
	return t.OpenBody, err
}

// PollTerms is like [OpenProposal.Terms], and includes the type and the options.
func (cmd OpenProposal) PollTerms(a *command.Author) (proposal.Terms, error) {
	cmd, err := cmd.withTemplate(a.View)
	if err != nil {
		return proposal.Terms{}, err
	}
	return cmd.Resolve(a)
}

// Resolve resolves everything in cmd except a template and a new text.
func (cmd OpenProposal) Resolve(a *command.Author) (d proposal.Terms, err error) {
	d.OpenBody = proposal.OpenBody{Title: text.Line(cmd.Title), Rule: proposal.Rule(cmd.Rule)}
	if cmd.Draft != "" {
		draft, err := view.FindText(a.State, cmd.Draft)
		if err != nil {
			return d, err
		}
		d.Doc, d.Version = draft.ID, a.Coop.Library().Version(draft.ID)
		if err := checkNoConflicts(a, draft.ID); err != nil {
			return d, err
		}
		if d.Title == "" {
			d.Title = text.Line(draft.Title)
		}
	}
	if d.Effects, err = readEffects(a, cmd.Effects, cmd.Changes); err != nil {
		return d, err
	}
	if err := readPoll(a, cmd, &d); err != nil {
		return d, err
	}
	if err := fitToBoard(a, cmd.decider(a, d), &d); err != nil {
		return d, err
	}
	if err := CheckEffectsApply(a, d.Effects); err != nil {
		return d, err
	}
	d.Secret = d.Secret || d.MustBeSecret(a.State.People)
	if d.Rule == "" {
		d.Rule = proposal.RuleFor(proposal.AllEffects(d.Effects, d.Choices))
	}
	if err = SetDeadline(a, &d, cmd.Days); err == nil && cmd.Closes != "" {
		d.ClosesAt, err = readDeadline(a, cmd, d)
	}
	if cmd.Days == 0 && cmd.Closes == "" {
		lastUntilMeeting(a, &d)
	}
	return d, err
}

// readEffects resolves effects that are given as text, then those given as fields.
func readEffects(a *command.Author, typed []string, changes []command.Change) (effects []proposal.Effect, err error) {
	for _, one := range typed {
		e, err := a.ParseEffect(one)
		if err != nil {
			return nil, err
		}
		effects = append(effects, e)
	}
	for _, c := range changes {
		more, err := a.ReadChange(c)
		if err != nil {
			return nil, err
		}
		effects = append(effects, more...)
	}
	return effects, nil
}

// SetDeadline sets when t closes. See [openDays] for typed.
func SetDeadline(a *command.Author, t *proposal.Terms, typed int) error {
	if err := a.CheckClock(); err != nil {
		return err
	}
	days, err := openDays(a.State.People, typed, t.OpenBody)
	t.ClosesAt = a.Now.UnixMilli() + days*int64(24*time.Hour/time.Millisecond)
	return err
}

// readDeadline returns the moment that w names. It refuses one that the tellers would not honour.
func readDeadline(a *command.Author, cmd OpenProposal, t proposal.Terms) (int64, error) {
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
func checkNoConflicts(a *command.Author, text record.ID) error {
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

// CheckEffectsApply refuses effects that would fail in the current state, to spare
// members a pointless vote.
func CheckEffectsApply(a *command.Author, effects []proposal.Effect) error {
	for _, e := range effects {
		if e.Kind != proposal.EffectMembers {
			continue
		}
		if err := CheckNoneAwaitsLink(a, e.Members...); err != nil {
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
			return reason.New("effect/of-a-teller", why, tellers.ChangeTellers(a.View, e.Member))
		case e.Kind == proposal.EffectRecover && a.State.People.IsTeller(e.Member):
			request, err := member.ParseJoinRequest(e.Body)
			if err != nil {
				return err
			}
			return reason.New("effect/of-a-teller", why, tellers.NewKeys(a.View, request))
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

// SentAs tells a client of the API to which endpoint it posts cmd.
func (cmd Vote) SentAs() command.Command { return cmd.Ballot() }

func (cmd Vote) Records(a *command.Author) ([]command.Unsigned, error) {
	return cmd.Ballot().Records(a)
}

// CloseProposal records that a proposal's deadline has passed. Only a teller can give
// this command, and voting closes once more than half of the tellers have. A sole
// teller who is still waiting for voters also states that it closes early.
type CloseProposal struct {
	Proposal string `json:"proposal"`
}

func (cmd CloseProposal) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := view.FindProposal(a.State, cmd.Proposal)
	if err != nil {
		return nil, err
	}
	if err := a.CheckClock(); err != nil {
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
	var records []command.Unsigned
	if _, waits := VoterWait(a.View, p); waits {
		records = append(records, command.Unsigned{Kind: coop.KindAck, Body: coop.EarlyCloseBody(p.ID)})
	}
	kind, body := poll.CloseRecord(a.Key)
	return append(records, command.Unsigned{Kind: kind, Body: body}), nil
}

// WithdrawProposal withdraws one of this member's open proposals, if nobody else has
// voted on it. Otherwise it takes [WithdrawPoll].
type WithdrawProposal struct {
	Proposal string `json:"proposal"`
}

func (cmd WithdrawProposal) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := view.FindProposal(a.State, cmd.Proposal)
	if err != nil {
		return nil, err
	}
	return command.SingleRecord(proposal.KindWithdraw, proposal.NameBody{Proposal: p.ID}), nil
}

// WithdrawPoll is like [WithdrawProposal], also after others have voted. If the proposal
// has effects, it then stays open until a second member agrees. See [SecondChange].
type WithdrawPoll struct {
	Proposal string `json:"proposal"`
	Note     string `json:"note,omitempty"` // an explanation that all members can read
}

func (cmd WithdrawPoll) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := view.FindProposal(a.State, cmd.Proposal)
	if err != nil {
		return nil, err
	}
	plain, note := command.SingleRecord(proposal.KindWithdraw, proposal.NameBody{Proposal: p.ID}), text.Line(cmd.Note)
	votedOn := reason.Is(a.Coop.Try(a.Device, plain[0].Kind, plain[0].Body), "proposal/voted-on")
	if note != "" || (votedOn && a.State.People.Has(member.ManagedPolls)) {
		return command.FieldRecord(proposal.KindWithdrawPoll, proposal.WithdrawBody{Poll: p.ID, Note: note}), nil
	}
	return plain, nil
}

// checkRulesKnown refuses an upgrade to rules that this program lacks. If no
// program had them, nobody could write to the co-op again.
func checkRulesKnown(effects ...proposal.Effect) error {
	for _, e := range effects {
		if e.Kind == proposal.EffectRules && e.Amount > member.Rules {
			return reason.New("rules/lacking", e.Amount, member.Rules)
		}
	}
	return nil
}

// CheckNoneAwaitsLink refuses a second membership for guests who have joined under the name of a member without a
// device. As members, they could no longer be linked to that account.
func CheckNoneAwaitsLink(a *command.Author, guests ...record.ID) error {
	for _, id := range guests {
		guest, _ := a.State.People.Members.Get(id)
		if owner, ok := a.State.People.Claims(guest); ok {
			return reason.New("deviceless/awaits-link", owner)
		}
	}
	return nil
}

// checkAgreementText refuses a proposal that would adopt an agreement without a text.
func checkAgreementText(cmd OpenProposal, effects []proposal.Effect) error {
	adopts := func(e proposal.Effect) bool { return e.Kind == proposal.EffectAgreement }
	if cmd.Draft == "" && text.Line(cmd.Text) == "" && slices.ContainsFunc(effects, adopts) {
		return reason.New("agreement/no-text")
	}
	return nil
}

// ProposeEach opens a proposal for each list of effects, and numbers them if there are several.
func ProposeEach(a *command.Author, title string, effects [][]proposal.Effect) (all []command.Unsigned, err error) {
	for i := range effects {
		t, err := OpenProposal{Title: title}.Resolve(a)
		if err != nil {
			return nil, err
		}
		t.Effects = effects[i]
		t.Rule = proposal.RuleFor(t.Effects)
		if len(effects) > 1 {
			t.Title += fmt.Sprintf(" (%d/%d)", i+1, len(effects))
		}
		if err := cmp.Or(CheckEffectsApply(a, t.Effects), SetDeadline(a, &t, 0)); err != nil {
			return nil, err
		}
		opening, err := OpenWithText(a, t, "")
		if err != nil {
			return nil, err
		}
		all = append(all, opening...)
	}
	return all, nil
}
