package people

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/tellers"
	"coop/node/view"
	"coop/sync/replica"
)

// RecordDeparture starts the vote that ends the membership of someone who has died or resigned by letter. In a co-op
// that is too small for that, the vote only records the departure. The same command then starts what remains.
//
// If the person is a teller, or has roles that the rules would not set aside, it first starts a vote on those.
type RecordDeparture struct {
	Who   string `json:"who"`
	Cause string `json:"cause,omitempty"` // died or resigned; it may be left out once it is recorded
	Day   string `json:"day,omitempty"`   // when that happened, as YYYY-MM-DD; defaults to today
}

func (cmd RecordDeparture) Records(a *command.Author) ([]command.Unsigned, error) {
	votes, err := cmd.Votes(a)
	if err != nil {
		return nil, err
	}
	return openAll(a, votes...)
}

// Votes returns the proposals that cmd would open, in order.
func (cmd RecordDeparture) Votes(a *command.Author) (votes []proposal.Terms, err error) {
	e, err := cmd.effect(a)
	if err != nil {
		return nil, err
	}
	steps, err := departureSteps(a.View, e)
	if err != nil {
		return nil, err
	}
	for _, effects := range steps {
		t, err := departureTerms(a, effects)
		if err != nil {
			return nil, err
		}
		if len(votes) > 0 && t.ClosesAt <= votes[0].ClosesAt { // a teller cannot be removed before they are replaced
			t.ClosesAt = votes[0].ClosesAt + (24 * time.Hour).Milliseconds()
		}
		votes = append(votes, t)
	}
	return votes, nil
}

// effect returns the effect that would end the membership.
func (cmd RecordDeparture) effect(a *command.Author) (e proposal.Effect, err error) {
	m, err := view.FindMember(a.State, cmd.Who)
	if err != nil {
		return e, err
	}
	notice, _ := replica.DepartureNoticeOf(&a.State.Acts, m)
	switch {
	case m.ID == a.Me.ID:
		return e, reason.New("departure/own")
	case m.WithoutDevice():
		return e, reason.New("departure/without-device", m.ID)
	case notice.Vote != record.ID{}:
		return e, reason.New("departure/under-vote", m.ID, notice.Vote)
	}
	e = proposal.Effect{Kind: proposal.EffectEndMembership, Member: m.ID, Name: cmp.Or(cmd.Cause, notice.Cause)}
	if err := cmp.Or(a.State.People.Need(member.Departures), member.CheckCause(e.Name)); err != nil {
		return e, err
	}
	e.Amount, err = readDepartureDay(a, m.ID, cmd.Day)
	return e, err
}

// readDepartureDay reads the day of a person's departure for an effect. Without one, it is today, or the day that is
// recorded already.
func readDepartureDay(a *command.Author, person record.ID, typed string) (int64, error) {
	people := a.State.People
	m, _ := people.Members.Get(person)
	switch isBlank := strings.TrimSpace(typed) == ""; {
	case isBlank && (!people.Has(member.DatedDepartures) || people.Departed(m) != ""):
		return people.DepartureDay(person), nil
	case !people.Has(member.DatedDepartures):
		return 0, people.Need(member.DatedDepartures)
	}
	earliest := a.Today() - member.MaxDepartureDays
	invalid := reason.New("departure/day", earliest.String())
	day, err := a.ReadPastDay(typed, invalid)
	if err == nil && day < earliest {
		err = invalid
	}
	return int64(day), err
}

// departureSteps returns the effects of each vote that can be started now towards the effect end.
func departureSteps(v *view.View, end proposal.Effect) (steps [][]proposal.Effect, err error) {
	m, _ := v.State.People.Members.Get(end.Member)
	handover := handoverOf(v, m)
	tooFew := tryLast(v, handover, end)
	last := end
	if tooFew != nil && m.Full() {
		last.Kind = proposal.EffectDeparted
	}
	handover = slices.DeleteFunc(handover, func(e proposal.Effect) bool { return isUnderVote(v, m, e) })
	if len(handover) > 0 {
		steps = append(steps, handover)
	}
	if tooFew != nil && tryLast(v, nil, last) != nil {
		if steps == nil {
			return nil, tooFew
		}
		return steps, nil
	}
	return append(steps, []proposal.Effect{last}), nil
}

// tryLast returns why the effect last would fail after the others.
func tryLast(v *view.View, others []proposal.Effect, last proposal.Effect) error {
	return v.Coop.TryEffects(append(slices.Clone(others), last))[len(others)]
}

// handoverOf returns the effects that replace m as a teller, and that remove their roles unless the rules set them
// aside. It returns nil while such a vote could not pass without m.
func handoverOf(v *view.View, m member.Member) (effects []proposal.Effect) {
	people := v.State.People
	if voters := people.Voters(); m.Gone() || (len(voters) <= 2 && slices.Contains(voters, m.ID)) {
		return nil
	}
	if people.IsTeller(m.ID) {
		if keys := tellers.Suggest(v, tellers.Excluding(m.ID)); keys != nil {
			effects = append(effects, proposal.Effect{Kind: proposal.EffectTellers, Keys: keys})
		}
	}
	if !people.Has(member.DatedDepartures) {
		for _, role := range people.RolesOf(m) {
			effects = append(effects, proposal.Effect{Kind: proposal.EffectOffice, Member: m.ID, Name: role})
		}
	}
	return effects
}

// isUnderVote reports whether an open proposal does what the effect e of a handover from m is for.
func isUnderVote(v *view.View, m member.Member, e proposal.Effect) bool {
	isTheirs := func(key record.Key) bool { return slices.Contains(m.Devices, key) }
	return v.UnderVote(func(open proposal.Effect) bool {
		same := open.Kind == e.Kind && open.Member == e.Member && open.Name == e.Name && open.On == e.On
		return same && !slices.ContainsFunc(open.Keys, isTheirs)
	})
}

func departureTerms(a *command.Author, effects []proposal.Effect) (proposal.Terms, error) {
	rule := proposal.RuleFor(effects)
	if rule == proposal.Ordinary && effects[0].Kind == proposal.EffectAdjust {
		rule = proposal.Governance // two such votes then share a yes, and nobody's node casts the second
	}
	return termsOf(a, DepartureTitle(a.State, effects), rule, effects)
}

func openAll(a *command.Author, votes ...proposal.Terms) (all []command.Unsigned, err error) {
	for _, t := range votes {
		opening, err := decide.OpenWithText(a, t, "")
		if err != nil {
			return nil, err
		}
		all = append(all, opening...)
	}
	return all, nil
}

// DepartureTitle returns the title of a vote of [RecordDeparture] or [ReturnDues] with these effects, or "" if neither
// proposes them.
func DepartureTitle(s *coop.State, effects []proposal.Effect) string {
	last := effects[len(effects)-1]
	name := view.NameOf(s, last.Member)
	switch {
	case last.RecordsDeparture() && last.Name == member.ChangeDied:
		return "Record the death of " + name
	case last.RecordsDeparture():
		return "Record the resignation of " + name
	case last.Kind == proposal.EffectTellers:
		return "Choose tellers"
	case last.Kind == proposal.EffectOffice && effects[0].Kind == proposal.EffectTellers:
		return "Replace " + name + " as a teller, and remove their roles"
	case last.Kind == proposal.EffectOffice:
		return "Remove the roles of " + name
	case decide.CorrectedBy(last) != record.ID{}:
		charge, _ := s.Ledger.Payments.Get(decide.CorrectedBy(last))
		return "Return the dues of " + view.NameOf(s, charge.From)
	}
	return ""
}

// ReturnDues starts the vote that returns the [DuesToReturn] of someone who has died or resigned.
type ReturnDues struct {
	Who string `json:"who"`
}

func (cmd ReturnDues) Records(a *command.Author) ([]command.Unsigned, error) {
	t, err := cmd.Vote(a)
	if err != nil {
		return nil, err
	}
	return openAll(a, t)
}

// Vote returns the proposal that cmd would open.
func (cmd ReturnDues) Vote(a *command.Author) (t proposal.Terms, err error) {
	m, err := view.FindMember(a.State, cmd.Who)
	if err != nil {
		return t, err
	}
	var effects []proposal.Effect
	for charge := range view.FirstOf(slices.Values(DuesToReturn(a.View, m)), proposal.MaxEffects) {
		effects = append(effects, proposal.NewEffect(proposal.EffectAdjust, a.State.BooksEnv().DuesCorrection(charge)))
	}
	if effects == nil {
		return t, reason.New("departure/no-dues", m.ID)
	}
	if err := decide.CheckEffectsApply(a, effects); err != nil {
		return t, err
	}
	return departureTerms(a, effects)
}

// Stay says that the user is still a member. That undoes the record of their death or resignation, and any vote on it
// fails.
type Stay struct{}

func (Stay) Records(a *command.Author) ([]command.Unsigned, error) {
	if a.ActsForOther() {
		return nil, reason.New("helper/personal")
	}
	if _, named := a.DepartureNotice(); !named {
		return nil, reason.New("departure/none")
	}
	if a.State.People.Has(member.DatedDepartures) {
		return []command.Unsigned{{Kind: member.KindStay}}, nil
	}
	accepts, _ := a.State.Ledger.Rules.Get(a.Me.ID) // anyone may sign their auto-accept rule again
	return command.SingleRecord(ledger.KindRule, ledger.RuleBody{Accepts: accepts}), nil
}

// These commands work on a device whose owner is said to have died or resigned. See [command.Author.GatedRecords].

func (Stay) AnswersDepartureNotice()  {}
func (Leave) AnswersDepartureNotice() {}

// departureFields returns the fields of an effect that records a departure of someone with one of the statuses.
func departureFields(statuses []member.Status) []command.Field {
	cause := command.Field{
		FormField: command.FormField{Name: "cause", Input: command.InputOne, Label: reason.New("form/cause")},
		Offer: func(*view.View) []command.Choice {
			return []command.Choice{
				{Value: member.ChangeResigned, Label: reason.New("form/resigned")},
				{Value: member.ChangeDied, Label: reason.New("form/died")},
			}
		},
		Syntax: []string{",resigned", ",died"},
		Scan:   command.ScanItem,
		Read: func(_ *command.Author, v command.Values, e *proposal.Effect) error {
			e.Name = v.Get("cause")
			return member.CheckCause(e.Name)
		},
	}
	day := command.Field{
		FormField: command.FormField{
			Name: "day", Input: command.InputLine, Optional: true, Label: reason.New("form/departure-day"),
		},
		Syntax: []string{"[,DATE]"},
		Scan:   command.ScanOptionalRest,
		Read: func(a *command.Author, v command.Values, e *proposal.Effect) (err error) {
			e.Amount, err = readDepartureDay(a, e.Member, v.Get("day"))
			return err
		},
	}
	return []command.Field{command.AnyPersonField(statuses), cause, day}
}
