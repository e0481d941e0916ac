package decide

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/internal/input"
	"coop/node/view"
)

// DefaultTop is the highest score, or the number of dots, of a poll that does not set it.
const DefaultTop = 10

// PollOption is one option of a poll. It needs a text, a time or a person.
type PollOption struct {
	Text string `json:"text,omitempty"` // in a time poll, it is read as When if that is empty
	// a day or a time slot: "2027-01-14", "2027-01-14 18:00", "2027-01-14 18:00-20:00", or two times joined by
	// "..". Times are local unless they are in RFC 3339 format
	When    string           `json:"when,omitempty"`
	Person  string           `json:"person,omitempty"`  // the name or id of a member
	Effects []string         `json:"effects,omitempty"` // what changes if it wins, each as KIND:DETAILS
	Changes []command.Change `json:"changes,omitempty"` // further effects, each given as named fields
}

// readPoll resolves the fields of w that only polls have into t, whose effects are already set.
func readPoll(a *command.Author, cmd OpenProposal, t *proposal.Terms) (err error) {
	t.Type = tally.Type(cmd.Type)
	t.Seats = cmd.Seats
	t.Top = cmd.Top
	t.Secret = cmd.Secret
	if cmd.Follows != "" {
		p, err := view.FindProposal(a.State, cmd.Follows)
		t.Follows = p.ID
		if err != nil {
			return err
		}
	}
	if cmd.Meeting != "" {
		if t.Meeting, err = FindMeetingID(a.View, cmd.Meeting); err != nil {
			return err
		}
	}
	for i, o := range cmd.Options {
		c, err := readOption(a, o, t.Type)
		if err != nil {
			return reason.New("poll/option", i+1, err)
		}
		t.Choices = append(t.Choices, c)
	}
	if len(t.Choices) > 0 && t.Choices[0].From != 0 {
		_, offset := time.UnixMilli(t.Choices[0].From).Zone()
		t.Offset = int64(offset)
	}
	if err := readElection(a, cmd, t); err != nil {
		return err
	}
	if t.Type == "" && len(t.Choices) > 0 {
		return reason.New("poll/no-type")
	}
	if t.Type = cmp.Or(t.Type, tally.TypeSimple); t.Type == tally.TypeScore || t.Type == tally.TypeDot {
		t.Top = cmp.Or(t.Top, DefaultTop)
	}
	return nil
}

func readOption(a *command.Author, o PollOption, t tally.Type) (c proposal.Choice, err error) {
	if t == tally.TypeTime && o.When == "" {
		o.Text, o.When = "", o.Text
	}
	c.Text = text.Line(o.Text)
	if o.When != "" {
		if c.From, c.Until, err = input.Slot(o.When); err != nil {
			return c, err
		}
		if from, until, isDay := input.WholeDay(o.When); isDay {
			c.From, c.Until = from, until
		}
	}
	if o.Person != "" {
		m, err := view.FindMember(a.State, o.Person)
		c.Person = m.ID
		if err != nil {
			return c, err
		}
	}
	if c.Effects, err = readEffects(a, o.Effects, o.Changes); err != nil {
		return c, err
	}
	return c, CheckEffectsApply(a, c.Effects)
}

// readElection completes a poll about a role. An election takes its candidates from the nominations, and its type and
// seats from the mandate if there is one.
func readElection(a *command.Author, cmd OpenProposal, t *proposal.Terms) error {
	role := RoleName(cmd.Role)
	switch {
	case cmd.Until != "" && (role == "" || t.Type == tally.TypeOptIn):
		return reason.New("election/until-alone")
	case role != "" && t.Type == tally.TypeOptIn:
		t.Role = role
		election := proposal.Terms{Meeting: t.Meeting}
		election.Effects = []proposal.Effect{proposal.NewEffect(proposal.EffectFill, proposal.Fill{Role: role})}
		_, _, err := mandateOf(a, election, role)
		return err
	case role != "":
		until, err := parseEndOfTerm(a, cmd.Until)
		if err != nil {
			return err
		}
		t.Effects = append(t.Effects, proposal.NewEffect(proposal.EffectFill, proposal.Fill{Role: role, Until: until}))
	}
	if err := keepSeats(a, cmd.Stay, t); err != nil {
		return err
	}
	if fill, fills := proposal.FillOf(t.Effects); fills {
		return completeElection(a, t, fill.Role)
	}
	return nil
}

func completeElection(a *command.Author, t *proposal.Terms, role string) error {
	decision, mandate, err := mandateOf(a, *t, role)
	if err != nil {
		return err
	}
	if cmp.Or(mandate.Type, tally.TypeElect) == tally.TypeElect && (t.Secret || t.MustBeSecret(a.State.People)) {
		mandate.Type = tally.TypeApprove
	}
	t.Mandate, t.Type = decision, cmp.Or(t.Type, mandate.Type, tally.TypeElect)
	t.Seats = cmp.Or(t.Seats, int(mandate.Seats))
	if t.Type == tally.TypeDraw || len(t.Choices) > 0 || !slices.Contains(proposal.ElectionTypes(), t.Type) {
		return nil
	}
	if t.Follows == (record.ID{}) {
		if p := cmp.Or(Nominations(a.View, role), UnderElection(a.View, role)); p != nil {
			t.Follows = p.ID
			if a.State.Proposals.PollOf(p.ID).Role == "" {
				return reason.New("election/held", p.ID)
			}
		}
	}
	nominees, err := a.State.Proposals.Nominees(a.State.People, t.Follows, role)
	for _, id := range nominees {
		t.Choices = append(t.Choices, proposal.Choice{Person: id})
	}
	return err
}

// mandateOf returns the user's latest mandate that fits the election t, whose type and seats may still be open. Without
// one, it returns none if the meeting's notice will do, and otherwise one with which the rules say what is wrong.
func mandateOf(a *command.Author, t proposal.Terms, role string) (record.ID, proposal.Mandate, error) {
	if fill, _ := proposal.FillOf(t.Effects); fill.Partial && t.NoticeIsMandate(a.State.People) {
		return record.ID{}, proposal.Mandate{}, member.CheckRole(role, member.Rules)
	}
	decision, m, ok := latestMandate(a.View, role, func(m proposal.Mandate) bool {
		return m.Convener == a.Me.ID && (t.Seats == 0 || t.Seats == int(m.Seats)) &&
			(t.Type == "" || t.Type == m.TypeFor(a.State.People, t))
	})
	if ok || t.NoticeIsMandate(a.State.People) {
		return decision, m, member.CheckRole(role, member.Rules)
	}
	return mandateFor(a, role)
}

// mandateFor returns the mandate for an election to role. A role without powers needs none, and uses one only if it
// names the user.
func mandateFor(a *command.Author, role string) (record.ID, proposal.Mandate, error) {
	if err := member.CheckRole(role, member.Rules); err != nil {
		return record.ID{}, proposal.Mandate{}, err
	}
	decision, m, ok := Mandate(a.View, role)
	switch builtIn := slices.Contains(member.OfficesIn(member.Rules), role); {
	case builtIn && !ok:
		return decision, m, reason.New("election/no-mandate", role)
	case builtIn || m.Convener == a.Me.ID:
		return decision, m, nil
	}
	return record.ID{}, proposal.Mandate{}, nil
}

// parseEndOfTerm returns the last millisecond of a day in the future, or 0 for "".
func parseEndOfTerm(a *command.Author, typed string) (int64, error) {
	if typed = strings.TrimSpace(typed); typed == "" {
		return 0, nil
	}
	return a.ReadLastDay(typed, reason.New("election/end-of-term", typed))
}

// SetProxy lets another member's ballot count for this member whenever they do not vote themselves. It replaces their
// earlier proxy.
type SetProxy struct {
	Holder   string `json:"holder"`             // the name or id of a member
	Proposal string `json:"proposal,omitempty"` // limits it to the proposal with this id
	Meeting  string `json:"meeting,omitempty"`  // limits it to the polls of the meeting with this id
}

func (cmd SetProxy) Records(a *command.Author) ([]command.Unsigned, error) {
	holder, err := view.FindMember(a.State, cmd.Holder)
	b := proposal.ProxyBody{Holder: holder.ID}
	switch {
	case err != nil:
	case cmd.Proposal != "" && cmd.Meeting != "":
		err = reason.New("proxy/two-scopes")
	case cmd.Proposal != "":
		var p proposal.Proposal
		p, err = view.FindProposal(a.State, cmd.Proposal)
		b.Scope = p.ID
	case cmd.Meeting != "":
		b.Scope, err = FindMeetingID(a.View, cmd.Meeting)
	}
	return command.FieldRecord(proposal.KindProxy, b), err
}

// RevokeProxy ends this member's proxy.
type RevokeProxy struct{}

func (RevokeProxy) Records(*command.Author) ([]command.Unsigned, error) {
	return command.FieldRecord(proposal.KindProxy, proposal.ProxyBody{}), nil
}
