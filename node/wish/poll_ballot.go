package wish

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/tally"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/desk"
)

// noOption is the choice that marks none of the options, unless one has that name.
const noOption = "none"

// CastBallot casts this member's ballot in a poll of any type, replacing any earlier one.
type CastBallot struct {
	Proposal string `json:"proposal"` // the id of the proposal, or a prefix of it
	// one fixed answer, such as "consent"; or options, each by name or as "#N". They are in order of preference for
	// rank and elect. Score, dot and time take OPTION=N, and so does rank for equal ranks. "none" marks no option
	Choices []string `json:"choices"`
	Reason  string   `json:"reason,omitempty"` // an explanation that all members can read
	// the revision that the voter read. If it is set and the motion was amended since, the ballot is refused
	Revision int `json:"revision,omitempty"`
}

func (w CastBallot) Statements(a *Author) ([]Statement, error) {
	p, err := desk.FindProposal(a.State, w.Proposal)
	if err != nil {
		return nil, err
	}
	poll, why := a.State.Proposals.PollOf(p.ID), text.Line(w.Reason)
	if w.Revision != 0 && w.Revision != int(poll.Revision) {
		if !poll.Type.Motion() {
			return nil, reason.New("vote/option-added")
		}
		return nil, reason.New("vote/amended")
	}
	marks, err := a.newBallotReader(poll).marks(w.Choices)
	if err != nil {
		return nil, err
	}
	if poll.Type.Stance(marks) == tally.InFavour || len(poll.Choices) > 0 {
		err = checkRulesKnown(proposal.AllEffects(p.Effects, poll.Choices)...)
	}
	err = cmp.Or(err, a.CheckEntitled(p), poll.CheckBallot(marks, why))
	if err := cmp.Or(err, a.checkVotingGoesOn(p), a.checkStillStanding(poll, marks)); err != nil {
		return nil, err
	}
	if poll.Procedure.Secret {
		return a.secretBallot(p.ID, a.Me.ID, marks, why)
	}
	kind, body := poll.BallotRecord(poll.Revision, marks, why)
	return []Statement{{Kind: kind, Body: body}}, nil
}

// ballotReader turns the choices that a voter typed into marks.
type ballotReader struct {
	poll  proposal.Poll
	names []string // of the options
}

func (a *Author) newBallotReader(poll proposal.Poll) ballotReader {
	return ballotReader{poll, desk.ChoiceNames(a.Labels(), poll.Choices, desk.FormatSlot)}
}

func (b ballotReader) marks(choices []string) (marks []int, err error) {
	shape := b.poll.Type.Shape()
	if shape == tally.One {
		return b.answer(choices)
	}
	if choices = b.splitLists(choices); b.poll.Conduct.Opposable {
		if choices, err = b.opposedChoices(choices); err != nil {
			return nil, err
		}
	}
	if len(choices) == 1 && strings.EqualFold(choices[0], noOption) {
		if _, err := b.option(choices[0]); err != nil {
			choices = nil
		}
	}
	if shape == tally.Numbers || b.poll.Type == tally.TypeRank {
		return b.numbers(choices)
	}
	for _, typed := range choices {
		option, err := b.option(typed)
		if err != nil {
			return nil, err
		}
		if slices.Contains(marks, option) {
			return nil, reason.New("choice/twice", b.names[option])
		}
		marks = append(marks, option)
	}
	if shape == tally.Many {
		slices.Sort(marks)
	}
	return marks, nil
}

// splitLists replaces a choice such as "Eggs,Milk" by its parts, if it names no option and each of them does.
func (b ballotReader) splitLists(choices []string) (all []string) {
	unknown := func(typed string) bool {
		_, _, _, err := b.optionAndValue(typed)
		return err != nil
	}
	for _, typed := range choices {
		parts := strings.FieldsFunc(typed, func(r rune) bool { return r == ',' })
		if len(parts) == 0 || !unknown(typed) || slices.ContainsFunc(parts, unknown) {
			parts = []string{typed}
		}
		all = append(all, parts...)
	}
	return all
}

// optionAndValue reads OPTION or OPTION=VALUE.
func (b ballotReader) optionAndValue(typed string) (option int, value string, hasValue bool, err error) {
	option, err = b.option(typed)
	if at := strings.LastIndex(typed, "="); err != nil && at >= 0 {
		option, err = b.option(typed[:at])
		return option, strings.TrimSpace(typed[at+1:]), true, err
	}
	return option, "", false, err
}

// answer reads a ballot that gives one of the fixed answers.
func (b ballotReader) answer(choices []string) ([]int, error) {
	if len(choices) != 1 {
		return nil, b.poll.CheckBallot(nil, "")
	}
	if mark := answerMark(b.poll.Type, choices[0]); mark >= 0 {
		return []int{mark}, nil
	}
	var names []string
	for mark, a := range b.poll.Type.Answers() {
		if b.poll.Type == tally.TypeGradients && choices[0] == strconv.Itoa(mark) {
			return []int{mark}, nil
		}
		names = append(names, a.Name)
	}
	return nil, reason.New("choice/no-answer", choices[0], names)
}

// answerMark returns the mark of a fixed answer, or -1.
func answerMark(t tally.Type, typed string) int {
	name := strings.Join(strings.Fields(strings.ToLower(typed)), "-")
	return slices.IndexFunc(t.Answers(), func(a tally.Answer) bool { return a.Name == name })
}

// numbers reads a ballot that gives each option a number. An option that is left out gets 0.
func (b ballotReader) numbers(choices []string) ([]int, error) {
	marks, seen, numbered := make([]int, len(b.names)), map[int]bool{}, 0
	for i, typed := range choices {
		option, value, hasValue, err := b.optionAndValue(typed)
		if hasValue {
			numbered++
		}
		switch {
		case err != nil:
			return nil, err
		case seen[option]:
			return nil, reason.New("choice/twice", b.names[option])
		case b.poll.Type == tally.TypeRank && numbered != 0 && (numbered != i+1 || value == ""):
			return nil, reason.New("choice/mixed-ranks")
		}
		if marks[option], err = b.number(option, value, i+1); err != nil {
			return nil, err
		}
		seen[option] = true
	}
	return marks, nil
}

// number returns the mark for an option. The value is "" if the voter typed none, and place counts the choices from 1.
func (b ballotReader) number(option int, value string, place int) (int, error) {
	t, limit := b.poll.Type, b.poll.Top
	switch t {
	case tally.TypeRank:
		value, limit = cmp.Or(value, strconv.Itoa(place)), len(b.names)
	case tally.TypeTime:
		if mark := answerMark(t, cmp.Or(value, "yes")); mark >= 0 {
			return mark, nil
		}
		limit = len(t.Answers()) - 1
	}
	n, ok := parse.Int[int](value)
	switch {
	case ok && n >= 0 && n <= limit:
		return n, nil
	case t == tally.TypeTime:
		return 0, reason.New("choice/availability", b.names[option], value)
	}
	return 0, reason.New("choice/number", b.names[option], limit)
}

// option returns the index of the option that typed names. "#N" always means the Nth. Otherwise a name comes before a
// time, and that before a bare number.
func (b ballotReader) option(typed string) (int, error) {
	typed = text.Line(typed)
	n, ok := parse.Int[int](strings.TrimPrefix(typed, "#"))
	numbered := ok && n >= 1 && n <= len(b.names)
	if numbered && typed[0] == '#' {
		return n - 1, nil
	}
	dayFrom, dayUntil, isDay := parseWholeDay(typed)
	from, until, notTime := parseSlot(typed)
	for _, matches := range []func(int, proposal.Choice) bool{
		func(i int, _ proposal.Choice) bool { return text.Same(b.names[i], typed) },
		func(_ int, c proposal.Choice) bool { return c.Text != "" && text.Same(c.Text, typed) },
		func(_ int, c proposal.Choice) bool { return isDay && c.From == dayFrom && c.Until == dayUntil },
		func(_ int, c proposal.Choice) bool {
			return notTime == nil && c.From == from && (until == 0 || c.Until == until)
		},
		func(i int, _ proposal.Choice) bool { return numbered && i == n-1 },
	} {
		var found []int
		for i, c := range b.poll.Choices {
			if matches(i, c) {
				found = append(found, i)
			}
		}
		if len(found) == 1 {
			return found[0], nil
		} else if len(found) > 1 {
			return 0, reason.New("choice/several", typed, found[0]+1)
		}
	}
	return 0, reason.New("choice/unknown", typed, b.names)
}
