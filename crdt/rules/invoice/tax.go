package invoice

import (
	"cmp"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// MaxRates is how many tax rates a co-op can use at once, apart from 0. It is a protocol constant.
const MaxRates = 8

// Taxed is the part of an amount that has one tax rate. Its amounts are negative on a credit note.
type Taxed struct {
	_    struct{} `cbor:",toarray"`
	Rate int64    `field:"1"` // in millionths
	Net  int64    `field:"2"`
	Tax  int64    `field:"3"`
}

// Gross returns the amount with its tax.
func (t Taxed) Gross() int64 { return t.Net + t.Tax }

// Share returns the part of t that belongs to part minor units of an invoice's total.
func (t Taxed) Share(part, total int64) Taxed {
	tax := scale(t.Tax, part, total)
	return Taxed{Rate: t.Rate, Net: scale(t.Gross(), part, total) - tax, Tax: tax}
}

// Including takes the tax out of an amount that includes it.
func Including(gross, rate int64) Taxed {
	tax := scale(gross, rate, arith.Million+rate)
	return Taxed{Rate: rate, Net: gross - tax, Tax: tax}
}

func abs(n int64) int64 { return max(n, -n) }

func inRange(n int64) bool { return -ledger.MaxAmount <= n && n <= ledger.MaxAmount }

// scale returns n×a/b, or 0 if b is 0. It rounds halves away from zero, so that a credit note mirrors its invoice. A
// result beyond [ledger.MaxAmount] is only just beyond it, so that sums cannot overflow before they are checked.
func scale(n, a, b int64) int64 {
	size, ok := arith.MulDiv(abs(n), abs(a), abs(b), arith.HalfUp)
	if !ok || size > ledger.MaxAmount {
		size = ledger.MaxAmount + 1
	}
	return size * int64(cmp.Compare(n, 0)*cmp.Compare(a, 0)*cmp.Compare(b, 0))
}

// TaxesIn divides a total by rate, given the parts of a split that are tax. What their rounding cannot explain has the
// rate 0. It returns nil if there are no such parts.
func TaxesIn(split category.Split, total int64) (all []Taxed) {
	var rounding int64
	for _, p := range split {
		if rate, _ := p.Category.TaxRate(); rate > 0 {
			t := Taxed{Rate: rate, Net: scale(p.Amount, arith.Million, rate), Tax: p.Amount}
			all, total, rounding = append(all, t), total-t.Gross(), rounding+2*arith.Million/rate
		}
	}
	slices.SortFunc(all, func(a, b Taxed) int { return cmp.Compare(a.Rate, b.Rate) })
	switch {
	case len(all) == 0 && slices.Contains(split, category.Part{Category: category.ZeroRated}):
		return []Taxed{{Net: total}}
	case len(all) == 0:
	case abs(total) <= rounding:
		all[0].Net += total
	default:
		all = slices.Insert(all, 0, Taxed{Net: total})
	}
	return all
}

// TaxesOf divides the total of a version by rate, the lowest first. It is empty if the version states no tax.
func (s *State) TaxesOf(v Invoice) []Taxed {
	if v.Withdrawn {
		v.Record = v.Previous
	}
	all, _ := s.taxes.Get(v.Record)
	return all
}

// fits reports whether t can be one of the stated parts of a total. It has the total's sign, and its tax follows from
// its rate, apart from the rounding that [TaxesIn] allows.
func (t Taxed) fits(total int64, parts int) bool {
	within := func(n int64) bool { return min(total, 0) <= n && n <= max(total, 0) }
	return within(t.Net) && within(t.Tax) && abs(t.Tax-scale(t.Net, t.Rate, arith.Million)) <= int64(2*parts+1)
}

// putTaxes stores the taxes of the version v that the act makes.
func (x act) putTaxes(v Invoice, all []Taxed) error {
	if len(all) == 0 {
		return nil
	}
	rest, invalid := v.Sum().Total, reason.New("tax/parts")
	for i, t := range all {
		if i > MaxRates || (i > 0 && t.Rate <= all[i-1].Rate) || !inRange(t.Net) || !inRange(t.Tax) {
			return invalid
		}
		if (t.Rate != 0 || t.Tax != 0) && x.Categories.Check(category.TaxAt(t.Rate)) != nil {
			return reason.New("tax/unknown-rate", category.Percent(t.Rate))
		}
		if x.record.Kind == KindEnter && !t.fits(v.Sum().Total, len(all)) {
			return invalid
		}
		rest -= t.Gross()
	}
	switch {
	case rest != 0:
		return invalid
	case v.IsDirect() && (v.Direct.Category == "" || v.Direct.Category.IsTax()):
		return reason.New("tax/no-category")
	}
	x.taxes.Put(x.record.ID, all)
	return nil
}

// splitOf divides a new payment of v between its category and its taxes. Afterwards, the tax of all its payments is in
// proportion to what they have posted, so the roundings of corrections and late approvals never add up.
func (s *State) splitOf(env Env, v Invoice, p ledger.Payment) (split category.Split) {
	taxes := s.TaxesOf(v)
	if len(taxes) == 0 {
		return category.Whole(v.Direct.Category, p.Amount)
	}
	sign := func(p ledger.Payment) int64 {
		if env.Ledger.IsFund(env.People, p.To) == v.Direct.Issued {
			return 1
		}
		return -1
	}
	posted, booked := sign(p)*p.Amount, map[category.Code]int64{}
	for l := range table.Linked(s.payments, v.ID) {
		earlier, _ := env.Ledger.Payments.Get(l.ID)
		booking, _ := env.Bank.Bookings.Get(l.ID)
		posted += sign(earlier) * earlier.Amount
		for _, part := range booking.Split {
			booked[part.Category] += sign(earlier) * part.Amount
		}
	}
	split = category.Whole(v.Direct.Category, p.Amount)
	for _, t := range taxes {
		code := category.TaxAt(t.Rate)
		n := sign(p) * (t.Share(posted, v.Direct.Total).Tax - booked[code])
		split[0].Amount -= n
		split = append(split, category.Part{Category: code, Amount: n})
	}
	return slices.DeleteFunc(split, func(p category.Part) bool { return p.Amount == 0 })
}
