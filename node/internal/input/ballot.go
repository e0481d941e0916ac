package input

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/crdt/text"
	"coop/internal/parse"
)

// noOption is the choice that marks none of the options, unless one has that name.
const noOption = "none"

// BallotReader turns the choices that a voter typed into marks.
type BallotReader struct {
	Poll  proposal.Poll
	Names []string // of the options
}

// Marks reads the choices of one ballot.
func (b BallotReader) Marks(choices []string) (marks []int, err error) {
	shape := b.Poll.Type.Shape()
	if shape == tally.One {
		return b.answer(choices)
	}
	choices = b.splitLists(choices)
	if b.Poll.Conduct.Opposable {
		if choices, err = b.opposedChoices(choices); err != nil {
			return nil, err
		}
	}
	if len(choices) == 1 && strings.EqualFold(choices[0], noOption) {
		if _, err := b.option(choices[0]); err != nil {
			choices = nil
		}
	}
	if shape == tally.Numbers || b.Poll.Type == tally.TypeRank {
		return b.numbers(choices)
	}
	for _, typed := range choices {
		option, err := b.option(typed)
		if err != nil {
			return nil, err
		}
		if slices.Contains(marks, option) {
			return nil, reason.New("choice/twice", b.Names[option])
		}
		marks = append(marks, option)
	}
	if shape == tally.Many {
		slices.Sort(marks)
	}
	return marks, nil
}

// splitLists replaces a choice such as "Eggs,Milk" by its parts, if it names no option and each of them does.
func (b BallotReader) splitLists(choices []string) (all []string) {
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
func (b BallotReader) optionAndValue(typed string) (option int, value string, hasValue bool, err error) {
	option, err = b.option(typed)
	if at := strings.LastIndex(typed, "="); err != nil && at >= 0 {
		option, err = b.option(typed[:at])
		return option, strings.TrimSpace(typed[at+1:]), true, err
	}
	return option, "", false, err
}

// answer reads a ballot that gives one of the fixed answers.
func (b BallotReader) answer(choices []string) ([]int, error) {
	if len(choices) != 1 {
		return nil, b.Poll.CheckBallot(nil, "")
	}
	if mark := answerMark(b.Poll.Type, choices[0]); mark >= 0 {
		return []int{mark}, nil
	}
	var names []string
	for mark, a := range b.Poll.Type.Answers() {
		if b.Poll.Type == tally.TypeGradients && choices[0] == strconv.Itoa(mark) {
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
func (b BallotReader) numbers(choices []string) ([]int, error) {
	marks := make([]int, len(b.Names))
	seen := map[int]bool{}
	numbered := 0
	for i, typed := range choices {
		option, value, hasValue, err := b.optionAndValue(typed)
		if hasValue {
			numbered++
		}
		switch {
		case err != nil:
			return nil, err
		case seen[option]:
			return nil, reason.New("choice/twice", b.Names[option])
		case b.Poll.Type == tally.TypeRank && numbered != 0 && (numbered != i+1 || value == ""):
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
func (b BallotReader) number(option int, value string, place int) (int, error) {
	t, limit := b.Poll.Type, b.Poll.Top
	switch t {
	case tally.TypeRank:
		value, limit = cmp.Or(value, strconv.Itoa(place)), len(b.Names)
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
		return 0, reason.New("choice/availability", b.Names[option], value)
	}
	return 0, reason.New("choice/number", b.Names[option], limit)
}

// option returns the index of the option that typed names. "#N" always means the Nth. Otherwise a name comes before a
// time, and that before a bare number.
func (b BallotReader) option(typed string) (int, error) {
	typed = text.Line(typed)
	n, ok := parse.Int[int](strings.TrimPrefix(typed, "#"))
	numbered := ok && n >= 1 && n <= len(b.Names)
	if numbered && typed[0] == '#' {
		return n - 1, nil
	}
	dayFrom, dayUntil, isDay := WholeDay(typed)
	from, until, notTime := Slot(typed)
	for _, matches := range []func(int, proposal.Choice) bool{
		func(i int, _ proposal.Choice) bool { return text.Same(b.Names[i], typed) },
		func(_ int, c proposal.Choice) bool { return c.Text != "" && text.Same(c.Text, typed) },
		func(_ int, c proposal.Choice) bool { return isDay && c.From == dayFrom && c.Until == dayUntil },
		func(_ int, c proposal.Choice) bool {
			return notTime == nil && c.From == from && (until == 0 || c.Until == until)
		},
		func(i int, _ proposal.Choice) bool { return numbered && i == n-1 },
	} {
		var found []int
		for i, c := range b.Poll.Choices {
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
	return 0, reason.New("choice/unknown", typed, b.Names)
}

// opposedChoices reads "no" in an election as none of the candidates, and "yes" as the only one.
func (b BallotReader) opposedChoices(choices []string) ([]string, error) {
	unnamed := func(word string) func(string) bool {
		return func(typed string) bool {
			_, err := b.option(typed)
			return err != nil && strings.EqualFold(typed, word)
		}
	}
	switch {
	case len(choices) > 1 && slices.ContainsFunc(choices, unnamed(noOption)):
		return nil, reason.New("choice/none-alone")
	case len(choices) == 1 && unnamed("no")(choices[0]):
		return nil, nil
	case len(choices) == 1 && len(b.Names) == 1 && unnamed("yes")(choices[0]):
		return []string{"#1"}, nil
	}
	return choices, nil
}

// NarrowMarks returns marks as a record holds them.
func NarrowMarks(marks []int) (all []uint16) {
	for _, m := range marks {
		all = append(all, uint16(m))
	}
	return all
}
