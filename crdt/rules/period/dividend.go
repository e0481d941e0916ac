package period

import (
	"cmp"
	"iter"
	"time"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// DividendBody is the body of the effect that distributes money from the treasury to the full members, in
// proportion to their purchases or their hours worked.
type DividendBody struct {
	Unit   string       `field:"1"`
	Amount int64        `field:"2"` // minor units
	From   PeriodNumber `field:"3"`
	To     PeriodNumber `field:"4"` // inclusive
	Cash   int64        `field:"5"` // the percentage that is paid as credit; the rest buys shares
	Deals  bool         `field:"6"` // whether payments for deals count as purchases
	Shares ShareCode    `field:"7"` // the class of those shares; empty if Cash is 100

	// A [Dividend] stores the body, so these fields are left out of its row unless they are set.
	Hours        bool `field:"8,since=3" cbor:",omitempty"` // whether it is divided by hours worked
	AboveSurplus bool `field:"9,since=3" cbor:",omitempty"` // whether it may exceed the surplus

	// These say whose time counts in a dividend by hours, and which besides work.
	Leavers bool `field:"10,since=5" cbor:",omitempty"` // people who have left; they get no shares
	Voters  bool `field:"11,since=5" cbor:",omitempty"` // only people whose class has a vote, on days when it had
	Travel  bool `field:"12,since=5" cbor:",omitempty"`
	Leave   bool `field:"13,since=5" cbor:",omitempty"`
	Sick    bool `field:"14,since=5" cbor:",omitempty"`
}

// Includes reports whether a person can have a part in the dividend.
func (b DividendBody) Includes(people *member.State, m member.Member) bool {
	return (m.Full() || (b.Leavers && people.FormerMember(m))) && !(b.Voters && people.LastClassVoteless(m.ID))
}

// Timesheet has the members' hours worked.
type Timesheet interface {
	// Worked returns a member's minutes from the day of from and before that of until, as they were confirmed when
	// the co-op's count of acts was asOf.
	Worked(member record.ID, from, until time.Time, asOf uint64) int64
}

// fullTimesheet is a [Timesheet] that also has the kinds of time other than work.
type fullTimesheet interface {
	Spent(member record.ID, kind string, from, until time.Time, asOf uint64) int64
}

// minutesIn returns a person's time that counts for a dividend by hours.
func (e Env) minutesIn(b DividendBody, who record.ID, from, until time.Time) int64 {
	spent := func(counts bool, kind string) int64 {
		if sheet, ok := e.Hours.(fullTimesheet); ok && counts {
			return sheet.Spent(who, kind, from, until, e.Opened)
		}
		return 0
	}
	other := spent(b.Travel, "travel") + spent(b.Leave, "leave") + spent(b.Sick, "sick")
	return e.Hours.Worked(who, from, until, e.Opened) + other
}

// voteHistory knows when a person's class had no vote.
type voteHistory interface {
	WithoutVote(people *member.State, person record.ID) iter.Seq2[time.Time, time.Time]
}

// votelessMinutes returns the time in a period that b leaves out because the person had no vote then.
func (e Env) votelessMinutes(b DividendBody, who record.ID, p Period) (minutes int64) {
	if !b.Voters || e.Suffrage == nil {
		return 0
	}
	for from, until := range e.Suffrage.WithoutVote(e.People, who) {
		if from.Before(p.First.Start()) {
			from = p.First.Start()
		}
		if until.After(p.Until.Start()) {
			until = p.Until.Start()
		}
		minutes += e.minutesIn(b, who, from, until)
	}
	return minutes
}

// Check validates b without any state.
func (b DividendBody) Check() error {
	switch {
	case b.From < 1 || b.To < b.From:
		return reason.New("dividend/periods")
	case b.Cash < 0 || b.Cash > 100:
		return reason.New("dividend/cash")
	case (b.Cash < 100) != (b.Shares != ""):
		return reason.New("dividend/shares")
	case b.Hours && b.Deals, !b.Hours && (b.Leavers || b.Voters || b.Travel || b.Leave || b.Sick):
		return reason.New("dividend/two-bases")
	}
	return checkRange(b.Amount, 1, ledger.MaxAmount)
}

// Dividend is a distribution that was made, or the plan of one.
type Dividend struct {
	_        struct{}  `cbor:",toarray"`
	ID       record.ID // the cause of its payments
	Decision record.ID
	Terms    DividendBody
	Price    int64 // of one share, in minor units; 0 if all is paid as credit
	Weight   int64 // the sum of the members' weights
	Time     int64 // Unix milliseconds; for display only
}

// PortionKey identifies a member's part of a dividend.
type PortionKey struct {
	_        struct{} `cbor:",toarray"`
	Dividend record.ID
	Member   record.ID
}

// Compare orders keys by dividend, then by member.
func (k PortionKey) Compare(o PortionKey) int {
	return cmp.Or(k.Dividend.Compare(o.Dividend), k.Member.Compare(o.Member))
}

// Portion is a member's part of a dividend.
type Portion struct {
	_      struct{} `cbor:",toarray"`
	Member record.ID
	Weight int64 // their net purchases in the periods in minor units, or their minutes worked
	Amount int64 // minor units, including the price of the shares
	Shares int64 // number of shares that it buys
}

// Weight returns what the figures of one period add to a member's weight in a dividend.
func (b DividendBody) Weight(f Figures) int64 {
	if b.Deals {
		return addCapped(f.Purchases, f.Deals)
	}
	return f.Purchases
}

// WeightIn returns what a closed period adds to a member's weight in a dividend.
func (e Env) WeightIn(b DividendBody, n PeriodNumber, who record.ID) int64 {
	if b.Hours {
		p, _ := e.Books.Periods.Get(n)
		return e.minutesIn(b, who, p.First.Start(), p.Until.Start()) - e.votelessMinutes(b, who, p)
	}
	k := FiguresKey{Period: n, Account: ledger.AccountKey{Unit: b.Unit, Owner: who}}
	f, _ := e.Books.Figures.Get(k)
	return addCapped(b.Weight(f), e.Books.redatedPurchases(k))
}

// Plan computes the portions of a dividend that the decision e.Act would make now, sorted by member. It
// needs closed periods, but does not check the audit or the treasury.
func (e Env) Plan(b DividendBody) (d Dividend, portions []Portion, err error) {
	d = Dividend{Decision: e.Act, Terms: b, Time: e.Time}
	d.ID = ledger.DerivedID(e.Act, "dividend", ledger.PartyOf(e.Books.Dividends.Len()))
	if b.To > e.Books.Closed() {
		return d, nil, reason.New("period/not-closed", uint32(b.To))
	}
	if d.Price, err = e.sharePrice(b); err != nil {
		return d, nil, err
	}
	parties := e.patrons(b)
	if b.Hours && len(parties) == 0 {
		return d, nil, reason.New("dividend/no-hours", uint32(b.From), uint32(b.To))
	}
	amounts, ok := arith.Split(b.Amount, parties, e.Act)
	if !ok || len(parties) == 0 {
		return d, nil, reason.New("dividend/no-purchases", uint32(b.From), uint32(b.To))
	}
	for i, party := range parties {
		p := Portion{Member: party.ID, Weight: party.Weight, Amount: amounts[i]}
		if m, _ := e.People.Members.Get(p.Member); d.Price > 0 && !m.Gone() {
			p.Shares = (p.Amount - p.Amount*b.Cash/100) / d.Price
		}
		d.Weight, portions = d.Weight+p.Weight, append(portions, p)
	}
	return d, portions, nil
}

func (e Env) sharePrice(b DividendBody) (int64, error) {
	if err := e.checkUnit(b.Unit); err != nil || b.Shares == "" {
		return 0, err
	}
	c, err := e.class(b.Shares)
	if err == nil && c.Unit != b.Unit {
		err = reason.New("share/other-unit", string(c.Code), c.Unit)
	}
	return c.Price, err
}

// patrons returns the people whom b includes and whose weight is positive.
func (e Env) patrons(b DividendBody) (parties []arith.Party) {
	for id, m := range e.People.Members.All() {
		weight := int64(0)
		for n := b.From; b.Includes(e.People, m) && n <= b.To; n++ {
			weight = addCapped(weight, e.WeightIn(b, n, id))
		}
		if weight > 0 {
			parties = append(parties, arith.Party{ID: id, Weight: weight, Cap: arith.NoCap})
		}
	}
	return parties
}

// YearAudits has the audits of financial years.
type YearAudits interface {
	// AuditedUntil returns the month after the latest audited year.
	AuditedUntil(*member.State) Month
}

// LastAudited returns the latest closed period that was audited, alone or within a financial year, or 0.
func (e Env) LastAudited() PeriodNumber {
	if e.Years != nil && e.People.Has(member.FinancialYears) {
		until := e.Years.AuditedUntil(e.People)
		for n, p := range e.Books.Periods.Down(e.Books.Closed()) {
			if p.Until <= until {
				return max(n, e.Books.Audited())
			}
		}
	}
	return e.Books.Audited()
}

// CheckPayable returns why the co-op cannot pay a dividend now, or nil.
func (e Env) CheckPayable(b DividendBody) error {
	if b.To > e.LastAudited() {
		return reason.New("dividend/not-audited", uint32(b.To))
	}
	has := e.Ledger.Available(e.People, ledger.Treasury(e.People, b.Unit)) + e.Ledger.WorkingCapital(e.People, b.Unit)
	if has < b.Amount {
		return reason.New("dividend/short", in(b.Amount, b.Unit), in(has, b.Unit))
	}
	return nil
}

// PayDividend distributes a dividend, as the effect of a decision.
func (e Env) PayDividend(b DividendBody) error {
	d, portions, err := e.Plan(b)
	if err := cmp.Or(err, e.CheckPayable(b)); err != nil {
		return err
	}
	class, _ := e.Books.Classes.Get(b.Shares)
	for _, p := range portions {
		err := e.post(ledger.Derived{
			Cause: d.ID, Label: LabelDividend, Party: p.Member, By: p.Member, From: e.People.Coop, To: p.Member,
			Unit: b.Unit, Amount: p.Amount, Overdraw: true, // CheckPayable has checked the total
		})
		if err == nil && p.Shares > 0 {
			// The dividend covers the price, even in an account that is beyond its limit.
			payment := ledger.Derived{Cause: d.ID, Label: LabelDividendShares, Overdraw: true}
			err = e.issue(class, p.Member, p.Shares, MovementDividend, payment)
		}
		if err != nil {
			return err
		}
		e.Books.Portions.Put(PortionKey{Dividend: d.ID, Member: p.Member}, p)
	}
	e.Books.Dividends.Put(ledger.Number(e.Books.Dividends.Len()), d)
	return nil
}

// PortionsOf iterates over the portions of a dividend that was paid, by member.
func (s *State) PortionsOf(dividend record.ID) iter.Seq[Portion] {
	return func(yield func(Portion) bool) {
		for k, p := range s.Portions.From(PortionKey{Dividend: dividend}) {
			if k.Dividend != dividend || !yield(p) {
				return
			}
		}
	}
}
