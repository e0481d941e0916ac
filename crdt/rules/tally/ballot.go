package tally

import (
	"slices"

	"coop/crdt/reason"
)

// CheckBallot returns the reason why marks is not a valid ballot in c, or nil. It reads only the type, the options
// and Top. Reasons number the options from 1.
func (c Contest) CheckBallot(marks []int) error {
	if !c.Type.Known() {
		return unknownType(c.Type)
	}
	return c.Type.spec().check(c, marks)
}

// checkAnswer checks a ballot that gives exactly one of the answers.
func checkAnswer(answers []Answer, marks []int) error {
	if len(marks) == 1 && marks[0] >= 0 && marks[0] < len(answers) {
		return nil
	}
	var names []string
	for _, a := range answers {
		names = append(names, a.Name)
	}
	return reason.New("ballot/one-answer", names)
}

// oneOf returns the ballot check of a type whose ballots give one of the answers.
func oneOf(answers []Answer) func(Contest, []int) error {
	return func(_ Contest, marks []int) error { return checkAnswer(answers, marks) }
}

// checkNumbers checks a ballot that gives each option a number from 0 to limit.
func (c Contest) checkNumbers(marks []int, limit int) error {
	if len(marks) != len(c.Options) {
		return reason.New("ballot/length", len(marks), len(c.Options))
	}
	for i, m := range marks {
		if m < 0 || m > limit {
			return reason.New("ballot/range", i+1, m, limit)
		}
	}
	return nil
}

// checkIndexes checks a ballot that lists distinct options.
func (c Contest) checkIndexes(marks []int) error {
	for i, m := range marks {
		if m < 0 || m >= len(c.Options) {
			return reason.New("ballot/no-option", m+1, len(c.Options))
		}
		if slices.Contains(marks[:i], m) {
			return reason.New("ballot/repeated", m+1)
		}
	}
	return nil
}

// countAnswers returns how many of the votes gave each of n answers.
func countAnswers(votes []Vote, n int) []int64 {
	totals := make([]int64, n)
	for _, v := range votes {
		totals[v.Marks[0]] += int64(v.copies())
	}
	return totals
}
