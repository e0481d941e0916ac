package storefront

import (
	"cmp"
	"errors"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"coop/ui/api/ordersapi"
)

const maxFormBytes = 8 << 10

// ErrTooFrequent means that a customer's address has sent too many orders.
var ErrTooFrequent = errors.New("storefront: too many orders")

// Host has the functions that serve customers. Customers never see their errors, which could name a member.
type Host struct {
	// Take stores a valid order. If it fails, the customer is asked to try later. Orders with the same
	// [Request.Receipt] are one order that was sent twice.
	Take func(*http.Request, Request) error
	// Receipts returns the parts of the order that has a key. Without it, customers get no receipt.
	Receipts func(r *http.Request, key string) []ordersapi.PublicReceipt
	// Cancel asks the sellers to cancel those parts that still can be. Without it, every cancellation is refused.
	Cancel func(r *http.Request, key string) error
	// CancelPart replaces Cancel. It is for the part that has a reference or, if that is empty, for all.
	CancelPart func(r *http.Request, key, reference string) error
}

// cancel reports whether the sellers are asked to cancel what a posted form names.
func (h Host) cancel(r *http.Request, key string) bool {
	part := r.URL.Query().Get("part")
	if h.CancelPart != nil {
		return h.CancelPart(r, key, part) == nil
	}
	return h.Cancel != nil && part == "" && h.Cancel(r, key) == nil
}

// Hosted is [Host.Handler] for a host that only takes orders.
func Hosted(content ordersapi.PublicSiteResponse, photos Photos, take func(*http.Request, Request) error) http.Handler {
	return Host{Take: take}.Handler(content, photos)
}

// Handler returns the site with its cart, its order form and its receipts.
func (h Host) Handler(content ordersapi.PublicSiteResponse, photos Photos) http.Handler {
	s := New(content, photos)
	if !content.Hosted {
		return s
	}
	s.action, s.cartLink = orderFile, cartFile
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name := cmp.Or(strings.TrimPrefix(r.URL.Path, "/"), indexFile)
		shared, isPage := s.pages[name]
		switch c := readCart(r); {
		case r.Method == http.MethodPost && name == orderFile:
			s.serveForm(w, r, h, c)
		case name == receiptFile && h.Receipts != nil:
			s.serveReceipt(w, r, h)
		case name == cartFile:
			s.serveCart(w, r, c, url.Values{}, "")
		case isPage && len(c) > 0 && r.Method == http.MethodGet:
			request, _ := s.readValues(url.Values(c), time.Now())
			p := *shared
			p.Lines, p.Cart = c.fill(p.Lines), s.sum(request.Items)
			s.servePrivate(w, http.StatusOK, p.template, p)
		default:
			w.Header().Set("Vary", "Cookie")
			s.ServeHTTP(w, r)
		}
	})
}

// servePrivate renders a page for one visitor.
func (s *Site) servePrivate(w http.ResponseWriter, status int, template string, p page) {
	b, err := s.render(template, p)
	w.Header().Set("Cache-Control", "no-store")
	respond(w, status, ".html", b, err)
}

// serveCart shows the cart with the details that were typed into form, which are not checked yet.
func (s *Site) serveCart(w http.ResponseWriter, r *http.Request, c cart, form url.Values, problem string) {
	for name, typed := range c {
		form[name] = typed
	}
	request, p := s.readValues(form, time.Now())
	p.Title = s.language.Say("Your cart")
	p.Form.Name.Problem = ""
	p.Form.Contact.Problem = ""
	p.Form.Problem = cmp.Or(problem, p.Notice)
	for n, l := range p.Lines {
		if l.From == "" { // a service that was just added
			p.Lines[n].StartProblem = ""
		}
		for i := range l.Addresses {
			l.Addresses[i].Problem = ""
		}
	}
	if len(p.Lines) == 0 || (request.Items == nil && !p.hasProblems()) {
		p.Lines = nil
	}
	p.Token = tokenOf(form)
	s.dropGone(c).save(w, r)
	s.servePrivate(w, http.StatusOK, "order", p)
}

// dropGone returns c without the products that are no longer offered.
func (s *Site) dropGone(c cart) cart {
	gone := url.Values{}
	for name := range c {
		if key, ok := strings.CutPrefix(name, "q-"); ok && s.products[key] == nil {
			gone.Set(name, "")
		}
	}
	return c.with(gone)
}

// serveForm changes the cart if the form's button leads to a page, and otherwise takes it as an order.
func (s *Site) serveForm(w http.ResponseWriter, r *http.Request, h Host, c cart) {
	body, unread := io.ReadAll(http.MaxBytesReader(w, r.Body, maxFormBytes))
	form, _ := s.parseForm(string(body))
	if form.Has("copy") { // its page could not show the cart, so an empty field removes nothing
		maps.DeleteFunc(form, func(_ string, typed []string) bool { return typed[0] == "" })
	}
	if key := form.Get("remove"); key != "" {
		if p := s.products[key]; p != nil {
			key = p.CartKey
		}
		form.Set("q-"+key, "")
		form.Set("go", cartFile)
	}
	if to := form.Get("add"); to != "" { // a product's button adds one if no quantity was typed
		_, key, _ := strings.Cut(to, "#")
		if p := s.products[key]; p != nil && form.Get("q-"+p.CartKey) == "" && c["q-"+p.CartKey] == nil {
			form.Set("q-"+p.CartKey, p.usualQuantity())
		}
		form.Set("go", to)
	}
	var problem string
	if form.Has("book") {
		problem = s.addBooking(form, c)
		form.Set("go", cartFile)
	}
	if !form.Has("go") || unread != nil {
		s.serveOrder(w, r, h, string(body), unread, c)
		return
	}
	next := c.with(form)
	file, key, _ := strings.Cut(form.Get("go"), "#")
	_, changed := s.readValues(url.Values(cart{}.with(form)), time.Now())
	switch _, known := s.pages[file]; {
	case !next.save(w, r):
		s.serveCart(w, r, c, url.Values{},
			s.language.Say("This order is too long. Shorten the note or choose fewer products."))
	case form.Has("name") || problem != "": // a redirect would lose what was typed
		maps.DeleteFunc(form, func(name string, _ []string) bool { return !isDetail(name) })
		s.serveCart(w, r, next, form, problem)
	case !known || changed.hasProblems():
		http.Redirect(w, r, cartFile, http.StatusSeeOther)
	case s.products[key] != nil:
		http.Redirect(w, r, file+"#"+s.products[key].Key, http.StatusSeeOther)
	default:
		http.Redirect(w, r, file, http.StatusSeeOther)
	}
}

// isDetail reports whether a field of the order form is one that the cart does not keep.
func isDetail(name string) bool {
	return strings.HasPrefix(name, "address") ||
		slices.Contains([]string{"name", "contact", "note", "token", billToField}, name)
}

func (s *Site) serveOrder(w http.ResponseWriter, r *http.Request, h Host, body string, unread error, c cart) {
	request, p := s.readForm(body, time.Now())
	l, status := s.language, http.StatusBadRequest
	if unread != nil {
		status = http.StatusRequestEntityTooLarge
		p.Form.Problem = l.Say("This order is too long. Shorten the note or choose fewer products.")
	}
	posted, _ := url.ParseQuery(body)
	next := thanksFile
	p.Token = tokenOf(posted)
	if h.Receipts != nil {
		request.Receipt = receiptKey(posted)
		next = receiptFile + "?key=" + request.Receipt
	}
	thank := func() { // reloading the next page does not order again
		sent, _ := s.parseForm(body)
		for name := range sent {
			sent.Set(name, "")
		}
		s.dropGone(c).with(sent).save(w, r)
		http.Redirect(w, r, next, http.StatusSeeOther)
	}
	if h.Receipts != nil && posted.Has("token") && h.Receipts(r, request.Receipt) != nil {
		thank() // even if its goods have sold out since
		return
	}
	if p.Form.Problem == "" {
		switch err := h.Take(r, request); {
		case err == nil:
			thank()
			return
		case errors.Is(err, ErrTooFrequent):
			status = http.StatusTooManyRequests
			p.Form.Problem = l.Say("Too many orders have come from your network. Please try again in an hour.")
		default:
			status = http.StatusServiceUnavailable
			p.Form.Problem = l.Say("We can't take this order right now. Please try again later or contact us.")
		}
	}
	s.servePrivate(w, status, "order", p)
}

func (s *Site) serveReceipt(w http.ResponseWriter, r *http.Request, h Host) {
	key, l := r.URL.Query().Get("key"), s.language
	p := page{link: link{receiptFile + "?key=" + url.QueryEscape(key), l.Say("Thank you for your order")},
		Unlisted: true}
	status := http.StatusOK
	if r.Method == http.MethodPost {
		if h.cancel(r, key) {
			http.Redirect(w, r, p.File, http.StatusSeeOther)
			return
		}
		status = http.StatusConflict
		p.Form.Problem = l.Say("This order can no longer be cancelled here. Please contact us.")
	}
	if p.Receipts = h.Receipts(r, key); p.Receipts == nil {
		p.Title = l.Say("Order not found")
		p.Text = l.Say("Check that the link is complete. It works for 45 days after you order.") + "\n\n" +
			l.Say("The link of a booking works until 30 days after it is paid or cancelled.")
		s.servePrivate(w, http.StatusNotFound, "notice", p)
		return
	}
	slices.SortStableFunc(p.Receipts, func(a, b ordersapi.PublicReceipt) int { return a.Pickup.Compare(b.Pickup) })
	if invoice, ok := p.invoicePage(r.URL.Query().Get("invoice")); ok {
		s.servePrivate(w, status, "invoice", invoice)
		return
	}
	if p.IsOneJob() {
		p.Title = p.Receipts[0].Job.Title
	} else if p.Receipts[0].Status != "received" {
		p.Title = l.Say("Your order")
	}
	s.servePrivate(w, status, "receipt", p)
}
