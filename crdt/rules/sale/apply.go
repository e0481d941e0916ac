package sale

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/shelf"
)

// Env is the rest of the co-op's state, and the record that is being applied.
type Env struct {
	deal.Env
	Deals      *deal.State
	Shelf      *shelf.State
	Orders     *order.State
	Allowances *allowance.State
	Services   Services // may be nil
	Issuer     func() Issuer
}

// Services says which listings the co-op itself provides. See [Sale.Invoiced].
type Services interface{ Has(listing record.ID) bool }

// act is the context in which one record is applied.
type act struct {
	*State
	Env
	by member.Member
}

// Apply applies one record of this package's kinds. On error the caller must restore s and env.
func (s *State) Apply(env Env, by member.Member, r *record.Record) error {
	switch x := (act{s, env, by}); r.Kind {
	case KindEdit:
		return withBody(x, r, x.edit)
	case KindPublish:
		return withBody(x, r, x.publish)
	case KindOpen:
		return withBody(x, r, x.open)
	case KindReprice:
		return withBody(x, r, x.reprice)
	case KindHandOver:
		return withBody(x, r, x.handOver)
	default:
		return withBody(x, r, x.close)
	}
}

func withBody[B any](x act, r *record.Record, apply func(B) error) error {
	var body B
	if err := x.People.DecodeBody(r, &body); err != nil {
		return err
	}
	return apply(body)
}

func (x act) open(b OpenBody) error {
	front, open := x.Storefront()
	_, known := x.People.Unit(b.Unit)
	switch earlier, used := x.BySource(b.Source); {
	case used:
		return reason.New("sale/twice", earlier.By)
	case !open:
		return reason.New("storefront/none")
	case !MaySell(x.People, x.by):
		return reason.New("sale/not-member")
	case !known:
		return reason.New("unit/unknown", b.Unit)
	}
	if err := cmp.Or(checkLines(b.Lines), deal.CheckAmount(b.Amount)); err != nil {
		return err
	}
	v := Sale{
		ID: x.Act, Source: b.Source, Number: int64(x.Sales.Len()), By: x.by.ID, Time: x.Time, Unit: b.Unit,
		Amount: b.Amount, Status: Open,
	}
	for _, g := range b.Lines {
		if err := x.take(&v, front, g); err != nil {
			return err
		}
	}
	if v.Invoiced() != b.Service {
		return reason.New("sale/other-seller")
	}
	if v.Invoiced() {
		v.Amount = 0
	}
	for _, l := range x.Ledger.Levies.All() {
		if v.Own && l.Kind == ledger.LevyTrade && l.Unit == v.Unit {
			v.Levies = append(v.Levies, l)
		}
	}
	x.editHistory(v.ID, func(*History) {})
	if x.People.Has(member.CustomerBaskets) {
		if err := x.placeBaskets(&v, b); err != nil {
			return err
		}
	}
	if err := x.Allowances.CheckAdvance(x.People, x.cost(v)); err != nil {
		return err
	}
	x.codes.Put(CodeOf(v.Source), v.ID)
	x.all.Put(v.link(record.ID{}), true)
	x.put(x.Env, v)
	return nil
}

// put stores a new or changed sale, and has its seller's allowance follow.
func (s *State) put(env Env, x Sale) {
	s.Sales.Put(x.ID, x)
	s.unfinished.Delete(x.link(record.ID{}))
	if x.Status == Open || x.Due() != 0 {
		s.unfinished.Put(x.link(record.ID{}), true)
	}
	env.Allowances.Advance(env.People, s.cost(x))
}

// cost returns the value of the co-op's goods that the customer has not paid for. It does not depend on the amount,
// which the seller chooses. A basket's goods from a supplier are a cost of the settlement instead.
func (s *State) cost(x Sale) allowance.Cost {
	c := allowance.Cost{
		ID: ledger.DerivedID(x.ID, KindOpen, x.Payee), By: x.By, Cause: x.ID, Label: KindOpen, Fund: x.Payee,
		Unit: x.Unit, Time: x.Time,
	}
	if x.Status != Cancelled {
		b, billed := s.BillOf(x.ID)
		for i, l := range x.Lines {
			if !billed || !l.Goods.isOrdered() || b.Lines[i].Own {
				c.Amount += l.Value
			}
		}
		c.Amount, c.With = max(0, c.Amount-max(0, x.Paid-b.Covered)), b.coauthor()
	}
	return c
}

// MayManage reports whether m may complete, reprice and cancel x. Buyers wind up the open sales of someone who left.
func (x Sale) MayManage(people *member.State, m member.Member) bool {
	if owner, _ := people.Members.Get(x.Payee); x.Own && !(owner.Gone() && x.Status == Open) {
		return m.ID == x.Payee
	}
	return people.MayBuy(m)
}

// find returns a sale that the author may change.
func (x act) find(id record.ID) (Sale, error) {
	v, ok := x.Sales.Get(id)
	switch {
	case !ok:
		return v, reason.New("sale/none", id.Short())
	case !v.MayManage(x.People, x.by):
		return v, reason.New("sale/not-seller")
	case v.Status == Cancelled:
		return v, reason.New("sale/is-cancelled")
	}
	return v, nil
}

func (x act) reprice(b RepriceBody) error {
	v, err := x.find(b.Sale)
	if b.Was != 0 && b.Amount != v.Amount && cmp.Or(deal.CheckAmount(b.Was), deal.CheckAmount(b.Amount)) == nil {
		b.Amount = max(0, v.Amount+b.Amount-b.Was)
	}
	if err := cmp.Or(err, deal.CheckAmount(b.Amount), deal.CheckAmount(b.Was)); err != nil {
		return err
	}
	if v.Invoiced() {
		return reason.New("sale/invoiced")
	}
	if err := x.correct(&v, b); err != nil {
		return err
	}
	x.put(x.Env, v)
	return nil
}

func (x act) close(b CloseBody) error {
	if !b.Cancelled {
		return x.handOver(HandOverBody{Sale: b.Sale})
	}
	v, err := x.find(b.Sale)
	if err != nil {
		return err
	} else if b.Uncollected && v.Status == Completed {
		return reason.New("sale/is-completed")
	}
	bill, _ := x.BillOf(v.ID)
	x.editHistory(v.ID, func(h *History) { h.Amount, h.Lines, h.Handed = v.Amount, bill.Lines, v.Closed })
	v.Status, v.Closed = Cancelled, x.Time
	x.giveBack(v, b.Unordered)
	x.put(x.Env, v)
	x.rebill(v)
	return nil
}
