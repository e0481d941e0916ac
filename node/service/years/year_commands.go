package years

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/year"
	"coop/crdt/text"
	"coop/node/command"
)

// SignYear approves the accounts of a financial year that has ended, as an auditor.
type SignYear struct {
	Year       string `json:"year"`             // such as "2026"
	Digest     string `json:"digest,omitempty"` // if given, the figures must still have this digest
	Note       string `json:"note,omitempty"`
	Incomplete bool   `json:"incomplete,omitempty"` // whether to sign although something is missing
}

func (cmd SignYear) Records(a *command.Author) ([]command.Unsigned, error) {
	y, err := FindYear(a.View, cmd.Year)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(MaySignYear(a.View, y), a.CheckClock()); err != nil {
		return nil, err
	}
	b := year.SignBody{First: y.First, Until: y.Until, Digest: a.State.YearEnv().Digest(y), Note: text.Line(cmd.Note)}
	if cmd.Digest != "" && cmd.Digest != b.Digest.String() {
		return nil, reason.New("year/changed", y.Name())
	}
	var kinds []string
	for _, g := range YearGaps(a.View, y) {
		if g.Advisory() {
			continue
		} else if !cmd.Incomplete {
			return nil, reason.New("year/incomplete", y.Name(), g.What)
		}
		if !slices.Contains(kinds, g.Kind) {
			kinds = append(kinds, g.Kind)
		}
	}
	b.Lacks = strings.Join(kinds, " ")
	return command.FieldRecord(year.KindSign, b), nil
}

// WithdrawYearSignature takes back the user's signature of a financial year that is not final.
type WithdrawYearSignature struct {
	Year string `json:"year"`           // such as "2026"
	Note string `json:"note,omitempty"` // why
}

func (cmd WithdrawYearSignature) Records(a *command.Author) ([]command.Unsigned, error) {
	y, err := FindYear(a.View, cmd.Year)
	if err != nil {
		return nil, err
	}
	body := year.SignBody{First: y.First, Until: y.Until, Note: text.Line(cmd.Note)}
	return command.FieldRecord(year.KindSign, body), nil
}
