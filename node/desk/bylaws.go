package desk

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/zone"
)

// ReadClause parses a bylaw setting typed as CLAUSE=VALUE. A value that is not a whole number is taken as text.
func ReadClause(typed string) (s member.Setting, err error) {
	clause, value, ok := strings.Cut(typed, "=")
	if !ok {
		return s, reason.New("effect/bylaw", typed)
	}
	s.Name = clause
	if clause == member.AppAddress {
		s.Text, err = member.TidyAppAddress(value)
		return s, err
	}
	if clause == member.HostName && strings.TrimSpace(value) != "" {
		s.Text, err = member.TidyHostName(value)
		return s, err
	}
	if clause == member.TimeZone {
		if s.Text = strings.TrimSpace(value); s.Text != "" && zone.Find(s.Text) == nil {
			err = reason.New("year/time-zone", s.Text)
		}
		return s, err
	}
	if c, known := member.FindClause(clause); known && !c.IsText() {
		if s.Number, ok = parse.Int[int64](value); ok {
			return s, nil
		}
	}
	number, err := amount.ReadForScale(value, amount.Unknown, 0)
	if unclear := (*amount.Unclear)(nil); errors.As(err, &unclear) {
		return s, err
	}
	if whole, decimals, _ := strings.Cut(number, "."); strings.Trim(decimals, "0") == "" {
		number = whole
	}
	if s.Number, err = strconv.ParseInt(number, 10, 64); err != nil {
		s.Number, s.Text = 0, member.TidyNouns(clause, value)
	}
	return s, nil
}

// UnitCalled returns the code of the unit that a word refers to, or "". The word may be the code, a common name of the
// unit, or one of the co-op's own nouns for it.
func UnitCalled(s *coop.State, word string) string {
	if code := amount.Among(word, Units(s)); code != "" {
		return code
	}
	for _, code := range Units(s) {
		n, ok := s.People.Bylaws.Nouns(member.UnitNouns + "/" + code)
		if ok && word != "" && slices.ContainsFunc([]string{n.One, n.Many, n.Short}, // the short noun may be empty
			func(noun string) bool { return text.Same(word, noun) }) {
			return code
		}
	}
	return ""
}
