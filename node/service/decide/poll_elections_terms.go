package decide

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/command"
	"coop/node/view"
)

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

// keepSeats limits the election t to the seats of the holders who do not stay. If it is for no more seats than a board
// has vacant, everyone stays.
func keepSeats(a *command.Author, stay []string, t *proposal.Terms) error {
	people := a.State.People
	fill, fills := proposal.FillOf(t.Effects)
	holders := people.Appointed(fill.Role)
	_, group, isSeat := people.SeatsOf(fill.Role)
	size := int(group.Count)
	var staying []record.ID
	switch {
	case len(stay) > 0 && !fills:
		return reason.New("election/no-role")
	case len(stay) > 0:
	case t.Seats == 0 || t.Seats >= size || t.Seats > size-len(holders):
		return nil
	default:
		staying = holders
	}
	for _, typed := range stay {
		m, err := view.FindMember(a.State, typed)
		if err != nil {
			return err
		} else if !slices.Contains(holders, m.ID) {
			return reason.New("election/stays-without-seat", m.ID, fill.Role)
		}
		staying = append(staying, m.ID)
	}
	stays := func(id record.ID) bool { return slices.Contains(staying, id) }
	outgoing := slices.DeleteFunc(slices.Clone(holders), stays)
	free := len(outgoing)
	if isSeat {
		free += size - len(holders)
	}
	t.Seats = cmp.Or(t.Seats, free, 1)
	setFill(t, fill.Replacing(outgoing))
	return nil
}

// setFill replaces the effect by which t fills a role.
func setFill(t *proposal.Terms, fill proposal.Fill) {
	i := slices.IndexFunc(t.Effects, func(e proposal.Effect) bool { return e.Kind == proposal.EffectFill })
	t.Effects[i] = proposal.NewEffect(proposal.EffectFill, fill)
}
