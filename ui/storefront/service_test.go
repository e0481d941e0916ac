package storefront

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/node/service/sales"
	"coop/ui/api/ordersapi"
)

// cleaners offers two services from 08:00 to 12:00 in Berlin, on 5 and 7 January 2099.
func cleaners() ordersapi.PublicSiteResponse {
	monday := time.Date(2099, 1, 5, 7, 0, 0, 0, time.UTC)
	p := ordersapi.PublicProduct{Unit: "euro", Decimals: 2, Step: 1, Bookable: true}
	for _, from := range []time.Time{monday, monday.AddDate(0, 0, 2)} {
		p.Free = append(p.Free, ordersapi.FreeTime{From: from, Until: from.Add(4 * time.Hour), Count: 1})
	}
	clean, cargo := p, p
	clean.Key, clean.Title = "clean", "Cleaning"
	clean.Price, clean.Minor, clean.Label = "24.00", 2400, "€24.00 per hour"
	clean.Service = &ordersapi.PublicService{Hourly: true, Minutes: 120, Addresses: []string{"Address"}}
	cargo.Key, cargo.Title = "cargo", "Cargo"
	cargo.Price, cargo.Minor, cargo.Label = "18.00", 1800, "€18.00"
	cargo.Service = &ordersapi.PublicService{Minutes: 60, Addresses: []string{"Pickup", markup}}
	return ordersapi.PublicSiteResponse{
		Hosted: true, Language: "en", TimeZone: "Europe/Berlin", Name: "Spoke",
		Products: []ordersapi.PublicProduct{cargo, clean},
	}
}

const cleaning = "q-clean=3:30&from-clean=2099-01-05T08:00&address1-clean=7+Quarry+Hill"

func TestServiceOffersOnlyStartsThatFit(t *testing.T) {
	h := Hosted(cleaners(), nil, nil)
	mondayStarts := func(page string) (all []string) {
		for _, m := range regexp.MustCompile(`value="2099-01-05T([\d:]+)"`).FindAllStringSubmatch(page, -1) {
			all = append(all, m[1])
		}
		return all
	}
	page := call(t, h, "GET", "/product-clean.html", "", 200, "2:00 h · €48.00", "4:00 h · €96.00", "Wednesday 7")
	if got := mondayStarts(page); !slices.Equal(got, []string{"08:00", "08:30", "09:00", "09:30", "10:00"}) {
		t.Errorf("two hours can start at %v", got)
	}
	for _, unwanted := range []string{"Tuesday", "1:30 h", "4:30 h"} {
		if strings.Contains(page, unwanted) {
			t.Errorf("the page offers %s", unwanted)
		}
	}
	if got := mondayStarts(call(t, h, "POST", "/order", cleaning, 400)); !slices.Equal(got, []string{"08:00", "08:30"}) {
		t.Errorf("three and a half hours can start at %v", got)
	}

	closed := cleaners()
	closed.Products[1].Free = nil
	h = Hosted(closed, nil, nil)
	call(t, h, "GET", "/product-clean.html", "", 200, "No times are available")
	call(t, h, "POST", "/order", cleaning+customer, 400, "No times are available", "7 Quarry Hill")
}

func TestBookingExplainsEachMistakeAndKeepsTheTyping(t *testing.T) {
	h := Hosted(cleaners(), nil, func(_ *http.Request, r Request) error {
		t.Errorf("took %+v", r)
		return nil
	})
	for mistake, want := range map[string][]string{ // the first value of a field counts
		"from-clean=2099-01-06T09:00": {"take bookings at that time", `value="2099-01-06T09:00" selected`, "€84.00"},
		"from-clean=2099-01-05T09:00": {"end after we close", `value="2099-01-05T09:00" selected`},
		"from-clean=2099-01-04T09:00": {"The earliest start is Monday 5 January, 08:00"},
		"from-clean=2099-01-05":       {"Choose a start."},
		"from-clean=soon":             {"Choose a start."},
		"q-clean=1:00":                {"Choose a length of 2:00 to 4:00 hours."},
		"price-clean=20.00":           {"The price of Cleaning has changed to €24.00 per hour", `value="3:30" selected`},

		"q-cargo=101&from-cargo=2099-01-05T08:00":                     {"up to 100"},
		"q-cargo=1&from-cargo=2099-01-05T08:00&address1-cargo=A+Road": {"Please enter this address.", "A Road"},
		"bill-to=" + strings.Repeat("x", 201):                         {"at most 200"},
	} {
		body := mistake + "&" + cleaning + customer + "&note=Cat&bill-to=Quill+Ltd"
		call(t, h, "POST", "/order", body, 400, append(want, "7 Quarry Hill", "Zelda", "z@example.org", "Cat")...)
	}
}

func TestEachServiceInACartIsOneBooking(t *testing.T) {
	content := cleaners()
	content.Products = append(content.Products, bakery().Products[0])
	var taken Request
	h := Hosted(content, nil, func(_ *http.Request, r Request) error {
		taken = r
		return nil
	})
	const cargo = "&q-cargo=2&from-cargo=2099-01-07T11:00&address1-cargo=Mill&address2-cargo=Dock"
	call(t, h, "POST", "/order", cleaning+cargo+"&q-bread=1&bill-to=Quill+Ltd"+customer, 303)
	for i := range taken.Bookings {
		taken.Bookings[i].Start = taken.Bookings[i].Start.UTC()
	}
	want := []sales.BookingChoice{
		{Service: "cargo", Start: time.Date(2099, 1, 7, 10, 0, 0, 0, time.UTC), Minutes: 60, Quantity: 2, Price: 1800,
			Addresses: []string{"Mill", "Dock"}, BillTo: "Quill Ltd"},
		{Service: "clean", Start: time.Date(2099, 1, 5, 7, 0, 0, 0, time.UTC), Minutes: 210, Quantity: 1, Price: 2400,
			Hourly: true, Addresses: []string{"7 Quarry Hill"}, BillTo: "Quill Ltd"},
	}
	if !reflect.DeepEqual(taken.Bookings, want) || len(taken.Items) != 1 {
		t.Errorf("took %+v", taken)
	}
}

func TestCartHoldsSeveralBookingsOfOneService(t *testing.T) {
	var taken Request
	h := Hosted(cleaners(), nil, func(_ *http.Request, r Request) error {
		taken = r
		return nil
	})
	var cookies []*http.Cookie
	post := func(body string) string {
		w, r := httptest.NewRecorder(), httptest.NewRequest("POST", "/order", strings.NewReader(body))
		for _, c := range cookies {
			r.AddCookie(c)
		}
		h.ServeHTTP(w, r)
		cookies = w.Result().Cookies()
		return w.Body.String()
	}
	const monday, wednesday = "2099-01-05T08:00", "2099-01-07T11:00"
	post("book=chosen&service=cargo&q-cargo=1&from-cargo=" + monday)
	post("book=chosen&service=cargo&q-cargo=2&from-cargo=" + wednesday)
	const form = "q-cargo=1&from-cargo=" + monday + "&address1-cargo=Mill&address2-cargo=Dock" +
		"&q-cargo.2=2&from-cargo.2=" + wednesday + "&address1-cargo.2=Farm&address2-cargo.2=Shop" + customer
	got, _ := url.ParseQuery(cookies[0].Value)
	if got.Get("from-cargo") != monday || got.Get("from-cargo.2") != wednesday || got.Get("q-cargo") != "1" {
		t.Errorf("the cart has %v", got)
	}
	page := post(form + "&book=another&service=cargo")
	for _, want := range []string{`name="from-cargo.3"`, `value="Mill"`, `value="Shop"`, "Zelda"} {
		if !strings.Contains(page, want) {
			t.Errorf("after adding a third, the cart lacks %s", want)
		}
	}
	for range maxRepeats - 2 {
		page = post(form + "&book=another&service=cargo")
	}
	if !strings.Contains(page, "up to 5 times") {
		t.Error("a sixth booking is dropped without a word")
	}
	post(form)
	if b := taken.Bookings; len(b) != 2 || b[1].Service != "cargo" || b[1].Quantity != 2 || b[1].Addresses[0] != "Farm" {
		t.Errorf("took %+v", b)
	}
}

func TestUpdatedCartKeepsAddressesOutOfTheCookie(t *testing.T) {
	w := httptest.NewRecorder()
	body := cleaning + "&q-cargo=1&bill-to=Quill+Ltd&go=cart" + customer
	Hosted(cleaners(), nil, nil).ServeHTTP(w, httptest.NewRequest("POST", "/order", strings.NewReader(body)))
	page, cookie := w.Body.String(), w.Header().Get("Set-Cookie")
	if !strings.Contains(cookie, "q-clean") || strings.Contains(cookie, "Qu") {
		t.Errorf("the cookie is %q", cookie)
	}
	if !strings.Contains(page, "7 Quarry Hill") || !strings.Contains(page, "Quill Ltd") ||
		strings.Contains(page, "enter this address") {
		t.Errorf("the cart loses what was typed, or complains too early:\n%s", page)
	}
}
