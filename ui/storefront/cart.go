package storefront

import (
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/service/sales"
	"coop/node/view"
)

// The cart is in one cookie, so the host stores nothing for a visitor. It holds the fields of the products as they were
// typed, and nothing about the customer.
const (
	cartCookie   = "cart"
	maxCartBytes = 3800 // browsers keep 4,096 bytes of a cookie
	maxTypedLen  = 24
	cartLifetime = 7 * 24 * time.Hour
)

// cart has the fields q-KEY, and from-KEY and until-KEY for a booking. Each KEY is a product's cart key.
type cart url.Values

// parseForm parses a posted form. A field that names a product by its lasting key is for the product's present order.
func (s *Site) parseForm(body string) (url.Values, error) {
	form, err := url.ParseQuery(body)
	for name, typed := range maps.Clone(form) {
		field, key, _ := strings.Cut(name, "-")
		if p := s.products[key]; p != nil && p.CartKey != key {
			delete(form, name)
			form[field+"-"+p.CartKey] = typed
		}
	}
	return form, err
}

func readCart(r *http.Request) cart {
	cookie, err := r.Cookie(cartCookie)
	if err != nil {
		return cart{}
	}
	values, _ := url.ParseQuery(cookie.Value) // what can be read stays
	return cart{}.with(values)
}

// with returns c after a form has set the quantities that it has.
func (c cart) with(form url.Values) cart {
	next := maps.Clone(c)
	for name := range form {
		key, isQuantity := strings.CutPrefix(name, "q-")
		if !isQuantity {
			continue
		}
		for _, field := range []string{name, "from-" + key, "until-" + key} {
			typed := strings.TrimSpace(form.Get(field))
			delete(next, field)
			if isWanted(form.Get(name)) && typed != "" {
				next[field] = []string{strings.ToValidUTF8(typed[:min(len(typed), maxTypedLen)], "")}
			}
		}
	}
	return next
}

func isWanted(quantity string) bool { return strings.Trim(quantity, " 0") != "" }

// save stores c in the browser, and reports whether it fits.
func (c cart) save(w http.ResponseWriter, r *http.Request) bool {
	cookie := &http.Cookie{Name: cartCookie, Value: url.Values(c).Encode(), Path: "/",
		MaxAge: int(cartLifetime.Seconds()), HttpOnly: true, Secure: r.TLS != nil, SameSite: http.SameSiteLaxMode}
	if cookie.Secure { // a copy of the site on another domain posts its forms here; the cookie authorizes nothing
		cookie.SameSite = http.SameSiteNoneMode
	}
	if len(cookie.Value) > maxCartBytes {
		return false
	}
	if len(c) == 0 {
		cookie.MaxAge = -1
	}
	if _, err := r.Cookie(cartCookie); err == nil || len(c) > 0 {
		http.SetCookie(w, cookie)
	}
	return true
}

// fill returns lines with the quantities in c. It leaves services as they are, because their pages add a booking.
func (c cart) fill(lines []line) []line {
	lines = slices.Clone(lines)
	for i, l := range lines {
		if v, key := url.Values(c), l.CartKey; v.Has("q-"+key) && l.Service == nil {
			l.Quantity = v.Get("q-" + key)
			l.From = v.Get("from-" + key)
			l.Until = v.Get("until-" + key)
			l.InCart = true
			lines[i] = l
		}
	}
	return lines
}

// bill sums up the lines of a cart.
type bill struct {
	Lines     int
	Total     string // for all currencies; empty if nothing has a price
	Estimated bool   // whether it has goods that are weighed later
	Unpriced  bool   // whether the seller has to state a price
	Digest    string // changes with anything that the customer agrees to
}

// terms returns as much of p as decides what an item costs.
func (p *product) terms() sales.Product {
	return sales.Product{
		Price: reason.Amount{N: p.Minor}, Measure: p.Measure, Weighed: p.Weighed, Bookable: p.Bookable,
		Invoiced: p.Invoiced,
	}
}

// charge returns what an item of p costs, in minor units.
func (p *product) charge(item view.SaleItem) int64 {
	if p.Service != nil {
		return p.choice(item).Total()
	}
	return p.terms().Charge(item)
}

func (s *Site) money(n int64, p *product) string {
	return s.language.FormatAmount(ledger.FormatAmount(n, member.Unit{Scale: p.Decimals}), p.Unit)
}

func (s *Site) sum(items []view.SaleItem) (b bill) {
	totals, sample := map[string]int64{}, map[string]*product{}
	var agreed []any
	for _, item := range items {
		p := s.products[item.Product]
		if p.Service != nil { // another start costs the same
			agreed = append(agreed, p.CartKey, p.charge(item))
		} else {
			agreed = append(agreed, p.CartKey, item.Quantity, item.From.Unix(), item.Until.Unix(), p.Minor,
				p.ClosesAt.Unix(), p.Pickup.Unix())
		}
		b.Estimated, b.Unpriced = b.Estimated || (p.Weighed && p.Ordered), b.Unpriced || p.Price == ""
		if p.Price != "" {
			totals[p.Unit], sample[p.Unit] = totals[p.Unit]+p.charge(item), p
		}
	}
	var parts []string
	for _, unit := range slices.Sorted(maps.Keys(totals)) {
		parts = append(parts, s.money(totals[unit], sample[unit]))
	}
	b.Lines = len(items)
	b.Total = strings.Join(parts, " + ")
	b.Digest = shortHash(fmt.Sprintln(agreed...))
	return b
}
