package member

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/text"
)

// MaxNounLen is the maximum length of a noun in bytes. A unit's noun appears next to every amount.
// It is a protocol constant.
const MaxNounLen = 32

// nounSeparator separates the nouns in a clause's text.
const nounSeparator = ", "

// Nouns are a co-op's own labels for something: singular, plural and, for a unit, an optional
// abbreviation.
type Nouns struct{ One, Many, Short string }

// Nouns returns the labels set in a clause. It returns false if there are none, in which case the
// reader's language supplies them.
func (b Bylaws) Nouns(clause string) (n Nouns, ok bool) {
	all := strings.Split(b.Text(clause), nounSeparator)
	if len(all) < 2 {
		return n, false
	}
	n.One, n.Many = all[0], all[1]
	if len(all) > 2 {
		n.Short = all[2]
	}
	return n, true
}

// checkNouns checks that s is empty or lists at least a singular and a plural. A noun must not look
// like a continuation of the number before it.
func (s Setting) checkNouns(c Clause) error {
	if s.Text == "" {
		return nil
	}
	all := strings.Split(s.Text, nounSeparator)
	if len(all) < 2 || int64(len(all)) > c.Max {
		return reason.New("nouns/form", s.Name, c.Max)
	}
	for _, noun := range all {
		switch err := text.CheckName(noun); {
		case strings.Contains(noun, ","):
			return reason.New("nouns/form", s.Name, c.Max)
		case len(noun) > MaxNounLen:
			return reason.New("nouns/too-long", noun, len(noun), MaxNounLen)
		case err != nil:
			return reason.New("nouns/wrong", s.Name, err)
		case strings.IndexAny(noun, "0123456789.+-−") == 0:
			return reason.New("nouns/number", noun)
		}
	}
	return nil
}

// checkDistinctNouns checks that s shares no noun with another unit, so that an amount's unit is
// always clear.
func (s Setting) checkDistinctNouns(unit string, units []Unit, laws Bylaws) error {
	for _, u := range units {
		if u.Code == unit {
			continue
		}
		n, _ := laws.Nouns(UnitNouns + "/" + u.Code)
		others := append(u.defaultNouns(), n.One, n.Many, n.Short)
		for noun := range strings.SplitSeq(s.Text, nounSeparator) {
			if noun != "" && slices.ContainsFunc(others, func(o string) bool { return text.Same(o, noun) }) {
				return reason.New("nouns/taken", noun, u.Code)
			}
		}
	}
	return nil
}

// defaultNouns returns the labels of a unit without nouns: its code and every possible English
// plural of it.
func (u Unit) defaultNouns() []string {
	all := []string{u.Code, u.Code + "s", u.Code + "es"}
	if stem, ok := strings.CutSuffix(u.Code, "y"); ok {
		all = append(all, stem+"ies")
	}
	return all
}

// TidyNouns normalizes a typed list of nouns to its stored form. For other kinds of clause it
// returns typed unchanged.
func TidyNouns(clause, typed string) string {
	if c, _, err := clauseOf(clause, Rules); err != nil || (c.Kind != ClauseNouns && c.Kind != ClauseUnitNouns) {
		return typed
	}
	all := strings.Split(text.NFC(typed), ",")
	for i := range all {
		all[i] = text.Line(all[i])
	}
	return strings.Join(all, nounSeparator)
}
