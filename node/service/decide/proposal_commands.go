package decide

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/internal/parse"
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
	t, err := cmd.Resolve(a)
	if err != nil {
		return nil, err
	}
	if err := checkAgreementText(cmd, t.Effects); err != nil {
		return nil, err
	}
	all, err := OpenWithText(a, t, cmd.Text)
	if err != nil {
		return nil, err
	}
	return continueThread(a, all, thread.Vote, cmd.Continues)
}

// OpenWithText returns the record that opens t, after one that creates its text if there is any.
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

// Terms returns the body that cmd would sign now, except that a new text is left out.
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
func (cmd OpenProposal) Resolve(a *command.Author) (t proposal.Terms, err error) {
	t.OpenBody = proposal.OpenBody{Title: text.Line(cmd.Title), Rule: proposal.Rule(cmd.Rule)}
	if cmd.Draft != "" {
		draft, err := view.FindText(a.State, cmd.Draft)
		if err != nil {
			return t, err
		}
		t.Doc, t.Version = draft.ID, a.Coop.Library().Version(draft.ID)
		if err := checkNoConflicts(a, draft.ID); err != nil {
			return t, err
		}
		if t.Title == "" {
			t.Title = text.Line(draft.Title)
		}
	}
	if t.Effects, err = readEffects(a, cmd.Effects, cmd.Changes); err != nil {
		return t, err
	}
	if err := readPoll(a, cmd, &t); err != nil {
		return t, err
	}
	if err := fitToBoard(a, cmd.decider(a, t), &t); err != nil {
		return t, err
	}
	if err := CheckEffectsApply(a, t.Effects); err != nil {
		return t, err
	}
	t.Secret = t.Secret || t.MustBeSecret(a.State.People)
	if t.Rule == "" {
		t.Rule = proposal.RuleFor(proposal.AllEffects(t.Effects, t.Choices))
	}
	if err = SetDeadline(a, &t, cmd.Days); err == nil && cmd.Closes != "" {
		t.ClosesAt, err = readDeadline(a, cmd, t)
	}
	if cmd.Days == 0 && cmd.Closes == "" {
		lastUntilMeeting(a, &t)
	}
	return t, err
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
	return classesFirst(startDuesAtTheirDecision(a.View, effects)), nil
}

// classesFirst moves the effects that place people in a class, and those that create the class, before the effect that
// makes those people members. Someone on probation then never has a vote.
func classesFirst(effects []proposal.Effect) []proposal.Effect {
	first := slices.IndexFunc(effects, func(e proposal.Effect) bool { return e.Kind == proposal.EffectMembers })
	if first < 0 {
		return effects
	}
	admitted := proposal.Admitted(effects)
	placesNewMember := func(e proposal.Effect) bool {
		isAdmitted := func(id record.ID) bool { return slices.Contains(admitted, id) }
		return e.Kind == proposal.EffectClassMove && slices.ContainsFunc(e.Members, isAdmitted)
	}
	if !slices.ContainsFunc(effects[first:], placesNewMember) {
		return effects
	}
	var early, late []proposal.Effect
	for _, e := range effects[first:] {
		if e.Kind == proposal.EffectClass || placesNewMember(e) {
			early = append(early, e)
		} else {
			late = append(late, e)
		}
	}
	return slices.Concat(effects[:first], early, late)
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

// readDeadline returns the moment that cmd names. It refuses one that the tellers would not honour.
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
	if why := WhyItemStaysOpen(a.View, p); why != nil {
		return nil, why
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

// RepeatProposal opens a new vote on a decision that was confirmed and then lost in a reversal. It has the same text,
// options and effects, the usual voting period, and belongs to no meeting.
type RepeatProposal struct {
	ID string `json:"id"` // the id of the lost proposal
}

func (cmd RepeatProposal) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := findLostDecision(a, cmd.ID)
	if err != nil {
		return nil, err
	}
	t := proposal.Terms{OpenBody: p.Body, Type: p.Type, Choices: p.Choices, Seats: p.Seats, Top: p.Top, Role: p.Role,
		Secret: p.Secret}
	if fill, elects := proposal.FillOf(t.Effects); elects {
		err = completeElection(a, &t, fill.Role)
	}
	if err := cmp.Or(err, CheckEffectsApply(a, t.Effects), SetDeadline(a, &t, 0)); err != nil {
		return nil, err
	}
	return OpenWithText(a, t, "")
}

func findLostDecision(a *command.Author, typed string) (none view.RevertedDecision, err error) {
	var found []view.RevertedDecision
	for _, r := range tellers.CurrentReversals(a.View) {
		for _, p := range r.Decisions {
			listed := slices.ContainsFunc(found, func(o view.RevertedDecision) bool { return o.ID == p.ID })
			if !listed && parse.MatchesID(p.ID, typed) && tellers.DecisionFate(a.View, r, p) == tellers.FateLost {
				found = append(found, p)
			}
		}
	}
	switch len(found) {
	case 0:
		return none, reason.New("reversal/no-decision", typed)
	case 1:
		return found[0], nil
	}
	return none, reason.New("id/several", typed, len(found))
}
