package member

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/text"
)

// MaxNounLen is how long a noun may be, in bytes: it stands beside every amount. It is a constant of the
// protocol.
const MaxNounLen = 32

// nounsApart stands between nouns.
const nounSeparator = ", "

// Nouns are what a co-op calls something: one of it, several, and a unit in short, behind a number.
type Nouns struct{ One, Many, Short string }

// Nouns returns what a clause of nouns says; false where it leaves them to the language that people read.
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

// checkNouns holds that a text names one and several of a thing, or nothing. No noun reads as a part of the
// number before it.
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

// checkTold holds that no two units are called the same: who reads an amount must know what is paid.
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

// called is what a unit is called that has no nouns: its code, and all that could be its plural in English.
func (u Unit) defaultNouns() []string {
	all := []string{u.Code, u.Code + "s", u.Code + "es"}
	if stem, ok := strings.CutSuffix(u.Code, "y"); ok {
		all = append(all, stem+"ies")
	}
	return all
}

// TidyNouns writes what somebody typed for a clause as it is kept there; only nouns are written in one way.
func TidyNouns(clause, typed string) string {
	if c, _, err := clauseOf(clause); err != nil || c.Kind != ClauseNouns && c.Kind != ClauseUnitNouns {
		return typed
	}
	all := strings.Split(text.NFC(typed), ",")
	for i := range all {
		all[i] = text.Line(all[i])
	}
	return strings.Join(all, nounSeparator)
}
