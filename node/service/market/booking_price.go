package market

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/internal/parse"
)

// A rateUnit is the unit in which a booking is priced.
type rateUnit int

const (
	perUnknown rateUnit = iota
	perBooking
	PerMinute
	PerHour
	perDay
	perNight
	perWeek
	perMonth
)

// rateWords has the words for each unit in Coop's languages.
var rateWords = [...]string{
	perBooking: "booking session visit appointment each item piece person buchung termin sitzung besuch stück " +
		"pauschal reserva sesión sesion visita cita unidad persona",
	PerMinute: "min mins minute minutes minuten minuto minutos",
	PerHour:   "h hr hrs hour hours std stunde stunden hora horas",
	perDay:    "d day days tag tage día días dia dias",
	perNight:  "night nights nacht nächte übernachtung übernachtungen noche noches",
	perWeek:   "wk week weeks woche wochen semana semanas",
	perMonth:  "month months monat monate mes meses",
}

// A Rate is the period that a listing's price pays for. It prices the bookings of members and customers alike.
type Rate struct {
	Unit  rateUnit
	Count int64 // of units
}

// RateOf reads what follows the slash of a price, such as "night" or "30 min".
func RateOf(per string) Rate {
	per = strings.ToLower(strings.Trim(per, " ."))
	if per == "" {
		return Rate{perBooking, 1}
	}
	word, count := strings.TrimLeft(per, "0123456789"), uint16(1)
	if word != per {
		count, _ = parse.Int[uint16](strings.TrimSuffix(per, word))
	}
	for unit, words := range rateWords {
		if count > 0 && slices.Contains(strings.Fields(words), strings.TrimSpace(word)) {
			return Rate{rateUnit(unit), int64(count)}
		}
	}
	return Rate{}
}

// Known reports whether Coop can count the periods of a booking. If not, people must check its total.
func (r Rate) Known() bool { return r.Unit != perUnknown }

// End returns when a booking ends. A last day without a time is included, unless it is the day of departure.
func (r Rate) End(from time.Time, last parse.Moment) time.Time {
	if r.Unit == perNight && last.Start.After(from) {
		return last.Start
	}
	return last.End()
}

// Periods returns how often a booking costs the price: once for each period that it begins, and at least once.
// Nights and months follow the calendar of the two times.
func (r Rate) Periods(from, until time.Time) int64 {
	const day, clockChange = 24 * time.Hour, time.Hour // a day has 25 hours when the clocks go back
	begun := func(length, period time.Duration) int64 { return int64((length-1)/period) + 1 }
	date := func(t time.Time) time.Time { return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC) }
	var units int64
	switch length := until.Sub(from); r.Unit {
	case PerMinute:
		units = begun(length, time.Minute)
	case PerHour:
		units = begun(length, time.Hour)
	case perDay:
		units = begun(length-clockChange, day)
	case perWeek:
		units = begun(length-clockChange, 7*day)
	case perNight:
		units = int64(date(until).Sub(date(from)) / day)
	case perMonth:
		months := 12*(until.Year()-from.Year()) + int(until.Month()-from.Month())
		units = int64(months)
		if until.Sub(from.AddDate(0, months, 0)) > clockChange {
			units++
		}
	default:
		return 1
	}
	return max(1, (units+r.Count-1)/r.Count)
}

// BookingRate returns the rate of a listing's deals. Unless it is bookable, a deal's count says how often its price is
// due, whatever its dates.
func BookingRate(s *coop.State, l listing.Listing) Rate {
	if stock, _ := s.Deals.Stocks.Get(l.ID); stock.Mode == deal.Bookable {
		return RateOf(l.Price.Per)
	}
	return RateOf("")
}

// listedTotal returns what a deal costs at its listing's price.
func listedTotal(s *coop.State, l listing.Listing, x deal.Deal) (reason.Amount, error) {
	price, exact := ItemPrice(s, l)
	if !exact {
		return price, reason.New("deal/no-price", l.ID)
	}
	count := x.Count * BookingRate(s, l).Periods(time.UnixMilli(x.From), time.UnixMilli(x.Until))
	total, fits := arith.MulDiv(price.N, count, 1, arith.Down)
	if !fits || total > ledger.MaxAmount {
		return price, reason.New("deal/too-dear", count, price)
	}
	return reason.Amount{N: total, Unit: price.Unit}, nil
}

// PeriodDoubt questions the listed total of a deal whose dates that total ignores, or returns nil.
func PeriodDoubt(s *coop.State, l listing.Listing, x deal.Deal) *reason.Reason {
	used := BookingRate(s, l)
	from := time.UnixMilli(x.From)
	until := time.UnixMilli(x.Until)
	periods := RateOf(l.Price.Per).Periods(from, until)
	if !used.Known() || (used.Unit == perBooking && periods > 1 && periods != x.Count) {
		return reason.New("booking/check-total", l.Title, l.Price.Per)
	}
	return nil
}
