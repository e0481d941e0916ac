package booksapi

import (
	"slices"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/node/service/books"
	"coop/ui/api"
)

type (
	// Levy is a charge that the members have decided.
	Levy struct {
		Name     string         `json:"name"`
		Kind     string         `json:"kind"` // dues, trade, turnover, demurrage or debit
		Unit     string         `json:"unit"`
		Terms    *api.Localized `json:"terms"`             // who pays how much
		Percent  string         `json:"percent,omitempty"` // the rate; absent for dues
		Amount   string         `json:"amount,omitempty"`  // the dues per period
		Floor    string         `json:"floor,omitempty"`   // the balance that is free of demurrage
		To       api.Who        `json:"to"`
		Decision *api.Decision  `json:"decision,omitempty"`
		Class    bool           `json:"class,omitempty"` // whether these are the own dues of the class with this name

		// what the person would pay if the period closed now; absent if closing does not charge them this levy
		Due  string `json:"due,omitempty"`
		Base string `json:"base,omitempty"` // the amount to which the rate applies for that
	}

	// LeviesResponse lists the levies by name.
	LeviesResponse struct {
		Who    api.Who `json:"who"`
		Levies []Levy  `json:"levies"`
		Period *Period `json:"period,omitempty"` // the open period; without one, only trade levies are charged

		Classes   []Levy           `json:"classes,omitempty"`   // the own dues of the classes that the person is not in
		Scheduled []*api.Localized `json:"scheduled,omitempty"` // the changes that wait for a later period
	}

	// LimitWarning is an account that is near a limit or beyond it.
	LimitWarning struct {
		Who     api.Who        `json:"who"`
		Unit    string         `json:"unit"`
		Balance string         `json:"balance"`
		Warning *api.Localized `json:"warning"`
	}

	// LimitsResponse lists the warnings by name.
	LimitsResponse struct {
		Warnings []LimitWarning `json:"warnings"`
	}
)

func listLevies(pr *api.Presenter, q api.WhoRequest) (out LeviesResponse, err error) {
	who, err := personOrUser(pr, q.Who)
	if err != nil {
		return out, err
	}
	out = LeviesResponse{Who: pr.Who(who), Levies: []Levy{}}
	for _, l := range pr.State.BooksEnv().LeviesOf(who) {
		out.Levies = append(out.Levies, describeLevy(pr, l))
	}
	for _, c := range pr.State.People.Classes.All() {
		if c.Dues > 0 && c.Name != pr.State.People.ClassOf(who).Name {
			out.Classes = append(out.Classes, describeLevy(pr, period.DuesOf(pr.State.People, c)))
		}
	}
	for b := range pr.State.BooksEnv().ScheduledLevies() {
		out.Scheduled = append(out.Scheduled,
			pr.Localize(proposal.NewEffect(proposal.EffectLevy, b).Says(pr.State.Ledger)))
	}
	open, ok := pr.State.Books.Open(pr.State.People)
	if !ok {
		return out, nil
	}
	out.Period = new(describePeriod(pr, open))
	env := pr.State.BooksEnv()
	for _, u := range pr.State.People.Units {
		k := ledger.AccountKey{Unit: u.Code, Owner: who}
		for _, a := range env.Assess(k, env.Running(k)) {
			same := func(l Levy) bool { return l.Name == string(a.Levy.Name) && l.Kind == a.Levy.Kind }
			l := &out.Levies[slices.IndexFunc(out.Levies, same)]
			l.Due = pr.FormatAmount(a.Amount, u.Code)
			if l.Kind != ledger.LevyDues {
				l.Base = pr.FormatAmount(a.Base, u.Code)
			}
		}
	}
	return out, nil
}

func describeLevy(pr *api.Presenter, l ledger.Levy) Levy {
	out := Levy{
		Name: string(l.Name), Kind: l.Kind, Unit: l.Unit, Terms: pr.Localize(l.Terms()), To: pr.Who(l.To),
		Decision: pr.Decision(l.Decision),
	}
	if l.Kind == ledger.LevyDues {
		c, _ := pr.State.People.Class(out.Name)
		out.Amount, out.Class = pr.FormatAmount(l.Amount, l.Unit), l == period.DuesOf(pr.State.People, c)
	} else {
		out.Percent = l.Percent()
	}
	if l.Kind == ledger.LevyDemurrage {
		out.Floor = pr.FormatAmount(l.Floor, l.Unit)
	}
	return out
}

func listLimitWarnings(pr *api.Presenter, _ api.Nothing) (LimitsResponse, error) {
	out := LimitsResponse{Warnings: []LimitWarning{}}
	for k, a := range pr.State.Ledger.Accounts.All() {
		if warning := books.LimitWarning(pr.View, k, 0); warning != nil {
			out.Warnings = append(out.Warnings, LimitWarning{
				Who: pr.Who(k.Owner), Unit: k.Unit, Balance: pr.FormatAmount(a.Balance, k.Unit),
				Warning: pr.Localize(warning),
			})
		}
	}
	slices.SortStableFunc(out.Warnings, func(a, b LimitWarning) int { return api.CompareNames(a.Who, b.Who) })
	return out, nil
}
