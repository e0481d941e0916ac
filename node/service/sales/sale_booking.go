package sales

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/ledger"
	"coop/internal/alphabet"
	"coop/node/view"
)

// A booking is a customer's request for a service. It goes to the planners, and becomes a job instead of a sale.

const (
	// BookingStep is the time between two starts that the storefront offers.
	BookingStep = 30 * time.Minute

	bookableDays = 28 // from the end of a service's notice
)

// Planners takes the place of a [Product.Seller] for a booking.
var Planners = ledger.PartyOf(client.PlannerRole)

// ServiceKey is like [Product.Key] for a service.
func ServiceKey(service record.ID) string {
	return ledger.PartyOf(service, "service").String()[:productKeyLen]
}

// PublicServices returns the committed services that customers can book, by title. Withdrawing one does not wait for
// the tellers.
func PublicServices(s *coop.State) (all []client.Service) {
	for id, service := range s.Committed.Clients.Services.All() {
		if pending, _ := s.Clients.Services.Get(id); !service.Offer.Withdrawn && !pending.Offer.Withdrawn {
			all = append(all, service)
		}
	}
	slices.SortStableFunc(all, func(a, b client.Service) int { return alphabet.Compare(a.Offer.Title, b.Offer.Title) })
	return all
}

// OpenTimes returns the periods within which a service can be booked, earliest first. They keep its notice, and each is
// long enough for its least length. Opening hours that overlap or adjoin are one period.
func OpenTimes(o client.Offer, now time.Time, zone *time.Location) []FreeTime {
	earliest := now.Add(time.Duration(o.Notice) * time.Minute)
	openings := slices.SortedFunc(slices.Values(o.Openings), func(a, b client.Opening) int {
		return cmp.Compare(a.From, b.From)
	})
	var all []FreeTime
	first := bank.DayOf(earliest.In(zone))
	for day := first; day < first+bookableDays; day++ {
		for _, opening := range openings {
			if opening.Weekdays&(1<<client.Weekday(day)) == 0 {
				continue
			}
			next := FreeTime{view.LocalTime(day, opening.From, zone), view.LocalTime(day, opening.Until, zone), 1}
			switch last := len(all) - 1; {
			case last < 0 || next.From.After(all[last].Until):
				all = append(all, next)
			case next.Until.After(all[last].Until):
				all[last].Until = next.Until
			}
		}
	}
	for i := range all {
		for all[i].From.Before(earliest) {
			all[i].From = all[i].From.Add(BookingStep)
		}
	}
	least := time.Duration(o.Least) * time.Minute
	return slices.DeleteFunc(all, func(t FreeTime) bool { return t.Until.Sub(t.From) < least })
}

// BookingChoice is a customer's order of one service in the storefront, at the price that it showed.
type BookingChoice struct {
	Service   string // its [ServiceKey]
	Start     time.Time
	Minutes   int64
	Quantity  int64 // unused if the price is for an hour
	Hourly    bool
	Price     int64 // minor units
	Addresses []string
	BillTo    string // see [view.Booking]
}

func (c BookingChoice) charge() client.Charge {
	if c.Hourly {
		return client.Charge{Hourly: true, Quantity: c.Minutes, Price: c.Price}
	}
	return client.Charge{Quantity: c.Quantity, Price: c.Price}
}

// Total returns what the job will cost, in minor units.
func (c BookingChoice) Total() int64 { return c.charge().Total() }

// Booking returns c as the planners get it. It fails if the service has been withdrawn.
func (c BookingChoice) Booking(s *coop.State) (*view.Booking, error) {
	all := PublicServices(s)
	i := slices.IndexFunc(all, func(service client.Service) bool { return ServiceKey(service.ID) == c.Service })
	if i < 0 {
		return nil, reason.New("service/none", c.Service)
	}
	if c.Total() < 0 {
		return nil, reason.New("job/charge", client.MaxQuantity)
	}
	offer := all[i].Offer
	start := c.Start.In(view.ZoneOf(s.Committed.People))
	b := &view.Booking{
		Service: all[i].ID, Title: offer.Title, Unit: offer.Unit, Notice: offer.Notice,
		Day: bank.DayOf(start), Start: view.MinuteOfDay(start), Minutes: c.Minutes,
		Charge: c.charge(), Addresses: c.Addresses, BillTo: c.BillTo,
	}
	b.Charge.Tax = offer.Tax
	return b, nil
}
