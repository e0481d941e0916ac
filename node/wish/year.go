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

func (w SignYear) Statements(a *Author) ([]Statement, error) {
	y, err := a.FindYear(w.Year)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(a.MaySignYear(y), a.checkClock()); err != nil {
		return nil, err
	}
	b := year.SignBody{First: y.First, Until: y.Until, Digest: a.State.YearEnv().Digest(y), Note: text.Line(w.Note)}
	if w.Digest != "" && w.Digest != b.Digest.String() {
		return nil, reason.New("year/changed", y.Name())
	}
	var kinds []string
	for _, g := range a.YearGaps(y) {
		if g.Advisory() {
			continue
		} else if !w.Incomplete {
			return nil, reason.New("year/incomplete", y.Name(), g.What)
		}
		if !slices.Contains(kinds, g.Kind) {
			kinds = append(kinds, g.Kind)
		}
	}
	b.Lacks = strings.Join(kinds, " ")
	return fieldStatement(year.KindSign, b), nil
}

// WithdrawYearSignature takes back the user's signature of a financial year that is not final.
type WithdrawYearSignature struct {
	Year string `json:"year"`           // such as "2026"
	Note string `json:"note,omitempty"` // why
}

func (w WithdrawYearSignature) Statements(a *Author) ([]Statement, error) {
	y, err := a.FindYear(w.Year)
	if err != nil {
		return nil, err
	}
	return fieldStatement(year.KindSign, year.SignBody{First: y.First, Until: y.Until, Note: text.Line(w.Note)}), nil
}

// yearEffects describes the effects that concern financial years.
var yearEffects = []effectSpec{{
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

func adoptableYears(d *desk.Desk) (choices []Choice) {
	for _, y := range d.State.YearEnv().UpTo(d.Today()) {
		if d.MayAdoptYear(y) {
			choices = append(choices, Choice{Value: y.Name(), Name: y.Name(), Selected: choices == nil})
		}
	}
	return choices
}
