package allapi_test

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/customer"
	"coop/node/reminder"
	"coop/node/service"
	"coop/node/service/banking"
	"coop/node/service/billing"
	"coop/node/service/decide"
	"coop/node/service/sales"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/ordersapi"
	"coop/ui/words"
)

// bookingHost is the mailbox of a co-op that cleans for 24.00 an hour, with a day's notice. Ana is its treasurer and
// teller, Bo a planner, and Chi a buyer.
type bookingHost struct {
	*shopHost
	everyone     []*nodetest.House
	ana, bo, chi banker
	service      record.ID
}

// A placedBooking is a request for three and a half hours of cleaning.
type placedBooking struct {
	id       record.ID
	key, job string
}

func newBookingHost(t *testing.T) *bookingHost {
	t.Parallel()
	street, first, others := nodetest.Willow(t, true, "Bo", "Chi")
	join := func(h *nodetest.House) banker {
		return banker{h, t, api.Direct(allapi.New(h.Node, words.English, api.Process{})), street}
	}
	h := &bookingHost{
		shopHost: &shopHost{sellers: sellers{first, others[0]}, t: t, dir: t.TempDir()},
		everyone: append(others, first), ana: join(first), bo: join(others[0]), chi: join(others[1]),
	}
	account := h.sign(h.ana, banking.ProposeBankAccount{Name: "Current", IBAN: coopIBAN})
	for _, voter := range []banker{h.ana, h.bo} {
		h.sign(voter, decide.Vote{Proposal: account.String(), Option: "yes"})
	}
	h.pass("office:Bo,job-planner", "office:Chi,buyer", "storefront:address=shop.example.org")
	h.sign(h.ana, billing.SetUpBilling{Address: new("1 Mill Lane")})
	h.service = h.sign(h.bo, work.SaveService{Title: new("Cleaning"), Price: "24 euro", Per: "hour"})
	h.restart()
	h.FindSellersWith(func(seller record.ID) []record.Key {
		return nodetest.Ask(first, func(v *view.View) []record.Key { return sales.SellersDevices(v, seller) })
	})
	return h
}

func (h *bookingHost) pass(effects ...string) {
	nodetest.Decide(effects, h.ana.House, h.bo.House, h.chi.House)
	nodetest.AwaitSame(h.everyone...)
}

// sign returns once everyone has the command's records, and they are committed.
func (h *bookingHost) sign(by banker, cmd command.Command) record.ID {
	h.t.Helper()
	defer nodetest.AwaitSame(h.everyone...)
	return by.Does(cmd)
}

// place stores a booking that starts after some time.
func (h *bookingHost) place(after time.Duration, contact string) (b placedBooking) {
	b.key = rand.Text()
	h.view(func(pr *api.Presenter) {
		order := view.CustomerRequest{
			Customer: view.Customer{Name: "Zelda Quill", Contact: contact}, Language: "en", Receipt: b.key,
		}
		sealed, err := customer.SealBookings(pr.View, order, []sales.BookingChoice{{
			Service: sales.ServiceKey(h.service), Start: pr.Now.Add(after), Minutes: 210, Hourly: true, Price: 2400,
			Addresses: []string{"7 Quarry Hill"},
		}})
		if err != nil || h.Add(sealed) != nil {
			h.t.Errorf("the booking was not stored: %v", err)
			return
		}
		b.id = sealed[0].ID
	})
	b.job = client.JobID(b.id).String()
	return b
}

// accepted returns a booking that Bo has accepted for himself, and whose confirmation has been sent.
func (h *bookingHost) accepted(after time.Duration) placedBooking {
	b := h.place(after, "z@example.org")
	h.exchange(h.bo.House)
	h.sign(h.bo, work.BookJob{Request: b.id.String(), Workers: []string{"Bo"}})
	h.wantEmail("is confirmed", "3:30 h × €24.00: €84.00", "/receipt?key="+b.key)
	return b
}

// wantEmail lets all members exchange with the host, and checks that this causes one email with some texts, or none
// without any.
func (h *bookingHost) wantEmail(texts ...string) {
	h.t.Helper()
	h.sent = nil
	for range 2 {
		h.exchange(h.everyone...)
	}
	if len(h.sent) != min(1, len(texts)) {
		h.t.Fatalf("want an email with %q, got %+v", texts, h.sent)
	}
	for _, want := range texts {
		if body := h.sent[0].Body; !strings.Contains(body, want) || strings.Contains(body, "Qu") {
			h.t.Errorf("the email lacks %q, or repeats what the customer typed:\n%s", want, body)
		}
	}
}

func (h *bookingHost) wantHeading(b placedBooking, want string) ordersapi.PublicReceipt {
	h.t.Helper()
	r := h.receipt(b.key)
	if r.Job.Heading != want {
		h.t.Errorf("the link says %q, want %q", r.Job.Heading, want)
	}
	return r
}

func (b placedBooking) change(from string, cancelled *bool) work.ChangeVisit {
	return work.ChangeVisit{JobVisit: work.JobVisit{Job: b.job}, From: from, Cancelled: cancelled}
}

func (b placedBooking) isNotToldAt(planner banker) bool {
	return nodetest.Ask(planner.House, func(v *view.View) bool { return sales.CustomerNotTold(v, client.JobID(b.id)) })
}

const nextWeek = 7 * 24 * time.Hour

func TestBookingKeepsItsPriceFromCartToInvoice(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	h.sign(h.bo, work.SaveService{Service: "Cleaning", Price: "30 euro"}) // the site has not shown that yet
	b := h.place(nextWeek, "z@example.org")
	h.wantEmail()
	if r := h.wantHeading(b, "Received, not yet confirmed"); r.Total != "€84.00" {
		t.Errorf("the link asks for %s", r.Total)
	}
	h.bo.wantTask(sales.TaskBooking, true)
	h.sign(h.bo, work.BookJob{Request: b.id.String(), Workers: []string{"Bo"}})
	h.wantEmail("is confirmed", "€84.00")
	h.ana.wantTask(sales.TaskBooking, false)
	if r := h.receipt(b.key); r.Job.Addresses != nil {
		t.Errorf("the link shows %q, which a planner may have corrected", r.Job.Addresses)
	}

	h.sign(h.ana, billing.InvoiceJob{Job: b.job})
	h.wantEmail("Here is your invoice", "Please pay €84.00", "IBAN: DE89 3704")
	h.wantHeading(b, "Please pay €84.00")
	h.ana.wantTask(billing.TaskBilledJob, false)
	treasurersDevice := h.ana.See().Device
	onHost := nodetest.Ask(h.chi.House, func(v *view.View) []reminder.Item {
		say := func(r reason.Reason) string { return r.Code }
		return service.Reminders(service.ViewOfDevice(v, treasurersDevice, nil), say)
	})
	if slices.ContainsFunc(onHost, func(item reminder.Item) bool { return item.Text == "task/send-invoice" }) {
		t.Error("a host reminds the treasurer to send an invoice that it has emailed")
	}
}

func TestCustomerHearsOfACancelledInvoice(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	b := h.accepted(nextWeek)
	h.sign(h.bo, work.PriceJob{Job: b.job, ChargeFields: work.ChargeFields{Total: "30"}})
	first := h.sign(h.ana, billing.InvoiceJob{Job: b.job})
	h.wantEmail("Here is your invoice", "Please pay €30.00")
	h.sign(h.ana, billing.CreditInvoice{Invoice: first.String(), Rebill: true})
	h.wantEmail("cancelled our invoice")

	second := h.sign(h.ana, billing.InvoiceJob{Job: b.job})
	h.wantEmail("Here is your invoice", "Please pay €30.00")
	h.sign(h.ana, billing.CreditInvoice{Invoice: second.String(), Amount: "5"})
	h.wantHeading(b, "Please pay €25.00")
}

func TestLimitOfEmailsDoesNotStopAnInvoice(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	b := h.accepted(nextWeek)
	h.sign(h.bo, work.PriceJob{Job: b.job, ChargeFields: work.ChargeFields{Price: "20"}})
	h.wantEmail("The price of your booking has changed", "€70.00")
	for minute := range 4 {
		h.sign(h.bo, b.change(fmt.Sprintf("03:1%d", minute), nil))
		h.wantEmail("The time of your booking has changed", fmt.Sprintf("03:1%d", minute))
	}
	h.sign(h.bo, b.change("04:00", nil))
	h.wantEmail()
	if !b.isNotToldAt(h.bo) {
		t.Error("the job does not show that its customer was not told")
	}
	h.sign(h.ana, billing.InvoiceJob{Job: b.job})
	h.wantEmail("Here is your invoice", "04:00", "Please pay €70.00")
	if b.isNotToldAt(h.bo) {
		t.Error("the invoice has not told the customer")
	}
}

func TestPlannerTellsACustomerWithoutEmail(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	b := h.place(nextWeek, "555 0100")
	h.exchange(h.everyone...)
	h.sign(h.bo, work.BookJob{Request: b.id.String(), Workers: []string{"Bo"}})
	h.exchange(h.bo.House)
	h.bo.wantTask(sales.TaskBooking, true)

	_, err := api.Call(t.Context(), h.chi.client, ordersapi.CustomerToldRoute, api.IDRequest{ID: b.job})
	h.wantRefusal(err, "request/not-planner")
	askBank(h.bo, ordersapi.CustomerToldRoute, api.IDRequest{ID: b.job})
	h.wantEmail()
	if b.isNotToldAt(h.bo) || b.isNotToldAt(h.ana) {
		t.Error("a planner still sees that the customer was not told")
	}
	h.sign(h.bo, b.change("", new(true)))
	if !b.isNotToldAt(h.ana) {
		t.Error("the cancellation counts as told")
	}
}

func TestFailedEmailIsRepeatedWithoutDelayingOthers(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	b := h.place(nextWeek, "555 0100")
	h.exchange(h.bo.House)
	h.sign(h.bo, work.BookJob{Request: b.id.String(), Workers: []string{"Bo"}})
	h.exchange(h.bo.House)
	state := h.bo.See().State
	book, now := h.bo.Customers, h.bo.Now()
	if book.HasDueMessage(state, now) || !book.HasDueMessage(state, now.Add(time.Hour)) {
		t.Error("the email is repeated at once, or never")
	}

	next := h.place(nextWeek, "z@example.org")
	h.exchange(h.bo.House)
	h.sign(h.bo, work.BookJob{Request: next.id.String(), Workers: []string{"Bo"}})
	h.bo.Reopen()
	h.sent = nil
	h.exchange(h.bo.House)
	if len(h.sent) != 1 || h.sent[0].ID != next.id {
		t.Errorf("after a restart, the first email is %+v", h.sent)
	}
}

func TestPendingJobIsNotConfirmedToItsCustomer(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	b := h.place(nextWeek, "z@example.org")
	h.exchange(h.everyone...)
	h.bo.street.Part(h.bo.House)
	h.bo.Does(work.BookJob{Request: b.id.String(), Workers: []string{"Bo"}})
	h.wantEmail()

	askBank(h.ana, ordersapi.DeclineBookingRoute, ordersapi.DeclineBookingRequest{ID: b.id.String(), Reason: "No van"})
	h.wantEmail("can't take this booking", "No van", "Cleaning")
	if r := h.wantHeading(b, "Sorry, we can't take this booking."); fmt.Sprint(r.Job.Notes) != "[No van]" {
		t.Errorf("the link gives the reason %q", r.Job.Notes)
	}
	if stored, _ := os.ReadFile(h.dir + "/" + b.id.String() + ".json"); strings.Contains(string(stored), "No van") {
		t.Error("the host stores the reason in the clear")
	}

	h.bo.street.Meet(h.everyone...)
	nodetest.AwaitSame(h.everyone...)
	h.wantEmail()
	h.wantHeading(b, "Sorry, we can't take this booking.")
	h.wantTasks(h.ana, "task/refused-job")
	h.wantTasks(h.bo, "task/refused-job")

	askBank(h.bo, ordersapi.CustomerToldRoute, api.IDRequest{ID: b.job})
	h.wantEmail()
	h.wantHeading(b, "Booking confirmed")
	h.wantTasks(h.bo)
	_, err := api.Call(t.Context(), h.ana.client, ordersapi.DeclineBookingRoute,
		ordersapi.DeclineBookingRequest{ID: b.id.String()})
	h.wantRefusal(err, "request/has-job")
}

// wantTasks checks the codes of a planner's tasks about bookings.
func (h *bookingHost) wantTasks(planner banker, want ...string) {
	h.t.Helper()
	var got []string
	for _, list := range nodetest.Ask(planner.House, service.Tasks) {
		for _, task := range list.Tasks {
			if list.Kind == sales.TaskBooking {
				got = append(got, task.What.Code)
			}
		}
	}
	if !slices.Equal(got, want) {
		h.t.Errorf("the tasks are %q, want %q", got, want)
	}
}

// acceptedOffline returns a booking that Bo accepts while he is offline, and something else happens to it.
func (h *bookingHost) acceptedOffline(meanwhile func(placedBooking)) placedBooking {
	b := h.place(nextWeek, "z@example.org")
	h.exchange(h.everyone...)
	h.bo.street.Part(h.bo.House)
	h.bo.Does(work.BookJob{Request: b.id.String(), Workers: []string{"Bo"}})
	meanwhile(b)
	h.bo.street.Meet(h.everyone...)
	nodetest.AwaitSame(h.everyone...)
	return b
}

func TestEndedBookingIsNotConfirmedByAConcurrentAcceptance(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	withdrawn := h.acceptedOffline(func(b placedBooking) { h.check(h.Cancel(h.Receipts(b.key)[0], h.ana.Now())) })
	h.wantEmail()
	h.wantHeading(withdrawn, "Booking cancelled")
	h.wantTasks(h.bo, "task/cancel-booking")
	h.sign(h.bo, withdrawn.change("", new(true)))
	h.wantEmail()
	h.wantTasks(h.bo)

	lapsed := h.acceptedOffline(func(placedBooking) { h.Expire(h.ana.Now().AddDate(0, 0, 15)) })
	h.wantEmail()
	h.wantHeading(lapsed, "Sorry, we can't take this booking.")
	h.wantTasks(h.bo, "task/refused-job")
	h.sign(h.bo, lapsed.change("", new(true)))
	h.wantEmail()
	h.wantTasks(h.bo)
}

func TestPlannerHearsThatARefusalCameTooLate(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	h.acceptedOffline(func(b placedBooking) {
		askBank(h.ana, ordersapi.DeclineBookingRoute, ordersapi.DeclineBookingRequest{ID: b.id.String()})
	})
	h.wantEmail("is confirmed")
	h.wantTasks(h.ana, "task/refusal-overruled")
	h.wantTasks(h.bo)
}

func TestBookingCannotBeAcceptedOnceItsLinkShowsARefusal(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	b := h.place(4*nextWeek, "z@example.org")
	h.exchange(h.bo.House)
	h.wantTasks(h.bo, "task/answer-booking")
	h.check(h.bo.Customers.Change(b.id, func(r *view.CustomerRequest) { r.Received = r.Received.AddDate(0, 0, -15) }))
	h.wantTasks(h.bo)
	h.bo.Refuses(work.BookJob{Request: b.id.String()}, "job/request-ended")
}

func TestCustomerAsksToCancelWithinTheNotice(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	soon := h.accepted(5 * time.Hour)
	if h.receipt(soon.key).MayCancel {
		t.Error("a job can be cancelled without its notice")
	}
	h.sign(h.bo, work.PriceJob{Job: soon.job, ChargeFields: work.ChargeFields{Price: "30"}})
	h.wantEmail("€105.00")
	if !h.receipt(soon.key).MayCancel {
		t.Error("the customer is held to a price that they did not book")
	}
	askToCancel := func(b placedBooking) (request string) {
		h.check(h.Cancel(h.Receipts(b.key)[0], h.ana.Now()))
		h.wantEmail()
		h.wantHeading(b, "You asked to cancel this booking")
		asked := nodetest.Ask(h.bo.House, sales.CancelRequests)
		if len(asked) != 1 || asked[0].Cancels != b.id {
			t.Fatalf("the planner is asked to cancel %+v", asked)
		}
		return asked[0].ID.String()
	}
	askToCancel(soon)
	h.sign(h.ana, soon.change("", new(true)))
	h.wantEmail("Your booking is cancelled")
	h.wantHeading(soon, "Booking cancelled")

	kept := h.accepted(nextWeek)
	askBank(h.bo, ordersapi.DeclineBookingRoute, ordersapi.DeclineBookingRequest{ID: askToCancel(kept), Reason: "Too late"})
	h.wantEmail("can't cancel", "Too late", kept.key)
	if r := h.wantHeading(kept, "Booking confirmed"); r.MayCancel || r.Job.Notes[1] != "Too late" {
		t.Errorf("after the refusal, the link has %+v", r.Job)
	}
	h.ana.wantTask(sales.TaskBooking, false)

	withdrawn := h.place(nextWeek, "z@example.org")
	h.exchange(h.bo.House)
	h.check(h.Cancel(h.Receipts(withdrawn.key)[0], h.ana.Now()))
	h.wantEmail()
	h.wantHeading(withdrawn, "Booking cancelled")
	h.bo.wantTask(sales.TaskBooking, false)
}

func TestOnlyPlannersGetABooking(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	b := h.accepted(nextWeek)
	share := func() {
		for _, member := range slices.Repeat(h.everyone, 2) { // the first round writes copies, and the second reads
			member.ShareCustomers()
			nodetest.AwaitSame(h.everyone...)
		}
	}
	share()
	if r, err := api.Call(t.Context(), h.ana.client, ordersapi.RequestRoute, api.IDRequest{ID: b.id.String()}); err != nil {
		t.Errorf("the planner who did not fetch it has %+v: %v", r, err)
	}
	waiting := h.place(nextWeek, "z@example.org")
	h.exchange(h.chi.House)
	for _, detail := range []string{"Quill", "Quarry"} {
		if found := h.chi.FilesWith([]byte(detail)); found != nil {
			t.Errorf("the buyer has %q in %v", detail, found)
		}
	}

	h.check(h.chi.Customers.Change(b.id, func(r *view.CustomerRequest) {
		r.Received = h.chi.Now()
		r.Booking = &view.Booking{}
		r.Customer = view.Customer{Name: "Chi", Contact: "chi@example.org"}
	}))
	share()
	if r := askBank(h.bo, ordersapi.RequestRoute, api.IDRequest{ID: b.id.String()}); r.Customer.Name != "Zelda Quill" {
		t.Errorf("the buyer has replaced the customer by %+v", r.Customer)
	}

	h.pass("office:Bo,-job-planner")
	h.exchange(h.bo.House)
	_, err := api.Call(t.Context(), h.bo.client, ordersapi.RequestRoute, api.IDRequest{ID: waiting.id.String()})
	h.wantRefusal(err, "request/none")
	h.sent = nil
	_, err = h.Answer(h.bo.See().Device, fmt.Appendf(nil, `{"letter": {"id": %q, "to": "a@example.org"}}`, waiting.id))
	if err != nil || h.sent != nil {
		t.Errorf("a former planner has sent %v: %v", h.sent, err)
	}
}

func TestLinkShowsNoInvoiceOfSeveralJobs(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	h.sign(h.ana, work.SaveClient{Client: "Elm School", New: true})
	var jobs []string
	var b placedBooking
	for range 2 {
		b = h.place(-62*24*time.Hour, "z@example.org")
		h.exchange(h.bo.House)
		h.sign(h.bo, work.BookJob{Request: b.id.String(), Client: "Elm School", Workers: []string{"Bo"}})
		h.wantEmail("is confirmed")
		h.sign(h.bo, work.RecordVisit{JobVisit: work.JobVisit{Job: b.job}})
		jobs = append(jobs, b.job)
	}
	h.wantHeading(b, "The work is done")
	h.sign(h.ana, billing.InvoiceJobs{Jobs: jobs})
	h.wantEmail()
	if r := h.wantHeading(b, "This is on your regular invoice"); r.Job.Invoice != nil || r.Job.Transfer != nil {
		t.Errorf("the link shows %+v", r.Job)
	}
}

func TestBookingIsKeptUntilThirtyDaysAfterItsEnd(t *testing.T) {
	tier.Long(t)
	h := newBookingHost(t)
	b := h.accepted(nextWeek)
	wantKept := func(days int, want bool) {
		t.Helper()
		state, now := h.bo.See().State, h.bo.Now().AddDate(0, 0, days)
		h.check(h.FollowJobs(state, now))
		h.Expire(now)
		h.check(h.bo.Customers.Expire(state, now))
		hasLink, hasDetails := h.Receipts(b.key) != nil, h.bo.FilesWith([]byte("Quarry")) != nil
		if hasLink != want || hasDetails != want {
			t.Errorf("after %d days, the link works: %t; the planner has the address: %t", days, hasLink, hasDetails)
		}
	}
	wantKept(100, true)
	h.sign(h.bo, b.change("", new(true)))
	wantKept(29, true)
	wantKept(32, false)
}

func TestStorefrontOffersAServiceWithinItsHoursAndNotice(t *testing.T) {
	berlin, _ := time.LoadLocation("Europe/Berlin")
	const monday, tuesday, sunday = 1 << 0, 1 << 1, 1 << 6
	offer := client.Offer{Least: 120, Notice: 24 * 60, Openings: []client.Opening{
		{Weekdays: monday, From: 12 * 60, Until: 17 * 60}, {Weekdays: monday | sunday, From: 8 * 60, Until: 13 * 60},
		{Weekdays: tuesday, From: 8 * 60, Until: 9 * 60},
	}}
	beforeSummerTime := time.Date(2027, 3, 27, 9, 10, 0, 0, berlin)
	var got []string
	for _, open := range sales.OpenTimes(offer, beforeSummerTime, berlin)[:3] {
		got = append(got, open.From.Format("Mon 15:04")+open.Until.Format("–15:04"))
	}
	if want := "Sun 10:30–13:00, Mon 08:00–17:00, Sun 08:00–13:00"; strings.Join(got, ", ") != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

func (h *bookingHost) wantRefusal(err error, code string) {
	h.t.Helper()
	if refusal, ok := errors.AsType[*api.Error](err); !ok || refusal.Code != code {
		h.t.Errorf("got the error %v, want %s", err, code)
	}
}
