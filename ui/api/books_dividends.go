package api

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
	"coop/node/desk"
)

type (
	// Dividend is money from the treasury that is divided by what each member bought, or by their hours worked.
	Dividend struct {
		ID       record.ID  `json:"id"`
		Status   string     `json:"status"` // proposed or paid
		Decision *Decision  `json:"decision"`
		Amount   string     `json:"amount"`
		Unit     string     `json:"unit"`
		From     int        `json:"from"`             // the first period
		To       int        `json:"to"`               // the last period
		Deals    bool       `json:"deals"`            // whether payments for deals count as purchases
		Cash     int64      `json:"cash"`             // the percentage that is paid as credit; the rest buys shares
		Class    string     `json:"class,omitempty"`  // the class of those shares
		Price    string     `json:"price,omitempty"`  // the price of one
		Weight   string     `json:"weight"`           // the purchases of all members, or their hours to two decimals
		Worked   *Worked    `json:"worked,omitempty"` // those hours exactly, if it is divided by them
		Time     *time.Time `json:"time,omitempty"`   // when it was paid
		Portion  *Portion   `json:"portion"`          // the user's part, or that of the person asked for; may be null
	}

	// Portion is a member's part of a dividend.
	Portion struct {
		Who    Who     `json:"who"`
		Weight string  `json:"weight"`           // their purchases, or their hours to two decimals
		Worked *Worked `json:"worked,omitempty"` // those hours exactly
		Amount string  `json:"amount"`           // weight × the dividend ÷ the total weight, rounded down, plus odd
		Odd    string  `json:"odd"`              // zero, or one minor unit of what rounding left over
		Credit string  `json:"credit"`           // the part that stays in their account
		Shares int64   `json:"shares"`           // how many shares the rest buys
	}

	// DividendsA lists the proposed dividends, and then the paid ones, latest first.
	DividendsA struct {
		Dividends []Dividend `json:"dividends"`
	}

	// DividendQ requests one dividend.
	DividendQ struct {
		ID  string `json:"id"`            // an ID prefix of the dividend or of its proposal
		Who string `json:"who,omitempty"` // whose part to explain; empty for the user
	}

	// DividendA is a dividend with its computation.
	DividendA struct {
		Dividend
		Who       Who               `json:"who"`
		Purchases []PeriodPurchases `json:"purchases"` // that person's, by period
		Portions  []Portion         `json:"portions"`  // everyone's, by name

		LeftOut *Said `json:"left_out,omitempty"` // in a proposal, the leavers who worked and get nothing
	}

	// PeriodPurchases is one period's contribution to a member's weight.
	PeriodPurchases struct {
		Period Period  `json:"period"`
		Amount string  `json:"amount"`
		Worked *Worked `json:"worked,omitempty"` // the exact hours, if the dividend is divided by them
	}
)

// distribution is a dividend that was paid, or one that an open proposal would pay now.
type distribution struct {
	period.Dividend
	planned []period.Portion // nil if it was paid
}

func allDistributions(v *View) (all []distribution) {
	for _, p := range v.Open() {
		env := v.State.BooksEnv()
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
	for _, d := range v.State.Books.Dividends.Down(math.MaxUint64) {
		all = append(all, distribution{Dividend: d})
	}
	return all
}

func portionsOf(v *View, d distribution) []period.Portion {
	if d.planned != nil {
		return d.planned
	}
	return slices.Collect(v.State.Books.PortionsOf(d.ID))
}

func listDividends(v *View, _ Nothing) (DividendsA, error) {
	out := DividendsA{Dividends: []Dividend{}}
	who, err := personOrUser(v, "")
	for _, d := range allDistributions(v) {
		out.Dividends = append(out.Dividends, describeDividend(v, d, who))
	}
	return out, err
}

func describeDividend(v *View, d distribution, who record.ID) Dividend {
	t := d.Terms
	out := Dividend{
		ID: d.ID, Status: "paid", Decision: v.decision(d.Decision), Amount: v.amount(t.Amount, t.Unit), Unit: t.Unit,
		From: int(t.From), To: int(t.To), Deals: t.Deals, Cash: t.Cash, Class: string(t.Shares),
		Time: timeOf(d.Time),
	}
	out.Weight, out.Worked = describeWeight(v, t, d.Weight)
	if d.planned != nil {
		out.Status, out.Decision.Waits = "proposed", nil
	}
	if d.Price > 0 {
		out.Price = v.amount(d.Price, t.Unit)
	}
	for _, p := range portionsOf(v, d) {
		if p.Member == who {
			out.Portion = new(describePortion(v, d.Dividend, p))
		}
	}
	return out
}

func describeWeight(v *View, terms period.DividendBody, weight int64) (string, *Worked) {
	if !terms.Hours {
		return v.amount(weight, terms.Unit), nil
	}
	return strconv.FormatFloat(float64(weight)/60, 'f', 2, 64), new(worked(weight))
}

func describePortion(v *View, d period.Dividend, p period.Portion) Portion {
	amount := func(n int64) string { return v.amount(n, d.Terms.Unit) }
	rounded, _ := arith.MulDiv(d.Terms.Amount, p.Weight, d.Weight, arith.Down)
	weight, exact := describeWeight(v, d.Terms, p.Weight)
	return Portion{
		Who: v.who(p.Member), Weight: weight, Worked: exact, Amount: amount(p.Amount), Odd: amount(p.Amount - rounded),
		Credit: amount(p.Amount - p.Shares*d.Price), Shares: p.Shares,
	}
}

func findDistribution(v *View, typed string) (distribution, error) {
	typed = parse.Prefix(typed)
	for _, d := range allDistributions(v) {
		if parse.MatchesID(d.ID, typed) || parse.MatchesID(d.Decision, typed) {
			return d, nil
		}
	}
	return distribution{}, reason.New("dividend/none", typed)
}

func getDividend(v *View, q DividendQ) (out DividendA, err error) {
	d, err := findDistribution(v, q.ID)
	if err != nil {
		return out, err
	}
	who, err := personOrUser(v, q.Who)
	if err != nil {
		return out, err
	}
	out = DividendA{Dividend: describeDividend(v, d, who), Who: v.who(who)}
	decision, _ := v.State.Proposals.Proposals.Get(d.Decision)
	env := v.State.BooksEnv()
	env.Opened = decision.Since
	if d.planned != nil {
		out.LeftOut = v.leftOutOf(d.Terms, decision.Since)
	}
	for n := d.Terms.From; n <= d.Terms.To; n++ {
		p, _ := v.State.Books.Periods.Get(n)
		weight, exact := describeWeight(v, d.Terms, env.WeightIn(d.Terms, n, who))
		out.Purchases = append(out.Purchases, PeriodPurchases{describePeriod(v, p), weight, exact})
	}
	for _, p := range portionsOf(v, d) {
		out.Portions = append(out.Portions, describePortion(v, d.Dividend, p))
	}
	slices.SortStableFunc(out.Portions, func(a, b Portion) int { return compareNames(a.Who, b.Who) })
	return out, nil
}

// describeExcess returns a warning if p is open and has a dividend that exceeds the surplus, and otherwise nil.
func describeExcess(v *View, p proposal.Proposal) *Said {
	for _, e := range p.Effects {
		if e.Kind != proposal.EffectDividend || p.Status != proposal.StatusOpen {
			continue
		}
		b := proposal.BodyOf[period.DividendBody](e)
		if err := desk.CheckDividend(v.State, b.Unit, b.Amount, b.From, b.To); err != nil {
			said := v.localize(reason.Of(err))
			said.Hint = "" // it is for an author who was refused
			return said
		}
	}
	return nil
}
