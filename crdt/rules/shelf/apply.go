package shelf

import (
	"cmp"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

// maxStock bounds the magnitude of an item's quantity and shrinkage, so that sums cannot overflow.
const maxStock = 1000 * order.MaxQuantity

// act is the context in which one record is applied.
type act struct {
	*State
	people     *member.State
	accounts   *ledger.State
	allowances *allowance.State
	by         member.Member
	r          *record.Record
}

// ApplyIn applies one record of this package by the member by. After an error, the caller must discard
// the changes to s and env.
func (s *State) ApplyIn(env order.Env, by member.Member, r *record.Record) error {
	a := act{s, env.People, env.Ledger, env.Allowances, by, r}
	switch r.Kind {
	case KindStock:
		return a.stock()
	case KindTake:
		return a.take()
	}
	var body BookingBody
	if err := a.people.DecodeBody(r, &body); err != nil {
		return err
	}
	b, ok := s.Bookings.Get(body.Booking)
	switch {
	case !ok:
		return reason.New("shelf/no-booking", body.Booking.Short())
	case b.Status == Reversed:
		return reason.New("shelf/reversed")
	case r.Kind == KindRefund && body.Empties != 0:
		return a.refundEmpties(b, body)
	case r.Kind == KindRefund:
		return a.refund(b)
	case b.By != by.ID:
		return reason.New("shelf/of-another", b.By)
	case b.Status == Paid:
		return reason.New("shelf/paid")
	}
	return a.pay(b)
}

func (a act) stock() error {
	var b StockBody
	if err := a.people.DecodeBody(a.r, &b); err != nil {
		return err
	}
	if err := checkLineCount(len(b.Lines)); err != nil {
		return err
	}
	fund := cmp.Or(b.Fund, a.people.Coop)
	switch _, known := a.people.Unit(b.Unit); {
	case !a.people.MayBuy(a.by):
		return reason.New("shelf/not-buyer")
	case !known:
		return reason.New("unit/unknown", b.Unit)
	case !a.accounts.IsFund(a.people, fund):
		return reason.New("shelf/no-fund", fund)
	case a.Sources.Has(b.Source):
		return reason.New("shelf/surplus-added")
	case b.Source != record.ID{}:
		a.Sources.Put(b.Source, true)
	}
	for _, l := range b.Lines {
		if err := a.stockLine(l, b.Unit, fund); err != nil {
			return err
		}
	}
	return nil
}

func (a act) stockLine(l StockLine, unit string, fund record.ID) error {
	if err := l.check(); err != nil {
		return err
	}
	item, known := a.Items.Get(ItemID(l.Code))
	sameMeasure := known && item.Unit == unit && item.Per == l.Per
	if l.StockOnly && sameMeasure {
		l.Name = item.Name
		l.Price = item.Price
		fund = item.Fund
	}
	if sameMeasure && (l.Counted || l.Change > 0) && a.former.Has(ItemID(l.Code)) {
		a.former.Put(ItemID(l.Code), Item{})
	}
	switch {
	case l.Remove:
		if known && a.people.Has(member.ShopEdits) {
			a.former.Put(ItemID(l.Code), item)
		}
		a.Items.Delete(ItemID(l.Code))
		return nil
	case !known && a.Items.Len() >= MaxItems:
		return reason.New("shelf/full", MaxItems)
	case !known:
		item = Item{Unit: unit, Per: l.Per, Price: l.Price, Previous: l.Price}
	case !sameMeasure && !l.Remeasure:
		return reason.New("shelf/other-measure", item.Name)
	case !sameMeasure:
		a.former.Put(ItemID(l.Code), item)
		if item.Per != l.Per { // pieces cannot be converted to grams
			item.Quantity, item.Shrinkage = l.Change, 0
			l.Counted = true
		}
		item.Unit, item.Per, item.Price, item.Previous = unit, l.Per, l.Price, l.Price
	case item.Price != l.Price:
		item.Previous, item.Price = item.Price, l.Price
	case (l.Counted || l.Change > 0) && a.people.Has(member.LapsingPrices):
		item.Previous = item.Price
	}
	item.Code = l.Code
	item.Name = l.Name
	item.Fund = fund
	if l.Counted {
		item.Shrinkage = clamp(item.Shrinkage + item.Quantity - l.Change)
		item.Quantity = 0
	}
	a.addStock(item, l.Change)
	return nil
}

func clamp(n int64) int64 { return min(max(n, -maxStock), maxStock) }

func (s *State) addStock(item Item, quantity int64) {
	item.Quantity = clamp(item.Quantity + quantity)
	s.Items.Put(ItemID(item.Code), item)
}

// Price returns the booking that the lines would make, without its ID, author and status. It also
// reports whether a signed price is out of date, in which case the current one is used.
func (s *State) Price(lines []TakeLine) (b Booking, outdated bool, err error) {
	if err := checkLineCount(len(lines)); err != nil {
		return b, false, err
	}
	for i, l := range lines {
		item, err := s.itemAsSigned(l)
		switch {
		case err != nil:
			return b, false, err
		case l.Quantity < 1 || l.Quantity > order.MaxQuantity:
			return b, false, reason.New("shelf/quantity", item.Name)
		case i > 0 && (item.Unit != b.Unit || item.Fund != b.Fund):
			return b, false, reason.New("shelf/mixed", item.Name)
		case l.Price != item.Price && l.Price != item.Previous:
			l.Price, outdated = item.Price, true
		}
		charge, ok := arith.MulDiv(l.Quantity, l.Price, item.Per, arith.HalfUp)
		if !ok || charge > ledger.MaxAmount-b.Total {
			return b, false, reason.New("shelf/quantity", item.Name)
		}
		b.Unit = item.Unit
		b.Fund = item.Fund
		b.Total = b.Total + charge
		b.Lines = append(b.Lines, Taken{
			Code: item.Code, Name: item.Name, Per: item.Per, Quantity: l.Quantity, Price: l.Price, Charge: charge,
		})
	}
	return b, outdated, nil
}

// itemAsSigned returns the item that a line names, in the unit and measure in which the member saw it.
func (s *State) itemAsSigned(l TakeLine) (Item, error) {
	item, known := s.Items.Get(ItemID(l.Code))
	former, changed := s.former.Get(ItemID(l.Code))
	signed := func(i Item) bool { return l.Per != 0 && l.Per == i.Per && l.Unit == i.Unit }
	switch {
	case signed(item), known && !changed && l.Per == 0 && l.Unit == "":
		return item, nil
	case signed(former):
		return former, nil
	case known:
		return item, reason.New("shelf/measure-changed", item.Name)
	}
	return item, reason.New("shelf/no-item", l.Code)
}

func (a act) take() error {
	var body TakeBody
	if err := a.people.DecodeBody(a.r, &body); err != nil {
		return err
	}
	b, outdated, err := a.Price(body.Lines)
	if err != nil {
		return err
	}
	b.ID, b.By, b.Time, b.Rank, b.Status = a.r.ID, a.by.ID, a.r.Time, int64(a.people.Acts), Unpaid
	a.moveStock(b, -1)
	if !outdated && a.pay(b) == nil {
		return nil
	}
	if len(slices.Collect(a.UnpaidOf(a.by.ID))) >= MaxUnpaid {
		return reason.New("shelf/many-unpaid", MaxUnpaid)
	}
	a.putBooking(b)
	return nil
}

// moveStock adds sign times a booking's quantities to the items that are still on the shelf.
func (s *State) moveStock(b Booking, sign int64) {
	for _, l := range b.Lines {
		if item, ok := s.Items.Get(ItemID(l.Code)); ok && item.Per == l.Per {
			s.addStock(item, sign*l.Quantity)
		}
	}
}

// pay charges a booking and stores it as paid. On error nothing changes.
func (a act) pay(b Booking) error {
	err := a.accounts.PostDerived(a.people, ledger.Derived{
		Cause: b.ID, Label: TakeLabel, Party: b.By, By: a.by.ID, From: b.By, To: b.Fund, Unit: b.Unit,
		Amount: b.Total, Time: a.r.Time,
	})
	if err == nil {
		b.Status = Paid
		a.putBooking(b)
	}
	return err
}

func (a act) refund(b Booking) error {
	switch {
	case !a.people.MayBuy(a.by):
		return reason.New("shelf/not-buyer")
	case b.By == a.by.ID:
		return reason.New("shelf/own-refund")
	}
	refund := ledger.Derived{
		Cause: b.ID, Label: RefundLabel, Party: b.By, By: a.by.ID, From: b.Fund, To: b.By, Unit: b.Unit,
		Time: a.r.Time,
	}
	if b.Status == Paid {
		refund.Amount = b.Total
	}
	for _, e := range a.EmptiesOf(a.allowances, b.ID) {
		if c, _ := a.allowances.Costs.Get(e.ID); c.Status == allowance.Waiting { // it may never be paid
			return reason.New("order/refund-waits", b.By)
		}
		refund.Amount = max(0, refund.Amount-e.Amount)
	}
	b.Status = Reversed
	a.putBooking(b)
	a.moveStock(b, 1)
	return a.allowances.Spend(a.people, a.accounts, refund, 0)
}
