package activity

import (
	"iter"

	"coop/crdt/record"
	"coop/crdt/shelf"
	"coop/crdt/shift"
)

func slots(a *Actor) iter.Seq[shift.Slot]       { return values(a.Shifts.Slots.All()) }
func bookings(a *Actor) iter.Seq[shelf.Booking] { return a.Shop.BookingsOf(record.ID{}) }

var (
	nameSlot = on(slots, func(_ *Actor, s shift.Slot) any {
		return shift.SlotBody{Shift: s.Key.Shift, Slot: s.Key.Number}
	})
	nameBooking = on(bookings, func(_ *Actor, b shelf.Booking) any { return shelf.BookingBody{Booking: b.ID} })
)

// shelfPrice returns one of a few prices, so that a booking often has an earlier one.
func shelfPrice(a *Actor) int64 { return 30 + 10*a.Int64N(3) }

var shopWriters = map[string]writer{
	shelf.KindStock: rarely(func(a *Actor) any {
		return shelf.StockBody{Unit: a.unit(), Lines: []shelf.StockLine{
			{Code: "oil", Name: "Oil", Per: 1, Price: shelfPrice(a), Change: a.Int64N(9), Counted: a.chance(3)},
		}}
	}),
	shelf.KindTake: func(a *Actor) any {
		return shelf.TakeBody{Lines: []shelf.TakeLine{{Code: "oil", Quantity: 1 + a.Int64N(3), Price: shelfPrice(a)}}}
	},
	shelf.KindPay:    nameBooking,
	shelf.KindRefund: rarely(nameBooking),

	shift.KindOpen: rarely(func(a *Actor) any {
		return shift.OpenBody{
			Title: "Sweep", Points: 1, Places: 1, Slots: []shift.Span{{From: a.Now, Until: a.Now + 1}},
		}
	}),
	shift.KindJoin:   nameSlot,
	shift.KindLeave:  nameSlot,
	shift.KindCancel: rarely(nameSlot),
	shift.KindConfirm: rarely(on(slots, func(a *Actor, s shift.Slot) any {
		return shift.ConfirmBody{Shift: s.Key.Shift, Slot: s.Key.Number, Attended: []record.ID{a.somebody()}}
	})),
}
