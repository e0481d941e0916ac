package storefront

import (
	"cmp"
	"maps"
	"net/mail"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"coop/crdt/deal"
	"coop/crdt/sale"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/desk"
)

const (
	maxFieldRunes = 100
	maxNoteRunes  = 500
)

var phoneNumber = regexp.MustCompile(`^[+(]*(\d[ ()./-]*){5,20}$`)

// Request is a customer's order. Its items may have different sellers.
type Request struct {
	Items    []desk.SaleItem
	Name     string
	Contact  string // an email address or a phone number
	Note     string
	Language string
}

// form has the customer's details as they were typed.
type form struct {
	Name, Contact, Note field
	Problem             string // why the order was not sent
}

type field struct{ Value, Problem string }

// line is a product with what the customer typed for it.
type line struct {
	*product
	Quantity, From, Until string
	Problem               string
}

// readForm parses an order form, and returns the page that shows it again. The request is valid only if that page's
// form has no problem.
func (s *Site) readForm(body string, now time.Time) (Request, page) {
	l := s.language
	values, malformed := url.ParseQuery(body)
	get := func(name string) string { return text.Lines(strings.ToValidUTF8(values.Get(name), "")) }
	r := Request{Name: text.Line(get("name")), Contact: text.Line(get("contact")), Note: get("note"), Language: l.Tag}
	p := page{link: link{orderFile, l.Say("Your order has not been sent")}, Unlisted: true, Form: s.checkCustomer(r)}
	wrong, gone := cmp.Or(p.Form.Name.Problem, p.Form.Contact.Problem, p.Form.Note.Problem), false
	var blank []line
	for _, name := range slices.Sorted(maps.Keys(values)) {
		key, isQuantity := strings.CutPrefix(name, "q-")
		typed := line{s.products[key], text.Line(get(name)), get("from-" + key), get("until-" + key), ""}
		switch wanted := typed.Quantity != "" && typed.Quantity != "0"; {
		case !isQuantity:
		case typed.product == nil:
			gone = gone || wanted
		case !wanted:
			blank = append(blank, typed)
		default:
			var item desk.SaleItem
			item, typed.Problem = s.readItem(typed, now)
			r.Items, p.Lines, wrong = append(r.Items, item), append(p.Lines, typed), cmp.Or(wrong, typed.Problem)
		}
	}
	switch {
	case gone:
		p.Form.Problem = l.Say("A product is no longer available, so we removed it. Please check your order.")
	case len(r.Items) == 0:
		p.Lines, p.Form.Problem = blank, l.Say("Enter a quantity for at least one product.")
	case len(r.Items) > sale.MaxLines:
		p.Form.Problem = l.Say("This order is too long. Shorten the note or choose fewer products.")
	case wrong != "" || malformed != nil:
		p.Form.Problem = l.Say("Please check the details below and send it again.")
	}
	slices.SortStableFunc(p.Lines, func(a, b line) int { return strings.Compare(a.Title, b.Title) })
	return r, p
}

func (s *Site) checkCustomer(r Request) form {
	l := s.language
	limit := func(value string, most int) field {
		if utf8.RuneCountInString(value) > most {
			return field{value, l.Say("Please use at most {0} characters.", strconv.Itoa(most))}
		}
		return field{Value: value}
	}
	f := form{limit(r.Name, maxFieldRunes), limit(r.Contact, maxFieldRunes), limit(r.Note, maxNoteRunes), ""}
	if r.Name == "" {
		f.Name.Problem = l.Say("Please enter your name.")
	}
	address, err := mail.ParseAddress(r.Contact)
	if (err != nil || address.Address != r.Contact) && !phoneNumber.MatchString(r.Contact) {
		f.Contact.Problem = l.Say("Enter an email address or a phone number, so that we can reply.")
	}
	return f
}

func (s *Site) readItem(typed line, now time.Time) (item desk.SaleItem, problem string) {
	l, most := s.language, int64(deal.MaxCount)
	if typed.Stock != nil {
		most = min(most, *typed.Stock)
	}
	n, ok := parse.Int[int64](typed.Quantity)
	item = desk.SaleItem{Product: typed.Key, Quantity: n}
	switch {
	case typed.SoldOut():
		return item, l.Say("This has sold out. Enter 0 to order the rest.")
	case !ok || n < 1 || n > most:
		return item, l.Say("Enter a whole number up to {0}.", strconv.FormatInt(most, 10))
	case n%typed.Step != 0:
		return item, l.Say("Enter a multiple of {0}.", strconv.FormatInt(typed.Step, 10))
	case !typed.Bookable:
		return item, ""
	}
	first, badFrom := parse.TimeIn(typed.From, s.zone)
	last, badUntil := parse.TimeIn(typed.Until, s.zone)
	from, until := first.Start, last.End()
	switch item.From, item.Until = from, until; {
	case cmp.Or(badFrom, badUntil) != nil || !until.After(from):
		return item, l.Say("Enter a start and a later end.")
	case from.Before(now) || !typed.isFree(item):
		return item, l.Say("Choose a time within the available times.")
	}
	return item, ""
}

// isFree reports whether adjoining free times cover a booking.
func (p *product) isFree(item desk.SaleItem) bool {
	covered := item.From
	for _, free := range p.Free {
		if free.Count >= item.Quantity && !free.From.After(covered) && free.Until.After(covered) {
			covered = free.Until
		}
	}
	return !covered.Before(item.Until)
}
