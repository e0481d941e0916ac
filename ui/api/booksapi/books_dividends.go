package booksapi

import (
	"math"
	"slices"
	"strconv"
	"time"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/internal/parse"
	"coop/node/service/books"
	"coop/ui/api"
)

type (
	// Dividend is money from the treasury that is divided by what each member bought, or by their hours worked.
	Dividend struct {
		ID       record.ID     `json:"id"`
		Status   string        `json:"status"` // proposed or paid
		Decision *api.Decision `json:"decision"`
		Amount   string        `json:"amount"`
		Unit     string        `json:"unit"`
		From     int           `json:"from"`             // the first period
		To       int           `json:"to"`               // the last period
		Deals    bool          `json:"deals"`            // whether payments for deals count as purchases
		Cash     int64         `json:"cash"`             // the percentage that is paid as credit; the rest buys shares
		Class    string        `json:"class,omitempty"`  // the class of those shares
		Price    string        `json:"price,omitempty"`  // the price of one
		Weight   string        `json:"weight"`           // the purchases of all members, or their hours to two decimals
		Worked   *api.Worked   `json:"worked,omitempty"` // those hours exactly, if it is divided by them
		Time     *time.Time    `json:"time,omitempty"`   // when it was paid
		// the user's part, or that of the person asked for; may be null
		Portion *Portion `json:"portion"`
	}

	// Portion is a member's part of a dividend.
	Portion struct {
		Who    api.Who     `json:"who"`
		Weight string      `json:"weight"`           // their purchases, or their hours to two decimals
		Worked *api.Worked `json:"worked,omitempty"` // those hours exactly
		Amount string      `json:"amount"`           // weight × the dividend ÷ the total weight, rounded down, plus odd
		Odd    string      `json:"odd"`              // zero, or one minor unit of what rounding left over
		Credit string      `json:"credit"`           // the part that stays in their account
		Shares int64       `json:"shares"`           // how many shares the rest buys
	}

	// DividendsResponse lists the proposed dividends, and then the paid ones, latest first.
	DividendsResponse struct {
		Dividends []Dividend `json:"dividends"`
	}

	// DividendRequest requests one dividend.
	DividendRequest struct {
		ID  string `json:"id"`            // an ID prefix of the dividend or of its proposal
		Who string `json:"who,omitempty"` // whose part to explain; empty for the user
	}

	// DividendResponse is a dividend with its computation.
	DividendResponse struct {
		Dividend
		Who       api.Who           `json:"who"`
		Purchases []PeriodPurchases `json:"purchases"` // that person's, by period
		Portions  []Portion         `json:"portions"`  // everyone's, by name

		LeftOut *api.Localized `json:"left_out,omitempty"` // in a proposal, the leavers who worked and get nothing
	}

	// PeriodPurchases is one period's contribution to a member's weight.
	PeriodPurchases struct {
		Period Period      `json:"period"`
		Amount string      `json:"amount"`
		Worked *api.Worked `json:"worked,omitempty"` // the exact hours, if the dividend is divided by them
	}
)

// distribution is a dividend that was paid, or one that an open proposal would pay now.
type distribution struct {
	period.Dividend
	planned []period.Portion // nil if it was paid
}

func allDistributions(pr *api.Presenter) (all []distribution) {
	for _, p := range pr.OpenProposals() {
		env := pr.State.BooksEnv()
		env.Act, env.Opened = p.ID, p.Since
		for i, e := range p.Effects {
			if e.Kind != proposal.EffectDividend {
				continue
			}
			if d, portions, err := env.Plan(proposal.BodyOf[period.DividendBody](e)); err == nil {
				if len(all) > 0 && all[len(all)-1].Decision == p.ID { // Plan gives the effects of a proposal one ID
					d.ID = ledger.PartyOf(d.ID, i)
				}
				all = append(all, distribution{d, portions})
			}
		}
	}
	for _, d := range pr.State.Books.Dividends.Down(math.MaxUint64) {
		all = append(all, distribution{Dividend: d})
	}
	return all
}

func portionsOf(pr *api.Presenter, d distribution) []period.Portion {
	if d.planned != nil {
		return d.planned
	}
	return slices.Collect(pr.State.Books.PortionsOf(d.ID))
}

func listDividends(pr *api.Presenter, _ api.Nothing) (DividendsResponse, error) {
	out := DividendsResponse{Dividends: []Dividend{}}
	who, err := personOrUser(pr, "")
	for _, d := range allDistributions(pr) {
		out.Dividends = append(out.Dividends, describeDividend(pr, d, who))
	}
	return out, err
}

func describeDividend(pr *api.Presenter, d distribution, who record.ID) Dividend {
	t := d.Terms
	out := Dividend{
		ID: d.ID, Status: "paid", Decision: pr.Decision(d.Decision), Amount: pr.FormatAmount(t.Amount,
			t.Unit), Unit: t.Unit,
		From: int(t.From), To: int(t.To), Deals: t.Deals, Cash: t.Cash, Class: string(t.Shares),
		Time: api.OptionalTime(d.Time),
	}
	out.Weight, out.Worked = describeWeight(pr, t, d.Weight)
	if d.planned != nil {
		out.Status, out.Decision.Waits = "proposed", nil
	}
	if d.Price > 0 {
		out.Price = pr.FormatAmount(d.Price, t.Unit)
	}
	for _, p := range portionsOf(pr, d) {
		if p.Member == who {
			out.Portion = new(describePortion(pr, d.Dividend, p))
		}
	}
	return out
}

func describeWeight(pr *api.Presenter, terms period.DividendBody, weight int64) (string, *api.Worked) {
	if !terms.Hours {
		return pr.FormatAmount(weight, terms.Unit), nil
	}
	return strconv.FormatFloat(float64(weight)/60, 'f', 2, 64), new(api.WorkedOf(weight))
}

func describePortion(pr *api.Presenter, d period.Dividend, p period.Portion) Portion {
	amount := func(n int64) string { return pr.FormatAmount(n, d.Terms.Unit) }
	rounded, _ := arith.MulDiv(d.Terms.Amount, p.Weight, d.Weight, arith.Down)
	weight, exact := describeWeight(pr, d.Terms, p.Weight)
	return Portion{
		Who: pr.Who(p.Member), Weight: weight, Worked: exact, Amount: amount(p.Amount), Odd: amount(p.Amount - rounded),
		Credit: amount(p.Amount - p.Shares*d.Price), Shares: p.Shares,
	}
}

func findDistribution(pr *api.Presenter, typed string) (distribution, error) {
	typed = parse.Prefix(typed)
	for _, d := range allDistributions(pr) {
		if parse.MatchesID(d.ID, typed) || parse.MatchesID(d.Decision, typed) {
			return d, nil
		}
	}
	return distribution{}, reason.New("dividend/none", typed)
}

func getDividend(pr *api.Presenter, q DividendRequest) (out DividendResponse, err error) {
	d, err := findDistribution(pr, q.ID)
	if err != nil {
		return out, err
	}
	who, err := personOrUser(pr, q.Who)
	if err != nil {
		return out, err
	}
	out = DividendResponse{Dividend: describeDividend(pr, d, who), Who: pr.Who(who)}
	decision, _ := pr.State.Proposals.Proposals.Get(d.Decision)
	env := pr.State.BooksEnv()
	env.Opened = decision.Since
	if d.planned != nil {
		out.LeftOut = LeftOutOf(pr, d.Terms, decision.Since)
	}
	for n := d.Terms.From; n <= d.Terms.To; n++ {
		p, _ := pr.State.Books.Periods.Get(n)
		weight, exact := describeWeight(pr, d.Terms, env.WeightIn(d.Terms, n, who))
		out.Purchases = append(out.Purchases, PeriodPurchases{describePeriod(pr, p), weight, exact})
	}
	for _, p := range portionsOf(pr, d) {
		out.Portions = append(out.Portions, describePortion(pr, d.Dividend, p))
	}
	slices.SortStableFunc(out.Portions, func(a, b Portion) int { return api.CompareNames(a.Who, b.Who) })
	return out, nil
}

// DescribeExcess returns a warning if p is open and has a dividend that exceeds the surplus, and otherwise nil.
func DescribeExcess(pr *api.Presenter, p proposal.Proposal) *api.Localized {
	for _, e := range p.Effects {
		if e.Kind != proposal.EffectDividend || p.Status != proposal.StatusOpen {
			continue
		}
		b := proposal.BodyOf[period.DividendBody](e)
		if err := books.CheckDividend(pr.State, b.Unit, b.Amount, b.From, b.To); err != nil {
			said := pr.Localize(reason.Of(err))
			said.Hint = "" // it is for an author who was refused
			return said
		}
	}
	return nil
}

// LeftOutOf names the people who have left, and get no part of a dividend although they worked in its periods.
func LeftOutOf(pr *api.Presenter, b period.DividendBody, asOf uint64) *api.Localized {
	env := pr.State.BooksEnv()
	env.Opened = asOf
	var leavers []record.ID
	for id, m := range pr.State.People.Members.All() {
		for n := b.From; b.Hours && !b.Leavers && m.Gone() && n <= min(b.To, pr.State.Books.Closed()); n++ {
			if env.WeightIn(b, n, id) > 0 {
				leavers = append(leavers, id)
				break
			}
		}
	}
	if leavers == nil {
		return nil
	}
	return pr.Localize(reason.New("dividend/left-out", leavers))
}
