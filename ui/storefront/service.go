package storefront

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/service/sales"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api/ordersapi"
)

// A service is in the cart like any product. Its field q-KEY has the length if its price is for an hour, and from-KEY
// has the start. Its addresses are personal, so they are only in the order form and never in the cookie.
// A cart can have a service several times, each under its own key; see [repeatKey].

const (
	maxBookingCount = 100 // of a service that is priced by the piece
	maxAddressRunes = 200
	maxRepeats      = 5 // bookings of one service in a cart

	startLayout = "2006-01-02T15:04"
	billToField = "bill-to"
)

// booking has what a customer typed for a service, apart from its quantity or length.
type booking struct {
	StartProblem string
	Addresses    []address
}

// An address is one of the places that a service asks for.
type address struct {
	field
	Name, Label string
}

// An option is one choice in a list.
type option struct {
	Value, Label string
	Selected     bool
}

// startDay has the starts that are offered on one day.
type startDay struct {
	Label   string
	Options []option
}

// repeatKey returns the cart key for one of the bookings of a service, counted from 1.
func (p *product) repeatKey(n int) string {
	if n == 1 {
		return p.Key
	}
	return p.Key + "." + strconv.Itoa(n)
}

// addRepeats makes a service known under each of its further cart keys.
func (s *Site) addRepeats(p *product) {
	for n := 2; n <= maxRepeats; n++ {
		repeat := *p
		repeat.CartKey = p.repeatKey(n)
		s.products[repeat.CartKey] = &repeat
	}
}

// addBooking puts the service that a form's button adds into the form, under a key that neither it nor the cart uses.
// The service's own page posts a quantity and a start, and the cart's page does not. It returns a problem, or "".
func (s *Site) addBooking(form url.Values, c cart) (problem string) {
	p := s.products[form.Get("service")]
	if p == nil || p.Service == nil {
		return s.language.Say("A product is no longer available, so we removed it. Please check your order.")
	}
	quantity, start := p.usualQuantity(), ""
	if form.Get("book") == "chosen" {
		quantity, start = form.Get("q-"+p.Key), form.Get("from-"+p.Key)
		form.Del("q-" + p.Key)
	}
	for n := 1; n <= maxRepeats; n++ {
		if key := p.repeatKey(n); !form.Has("q-"+key) && c["q-"+key] == nil {
			form.Set("q-"+key, quantity)
			form.Set("from-"+key, start)
			return ""
		}
	}
	return s.language.Say("You can book a service up to {0} times at once. Please send these first.",
		strconv.Itoa(maxRepeats))
}

// leastLength returns the shortest booking of a service. One that is priced by the piece always takes that long.
func (p *product) leastLength() time.Duration { return time.Duration(p.Service.Minutes) * time.Minute }

// longestLength returns the longest booking that fits an opening time.
func (p *product) longestLength() (longest time.Duration) {
	for _, free := range p.Free {
		longest = max(longest, free.Until.Sub(free.From))
	}
	return min(longest, 24*time.Hour)
}

func formatLength(d time.Duration) string { return work.FormatMinutes(int64(d / time.Minute)) }

// length returns how long a line's booking takes. If that is not one that can be booked, it returns the least length
// and false.
func (l line) length() (time.Duration, bool) {
	least := l.leastLength()
	if !l.Service.Hourly {
		return least, true
	}
	for d := range l.lengths {
		if formatLength(d) == l.Quantity {
			return d, true
		}
	}
	return least, false
}

// lengths iterates over the least length, and the longer ones in whole steps.
func (p *product) lengths(yield func(time.Duration) bool) {
	longest := p.longestLength()
	for d := p.leastLength(); d <= longest && yield(d); {
		d = d.Truncate(sales.BookingStep) + sales.BookingStep
	}
}

// lengthOptions lists the lengths of an hourly service with their prices.
func (s *Site) lengthOptions(l line) (all []option) {
	for d := range l.lengths {
		price := s.money(l.choice(view.SaleItem{Until: time.Time{}.Add(d)}).Total(), l.product)
		label := s.language.Say("{0} h", formatLength(d)) + " · " + price
		all = append(all, option{formatLength(d), label, formatLength(d) == l.Quantity})
	}
	return all
}

// startOptions lists the starts at which a booking of the line's length fits. A chosen start that is not among them
// comes first, so that the form keeps it.
func (s *Site) startOptions(l line) (days []startDay) {
	length, _ := l.length()
	isOffered := false
	for _, free := range l.Free {
		for at := free.From.In(s.zone); !at.Add(length).After(free.Until); at = at.Add(sales.BookingStep) {
			day := s.language.Time("Monday 2 January", at)
			if len(days) == 0 || days[len(days)-1].Label != day {
				days = append(days, startDay{Label: day})
			}
			value := at.Format(startLayout)
			last := &days[len(days)-1]
			last.Options = append(last.Options, option{value, s.moment(at), value == l.From && !isOffered})
			isOffered = isOffered || value == l.From
		}
	}
	if chosen, err := parse.TimeIn(l.From, s.zone); err == nil && !isOffered {
		own := option{l.From, s.moment(chosen.Start), true}
		days = slices.Insert(days, 0, startDay{s.language.Say("Your choice"), []option{own}})
	}
	return days
}

// readBooking is [Site.readItem] for a service. It notes a problem with the start in the line, and still returns the
// item, because its price does not depend on that.
func (s *Site) readBooking(typed *line, now time.Time) (item view.SaleItem, problem string) {
	l := s.language
	item = view.SaleItem{Product: typed.CartKey, Quantity: 1}
	if typed.SoldOut() {
		return item, l.Say("No times are available. Please contact us.")
	}
	length, ok := typed.length()
	if !ok {
		return item, l.Say("Choose a length of {0} to {1} hours.", formatLength(typed.leastLength()),
			formatLength(typed.longestLength()))
	}
	if !typed.Service.Hourly {
		item.Quantity, ok = parse.Int[int64](typed.Quantity)
		if !ok || item.Quantity < 1 || item.Quantity > maxBookingCount {
			return item, l.Say("Enter a whole number up to {0}.", strconv.Itoa(maxBookingCount))
		}
	}
	start, err := parse.TimeIn(typed.From, s.zone)
	item.From = start.Start.Truncate(time.Minute)
	item.Until = item.From.Add(length)
	switch {
	case err != nil || start.WholeDay || start.Skipped:
		typed.StartProblem = l.Say("Choose a start.")
	case item.From.Before(now) || item.From.Before(typed.Free[0].From):
		earliest := s.moment(typed.Free[0].From)
		typed.StartProblem = l.Say("The earliest start is {0}. Please choose another time.", earliest)
	case !typed.isFree(view.SaleItem{From: item.From, Until: item.From.Add(time.Minute)}):
		typed.StartProblem = l.Say("We don't take bookings at that time. Please choose another.")
	case !typed.isFree(view.SaleItem{From: item.From, Until: item.Until}):
		typed.StartProblem = l.Say("This would end after we close. Please choose an earlier start.")
	}
	return item, ""
}

// readAddresses returns the addresses of a service in a form.
func (s *Site) readAddresses(p *product, values url.Values) (all []address) {
	for i, label := range p.Service.Addresses {
		name := fmt.Sprintf("address%d-%s", i+1, p.CartKey)
		typed := text.Line(strings.ToValidUTF8(values.Get(name), ""))
		a := address{s.limited(typed, maxAddressRunes), name, label}
		if typed == "" {
			a.Problem = s.language.Say("Please enter this address.")
		}
		all = append(all, a)
	}
	return all
}

// problem returns the first thing that is wrong with b, or "".
func (b booking) problem() string {
	problem := b.StartProblem
	for _, a := range b.Addresses {
		problem = cmp.Or(problem, a.Problem)
	}
	return problem
}

// choice returns what a customer asks for with an item of a service, without their details.
func (p *product) choice(item view.SaleItem) sales.BookingChoice {
	return sales.BookingChoice{
		Service: p.Key, Start: item.From, Minutes: int64(item.Until.Sub(item.From) / time.Minute),
		Hourly: p.Service.Hourly, Quantity: item.Quantity, Price: p.Minor,
	}
}

// takeBookings moves the services of a valid order from its items to its bookings.
func (s *Site) takeBookings(r Request, p page) Request {
	all := r.Items
	r.Items = nil
	for _, item := range all {
		l := p.Lines[slices.IndexFunc(p.Lines, func(l line) bool { return l.CartKey == item.Product })]
		if l.Service == nil {
			r.Items = append(r.Items, item)
			continue
		}
		choice := l.choice(item)
		choice.BillTo = p.Form.BillTo.Value
		for _, a := range l.Addresses {
			choice.Addresses = append(choice.Addresses, a.Value)
		}
		r.Bookings = append(r.Bookings, choice)
	}
	return r
}

// changedPrice says that a service no longer has the price that its form showed, or returns "".
func (s *Site) changedPrice(lines []line, values url.Values) string {
	for _, l := range lines {
		if seen := values.Get("price-" + l.CartKey); seen != "" && seen != l.Price {
			return s.language.Say("The price of {0} has changed to {1}. Please check the total and send it again.",
				l.Title, l.Label)
		}
	}
	return ""
}

// HasServices reports whether a service is among the lines of p.
func (p page) HasServices() bool {
	return slices.ContainsFunc(p.Lines, func(l line) bool { return l.Service != nil })
}

// HasGoods reports whether any line of p is not a service.
func (p page) HasGoods() bool {
	return slices.ContainsFunc(p.Lines, func(l line) bool { return l.Service == nil })
}

// OpenServices returns the services that have a time to book.
func (p page) OpenServices() []ordersapi.PublicProduct {
	return slices.DeleteFunc(slices.Clone(p.Shop.Products), func(x ordersapi.PublicProduct) bool {
		return x.Service == nil || len(x.Free) == 0
	})
}

// OnlyServices reports whether the whole site offers services and nothing else.
func (p page) OnlyServices() bool {
	all := p.Shop.Products
	return len(all) > 0 && all[0].Service != nil && all[len(all)-1].Service != nil // services come first
}
