package wish

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
	"coop/crdt/text"
	"coop/node/desk"
)

// SignYear approves the accounts of a financial year that has ended, as an auditor.
type SignYear struct {
	Year       string `json:"year"`             // such as "2026"
	Digest     string `json:"digest,omitempty"` // if given, the figures must still have this digest
	Note       string `json:"note,omitempty"`
	Incomplete bool   `json:"incomplete,omitempty"` // whether to sign although something is missing
}

func (cmd SignYear) Records(a *Author) ([]Unsigned, error) {
	y, err := a.FindYear(cmd.Year)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(a.MaySignYear(y), a.checkClock()); err != nil {
		return nil, err
	}
	b := year.SignBody{First: y.First, Until: y.Until, Digest: a.State.YearEnv().Digest(y), Note: text.Line(cmd.Note)}
	if cmd.Digest != "" && cmd.Digest != b.Digest.String() {
		return nil, reason.New("year/changed", y.Name())
	}
	var kinds []string
	for _, g := range a.YearGaps(y) {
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
	return fieldRecord(year.KindSign, b), nil
}

// WithdrawYearSignature takes back the user's signature of a financial year that is not final.
type WithdrawYearSignature struct {
	Year string `json:"year"`           // such as "2026"
	Note string `json:"note,omitempty"` // why
}

func (cmd WithdrawYearSignature) Records(a *Author) ([]Unsigned, error) {
	y, err := a.FindYear(cmd.Year)
	if err != nil {
		return nil, err
	}
	return fieldRecord(year.KindSign, year.SignBody{First: y.First, Until: y.Until, Note: text.Line(cmd.Note)}), nil
}

// yearEffects describes the effects that concern financial years.
var yearEffects = []EffectSpec{{
	kind: proposal.EffectAccounts, group: moneyGroup, title: reason.New("propose/accounts"),
	fields: []field{offering(adoptableYears, bodyField(FormField{
		Name: "year", Input: InputOne, Label: reason.New("form/year"), Empty: reason.New("form/no-audited-year"),
	}, ",YEAR", readAdoption))},
}}

func readAdoption(a *Author, typed string, _ Values, b *year.AdoptBody) error {
	y, err := a.FindYear(typed)
	if err != nil {
		return err
	}
	*b = year.AdoptBody{First: y.First, Until: y.Until, Digest: a.State.YearEnv().Digest(y)}
	return a.CheckYearOver(y)
}

func adoptableYears(v *desk.View) (choices []Choice) {
	for _, y := range v.State.YearEnv().UpTo(v.Today()) {
		if v.MayAdoptYear(y) {
			choices = append(choices, Choice{Value: y.Name(), Name: y.Name(), Selected: choices == nil})
		}
	}
	return choices
}
